"""A bureau's day on the README's nation: one desk, several people, no command line."""

import os
import re
import signal

from playwright.sync_api import expect

import network
import trial
from clerk import PHONE, WIDE, Story
from network import FIXTURES
from trial import HOME
from waiting import eventually

BUREAU = HOME / "beijing"
PATIENT = "460106201101199865"
INVOICE = "46060125:3361672500"
ACCOUNT, NEW_ACCOUNT = "6217000010012345678", "6217000010012340001"
SCAN = "CZ-EI-46,1.0.0,46060125,3361672500,0,20250707,577.80"
# By the trial's policy the claim gets 407.86 yuan, less the fund's 236.89 at the hospital.


def beijing(line):
    return network.yilian(*line.split(), home=BUREAU)


def sample(folder):
    """A sample paper under new numbers, because the README records the samples themselves."""
    (file,) = (FIXTURES / folder).glob("0005-*")
    text = file.read_text("utf-8").replace("3361672518", INVOICE.split(":")[1])
    copy = network.FOLDER / file.name
    copy.write_text(text.replace("4600202502543829035649", "4600202502543829035600"), "utf-8")
    return copy


def record_treatment():
    """A patient who is enrolled in Beijing was treated in Hainan."""
    network.yilian("invoice", "import", sample("invoices"), home=HOME / "finance")
    network.yilian("settlement", "import", sample("settlements"), home=HOME / "hainan")
    entry = f"enrolment E --person {PATIENT}"
    beijing(f"account open --person {PATIENT} --place 110100 --insurance 310")
    beijing(f"account set {entry} --place 110100 --scope 310 --from 20250101 --operator staff:H1")
    beijing(f"account confirm {entry} --as review-1 --operator staff:R1")


def empty_queues():
    """The trial leaves one application for Beijing's reviewers."""
    (file,) = HOME.glob("sample/*/applications/*")

    def assessed():
        shown = network.ask("insurance", f"/v1/applications/YD-{file.stem}", home=HOME / "national")
        return shown["status"] == "assessed" and shown["claim"]

    beijing(f"claim refuse {eventually(assessed)} --reason 示例 --as review-1 --operator staff:R1")


class Bureau(Story):
    @classmethod
    def setUpClass(cls):
        trial.start()
        record_treatment()
        empty_queues()
        super().setUpClass()

    def person(self, login, password, language="zh", width=WIDE, desk="insurance"):
        return self.clerk(trial.address("beijing", desk), language, width).logs_in(
            "/", login, password
        )

    def first(self, login, file, **options):
        return self.person(login, (BUREAU / file).read_text().strip(), **options)

    def post(self, member, **options):
        return self.first(member, f"desk-{member}/first-password", **options)

    def opens(self, clerk, task):
        """Takes a task from the queue, which follows the ledger a moment later."""
        link = clerk.front.get_by_role("link", name=clerk.words(task), exact=True)

        def is_there():
            clerk.goes_to("待办|To do")
            clerk.page.locator("main:not([aria-busy]) h1").wait_for()
            return link.count() > 0

        eventually(is_there)
        if task in ("初审", "Review"):
            clerk.inspect("queue")
        link.first.click()

    def test_a_scanned_invoice_of_another_province_is_paid(self):
        handler = self.appoint()
        claim = self.take_in(handler)
        self.review(handler, claim)
        treasurer, bank = (
            self.post("treasurer"),
            self.first("admin", "desk-bank/first-password", desk="bank"),
        )
        reviewers = [self.post("review-1"), self.post("review-2", language="en", width=PHONE)]
        reviewers.append(self.post("review-3"))
        self.order(treasurer, reviewers, ACCOUNT)
        self.fail_and_correct(bank, handler, reviewers[0], claim)
        self.order(treasurer, reviewers, NEW_ACCOUNT)
        self.answer(bank, "0000|", "成功 1 · 失败 0")
        bank.sees("成功 1 笔，170.97 元")
        handler.page.goto(claim)
        handler.sees("170.97 元，银行已支付")
        handler.inspect("claim-paid")
        self.lose_the_only_node(handler)

    def lose_the_only_node(self, clerk):
        for page in [page for context in self.browser.contexts for page in context.pages]:
            if page != clerk.page:
                page.close()
        os.kill(int((BUREAU / "node-0/node.pid").read_text()), signal.SIGKILL)

        def is_named():
            clerk.page.reload()
            return "node-0" in clerk.page.locator("main.login").inner_text()

        eventually(is_named)
        clerk.sees("再启动节点")
        clerk.page.close()
        clerk.was_answered(503)

    def appoint(self):
        """One person gets two posts, once a second manager agrees."""
        admin = self.first("admin", "desk-insurance/first-password")
        admin.goes_to("人员与岗位")
        admin.presses("添加人员")
        admin.fills(login="A017", name="示例<b>员工")
        for post in ("受理岗", "审核一岗"):
            admin.front.get_by_label(post).check()
        admin.inspect("staff-new")
        admin.presses("保存")
        first_half = admin.page.locator(".password").inner_text()
        admin.closes()
        admin.sees("1 项变更等复核")
        admin.presses("复核通过")
        admin.sees("desk.same_manager")
        admin.was_answered(409)
        second = self.first("manager", "desk-insurance/second-password")
        second.goes_to("人员与岗位")
        second.inspect("staff")
        second.presses("复核通过")
        handler = self.person("A017", first_half + second.page.locator(".password").inner_text())
        handler.sees("没有等您的事")
        handler.inspect("queue-empty")
        return handler

    def fill_in(self, clerk, fetches=False):
        """Nine actions. The tenth sends the claim for review."""
        clerk.presses("新建报销")
        clerk.sees("先扫票据")
        clerk.inspect("counter-empty")
        clerk.finds(SCAN)
        clerk.fills(person=PATIENT)
        clerk.fills(name="周伟")
        clerk.front.locator('[name="insurance"]').select_option("310")
        clerk.fills(account="6217 0000 1001 2345 678")
        clerk.fills(phone="13800000000")
        if fetches:
            clerk.presses("发送验证码")
            clerk.fills(code="123456")
            clerk.presses("核验")
        clerk.sees("受理并送审 170.97 元", "统筹基金已在医院支付")

    def take_in(self, handler):
        rival = self.first("admin", "desk-insurance/first-password")
        self.fill_in(handler, fetches=True)
        handler.was_answered(404)  # The chain proved that it lacked the invoice.
        self.fill_in(rival)
        rival.errors[:] = [line for line in rival.errors if "404" not in line]  # Or an account.
        handler.front.get_by_text("费用总额").click()
        handler.inspect("counter")

        # The first answer is lost, and the second try is a double click.
        def lose(route):
            route.fetch()
            route.abort()

        handler.page.route("**/make", lose, times=1)
        handler.presses("受理并送审 170.97 元")
        handler.sees("不会重复办理")
        handler.errors[:] = [line for line in handler.errors if "ERR_FAILED" not in line]
        handler.front.get_by_role("button", name="受理并送审").dblclick()
        handler.sees("170.97 元，等初审", "示例<b>员工")
        expect(handler.page.locator(".timeline li", has_text="核定")).to_have_count(1)
        handler.presses("受理回执")
        self.assertRegex(handler.shows_code(), r"^http://127\.0\.0\.1:\d+")
        handler.inspect("receipt")
        handler.closes()

        rival.presses("受理并送审 170.97 元")
        rival.sees("不能重复报销")
        rival.was_answered(409)
        rival.closes()
        rival.goes_to("待办")  # A new claim takes scans for itself.
        rival.sees("等您处理")
        rival.finds(INVOICE)
        rival.sees("入账随其终审办理")
        expect(rival.front.get_by_role("button", name="入账", exact=True)).to_have_count(0)
        rival.page.close()
        return handler.page.url

    def review(self, handler, claim):
        # The handler's other post does not make a second person.
        with handler.page.expect_navigation():
            handler.page.get_by_label("当前岗位").select_option("review-1")
        handler.sees("等初审")
        refused = handler.page.request.post(
            claim.replace("/claim/", "/v1/claim/") + "/pass",
            headers={
                "Authorization": "Bearer " + handler.page.evaluate("sessionStorage.token"),
                "Yilian-Post": "review-1",
            },
        )
        self.assertEqual((refused.status, refused.json()["code"]), (409, "desk.same_person"))

        first, stale = self.post("review-1"), self.post("review-3", language="en", width=PHONE)
        for one, task in [(first, "初审"), (stale, "Review")]:
            self.opens(one, task)
            one.sees("170.97 元，等您初审|¥170.97; waits for your first review")
            expect(one.page.get_by_text("6217")).to_have_count(0)
            one.sees("医疗门诊收费票据")
            one.inspect("claim")
        first.presses("初审通过")
        first.fills(holder="周伟", account=NEW_ACCOUNT)
        first.inspect("payee")
        first.presses("确认")
        expect(first.front.get_by_role("alert")).to_be_visible()
        first.was_answered(422)
        first.fills(account="6217 0000 1001 2345 678")
        first.presses("确认")
        first.sees("等终审")
        stale.presses("Pass the first review")
        stale.fills(holder="周伟", account=ACCOUNT)
        stale.presses("Confirm")
        stale.sees("Somebody changed it just now")
        stale.was_answered(409)
        stale.page.close()
        first.page.close()

        last = self.post("review-2")
        self.opens(last, "终审")
        last.presses("终审通过")
        last.sees("支付 170.97 元？")
        last.presses("确认")
        last.sees("170.97 元，等拨付")
        last.page.close()

    def order(self, treasurer, reviewers, account):
        """Sixteen actions make the bank's file, however many claims are ticked."""
        is_first = account == ACCOUNT
        self.opens(treasurer, "拨付")
        if is_first:
            treasurer.fills(account="9900000000000009")
            treasurer.inspect("payable")
        treasurer.presses("生成批次：1 笔，170.97 元")
        treasurer.presses("确认")
        treasurer.sees("等初审")
        for reviewer, task in zip(reviewers, ["初审", "Recheck", "复核"], strict=True):
            self.opens(reviewer, task)
            reviewer.sees("周伟", f"尾号 {account[-4:]}|ending in {account[-4:]}")
            if is_first:
                reviewer.inspect("batch")
            else:
                reviewer.sees("收款账户改过|Payee changed")
            reviewer.presses(f"{task}通过|{task}")
            reviewer.sees("1 笔，170.97 元？|¥170.97?")
            reviewer.presses("确认|Confirm")
            expect(reviewer.page.locator(".yours")).to_have_count(0)
        self.opens(treasurer, "下达")
        treasurer.presses("下达并下载银行文件")
        treasurer.sees("付出 1 笔，170.97 元？", "9900000000000009")
        treasurer.inspect("order")
        self.file = treasurer.saves("确认").read_bytes().decode("gb18030")
        self.assertIn(account, self.file)
        treasurer.sees("等银行回盘")

    def answer(self, bank, result, counts, final=None):
        head, line = self.file.splitlines()
        answer = f"{head}\r\n{line}|{result}\r\n".encode("gb18030")
        self.opens(bank, "回盘")
        bank.sees("把回盘文件拖到这里")
        bank.drops(re.sub(rb"17097|170\.97", b"99", answer), onto=".batch")
        expect(bank.front.get_by_role("alert")).to_be_visible()
        bank.was_answered(422)
        bank.closes()
        bank.drops(answer, onto=".batch")
        bank.sees(counts)
        bank.inspect("answer")
        if final:
            bank.front.get_by_label(final).check()
        bank.presses("确认回盘")
        bank.sees("银行已回盘")

    def fail_and_correct(self, bank, handler, reviewer, claim):
        self.answer(bank, "F|已清户", "成功 0 · 失败 0 · 没有结果 1", final="已清户")
        bank.inspect("batch-failed")
        with handler.page.expect_navigation():
            handler.page.get_by_label("当前岗位").select_option("insurance")
        self.opens(handler, "核对收款账户")
        handler.sees("上次没有付出")
        self.enters_payee(handler, "收款账户")
        handler.sees("等确认收款账户")
        self.opens(reviewer, "收款账户")
        self.assertEqual(reviewer.page.url, claim)
        self.enters_payee(reviewer, "确认")
        reviewer.sees("两人已核对")

    def enters_payee(self, clerk, action):
        clerk.presses("收款账户")
        clerk.fills(holder="周伟", account=NEW_ACCOUNT)
        clerk.presses(action)
