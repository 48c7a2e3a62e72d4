"""A real Prometheus scrapes four real nodes while things go wrong."""
from exported import Watched
from rig import INVOICE, INVOICE_NAME, PROGRAMS, Prometheus, attempt, get, yilian
from waiting import eventually


class Nodes(Watched):
    def test_alerts_fire_with_their_faults_and_end_with_them(self):
        nodes = self.nodes(4)
        first, second, third, fourth = nodes
        second.certify(days=90)
        for node in nodes:
            node.start()
        for node in nodes:
            node.wait_until_ready()
        prometheus = Prometheus(nodes, self)
        prometheus.expect()

        yilian("invoice", "import", INVOICE, "--dir", self.net)
        attempt(PROGRAMS / "yilian", "invoice", "post", *INVOICE_NAME, "--dir", self.net, "--as", "insurer",
                "--amount", "9999.00", "--posting", "too-much")
        get(self.base, "/v1/no-such-route")
        self.assert_exported(prometheus, second)
        prometheus.expect()

        second.certify(days=2)
        second.reload()
        first.configure(networkDelayMs=400)
        first.reload()
        prometheus.expect("CertificateExpires", "CertificateLastDays", "ConfigurationNotApplied")
        second.certify(days=90)
        second.reload()
        first.configure(networkDelayMs=500, poolBytes=100)
        first.reload()
        prometheus.expect()

        fourth.kill()
        one_down = ["Down", "ValidatorNotVoting", "QuorumInDanger"]
        alerts = prometheus.expect(*one_down)
        self.assertEqual([labels["validator"] for labels in alerts["ValidatorNotVoting"]], ["node-3"])

        fourth.start("faketime", "--exclude-monotonic", "-f", "+30s")
        eventually(lambda: "s fast" in get(fourth.port, "/readyz")[1])
        alerts = prometheus.expect("ClockWrong", "NotReady")
        for labels in alerts["ClockWrong"] + alerts["NotReady"]:
            self.assertEqual(labels["instance"], f"127.0.0.1:{fourth.port}")

        fourth.kill()
        third.kill()
        self.leave_waiting(first)
        prometheus.expect("Down", "ValidatorNotVoting", "QuorumLost", "NoProgress", "NotReady", "QueueLong")
        third.start()
        fourth.start()
        prometheus.expect()

        alerts = prometheus.expect(
            "RefusalsGrow", meanwhile=lambda: [get(self.base, "/v1/no-such-route") for _ in range(10)])
        self.assertEqual([labels["code"] for labels in alerts["RefusalsGrow"]], ["request.unknown_route"])

    def leave_waiting(self, node):
        """Submits to a node without a quorum. It accepts that for 10 s only, and again after a start."""
        def waits():
            return node.metric("yilian_pool_bytes") + node.metric("yilian_batch_bytes") > 0
        while True:
            client = self.spawn(
                PROGRAMS / "yilian", "invoice", "print", *INVOICE_NAME, "--dir", self.net, "--as", "finance",
                log=self.folder / "client.log")
            eventually(lambda: waits() or client.poll() is not None)
            if waits():
                return client.kill()
            node.kill()
            node.start()
            eventually(lambda: get(node.port, "/healthz")[0] == 200)
