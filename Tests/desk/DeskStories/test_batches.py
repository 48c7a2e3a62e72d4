"""A step of a batch at the desk does all that its command does to the ledger."""

import base64
import json
import unittest

from world import ROOT, World

PAYEE = {"holder": "A", "account": "9900000000000101"}


class Batches(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        desks = "treasurer,insurance,review-1,bank"
        cls.world = World("--participants", ROOT / "genesis/fund.json", "--desks", desks)
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.desk = cls.world.desk("treasurer").program("cashier", "clerk,treasurer")
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "askedFen": 10000}
        claims = [
            {
                "name": f"460000:C{n}",
                "person": f"X{n}",
                "facts": facts | {"basis": f"filing/460000:F{n}"},
            }
            for n in (1, 2, 3, 4)
        ]
        lines = "\n".join(map(json.dumps, claims))
        cls.world.yilian("claim", "import", cls.file("claims.jsonl", lines))
        names = cls.file("names", " ".join(claim["name"] for claim in claims))
        for step in ("accept", "assess"):
            cls.world.yilian("claim", "each", step, names, "--as", "insurance")
        cls.reviewer = cls.world.desk("review-1").program("checker", "clerk,handler,reviewer")
        handler = cls.world.desk("insurance").program("counter", "clerk,handler")
        for claim in claims:
            for desk in (handler, cls.reviewer):
                desk.done(f"/v1/claim/{claim['name']}/namePayee", PAYEE)
            cls.reviewer.done(f"/v1/claim/{claim['name']}/confirmBasis", {})
        for step, member in {"review": "review-1", "approve": "review-2"}.items():
            cls.world.yilian("claim", "each", step, names, "--as", member)

    @classmethod
    def file(cls, name, text):
        path = cls.world.folder.with_name(name)
        path.write_text(text)
        return path

    def generate(self, batch, claim):
        row = f"P-{batch},{claim},A,9900000000000101,100.00"
        table = self.file("table", f"payment,claims,name,account,amount\n{row}\n")
        options = ["--bank", "bank", "--account", "9900000000000009", "--date", 20251010]
        return self.world.yilian("fund", "generate", f"460000:{batch}", table, *options)

    def test_a_revoked_batch_frees_its_claims(self):
        self.generate("B1", "C1")
        self.assertFalse(self.desk.done("/v1/fund/460000:B1/revoke", {})["already"])
        self.assertIn("1 for 100.00", self.generate("B2", "C1"))

    def test_repeating_a_revocation_frees_what_it_left(self):
        self.generate("B4", "C3")
        self.world.yilian("fund", "step", "revoke", "460000:B4")
        self.desk.ask("/v1/fund/460000:B4/revoke", {})
        self.assertIn("1 for 100.00", self.generate("B5", "C3"))

    def test_the_bank_can_answer_an_order(self):
        self.generate("B3", "C2")
        self.desk.done("/v1/fund/460000:B3/accept", {})
        for number, step in enumerate(["review", "recheck", "approve"], 1):
            self.world.yilian("fund", step, "460000:B3", "--as", f"review-{number}")
        self.assertTrue(self.desk.done("/v1/fund/460000:B3/order?rehearse=true", {})["accepted"])
        self.assertFalse(self.desk.done("/v1/fund/460000:B3/order", {})["already"])
        head = "B3|20251010|9900000000000009|1|100.00"
        answer = self.file("answer", f"{head}\n000001|9900000000000101|A|100.00||0000|\n")
        self.assertIn("is answered", self.world.yilian("fund", "report", "460000:B3", answer))

    def test_the_reviewer_sees_the_payees_and_the_bank_takes_only_their_order(self):
        self.generate("B6", "C4")
        self.desk.done("/v1/fund/460000:B6/accept", {})
        (shown,) = self.reviewer.done("/v1/fund/460000:B6/payees", {})["payees"]
        self.assertEqual((shown["account"], shown["amountFen"]), (PAYEE["account"], 10000))
        self.reviewer.done("/v1/fund/460000:B6/review", {})
        for step, member in {"recheck": "review-2", "approve": "review-3"}.items():
            self.world.yilian("fund", step, "460000:B6", "--as", member)
        file = self.world.folder.with_name("order")
        options = ["--account", "9900000000000009", "--out", file]
        self.world.yilian("fund", "order", "460000:B6", *options)
        bank = self.world.desk("bank").program("teller", "clerk,bank")

        def receive(order):
            body = {"file": base64.b64encode(order).decode()}
            return bank.ask("/v1/fund/460000:B6/receive", body)

        forged = receive(file.read_bytes().replace(b"0101|", b"0666|"))
        self.assertEqual(forged.status, 422, forged.body)
        self.assertEqual(receive(file.read_bytes()).status, 200)
