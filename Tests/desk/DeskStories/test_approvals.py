"""An approval covers only what its approver saw: in a script, in a terminal and at a desk."""

import json
import os
import pty
import select
import subprocess
import unittest

from world import FIXTURES, PROGRAMS, ROOT, World

PERSON = "460107202101105065"
CLERK = "--as insurance --operator staff:H1"
REVIEWER = "--as review-1 --operator staff:R1"
NO_VERSION = (422, "approval.no_version")


class Terminal:
    """A command that a person runs. It is read up to its question."""

    def __init__(self, command):
        self.screen, own = pty.openpty()
        self.process = subprocess.Popen(command, stdin=own, stdout=own, stderr=own)
        os.close(own)
        self.shown = self.read_until(b"yes or no:")

    def read_until(self, end):
        printed = b""
        while not (end and end in printed):
            assert select.select([self.screen], [], [], 120)[0], printed.decode()
            try:
                printed += os.read(self.screen, 1 << 16)
            except OSError:  # The command has ended.
                assert not end, printed.decode()
                break
        return printed.decode()

    def answer(self, keys):
        """Gives the exit code, and what the command prints after the answer."""
        os.write(self.screen, keys.encode())
        printed = self.read_until(None)
        os.close(self.screen)
        return self.process.wait(), printed


class Approvals(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World("--participants", ROOT / "genesis/fund.json", "--desks", "review-1")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        roles = "clerk,opener,keeper,reviewer,handler"
        cls.desk = cls.world.desk("review-1").program("R1", roles, "--staff", "R1")

    def command(self, line):
        return [PROGRAMS / "yilian", *line.split(), "--dir", self.world.folder]

    def done(self, line):
        return self.world.yilian(*line.split())

    def refusal(self, line):
        """What a script is told."""
        result = subprocess.run(
            self.command(line), stdin=subprocess.DEVNULL, capture_output=True, text=True
        )
        self.assertEqual(result.returncode, 1, result.stderr)
        return result.stderr

    def cause(self, path, body):
        answer = self.desk.ask(path, body)
        return answer.status, answer.body.get("cause", answer.body.get("code"))

    def version(self, show):
        return json.loads(self.done(f"{show} --json"))["version"]

    def propose(self, policy, percent):
        row = f"310 --from 20250101 --deductible 50 --ratio {percent}"
        self.done(f"publication benefit {policy} {row} {CLERK}")

    def publish(self, policy):
        """A policy that pays 80 percent, with a proposal of 82."""
        self.done(f"publication publish {policy} --sort policy --title T --from 20250101 {CLERK}")
        self.propose(policy, 80)
        version = self.version(f"publication show {policy}")
        self.done(f"publication approve {policy} --based-on {version} {REVIEWER}")
        self.propose(policy, 82)

    def assert_pays(self, policy, percent):
        row = self.done(f"publication lookup {policy} 310 --date 20260601 --json")
        self.assertRegex(row, rf'"ratioBp" *: *{percent}00\b')

    def test_a_script_and_a_route_approve_only_the_policy_that_was_shown(self):
        policy = "460000:DY1"
        self.publish(policy)
        seen = self.version(f"publication show {policy}")
        self.propose(policy, 100)

        approve, route = (
            f"publication approve {policy} {REVIEWER}",
            f"/v1/publication/{policy}/approve",
        )
        self.assertIn(f"'yilian publication show {policy}'", self.refusal(approve))
        self.assertIn("record.newer_version", self.refusal(f"{approve} --based-on {seen}"))
        self.assertEqual(self.cause(route, {}), NO_VERSION)
        self.assertEqual(self.cause(route, {"version": seen}), (409, "record.newer_version"))
        self.done(f"{approve} --rehearse")
        self.assert_pays(policy, 80)

        now = self.version(f"publication show {policy}")
        for _ in range(2):
            self.done(f"{approve} --based-on {now}")
        self.assert_pays(policy, 100)

    def test_a_terminal_shows_the_change_and_asks(self):
        policy = "460000:DY2"
        self.publish(policy)
        approve = self.command(f"publication approve {policy} {REVIEWER}")
        for keys in ("no\n", "\n", "\x04"):
            code, printed = Terminal(approve).answer(keys)
            self.assertEqual((code, "approval.declined" in printed), (1, True), printed)

        terminal = Terminal(approve)
        self.assertIn("82", terminal.shown)
        self.propose(policy, 100)
        code, printed = terminal.answer("yes\n")
        self.assertEqual((code, "record.newer_version" in printed), (1, True), printed)
        self.assert_pays(policy, 80)

        self.propose(policy, 83)
        terminal = Terminal(approve)
        self.assertIn("83", terminal.shown)
        self.assertEqual(terminal.answer("yes\n")[0], 0)
        self.assert_pays(policy, 83)

    def test_an_entry_that_was_set_again_needs_the_version_of_its_account(self):
        owner = f"--person {PERSON}"
        entry = f"enrolment E1 {owner}"
        self.done(f"account open {owner} --place 460100")
        self.done(f"account set {entry} --place 460100 --scope 310 --from 20260101 {CLERK}")
        seen = self.version(f"account show {owner}")
        self.done(f"account set {entry} --place 460100 --scope 310 --from 20200101 {CLERK}")

        confirm = f"account confirm {entry} {REVIEWER}"
        self.assertIn("approval.no_version", self.refusal(confirm))
        self.assertIn("record.newer_version", self.refusal(f"{confirm} --based-on {seen}"))
        terminal = Terminal(self.command(confirm))
        self.assertIn("2020-01-01", terminal.shown)
        self.assertEqual(terminal.answer("no\n")[0], 1)

        account = "/v1/account/" + self.desk.done("/v1/persons", {"person": PERSON})["account"]
        route, step = f"{account}/confirmStanding", {"kind": "ENROLMENT", "number": "E1"}
        self.assertEqual(self.cause(route, step), NO_VERSION)
        self.assertEqual(self.cause(route, step | {"version": seen}), (409, "record.newer_version"))
        now = self.desk.done(account)["version"]
        self.assertIn(f"version {now}", self.done(f"account show {owner}"))
        self.desk.done(route, step | {"version": now})
        self.assertEqual(self.desk.done(account)["value"]["standings"][0]["status"], "IN_FORCE")

    def test_a_month_needs_its_total_and_each_of_its_claims_a_version(self):
        facts = {"carePlace": "460000", "enrolmentPlace": "460100", "date": 20250901}
        facts |= {"institution": "H1", "institutionName": "H", "insurance": "310"}
        facts |= {"totalFen": 30000, "pooledFen": 20000, "cashFen": 10000}
        file = self.world.folder.parent / "settlement.jsonl"
        file.write_text(json.dumps({"name": "460000:S1", "person": "X1", "facts": facts}))
        self.done(f"settlement import {file}")
        month = json.loads(self.done(f"month claim 202509 --place 460000 --json {CLERK}"))
        claim = month["rows"][0]["claim"]
        trail = self.desk.done(f"/v1/claim/{claim}/trail")["events"]

        review = f"month review 202509 {REVIEWER}"
        self.assertIn("approval.no_total", self.refusal(review))
        self.assertIn("approval.other_total", self.refusal(f"{review} --total 199.99"))
        self.assertEqual(self.cause("/v1/months/202509/review", {}), (422, "approval.no_total"))
        for step in ("review", "pass"):
            self.assertEqual(self.cause(f"/v1/claim/{claim}/{step}", {}), NO_VERSION)
        self.assertEqual(self.desk.done(f"/v1/claim/{claim}/trail")["events"], trail)

        terminal = Terminal(self.command(review))
        self.assertIn(f"{claim}: 200.00 yuan", terminal.shown)
        self.assertEqual(terminal.answer("y\n")[0], 0)
        self.assertEqual(self.desk.done(f"/v1/claim/{claim}")["value"]["status"], "REVIEWED")

    def test_files_with_records_are_closed_to_other_users(self):
        self.addCleanup(os.umask, os.umask(0))
        folder = self.world.folder.parent
        invoice = "46060225:7766385917"
        self.done(f"invoice import {next((FIXTURES / 'invoices').glob('0011-*'))}")
        self.done(f"invoice post {invoice} --amount 1.00 --posting V-1 --as insurance")
        # An older file of the name does not pass its mode on.
        (folder / "proof.bundle").write_text("")
        self.done(f"invoice trail {invoice} --bundle {folder}/proof.bundle")
        self.refusal(f"invoice import {FIXTURES}/inbox --report {folder}/refused.csv")
        self.refusal(f"invoice import {FIXTURES}/inbox --report {folder}/refused.xlsx")
        for name in ("proof.bundle", "refused.csv", "refused.xlsx"):
            self.assertEqual((folder / name).stat().st_mode & 0o777, 0o600, name)
