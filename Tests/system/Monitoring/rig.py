"""Real nodes, routers and Prometheus, each a child of the test, on ports that were free."""
import json
import os
import pathlib
import re
import signal
import subprocess
import tempfile
import unittest
import urllib.error
import urllib.parse
import urllib.request

import ports
from waiting import eventually

ROOT = pathlib.Path(__file__).resolve().parents[3]
PROGRAMS = pathlib.Path(os.environ["YILIAN_PROGRAMS"]).resolve()
INVOICE = ROOT / "Tests/Fixtures/invoices/0011-blue-46060225-7766385917.xml"
INVOICE_NAME = ["46060225", "7766385917"]
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# Offsets from a network's base port, which its nodes and routers leave free.
OPERATORS, PROMETHEUS = 100, 200


def attempt(*command, **environment):
    return subprocess.run(
        list(map(str, command)), capture_output=True, text=True, timeout=180, env=os.environ | environment)


def run(*command, **environment):
    done = attempt(*command, **environment)
    assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
    return done.stdout


def yilian(*arguments, **environment):
    return run(PROGRAMS / "yilian", *arguments, **environment)


def get(port, path):
    """Status and text of an answer; status 0 if there is none."""
    try:
        with HTTP.open(f"http://127.0.0.1:{port}{path}", timeout=30) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as refusal:
        return refusal.code, refusal.read().decode()
    except OSError:
        return 0, ""


def base_port():
    return ports.draw((0, OPERATORS, PROMETHEUS, 1000), 10)


class Program:
    """A node or a router, by its home."""

    def __init__(self, home, case):
        self.home, self.case, self.process = home, case, None
        self.kind = "node" if (home / "node.json").exists() else "router"
        self.file, self.log = home / f"{self.kind}.json", home / f"{self.kind}.log"

    @property
    def settings(self):
        return json.loads(self.file.read_text())

    @property
    def port(self):
        """Where its metrics are."""
        settings = self.settings
        return settings.get("operatorPort") or settings.get("apiPort") or settings["statusPort"]

    def metric(self, name):
        lines = get(self.port, "/metrics")[1].splitlines()
        return next(float(line.split()[-1]) for line in lines if line.startswith(name + " "))

    def signal(self, number):
        os.kill(int((self.home / f"{self.kind}.pid").read_text()), number)

    def configure(self, **fields):
        self.file.write_text(json.dumps(self.settings | fields, indent=2))

    def start(self, *wrapper, programs=PROGRAMS, **environment):
        self.process = self.case.spawn(
            *wrapper, programs / f"yilian-{self.kind}", "run", "--home", self.home, log=self.log, **environment)

    def kill(self):
        self.signal(signal.SIGKILL)
        if self.process:
            self.process.wait()
        eventually(lambda: get(self.port, "/healthz")[0] == 0)

    def wait_until_ready(self):
        eventually(lambda: get(self.port, "/readyz")[0] == 200, self.log.read_text)

    def reload(self, answer="configuration reloaded"):
        """Sends SIGHUP, and waits until the log has this answer once more."""
        before = self.log.read_text().count(answer)
        self.signal(signal.SIGHUP)
        eventually(lambda: self.log.read_text().count(answer) > before, self.log.read_text)

    def certify(self, days):
        """Gives it a certificate for localhost from a private authority, `authority.pem`."""
        new = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"]
        authority, key = self.home / "authority.pem", self.home / "authority.key"
        if not authority.exists():
            run(*new, "-subj", "/CN=Authority", "-days", 999, "-out", authority, "-keyout", key)
        # A certificate whose days are over was made before.
        run("faketime", "-f", f"{min(days - 1, 0):+}d", *new, "-subj", "/CN=localhost", "-days", max(days, 1),
            "-CA", authority, "-CAkey", key, "-addext", "subjectAltName=DNS:localhost",
            "-addext", "basicConstraints=CA:FALSE", "-out", self.home / "api.pem", "-keyout", self.home / "api.key")
        self.configure(tlsCertificate="api.pem", tlsKey="api.key")


class Prometheus:
    """Scrapes each second, with the shipped rules. Only their waits are cut: test_rules.py has those."""

    def __init__(self, programs, case):
        self.port = case.base + PROMETHEUS
        # These tell of the machine that runs the test, unless a story has them in its hands.
        self.ignored = {"YilianDiskFills", "YilianDiskLow", "YilianMemoryHigh", "YilianSubmissionsSlow"}
        rules = (ROOT / "packaging/monitoring/alerts.yml").read_text("utf-8")
        rules = rules.replace("3 * yilian_heartbeat_seconds + 30", "yilian_heartbeat_seconds + 2")
        rules = rules.replace("offset 3h", "offset 3s")
        (case.folder / "alerts.yml").write_text(re.sub(r"\n +for: \w+", "", rules), "utf-8")
        settings = (ROOT / "packaging/monitoring/prometheus.yml").read_text().replace("15s", "1s")
        settings = re.sub(r"alerting:\n(  .*\n)+", "", settings)
        for kind in ("node", "router"):
            targets = json.dumps([f"127.0.0.1:{each.port}" for each in programs if each.kind == kind])
            settings = re.sub(rf"(yilian-{kind}\n.*\n.*targets: )\[.*\]", rf"\g<1>{targets}", settings)
        (case.folder / "prometheus.yml").write_text(settings)
        case.spawn(
            "prometheus", f"--config.file={case.folder}/prometheus.yml", f"--storage.tsdb.path={case.folder}/samples",
            f"--web.listen-address=127.0.0.1:{self.port}", log=case.folder / "prometheus.log")
        eventually(lambda: get(self.port, "/-/ready")[0] == 200)
        eventually(lambda: len(self.query("up == 1")) == len(programs))

    def ask(self, path):
        status, text = get(self.port, f"/api/v1/{path}")
        assert status == 200, f"{path}: {text}"
        return json.loads(text)["data"]

    def query(self, expression):
        return self.ask("query?" + urllib.parse.urlencode({"query": expression}))["result"]

    def firing(self):
        return [each for each in self.ask("alerts")["alerts"] if each["labels"]["alertname"] not in self.ignored]

    def expect(self, *names, meanwhile=lambda: None):
        """Waits until these alerts fire and no others, and gives each one's labels by its name."""
        def alerts():
            meanwhile()
            firing = self.firing()
            return {each["labels"]["alertname"] for each in firing} == {f"Yilian{name}" for name in names} and [firing]
        firing = eventually(alerts, self.firing)[0]
        for each in firing:
            assert not re.search(r"<no value>|<error|  |%!", " ".join(each["annotations"].values())), each
        return {name: [each["labels"] for each in firing if each["labels"]["alertname"] == f"Yilian{name}"]
                for name in names}


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.net, self.base = self.folder / "net", base_port()

    def spawn(self, *command, log, **environment):
        with open(log, "ab") as file:
            process = subprocess.Popen(
                list(map(str, command)), stdout=file, stderr=file, start_new_session=True,
                env=os.environ | environment)

        def end():
            if process.poll() is None:
                os.killpg(process.pid, signal.SIGKILL)
            process.wait()
        self.addCleanup(end)
        return process

    def nodes(self, count):
        """The nodes of a new network, each with an operators' listener. None is started."""
        yilian("network", "create", "--dir", self.net, "--nodes", count, "--desks", "none", "--suite", "intl",
               "--base-port", self.base)
        nodes = [Program(self.net / f"node-{number}", self) for number in range(count)]
        for number, node in enumerate(nodes):
            node.configure(operatorPort=self.base + OPERATORS + number)
        return nodes

    def assert_lints(self, program):
        status, text = get(program.port, "/metrics")
        self.assertEqual(status, 200)
        done = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True)
        self.assertEqual((done.returncode, done.stdout + done.stderr), (0, ""))
        return text
