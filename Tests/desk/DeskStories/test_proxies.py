"""Nodes, desks and routers behind nginx and HAProxy."""

import collections
import contextlib
import http.client
import json
import os
import shutil
import socket
import ssl
import subprocess
import unittest

import ports
import proxies
import test_chains
import test_provider
import treatments
from nation import Nation
from providers import SMS, Provider, police, register_police
from test_patients import ZHOU
from waiting import eventually
from world import PROGRAMS, Desk, postgresql, run

ATTEMPTS = 3


def configure(file, **settings):
    file.write_text(json.dumps(json.loads(file.read_text()) | settings))


def identity_number(last_digits):
    digits = f"46010619800101{last_digits}"
    weighted = sum(int(digit) << 17 - place for place, digit in enumerate(digits))
    return digits + "10X98765432"[weighted % 11]


def free_ports():
    """A free port for each that the shipped files name."""
    spare = iter(range(base := ports.draw((0,), 12), base + 12))
    return collections.defaultdict(lambda: next(spare))


class Bureau(unittest.TestCase):
    """A node, and a desk with a standby."""

    @classmethod
    def setUpClass(cls):
        cls.provider = Provider(police)
        cls.addClassCleanup(cls.provider.end)
        database = cls.enterClassContext(postgresql())
        cls.nation = cls.enterClassContext(
            Nation(test_provider.manifest(), desks={"province": ["insurance"]})
        )
        cls.chain, cls.folder = cls.nation.folder / "province", cls.nation.files
        register_police(lambda *words: cls.nation.yilian("province", *words))
        cls.nation.yilian("", "network", "stop")
        tls = proxies.make_certificate(cls.folder) | {"proxies": ["127.0.0.1"]}
        cls.trust = ssl.create_default_context(cafile=cls.folder / "authority.pem")
        cls.ports, cls.home = free_ports(), cls.chain / "desk-insurance"
        cls.token = Desk(cls.home).token
        configure(cls.chain / "node-0/node.json", apiPort=cls.ports[7100], eventStreams=8, **tls)
        nodes = {"nodes": [f"https://127.0.0.1:{cls.ports[7100]}"]}
        nodes["nodeCertificates"] = [tls["tlsCertificate"]]
        own = {"postgresql": database, "provider": {"url": cls.provider.url}} | nodes | tls
        page = {name: tls[name] for name in ("tlsCertificate", "tlsKey")}
        page["attemptsPerAddress"] = ATTEMPTS
        standby = cls.chain / "standby"
        shutil.copytree(cls.home, standby)
        for home, port, page_port in (cls.home, 7600, 7700), (standby, 7601, 7701):
            own |= {"port": cls.ports[port], "patientPage": page | {"port": cls.ports[page_port]}}
            configure(home / "desk.json", **own)
        cls.nation.start()
        eventually(lambda: cls.ask(7700, "/readyz")[0] == 200)
        command = [PROGRAMS / "yilian-desk", "run", "--home", standby]
        process = cls.enterClassContext(subprocess.Popen(command, stderr=subprocess.DEVNULL))
        cls.addClassCleanup(process.kill)
        eventually(lambda: cls.ask(7601, "/readyz")[0] == 200)

    @classmethod
    def connect(cls, port, source):
        return http.client.HTTPSConnection(
            "127.0.0.1", cls.ports[port], source_address=(source, 0), context=cls.trust, timeout=120
        )

    @classmethod
    def ask(cls, port, path, body=None, source="127.0.0.1", method=None, **headers):
        headers = {name.replace("_", "-"): text for name, text in headers.items()}
        headers["content-type"] = "application/json"
        sent = json.dumps(body) if isinstance(body, dict) else body
        with contextlib.closing(cls.connect(port, source)) as connection:
            try:
                connection.request(method or ("POST" if sent else "GET"), path, sent, headers)
            except ConnectionRefusedError:
                return None, None
            answer = connection.getresponse()
            text = answer.read()
            return answer.status, json.loads(text) if text.startswith(b"{") else answer.headers

    def each_proxy(self, check):
        """Each proxy's visitors come from a network of their own."""
        for number, proxy in enumerate((proxies.nginx, proxies.haproxy), 1):
            with self.subTest(proxy.__name__), proxy(self.folder, self.ports):
                # HAProxy takes every server for ready until its first check.
                eventually(
                    lambda: {self.ask(proxies.PATIENTS, "/readyz")[0] for _ in range(4)} == {200}
                )
                check(f"127.1.{number}")

    def test_each_patient_has_a_limit_of_their_own_which_no_header_of_theirs_lifts(self):
        def check(network):
            def status(host, number):
                digits = f"{network[-1]}{host}{number}"
                who = ZHOU | {"person": identity_number(digits), "phone": f"13900000{digits}"}
                forged = {"x_forwarded_for": f"198.51.100.{number}"}
                source = f"{network}.{host}"
                return self.ask(proxies.PATIENTS, "/v1/codes", who, source, **forged)[0]

            greedy = [status(1, number) for number in range(ATTEMPTS + 1)]
            self.assertEqual(greedy, [200] * ATTEMPTS + [429])
            self.assertEqual(status(2, 0), 200)

        self.each_proxy(check)

    def test_a_patient_stays_logged_in_beside_a_standby(self):
        def check(network):
            source = f"{network}.9"
            _, login = self.ask(proxies.PATIENTS, "/v1/login", ZHOU | SMS, source)
            token = {"authorization": f"Bearer {login['token']}"}
            seen = {self.ask(proxies.PATIENTS, "/v1/claims", **token)[0] for _ in range(6)}
            self.assertEqual(seen, {200})

        self.assertEqual([self.ask(port, "/readyz")[0] for port in (7700, 7701)], [200, 503])
        self.each_proxy(check)

    def test_each_caller_gets_a_quarter_of_the_event_streams(self):
        def check(network):
            with contextlib.ExitStack() as streams:

                def status(host):
                    connection = self.connect(proxies.NODE, f"{network}.{host}")
                    streams.callback(connection.close)
                    connection.request("GET", "/v1/events")
                    answer = streams.enter_context(connection.getresponse())
                    return answer.status, answer.read1(1) != b""

                statuses = [status(host) for host in (1, 1, 1, 2)]
            self.assertEqual(statuses, [(200, True), (200, True), (503, True), (200, True)])

        self.each_proxy(check)

    def test_a_large_upload_reaches_the_desk(self):
        def check(_):
            token = {"authorization": f"Bearer {self.token}"}
            status, problem = self.ask(proxies.DESK, "/v1/files", os.urandom(20 << 20), **token)
            self.assertEqual(status, 422, problem)

        self.each_proxy(check)

    def test_an_import_is_halved_for_a_small_limit_and_tries_another_node(self):
        files = self.folder / "files"
        files.mkdir()
        for number in range(1, 41):
            filling = f"<!--{os.urandom(20_000).hex()}--></EInvoice>".encode()
            invoice = treatments.invoice(number).replace(b"</EInvoice>", filling)
            (files / f"{number}.xml").write_bytes(invoice)
        filling = f"<!--{os.urandom(600_000).hex()}--></EInvoice>".encode()
        large = self.folder / "large.xml"
        large.write_bytes(treatments.invoice(99).replace(b"</EInvoice>", filling))

        def imported(path, *nodes):
            command = [PROGRAMS / "yilian", "invoice", "import", path]
            for port in nodes:
                command += ["--node", f"https://127.0.0.1:{self.ports[port]}"]
            command += ["--genesis", self.chain / "genesis.json"]
            command += ["--key", self.chain / "keys/finance.key"]
            command += ["--passphrase-file", self.chain / "passphrase"]
            trust = os.environ | {"SSL_CERT_FILE": str(self.folder / "authority.pem")}
            done = subprocess.run(command, capture_output=True, text=True, env=trust, timeout=180)
            return done.stdout + done.stderr

        with proxies.nginx(self.folder, self.ports, limit="1m"):
            said = imported(files, proxies.NODE)
            self.assertIn("40 recorded", said)
            self.assertNotIn("not known", said)
            refused = r"a proxy refused 12\d{5} bytes with HTTP status 413"
            self.assertRegex(imported(large, proxies.NODE), refused)
            self.assertIn("1 recorded", imported(large, proxies.NODE, 7100))

            # An invoice that is recorded before the import stops has all that belongs to it.
            pair = self.folder / "pair"
            pair.mkdir()
            other = b"<OtherPayAmount>150.00</OtherPayAmount><OwnPayAmount>50.00"
            (pair / "1.xml").write_bytes(
                treatments.invoice(97).replace(b"<OwnPayAmount>200.00", other)
            )
            (pair / "2.xml").write_bytes(treatments.invoice(98).replace(b"</EInvoice>", filling))
            self.assertRegex(imported(pair, proxies.NODE), refused)
            show = ("invoice", "show", treatments.CODE, f"{97:010}", "--json", "--as", "finance")
            self.assertEqual(
                json.loads(self.nation.yilian("province", *show))["remainingYuan"], "50.00"
            )

    def test_health_is_answered_to_every_method_and_version_of_a_load_balancer(self):
        for port in (7100, 7600, 7700):
            self.assertEqual(self.ask(port, "/readyz", method="OPTIONS")[0], 200)
            status, headers = self.ask(port, "/readyz", method="HEAD")
            self.assertEqual(status, 200)
            self.assertGreater(int(headers["content-length"]), 0)
            plain = socket.create_connection(("127.0.0.1", self.ports[port]), timeout=20)
            with self.trust.wrap_socket(plain, server_hostname="127.0.0.1") as old:
                old.sendall(b"GET /readyz HTTP/1.0\r\n\r\n")
                # It returns only once the connection has ended.
                self.assertTrue(old.makefile("rb").read().startswith(b"HTTP/1.0 200"))


class Channel(unittest.TestCase):
    def test_a_packet_that_no_proxy_takes_stalls_its_channel_by_name_until_the_limit_rises(self):
        whole = json.loads(test_chains.manifest())
        whole["channels"][0]["messageTypes"] = sorted(
            {"notice", *whole["channels"][0]["messageTypes"]}
        )
        nation = self.enterContext(Nation(whole, desks={}))
        nation.yilian("", "network", "stop")
        free, router = free_ports(), nation.folder / "routers/government-router"
        tls = proxies.make_certificate(nation.files)
        configure(nation.folder / "government/node-0/node.json", apiPort=free[7100], **tls)
        configure(router / "router.json", nodes=[f"https://127.0.0.1:{free[proxies.NODE]}"])
        os.environ["SSL_CERT_FILE"] = tls["tlsCertificate"]
        self.addCleanup(os.environ.pop, "SSL_CERT_FILE")

        def received():
            status = nation.yilian("government", "channel", "status", test_chains.CHANNEL, "--json")
            return json.loads(status)["received"]

        def waiting():
            return run("yilian", "router", "waiting", "--home", router)

        with proxies.nginx(nation.files, free, limit="1m"):
            nation.start()
            for key, size in ("first", 10), ("large", 1_600_000), ("last", 10):
                (file := nation.files / key).write_bytes(os.urandom(size))
                way = (test_chains.CHANNEL, "--to", "archives", "--as", "insurance")
                nation.yilian(
                    "hainan", "packet", "send", "--file", file, "--business-key", key, *way
                )
            eventually(lambda: "a proxy refused 16" in waiting(), waiting)
            for _ in range(5):
                self.assertIn("a proxy refused 16", waiting())
                self.assertEqual(received(), 1)
        with proxies.nginx(nation.files, free):
            eventually(lambda: received() == 3 and waiting() == "nothing waits", waiting)
