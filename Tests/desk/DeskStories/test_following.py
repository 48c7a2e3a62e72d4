"""Desks whose ledger or database goes back, stands still, or whose webhooks are hard to please."""

import base64
import concurrent.futures
import contextlib
import hmac
import http.server
import itertools
import json
import os
import pathlib
import re
import shutil
import signal
import sqlite3
import subprocess
import threading
import time
import unittest
import unittest.mock
import zlib

from waiting import eventually
from world import FIXTURES, PROGRAMS, World, postgresql, run

INVOICE = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
PLAIN = re.sub(rb"<Settlement(ID|Date)>[^<]*</Settlement(ID|Date)>", b"", INVOICE)
NUMBERS = itertools.count(2_000_000_000)


def new_invoice():
    number = str(next(NUMBERS))
    return f"46060225:{number}", PLAIN.replace(b"7766385917", number.encode())


def blank_picture():
    """A PNG of 64 by 64 white pixels."""
    size = (64).to_bytes(4)
    parts = (
        b"IHDR" + size + size + bytes([8, 0, 0, 0, 0]),
        b"IDAT" + zlib.compress((b"\0" + b"\xff" * 64) * 64),
        b"IEND",
    )
    chunks = ((len(part) - 4).to_bytes(4) + part + zlib.crc32(part).to_bytes(4) for part in parts)
    return b"\x89PNG\r\n\x1a\n" + b"".join(chunks)


def events_of(stream):
    """The id and the data of each block of a stream."""
    block = {}
    for line in stream:
        name, _, value = line.decode().rstrip("\n").partition(": ")
        block[name] = value
        if line == b"\n":
            yield block.get("id"), json.loads(block.get("data", "null"))
            block = {}


class Story(unittest.TestCase):
    def setUp(self):
        self.world = World("--desks", "finance")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("finance")
        self.node = self.world.folder / "node-0"

    def record(self, count):
        invoices = dict(new_invoice() for _ in range(count))
        for file in invoices.values():
            self.desk.done("/v1/invoice", file)
        return list(invoices)

    def record_without_desk(self, count):
        """On a node that runs alone."""
        invoices = dict(new_invoice() for _ in range(count))
        folder = self.world.folder.parent / f"invoices-{next(NUMBERS)}"
        folder.mkdir()
        for number, file in enumerate(invoices.values()):
            (folder / f"{number:03}.xml").write_bytes(file)
        with self.node_alone():
            self.world.yilian("invoice", "import", folder)
        return list(invoices)

    @contextlib.contextmanager
    def node_alone(self):
        command = [PROGRAMS / "yilian-node", "run", "--home", self.node]
        port = json.loads((self.node / "node.json").read_text())["apiPort"]
        ready = ["curl", "-sf", "--noproxy", "*", f"http://127.0.0.1:{port}/readyz"]
        with subprocess.Popen(command, stderr=subprocess.DEVNULL) as node:
            try:
                eventually(lambda: subprocess.run(ready, capture_output=True).returncode == 0)
                yield
            finally:
                node.terminate()

    def found(self, **headers):
        records = self.desk.ask("/v1/invoice?limit=1000", **headers).body.get("records")
        return records and {record["key"] for record in records}

    def hook(self, status=lambda body: 200, **settings):
        """Adds a webhook, and gives the requests that it has accepted."""
        taken = []

        class Hook(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                body = self.rfile.read(int(self.headers["content-length"]))
                code = status(body)
                if code == 200:
                    taken.append((self.headers, body))
                self.send_response_only(code)
                self.send_header("location", "/elsewhere")
                self.end_headers()

        server = self.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Hook))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        hook = {"url": f"http://127.0.0.1:{server.server_port}/", "kinds": ["invoice"]} | settings
        self.desk.configure(lambda desk: desk.setdefault("webhooks", []).append(hook))
        return taken

    def told(self, taken):
        return [event["key"] for _, body in taken for event in json.loads(body)["events"]]

    def log(self):
        return (self.desk.home / "desk.log").read_text()


class Restores(Story):
    def back_up(self):
        safe = self.world.folder.parent
        (safe / "passphrase").write_text("a passphrase for the backup")
        key, passphrase = safe / "backup.key", ("--passphrase-file", safe / "passphrase")
        run("yilian", "key", "create", "backup", "--out", key, *passphrase)
        home = ("--home", self.node)
        run("yilian", "node", "backup", "--new", *home, "--to", safe / "backup", "--key", key)
        self.backup = ("--from", safe / "backup", "--key", key, *passphrase)

    def restore(self):
        pid = int((self.node / "node.pid").read_text())
        os.kill(pid, signal.SIGTERM)
        eventually(lambda: not (self.node / "node.pid").exists())
        shutil.rmtree(self.node / "data")
        (self.node / "newest-vote").unlink(missing_ok=True)
        said = run("yilian", "node", "restore", "--home", self.node, *self.backup)
        block = re.findall(r"\b[0-9a-f]{64}\b", said)[-1]
        run("yilian", "node", "resume", "--home", self.node, "--block", block)

    def lose_three(self):
        """Gives the keys that the backup has."""
        self.taken = self.hook()
        self.world.start()
        self.desk.admin().done("/v1/rules", {"index": ["invoice"]})
        kept = self.record(4)
        eventually(lambda: self.found(yilian_text="46060225") == set(kept))
        self.back_up()
        with self.desk.open("/v1/events?kind=invoice") as stream:
            lost = self.record(3)
            self.last_id = next(
                id for id, event in events_of(stream) if event and event["key"] == lost[-1]
            )
        eventually(lambda: lost[-1] in self.told(self.taken))
        eventually(lambda: self.found(yilian_text="46060225") == set(kept + lost))
        return kept

    def expect_followed(self, kept, new):
        eventually(lambda: set(new) <= set(self.told(self.taken)))
        eventually(lambda: self.found() == set(kept + new))
        eventually(lambda: self.found(yilian_text="46060225") == set(kept + new))
        with contextlib.closing(sqlite3.connect(self.desk.home / "projection.sqlite")) as database:
            for table in ("invoice_rows", "invoice_texts"):
                rows = database.execute(f"SELECT key FROM {table}").fetchall()
                self.assertEqual({key.decode() for (key,) in rows}, set(kept + new))
        self.assertIn("the ledger has lost records", self.log())

        # A stream's id of the lost time resumes before the loss, and a new one after itself.
        path = "/v1/events?kind=invoice&operation=putBlue"
        with self.desk.open(path, last_event_id=self.last_id) as stream:
            events = ((id, event["key"]) for id, event in events_of(stream) if event)
            events = itertools.dropwhile(lambda event: event[1] in kept, events)
            ids, keys = zip(*itertools.islice(events, len(new)))
        self.assertEqual(sorted(keys), new)
        with self.desk.open(path, last_event_id=ids[0]) as stream:
            self.assertEqual(next(event for _, event in events_of(stream) if event)["key"], keys[1])

    def test_a_running_desk_follows_a_restored_chain_and_repeats_a_lost_step(self):
        kept = self.lose_three()
        record = f"/v1/invoice/{kept[0]}"
        self.desk.done(record + "/print", {}, idempotency_key="lost")
        self.restore()
        self.world.start()
        eventually(lambda: self.found() == set(kept))
        self.expect_followed(kept, self.record(2))
        for _ in "ab":
            self.desk.done(record + "/print", {}, idempotency_key="lost")
            self.assertEqual(self.desk.done(record)["value"]["prints"], 1)

    def test_a_stopped_desk_notices_although_the_log_has_grown_past_its_positions(self):
        kept = self.lose_three()
        position = self.desk.done("/v1/invoice")["projection"]["logSize"]
        self.desk.kill()
        self.restore()
        new = self.record_without_desk(30)
        self.world.start()
        self.assertGreater(self.desk.done("/v1/invoice")["projection"]["logSize"], position)
        self.expect_followed(kept, new)
        self.assertRegex(self.log(), r"for=uses .*to=0 .*going back")

    def test_the_command_line_follows_a_restored_chain_from_its_beginning(self):
        self.world.start()
        self.back_up()
        self.record(2)
        said = self.world.folder.parent / "said"
        command = ["authorisation", "serve", "--as", "finance", "--dir", self.world.folder]
        size = str(self.desk.done("/v1/invoice")["projection"]["logSize"])

        def positions():
            files = self.world.folder.rglob("authorisations-finance-*")
            return [file.read_text() for file in files if not file.suffix]

        with (
            said.open("w") as output,
            subprocess.Popen(
                [PROGRAMS / "yilian", *command], stdout=output, stderr=output
            ) as serve,
        ):
            try:
                eventually(lambda: positions() == [size])
                self.restore()
                self.world.start()
                eventually(lambda: "starting at position 0" in said.read_text())
                eventually(lambda: "the ledger has lost records" in self.log())
                self.record(1)
                eventually(lambda: 0 < int(positions()[0]) < int(size))
            finally:
                serve.terminate()

    def test_a_bare_position_beyond_the_log_begins_with_the_log(self):
        taken = self.hook()
        self.world.start()
        (key,) = self.record(1)
        eventually(lambda: self.told(taken) == [key])
        hook = "kind = 'positions' AND CAST(name AS TEXT) LIKE 'webhook-%'"
        eventually(lambda: self.desk.state(f"SELECT 1 FROM desk_state WHERE {hook}"))
        self.desk.kill()
        self.desk.state(f"UPDATE desk_state SET value = CAST('5000' AS BLOB) WHERE {hook}")
        self.world.start()
        eventually(lambda: self.told(taken) == [key, key])


class Streams(Story):
    def test_a_client_without_an_event_resumes_where_it_was(self):
        self.world.start()
        with self.desk.open("/v1/events?kind=invoice") as stream:
            id, event = next(events_of(stream))
        self.assertIsNone(event)
        (key,) = self.record(1)
        with self.desk.open("/v1/events?kind=invoice", last_event_id=str(int(id))) as stream:
            self.assertEqual(next(event for _, event in events_of(stream) if event)["key"], key)


class Webhooks(Story):
    def test_a_small_receiver_gets_a_backlog_signed_beside_one_that_is_stuck(self):
        keys = [os.urandom(32), os.urandom(24)]
        secret = " ".join("whsec_" + base64.b64encode(key).decode() for key in keys)
        calls, release = itertools.count(), threading.Event()

        def status(body):
            return 413 if len(body) > 2000 else 429 if next(calls) == 2 else 200

        taken = self.hook(status, secret=secret, token="t")
        self.hook(lambda body: release.wait(300) and 500)
        self.addCleanup(release.set)
        redirected = self.hook(lambda body: 308)
        made = self.record_without_desk(40)
        self.world.start()
        eventually(lambda: len(self.told(taken)) >= len(made))
        self.assertEqual(sorted(self.told(taken)), made)
        for headers, body in taken:
            signed = f"{headers['webhook-id']}.{headers['webhook-timestamp']}.".encode() + body
            codes = [base64.b64encode(hmac.digest(key, signed, "sha256")).decode() for key in keys]
            self.assertEqual(headers["webhook-signature"].split(), [f"v1,{c}" for c in codes])
            self.assertAlmostEqual(int(headers["webhook-timestamp"]), time.time(), delta=300)
            self.assertEqual(headers["authorization"], "Bearer t")
        self.assertEqual(len({headers["webhook-id"] for headers, _ in taken}), len(taken))
        eventually(lambda: "no redirect is followed" in self.log())
        self.assertEqual(redirected, [])


class Databases(Story):
    PATHS = ("/v1/invoice", "/v1/exports/invoice", "/v1/changes", "/v1/packets")

    def setUp(self):
        self.server = self.enterContext(postgresql())
        super().setUp()
        self.desk.configure(lambda settings: settings.update(postgresql=self.server))
        self.world.start()
        self.keys = self.record(1)
        eventually(lambda: self.found() == set(self.keys))

    def sql(self, *statements):
        psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
        command = [psql, "-XAtq", self.server, *(f"--command={one}" for one in statements)]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()

    def test_rows_that_a_failover_lost_are_written_again_without_a_new_record(self):
        (position,) = self.sql("SELECT next FROM projection")
        self.keys += self.record(3)
        eventually(lambda: self.found() == set(self.keys))
        self.sql(
            f"DELETE FROM invoice_rows WHERE position >= {position};"
            f"UPDATE projection SET next = {position}"
        )
        eventually(lambda: self.sql("SELECT count(*) FROM invoice_rows") == ["4"])
        eventually(lambda: self.found() == set(self.keys))

    def test_searches_say_how_far_they_are_and_are_refused_while_nothing_can_be_written(self):
        def all_say_the_end_of_the_log():
            # The log grows past the invoice's own event, and the projection follows a moment later.
            answer = self.desk.done("/v1/invoice")["projection"]
            said = {
                self.desk.ask(path).headers["yilian-projection-position"] for path in self.PATHS
            }
            return said == {str(answer["position"])} == {str(answer["logSize"])}

        eventually(all_say_the_end_of_the_log)
        self.sql("ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()")
        eventually(lambda: self.sql("SHOW transaction_read_only") == ["on"])
        self.keys += self.record(1)
        eventually(lambda: self.desk.done("/v1/network")["projection"]["stopped"])
        for path in self.PATHS:
            self.assertEqual(self.desk.refusal(path), (503, "desk.projection_stopped"), path)
        self.desk.done(f"/v1/invoice/{self.keys[-1]}")
        self.sql("ALTER SYSTEM RESET ALL", "SELECT pg_reload_conf()")
        eventually(lambda: self.found() == set(self.keys))

    def test_a_suspended_database_holds_up_only_searches(self):
        own = "SELECT pid FROM pg_stat_activity WHERE application_name = 'yilian'"
        folder = pathlib.Path(self.server.split()[0].removeprefix("host="))
        processes = [*self.sql(own), (folder / "postmaster.pid").read_text().split()[0]]
        for process in processes:
            os.kill(int(process), signal.SIGSTOP)
        try:
            with concurrent.futures.ThreadPoolExecutor(40) as pool:
                searches = [pool.submit(self.desk.refusal, "/v1/invoice") for _ in range(40)]
                time.sleep(1)
                self.desk.done("/healthz")
                self.desk.done(f"/v1/invoice/{self.keys[0]}")
                self.assertFalse(any(search.done() for search in searches))
                self.keys += self.record(1)
                answers = {search.result() for search in searches}
            self.assertEqual(answers, {(503, "desk.no_database")})
        finally:
            for process in processes:
                os.kill(int(process), signal.SIGCONT)
        eventually(lambda: self.found() == set(self.keys))


class Pictures(Story):
    def test_slow_readers_of_pictures_hold_up_no_other_file(self):
        programs = self.world.folder.parent / "programs"
        programs.mkdir()
        (programs / "zbarimg").write_text(f"#!/bin/sh\ntouch {programs}/began\nsleep 8\nexit 4\n")
        (programs / "zbarimg").chmod(0o755)
        with unittest.mock.patch.dict(os.environ, PATH=f"{programs}:{os.environ['PATH']}"):
            self.world.start()
        picture = blank_picture()
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            slow = [pool.submit(self.desk.ask, "/v1/files", picture) for _ in range(7)]
            eventually((programs / "began").exists)
            key, file = new_invoice()
            self.assertEqual(self.desk.done("/v1/files", file)["key"], key)
            self.desk.done("/v1/invoice", file)
            self.assertFalse(any(request.done() for request in slow))
