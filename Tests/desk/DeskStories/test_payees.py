"""Standing payees, which two desks type once and then give to claims and months."""

import json
import unittest

from world import ROOT, World, eventually

HOSPITAL, ROUTE = "H46010000099", "/v1/accounts/payee"
PAYEE = {"unit": HOSPITAL, "use": "医疗", "holder": "示例医院", "account": "9900000000000302"}


class StandingPayees(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        participants = ROOT / "genesis/systems.json"
        cls.world = World("--participants", participants, "--desks", "insurance,review-1")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.handler = cls.world.desk("insurance").colleague(
            "counter", "clerk,handler,registrar,keeper"
        )
        cls.reviewer = cls.world.desk("review-1").colleague("checker", "clerk,reviewer,keeper")

    def claim(self, period):
        facts = {"carePlace": "460100", "enrolmentPlace": "460100", "date": period * 100 + 1}
        facts |= {"institution": HOSPITAL, "institutionName": "示例医院", "insurance": "310"}
        facts |= {"totalFen": 9000, "pooledFen": 6000, "cashFen": 3000}
        file = self.world.folder.with_name("settlement.jsonl")
        file.write_text(json.dumps({"name": f"460100:S{period}", "facts": facts}))
        self.world.yilian("settlement", "import", file)
        return self.handler.done(f"/v1/months/{period}/claim", {"place": "460000"})["rows"][0][
            "claim"
        ]

    def test_only_a_second_typing_confirms_the_payee_that_months_and_claims_take(self):
        self.claim(202509)
        month = "/v1/months/202509/payees"
        opened = self.handler.done("/v1/accounts", {"unit": HOSPITAL, "place": "460100"})
        account = f"/v1/account/{opened['account']}"
        self.assertEqual(self.handler.done(ROUTE, PAYEE), {"confirmed": False, "already": False})
        self.assertEqual(self.handler.done(ROUTE, PAYEE), {"confirmed": False, "already": True})
        steps = eventually(lambda: self.reviewer.done("/v1/waiting")["steps"])
        self.assertEqual([step["step"] for step in steps], ["payee"])

        entry = {
            "kind": "BENEFIT",
            "number": self.handler.done(account)["value"]["standings"][0]["number"],
        }
        confirmed = self.reviewer.ask(f"{account}/confirmStanding", entry)
        self.assertEqual(confirmed.body["cause"], "account.payee_not_typed")
        other = self.reviewer.ask(ROUTE, PAYEE | {"account": "9900000000000320"})
        self.assertEqual(other.body["cause"], "account.other_payee")
        self.assertEqual(self.reviewer.refusal(ROUTE, PAYEE | {"use": "工伤"})[0], 422)
        self.assertIn("account.no_payee", self.handler.done(month, b"")["rows"][0]["refusal"])

        self.assertEqual(self.reviewer.done(ROUTE, PAYEE), {"confirmed": True, "already": False})
        lacks = [
            desk.done(month, b"")["rows"][0].get("payeeLacks")
            for desk in (self.handler, self.reviewer)
        ]
        self.assertEqual(lacks, ["confirmation", None])

        claim = f"/v1/claim/{self.claim(202510)}"
        self.world.yilian("month", "payees", "202510")
        self.assertEqual(self.reviewer.refusal(f"{claim}/namePayee", {"unit": "H1"})[0], 422)
        self.reviewer.done(f"{claim}/namePayee", {})
        self.assertEqual(self.handler.done(claim)["value"]["payee"]["confirmedBy"], "review-1")
