"""A policy's table is imported, a paper invoice typed twice, and a paid claim corrected."""

import json

import network
from clerk import PHONE, WIDE, Story
from network import FIXTURES
from playwright.sync_api import expect

HOME, FILES = network.FOLDER / "benefits", FIXTURES / "money"
PERSON, CLAIM, POLICY = "460106201101199865", "460000:LX-1", "460000:DY"
PAPER = {
    "code": "46060125",
    "number": "0000123456",
    "issueDate": "2025-09-10",
    "careDate": "2025-09-10",
    "institution": "H46010000034",
    "institutionName": "海口市人民医院",
    "person": PERSON,
    "name": "周伟",
    "amountFen": "50000",
    "fundedFen": "0",
}


def yilian(*lines, home=HOME):
    for line in lines:
        network.yilian(*line.split(), home=home)


def pay():
    payee, batch = "--name 周伟 --account 9900000000000201", "460000:B1"
    account = "--account 9900000000000009"
    yilian(
        f"claim import {FILES}/paper-claim.csv",
        f"claim accept {CLAIM}",
        f"claim assess {CLAIM} --policy {POLICY}/310",
        f"claim payee {CLAIM} {payee}",
        f"claim payee {CLAIM} {payee} --as review-1 --operator staff:review-1",
    )
    network.vouch("claim", "review", CLAIM, "review-1", HOME)
    network.vouch("claim", "approve", CLAIM, "review-2", HOME)
    yilian(f"fund pick {batch} {CLAIM} --bank bank {account}", f"fund accept {batch}")
    network.review_batch(batch, HOME)
    yilian(
        f"fund order {batch} {account} --out {HOME}/order.txt",
        f"fund report {batch} --payment B1-1 --result paid",
    )


class Office(Story):
    home = HOME

    def person(self, member, language, width):
        home = self.home / f"desk-{member}"
        port = json.loads((home / "desk.json").read_text())["port"]
        clerk = self.clerk(f"http://127.0.0.1:{port}", language, width)
        return clerk.logs_in("/claim", password=(home / "first-password").read_text().strip())

    def approve(self, publication):
        network.vouch("publication", "approve", publication, "review-1", self.home)

    def imports_policy(self, clerk, text):
        clerk.page.goto(f"/publication/{POLICY}")
        with clerk.page.expect_file_chooser() as chooser:
            clerk.presses("导入政策表|Import the table")
        chooser.value.set_files({"name": "p.csv", "mimeType": "text/csv", "buffer": text.encode()})
        with clerk.page.expect_response("**/items?*") as answer:
            clerk.presses("上链|Record")
        self.assertEqual(answer.value.status, 200)


class Benefits(Office):
    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} --desks insurance,review-1 "
            f"--participants {FIXTURES}/../../genesis/fund.json"
        )
        cls.addClassCleanup(yilian, "network stop")
        yilian(
            "network start",
            f"publication publish {POLICY} --sort policy --title 待遇 --from 20250101",
        )
        network.enrol(PERSON, HOME)
        super().setUpClass()

    def types_paper(self, clerk):
        clerk.goes_to("纸质票据|Paper invoice")
        clerk.fills(**PAPER)
        clerk.front.locator('[name="care"]').select_option("住院")
        clerk.presses("录入|Enter")

    def test_from_the_table_to_a_correction(self):
        handler, second = (
            self.person("insurance", "zh", WIDE),
            self.person("review-1", "en", PHONE),
        )
        table = (FILES / "policy.csv").read_text()
        self.imports_policy(handler, table)
        self.approve(POLICY)
        for clerk, outcome in ((handler, "已录入"), (second, "is recorded")):
            self.types_paper(clerk)
            clerk.sees(outcome)
            clerk.inspect("paper")
        pay()
        for clerk in (handler, second):
            clerk.page.goto(f"/claim/{CLAIM}")
            clerk.sees("统筹 住院 本地", "42,395.00", "1,302.50")
            clerk.inspect("claim-steps")
            clerk.finds(PERSON)
            clerk.sees("57,605.00 / 100,000.00")
            clerk.presses("其他年度|Another year")
            clerk.fills(year="2025")
            clerk.presses("查询|Show")
            clerk.sees("57,605.00 / 100,000.00")
            clerk.inspect("year")
        self.imports_policy(handler, table.replace("5000,,,50%", "5000,,,60%"))
        self.approve(POLICY)
        handler.page.goto(f"/claim/{CLAIM}")
        handler.sees("按现在的情况应差 260.50 元")
        handler.presses("重算差额")
        handler.sees("应补付 260.50")
        handler.fills(holder="周伟", account="9900000000000201")
        handler.inspect("correct")
        handler.presses("确认")
        handler.sees(f"{CLAIM}-C1", "等初审")

    def test_a_table_is_shown_before_it_is_recorded(self):
        for language, width, series in (("zh", WIDE, "E1"), ("en", PHONE, "E2")):
            rows = [["证件号码", "统筹区", "险种", "起保日"]]
            rows += [[f"{series}0000{n}", "460100", "310", f"2025.1.{n}"] for n in (1, 2, 3)]
            cells = [f"<tr{' hidden' * (row is rows[2])}><td>{'<td>'.join(row)}" for row in rows]
            table = f"<table>{''.join(cells)}</table>".encode()
            clerk = self.person("insurance", language, width)
            clerk.page.goto("/account")
            with clerk.page.expect_file_chooser() as chooser:
                clerk.presses("导入表格|Import a table")
            chooser.value.set_files({"name": "c.xls", "mimeType": "text/html", "buffer": table})
            clerk.sees("被隐藏、筛掉或划掉了|is hidden, filtered away", f"{series}00002")
            clerk.inspect("table-open")
            clerk.front.get_by_label(clerk.words("隐藏、筛掉|Hidden,")).select_option("visible")
            clerk.sees("读到 2 行|Read: 2 rows")
            clerk.front.get_by_label("开始日期").select_option("D")
            clerk.sees("2025-01-03")
            clerk.inspect("table-chosen")
            clerk.presses("上链|Record")
            clerk.sees("件已上链|2 recorded")

    def test_a_month_of_all_funds_and_provinces(self):
        facts = {"carePlace": "460100", "enrolmentPlace": "110100", "date": 20250910}
        facts |= {
            "institution": "H46010000034",
            "institutionName": "示例医院",
            "insurance": "310",
        }
        facts |= {
            "totalFen": 10_000,
            "pooledFen": 6_000,
            "accountFen": 1_000,
            "cashFen": 3_000,
        }
        (HOME / "s.jsonl").write_text(json.dumps({"name": "460100:S1", "facts": facts}))
        yilian(f"settlement import {HOME}/s.jsonl")
        handler = self.person("insurance", "zh", WIDE)
        handler.goes_to("月结与清算")
        handler.fills(period="202509")
        handler.presses("查看")
        for step, name in (
            ("一键月结", "YJ.account-202509"),
            ("跨省清算", "QS-202509"),
        ):
            handler.presses(step)
            handler.fills(place="460000")
            handler.presses("确认")
            handler.sees(name)
        handler.inspect("month")
        reviewer = self.person("review-1", "en", PHONE)
        reviewer.page.goto("/month/202509")
        reviewer.sees("back 60.00", "Accounts")
        reviewer.inspect("month")


class Proposals(Office):
    home = network.FOLDER / "proposals"

    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(yilian, "network stop", home=cls.home)
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} --desks insurance,review-1 "
            f"--participants {FIXTURES}/../../genesis/fund.json",
            "network start",
            home=cls.home,
        )
        super().setUpClass()

    def test_one_page_publishes_a_policy_and_a_catalogue(self):
        clerk = self.person("insurance", "zh", WIDE)
        text = (FILES / "policy.csv").read_text() + "注：退休人员另行规定\n"
        file = {"name": "p.csv", "mimeType": "text/csv"}
        clerk.page.goto("/publication")
        with clerk.page.expect_file_chooser() as chooser:
            clerk.presses("文件上链")
        chooser.value.set_files(file | {"buffer": text.replace("85%", "185%").encode()})
        clerk.fills(title="有误", region="460100", number="P1", fromDate="2025-01-01")
        expect(clerk.front.locator(".preview .wait")).to_contain_text("185%")
        clerk.presses("发布")
        expect(clerk.front.locator(".outcome")).to_contain_text("185%")
        clerk.was_answered(422)
        # Another title would be refused if the first try had left a publication.
        clerk.fills(title="海口市职工待遇")
        clerk.front.get_by_label("表格").set_input_files(file | {"buffer": text.encode()})
        clerk.sees("退休人员另行规定")
        clerk.inspect("publish")
        clerk.presses("发布")
        clerk.sees("海口市职工待遇", "待审核的修改")
        self.approve("460100:P1")
        clerk.page.reload()
        expect(clerk.front.locator(".rows")).to_contain_text("85%")
        clerk.inspect("policy-rows")

        clerk = self.person("insurance", "en", PHONE)
        clerk.page.goto("/publication")
        clerk.presses("Publish a policy, catalogue or plan")
        clerk.front.locator('[name="sort"]').select_option("CATALOGUE")
        clerk.fills(title="药品目录", region="460000", number="YP", fromDate="2025-01-01")
        clerk.front.locator('[type="file"]').set_input_files(FIXTURES / "tables/drug-list.xlsx")
        clerk.presses("Publish")
        clerk.sees("An entry of class B does not say", "0 for none")
        clerk.was_answered(422)
        clerk.fills(classBPercent="0")
        clerk.front.locator('[name="classBPercent"]').blur()
        clerk.sees("Read: 2 rows")
        clerk.inspect("publish")
        clerk.presses("Publish")
        clerk.sees("Changes that wait for approval")
        expect(clerk.page.locator("#news")).to_contain_text("Proven2 entries")
        self.approve("460000:YP")
        clerk.page.reload()
        rows = clerk.front.locator(".rows tbody tr")
        expect(rows).to_have_count(2)
        clerk.inspect("catalogue-rows")
        clerk.front.get_by_label("Show one code").fill(rows.first.text_content().split()[0])
        clerk.presses("Show the code")
        expect(rows).to_have_count(1)

    def test_a_reviewer_approves_a_changed_policy(self):
        yilian(
            f"publication publish {POLICY} --sort policy --title 待遇 --from 20250101",
            f"publication items {POLICY} {FILES}/policy.csv",
            home=self.home,
        )
        self.approve(POLICY)
        author = self.person("insurance", "en", PHONE)
        changed = (FILES / "policy.csv").read_text().replace("85%", "95%")
        # Each insurance makes an event.
        self.imports_policy(author, changed + "统筹,390,门诊,,年度,100,,2000,50%,,\n")
        author.sees("A change waits for approval", "another one must take this step", "95%")
        author.inspect("proposal")
        reviewer = self.person("review-1", "zh", WIDE)
        reviewer.page.goto("/?stage=review")
        reviewer.sees("有修改待审核")
        reviewer.front.get_by_role("link", name="审批").click()
        reviewer.sees("待审核的修改", "支付比例85%95%", "7,395.00", "8,265.00")
        reviewer.inspect("proposal")
        reviewer.presses("审批")
        reviewer.presses("审批")
        reviewer.sees("谁改了什么", "已由第二人审批")
        reviewer.does_not_see("待审核")
        reviewer.inspect("approved-policy")
        author.presses("A year's differences")
        author.presses("Show")
        author.sees("No difference was found")
