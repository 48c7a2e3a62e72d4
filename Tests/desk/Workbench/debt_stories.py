"""A red invoice comes after the payment: the debt is listed until two people write it off."""

import json
import re
from urllib.error import HTTPError

import network
from clerk import PHONE, WIDE, Story
from network import FIXTURES

HOME = network.FOLDER / "debts"
CLAIM, BATCH = "460000:C1", "460000:B1"
CODE, NUMBER = "46060125", "3361672518"
PERSON = "460106201101199865"
(BLUE,) = (FIXTURES / "invoices").glob("0005-*")


def yilian(line, *files, by=None):
    signer = network.by(by) if by else ()
    return network.yilian(*line.split(), *files, *signer, home=HOME)


def written(name, text):
    (HOME / name).write_text(text)
    return HOME / name


def issue(text):
    """The invoice says nothing of a settlement, so the claim needs none."""
    text = re.sub("<SettlementID>.*</OtherPayAmount>", "", text)
    yilian("invoice import --owner insurance", written("invoice.xml", text))


def red_invoice():
    text = BLUE.read_text().replace(NUMBER, "7000000099")
    text = re.sub("<(TotalAmount|ItemAmount|AuxItemAmount|AuxItemQuantity)>", r"<\1>-", text)
    return text.replace(
        "</MainExt>",
        f"<RelatedInvoiceCode>{CODE}</RelatedInvoiceCode>"
        f"<RelatedInvoiceNumber>{NUMBER}</RelatedInvoiceNumber></MainExt>",
    )


def review(claim):
    network.vouch("claim", "review", claim, "review-1", HOME)
    network.vouch("claim", "approve", claim, "review-2", HOME)


def approve():
    facts = {
        "business": "SCATTERED",
        "agency": "insurance-bureau",
        "insurance": "310",
        "date": 20251009,
        "totalFen": 57780,
        "askedFen": 57780,
        "invoices": [f"{CODE}:{NUMBER}"],
    }
    line = {"name": CLAIM, "person": PERSON, "facts": facts}
    yilian("claim import --as insurance", written("claim.jsonl", json.dumps(line)))
    yilian(f"claim accept {CLAIM}", by="insurance")
    yilian(f"claim assess {CLAIM} --granted 400.00", by="insurance")
    for member in ("insurance", "review-1"):
        yilian(f"claim payee {CLAIM} --name 周伟 --account 9900000000000201", by=member)
    review(CLAIM)


def approve_without_invoice(name, **facts):
    facts |= {"agency": "insurance-bureau", "insurance": "310", "date": 20251009}
    line = {"name": name, "person": PERSON, "facts": facts}
    yilian("claim import --as insurance", written("claim.jsonl", json.dumps(line)))
    payee = "payee --name 周伟 --account 9900000000000201"
    for step in ("accept", "assess", payee):
        yilian(f"claim {step} {name}", by="insurance")
    yilian(f"claim {payee} {name}", by="review-1")
    network.vouch("claim", "confirm-basis", name, "review-1", HOME)
    review(name)


def pay(claim, batch):
    account, file = "--account 9900000000000009", HOME / f"{batch[7:]}.txt"
    yilian(f"fund pick {batch} {claim} --bank bank {account}")
    yilian(f"fund accept {batch}")
    network.review_batch(batch, HOME)
    yilian(f"fund order {batch} {account} --out", file)
    file.write_bytes(file.read_bytes().rstrip() + b"|0000|\r\n")
    yilian(f"fund report {batch}", file)


class Debts(Story):
    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} "
            "--desks insurance,review-3 --participants",
            FIXTURES / "../../genesis/fund.json",
        )
        cls.addClassCleanup(yilian, "network stop")
        yilian("network start")
        network.enrol(PERSON, HOME)
        issue(BLUE.read_text())
        approve()
        pay(CLAIM, BATCH)
        issue(red_invoice())
        super().setUpClass()

    def person(self, member, language, width):
        home = HOME / f"desk-{member}"
        port = json.loads((home / "desk.json").read_text())["port"]
        clerk = self.clerk(f"http://127.0.0.1:{port}", language, width)
        return clerk.logs_in("/claim", password=(home / "first-password").read_text().strip())

    def writes_off(self, clerk):
        with self.assertRaises(HTTPError) as refused:
            network.ask("insurance", f"/v1/claim/{CLAIM}/writeOff", {"amountFen": 10000}, home=HOME)
        self.assertEqual(json.load(refused.exception)["code"], "claim.other_debt")
        clerk.goes_to("欠款|Debts")
        clerk.sees("1 笔欠款未结，共 400.00 元。|1 open debt, ¥400.00 in all.", NUMBER)
        clerk.inspect("debts")
        clerk.front.get_by_role("link", name=CLAIM).click()
        clerk.presses("核销|Write off")
        clerk.sees("不再追回这 400.00 元？|Give up these ¥400.00?")
        clerk.fills(reason="无法追回")
        with clerk.page.expect_response("**/writeOff") as answer:
            clerk.presses("确认|Confirm")
        self.assertEqual(answer.value.status, 200)

    def test_debt_is_listed_until_two_people_write_it_off(self):
        handler = self.person("insurance", "zh", WIDE)
        handler.page.goto("/")
        handler.sees("多付了 400.00 元。")
        handler.page.goto("/claim")
        self.writes_off(handler)
        handler.page.goto("/debts")
        handler.sees("核销 400.00 元，待审核岗确认。")
        # The handler has only proposed it, so the reviewer still finds the debt.
        self.writes_off(self.person("review-3", "en", PHONE))
        handler.page.goto("/debts")
        handler.sees("没有未结的欠款。")
        handler.inspect("debts-none")

    def test_word_of_the_bank_without_effect_is_evened_out_from_its_todo(self):
        claim, recovery, batch = "460000:C2", "460000:Z1", "460000:B2"
        approve_without_invoice(claim, business="REFUND", askedFen=30000, basis="task/460000:T1")
        pay(claim, batch)
        approve_without_invoice(recovery, business="RECOVERY", askedFen=-10000, corrects=claim)
        yilian(f"fund pick 460000:B3 {recovery} --bank bank --account 9900000000000009")
        yilian(f"fund correct {batch} --payment {batch}-1 --result bounced", by="bank")

        handler = self.person("insurance", "zh", WIDE)
        handler.page.goto("/")
        handler.front.get_by_text("银行最新的回盘未生效，差额 300.00 元。").click()
        handler.presses("轧平差额")
        handler.sees("应补付 300.00 元")
        handler.fills(holder="林海", account="9900000000000301")
        handler.presses("确认")
        handler.sees(f"{batch}-1-W1")
        repeated = yilian(f"claim correct {claim}", by="insurance")
        self.assertIn(f"{batch}-1-W1 moves 300.00", repeated)
