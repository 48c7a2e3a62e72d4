"""A desk outlasts the loss of its disk, its twin, its node and its key."""

import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import unittest

from waiting import eventually
from world import FIXTURES, PROGRAMS, ROOT, Desk, World, by, postgresql, run

ACCOUNT, BATCH = "9900000000000009", "460000:PC-1"
LOCKED = (403, "desk.restored")
INVOICES = sorted((FIXTURES / "invoices").glob("*-blue-*.xml"))


def refusal(program, *arguments):
    done = subprocess.run([PROGRAMS / program, *arguments], capture_output=True, text=True)
    assert done.returncode != 0, done.stdout
    return done.stderr


def log_in(desk, login, password):
    answer = desk.ask("/v1/sessions", {"operator": login, "password": password})
    return answer.status == 200 and Desk(desk.home, answer.body["token"])


def operator(desk, *arguments):
    return run("yilian-desk", "operator", *arguments, "--home", desk.home)


def answers(desk):
    try:
        return desk.ask("/readyz").status == 200
    except OSError:
        return False


class Restore(unittest.TestCase):
    def setUp(self):
        self.world = World("--participants", ROOT / "genesis/fund.json", "--desks", "treasurer")
        self.addCleanup(self.world.end)
        self.desk, self.safe = self.world.desk("treasurer"), self.world.folder.parent
        self.world.start()
        self.key = ["--key", self.safe / "key"]
        self.passphrase = ["--passphrase-file", self.safe / "passphrase"]
        run("yilian", "key", "create", "backup", "--out", self.key[1], *self.passphrase)
        self.source = ["--from", self.safe / "backup", *self.key, *self.passphrase]

    def back_up(self, *options):
        home = ["--home", self.desk.home]
        run("yilian-desk", "backup", *home, "--to", self.safe / "backup", *self.key, *options)

    def lose(self):
        self.desk.kill()
        shutil.rmtree(self.desk.home)

    def restore(self, *options):
        run("yilian-desk", "restore", "--home", self.desk.home, *self.source, *options)
        self.world.start()

    def approve_batch(self):
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "askedFen": 10000, "basis": "filing/460000:F1"}
        file = self.safe / "claim.jsonl"
        file.write_text(json.dumps({"name": "460000:C1", "person": "X1", "facts": facts}))
        self.world.yilian("claim", "import", file)
        claim, payee = "460000:C1", ("--name", "A", "--account", "9900000000000101")
        for step in ("accept", "assess"):
            self.world.yilian("claim", step, claim, *by("insurance"))
        for member in ("insurance", "review-1"):
            self.world.yilian("claim", "payee", claim, *payee, *by(member))
        for step in ("confirm-basis", "review"):
            self.world.vouch("claim", step, claim, "review-1")
        self.world.vouch("claim", "approve", claim, "review-2")
        terms = "--bank", "bank", "--account", ACCOUNT
        self.world.yilian("fund", "pick", BATCH, claim, *terms, "--as", "treasurer")
        path = f"/v1/fund/{BATCH}"
        eventually(lambda: self.desk.done(path)["value"]["status"] == "ACCEPTED")
        self.world.review_batch(BATCH)

    def test_two_managers_unlock_the_logins_and_an_order_waits_for_a_question_to_the_bank(self):
        self.approve_batch()
        passwords = {
            name: operator(self.desk, "add", name, "--roles", roles)
            for name, roles in {"M2": "manager", "T1": "treasurer,clerk"}.items()
        }
        self.back_up("--new")
        order = f"/v1/fund/{BATCH}/orderFile", {"account": ACCOUNT}
        self.assertEqual(self.desk.done(*order)["copy"], 1)
        self.desk.admin().done("/v1/staff/T1/dismiss", {})
        self.lose()
        self.restore()

        self.assertEqual(self.desk.refusal(*order), LOCKED)
        self.assertFalse(log_in(self.desk, "T1", passwords["T1"]))
        first, second = self.desk.admin(), log_in(self.desk, "M2", passwords["M2"])
        self.assertEqual(first.refusal(*order), LOCKED)
        self.assertEqual(first.refusal("/v1/staff/X1", {"name": "X", "posts": []}), LOCKED)
        self.assertEqual(second.refusal("/v1/password", {"password": passwords["M2"]}), LOCKED)
        confirm = "/v1/restore/confirm"
        seen = {"id": first.done("/v1/staff")["restored"]["id"]}
        self.assertEqual(first.done(confirm, seen), {"waits": True})
        self.assertEqual(first.refusal(confirm, seen), (409, "desk.same_manager"))
        second.done("/v1/staff/T1/dismiss", {})
        self.assertEqual(second.refusal(confirm, seen), (409, "desk.no_change"))
        seen = {"id": second.done("/v1/staff")["restored"]["id"]}
        waits = [manager.done(confirm, seen)["waits"] for manager in (second, first)]
        self.assertEqual(waits, [True, False])
        self.assertFalse(log_in(self.desk, "T1", passwords["T1"]))

        self.assertEqual(self.desk.refusal(*order), (409, "desk.ask_bank"))
        (todo,) = eventually(lambda: self.desk.done("/v1/todos")["todos"])
        self.assertEqual((todo["rule"], todo["records"][0]["key"]), ("askBank", BATCH))
        self.desk.done(f"/v1/todos/{todo['id']}/perform", {})
        again = eventually(lambda: (answer := self.desk.ask(*order)).status == 200 and answer.body)
        self.assertEqual(again["copy"], 2)
        self.assertIn("copy 2 of the order of 460000:PC-1, first written by", again["notes"][0])

    def test_damage_is_refused_before_any_write_and_a_copied_home_is_locked_too(self):
        self.back_up("--new")
        self.back_up()
        newest = self.safe / "backup/00000002.desk"
        whole = newest.read_bytes()
        self.lose()
        for damaged in (whole[:-1], whole[:-40] + bytes([whole[-40] ^ 1]) + whole[-39:]):
            newest.write_bytes(damaged)
            for command in (["check"], ["restore", "--home", self.desk.home]):
                said = refusal("yilian-desk", *command, *self.source)
                self.assertIn("damaged in " + str(newest), said)
            self.assertFalse(self.desk.home.exists())
        self.restore("--files", "1")
        for is_copied in (False, True):
            self.assertEqual(self.desk.refusal("/v1/todos"), LOCKED)
            self.desk.program("fresh", "reader").done("/v1/todos")
            operator(self.desk, "confirm")
            eventually(lambda: self.desk.ask("/v1/todos").status == 200)
            if not is_copied:
                self.desk.kill()
                shutil.copytree(self.desk.home.rename(self.safe / "old"), self.desk.home)
                self.world.start()

    def test_an_older_home_that_is_copied_over_the_present_one_is_locked(self):
        leaver = self.desk.program("leaver", "reader")
        self.desk.kill()
        shutil.copytree(self.desk.home, self.safe / "old")
        operator(self.desk, "remove", "leaver")
        shutil.copytree(self.safe / "old", self.desk.home, dirs_exist_ok=True)
        self.world.start()
        self.assertEqual(leaver.refusal("/v1/todos"), LOCKED)


class Standby(unittest.TestCase):
    def setUp(self):
        self.server = self.enterContext(postgresql())
        self.world = World("--desks", "finance,insurer")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("finance")
        self.desk.configure(lambda settings: settings.update(posts=["../desk-insurer"]))
        self.world.start()
        self.invoice = self.desk.done("/v1/invoice", INVOICES[0].read_bytes())["records"][0]["key"]

    def use_postgresql(self):
        self.desk.kill()
        for member in ("finance", "insurer"):
            self.world.desk(member).configure(lambda own: own.update(postgresql=self.server))
        self.world.start()

    def print_at(self, desk, key):
        path = f"/v1/invoice/{self.invoice}/print"
        return desk.done(path, {}, idempotency_key=key)["transaction"]

    def test_the_state_moves_to_postgresql_and_outlasts_a_dropped_database(self):
        before = self.print_at(self.desk, "before")
        self.use_postgresql()
        after, added = self.print_at(self.desk, "after"), self.desk.program("added", "reader")
        self.desk.kill()
        psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
        drop = "DROP SCHEMA public, post_insurer CASCADE; CREATE SCHEMA public"
        subprocess.run([psql, self.server, "-qc", drop], check=True, capture_output=True)
        self.world.start()
        added.done("/v1/todos")
        self.assertEqual(
            [self.print_at(self.desk, key) for key in ("before", "after")], [before, after]
        )

    def test_two_desks_share_logins_sessions_rules_and_answers_and_one_runs_the_flows(self):
        self.use_postgresql()
        home = self.world.folder / "standby"
        shutil.copytree(self.desk.home, home, ignore=shutil.ignore_patterns("desk.db*", "*.pid"))
        Desk(home).configure(lambda own: own.update(port=own["port"] + 8, posts=None))
        process = subprocess.Popen(
            [PROGRAMS / "yilian-desk", "run", "--home", home], stderr=subprocess.DEVNULL
        )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        standby = Desk(home)
        eventually(lambda: answers(standby))

        def runs_flows(desk):
            return b"\nyilian_desk_runs_flows 1" in desk.done("/v1/metrics")

        self.assertEqual((runs_flows(self.desk), runs_flows(standby)), (True, False))
        admin = self.desk.admin()
        there = Desk(home, admin.token)
        there.done("/v1/rules", {"answerUses": False})
        eventually(lambda: self.desk.done("/v1/rules")["answerUses"] is False)
        there.done("/v1/sessions", method="DELETE")
        self.assertEqual(admin.ask("/v1/rules").status, 401)
        leaver = self.desk.program("leaver", "reader")
        operator(standby, "remove", "leaver")
        eventually(lambda: leaver.ask("/v1/todos").status == 401)

        first = self.print_at(self.desk, "once")
        self.desk.kill()
        self.assertEqual(self.print_at(standby, "once"), first)
        eventually(lambda: runs_flows(standby))


class NodesAndKeys(unittest.TestCase):
    def setUp(self):
        self.world = World("--observers", 1, "--desks", "finance")
        self.addCleanup(self.world.end)
        self.desk, observer = self.world.desk("finance"), self.world.folder / "observer-0"
        self.url = f"http://127.0.0.1:{json.loads((observer / 'node.json').read_text())['apiPort']}"
        self.desk.configure(lambda settings: settings["nodes"].insert(0, self.url))
        self.world.start()

    def record(self, number):
        (record,) = self.desk.done("/v1/invoice", INVOICES[number].read_bytes())["records"]
        self.assertEqual(record["outcome"], "recorded")
        return f"/v1/invoice/{record['key']}"

    def test_a_node_that_hangs_is_left_and_named(self):
        self.record(0)
        pid = int((self.world.folder / "observer-0/node.pid").read_text())
        os.kill(pid, signal.SIGSTOP)
        self.addCleanup(os.kill, pid, signal.SIGCONT)
        self.record(1)
        said = eventually(lambda: self.desk.done("/readyz").decode().splitlines()[1:])
        self.assertEqual(said, [f"node {self.url} is not used: it does not answer"])

    def test_a_running_desk_takes_its_new_key_and_opens_what_the_old_one_sealed(self):
        before, keys = self.record(0), self.world.folder / "keys"
        for options in ([], ["--replace-index-key"]):
            self.assertIn(
                "finance has the key", self.world.yilian("key", "rotate", "finance", *options)
            )
        names = sorted(file.name for file in keys.glob("finance.*"))
        self.assertEqual(names, ["finance.former-1.key", "finance.former-2.key", "finance.key"])
        for record in (before, self.record(1)):
            self.assertTrue(self.desk.done(f"{record}/open", {"purpose": "核对"})["files"])
        (again,) = self.desk.done("/v1/invoice", INVOICES[0].read_bytes())["records"]
        self.assertNotEqual(again["outcome"], "refused", again)

    def test_a_destroyed_former_key_hides_no_later_one(self):
        self.world.yilian("key", "rotate", "finance")
        record, keys = self.record(0), self.world.folder / "keys"
        self.world.yilian("key", "rotate", "finance")
        self.desk.kill()
        (keys / "finance.former-1.key").unlink()
        self.world.start()
        self.assertTrue(self.desk.done(f"{record}/open", {"purpose": "核对"})["files"])

    def test_a_home_with_a_former_key_gets_all_later_ones_without_a_decision(self):
        own = self.desk.home / "own.key"
        shutil.copy(self.world.folder / "keys/finance.key", own)
        self.desk.configure(lambda settings: settings.update(key=own.name))
        first = own.read_bytes()
        self.desk.kill()
        self.world.start()
        self.world.yilian("key", "rotate", "finance")
        record = self.record(0)
        self.world.yilian("key", "rotate", "finance")
        self.desk.kill()
        for former in self.desk.home.glob("own.former-*.key"):
            former.unlink()
        own.write_bytes(first)
        self.assertIn("no key was replaced", self.world.yilian("key", "rotate", "finance"))
        self.world.start()
        for sealed in (record, self.record(1)):
            self.assertTrue(self.desk.done(f"{sealed}/open", {"purpose": "核对"})["files"])

    def test_an_index_key_that_the_decision_has_left_is_named(self):
        keys, folder = self.world.folder / "keys", ["--dir", self.world.folder]
        away = [key for key in keys.glob("*-governor.key") if key.stem != "finance-governor"]
        for key in away:
            key.rename(key.with_suffix(".away"))
        said = self.world.yilian("key", "rotate", "finance")
        (proposal,) = re.findall(r"'yilian governance vote (\S+) yes --as GOVERNOR'", said)
        for key in away:
            key.with_suffix(".away").rename(key)
        for key in away[:2]:
            self.world.yilian("governance", "vote", proposal, "yes", "--as", key.stem)
        eventually(lambda: "applied" in self.world.yilian("governance", "show", proposal))
        said = refusal("yilian", "key", "rotate", "finance", "--replace-index-key", *folder)
        self.assertIn("no decision of this command replaced the index key", said)
