"""A hospital's year by points, from its plan to its clearing, as the handbook tells it."""

import json
import zipfile

import network
from benefit_stories import Office, yilian
from clerk import PHONE, WIDE
from network import FIXTURES
from playwright.sync_api import expect
from point_stories import FACTS, HOSPITAL, PARTY
from waiting import eventually

HOME = network.FOLDER / "year"
TERMS = "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担"
PLAN = {
    "参数": [TERMS, "310,100,95%,0.5,2,100%,是,4,30000,85%,15%"],
    "机构": ["医疗机构,系数", f"{HOSPITAL},1.1"],
    "病组": ["病组编码,基准点数,次均费用", "FM19,100,10000"],
}


def workbook(sheets):
    """The least that a spreadsheet program would save."""
    schemas = "http://schemas.openxmlformats.org"
    main, links = (
        f"{schemas}/spreadsheetml/2006/main",
        f"{schemas}/officeDocument/2006/relationships",
    )

    def relations(*targets):
        items = "".join(
            f'<Relationship Id="r{at}" Type="{links}/{kind}" Target="{target}"/>'
            for at, (kind, target) in enumerate(targets)
        )
        return (
            f'<Relationships xmlns="{schemas}/package/2006/relationships">{items}</Relationships>'
        )

    def row(line):
        cells = (f'<c t="inlineStr"><is><t>{cell}</t></is></c>' for cell in line.split(","))
        return f"<row>{''.join(cells)}</row>"

    names = "".join(
        f'<sheet name="{name}" sheetId="{at + 1}" r:id="r{at}"/>' for at, name in enumerate(sheets)
    )
    parts = {
        "[Content_Types].xml": f'<Types xmlns="{schemas}/package/2006/content-types"/>',
        "_rels/.rels": relations(("officeDocument", "xl/workbook.xml")),
        "xl/workbook.xml": f'<workbook xmlns="{main}" xmlns:r="{links}"><sheets>{names}</sheets></workbook>',
        "xl/_rels/workbook.xml.rels": relations(
            *(("worksheet", f"s{at}.xml") for at in range(len(sheets)))
        ),
    }
    for at, lines in enumerate(sheets.values()):
        data = f"<sheetData>{''.join(map(row, lines))}</sheetData>"
        parts[f"xl/s{at}.xml"] = f'<worksheet xmlns="{main}">{data}</worksheet>'
    with zipfile.ZipFile(HOME / "plan.xlsx", "w") as file:
        for name, text in parts.items():
            file.writestr(name, text)
    return HOME / "plan.xlsx"


class Year(Office):
    home = HOME

    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} "
            "--desks insurance,review-1,hospital "
            f"--participants {FIXTURES}/../../genesis/systems.json",
            home=HOME,
        )
        cls.addClassCleanup(yilian, "network stop", home=HOME)
        (HOME / "s.jsonl").write_text(json.dumps({"name": "460100:S1", "facts": FACTS}), "utf-8")
        yilian("network start", f"settlement import {HOME}/s.jsonl", home=HOME)
        super().setUpClass()

    def opens(self, clerk, task):
        link = clerk.front.get_by_role("link", name=clerk.words(task), exact=True)

        def is_there():
            clerk.goes_to("待办|To do")
            clerk.page.locator("main:not([aria-busy]) h1").wait_for()
            return link.count() > 0

        eventually(is_there)
        link.first.click()

    def confirms(self, clerk, name, *texts):
        """The question repeats what the page shows."""
        clerk.presses(name)
        expect(clerk.page.locator("dialog[open]")).to_have_count(1)
        clerk.sees(*texts)
        clerk.inspect(f"year-question-{len(texts)}")
        clerk.front.locator(".main").click()
        expect(clerk.page.locator("dialog")).to_have_count(0)

    def test_a_year_needs_no_command(self):
        handler = self.person("insurance", "zh", WIDE)
        reviewer = self.person("review-1", "zh", WIDE)
        hospital = self.person("hospital", "en", PHONE)
        self.publishes(handler, reviewer)
        self.groups(handler, hospital)
        self.claims(handler, 202509, "一键月结")
        handler.sees("TZ-202509")
        rows = network.ask("review-1", "/v1/months/202509", home=HOME)["rows"]
        total = f"{sum(row['grantedFen'] for row in rows) / 100:.2f}"
        for step, member in (("review", "review-1"), ("approve", "review-2")):
            network.yilian(
                "month", step, "202509", "--total", total, *network.by(member), home=HOME
            )

        handler.page.goto("/month/2025")
        self.shows(handler, "year")
        self.confirms(handler, "计算点值", "DRG方案")
        self.opens(reviewer, "审批")
        reviewer.sees("点值是怎么算的", "18,200.00")
        reviewer.inspect("year-value")
        self.confirms(reviewer, "审批", "204.7159", "÷ 176")

        self.claims(handler, 2025, "年度清算")
        self.opens(hospital, "Answer the statement")
        hospital.presses("Explain each stay")
        hospital.sees("176 × 204.7159")
        hospital.inspect("year-statement")
        self.confirms(hospital, "Confirm", "¥28,230.00 are due for the year")
        self.claims(handler, 2025, "年度清算")
        handler.sees(f"NQ-2025-{PARTY}", "年度清算：办成 1 张", "18,920.00")

    def publishes(self, handler, reviewer):
        handler.goes_to("月结与清算")
        handler.page.goto("/month/2025")
        handler.presses("发布方案")
        self.assertTrue(zipfile.is_zipfile(handler.saves("方案模板")))
        handler.fills(title="DRG方案", region="460100", number="DRG")
        handler.front.locator("[type=file]").set_input_files(workbook(PLAN))
        handler.sees("30000.00", "工作表 病组")
        handler.inspect("year-publish")
        handler.presses("发布")
        self.opens(reviewer, "审批")
        reviewer.sees("FM19", HOSPITAL, "30000")
        self.shows(reviewer, "plan")
        self.person("review-1", "en", PHONE).page.goto("/publication/460100:DRG")
        self.confirms(reviewer, "审批", "FM19", HOSPITAL, "95%")

    def groups(self, handler, hospital):
        (HOME / "stays.csv").write_text("结算ID,病组编码\nS1,FM19", "utf-8")
        handler.page.goto("/month/2025")
        with handler.page.expect_file_chooser() as chooser:
            handler.presses("导入分组或扣款表")
        chooser.value.set_files(HOME / "stays.csv")
        handler.fills(place="460100")
        handler.inspect("year-import")
        handler.presses("上链")
        handler.sees("BZ-202509")
        self.opens(hospital, "Answer the statement")
        hospital.sees("FM19", "460100:S1")
        hospital.inspect("year-groups")
        self.confirms(hospital, "Confirm", "The groups of 1 stay")

    def claims(self, handler, period, button):
        handler.page.goto(f"/month/{period}")
        handler.presses(button)
        handler.fills(place="460100")
        handler.presses("确认")
        expect(handler.page.locator("dialog")).to_have_count(0)
