"""The office's unusual jobs, as the handbook tells them, each position in its own browser."""

import json
import re
import time

from playwright.sync_api import expect

import network
import office
from clerk import HANDBOOK, PHONE, SOURCES, WIDE, Story
from office import PAYING, POLICY, Patient
from waiting import eventually

LIN, FU, CHEN = Patient("林海", 19800312), Patient("符兰", 19750901), Patient("陈禾", 19900506)
TODAY, DUE = (
    int(time.strftime("%Y%m%d", time.gmtime(time.time() + hours * 3600))) for hours in (8, 248)
)
OFFERED = """async ([name, key]) => {
  const [{ kindNamed }, { read }, { offeredSteps }] = await Promise.all(
    ['kinds', 'Proofs/ledger', 'steps'].map((file) => loadModule(`${file}.js`)));
  const record = kindNamed(name) && await read(kindNamed(name), key).catch(() => null);
  return record ? offeredSteps(record).map(({ name, fields }) => ({ name, fields })) : [];
}"""
# Refusals that no entry in a step's form could end.
HOPELESS = re.compile(r"not_permitted|wrong_status|same_(member|person|staff)|not_owner|role")


class Office(Story):
    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(office.stop)
        office.start()
        for patient in (LIN, FU, CHEN):
            office.enrol(patient)
        super().setUpClass()

    def person(self, login, language="zh", width=WIDE, address="/"):
        clerk = self.clerk(office.address(login), language, width)
        return clerk.logs_in(address, *office.credentials(login))

    def also_on_a_phone(self, login, address, name, *texts):
        for language, width in (("en", PHONE), ("zh", PHONE)):
            clerk = self.person(login, language, width, address)
            clerk.sees(*texts)
            clerk.inspect(f"office-{name}")
            clerk.page.close()

    def opens(self, clerk, task, about=""):
        """Takes a task from the queue, which follows the ledger a moment later."""
        link = clerk.front.locator("tr", has_text=about).get_by_role("link", name=task, exact=True)

        def is_there():
            clerk.goes_to("待办")
            clerk.page.locator("main:not([aria-busy]) h1").wait_for()
            return link.count() > 0

        eventually(is_there)
        link.first.click()

    def confirms(self, clerk, name="确认"):
        clerk.presses(name)
        expect(clerk.page.locator("dialog")).to_have_count(0)

    def chooses(self, clerk, button, file):
        with clerk.page.expect_file_chooser() as chooser:
            clerk.presses(button)
        chooser.value.set_files(file)

    def test_seven_jobs_and_every_offered_step(self):
        self.staff = {login: self.person(login) for login in office.LOGINS}
        self.counter, self.first, self.last, _, self.treasurer, self.second, self.bank = (
            self.staff.values()
        )
        self.publish_policy()
        paid = self.pay_ordinary_claim()
        self.find_caller(paid)
        self.enter_paper()
        self.make_up(paid)
        self.collect_debt()
        self.record_bounce()
        self.stop_recalled()
        self.refund_on_a_basis()
        self.close_month()
        self.confirm_entry()
        self.try_offered_steps()
        self.read_handbook()

    def publish_policy(self):
        clerk = self.counter
        clerk.goes_to("目录与政策")
        clerk.presses("发布政策、目录或方案")
        clerk.fills(title="门诊待遇", number="MZ", fromDate="2025-01-01")
        clerk.front.locator("[type=file]").set_input_files(office.policy(80))
        clerk.sees("读到 1 行")
        self.shows(clerk, "publish")
        clerk.presses("发布")
        clerk.sees("待审核的修改")
        self.approve_policy()

    def approve_policy(self):
        self.opens(self.first, "审批")
        self.first.sees("待审核的修改")
        self.shows(self.first, "policy-approval")
        self.first.presses("审批")
        self.confirms(self.first, "审批")

    def types_claim(self, patient, key, sum):
        clerk = self.counter
        clerk.goes_to("待办")
        clerk.presses("新建报销")
        clerk.fills(invoice=key)
        clerk.page.keyboard.press("Enter")
        clerk.fills(person=patient.number, name=patient.name, account=patient.account)
        clerk.front.locator('[name="insurance"]').select_option("310")
        if sum:
            clerk.sees(f"受理并送审 {sum} 元")

    def reviews(self, patient, picture=None):
        self.opens(self.first, "初审", "报销单")
        self.first.sees("等您初审")
        if picture:
            self.shows(self.first, picture)
        self.first.presses("初审通过")
        if patient:
            self.first.fills(holder=patient.name, account=patient.account)
        self.confirms(self.first)
        self.opens(self.last, "终审", "报销单")
        self.last.presses("终审通过")

    def reviews_batch(self):
        for login, task in (("review-1", "初审"), ("review-2", "复审"), ("review-3", "复核")):
            reviewer = self.staff[login]
            self.opens(reviewer, task, "拨付批次")
            reviewer.sees("尾号")
            if task == "初审" and not hasattr(self, "batch"):
                self.shows(reviewer, "batch-review")
                self.slips(reviewer, "初审通过")
            reviewer.presses(f"{task}通过")
            reviewer.sees("元？")
            self.confirms(reviewer)
            expect(reviewer.page.locator("#news")).to_contain_text(task)
        self.opens(self.treasurer, "下达")
        self.treasurer.sees("等您下达")
        self.batch = self.treasurer.page.url.split("/", 3)[3]

    def slips(self, clerk, name):
        """A double click and a hammered key open the question, and do not answer it."""
        sent = []
        clerk.page.on("request", lambda one: one.method == "POST" and sent.append(one.url))
        button = clerk.front.get_by_role("button", name=name)
        button.dblclick()
        clerk.sees("1 笔，400.00 元？")
        clerk.closes()
        button.focus()
        for _ in range(3):
            clerk.page.keyboard.press("Enter")
        clerk.sees("1 笔，400.00 元？")
        clerk.closes()
        self.assertEqual([url for url in sent if "/review" in url], [])

    def pay_ordinary_claim(self):
        self.types_claim(LIN, office.invoice(7000000001, LIN, 550, TODAY), "400.00")
        self.shows(self.counter, "counter")
        self.counter.presses("受理并送审 400.00 元")
        self.counter.sees("等初审")
        claim = self.counter.page.url.split("/", 3)[3]
        self.reviews(LIN, "review")
        self.confirms(self.last)
        self.opens(self.treasurer, "拨付")
        self.treasurer.fills(account=PAYING)
        self.treasurer.presses("生成批次：1 笔，400.00 元")
        self.confirms(self.treasurer)
        self.reviews_batch()
        self.treasurer.presses("下达并下载银行文件")
        self.shows(self.treasurer, "order")
        order = self.treasurer.saves("确认")

        self.opens(self.bank, "回盘")
        self.chooses(self.bank, "核对并签收指令文件", order)
        self.confirms(self.bank)
        self.bank.sees("银行签收")
        self.bank.drops(office.all_paid(order.read_bytes()), onto=".batch")
        self.bank.sees("成功 1 · 失败 0 · 没有结果 0")
        self.shows(self.bank, "answer")
        self.confirms(self.bank, "确认回盘")

        self.opens(self.second, "对账")
        self.second.presses("对账")
        self.second.fills(outCount="1", outFen="410", failedCount="0", failedFen="0")
        self.second.presses("确认")
        self.second.sees("写的是 1 笔 410.00 元，明细是 1 笔 400.00 元")
        self.second.was_answered(409)
        self.second.fills(outFen="400")
        self.shows(self.second, "reconcile")
        self.confirms(self.second)
        self.second.sees("已对账")
        return claim

    def find_caller(self, claim):
        clerk, number = self.counter, claim.split(":")[1]
        clerk.finds(LIN.phone)
        clerk.sees("只有登记在账户上的手机号才查得到")
        clerk.was_answered(404)
        clerk.finds(LIN.number)
        clerk.presses("其他办理")
        clerk.presses("登记手机号")
        clerk.fills(phone=LIN.phone)
        self.confirms(clerk, "登记手机号")
        for text in (LIN.number, LIN.phone, "46060125:7000000001", number, number[-6:], claim):
            clerk.goes_to("网络")
            clerk.finds(text)
            expect(clerk.front.get_by_text(number).first).to_be_in_viewport()
            clerk.sees("400.00")
        clerk.presses("参保人")
        expect(clerk.page.locator("h1")).to_have_text(LIN.name)
        expect(clerk.front.locator("section", has_text="年累计").first).to_contain_text("550.00")
        self.assertNotIn(LIN.number, clerk.page.url)
        self.shows(clerk, "person")
        for key in (number, claim.replace("/", "%2F")):
            self.assertEqual(office.call("admin", f"/claim/{key}")["key"], claim.split("/")[1])
        self.assertLess(
            office.answer("admin", "/claim/claim%2F", token=office.token("admin"))[0], 500
        )
        self.assertEqual(len(office.call("admin", "/claim?status=paid")["records"]), 1)
        self.assertIn(number, office.yilian("claim list --status paid"))

    def enter_paper(self):
        paper = {"issueDate": "2025-09-12", "careDate": "2025-09-12", "amountFen": "300"}
        paper |= {"institution": office.HOSPITAL, "institutionName": "海口示例第一医院"}
        paper |= {"person": CHEN.number, "name": CHEN.name, "fundedFen": "0"}

        def types(clerk, **changes):
            clerk.fills(**paper | changes)
            clerk.front.locator('[name="care"]').select_option(index=1)
            clerk.presses("录入")

        clerk = self.counter
        self.types_claim(CHEN, "46060125:0000123456", None)
        clerk.presses("是纸质票据：照原件录入")
        clerk.was_answered(404)
        clerk.errors[:] = [line for line in clerk.errors if "status of 4" not in line]
        types(clerk, institution="海口示例第一医院")
        clerk.sees("“医疗机构代码”需要更正")
        clerk.was_answered(422)
        expect(clerk.front.locator("[aria-invalid]")).to_have_attribute("name", "institution")
        expect(clerk.front.locator('[name="amountFen"]')).to_have_value("300")
        types(clerk)
        clerk.sees("等另一位经办人照原件再录一次。岗位：审核一岗")
        self.shows(clerk, "paper")

        colleague = self.hire("A8")
        colleague.page.goto("/paper")
        types(colleague, code="46060125", number="0000123456")
        colleague.sees("第二次须在另一个岗位录入：审核一岗")
        colleague.page.close()
        self.opens(self.first, "再录一次纸质票据")
        types(self.first)
        self.first.sees("两次录入一致")
        clerk.presses("回到报销单")
        clerk.sees("请在“补充说明”里按纸质清单填各项扣除")
        clerk.fills(uncoveredFen="0")
        clerk.presses("受理并送审 200.00 元")
        self.reviews(CHEN)
        self.confirms(self.last)

    def hire(self, login):
        admin, manager = self.person("admin"), self.person("manager")
        admin.goes_to("人员与岗位")
        admin.presses("添加人员")
        admin.fills(login=login, name="示例经办")
        admin.front.get_by_label("受理岗").check()
        self.shows(admin, "staff")
        admin.presses("保存")
        password = admin.page.locator(".password").inner_text()
        self.opens(manager, "复核人员变更")
        manager.presses("复核通过")
        password += manager.page.locator(".password").inner_text()
        for clerk in (admin, manager):
            clerk.page.close()
        return self.clerk(office.address(), "zh").logs_in("/", login, password)

    def make_up(self, claim):
        """A second top-up comes by the API, without a payee, and holds up no other claim."""
        other = office.approve(office.claim("LX-2", FU, office.invoice(7000000002, FU, 250)), FU)
        self.bounced = office.pay("PF-2", other)
        clerk = self.counter
        clerk.page.goto(f"/publication/{POLICY}")
        self.chooses(clerk, "导入政策表", office.policy(90))
        self.confirms(clerk, "上链")
        self.approve_policy()
        clerk.finds(LIN.number)
        clerk.presses("重算差额")
        clerk.sees("应补付 50.00 元")
        clerk.fills(holder=LIN.name, account=LIN.account)
        self.shows(clerk, "correct")
        self.confirms(clerk)
        clerk.sees("核定支付 50.00 元，等初审")
        self.reviews(LIN)
        self.confirms(self.last)
        bare = office.approve(
            "claim/" + office.call("admin", f"/{other}/correct", {})["correction"]
        )

        treasurer = self.treasurer
        self.opens(treasurer, "拨付", "-C1")
        row = treasurer.front.locator("tr", has_text="LX-2-C1")
        expect(row).to_contain_text("缺收款账户")
        expect(row.get_by_role("checkbox")).to_be_disabled()
        self.shows(treasurer, "payable")
        self.also_on_a_phone("treasurer", "/payable", "payable", "缺收款账户|lacks a payee")
        # The paper's claim was granted before the policy rose, and is paid as it was granted.
        treasurer.presses("生成批次：2 笔，250.00 元")
        treasurer.sees("2 笔，250.00 元？")
        self.confirms(treasurer)
        treasurer.sees("2 笔，250.00 元，等初审")
        self.open_batch = treasurer.page.url.split("/", 3)[3]

        self.opens(clerk, "录入收款账户")
        clerk.presses("录入收款账户")
        clerk.fills(holder=FU.name, account=FU.account)
        self.confirms(clerk)
        self.opens(self.last, "收款账户")
        self.last.presses("收款账户")
        self.last.fills(holder=FU.name, account=FU.account)
        self.confirms(self.last)
        self.assertTrue(office.value(bare)["payee"]["confirmedBy"])
        office.review(self.open_batch)
        office.order(self.open_batch)

    def collect_debt(self):
        key = office.invoice(7000000003, CHEN, 150, 20250301)
        claim = office.approve(office.claim("LX-3", CHEN, key), CHEN)
        office.pay("PF-3", claim)
        office.invoice(7000000004, CHEN, -150, 20250301, reverses=7000000003)
        clerk = self.counter
        eventually(lambda: office.call("admin", "/debts")["debts"])
        clerk.finds(CHEN.number)
        clerk.sees("欠款 90.00 元")
        clerk.inspect("office-debtor")
        clerk.goes_to("欠款")
        clerk.sees("1 笔欠款未结")
        self.shows(clerk, "debts")
        self.also_on_a_phone("admin", "/debts", "debts", "90.00")
        clerk.presses("追回")
        clerk.sees("应追回 90.00 元")
        self.confirms(clerk)
        clerk.sees("核定追回 90.00 元，等初审")
        clerk.presses("受理回执")
        clerk.sees("应退回基金（以终审为准）90.00 元")
        clerk.page.goto("/debts")
        clerk.presses("追回")
        clerk.sees("LX-3-C1 正在办理：收回 1 笔，90.00 元")
        self.confirms(clerk, "打开它")
        self.also_on_a_phone("review-1", f"/{claim}-C1", "recovery", "7000000004")
        self.reviews(None, "recovery")
        self.last.sees("追回 90.00 元？")
        self.confirms(self.last)
        self.tells_debtor()

        self.opens(self.treasurer, "收款")
        self.treasurer.presses("生成批次：收回 1 笔，90.00 元")
        self.confirms(self.treasurer)
        self.reviews_batch()
        self.treasurer.presses("下达")
        self.treasurer.sees("收回 1 笔，90.00 元？")
        self.confirms(self.treasurer)
        self.opens(self.bank, "回盘", self.batch.split("/")[1])
        self.bank.sees("待收款")
        self.shows(self.bank, "arrival")
        self.bank.presses("已到账")
        self.confirms(self.bank)
        self.bank.sees("收回 1 笔，90.00 元；未到账 0 笔")
        self.assertEqual(office.call("admin", "/debts")["debts"], [])
        eventually(lambda: "未注明" not in self.report())

    def report(self):
        self.counter.goes_to("统计")
        self.counter.sees("海口示例第一医院")
        return self.counter.front.locator("section", has_text="海口示例第一医院").last.inner_text()

    def tells_debtor(self):
        url = f"http://127.0.0.1:{office.settings()['patientPage']['port']}"
        for language in ("zh", "en"):
            patient = self.clerk(url, language, PHONE)
            patient.page.goto("/claims")
            patient.fills(name=CHEN.name, person=CHEN.number, phone=CHEN.phone)
            patient.presses("发送验证码|Send a code")
            patient.fills(code="123456")
            patient.presses("登录|Log in")
            patient.sees("请退回多付的 90.00 元。|Please repay ¥90.00.", "冲红|reversed", PAYING)
            title = patient.words("请退回多付的款项|Please repay")
            expect(patient.front.locator("h2").first).to_have_text(title)
            self.shows(patient, "patient")
            patient.page.close()

    def record_bounce(self):
        """The second treasurer saw it on the statement, and the bank confirms it."""
        self.second.page.goto(f"/{self.bounced}")
        self.second.presses("退票")
        self.second.fills(entry="E-2031")
        self.confirms(self.second)
        self.opens(self.bank, "确认更正")
        self.bank.sees("基金财务提出：退票")
        self.also_on_a_phone("bank", f"/{self.bounced}", "bounce", "退票|Bounced")
        self.bank.presses("退票")
        self.shows(self.bank, "bounce")
        self.confirms(self.bank)
        self.bank.sees("失败 1 笔")
        self.assertEqual(office.value("payment/460000:PF-2-1")["status"], "BOUNCED")

    def stop_recalled(self):
        """The invoice of the ordered top-up is reversed before the bank has taken the file."""
        office.invoice(7000000005, LIN, -550, TODAY, reverses=7000000001)
        eventually(lambda: office.value(self.open_batch)["warnings"].get("recalled"))
        self.bank.page.goto(f"/{self.open_batch}")
        self.bank.sees("有进账单不应支付")
        self.bank.presses("止付")
        self.confirms(self.bank)
        self.bank.sees("1 笔，200.00 元，等您回盘")

    def refund_on_a_basis(self):
        """A claim without invoices gets its payee and its basis from the queues."""
        facts = {"business": "REFUND", "agency": "bureau", "insurance": "310", "date": TODAY}
        facts |= {"askedFen": 30000, "basis": "task/460000:T1"}
        line = json.dumps({"name": "460000:TF-1", "person": FU.number, "facts": facts})
        office.yilian("claim import", office.written("refund.jsonl", line), by="insurance")
        clerk = self.counter
        for step in ("受理", "核定"):
            self.opens(clerk, step, "TF-1")
            clerk.front.locator(".actions .main").click()
            self.confirms(clerk, step)
        clerk.sees("核定支付 300.00 元", "缺收款账户、依据待第二名经办人确认")
        clerk.presses("录入收款账户")
        clerk.fills(holder=FU.name, account=FU.account)
        self.confirms(clerk)
        self.reviews(FU)
        self.confirms(self.last)
        self.opens(self.first, "确认依据")
        self.first.sees("task/460000:T1")
        self.first.presses("确认依据")
        self.confirms(self.first, "确认依据")
        self.opens(self.treasurer, "拨付", "TF-1")
        expect(self.treasurer.front.get_by_label("460000:TF-1")).to_be_checked()

    def close_month(self):
        office.record_month(FU)
        clerk = self.counter
        clerk.goes_to("月结与清算")
        clerk.fills(period="202509")
        clerk.presses("查看")
        clerk.presses("一键月结")
        self.confirms(clerk)
        rows = office.call("admin", "/months/202509")["rows"]
        held = next(row for row in rows if row["heldFen"] and row.get("claim"))
        clerk.sees(held["institutionName"], f"{held['heldFen'] / 100:,.2f} 元暂不计入")
        head, *lines = clerk.saves("收款账户表模板").read_text("utf-8-sig").splitlines()
        filled = [
            line.replace(",,,,,", f",示例医院{at},99{at:014},示例银行,海口,")
            for at, line in enumerate(lines)
        ]
        table = office.written("收款账户表.csv", "\n".join([head, *filled]))
        self.chooses(clerk, "导入收款账户表", table)
        self.confirms(clerk)
        clerk.sees("收款账户待核对")

        single = self.person("review-3", address=f"/claim/{held['claim']}")
        single.sees(held["institutionName"], held["leftOut"][0]["settlement"])
        single.inspect("office-month-claim")
        single.page.close()
        self.also_on_a_phone("review-1", "/month/202509", "month", held["institutionName"])

        count = sum(row.get("status") == "ASSESSED" for row in rows)
        differing = sum(row["pairs"]["differ"] > 0 and "claim" in row for row in rows)
        self.opens(self.first, "初审", "月结与清算")
        self.chooses(self.first, "导入收款账户表", table)
        self.confirms(self.first)
        self.first.sees(f"办成 {count} 张")
        self.shows(self.first, "month")
        self.first.presses(f"初审通过 {count} 张")
        self.confirms(self.first)
        self.opens(self.last, "终审", "月结与清算")
        self.last.presses(f"终审通过 {count} 张")
        self.last.sees("有结算与票据不符", "2 笔，640.00 元？")
        self.shows(self.last, "month-approval")
        self.confirms(self.last)
        self.last.sees("张没有办成")
        waiting = self.last.front.get_by_role("button", name=re.compile("^终审通过"))
        self.assertGreaterEqual(int(re.search(r"\d+", waiting.inner_text())[0]), differing)
        waiting.click()
        self.last.front.get_by_label("已知有差异，仍然通过").check()
        self.last.sees("1 笔，959.62 元？")
        self.last.fills(reason="不符的结算另行处理")
        self.confirms(self.last)
        self.last.does_not_see("没有办成")

        self.opens(self.treasurer, "拨付", "月结与清算")
        self.treasurer.front.get_by_role("button", name="生成批次").first.click()
        shown = self.treasurer.page.locator("dialog .answer").inner_text()
        self.treasurer.presses("确认")
        self.treasurer.sees(shown.rstrip("？"), "等初审")
        self.month_batch = self.treasurer.page.url.split("/", 3)[3]
        eventually(lambda: held["institutionName"] in self.report())
        self.assertNotIn(held["institution"], self.report())

    def confirm_entry(self):
        clerk = self.counter
        clerk.finds(FU.number)
        clerk.presses("登记身份与待遇")
        clerk.front.locator('[name="kind"]').select_option("BLACK")
        clerk.fills(number="HM-1", place="460100", fromDate="2026-01-01")
        self.confirms(clerk, "登记身份与待遇")
        self.opens(self.first, "复核身份与待遇")
        self.first.sees("待复核")
        self.first.inspect("office-entry")
        expect(self.first.front.get_by_role("button", name="复核")).to_have_count(0)
        for patient, answer in ((LIN, "这个账户不是材料上的人"), (FU, f"尾号 {FU.number[-4:]}")):
            self.first.fills(person=patient.number)
            self.first.presses("核对")
            self.first.sees(answer)
        self.first.presses("复核")
        self.confirms(self.first, "复核身份与待遇")
        self.first.sees("在黑名单上")

    def try_offered_steps(self):
        """Each button of each position on records of every kind, as a dry run without a click."""
        assessed = office.claim("LX-9", LIN, office.invoice(7000000009, LIN, 80, 20250601))
        records = [assessed, self.open_batch, self.month_batch, self.bounced, self.batch]
        archive = network.FIXTURES / "files/archive-package.xml"
        office.yilian(
            f"archive import --place 460000 --about {LIN.number}", archive, by="insurance"
        )
        terms = f"--sort paymentForm --to bank --period 202509 --insurance 310 --due {DUE}"
        lines = "--line total=1.00:1 --line paid=1.00:1"
        office.yilian(f"statement issue 460000:DZ-1 {terms} {lines}", by="insurance")
        for kind in (one["name"] for one in office.call("admin", "/desk")["kinds"]):
            found = office.call("admin", f"/{kind}?limit=200")["records"]
            each = {one["value"]["status"]: one["key"] for one in found}
            records += [f"{kind}/{key}" for key in each.values()]
        tried, faults = set(), []
        for login, clerk in self.staff.items():
            for record in records:
                for step in clerk.page.evaluate(OFFERED, record.split("/")):
                    body = {
                        name: self.ENTRIES[name] for name in step["fields"] & self.ENTRIES.keys()
                    }
                    path = f"/{record}/{step['name']}?rehearse=true"
                    status, answer = office.answer(login, path, body, office.token(login))
                    tried.add(f"{record.split('/')[0]}.{step['name']}")
                    if status >= 500 or HOPELESS.search(answer.get("code", "")):
                        faults.append(f"{login}: {path}: {json.dumps(answer, ensure_ascii=False)}")
            clerk.errors[:] = [line for line in clerk.errors if "status of 403" not in line]
        self.assertEqual(faults, [], "\n".join(faults))
        self.assertLessEqual({"fund.correct", "fund.return", "claim.return", "invoice.lock"}, tried)

    ENTRIES = {
        "reason": "试办",
        "member": "review-3",
        "phone": "19900000000",
        "result": {"payment": "460000:PF-2-1", "status": "PAID", "amountFen": 16000, "entry": "E"},
        "holder": LIN.name,
        "account": LIN.account,
        "purpose": "试办",
    }

    def read_handbook(self):
        """Every chapter is served with its pictures, and names only words that the pages have."""
        reader = self.counter
        reader.goes_to("帮助")
        reader.sees("用户使用手册")
        chapters = sorted(file.stem for file in HANDBOOK.glob("*.md") if file.stem != "README")
        for chapter in chapters:
            expect(reader.front.locator(f'a[href="/help/{chapter}"]').first).to_be_visible()
        scripts = "".join(file.read_text() for file in SOURCES.rglob("*.js"))
        texts = "".join(file.read_text() for file in HANDBOOK.glob("*.md"))
        named = set(re.findall(r"\*\*(.+?)\*\*", texts))
        self.assertEqual([words for words in sorted(named) if words not in scripts], [])
        phone = self.person("bank", "zh", PHONE)
        for chapter in chapters:
            phone.page.goto(f"/help/{chapter}")
            phone.inspect(f"office-help-{chapter}")
            phone.does_not_see("**")
            for picture in phone.front.locator("img").all():
                served = phone.page.request.get(picture.get_attribute("src"))
                self.assertEqual(served.headers["content-type"], "image/png", served.url)
