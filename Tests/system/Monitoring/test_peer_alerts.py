"""A real Prometheus scrapes real validators that hang, run another version, or exist twice."""
import shutil
import signal
import time

from rig import INVOICE, INVOICE_NAME, OPERATORS, PROGRAMS, Case, Program, Prometheus, run, yilian
from waiting import eventually


class Peers(Case):
    def test_a_validator_that_hangs_or_runs_another_version_raises_an_alert(self):
        first, second = self.nodes(2)
        for node in (first, second):
            node.start()
        first.wait_until_ready()
        prometheus = Prometheus([first], self)
        yilian("invoice", "import", INVOICE, "--dir", self.net)
        prometheus.expect()

        # The same program, but for the digits of its version.
        version = run(PROGRAMS / "yilian-node", "--version").split()[0].encode()
        other = self.folder / "yilian-node"
        other.write_bytes((PROGRAMS / "yilian-node").read_bytes().replace(version + b"\0", b"9" + version[1:] + b"\0"))
        other.chmod(0o755)
        second.kill()
        second.start(programs=self.folder)
        prometheus.expect("MixedVersions")
        second.kill()
        second.start()
        prometheus.expect()

        second.signal(signal.SIGSTOP)
        client = self.spawn(
            PROGRAMS / "yilian", "invoice", "print", *INVOICE_NAME, "--dir", self.net, "--as", "finance",
            log=self.folder / "client.log")
        eventually(lambda: first.metric("yilian_pool_bytes") + first.metric("yilian_batch_bytes") > 0)
        time.sleep(5.5)
        second.signal(signal.SIGCONT)
        self.assertEqual(client.wait(120), 0)
        prometheus.ignored.remove("YilianSubmissionsSlow")
        prometheus.expect("SubmissionsSlow")

    def test_a_standby_that_runs_beside_its_validator_raises_alerts(self):
        # Two of four stay in the first view, which the second one leads.
        witness, leader = self.nodes(4)[:2]
        standby = Program(shutil.copytree(leader.home, self.net / "standby"), self)
        standby.configure(apiPort=self.base + 9, linkPort=self.base + 1009, operatorPort=self.base + OPERATORS + 9)
        witness.start()
        leader.start()
        prometheus = Prometheus([witness, leader], self)
        stuck = ["QuorumLost", "ValidatorNotVoting", "NoProgress", "NotReady"]
        prometheus.expect(*stuck)

        # Until the shared key is noticed, the standby may get the link for a moment, and lie then.
        prometheus.ignored.add("YilianValidatorLied")
        standby.start()
        alerts = prometheus.expect(*stuck, "KeyShared")
        self.assertEqual([labels["instance"] for labels in alerts["KeyShared"]], [f"127.0.0.1:{leader.port}"])

        # The standby gets the link, and has another block for the view.
        prometheus.ignored.remove("YilianValidatorLied")
        leader.kill()
        alerts = prometheus.expect(*stuck, "Down", "ValidatorLied")
        self.assertEqual([labels["instance"] for labels in alerts["ValidatorLied"]], [f"127.0.0.1:{witness.port}"])
