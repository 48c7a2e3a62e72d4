"""A clerk fills in a template with a spreadsheet, and gives it to the desk."""

import datetime
import io
import unittest
from urllib.parse import urlencode

import openpyxl

from world import FIXTURES, ROOT, World

PERSON = "990101198001010110"


def saved(workbook):
    file = io.BytesIO()
    workbook.save(file)
    return file.getvalue()


class Tables(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World("--participants", ROOT / "genesis/fund.json", "--desks", "insurance")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.desk = cls.world.desk("insurance")

    def filled(self, kind, *rows):
        workbook = openpyxl.load_workbook(io.BytesIO(self.desk.done(f"/v1/templates/{kind}")))
        sheet = workbook.worksheets[0]
        headings = [cell.value for cell in sheet[1]]
        for row in rows:
            self.assertLessEqual(set(row), set(headings))
            sheet.append([row.get(heading) for heading in headings])
        return saved(workbook)

    def test_the_template_of_a_policy_offers_choices_under_its_headings(self):
        rows = openpyxl.load_workbook(io.BytesIO(self.desk.done("/v1/templates/policy"))).active
        choices = {
            rows.cell(1, min(one.min_col for one in rule.sqref.ranges)).value: rule.formula1.strip(
                '"'
            ).split(",")
            for rule in rows.data_validations.dataValidation
            if rule.type == "list"
        }
        self.assertEqual(choices["基金"], ["统筹", "大额", "大病", "救助", "倾斜救助"])
        self.assertEqual(choices["累计方式"], ["每次", "年度", "年度分段"])

    def claim(self, number):
        return {
            "受理单号": number,
            "身份证号": PERSON,
            "业务类别": "生育津贴",
            "险种": 310,
            "申请日期": datetime.date(2025, 10, 9),
            "申请金额": 170.97,
            "依据": "filing/460000:F1",
        }

    def test_claims_are_recorded_and_a_shortened_number_is_refused_with_its_cell(self):
        file = self.filled("claim", self.claim("T1"), self.claim("T2") | {"身份证号": int(PERSON)})
        answer = self.desk.ask("/v1/claim?place=460000", file)
        self.assertEqual(answer.status, 422, answer.body)
        rows = {row["outcome"]: row for row in answer.body["records"]}
        self.assertEqual(rows["recorded"]["key"], "460000:T1")
        self.assertEqual(rows["refused"]["fault"]["field"], "cell 申报!C3, 身份证号")
        self.assertIn("columns read: 受理单号", " ".join(answer.body["records"][0]["notes"]))
        self.assertIn("170.97", self.world.yilian("claim", "show", "460000:T1"))

    def test_a_request_has_a_bounded_number_of_rows(self):
        file = self.filled("claim", *(self.claim(f"460000:M{n}") for n in range(1025)))
        answer = self.desk.ask("/v1/claim", file)
        self.assertEqual([row["outcome"] for row in answer.body["records"]], ["refused"])
        self.assertIn("1025 rows", answer.body["remedy"])

    def test_an_enrolment_is_recorded_once(self):
        row = {"身份证号": PERSON, "统筹区": 460100, "险种": "居民医保", "开始日期": "2025年1月1日"}
        file = self.filled("account", row)
        outcomes = [self.desk.done("/v1/account", file)["records"][0]["outcome"] for _ in "ab"]
        self.assertEqual(outcomes, ["recorded", "known"])

    def test_a_catalogue_says_what_it_read_and_assumed(self):
        publish = "publication publish 460000:YP --sort catalogue --title 目录 --from 20250101"
        self.world.yilian(*publish.split())
        file = (FIXTURES / "tables/drug-list.xlsx").read_bytes()
        items = "/v1/publication/460000:YP/items"
        self.assertEqual(self.desk.ask(items, file).body["cause"], "table.no_share")
        answer = self.desk.done(f"{items}?classBPercent=0", file)
        self.assertEqual(answer["entries"], 2)
        self.assertIn("2025版甲乙类 → 收费项目等级", answer["notes"][0])
        self.assertIn("state no share", answer["notes"][-1])
        shown = self.desk.done("/v1/tables/catalogue?classBPercent=0", file)["notes"]
        self.assertEqual([f"body: {note}" for note in shown], answer["notes"])
        self.world.vouch("publication", "approve", "460000:YP", "review-1")
        self.assertEqual(len(self.desk.done("/v1/publication/460000:YP/rows")["rows"]), 2)

    def test_a_long_catalogue_makes_its_publication_and_is_shown_in_part(self):
        file = "\n".join(["目录编码,名称,收费项目等级", *(f"X{n:05},药,甲" for n in range(4200))])
        path = "/v1/publication/460000:ML"
        self.desk.done(f"{path}/items?title=ML&sort=catalogue&fromDate=20250101", file.encode())
        self.world.vouch("publication", "approve", "460000:ML", "review-1")
        self.assertEqual(len(self.desk.done(f"{path}/rows")["rows"]), 200)
        self.assertEqual(self.desk.done(f"{path}/rows?code=X00000")["rows"][0]["code"], "X00000")

    def test_a_table_is_shown_and_then_recorded_as_the_clerk_chooses(self):
        workbook = openpyxl.load_workbook(FIXTURES / "tables/offices/claims-hidden-row.xlsx")
        workbook.active["F1"] = "应发数"
        file = saved(workbook)
        shown = self.desk.done("/v1/tables/claim", file)
        self.assertEqual((shown["fault"]["code"], shown["count"]), ("table.hidden_cells", 4))
        self.assertEqual(self.desk.ask("/v1/claim", file).status, 422)
        answer = self.desk.ask("/v1/claim?cells=visible", file)
        self.assertIn("F 应发数", answer.body["value"])
        query = urlencode({"cells": "visible", "column": "申请金额=F"})
        self.assertNotIn("fault", self.desk.done(f"/v1/tables/claim?{query}", file))
        records = self.desk.done(f"/v1/claim?{query}", file)["records"]
        self.assertEqual(
            [(row["key"], row["outcome"]) for row in records],
            [(f"460000:C-{number}", "recorded") for number in (1, 3, 4)],
        )
