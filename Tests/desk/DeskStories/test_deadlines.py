"""The libraries wait for a transfer while it moves, and give up on one that drips."""

import http.server
import socket
import subprocess
import tempfile
import threading
import time
import unittest
from unittest import mock

from world import ROOT, base_port
from yilian import connection

DRIVERS = ROOT / "Tests/desk/DeskStories/drivers"
# The first speed is that of a line of 1 Mbit/s.
BYTES_PER_SECOND = ("125000", "100")


def output(*command):
    return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()


class SlowReader(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        for _ in range(int(self.headers["content-length"]) >> 20):
            time.sleep(0.1)
            self.rfile.read(1 << 20)
        self.send_response(200)
        self.send_header("Content-Length", 2)
        self.end_headers()
        self.wfile.write(b"{}")

    def log_message(self, *_):
        pass


class Deadlines(unittest.TestCase):
    def test_python_sends_for_longer_than_its_timeout(self):
        server = self.enterContext(http.server.HTTPServer(("127.0.0.1", base_port()), SlowReader))
        server.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 16)
        threading.Thread(target=server.handle_request, daemon=True).start()
        desk = connection.Connection(f"http://127.0.0.1:{server.server_port}", "token", None)
        with mock.patch.object(connection, "TIMEOUT_SECONDS", 4):
            self.assertEqual(desk.ask("invoice", bytes(64 << 20)), {})

    def test_javascript_waits_for_an_answer_that_comes_and_not_for_one_that_drips(self):
        outcomes = output("node", DRIVERS / "deadline.mjs", *BYTES_PER_SECOND)
        self.assertEqual(outcomes, ["answered", "Unanswered"])

    def test_java_waits_for_an_answer_that_comes_and_not_for_one_that_drips(self):
        classes = self.enterContext(tempfile.TemporaryDirectory())
        path = f"{classes}:/usr/share/java/bcprov.jar:/usr/share/java/gson.jar"
        sources = ROOT.glob("clients/java/yilian/*.java")
        output("javac", "-cp", path, "-d", classes, *sources, DRIVERS / "Deadline.java")
        outcomes = output("java", "-cp", path, "yilian.Deadline", *BYTES_PER_SECOND)
        self.assertEqual(outcomes, ["answered", "TimeoutException"])
