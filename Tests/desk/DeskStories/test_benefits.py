"""A policy's table, a paper invoice, a person's year and a correction, at a desk."""

import base64
import concurrent.futures
import unittest

from world import FIXTURES, ROOT, World

PERSON, CLAIM, POLICY = "460106201101199865", "460000:LX-1", "460000:DY"
FILES = FIXTURES / "money"
ACCOUNT = "9900000000000009"
SECOND = "--as review-1 --operator staff:review-1"


class Benefits(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        participants = ROOT / "genesis/fund.json"
        cls.world = World("--participants", participants, "--desks", "insurance,review-1")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.handler, cls.second = (cls.world.desk(one).admin() for one in ("insurance", "review-1"))
        cls.run_lines(
            f"publication publish {POLICY} --sort policy --title 待遇 --from 20250101",
            f"account open --person {PERSON} --place 460100",
            f"account set enrolment E --person {PERSON} --place 460100 --scope 310 --from 20240101",
            f"account confirm enrolment E --person {PERSON} {SECOND}",
        )
        cls.handler.done(f"/v1/publication/{POLICY}/items", (FILES / "policy.csv").read_bytes())
        cls.approve(POLICY)

    @classmethod
    def approve(cls, publication):
        cls.second.vouch(f"/v1/publication/{publication}", "approve")

    @classmethod
    def run_lines(cls, *lines):
        return [cls.world.yilian(*line.split()) for line in lines][-1]

    def pay(self):
        payee, batch = "--name 周伟 --account 9900000000000201", "460000:B1"
        self.run_lines(f"claim payee {CLAIM} {payee}", f"claim payee {CLAIM} {payee} {SECOND}")
        self.world.vouch("claim", "review", CLAIM, "review-1")
        self.world.vouch("claim", "approve", CLAIM, "review-2")
        self.run_lines(
            f"fund pick {batch} {CLAIM} --bank bank --account {ACCOUNT}", f"fund accept {batch}"
        )
        self.world.review_batch(batch)
        self.run_lines(
            f"fund order {batch} --account {ACCOUNT} --out {self.world.folder}/order.txt",
            f"fund report {batch} --payment B1-1 --result paid",
        )

    def test_a_paper_is_paid_explained_and_corrected(self):
        paper = {"table": base64.b64encode((FILES / "paper.csv").read_bytes()).decode()}
        entries = [one.done("/v1/papers", paper) for one in (self.handler, self.second)]
        self.assertEqual([one["invoices"][0]["entry"] for one in entries], ["entered", "recorded"])
        self.run_lines(
            f"claim import {FILES}/paper-claim.csv",
            f"claim accept {CLAIM}",
            f"claim assess {CLAIM} --policy {POLICY}/310",
        )
        (visit,) = self.second.done(f"/v1/claim/{CLAIM}/calculation")["visits"]
        steps = [(step["row"], step["dueFen"]) for step in visit["steps"]]
        self.assertEqual(steps, [(2, 4_239_500), (4, 130_250)])
        question = {"person": PERSON, "year": 2025}
        self.assertEqual(self.handler.done("/v1/years", question)["pending"], [CLAIM])
        self.pay()
        year = self.handler.done("/v1/years", question)
        self.assertEqual(year["limits"][0]["capLeftFen"], 5_760_500)
        self.assertTrue(all(map(self.world.proven, year["proofs"])))

        higher = (FILES / "policy.csv").read_text().replace("5000,,,50%", "5000,,,60%")
        self.handler.done(f"/v1/publication/{POLICY}/items", higher.encode())
        self.approve(POLICY)
        changes = self.second.done(f"/v1/publication/{POLICY}/changes")
        (row,) = changes["history"]["entries"][0]["rows"]
        self.assertEqual(row["cells"], [{"column": "支付比例", "old": "50%", "new": "60%"}])
        self.assertIn("支付比例 50% → 60%", self.run_lines(f"publication trail {POLICY}"))
        (listed,) = self.handler.done("/v1/differences", {"year": 2025})["differences"]
        self.assertEqual((listed["claim"], listed["differenceFen"]), (CLAIM, 26_050))
        for _ in range(2):
            made = self.handler.done(f"/v1/claim/{CLAIM}/correct", {})
            self.assertEqual((made["correction"], made["differenceFen"]), (f"{CLAIM}-C1", 26_050))

    def test_an_exported_table_is_read_again(self):
        table = self.handler.done(f"/v1/publication/{POLICY}/table")
        again = self.handler.done(f"/v1/publication/{POLICY}/items", table)
        self.assertEqual((again["entries"], again["receipts"]), (4, []))
        for name in ("policy", "paper"):
            self.assertEqual(self.handler.done(f"/v1/templates/{name}")[:2], b"PK")

    def test_a_caller_states_the_conditions_and_the_year(self):
        self.run_lines(
            "publication publish 460000:ML --sort catalogue --title 目录 --from 20250101"
        )
        self.handler.done("/v1/publication/460000:ML/items", "目录编码,甲乙类\nA1,甲\n".encode())
        self.approve("460000:ML")
        # The paper of another story has no lines that a catalogue could classify.
        self.addCleanup(self.approve, "460000:ML")
        self.addCleanup(self.run_lines, "publication withdraw 460000:ML")
        charge = {"code": "A1", "amountFen": 150_000, "quantity": 1}
        body = {"date": 20250910, "policy": f"{POLICY}/310", "charges": [charge]}
        route = "/v1/publication/460000:ML/assess"
        self.assertEqual(self.handler.refusal(route, body), (422, "desk.objection"))
        body |= {"care": "门诊", "earlierEligibleFen": 100_000}
        self.assertEqual(self.handler.done(route, body)["paidFen"], 49_000)

    def test_a_table_names_the_fund_of_a_recovery(self):
        table = (
            "受理单号,医疗机构,业务类别,险种,申请日期,所属期,申请金额,依据,所属基金,基金(元)\n"
            "460000:Z9,H9,追回,310,2026-01-20,202512,-5,task/460000:T9,大病,100.00\n"
        )
        self.handler.done("/v1/claim?name=a.csv", table.encode())
        claim = self.handler.done("/v1/claim/460000:Z9")["value"]
        self.assertEqual(claim["facts"]["fund"], "SERIOUS")

    def test_fifty_requests_of_one_operator_wait_their_turn(self):
        question = {"person": PERSON, "year": 2024}
        with concurrent.futures.ThreadPoolExecutor(50) as pool:
            answers = pool.map(lambda _: self.handler.ask("/v1/years", question), range(50))
        self.assertEqual({answer.status for answer in answers}, {200})
