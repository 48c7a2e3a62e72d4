"""A desk's links: certificates both ways, proxies before nodes, and a node after a power cut."""

import http.server
import json
import os
import signal
import socket
import ssl
import subprocess
import threading
import unittest
import urllib.error
from unittest import mock

from waiting import eventually
from world import FIXTURES, HTTP, World, base_port

INVOICES = sorted((FIXTURES / "invoices").glob("*-blue-*.xml"))


class Away(http.server.BaseHTTPRequestHandler):
    """A proxy whose node is down: it answers with the server's `status` and a page of its own."""

    def do_GET(self):
        self.rfile.read(int(self.headers.get("content-length", 0)))
        self.server.asked.append(self.path)
        self.send_response(self.server.status)
        self.send_header("Content-Length", 4)
        self.end_headers()
        self.wfile.write(b"away")

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Links(unittest.TestCase):
    def setUp(self):
        self.world = World("--desks", "finance")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("finance")
        self.node = self.world.folder / "node-0"
        self.node_url = json.loads((self.desk.home / "desk.json").read_text())["nodes"][0]

    def certify(self, name, *, by=None, names=None, days=90):
        """Makes NAME.pem and NAME.key, and returns the path of the first."""
        file = self.world.folder / f"{name}.pem"
        command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes".split()
        command += ["-days", str(days), "-subj", f"/CN={name}"]
        command += ["-out", file, "-keyout", file.with_suffix(".key")]
        if by:
            command += ["-CA", by, "-CAkey", by.with_suffix(".key")]
            command += ["-addext", "basicConstraints=CA:FALSE"]
        if names:
            command += ["-addext", f"subjectAltName={names}"]
        subprocess.run(command, check=True, capture_output=True)
        return file

    def log(self):
        return "".join(file.read_text() for file in self.desk.home.glob("*.log"))

    def reload(self, words):
        before = self.log().count(words)
        os.kill(int((self.desk.home / "desk.pid").read_text()), signal.SIGHUP)
        eventually(lambda: self.log().count(words) > before)

    def serve(self, server):
        self.enterContext(server)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.shutdown)
        server.asked = []
        return server

    def test_a_node_must_be_named_by_its_certificate_unless_that_is_pinned(self):
        authority, unrelated = self.certify("authority"), self.certify("unrelated")
        canteen = self.certify("canteen", by=authority, names="DNS:canteen.example")
        named = self.certify("named", by=authority, names="IP:127.0.0.1")
        self.enterContext(mock.patch.dict(os.environ, SSL_CERT_FILE=str(authority)))
        file = self.node / "node.json"
        settings = json.loads(file.read_text())
        stories = [
            (canteen, [unrelated], "desk.no_node"),
            (canteen, [authority], "desk.no_node"),
            (canteen, [unrelated, canteen], None),
            (named, [unrelated], None),
            (unrelated, [unrelated], None),
        ]
        for (served, pinned, code), invoice in zip(stories, INVOICES, strict=False):
            with self.subTest(served=served.name, pinned=[pin.name for pin in pinned]):
                tls = {"tlsCertificate": str(served), "tlsKey": str(served.with_suffix(".key"))}
                file.write_text(json.dumps(settings | tls))
                nodes = {
                    "nodes": [self.node_url.replace("http:", "https:")],
                    "nodeCertificates": list(map(str, pinned)),
                }
                self.desk.configure(lambda desk, nodes=nodes: desk.update(nodes))
                self.world.start()
                answer = self.desk.ask("/v1/invoice", invoice.read_bytes())
                self.world.yilian("network", "stop")
                self.assertEqual(answer.body.get("code"), code)

    def test_traces_reach_a_collector_of_a_private_authority_under_its_name_only(self):
        authority = self.certify("authority")
        self.world.start()
        for names, paths in [("IP:127.0.0.1", {"/v1/traces"}), ("DNS:canteen.example", set())]:
            file = self.certify("collector", by=authority, names=names)
            context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            context.load_cert_chain(file, file.with_suffix(".key"))
            collector = http.server.HTTPServer(("127.0.0.1", base_port()), Away)
            collector.socket = context.wrap_socket(collector.socket, server_side=True)
            collector.handle_error = lambda *_: None
            self.serve(collector).status = 200
            endpoint = f"https://127.0.0.1:{collector.server_port}"
            with mock.patch.dict(
                os.environ, SSL_CERT_FILE=str(authority), OTEL_EXPORTER_OTLP_ENDPOINT=endpoint
            ):
                self.world.yilian("invoice", "import", INVOICES[len(paths)])
            self.assertEqual(set(collector.asked), paths)

    def test_the_desk_warns_of_expiry_and_takes_a_renewed_certificate(self):
        def name(file):
            tls = {"tlsCertificate": str(file), "tlsKey": str(file.with_suffix(".key"))}
            self.desk.configure(lambda desk: desk.update(tls))

        def served():
            return ssl.get_server_certificate(("127.0.0.1", int(self.desk.url.split(":")[2])))

        old = self.certify("old", days=2)
        name(old)
        self.world.start()
        eventually(lambda: "certificate expires soon" in self.log())
        renewed = self.certify("old").read_text()
        self.reload("configuration reloaded")
        self.assertEqual(served(), renewed)

        other = self.certify("other")
        name(other)
        self.reload("configuration reloaded")
        self.assertEqual(served(), other.read_text())
        self.assertNotIn("need a restart", self.log())

        other.with_suffix(".key").write_text(old.with_suffix(".key").read_text())
        self.reload("it is not the key of")
        self.assertEqual(served(), other.read_text())

        name(old)
        self.desk.configure(lambda desk: desk.update(hostNames=["desk.example"]))
        self.reload("need a restart")

    def test_a_proxy_that_answers_for_its_node_is_a_node_that_is_away(self):
        proxy = self.serve(http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), Away))
        proxy.status = 502
        url = f"http://127.0.0.1:{proxy.server_port}"
        self.desk.configure(lambda desk: desk["nodes"].insert(0, url))
        self.world.start()
        self.desk.done("/v1/invoice", INVOICES[0].read_bytes())
        self.assertTrue(proxy.asked)
        self.assertNotIn("not proven", self.log())

    def test_each_401_names_its_scheme(self):
        self.world.start()
        for url, challenge in [
            (f"{self.desk.url}/v1/invoice", 'Bearer realm="yilian-desk"'),
            (f"{self.node_url}/v1/assets/invoice/x", "Yilian"),
        ]:
            with self.assertRaises(urllib.error.HTTPError) as raised:
                HTTP.open(url, timeout=30)
            with raised.exception as answer:
                self.assertEqual(
                    (answer.code, answer.headers["www-authenticate"]), (401, challenge)
                )

    def test_a_lone_validator_goes_on_after_a_power_cut(self):
        def is_down():
            with socket.socket() as probe:
                return probe.connect_ex(("127.0.0.1", int(self.node_url.split(":")[2]))) != 0

        self.world.start()
        key = self.desk.done("/v1/invoice", INVOICES[0].read_bytes())["records"][0]["key"]
        self.world.signal_node(signal.SIGKILL)
        eventually(is_down)
        with max((self.node / "data").glob("*.log")).open("ab") as log:
            log.write(b"\x01\x02\x03\x04\xd0\x07\x01" + b"v" * 600 + bytes(1400))
        self.world.start()
        self.assertIn("as after a power cut", (self.node / "node.log").read_text())
        self.desk.done(f"/v1/invoice/{key}")
        self.desk.done("/v1/invoice", INVOICES[1].read_bytes())
