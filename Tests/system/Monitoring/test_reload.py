"""What SIGHUP and the operators' listener do for a running node."""
import json
import socket
import ssl
import time

from rig import HTTP, PROGRAMS, Case, attempt, get, run, yilian
from waiting import eventually


class Reload(Case):
    def test_a_certificate_of_a_private_authority_is_renewed_without_a_restart(self):
        node, = self.nodes(1)
        node.certify(days=10)
        node.start()
        node.wait_until_ready()
        authority = node.home / "authority.pem"
        status = ["network", "status", "--why", "--node", f"https://localhost:{self.base}"]
        self.assertIn("unknown authority", self.refusal(*status))
        self.assertIn("SSL_CERT_FILE names does not exist", self.refusal(*status, SSL_CERT_FILE="/no/such/file"))
        time.sleep(1)  # In its first second it has ten whole days, which is told as "within 11".
        self.assertIn("the certificate expires within 10 days", yilian(*status, "--ca-file", authority))
        self.assertIn("证书将在 10 天内过期", yilian(*status, "--lang", "zh", SSL_CERT_FILE=str(authority)))
        by_address = [*status[:-1], f"https://127.0.0.1:{self.base}", "--ca-file", authority]
        self.assertIn("names another host", self.refusal(*by_address))
        eventually(lambda: "certificate expires soon" in node.log.read_text())
        client = ssl.create_default_context(cafile=authority)
        open_one = self.enterContext(
            client.wrap_socket(socket.create_connection(("127.0.0.1", self.base)), server_hostname="localhost"))

        node.certify(days=-1)
        node.reload()
        ready, why = get(node.port, "/readyz")
        self.assertEqual(ready, 503)
        self.assertIn("the certificate has expired", why)
        self.assertIn("has expired", self.refusal(*status, "--ca-file", authority))

        node.certify(days=90)
        node.reload()
        self.assertNotIn("certificate", yilian(*status, "--ca-file", authority))
        open_one.sendall(b"GET /healthz HTTP/1.1\r\nhost: localhost\r\n\r\n")
        self.assertIn(b"200 OK", open_one.recv(100))

        # Half of a renewal: the key is another certificate's. Nothing else is applied either.
        (node.home / "api.key").write_bytes((node.home / "authority.key").read_bytes())
        node.configure(poolBytes=5_000)
        self.assertIn("api.key for HTTPS: it is not the key of", self.check(node).stderr)
        node.reload("configuration not reloaded")
        yilian(*status, "--ca-file", authority)
        self.assertEqual(node.metric("yilian_pool_limit_bytes"), 64 << 20)

    def test_peers_limits_and_the_log_level_change_and_other_fields_wait(self):
        first, second = self.nodes(2)
        peers = first.settings["peers"]
        for node in (first, second):
            node.configure(peers=[])
            node.start()
        eventually(lambda: get(first.port, "/healthz")[0] == get(second.port, "/healthz")[0] == 200)
        self.assertEqual(get(first.port, "/readyz")[0], 503)
        self.assertEqual(get(self.base, "/metrics")[0], 404, "clients get no metrics")
        self.assertEqual(get(first.port, "/v1/genesis")[0], 404, "operators get nothing of the ledger")

        first.configure(peers=peers, eventStreams=1, poolBytes=5_000, networkDelayMs=400)
        self.assertEqual(self.check(first).returncode, 0)
        first.reload("fields=networkDelayMs [NodeAssembly] changed fields need a restart")
        first.wait_until_ready()
        # A link makes the node ready; the peer tells its version over it a moment later.
        version = eventually(lambda: json.loads(get(first.port, "/v1/status")[1])["peers"][0].get("version"))
        self.assertEqual(version, run(PROGRAMS / "yilian-node", "--version").split()[0])
        self.assertEqual(first.metric("yilian_pool_limit_bytes"), 5_000)
        with HTTP.open(f"http://127.0.0.1:{self.base}/v1/events", timeout=30):
            self.assertIn("event streams", get(self.base, "/v1/events")[1])

        first.configure(key="missing.key")
        first.reload("configuration not reloaded")
        first.configure(key="node.key")

        # The reload's own notice is the first line that the level keeps back, and then lets pass.
        notices = first.log.read_text().count("configuration reloaded")
        first.configure(logLevel="warning")
        first.reload("changed fields need a restart")
        self.assertEqual(first.log.read_text().count("configuration reloaded"), notices)
        first.configure(logLevel=None, networkDelayMs=500)
        first.reload()
        self.assertEqual(first.metric("yilian_configuration_restart_needed"), 0)

        first.process.terminate()
        self.assertEqual(first.process.wait(120), 0)

    def refusal(self, *arguments, **environment):
        done = attempt(PROGRAMS / "yilian", *arguments, **environment)
        self.assertEqual(done.returncode, 3)
        return done.stdout

    def check(self, node):
        return attempt(PROGRAMS / "yilian-node", "check", "--home", node.home)
