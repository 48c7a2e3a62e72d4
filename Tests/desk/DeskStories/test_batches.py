"""A step of a batch at the desk does all that its command does to the ledger."""

import base64
import contextlib
import http.client
import http.server
import json
import subprocess
import threading
import unittest
import urllib.parse

from waiting import eventually
from world import PROGRAMS, ROOT, World, base_port, by

PAYEE = {"holder": "A", "account": "9900000000000101"}
TERMS = {"bank": "bank", "account": "9900000000000009", "date": 20251010}


class OneTransaction(http.server.BaseHTTPRequestHandler):
    """A proxy for the server's `node` that drops each transaction after the first."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("content-length", 0)))
        if self.path.split("?")[0] == "/v1/transactions":
            self.server.submissions += 1
            if self.server.submissions > 1:
                return
        node = http.client.HTTPConnection(urllib.parse.urlsplit(self.server.node).netloc)
        with contextlib.closing(node):
            node.request(self.command, self.path, body or None, dict(self.headers))
            answer = node.getresponse()
            self.send_response_only(answer.status)
            self.send_header("content-type", answer.headers["content-type"])
            self.end_headers()
            self.wfile.write(answer.read())

    do_GET = do_POST


class Batches(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        desks = "treasurer,insurance,review-1,bank"
        cls.world = World("--participants", ROOT / "genesis/fund.json", "--desks", desks)
        cls.addClassCleanup(cls.world.end)
        # These stories accept their batches by hand.
        cls.world.desk("treasurer").configure(lambda settings: settings["rules"].update(flows=[]))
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
            for n in range(3, 9)
        ]
        lines = "\n".join(map(json.dumps, claims))
        cls.world.yilian("claim", "import", cls.file("claims.jsonl", lines))
        names = cls.file("names", " ".join(claim["name"] for claim in claims))
        for step in ("accept", "assess"):
            cls.world.yilian("claim", "each", step, names, "--as", "insurance")
        cls.reviewer = cls.world.desk("review-1").colleague("checker", "clerk,handler,reviewer")
        handler = cls.world.desk("insurance").program("counter", "clerk,handler")
        for claim in claims:
            for desk in (handler, cls.reviewer):
                desk.done(f"/v1/claim/{claim['name']}/namePayee", PAYEE)
            cls.reviewer.vouch(f"/v1/claim/{claim['name']}", "confirmBasis")
        for step, member in {"review": "review-1", "approve": "review-2"}.items():
            cls.world.yilian("claim", "each", step, names, "--total", "600.00", *by(member))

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

    def interrupt(self, *arguments):
        """Kills the treasurer's command before its second transaction reaches the node."""
        settings = json.loads((self.desk.home / "desk.json").read_text())
        proxy = http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), OneTransaction)
        proxy.node, proxy.submissions = settings["nodes"][0], 0
        threading.Thread(target=proxy.serve_forever, daemon=True).start()
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        folder, url = self.world.folder, f"http://127.0.0.1:{proxy.server_port}"
        options = ["--node", url, "--genesis", folder / "genesis.json"]
        options += ["--key", folder / "keys/treasurer.key"]
        options += ["--passphrase-file", folder / "passphrase"]
        command = [PROGRAMS / "yilian", *arguments, *options]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL) as program:
            try:
                eventually(lambda: proxy.submissions > 1 or program.poll() is not None)
            finally:
                program.kill()

    def status(self, kind, number):
        return self.desk.done(f"/v1/{kind}/460000:{number}")["value"]["status"]

    def test_repeating_a_revocation_frees_what_it_left(self):
        self.generate("B4", "C3")
        self.interrupt("fund", "step", "revoke", "460000:B4")
        self.assertEqual(
            (self.status("fund", "B4"), self.status("claim", "C3")), ("REVOKED", "PAYING")
        )
        # The ledger refuses the step itself, and the desk still does what follows it.
        again = self.desk.ask("/v1/fund/460000:B4/revoke", {})
        self.assertEqual(again.status, 409)
        self.assertEqual(
            (again.body["code"], again.body["value"]), ("record.wrong_status", "revoked")
        )
        self.assertIn("1 for 100.00", self.generate("B5", "C3"))
        self.assertFalse(self.desk.done("/v1/fund/460000:B5/revoke", {})["already"])
        self.assertEqual(self.status("claim", "C3"), "APPROVED")

    def test_the_reviewer_sees_the_payees_and_the_bank_takes_only_their_order(self):
        self.generate("B6", "C4")
        self.desk.done("/v1/fund/460000:B6/accept", {})
        (shown,) = self.reviewer.done("/v1/fund/460000:B6/payees", {})["payees"]
        self.assertEqual((shown["account"], shown["amountFen"]), (PAYEE["account"], 10000))
        self.reviewer.vouch("/v1/fund/460000:B6", "review")
        for step, member in {"recheck": "review-2", "approve": "review-3"}.items():
            self.world.vouch("fund", step, "460000:B6", member)
        self.assertTrue(self.desk.done("/v1/fund/460000:B6/order?rehearse=true", {})["accepted"])
        self.assertFalse(self.desk.done("/v1/fund/460000:B6/order", {})["already"])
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

    def review(self, batch):
        self.desk.done(f"/v1/fund/460000:{batch}/accept", {})
        self.world.review_batch(f"460000:{batch}")

    def test_picked_claims_are_ordered_and_answered_over_http_and_a_failed_one_is_paid_again(self):
        picked = TERMS | {"claims": ["C5", "460000:C6"]}
        for _ in range(2):
            batch = self.desk.done("/v1/fund/460000:B7/pick", picked)
            self.assertEqual((batch["count"], batch["totalFen"]), (2, 20000))
        order = {"account": TERMS["account"]}
        early = self.desk.refusal("/v1/fund/460000:B7/orderFile", order)
        self.assertEqual(early[1], "record.wrong_status")
        self.review("B7")
        other = self.desk.refusal("/v1/fund/460000:B7/orderFile", {"account": "9900000000000666"})
        self.assertEqual(other[1], "fund.other_account")
        first, again = (self.desk.done("/v1/fund/460000:B7/orderFile", order) for _ in range(2))
        self.assertEqual((first["status"], first["file"]), ("ORDERED", again["file"]))
        self.assertIn("no bank profile", first["notes"][0])
        bank = self.world.desk("bank").program("payer", "clerk,bank")
        bank.done("/v1/fund/460000:B7/receive", {"file": first["file"]})
        rows = [
            f"B7,B7-{n},{PAYEE['account']},100,{word}" for n, word in [(2, "失败"), (1, "成功")]
        ]
        answer = "\n".join(["批次号,业务编号,账号,金额,状态", *rows]).encode()
        self.assertEqual(self.reviewer.ask("/v1/fund/460000:B7/answer", answer).status, 403)
        for _ in range(2):
            self.assertEqual(bank.done("/v1/fund/460000:B7/answer", answer)["status"], "ANSWERED")
        late = self.desk.refusal("/v1/fund/460000:B7/orderFile", order)
        self.assertEqual(late[1], "record.wrong_status")
        paid = self.desk.refusal("/v1/fund/460000:B8/pick", TERMS | {"claims": ["C5"]})
        self.assertEqual(paid[1], "fund.not_approved")
        options = ["--bank", "bank", "--account", TERMS["account"], "--date", 20251010]
        for _ in range(2):
            self.world.yilian("fund", "pick", "460000:B8", "C6", *options)
        self.assertIn("460000:B7-2", self.world.yilian("payment", "show", "460000:B8-1"))

    def test_a_bad_pick_names_its_cause_and_makes_no_batch(self):
        for change, status, cause in [
            ({"claims": ["C7", "460000:C7"]}, 422, "twice"),
            ({"claims": []}, 422, "pick 1 to"),
            ({"claims": ["C7", "C99"]}, 409, "C99"),
            ({"claims": "C7"}, 400, "list"),
            ({"claims": ["C7"], "account": 99}, 400, "digits"),
        ]:
            answer = self.desk.ask("/v1/fund/460000:B9/pick", TERMS | change)
            self.assertEqual(answer.status, status, answer.body)
            self.assertIn(cause, json.dumps(answer.body))
        self.assertEqual(self.desk.ask("/v1/fund/460000:B9").status, 404)
        self.assertEqual(self.reviewer.ask("/v1/fund/460000:B9/pick", TERMS).status, 403)

    def test_a_payee_table_makes_a_batch_whose_order_has_a_bank_profile(self):
        path = f"/v1/fund/460000:B10/table?{urllib.parse.urlencode(TERMS)}"
        table = "拨付单号,受理单号,金额,开户行\nT1,C8,{},招商银行\n"
        self.assertEqual(self.desk.refusal(path, table.format(99).encode())[1], "fund.other_amount")
        self.assertIn(
            "拨付单号 → 进账单号", self.desk.done(path, table.format(100).encode())["notes"][0]
        )
        self.review("B10")
        profile = {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYBK"}
        order = {"account": TERMS["account"], "profile": profile}
        lacking = self.desk.refusal("/v1/fund/460000:B10/orderFile", order)
        self.assertEqual(lacking[1], "payment.profile_incomplete")
        profile["BBKNBR"] = "89"
        file = self.desk.done("/v1/fund/460000:B10/orderFile", order)["file"]
        self.assertIn(b"<BUSCOD>N03020</BUSCOD>", base64.b64decode(file))
