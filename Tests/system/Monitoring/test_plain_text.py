"""Without TLS, nodes and routers give records only to their own machine or a protected line."""

import http.client
import json
from contextlib import closing

from rig import (
    INVOICE,
    INVOICE_NAME,
    PROGRAMS,
    ROOT,
    Case,
    Program,
    Prometheus,
    attempt,
    yilian,
)

# This short form of 127.0.0.2 counts as an address that other machines reach.
EXPOSED = "127.2"


def from_elsewhere(port: int, path: str) -> tuple[int, str]:
    """Asks the exposed address from a third one; status 0 if nobody listens."""
    connection = http.client.HTTPConnection("127.0.0.2", port, 30, ("127.0.0.3", 0))
    try:
        with closing(connection):
            connection.request("GET", path)
            response = connection.getresponse()
            return response.status, response.read().decode()
    except ConnectionRefusedError:
        return 0, ""


class PlainText(Case):
    def test_an_exposed_node_votes_on_loopback_until_its_line_is_protected(self) -> None:
        [node] = self.nodes(1)
        node.configure(apiHost=EXPOSED)
        check = [PROGRAMS / "yilian-node", "check", "--home", node.home]
        checked = attempt(*check)
        self.assertEqual(checked.returncode, 0)
        self.assertIn("clients are served on loopback only", checked.stderr)

        node.start()
        node.wait_until_ready()
        yilian("invoice", "import", INVOICE, "--dir", self.net)
        self.assertEqual(from_elsewhere(self.base, "/healthz")[0], 0)
        self.assertIn("loopback only", yilian("network", "status", "--why", "--dir", self.net))
        conditions = attempt(PROGRAMS / "yilian", "network", "check", "--dir", self.net).stdout
        self.assertRegex(conditions, "UNMET .*loopback only")
        prometheus = Prometheus([node], self)
        prometheus.expect("APIConfined")

        node.kill()
        node.configure(protectedHosts=[EXPOSED])
        self.assertEqual(attempt(*check).stderr, "")
        node.start()
        node.wait_until_ready()
        prometheus.expect()
        self.assertEqual(from_elsewhere(self.base, "/healthz")[0], 200)
        yilian("invoice", "trail", *INVOICE_NAME, "--dir", self.net)

        address = ["--node", f"http://{EXPOSED}:{self.base}"]
        trail = ["invoice", "trail", *INVOICE_NAME, *address]
        trail += ["--genesis", self.net / "genesis.json", "--key", self.net / "keys/finance.key"]
        trail += ["--passphrase-file", self.net / "passphrase"]
        refused = attempt(PROGRAMS / "yilian", *trail)
        self.assertEqual(refused.returncode, 1)
        self.assertIn("connection.not_encrypted", refused.stderr)
        yilian(*trail, YILIAN_PROTECTED_HOSTS=f"other.example,{EXPOSED}")
        yilian("network", "status", *address)

    def test_a_router_names_records_only_to_its_own_machine_or_a_protected_line(self) -> None:
        manifest = ROOT / "genesis/two-provinces.json"
        yilian(
            "network", "create", "--manifest", manifest, "--dir", self.net, "--base-port", self.base
        )
        router = Program(min(self.net.rglob("router.json")).parent, self)
        router.configure(statusHost=EXPOSED)
        self.addCleanup(yilian, "network", "stop", "--dir", self.net)
        yilian("network", "start", "--dir", self.net)

        status, text = from_elsewhere(router.port, "/v1/status")
        self.assertEqual((status, json.loads(text)["code"]), (403, "request.not_encrypted"))
        self.assertEqual(from_elsewhere(router.port, "/metrics")[0], 200)
        self.assertIn(from_elsewhere(router.port, "/readyz"), [(200, "ok\n"), (503, "not ready\n")])
        yilian("router", "status", "--home", router.home)

        yilian("network", "stop", "--dir", self.net)
        router.configure(protectedHosts=[EXPOSED])
        yilian("network", "start", "--dir", self.net)
        self.assertEqual(from_elsewhere(router.port, "/v1/status")[0], 200)
