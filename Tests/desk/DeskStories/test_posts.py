"""One desk with several posts: the people in them, and what one person or manager cannot do."""

import json
import unittest

from waiting import eventually
from world import Desk, World, run

RULE = {"sort": "RULE", "title": "住院天数上限", "fromDate": 20260101}


class Posts(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World("--desks", "insurance,insurance-review")
        cls.addClassCleanup(cls.world.end)
        cls.desk = cls.world.desk("insurance")
        cls.desk.configure(lambda settings: settings.update(posts=["../desk-insurance-review"]))
        cls.world.start()
        cls.admin = cls.desk.admin()
        password = run(
            "yilian-desk",
            "operator",
            "add",
            "second",
            "--home",
            cls.desk.home,
            "--roles",
            "manager",
        )
        cls.second = eventually(lambda: cls.log_in("second", password))

    @classmethod
    def log_in(cls, login, password):
        answer = cls.desk.ask("/v1/sessions", {"operator": login, "password": password})
        return answer.status == 200 and Desk(cls.desk.home, answer.body["token"])

    def waiting(self, login):
        changes = self.admin.done("/v1/staff")["changes"]
        return next({"id": one["id"]} for one in changes if one["operator"] == login)

    def appoint(self, login, *posts):
        path = f"/v1/staff/{login}"
        halves = [
            self.admin.done(path, {"name": "示例员工", "posts": posts})["password"],
            self.second.done(path + "/confirm", self.waiting(login))["password"],
        ]
        self.assertFalse(any(self.log_in(login, half) for half in halves))
        password = "".join(halves)
        return self.log_in(login, password), password

    def test_a_person_with_two_posts_is_one_person(self):
        both, _ = self.appoint("A1", "insurance", "insurance-review")
        other, _ = self.appoint("A2", "insurance-review")
        self.assertEqual(other.done("/v1/desk")["member"], "insurance-review")
        self.assertEqual(
            other.refusal("/v1/todos", yilian_post="insurance"), (403, "desk.other_post")
        )
        line = json.dumps({"name": "460000:R1", "facts": RULE}).encode()
        both.done("/v1/publication?name=rule.jsonl", line)
        approve = "/v1/publication/460000:R1/approve"
        seen = both.seen("/v1/publication/460000:R1")
        for path in (approve, approve + "?rehearse=true"):
            refusal = both.refusal(path, seen, yilian_post="insurance-review")
            self.assertEqual(refusal, (409, "desk.same_person"))
        # Nor does a new staff number make another person.
        renumber = {"operator": "A1", "staff": "B9"}
        self.assertEqual(self.admin.refusal("/v1/staff", renumber), (400, "request.invalid"))
        # Nor does the same number in lower case.
        login = "operator add typo --staff a1 --post insurance-review --roles reviewer,publisher"
        password = run("yilian-desk", *login.split(), "--home", self.desk.home)
        typo = eventually(lambda: self.log_in("typo", password))
        self.assertEqual(typo.refusal(approve, seen), (409, "desk.same_person"))
        other.done(approve, seen)
        events = other.done("/v1/publication/460000:R1/trail")["events"]
        self.assertEqual([one["actor"] for one in events], ["insurance", "insurance-review"])

    def test_one_manager_neither_makes_nor_takes_over_a_login_for_money(self):
        person = {"name": "示例员工", "posts": ["insurance"]}
        self.assertTrue(self.admin.done("/v1/staff/B1", person)["waits"])
        first = self.waiting("B1")
        confirm = "/v1/staff/B1/confirm"
        self.assertEqual(self.admin.refusal(confirm, first), (409, "desk.same_manager"))
        self.admin.done("/v1/staff/B1", person | {"manager": True})
        self.assertEqual(self.second.refusal(confirm, first), (409, "desk.no_change"))
        self.second.done(confirm, self.waiting("B1") | {"drop": True})
        self.assertNotIn("B1", str(self.admin.done("/v1/staff")))

        clerk, password = self.appoint("B2", "insurance")
        self.assertTrue(self.admin.done("/v1/staff/B2", person | {"newPassword": True})["waits"])
        self.assertTrue(self.log_in("B2", password))
        self.assertEqual(clerk.refusal("/v1/staff/B3", person), (403, "desk.not_permitted"))
        for login, body in [
            ("system", person),
            ("b2", person),
            ("B4", person | {"posts": ["bank"]}),
        ]:
            self.assertEqual(
                self.admin.refusal(f"/v1/staff/{login}", body), (400, "request.invalid")
            )

    def test_people_change_their_password_and_leave(self):
        clerk, password = self.appoint("C1", "insurance")
        self.assertEqual(clerk.refusal("/v1/password", {"password": "x"}), (400, "request.invalid"))
        new = clerk.done("/v1/password", {"password": password})["password"]
        self.assertEqual(clerk.ask("/v1/desk").status, 401)
        self.assertFalse(self.log_in("C1", password))
        clerk = self.log_in("C1", new)
        self.admin.done("/v1/staff/C1/dismiss", {})
        self.assertEqual(clerk.ask("/v1/desk").status, 401)
        self.assertFalse(self.log_in("C1", new))
        self.assertEqual(self.admin.done("/v1/desk")["people"]["staff:C1"], "示例员工")
