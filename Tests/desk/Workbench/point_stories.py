"""The month's and the claim's pages explain each stay, and the month's page clears a year."""

import json
import re

import network
from benefit_stories import PERSON, Office, yilian
from clerk import PHONE, WIDE
from network import FIXTURES
from waiting import eventually

HOME, HOSPITAL = network.FOLDER / "points", "H46010000012"
PARTY = f"310-{HOSPITAL}-1"
FACTS = {
    "carePlace": "460100",
    "enrolmentPlace": "460100",
    "date": 20250910,
    "institution": HOSPITAL,
    "institutionName": "示例医院",
    "insurance": "310",
    "totalFen": 2_600_000,
    "pooledFen": 1_820_000,
    "cashFen": 780_000,
}
FILES = {
    "terms.csv": "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位\n310,100,95%,0.5,2,100%,是,4",
    "hospitals.csv": f"医疗机构,系数\n{HOSPITAL},1.1",
    "groups.csv": "病组编码,基准点数,次均费用\nFM19,100,10000",
    "s.jsonl": json.dumps({"name": "460100:S1", "facts": FACTS}),
    "stays.csv": "结算ID,病组编码,病例系数\nS1,FM19,1.05",
}


class Points(Office):
    home = HOME

    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} --desks insurance,review-1 "
            f"--participants {FIXTURES}/../../genesis/systems.json",
            home=HOME,
        )
        cls.addClassCleanup(yilian, "network stop", home=HOME)
        for name, text in FILES.items():
            (HOME / name).write_text(text, "utf-8")
        sheets = " ".join(f"--file {HOME / name}" for name in list(FILES)[:3])
        yilian(
            "network start",
            f"publication publish 460100:DRG --sort plan --title 方案 --from 20250101 {sheets}",
            home=HOME,
        )
        network.vouch("publication", "approve", "460100:DRG", "review-1", HOME)
        yilian(
            f"settlement import {HOME}/s.jsonl",
            f"statement import {HOME}/stays.csv --place 460100",
            home=HOME,
        )
        network.vouch("statement", "confirm", f"460100:BZ-202509-{PARTY}", "hospital", HOME)
        super().setUpClass()

    def claims(self, handler, period, button):
        handler.page.goto(f"/month/{period}")
        handler.presses(button)
        handler.fills(place="460100")
        handler.presses("确认")

    def test_pages_explain_a_stay_and_clear_its_year(self):
        handler = self.person("insurance", "zh", WIDE)
        self.claims(handler, 202509, "一键月结")
        handler.sees("TZ-202509", "按点数和稽核调整")
        handler.presses("逐例明细")
        handler.sees("184.8 × 100", "病例系数 1.05", "10,680.00")
        handler.inspect("month-stays")

        reviewer = self.person("review-1", "en", PHONE)
        reviewer.page.goto(f"/claim/460100:TZ-202509-{PARTY}")
        reviewer.presses("Explain each stay")
        reviewer.sees("High costs: 100 × 1.1 + ", "Case factor 1.05")
        reviewer.inspect("claim-stays")

        rows = network.ask("review-1", "/v1/months/202509", home=HOME)["rows"]
        total = f"{sum(row['grantedFen'] for row in rows) / 100:.2f}"
        for step, member in (("review", "review-1"), ("approve", "review-2")):
            network.yilian(
                "month", step, "202509", "--total", total, *network.by(member), home=HOME
            )
        self.claims(handler, 2025, "年度清算")
        handler.sees(f"NQ-2025-{PARTY}", "10680.00")
        handler.inspect("year")

    def settles_far_below_its_points(self, month, *further):
        """A stay of 1,000 yuan gets 100 points. Further settlements are one person's twins."""
        facts = FACTS | {"date": month * 100 + 10, "totalFen": 100_000}
        facts |= {"pooledFen": 70_000, "cashFen": 30_000}
        lines = [{"name": f"460100:S{month}", "facts": facts}]
        lines += [{"name": name, "person": PERSON, "facts": facts} for name in further]
        (HOME / "s.jsonl").write_text("\n".join(map(json.dumps, lines)), "utf-8")
        (HOME / "stays.csv").write_text(f"结算ID,病组编码,核定点数\nS{month},FM19,100", "utf-8")
        yilian(
            f"settlement import {HOME}/s.jsonl",
            f"statement import {HOME}/stays.csv --place 460100",
            home=HOME,
        )
        network.vouch("statement", "confirm", f"460100:BZ-{month}-{PARTY}", "hospital", HOME)

    def statuses(self, month):
        rows = network.ask("review-1", f"/v1/months/{month}", home=HOME)["rows"]
        return [row["status"] for row in rows]

    def reviews(self, month):
        for sort in ("YJ", "TZ"):
            network.vouch("claim", "review", f"460100:{sort}-{month}-{PARTY}", "review-2", HOME)

    def overrides(self, reviewer):
        reviewer.front.get_by_label(
            reviewer.words("已知有差异，仍然通过|Approve despite differences")
        ).check()
        reviewer.fills(institutions=HOSPITAL, reason="特例单议")
        reviewer.inspect("override-by-name")
        with reviewer.page.expect_response(re.compile("/(approve|decide)$")) as answer:
            reviewer.presses("确认|Confirm")
        self.assertEqual(answer.value.status, 200)

    def test_reasons_answer_twins_and_objections_to_an_institution(self):
        self.settles_far_below_its_points(202510, "460100:T1", "460100:T2")
        handler = self.person("insurance", "zh", PHONE)
        self.claims(handler, 202510, "一键月结")
        handler.sees("460100:T1 + 460100:T2")
        handler.presses("一键月结")
        handler.fills(**{"place": "460100", "460100:T2": "上午下午各一次"})
        handler.inspect("month-twins")
        with handler.page.expect_response("**/claim"):
            handler.presses("确认")
        self.reviews(202510)

        reviewer = self.person("review-1", "en", WIDE)
        reviewer.page.goto("/month/202510")
        reviewer.front.get_by_role("button", name="Approve").first.click()
        reviewer.presses("Confirm")
        reviewer.sees("over five times its bill", "上午下午各一次")
        reviewer.front.get_by_role("button", name="Approve").first.click()
        self.overrides(reviewer)
        self.assertEqual(self.statuses(202510), ["APPROVED", "APPROVED"])

        self.settles_far_below_its_points(202511)
        yilian("month claim 202511 --place 460100", home=HOME)
        self.reviews(202511)
        network.vouch("claim", "approve", f"460100:YJ-202511-{PARTY}", "review-1", HOME)
        reviewer = self.person("review-1", "zh", PHONE)
        reviewer.page.goto(f"/claim/460100:TZ-202511-{PARTY}")
        reviewer.presses("终审通过")
        reviewer.presses("确认")
        reviewer.sees("460100:S202511 应付 9700.00 元")
        reviewer.was_answered(422)
        self.overrides(reviewer)
        # The page has decided, and a flow completes the approval.
        eventually(lambda: self.statuses(202511) == ["APPROVED", "APPROVED"])
