"""Who stands behind a login, what the log says of refusals, and where notices go."""

import base64
import http.server
import json
import re
import threading
import unittest

from waiting import eventually
from world import FIXTURES, Desk, World, run


class Operators(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World("--desks", "insurance")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.desk = cls.world.desk("insurance")

    def add(self, name, *options):
        add = ["operator", "add", name, "--home", self.desk.home, "--program", "--roles", "handler"]
        desk = Desk(self.desk.home, run("yilian-desk", *add, *options))
        eventually(lambda: desk.ask("/v1/network").status == 200)
        return desk

    def submit(self, desk, number):
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "askedFen": 100, "basis": f"filing/460000:F{number}"}
        line = json.dumps({"name": f"460000:{number}", "person": f"X{number}", "facts": facts})
        desk.done("/v1/claim", line.encode(), content_type="application/jsonl")

    def manager(self, name, *options):
        add = ["operator", "add", name, "--home", self.desk.home, "--program", "--roles", "manager"]
        desk = Desk(self.desk.home, run("yilian-desk", *add, *options))
        eventually(lambda: desk.ask("/v1/staff").status == 200)
        return desk

    def propose(self, manager, login):
        person = {"name": "示例员工", "posts": ["insurance"], "manager": True}
        half = manager.done(f"/v1/staff/{login}", person)["password"]
        (change,) = [x for x in manager.done("/v1/staff")["changes"] if x["operator"] == login]
        return half, (f"/v1/staff/{login}/confirm", {"id": change["id"]})

    def test_no_renaming_lets_a_manager_confirm_his_own_change(self):
        same, other = (409, "desk.same_manager"), self.desk.admin()
        chief = self.manager("chief")
        _, confirm = self.propose(chief, "N1")
        chief.done("/v1/staff", {"operator": "chief", "staff": "Z9"})
        self.assertEqual(chief.refusal(*confirm), same)

        # His second login has the same number, in another case.
        twin = self.manager("twin", "--staff", "z9")
        self.assertEqual(twin.refusal(*confirm), same)
        renumber = {"operator": "twin", "staff": "Y8"}
        self.assertEqual(chief.refusal("/v1/staff", renumber), (400, "request.invalid"))
        twin = self.manager("twin", "--staff", "Y8")
        self.assertEqual(twin.refusal(*confirm), same)
        self.assertEqual(chief.refusal(*self.propose(twin, "N2")[1]), same)
        self.assertTrue(other.done(*confirm)["password"])

    def test_a_login_that_gets_power_gets_a_password_in_halves(self):
        add = ["operator", "add", "plain", "--home", self.desk.home, "--roles", "reader"]
        login = {"operator": "plain", "password": run("yilian-desk", *add)}
        half, confirm = self.propose(self.manager("deputy"), "plain")
        password = half + self.desk.admin().done(*confirm)["password"]
        self.assertEqual(self.desk.ask("/v1/sessions", login).status, 401)
        self.desk.done("/v1/sessions", login | {"password": password})

    def test_the_ledger_names_the_staff_number_that_a_manager_assigned(self):
        self.add("window", "--staff", "A7")
        window = self.add("window")
        self.submit(window, "C1")
        newcomer = self.add("newcomer")
        self.submit(newcomer, "C2")
        change = {"operator": "newcomer", "staff": "B8"}
        self.assertEqual(newcomer.refusal("/v1/staff", change), (403, "desk.not_permitted"))
        manager = self.desk.admin()
        for wrong in ({"staff": "B 8"}, {"staff": None}, {"operator": "../desk"}):
            self.assertEqual(manager.ask("/v1/staff", change | wrong).status, 400)
        manager.done("/v1/staff", change)
        listed = manager.done("/v1/staff")["operators"]
        self.assertIn(change, [{name: one[name] for name in change} for one in listed])
        newcomer.done("/v1/claim/460000:C1/accept", {})
        # Only the administrator changes or removes a number.
        for number in ("C9", ""):
            refusal = manager.refusal("/v1/staff", change | {"staff": number})
            self.assertEqual(refusal, (400, "request.invalid"))

        for claim, names in {"C1": [b"staff:A7", b"staff:B8"], "C2": [b"newcomer"]}.items():
            proof = base64.b64decode(window.done(f"/v1/claim/460000:{claim}/trail")["proof"])
            self.assertEqual(sorted(set(re.findall(rb"staff:..|window|newcomer", proof))), names)

    def test_refusals_are_logged_within_bounds_and_without_secrets(self):
        reader = self.desk.program("curious", "reader")
        for _ in range(30):
            self.assertEqual(reader.ask("/v1/account/secret-pseudonym").status, 403)
            self.assertEqual(Desk(self.desk.home, "secret-stale").ask("/v1/network").status, 401)
        for name in ("admin", "secret-typed-here"):
            login = {"operator": name, "password": "secret-guess"}
            self.assertEqual(self.desk.ask("/v1/sessions", login).status, 401)

        def lines(*words):
            log = (self.desk.home / "desk.log").read_text().splitlines()
            return [line for line in log if all(word in line for word in words)]

        eventually(lambda: lines("refused", "(unknown)", "logIn"))
        self.assertEqual(len(lines("refused", "admin", "logIn")), 1)
        # A minute may end among them.
        self.assertIn(len(lines("refused", "curious", "accountShow")), range(10, 21))
        self.assertEqual(lines("secret-"), [])

    def test_a_request_counts_once_against_the_limit_of_its_sender(self):
        add = ["operator", "add", "quick", "--home", self.desk.home, "--roles", "reader"]
        login = {"operator": "quick", "password": run("yilian-desk", *add)}
        token = eventually(lambda: self.desk.ask("/v1/sessions", login).body.get("token"))
        person = Desk(self.desk.home, token)
        # The login and the stream are two of the 500 requests that a person may send at once.
        with person.open("/v1/events?kind=invoice") as stream:
            self.assertEqual(stream.status, 200)
            statuses = [person.ask("/v1/todos").status for _ in range(498)]
        self.assertEqual(statuses.count(200), 498)

    def test_a_webhook_follows_no_redirect(self):
        paths = []

        class Hook(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.rfile.read(int(self.headers["content-length"]))
                paths.append(self.path)
                self.send_response_only(307 if self.path == "/events" else 204)
                self.send_header("location", "/elsewhere")
                self.send_header("content-length", "0")
                self.end_headers()

        with http.server.HTTPServer(("127.0.0.1", 0), Hook) as server:
            threading.Thread(target=server.serve_forever).start()
            self.addCleanup(server.shutdown)
            hook = {"url": f"http://127.0.0.1:{server.server_port}/events"}
            self.desk.kill()
            self.desk.configure(lambda settings: settings.update(webhooks=[hook]))
            self.world.start()
            self.world.yilian("invoice", "import", next(FIXTURES.glob("invoices/0011-*")))
            eventually(lambda: len(paths) >= 2)
        self.assertEqual(set(paths), {"/events"})

    def test_claims_of_an_institution_are_listed_by_year(self):
        self.assertTrue(self.desk.done("/v1/lists/claim.institution/H1:310:2025")["complete"])
        for wrong in ("claim.institution/H1:310:20250915", "settlement.institution/H1:310:2025"):
            self.assertEqual(self.desk.ask(f"/v1/lists/{wrong}").status, 400)
