"""A month's figures, their rows, and the totals of searches, in SQLite and in PostgreSQL."""

import contextlib
import json
import re
import sqlite3
import tempfile
import unittest
import urllib.parse

import test_following
from test_following import new_invoice
from waiting import eventually
from world import ROOT, World, by, postgresql

HOSPITAL, OTHER = "海南省人民医院", "三亚中心医院"
PATIENT = re.search(rb">(\d{17}[\dX])</PayerPartyCode", test_following.INVOICE)[1].decode()
# Of the 292.90 of each invoice, the pooled fund has paid 161.09.
AMOUNT, OPEN = 29290, 13181
NOTHING = {"count": 0, "fen": 0}


def caught_up(desk, path):
    """The answer once it reflects all that the desk has seen of the ledger."""

    def answer():
        said = desk.ask(path)
        assert said.status == 200, said.body
        size = int(said.headers["yilian-log-size"])
        return int(said.headers["yilian-projection-position"]) >= max(size, least) and said.body

    desk.done("/v1/desk")
    least = int(desk.ask(path).headers.get("yilian-log-size", 0))
    return eventually(answer)


def report(desk, count):
    """The month's report once it has so many reimbursements."""
    eventually(lambda: desk.ask("/v1/reports").body.get("reimbursed", {}).get("count") == count)
    return caught_up(desk, "/v1/reports")


def rows(desk, **query):
    return desk.done(f"/v1/reports/rows?{urllib.parse.urlencode(query)}")


def sums(answer, group):
    return {one["value"]: (one["count"], one["fen"]) for one in answer["groups"][group]}


def post(desk, invoice, fen, voucher, rehearse="false"):
    body = {"amountFen": fen, "postingId": voucher}
    return desk.ask(f"/v1/invoice/{invoice}/post?rehearse={rehearse}", body).body.get("code")


class Reports(unittest.TestCase):
    def setUp(self):
        participants = json.loads((ROOT / "genesis/fund.json").read_text())
        participants["organisations"].append({"id": "company", "name": "保险公司", "region": ""})
        member = {"organisation": "company", "region": "", "indexKey": False}
        participants["members"] += [
            member | {"id": "insurer", "roles": ["reimburser"]},
            member | {"id": "company-governor", "roles": ["governor"]},
        ]
        for one in participants["members"]:
            one.pop("flows", None)
        folder = self.enterContext(tempfile.TemporaryDirectory())
        with open(f"{folder}/participants.json", "w") as file:
            json.dump(participants, file)
        desks = "finance,insurance,insurer,review-1"
        self.world = World("--participants", file.name, "--desks", desks)
        self.addCleanup(self.world.end)
        self.node = self.world.folder / "node-0"
        self.world.start()
        self.finance, self.bureau, self.insurer, self.reviewer = map(
            self.world.desk, desks.split(",")
        )
        self.reviewer = self.reviewer.colleague("R1", "clerk,reviewer,opener")
        entry = "enrolment", "E", "--person", PATIENT
        self.world.yilian("account", "open", *entry[2:], "--place", 460100)
        terms = "--place", 460100, "--scope", 310, "--from", 20240101
        self.world.yilian("account", "set", *entry, *terms)
        self.world.yilian("account", "confirm", *entry, *by("review-1"))

    def invoice(self, institution=HOSPITAL):
        key, file = new_invoice()
        self.finance.done("/v1/invoice", file.replace(HOSPITAL.encode(), institution.encode()))
        return key

    def assessed(self, number, invoices, granted):
        name, total = f"460000:{number}", AMOUNT * len(invoices)
        facts = {"business": "SCATTERED", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "totalFen": total, "askedFen": granted, "invoices": invoices}
        claim = {"name": name, "person": PATIENT, "facts": facts}
        self.bureau.done("/v1/claim?name=a.jsonl", claim)
        self.bureau.done(f"/v1/claim/{name}/accept", {})
        assessment = {"eligibleFen": total, "grantedFen": granted}
        # The invoices differ only in their numbers.
        fields = {"assessment": assessment, "distinct": "分次就诊"}
        self.bureau.done(f"/v1/claim/{name}/assess", fields)
        return name

    def reviewed(self, *arguments):
        name = self.assessed(*arguments)
        self.world.vouch("claim", "review", name, "review-2")
        return name

    def restart(self, desk, change):
        desk.kill()
        change()
        self.world.start()

    def test_a_month_of_postings_and_claims_is_counted_once_in_each_database(self):
        empty = report(self.bureau, 0)
        self.assertEqual((empty["reimbursed"], empty["stopped"]), (NOTHING, NOTHING))
        first, second, third, fourth = (self.invoice(name) for name in [HOSPITAL] * 3 + [OTHER])
        self.post_directly(first, second)
        claim = self.handle_claims(third, fourth)
        month = self.expect_figures(first, second, claim)
        self.expect_other_views(first)
        self.expect_totals()

        # A database of the release has no tallies, and keeps its rows.
        def forget_tallies():
            file = self.bureau.home / "projection.sqlite"
            with contextlib.closing(sqlite3.connect(file)) as database, database:
                for table in ("entries", "sums", "notes", "position"):
                    database.execute(f"DROP TABLE tally_{table}")
                database.execute(
                    "DELETE FROM histories WHERE name = CAST('tally_position' AS BLOB)"
                )

        def use_postgresql():
            self.bureau.configure(lambda settings: settings.update(postgresql=server))

        server = self.enterContext(postgresql())
        for change in (forget_tallies, use_postgresql):
            self.restart(self.bureau, change)
            self.assertEqual(self.expect_figures(first, second, claim), month)
            self.expect_totals()
            self.assertEqual(sums(report(self.bureau, 3), "clerk"), {"insurance": (3, 15000)})

        # A restored chain has lost a posting, and the rest is counted again.
        test_following.Restores.back_up(self)
        self.assertIsNone(post(self.bureau, second, 7, "LOST"))
        self.assertEqual(sums(report(self.bureau, 4), "clerk")["system"], (1, 7))
        test_following.Restores.restore(self)
        self.world.start()
        self.assertEqual(self.expect_figures(first, second, claim), month)
        self.world.yilian("claim", "step", "annulReview", claim, *by("review-3"))
        self.assertEqual(report(self.bureau, 2)["reimbursed"]["fen"], 12000)

    def post_directly(self, first, second):
        clerk = self.bureau.program("wang", "clerk,reimburser")
        self.assertEqual(post(clerk, first, OPEN + 1, "SLIP"), "invoice.exceeds_remaining")
        for voucher, invoice, fen in [("A", first, 10000), ("B", second, 2000), ("C", second, 1)]:
            self.assertIsNone(post(clerk, invoice, fen, voucher))
        clerk.done(f"/v1/invoice/{second}/unpost", {"postingId": "C"})
        self.assertEqual(sums(report(self.bureau, 2), "clerk"), {"wang": (2, 12000)})
        self.assertIsNone(post(self.insurer, first, OPEN - 10000, "I"))
        for rehearse in ("true", "false"):
            self.assertEqual(post(clerk, first, 900, "D", rehearse), "invoice.posted_in_full")
        self.assertEqual(post(clerk, second, 10**9, "E"), "invoice.exceeds_remaining")
        self.assertIsNone(post(clerk, second, 2000, "B"))

    def handle_claims(self, third, fourth):
        claim = self.reviewed("C1", [third, fourth], 3000)
        for invoice in (third, fourth):
            self.assertIsNone(post(self.bureau, invoice, 1500, claim))
        self.reviewer.vouch(f"/v1/claim/{claim}", "approve")
        double = self.reviewed("C2", [fourth], 500)
        refusal = self.reviewer.refusal(f"/v1/claim/{double}/approve?rehearse=true", {})
        self.assertEqual(refusal, (409, "claim.in_claim"))
        (stop,) = rows(self.reviewer, figure="stopped")["rows"]
        self.assertEqual((stop["key"], stop["fen"], stop["institution"]), (fourth, 500, OTHER))
        return claim

    def expect_figures(self, first, second, claim):
        desk = self.bureau
        eventually(lambda: len(desk.ask("/v1/reports/rows").body.get("rows", [])) == 3)
        eventually(lambda: rows(desk, figure="waiting", status="REVIEWED")["rows"])
        answer = report(desk, 3)
        self.assertEqual(answer["reimbursed"], {"count": 3, "fen": 15000})
        self.assertEqual(answer["stopped"], {"count": 2, "fen": 900 + OPEN})
        self.assertEqual(answer["previous"]["reimbursed"], NOTHING)
        self.assertEqual(sum(day["fen"] for day in answer["days"]), 15000)
        self.assertEqual(sums(answer, "institution"), {HOSPITAL: (2, 12000), "*": (1, 3000)})
        self.assertEqual(sums(answer, "insurance"), {"": (2, 12000), "310": (1, 3000)})
        self.assertEqual(sums(answer, "region"), {"460000": (3, 15000)})
        stages = [(one["passed"]["count"], one["waiting"]["fen"]) for one in answer["stages"]]
        self.assertEqual(stages, [(2, 0), (2, 0), (2, 0), (1, 500), (0, 3000), (0, 0)])

        found, query = [], {"limit": 1}
        while query.get("cursor", "") is not None:
            page = rows(desk, **query)
            (row,) = page["rows"]
            self.world.proven(page["proofs"][0]).about(row["kind"], row["key"])
            found, query["cursor"] = [*found, row["key"]], page["cursor"]
        self.assertEqual(found, [claim, second, first])
        for query, keys in [
            ({"institution": HOSPITAL}, [second, first]),
            ({"insurance": "", "region": "460000"}, [second, first]),
            ({"figure": "postings"}, [second, first]),
            ({"figure": "stopped"}, [second, first]),
            ({"figure": "passed", "status": "REVIEWED"}, [claim]),
            ({"day": 20200101}, []),
            ({"month": 202001}, []),
        ]:
            self.assertEqual([row["key"] for row in rows(desk, **query)["rows"]], keys, query)
        return answer["days"], answer["postings"], [one["passed"] for one in answer["stages"]]

    def expect_other_views(self, first):
        # Under `listing` the insurer counts its own posting, and the invoice that it acted on.
        own = report(self.insurer, 1)
        self.assertEqual((own["reimbursed"]["fen"], own["stages"]), (OPEN - 10000, []))
        self.assertEqual([row["key"] for row in rows(self.insurer)["rows"]], [first])
        self.assertEqual(caught_up(self.insurer, "/v1/totals/invoice")["count"], 1)
        self.assertNotIn("unit", report(self.finance, 4))
        # A reader sees no claims: for it their postings count.
        reader = self.bureau.program("reader", "reader")
        self.assertEqual(report(reader, 4)["reimbursed"]["fen"], 15000)
        self.assertEqual({row["kind"] for row in rows(reader)["rows"]}, {"invoice"})
        for path in ("reports/rows?figure=waiting&status=REVIEWED", "totals/claim"):
            self.assertEqual(reader.refusal(f"/v1/{path}"), (403, "desk.not_permitted"))
        for path in (
            "reports?month=202613",
            "reports/rows?figure=x",
            "reports/rows?day=20260230",
            "reports/rows?cursor=1",
            "reports/rows?figure=passed&status=PAID",
            "totals/claim?status=X",
        ):
            answer = self.bureau.ask(f"/v1/{path}")
            field = path.replace("?", "&").split("&")[-1].split("=")[0]
            self.assertEqual((answer.status, answer.body["field"]), (400, field))

    def expect_totals(self):
        path = "/v1/totals/claim?status=APPROVED"
        statuses = {"APPROVED": 1, "REVIEWED": 1}
        eventually(lambda: self.bureau.ask(path).body.get("statuses") == statuses)
        claims = self.bureau.done(path)
        self.assertEqual((claims["count"], claims["sums"]["assessmentGrantedFen"]), (1, 3000))
        name = urllib.parse.quote(HOSPITAL)
        invoices = caught_up(self.bureau, f"/v1/totals/invoice?institutionName={name}")
        self.assertEqual(
            (invoices["count"], invoices["sums"]["amountFen"], invoices["complete"]),
            (3, 3 * AMOUNT, True),
        )
        none = self.bureau.done("/v1/totals/invoice?amountFen.min=99999")
        self.assertEqual((none["count"], none["sums"]["amountFen"], none["statuses"]), (0, 0, {}))
