"""A desk that cannot work says why, and leaves the flows to its standby."""

import contextlib
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import unittest

from test_losses import INVOICES, answers
from waiting import eventually
from world import PROGRAMS, Desk, World, postgresql


def leads(desk):
    return b"\nyilian_desk_runs_flows 1" in desk.done("/v1/metrics")


class Pair(unittest.TestCase):
    """The first desk has a post, and only that post uses the observer."""

    def setUp(self):
        self.server = self.enterContext(postgresql())
        self.world = World("--observers", 1, "--desks", "finance,insurer")
        self.addCleanup(self.world.end)
        self.first, self.post = self.world.desk("finance"), self.world.desk("insurer")
        for desk, node in ((self.first, "node-0"), (self.post, "observer-0")):
            port = json.loads((self.world.folder / node / "node.json").read_text())["apiPort"]
            settings = {"postgresql": self.server, "nodes": [f"http://127.0.0.1:{port}"]}
            desk.configure(lambda own, settings=settings: own.update(settings))
        self.first.configure(lambda own: own.update(posts=["../desk-insurer"]))
        self.world.start()
        eventually(lambda: leads(self.first))
        home = self.world.folder / "standby"
        shutil.copytree(self.first.home, home, ignore=shutil.ignore_patterns("desk.db*", "*.pid"))
        Desk(home).configure(lambda own: own.update(port=own["port"] + 8, posts=None))
        command = [PROGRAMS / "yilian-desk", "run", "--home", home]
        self.addCleanup(
            self.enterContext(subprocess.Popen(command, stderr=subprocess.DEVNULL)).kill
        )
        self.standby = Desk(home)
        eventually(lambda: answers(self.standby))

    def alter(self, change):
        psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
        statements = ["-c", f"ALTER SYSTEM {change}", "-c", "SELECT pg_reload_conf()"]
        subprocess.run([psql, self.server, *statements], check=True, capture_output=True)

    def lacks(self, desk, need, words):
        eventually(lambda: words.encode() in desk.ask("/readyz").body, lambda: desk.ask("/readyz"))
        self.assertEqual(desk.ask("/readyz").status, 503)
        page = desk.done("/v1/metrics").decode()
        self.assertIn(need, re.findall(r'yilian_desk_lacks\{need="(\w+)"\} 1', page))
        self.assertFalse(leads(desk))

    def test_a_post_whose_node_hangs_hands_the_flows_over_and_they_stay_there(self):
        pid = int((self.world.folder / "observer-0/node.pid").read_text())
        os.kill(pid, signal.SIGSTOP)
        self.addCleanup(os.kill, pid, signal.SIGCONT)
        self.lacks(self.first, "node", "no node is ready")
        eventually(lambda: leads(self.standby))
        os.kill(pid, signal.SIGCONT)
        eventually(lambda: answers(self.first))
        self.assertFalse(leads(self.first))

    def test_a_post_whose_copy_takes_no_writes_hands_the_flows_over(self):
        refusal = "BEGIN SELECT RAISE(FAIL, 'no room'); END"
        self.post.state(f"CREATE TRIGGER refuse BEFORE INSERT ON desk_state {refusal}")
        self.lacks(self.first, "disk", "insurer cannot write: desk.db fails (no room)")
        eventually(lambda: leads(self.standby))
        self.post.state("DROP TRIGGER refuse")
        eventually(lambda: answers(self.first))

    def test_a_database_that_cannot_commit_is_named_and_reads_go_on(self):
        (record,) = self.first.done("/v1/invoice", INVOICES[0].read_bytes())["records"]
        path, token = f"/v1/invoice/{record['key']}", self.first.admin().token
        desks = (self.first, self.standby)
        for setting, words in (
            ("default_transaction_read_only = on", "PostgreSQL is read-only"),
            ("synchronous_standby_names = 'absent'", "synchronous replicas"),
        ):
            self.alter(f"SET {setting}")
            self.lacks(self.first, "database", words)
            step = self.first.ask(f"{path}/print", {}, idempotency_key=setting)
            self.assertEqual(step.status, 503, step.body)
            for desk in desks:
                self.lacks(desk, "database", words)
                desk.done(path)
                Desk(desk.home, token).done(path)
            self.alter("RESET ALL")
            eventually(lambda: all(map(answers, desks)) and sum(map(leads, desks)) == 1)
            self.standby.done(f"{path}/print", {}, idempotency_key=setting)


class Log(unittest.TestCase):
    def test_a_desk_whose_log_takes_no_line_refuses_what_it_must_audit(self):
        world = World("--desks", "finance")
        self.addCleanup(world.end)
        world.start()
        desk = world.desk("finance")
        desk.done("/v1/exports/invoice")
        desk.kill()
        with open("/dev/full", "wb") as log:
            command = [PROGRAMS / "yilian-desk", "run", "--home", desk.home]
            process = self.enterContext(subprocess.Popen(command, stderr=log))
        self.addCleanup(process.kill)

        def obstacle():
            with contextlib.suppress(OSError):
                return desk.ask("/readyz").body

        eventually(lambda: b"nothing reads the desk's log" in (obstacle() or b""))
        self.assertEqual(desk.refusal("/v1/exports/invoice"), (503, "desk.log_blocked"))
