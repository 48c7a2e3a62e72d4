"""A desk sends nothing in the clear to another machine, unless its settings call the line safe."""

import contextlib
import os
import select
import socket
import ssl
import subprocess
import threading
import unittest

from database_relay import SOCKET
from waiting import eventually
from world import FIXTURES, PROGRAMS, World, base_port, postgresql

# This short form of 127.0.0.2 counts as another machine.
OTHER_MACHINE = "127.2"
INVOICE = FIXTURES / "invoices/0011-blue-46060225-7766385917.xml"
NUMBER = "7766385917"
TLS_REQUEST = bytes.fromhex("0000000804d2162f")


class Line:
    """Leads to PostgreSQL, and keeps what crosses it in the clear. With `tls` it encrypts."""

    def __init__(self, server: str) -> None:
        self.target = f"{server.split()[0].removeprefix('host=')}/{SOCKET}"
        self.port = base_port()
        self.listener = socket.create_server(("127.0.0.2", self.port))
        self.tls: ssl.SSLContext | None = None
        self.seen = bytearray()
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _ = self.listener.accept()
                threading.Thread(target=self.serve, args=[client], daemon=True).start()

    def serve(self, client: socket.socket) -> None:
        with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX) as server:
            server.connect(self.target)
            if self.tls and client.recv(len(TLS_REQUEST), socket.MSG_WAITALL) == TLS_REQUEST:
                client.sendall(b"S")
                client = self.tls.wrap_socket(client, server_side=True)
            with client:
                self.carry({client: server, server: client})

    def carry(self, ends: dict[socket.socket, socket.socket]) -> None:
        while True:
            for source in select.select(list(ends), [], [])[0]:
                if not (data := source.recv(65_536)):
                    return
                if not self.tls:
                    self.seen += data
                ends[source].sendall(data)


class Encryption(unittest.TestCase):
    def setUp(self) -> None:
        self.line = Line(self.enterContext(postgresql()))
        self.addCleanup(self.line.listener.close)
        self.world = World("--desks", "finance")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("finance")
        self.database = f"host={OTHER_MACHINE} port={self.line.port} user=test dbname=postgres"

    def configure(self, **fields: object) -> None:
        self.desk.configure(lambda settings: settings.update(fields))

    def refusal(self, **environment: str) -> str:
        command = [PROGRAMS / "yilian-desk", "run", "--home", self.desk.home]
        done = subprocess.run(
            command, capture_output=True, text=True, timeout=60, env=os.environ | environment
        )
        self.assertNotEqual(done.returncode, 0)
        return done.stderr

    def assert_finds_an_invoice(self) -> None:
        self.world.start()
        self.desk.done("/v1/invoice", INVOICE.read_bytes())
        eventually(lambda: self.desk.done(f"/v1/invoice?number={NUMBER}")["records"])

    def test_a_database_without_tls_gets_nothing(self) -> None:
        services = self.world.folder / "services"
        services.write_text("\n".join(["[desk]", *self.database.split(), "sslmode=disable"]))
        for connection in self.database, "service=desk":
            self.configure(postgresql=connection)
            self.assertIn("needs a certificate", self.refusal(PGSERVICEFILE=str(services)))
        self.assertIn(
            "not verify-full", self.refusal(PGSERVICEFILE=str(services), PGSSLMODE="allow")
        )
        for mode in "disable", "prefer", "require":
            self.configure(postgresql=f"{self.database} sslmode={mode}")
            self.assertIn("not verify-full", self.refusal())
        self.assertIn(TLS_REQUEST, self.line.seen)
        self.assertEqual(self.line.seen.replace(TLS_REQUEST + b"N", b""), b"")

    def test_a_database_is_used_once_its_certificate_is_trusted(self) -> None:
        certificate = self.world.folder / "database.pem"
        key = self.world.folder / "database.key"
        request = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes"
        files = ["-subj", f"/CN={OTHER_MACHINE}", "-out", certificate, "-keyout", key]
        subprocess.run([*request.split(), *files], check=True, capture_output=True)
        self.line.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.line.tls.load_cert_chain(certificate, key)
        self.configure(postgresql=self.database)
        self.assertIn("sslrootcert must name its authority", self.refusal())

        self.configure(postgresql=f"{self.database} sslrootcert={certificate}")
        self.assert_finds_an_invoice()

    def test_a_database_on_a_private_line_needs_no_tls(self) -> None:
        self.configure(
            postgresql=f"{self.database} sslmode=disable", protectedHosts=[OTHER_MACHINE]
        )
        self.assert_finds_an_invoice()
        self.assertIn(NUMBER.encode().hex().encode(), self.line.seen)

    def test_a_webhook_or_node_without_tls_is_refused(self) -> None:
        address = f"http://{OTHER_MACHINE}:{self.line.port}"
        self.configure(webhooks=[{"url": address, "token": "secret"}])
        self.assertIn(f"webhooks would reach '{OTHER_MACHINE}' without TLS", self.refusal())
        self.configure(webhooks=[], nodes=[address])
        self.assertIn(f"nodes would reach '{OTHER_MACHINE}' without TLS", self.refusal())
        self.assertEqual(self.line.seen, b"")
