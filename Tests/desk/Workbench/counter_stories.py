"""The unusual claim at a counter, and its way into each bank's file."""

import itertools
import json
import subprocess
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from waiting import eventually

HOME = network.FOLDER / "counter"
CHAIN = HOME / "hainan"
ITEM, ACCOUNT, PAYING = "002501010150000-250101015", "9900000000000201", "9900000000000009"
NUMBERS = itertools.count(1)
PROFILES = {
    "cmb": {"BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"},
    "icbc": {
        "CIS": "4600",
        "ID": "fund.y.4600",
        "OnlBatF": "1",
        "SettleMode": "0",
        "PayAccNameCN": "医保局",
    },
}


def yilian(*words):
    return network.yilian(*words, home=CHAIN)


def person(insurance="310"):
    """A new person, who is enrolled."""
    digits = f"46019919800312{100 + next(NUMBERS)}"
    weighted = sum(int(one) * 2 ** (17 - at) for at, one in enumerate(digits))
    number = digits + "10X98765432"[weighted % 11]
    network.enrol(number, CHAIN, insurance)
    return number


def invoice(who, yuan, name="林海", has_lines=True, insurance="职工基本医疗保险"):
    """The policy pays 80 % (employees) or 60 % (residents) of what is above 50 yuan."""
    number = 7_000_000_000 + next(NUMBERS)
    lines = f"""<AuxDetails><AuxItem><AuxItemRelatedName>诊疗费</AuxItemRelatedName>
<AuxItemCode>{ITEM}</AuxItemCode><AuxItemName>血细胞分析</AuxItemName><AuxItemQuantity>1</AuxItemQuantity>
<AuxItemStd>{yuan}.00</AuxItemStd><AuxItemAmount>{yuan}.00</AuxItemAmount></AuxItem></AuxDetails>"""
    (HOME / "invoice.xml").write_text(f"""<?xml version="1.0" encoding="UTF-8"?>
<EInvoice><Header><EInvoiceTag>CZ-EI-46</EInvoiceTag><Version>1.0</Version></Header><EInvoiceData><Main>
<EInvoiceName>医疗门诊收费票据(电子)</EInvoiceName><EInvoiceCode>46060125</EInvoiceCode>
<EInvoiceNumber>{number}</EInvoiceNumber><RandomNumber>a1b2c3</RandomNumber>
<SupervisorAreaCode>460000</SupervisorAreaCode><TotalAmount>{yuan}.00</TotalAmount>
<IssueDate>20250910</IssueDate><IssueTime>10:30:00</IssueTime>
<InvoicingParty><InvoicingPartyCode>H46010090001</InvoicingPartyCode>
<InvoicingPartyName>海口示例第一医院</InvoicingPartyName></InvoicingParty>
<PayerParty><PayerPartyType>1</PayerPartyType><PayerPartyCode>{who}</PayerPartyCode>
<PayerPartyName>{name}</PayerPartyName></PayerParty>
<MainExt><MedicalType>门诊</MedicalType><MedicalInsuranceType>{insurance}</MedicalInsuranceType></MainExt>
</Main><Details><Item><ItemName>诊疗费</ItemName><ItemAmount>{yuan}.00</ItemAmount></Item></Details>
{lines if has_lines else ""}</EInvoiceData></EInvoice>
""")
    yilian("invoice", "import", HOME / "invoice.xml", "--as", "insurance")
    return f"46060125:{number}"


def start():
    """Hainan alone, which records its invoices itself."""
    chain = json.loads((network.FIXTURES / "../../network/nation.json").read_text())["chains"][0]
    chain["nodes"] = 1
    chain["desks"] = ["insurance"]
    for member in chain["participants"]["members"]:
        member.pop("partners", None)
        member["flows"] = [one for one in member.get("flows", []) if one in ("postings", "batches")]
    chain["participants"]["members"][0]["roles"].append("issuer")
    chain["participants"]["registers"].append({"prefix": "46", "organisation": "bureau"})
    manifest = network.FOLDER / "counter.json"
    manifest.write_text(json.dumps({"chains": [chain], "routers": [], "channels": []}))
    base = str(network.free_base())
    network.yilian("network", "create", "--manifest", manifest, "--base-port", base, home=HOME)
    network.yilian("network", "start", home=HOME)
    for sort, text in [
        (
            "catalogue",
            f"医保目录编码,医保目录名称,收费项目等级,开始日期\n{ITEM},血细胞分析,甲类,2025-01-01\n",
        ),
        (
            "policy",
            "基金,险种,医疗类别,累计方式,起付线,支付比例\n统筹,310,门诊,每次,50,80%\n统筹,390,门诊,每次,50,60%\n",
        ),
    ]:
        name, file = f"460000:{sort[0].upper()}1", HOME / f"{sort}.csv"
        file.write_text(text)
        yilian(
            "publication", "publish", name, "--sort", sort, "--title", "门诊", "--from", "20250101"
        )
        yilian("publication", "items", name, file)
        network.vouch("publication", "approve", name, "review-1", CHAIN)


def address():
    return (
        f"http://127.0.0.1:{json.loads((CHAIN / 'desk-insurance/desk.json').read_text())['port']}"
    )


def ask(path):
    token = (CHAIN / "desk-insurance/first-token").read_text().strip()
    request = Request(address() + path, headers={"Authorization": f"Bearer {token}"})
    return build_opener(ProxyHandler({})).open(request, timeout=60).read()


def approve(claim, *payee):
    if payee:
        yilian("claim", "payee", claim, *payee, *network.by("review-1"))
        network.vouch("claim", "review", claim, "review-1", CHAIN)
    network.vouch("claim", "decide", claim, "review-2", CHAIN)
    eventually(lambda: json.loads(ask(f"/v1/claim/{claim}"))["value"]["status"] == "APPROVED")


class Counter(Story):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(network.yilian, "network", "stop", home=HOME)
        start()
        super().setUpClass()

    def post(self, member, page, language="zh", width=WIDE):
        clerk = self.clerk(address(), language, width)
        # A person without an account, and an invoice that is on no chain, are proven absent.
        self.addCleanup(self.forget_absences, clerk)
        password = (CHAIN / f"desk-{member}/first-password").read_text().strip()
        return clerk.logs_in(page, "admin" if member == "insurance" else member, password)

    def forget_absences(self, clerk):
        clerk.errors[:] = [line for line in clerk.errors if "status of 404" not in line]

    def at_counter(self, who, invoices, **options):
        """Scans, and types only the identity number and the account."""
        clerk = self.post("insurance", "/claim/new", **options)
        for key in invoices:
            clerk.fills(invoice=key)
            clerk.page.keyboard.press("Enter")
        clerk.fills(person=who, account=ACCOUNT)
        return clerk

    def sends(self, clerk):
        clerk.front.get_by_role("button", name=clerk.words("并送审|send for review")).click()
        clerk.sees("等初审|waits for first review")
        return clerk.page.url.split("/")[-1]

    def chooses(self, clerk, **fields):
        for name, value in fields.items():
            clerk.front.locator(f'[name="{name}"]').select_option(value)

    def test_a_child_is_paid_to_its_guardian_in_each_format(self):
        child, adult = person("390"), person("390")
        key = invoice(child, 550, "陈小禾", insurance="城乡居民基本医疗保险")
        handler = self.at_counter(child, [key])
        handler.sees("300.00")
        self.chooses(handler, relation="proxy")
        handler.fills(holder="陈<b>立")
        handler.sees("不能代领")
        self.chooses(handler, relation="guardian")
        handler.fills(holder="陈立", bank="海南银行", city="海口")
        handler.page.reload()
        handler.sees("出示身份和关系的原件")
        expect(handler.front.locator('[name="name"]')).to_have_value("陈小禾")
        handler.inspect("counter-guardian")
        first = self.sends(handler)

        reviewer = self.post("review-1", f"/claim/{first}", "en", PHONE)
        reviewer.presses("Pass the first review")
        reviewer.sees("The handler states the holder: A guardian")
        reviewer.fills(holder="陈立", account=ACCOUNT)
        self.chooses(reviewer, relation="proxy")
        reviewer.presses("Confirm")
        reviewer.sees("has not named this proxy")
        expect(reviewer.front.locator('[name="relation"]')).to_have_attribute(
            "aria-invalid", "true"
        )
        reviewer.was_answered(422)
        self.chooses(reviewer, relation="guardian")
        reviewer.inspect("payee-guardian")
        reviewer.presses("Confirm")
        reviewer.sees("waits for final review")
        approve(first)
        other = self.at_counter(adult, [invoice(adult, 300, insurance="城乡居民基本医疗保险")])
        second = self.sends(other)
        other.page.close()
        approve(second, "--name", "林海", "--account", ACCOUNT)
        self.pay(handler, first, second)
        self.certificates(key, first)

    def stores(self, manager, name):
        manager.page.goto("/rules")
        manager.presses("银行参数")
        self.chooses(manager, format=name)
        for element, value in PROFILES.get(name, {}).items():
            field = manager.front.locator(f'[name="{element}"]')
            if field.evaluate("one => one.tagName") == "SELECT":
                field.select_option(value)
            else:
                field.fill(value)
        manager.inspect(f"profile-{name}")
        manager.presses("保存")
        expect(manager.page.locator("dialog")).to_have_count(0)

    def pay(self, manager, child, adult):
        self.stores(manager, "cmb")
        treasurer = self.post("treasurer", "/payable?insurance=390", "en", PHONE)
        treasurer.fills(account=PAYING)
        treasurer.presses("Make a batch of 2: ¥450.00")
        treasurer.presses("Confirm")
        treasurer.sees(adult)
        treasurer.does_not_see(child)
        treasurer.was_answered(409)
        treasurer.fills(bank="招商银行")
        treasurer.inspect("payee-banks")
        treasurer.presses("Confirm")
        treasurer.sees("waits for first review")
        batch = treasurer.page.url.split("/")[-1]
        reviewer = self.post("review-3", f"/fund/{batch}")
        reviewer.sees("户名不是本人", "海南银行 海口")
        reviewer.inspect("batch-guardian")
        treasurer.front.get_by_role("row").filter(has_text=adult).get_by_role(
            "button", name="Stop"
        ).click()
        treasurer.presses("Confirm")
        treasurer.sees("1 payment, ¥300.00")
        treasurer.inspect("batch-stopped")
        network.review_batch(batch, CHAIN)
        marks = {"cmb": "<EACBNK>海南银行", "icbc": "<RecBankName>海南银行", "text": "|陈立|300.00"}
        for name in [one["name"] for one in json.loads(ask("/v1/bankProfiles"))["formats"]]:
            self.stores(manager, name)
            treasurer.page.reload()
            treasurer.front.get_by_role("button", name="the bank's file").click()
            expect(treasurer.front.locator('[name="format"]')).to_have_value(name)
            treasurer.inspect("order-format")
            self.assertIn(
                marks.pop(name), treasurer.saves("Confirm").read_bytes().decode("gb18030")
            )
        self.assertEqual(marks, {})

    def certificates(self, key, claim):
        def text(record):
            command = ["pdftotext", "-layout", "-", "-"]
            return subprocess.check_output(command, input=ask(f"/v1/{record}/certificate")).decode()

        self.assertRegex(
            text(f"invoice/{key}"),
            r"(?s)此后已报销 +300\.00 +尚可报销 +250\.00.*海南省医疗保障局.*登记内容",
        )
        self.assertRegex(text(f"claim/{claim}"), r"(?s)银行已付 +0\.00.*经办机构 +海南省医疗保障局")

    def test_a_returned_claim_keeps_its_number_and_its_account(self):
        who = person()
        handler = self.at_counter(
            who, [invoice(who, 600), invoice(who, 400)], language="en", width=PHONE
        )
        claim = self.sends(handler)
        yilian("claim", "return", claim, *network.by("review-1"), "--reason", "请移出<b>第一张")
        for clerk in (self.post("insurance", f"/claim/{claim}"), handler):
            clerk.page.goto(f"/claim/{claim}")
            clerk.presses("补正|Correct")
            clerk.sees("请移出<b>第一张")
            clerk.presses("移出|Remove")
            clerk.sees("280.00")
            clerk.inspect("correction")
        self.assertEqual(self.sends(handler), claim)
        approve(claim, "--name", "林海", "--account", ACCOUNT)

    def test_an_invoice_without_lines_is_assessed_by_hand(self):
        who, other = person(), person()
        handler = self.at_counter(who, [invoice(who, 700, has_lines=False)])
        handler.sees("手工核定")
        expect(handler.front.locator('[name="distinct"]')).to_be_hidden()
        handler.inspect("by-hand")
        handler.fills(uncoveredFen="800")
        expect(handler.front.locator('[name="uncoveredFen"]')).to_have_attribute(
            "aria-invalid", "true"
        )
        handler.fills(uncoveredFen="150")
        handler.sees("受理并送审 400.00")
        claims = [self.sends(handler)]
        typist = self.at_counter(
            other, [invoice(other, 700, has_lines=False)], language="en", width=PHONE
        )
        typist.fills(grantedFen="701", reason="按纸质清单")
        typist.front.get_by_role("button", name="send for review").click()
        expect(typist.front.locator('[name="grantedFen"]')).to_have_attribute(
            "aria-invalid", "true"
        )
        typist.was_answered(409)
        typist.fills(grantedFen="500")
        typist.inspect("by-hand")
        claims.append(self.sends(typist))
        reviewer = self.post("review-1", "/")
        for claim, yuan in zip(claims, ("400.00", "500.00"), strict=True):
            reviewer.page.goto(f"/claim/{claim}")
            reviewer.sees("这是手工核定的", yuan)
            approve(claim, "--name", "林海", "--account", ACCOUNT)

    def test_a_second_like_invoice_needs_a_reason(self):
        who = person()
        handler = self.at_counter(who, [invoice(who, 300), invoice(who, 300)])
        handler.sees("无法区分", "受理并送审 400.00")
        expect(handler.front.locator('[name="distinct"]')).to_have_attribute("required", "")
        handler.fills(distinct="上午和下午各一次")
        handler.inspect("like-invoice")
        claim = self.sends(handler)
        reviewer = self.post("review-1", f"/claim/{claim}")
        reviewer.sees("经办人的理由：“上午和下午各一次”")
        expect(reviewer.page.get_by_text("这是手工核定的")).to_have_count(0)

    def test_a_claim_in_the_other_of_two_insurances_needs_a_reason(self):
        who = person("310")
        network.enrol(who, CHAIN, "390")
        handler = self.at_counter(who, [invoice(who, 300)])
        self.chooses(handler, insurance="390")
        handler.sees("此人同时参加险种 310", "手工核定")
        expect(handler.front.locator('[name="reason"]')).to_have_attribute("required", "")
        handler.fills(grantedFen="150", reason="职工医保已停缴")
        handler.inspect("other-enrolment")
        claim = self.sends(handler)
        reviewer = self.post("review-1", f"/claim/{claim}", "en", PHONE)
        reviewer.sees("also enrolled in insurance 310", "职工医保已停缴", "150.00")

    def test_a_paper_invoice_is_entered_from_the_counter(self):
        who = person()
        handler = self.at_counter(who, ["46060125:0000123456"])
        handler.fills(name="林海")
        self.chooses(handler, insurance="310")
        handler.presses("是纸质票据：照原件录入")
        second = self.post("review-1", "/paper")
        second.fills(code="46060125", number="0000123456", person=who, name="林海")
        for clerk, outcome in ((handler, "已录入"), (second, "已上链")):
            clerk.fills(
                issueDate="2025-09-10", careDate="2025-09-10", amountFen="250", fundedFen="0"
            )
            clerk.fills(institution="H46010090001", institutionName="海口示例第一医院")
            self.chooses(clerk, care="门诊")
            clerk.presses("录入")
            clerk.sees(outcome)
        handler.presses("回到报销单")
        handler.fills(uncoveredFen="0")
        handler.sees("受理并送审 160.00")
        self.sends(handler)
