"""Invoices and their settlements on a chain that moves from version 1 of the rules to version 2."""

import json
import subprocess
import unittest

from waiting import eventually
from world import FIXTURES, PROGRAMS, World


def keys(answer):
    return [record["key"] for record in answer["records"]]


class Pairs(unittest.TestCase):
    def setUp(self):
        self.world = World("--rules-version", 1)
        self.addCleanup(self.world.end)
        self.finance, self.insurance = map(self.world.desk, ("finance", "insurance"))
        self.world.start()

    def record(self, desk, kind, pattern):
        (key,) = keys(
            desk.done(f"/v1/{kind}", next(FIXTURES.glob(f"{kind}s/{pattern}-*")).read_bytes())
        )
        return lambda: desk.done(f"/v1/{kind}/{key}")["value"]

    def settle(self, place, invoice, facts):
        name = f"{place}:{invoice()['facts']['settled']['id']}"
        line = {
            "name": name,
            "facts": facts | {"carePlace": place, "enrolmentPlace": place, "invoice": ""},
        }
        self.insurance.done("/v1/settlement?name=a.jsonl", line)
        return name

    def test_under_version_1_only_a_person_links_what_another_place_settled(self):
        finance = self.finance
        facts = self.record(self.insurance, "settlement", "0038")()["facts"]
        victim, later = (self.record(finance, "invoice", number) for number in ("0003", "0004"))
        self.settle("469001", victim, facts)
        self.settle("460000", later, facts)
        eventually(lambda: "link" in later())
        self.assertNotIn("link", victim())
        (todo,) = finance.done("/v1/todos")["todos"]
        self.assertEqual((todo["rule"], todo["records"][1]["key"][:6]), ("linkLate", "469001"))
        finance.done(f"/v1/todos/{todo['id']}/perform", {})
        self.assertEqual(victim()["link"]["settlement"], todo["records"][1]["key"])

    def test_desks_reserve_after_the_move_and_list_what_differs_until_two_members_decide(self):
        finance, insurance = self.finance, self.insurance
        invoice = self.record(finance, "invoice", "0011")
        self.record(finance, "invoice", "0013")
        stated = invoice()["facts"]
        name = self.settle(
            "469001",
            invoice,
            {
                "date": 20250915,
                "institution": stated["institution"],
                "institutionName": stated["institutionName"],
                "insurance": "390",
                "totalFen": 29290,
                "pooledFen": 17000,
                "cashFen": 12290,
            },
        )
        self.assertNotIn("link", invoice())

        self.world.yilian(
            "governance", "propose", "rules", "--rules-version", 2, "--as", "finance-governor"
        )
        for governor in ("finance", "insurance", "insurer"):
            self.world.yilian("governance", "vote", "rules", "yes", "--as", f"{governor}-governor")

        eventually(lambda: "link" in invoice())
        self.assertEqual(invoice()["link"]["differing"], ["pooledFen"])
        key = "46060225:7766385917"
        eventually(lambda: keys(finance.done("/v1/invoice?comparison=DIFFERS")) == [key])
        self.assertEqual(
            keys(finance.done("/v1/invoice?comparison=NOT_COMPARED")), ["46060125:7765059231"]
        )
        self.assertEqual(keys(insurance.done("/v1/settlement?comparison=DIFFERS")), [name])
        self.assertEqual(finance.refusal("/v1/invoice?comparison=any"), (400, "request.invalid"))
        self.assertTrue(insurance.done(f"/v1/settlement/{name}/reserve", {})["already"])
        found = finance.done("/v1/invoice?comparison=DIFFERS&number=7766385917")
        self.assertEqual(found["pairs"]["differ"], 1)
        month = ("--institution", stated["institution"], "--insurance", 390, "--period", 202509)
        check = [
            PROGRAMS / "yilian",
            "statement",
            "check",
            *map(str, month),
            "--dir",
            self.world.folder,
        ]
        failed = subprocess.run(check, capture_output=True, text=True)
        self.assertEqual(failed.returncode, 1)
        self.assertIn(name, failed.stdout + failed.stderr)

        self.world.yilian("settlement", "decide", name, "release", "--as", "insurance")
        insurance.done(f"/v1/settlement/{name}/decide", {"invoice": key, "verdict": "ACCEPT"})
        self.world.yilian(
            "settlement", "confirm-decision", name, "accept", "--as", "insurance-review"
        )

        self.assertEqual(keys(finance.done("/v1/invoice?comparison=AGREES")), [key])
        checked = json.loads(self.world.yilian("statement", "check", *month, "--records", "--json"))
        self.assertEqual(checked["pairs"], {"agree": 1, "differ": 0, "notCompared": 0})
