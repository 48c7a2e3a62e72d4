"""The whole job on network/nation.json with its sample month: people decide, and flows carry."""

import base64
import contextlib
import json
import os
import random
import threading
from concurrent.futures import ThreadPoolExecutor

import applicants
import deciding
from deciding import answered, done, reaches
from shared_nation import Stories
from waiting import eventually

# 577.80 yuan, less a tenth of 179.80 in class B and a deductible of 50.00, at 80%.
GRANTED_FEN = 40_786


@contextlib.contextmanager
def killing(nation):
    """Kills and restarts one process after the other, each once before any twice."""
    seed = int(os.environ.get("YILIAN_SEED", random.randrange(2**32)))
    print(f"\nYILIAN_SEED={seed}")
    dice, is_over, killed = random.Random(seed), threading.Event(), []

    def kill():
        # The bank's desk only passes decisions on, and Tianjin has no part in the story.
        idle = ("desk-bank", "tianjin")
        homes = [home for home in nation.homes() if not any(part in home for part in idle)]
        while not is_over.is_set():
            dice.shuffle(homes)
            for pair in zip(homes[::2], homes[1::2]):
                if is_over.wait(dice.uniform(0, 1.5)):
                    return
                for home in pair:
                    nation.kill(home)
                    killed.append(home)
                nation.start()

    with ThreadPoolExecutor(1) as pool:
        killer = pool.submit(kill)
        try:
            yield killed
        finally:
            is_over.set()
            killer.result()
            print(f"killed {len(killed)}: {' '.join(killed)}")


class WholeJob(Stories):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.nation.yilian("", "network", "trial", "--visits", 50)
        for chain, region in applicants.PROVINCES.items():
            cls.withdraw_afterwards(chain, f"{region}:ML", f"{region}:DY")
        (cls.sample,) = (cls.nation.folder / "sample").iterdir()
        cls.finance = cls.nation.desk("finance", "finance")
        cls.national = cls.nation.desk("national", "insurance")

    def invoice(self, payer):
        name = applicants.invoice_name()
        done(self.finance, "/v1/invoice", applicants.invoice_file(payer, name.split(":")[1]))
        return name

    def apply(self, number, payer, invoice, region):
        body = applicants.application(number, payer, [invoice], region)
        return applicants.apply(self.nation, body)

    def status(self, number):
        return done(self.national, f"/v1/applications/{number}")["status"]

    def posted(self, invoice):
        postings = done(self.finance, f"/v1/invoice/{invoice}")["value"].get("postings", [])
        return [(each["postingId"], each["amountFen"]) for each in postings]

    def results_at_finance(self, invoice):
        """The results of payments that finance was told for an invoice."""
        documents = []
        for each in done(self.finance, "/v1/packets")["received"]:
            packet = each["value"]["packet"]
            if packet["messageType"] == "posting.feedback" and invoice in packet["businessKey"]:
                opened = done(self.finance, f"/v1/packets/{each['key']}/open", {"purpose": "对账"})
                documents.append(json.loads(base64.b64decode(opened["files"][0]["content"])))
        return [(each["status"], each["amountFen"]) for each in documents if "status" in each]

    def todos(self, chain, member="insurance"):
        return done(self.nation.desk(chain, member), "/v1/todos")["todos"]

    def assert_paid_once(self, number, claim, invoice, order_file):
        lines = order_file.decode("gb18030").splitlines()[1:]
        self.assertEqual(
            [line.split("|")[1:4] for line in lines], [["6217000010012345678", "周伟", "407.86"]]
        )
        eventually(lambda: self.status(number) == "paid")
        self.assertEqual(self.posted(invoice), [(claim, GRANTED_FEN)])
        told = eventually(lambda: self.results_at_finance(invoice))
        self.assertEqual(told, [("paid", GRANTED_FEN)])

    def test_1_the_sample_month_is_compared_and_assessed_without_a_person(self):
        for file in (self.sample / "applications").iterdir():
            eventually(lambda: self.status(f"YD-{file.stem}") == "assessed")
        hainan = self.nation.desk("hainan", "insurance")

        def pairs():
            return done(hainan, f"/v1/months/{self.sample.name}")["pairs"]

        compared = {"agree": 47, "differ": 1, "notCompared": 0}
        eventually(lambda: pairs() == compared)
        self.nation.yilian("", "network", "trial")
        self.assertEqual(pairs(), compared)

    def test_2_each_applicant_of_a_batch_learns_the_own_result(self):
        payers = {f"B-{n}": applicants.person(210 + n) for n in (1, 2, 3)}
        applicants.enrol(self.nation, "beijing", *payers.values())
        claims = [self.apply(n, who, self.invoice(who), "110100") for n, who in payers.items()]
        for claim in claims:
            deciding.review_claim(self.nation, "beijing", claim)
        deciding.pay(self.nation, "beijing", "110000:B", claims, failing=[2])
        eventually(lambda: [self.status(number) for number in payers] == ["paid", "failed", "paid"])

    def test_3_two_provinces_claim_one_invoice_while_processes_are_killed(self):
        payer, regions = applicants.person(202), {"beijing": "110100", "hainan": "460100"}
        for chain in regions:
            applicants.enrol(self.nation, chain, payer)
        stuck = {
            chain: sum(each["rule"] == "postings" for each in self.todos(chain))
            for chain in regions
        }
        with killing(self.nation) as killed:
            invoice = self.invoice(payer)
            claims = {chain: self.apply(chain, payer, invoice, regions[chain]) for chain in regions}
            for chain, claim in claims.items():
                reaches(self.nation.desk(chain, "review-1"), "claim", claim, "ASSESSED")
            with ThreadPoolExecutor(2) as pool:
                list(pool.map(deciding.review_claim, [self.nation] * 2, claims, claims.values()))

            def approved():
                desks = {chain: self.nation.desk(chain, "treasurer") for chain in claims}
                return [
                    chain
                    for chain, claim in claims.items()
                    if answered(desks[chain], f"/v1/claim/{claim}").body["value"]["status"]
                    == "APPROVED"
                ]

            (winner,) = eventually(approved)
            batch = f"{applicants.PROVINCES[winner]}:K"
            order_file = deciding.pay(self.nation, winner, batch, [claims[winner]])
            self.assert_paid_once(winner, claims[winner], invoice, order_file)
        self.assertTrue(killed)
        (loser,) = set(claims) - {winner}
        (todo,) = eventually(
            lambda: [
                each for each in self.todos(loser) if each["records"][0]["key"] == claims[loser]
            ]
        )
        self.assertIn(todo["problem"]["code"], ("claim.in_claim", "invoice.exceeds_remaining"))
        self.assertEqual(self.status(loser), "reviewed")
        self.assertEqual(self.posted(invoice), [(claims[winner], GRANTED_FEN)])
        metrics = done(self.nation.desk(loser, "insurance"), "/v1/metrics").decode()
        self.assertIn(f'yilian_desk_todos{{rule="postings"}} {stuck[loser] + 1}\n', metrics)
