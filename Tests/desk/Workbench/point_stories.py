"""The month's and the claim's pages explain each stay, and the month's page clears a year."""

import json

import network
from benefit_stories import Office, yilian
from clerk import PHONE, WIDE
from network import FIXTURES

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
