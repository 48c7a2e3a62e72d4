"""Each call to PostgreSQL may fail, a desk may be lost in any, and posts share one database."""

import collections
import concurrent.futures
import itertools
import pathlib
import shutil
import subprocess
import sys
import time
import unittest
from collections.abc import Iterator

from database_relay import Call, Fault, Relay
from test_losses import INVOICES, answers, log_in, operator
from waiting import eventually
from world import PROGRAMS, Answer, Desk, World, postgresql


def changes_staff(call: Call) -> bool:
    return "READ ONLY" not in call[0] and any("kind = 'operators'" in one for one in call)


def commits_staff(call: Call) -> bool:
    return changes_staff(call) and call[-1].endswith("COMMIT")


def connect(desk: Desk, connection: str | None) -> None:
    desk.configure(lambda settings: settings.update(postgresql=connection))


class Story(unittest.TestCase):
    def setUp(self) -> None:
        self.server = self.enterContext(postgresql())
        self.world = World("--desks", "finance,insurance")
        self.addCleanup(self.world.end)
        self.desk = self.world.desk("insurance")

    def sql(self, statement: str, options: str = "") -> list[str]:
        psql = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin/psql"
        command = [psql, "-XAtq", f"{self.server} {options}", "-c", statement]
        return subprocess.run(command, check=True, capture_output=True, text=True).stdout.split()

    def relayed(self, desk: Desk) -> Relay:
        relay = Relay(self.server)
        self.addCleanup(relay.close)
        connect(desk, relay.connection)
        return relay


class FailedCalls(Story):
    def setUp(self) -> None:
        super().setUp()
        self.relay = self.relayed(self.desk)
        self.world.start()
        self.password = (self.desk.home / "first-password").read_text().strip()
        self.admin = self.desk.admin()

    def faults(self, *kinds: str) -> Iterator[Fault | None]:
        """No fault, while the step's calls are counted; then each fault of each call."""
        runs = []
        for _ in range(3):
            yield None
            runs.append(
                collections.Counter(
                    call[: length + 1]
                    for call in self.committed
                    if any(f"kind = '{kind}'" in one for one in call for kind in kinds)
                    for length in range(len(call))
                )
            )
        calls = runs[0] & runs[1] & runs[2]
        self.assertTrue(any(c[-1].endswith("COMMIT") and "READ ONLY" not in c[0] for c in calls))
        for call, count in calls.items():
            # A call that fails once is repeated. One that keeps failing ends the step.
            for skips, how, times in itertools.product(range(count), ("before", "after"), (1, 99)):
                yield Fault(how, call.__eq__, skips, times)

    def ask(self, fault: Fault | None, desk: Desk, path: str, body: dict, **headers: str) -> Answer:
        self.relay.committed, self.relay.fault = [], fault
        answer = desk.ask(path, body, **headers)
        self.committed = list(self.relay.committed)
        self.relay.mend()
        self.assertTrue(not fault or fault.hits, "the call was not made")
        if answer.status != 200:
            self.assertTrue(fault and fault.hits > 1, answer.body)
            self.assertEqual((answer.status, answer.body["code"]), (503, "desk.no_database"))
            self.assertIn("no connection to PostgreSQL", answer.body["remedy"])
        return answer

    def log_in(self, login: str, password: str) -> Desk:
        return eventually(lambda: log_in(self.desk, login, password), seconds=20)

    def change_password(self, fault: Fault | None) -> None:
        answer = self.ask(fault, self.admin, "/v1/password", {"password": self.password})
        self.password = answer.body.get("password", self.password)
        self.admin = self.log_in("admin", self.password)

    def test_a_posting_is_made_once_or_refused(self) -> None:
        (record,) = self.world.desk("finance").done("/v1/invoice", INVOICES[0].read_bytes())[
            "records"
        ]
        invoice = f"/v1/invoice/{record['key']}"

        def posted() -> int:
            return len(self.desk.done(invoice)["value"]["postings"])

        for number, fault in enumerate(self.faults("attempts")):
            request = (f"{invoice}/post", {"amountFen": 1, "postingId": f"P{number}"})
            first = self.ask(fault, self.desk, *request, idempotency_key=f"{number}")
            self.assertEqual(posted(), int(first.status == 200))
            again = self.desk.done(*request, idempotency_key=f"{number}")
            self.assertEqual(posted(), 1)
            if first.status == 200:
                self.assertEqual(again["transaction"], first.body["transaction"])
            self.desk.done(f"{invoice}/unpost", {"postingId": f"P{number}"})

    def test_a_new_password_is_shown_or_the_old_one_stays(self) -> None:
        for fault in self.faults("operators", "sessions"):
            self.change_password(fault)

    def test_a_confirmed_clerk_gets_a_password_or_the_change_still_waits(self) -> None:
        second = self.log_in("second", operator(self.desk, "add", "second", "--roles", "manager"))
        person = {"name": "王芳", "posts": ["insurance"], "newPassword": True}
        for fault in self.faults("operators"):
            half = self.admin.done("/v1/staff/K1", person)["password"]
            (change,) = self.admin.done("/v1/staff")["changes"]
            answer = self.ask(fault, second, "/v1/staff/K1/confirm", {"id": change["id"]})
            waiting = self.admin.done("/v1/staff")["changes"]
            self.assertEqual(waiting, [] if answer.status == 200 else [change])
            if answer.status == 200:
                self.log_in("K1", half + answer.body["password"])

    def test_a_commit_that_is_late_or_unanswered_is_found_out_or_called_unknown(self) -> None:
        for how in ("late", "mute"):
            self.change_password(Fault(how, commits_staff))
        self.relay.fault = Fault("outage", commits_staff)
        answer = self.admin.ask("/v1/password", {"password": self.password})
        self.assertEqual((answer.status, answer.body["code"]), (503, "desk.no_database"))
        self.assertIn("may have stored it", answer.body["remedy"])


class LostDesk(Story):
    def test_the_standby_takes_over_wherever_the_first_desk_is_lost(self) -> None:
        relay = self.relayed(self.desk)
        self.world.start()
        home = self.world.folder / "standby"
        shutil.copytree(self.desk.home, home, ignore=shutil.ignore_patterns("desk.db*", "*.pid"))
        Desk(home).configure(lambda own: own.update(port=own["port"] + 8))
        pair = [(self.desk, relay), (Desk(home), self.relayed(Desk(home)))]
        command = [PROGRAMS / "yilian-desk", "run", "--home", home]
        process = self.enterContext(subprocess.Popen(command, stderr=subprocess.DEVNULL))
        self.addCleanup(process.kill)
        for name, fault in {
            "between statements": Fault("lost", changes_staff),
            "within its commit": Fault("lost-midway", commits_staff),
            "while the server sends": Fault("lost", changes_staff),
        }.items():
            if name == "while the server sends":
                # More than a socket holds.
                blanks = "repeat(' ', 300000)::BYTEA"
                self.sql(
                    f"UPDATE desk_state SET value = value || {blanks} WHERE kind = 'operators'"
                )
            eventually(lambda: all(answers(desk) for desk, _ in pair))
            eventually(lambda: any(self.leads(desk) for desk, _ in pair))
            (standby, _), (first, relay) = sorted(pair, key=lambda one: self.leads(one[0]))
            seconds = self.lose(first, relay, fault, standby)
            print(f"lost {name}: taken over after {seconds:.1f} s", file=sys.stderr)

    def leads(self, desk: Desk) -> bool:
        return b"\nyilian_desk_runs_flows 1" in desk.done("/v1/metrics")

    def lose(self, first: Desk, relay: Relay, fault: Fault, standby: Desk) -> float:
        step = ("/v1/staff/K1", {"name": "王芳", "posts": ["insurance"]})
        admin, relay.fault = first.admin(), fault
        with concurrent.futures.ThreadPoolExecutor() as pool:
            pool.submit(admin.ask, *step)
            eventually(lambda: fault.hits)
            began = time.monotonic()
            eventually(lambda: self.leads(standby))
            seconds = time.monotonic() - began
            Desk(standby.home, admin.token).done(*step)
            relay.mend()
            return seconds


class Posts(Story):
    def setUp(self) -> None:
        super().setUp()
        self.post = self.world.desk("finance")
        self.desk.configure(lambda settings: settings.update(posts=["../desk-finance"]))

    def restart(self, desk: str | None, post: str | None) -> None:
        if answers(self.desk):
            self.desk.kill()
        connect(self.desk, desk)
        connect(self.post, post)
        self.world.start()

    def schemas(self, options: str = "") -> list[str]:
        query = "SELECT schemaname FROM pg_tables WHERE tablename = 'projection' ORDER BY 1"
        return self.sql(query, options)

    def test_a_post_follows_the_connection_string_of_its_desk(self) -> None:
        self.restart(self.server, None)
        self.sql("INSERT INTO post_finance.tally_notes VALUES ('kept', '')")
        # The same target, another way to it, and a user who is gone.
        for outdated in ("password=old", "port=5432", "user=former"):
            self.restart(
                f"{self.server} target_session_attrs=read-write", f"{self.server} {outdated}"
            )
        self.assertEqual(self.sql("SELECT count(*) FROM post_finance.tally_notes"), ["1"])
        self.assertFalse((self.post.home / "projection.sqlite").exists())

    def test_a_post_keeps_its_own_file_or_database(self) -> None:
        self.restart(None, None)
        self.restart(self.server, None)
        self.sql("CREATE DATABASE own")
        for _ in range(2):
            self.restart(self.server, f"{self.server} dbname=own")
        self.assertEqual((self.schemas(), self.schemas("dbname=own")), (["public"], ["public"]))
