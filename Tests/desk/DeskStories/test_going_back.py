"""A PostgreSQL that has gone back gives back no right, setting or step."""

import pathlib
import shutil
import subprocess
import unittest

from test_losses import INVOICES, LOCKED, answers, operator
from waiting import eventually
from world import PROGRAMS, Desk, World, postgresql, run


class GoingBack(unittest.TestCase):
    def setUp(self) -> None:
        self.server = self.enterContext(postgresql())
        self.world = World("--desks", "finance,insurer")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("finance")
        self.desk.configure(
            lambda own: own.update(postgresql=self.server, posts=["../desk-insurer"])
        )
        self.world.start()
        self.invoice = self.desk.done("/v1/invoice", INVOICES[0].read_bytes())["records"][0]["key"]
        self.leaver = self.desk.program("leaver", "reader")

    def sql(self, statements: str) -> bytes:
        psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
        return subprocess.check_output([psql, self.server, "-XAtqc", statements])

    def dump(self) -> None:
        self.sql("CREATE TABLE dump AS SELECT * FROM desk_state")

    def go_back(self) -> None:
        """No connection ends, as behind a pooler."""
        self.sql("LOCK desk_state; DELETE FROM desk_state; INSERT INTO desk_state TABLE dump")

    def step(self, desk: Desk) -> str:
        path = f"/v1/invoice/{self.invoice}/print"
        return str(desk.done(path, {}, idempotency_key="once")["transaction"])

    def lose_changes(self) -> tuple[str, str]:
        """Dumps, and changes each kind. Returns a step's transaction and an ended session."""
        admin = self.desk.admin()
        admin.done("/v1/rules", {"answerUses": True})
        self.dump()
        transaction = self.step(self.desk)
        admin.done("/v1/rules", {"answerUses": False})
        admin.done("/v1/sessions", method="DELETE")
        operator(self.desk, "remove", "leaver")
        return transaction, admin.token

    def check(self, desk: Desk, transaction: str, session: str) -> None:
        self.assertEqual(self.step(desk), transaction)
        self.assertEqual(Desk(desk.home, session).ask("/v1/rules").status, 401)
        self.assertNotIn("leaver", operator(desk, "list"))
        self.assertFalse(desk.done("/v1/rules")["answerUses"])

    def test_a_single_desk_repairs_it_and_a_restored_home_is_locked(self) -> None:
        safe, home = self.world.folder.parent, ["--home", self.desk.home]
        key, passphrase = ["--key", safe / "key"], ["--passphrase-file", safe / "passphrase"]
        run("yilian", "key", "create", "backup", "--out", safe / "key", *passphrase)
        run("yilian-desk", "backup", "--new", *home, "--to", safe / "backup", *key)
        lost = self.lose_changes()
        self.go_back()
        self.check(self.desk, *lost)

        self.desk.kill()
        shutil.rmtree(self.desk.home)
        self.go_back()
        run("yilian-desk", "restore", *home, "--from", safe / "backup", *key, *passphrase)
        self.world.start()
        self.assertEqual(self.leaver.refusal("/v1/todos"), LOCKED)
        self.assertEqual(Desk(self.desk.home, lost[1]).ask("/v1/staff").status, 401)

        # No copy has the step's row, so only the ledger knows its key.
        operator(self.desk, "confirm")
        eventually(lambda: self.desk.ask("/v1/todos").status == 200)
        again = self.desk.ask(f"/v1/invoice/{self.invoice}/print", {}, idempotency_key="once")
        self.assertEqual((again.status, again.body.get("code")), (409, "desk.answer_lost"))

    def test_texts_that_the_rules_gave_up_do_not_come_back(self) -> None:
        admin = self.desk.admin()
        admin.done("/v1/rules", {"index": ["invoice"]})
        eventually(lambda: self.sql("SELECT 1 FROM invoice_texts"))
        self.dump()
        self.sql("CREATE TABLE texts AS TABLE invoice_texts")
        admin.done("/v1/rules", {"index": []})
        eventually(lambda: not self.sql("SELECT 1 FROM invoice_texts"))
        self.sql("INSERT INTO invoice_texts OVERRIDING SYSTEM VALUE TABLE texts")
        self.go_back()
        eventually(lambda: not self.sql("SELECT 1 FROM invoice_texts"))

    def test_the_standby_of_a_dead_desk_repairs_it_and_locks(self) -> None:
        # A copied home counts as restored, but the running desk confirms the database.
        home = self.world.folder / "standby"
        self.desk.kill()
        shutil.copytree(self.desk.home, home, ignore=shutil.ignore_patterns("*.pid"))
        self.world.start()
        Desk(home).configure(lambda own: own.update(port=own["port"] + 8, posts=None))
        process = subprocess.Popen(
            [PROGRAMS / "yilian-desk", "run", "--home", home], stderr=subprocess.DEVNULL
        )
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        standby = Desk(home)
        eventually(lambda: answers(standby))
        standby.done("/v1/todos")

        lost = self.lose_changes()
        self.desk.kill()
        self.go_back()
        eventually(lambda: standby.ask("/v1/todos").status == 403)
        operator(standby, "confirm")
        eventually(lambda: standby.ask("/v1/todos").status == 200)
        self.check(standby, *lost)
