"""Exports and reports as a spreadsheet opens them: openpyxl reads the workbooks."""

import csv
import datetime
import io
import json
import re
import subprocess
import unittest

import openpyxl

from waiting import eventually
from world import FIXTURES, PROGRAMS, ROOT, World

SETTLEMENT = "4600202540855208204489"
CHINESE = "format=xlsx&lang=zh&amounts=yuan"


def records(sheet):
    heads, *rows = sheet.values
    return [dict(zip(heads, row, strict=True)) for row in rows]


class Exports(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        participants = ROOT / "genesis/province.json"
        cls.world = World("--participants", participants, "--desks", "insurance")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.world.yilian("invoice", "import", FIXTURES / "invoices")
        cls.desk = cls.world.desk("insurance")
        cls.count = len(list(FIXTURES.glob("invoices/*.xml")))
        eventually(lambda: len(cls.desk.done("/v1/invoice?limit=1000")["records"]) == cls.count)

    def sheet(self, query, desk=None):
        answer = (desk or self.desk).ask(f"/v1/exports/{query}")
        self.assertEqual(answer.status, 200, answer.body)
        self.assertIn("spreadsheetml.sheet", answer.headers["content-type"])
        return openpyxl.load_workbook(io.BytesIO(answer.body)).active

    def test_a_workbook_has_the_rows_of_the_csv_and_keeps_zeros_and_long_numbers(self):
        text = self.desk.done("/v1/exports/invoice").decode("utf-8-sig")
        lines = list(csv.DictReader(io.StringIO(text)))
        rows = records(self.sheet("invoice?format=xlsx"))
        self.assertEqual(len(rows), self.count)
        for line, row in zip(lines, rows, strict=True):
            self.assertEqual(list(line), list(row))
            for name, cell in line.items():
                if name.endswith("Date") and cell not in ("", "0"):
                    self.assertEqual(row[name].strftime("%Y%m%d"), cell)
                elif name.endswith("Fen") and cell:
                    self.assertEqual(row[name], int(cell))
                else:
                    self.assertEqual(row[name], None if cell in ("", "0") else cell)
        self.assertIn("0719279514", [row["number"] for row in rows])
        self.assertIn(SETTLEMENT, [row["settledId"] for row in rows])

    def test_chinese_and_yuan_are_chosen_apart(self):
        query = "invoice?code=46060225&number=7766385917"
        (row,) = records(self.sheet(f"{query}&{CHINESE}"))
        self.assertEqual(
            (row["票据号码"], row["状态"], row["金额（元）"]),
            ("7766385917", "已上链", 292.9),
        )
        self.assertEqual(row["医保结算：统筹基金支付金额（元）"], 161.09)
        (row,) = records(self.sheet(f"{query}&format=xlsx&lang=zh"))
        self.assertEqual(row["金额（分）"], 29290)
        (row,) = records(self.sheet(f"{query}&format=xlsx&amounts=yuan"))
        self.assertEqual((row["status"], row["amountYuan"]), ("RECORDED", 292.9))

    def test_posted_amounts_words_and_a_total_row_are_there_only_on_request(self):
        key = "46060225:7766385917"
        self.desk.done(f"/v1/invoice/{key}/post", {"amountFen": 10000, "postingId": "V1"})
        *rows, total = records(self.sheet(f"invoice?{CHINESE}&columns=all&lastRow=total"))
        (row,) = (row for row in rows if row["记录编号"] == key)
        self.assertEqual((row["已入账（元）"], row["还可报销（元）"]), (100, 31.81))
        self.assertEqual({row["还可报销（元）"] for row in rows if row["状态"] == "已冲红"}, {0})
        self.assertEqual((total["记录编号"], total["已入账（元）"]), (f"合计 {self.count} 件", 100))
        self.assertAlmostEqual(total["金额（元）"], sum(row["金额（元）"] for row in rows))
        self.assertIn(b'"10000","3181"', self.desk.done("/v1/exports/invoice?columns=all"))
        self.assertNotIn(b"postedFen", self.desk.done("/v1/exports/invoice"))

        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "askedFen": 100, "basis": "filing/460000:F1"}
        claim = {"name": "460000:C1", "person": "X1", "facts": facts}
        self.desk.done("/v1/claim?name=a.jsonl", claim)
        eventually(lambda: self.desk.done("/v1/claim")["records"])
        (plain,) = records(self.sheet(f"claim?{CHINESE}"))
        (row,) = records(self.sheet(f"claim?{CHINESE}&columns=all&codes=words"))
        self.assertEqual(row, plain | {"险种": "职工基本医疗保险", "终审支付（元）": None})
        self.assertEqual(plain["险种"], "310")

    def test_every_kind_has_its_own_chinese_heading_for_each_column(self):
        desk = self.desk.program("everything", "clerk,keeper")
        paths = [path for path in desk.done("/v1/openapi.json")["paths"] if "/exports/" in path]
        self.assertGreater(len(paths), 8)
        for path in paths:
            query = f"{path.split('/')[-1]}?{CHINESE}&columns=all"
            heads = next(self.sheet(query, desk).values)
            self.assertEqual(len(heads), len(set(heads)), heads)
            for head in heads:
                self.assertRegex(head or "", r"^[一-鿿]+(：[一-鿿]+(ID)?)?(（.+）)?$", heads)

    def test_a_workbook_is_paged_as_the_csv_is(self):
        cursor = self.desk.ask("/v1/exports/invoice?limit=2&format=xlsx").headers["yilian-cursor"]
        rest = records(self.sheet(f"invoice?format=xlsx&cursor={cursor}"))
        self.assertEqual(rest, records(self.sheet("invoice?format=xlsx"))[2:])

    def test_a_members_text_is_no_formula_and_turns_no_figures(self):
        facts = {"sort": "POLICY", "title": "=1+1\u202e0001", "fromDate": 20250101}
        self.desk.done("/v1/publication?name=a.jsonl", {"name": "460000:X1", "facts": facts})
        eventually(lambda: self.desk.done("/v1/publication")["records"])
        sheet = self.sheet(f"publication?{CHINESE}")
        (row,) = records(sheet)
        self.assertEqual((row["标题"], row["类别"]), (r"=1+1\u{202E}0001", "待遇政策"))
        self.assertEqual((row["生效日期"], row["失效日期"]), (datetime.datetime(2025, 1, 1), None))
        self.assertNotIn("f", [cell.data_type for cell in sheet[2]])

    def test_a_form_that_does_not_exist_is_refused_by_name(self):
        for query in [
            "format=xls",
            "lang=fr&format=xlsx",
            "lang=zh",
            "lastRow=total",
            "codes=words",
            "amounts=yuan&format=csv",
        ]:
            answer = self.desk.ask(f"/v1/exports/invoice?{query}")
            named = f"{answer.body['field']}={answer.body['value']}"
            self.assertEqual((answer.status, named), (400, query.split("&")[0]))

    def test_an_audit_report_has_a_sheet_for_each_table(self):
        export, report = self.world.folder / "a.audit", self.world.folder / "a.xlsx"
        options = [
            "--from",
            "2020-01-01",
            "--purpose",
            "=007",
            "--out",
            export,
            "--report",
            report,
        ]
        view = json.loads(self.world.yilian("audit", "export", *options, "--json"))
        book = openpyxl.load_workbook(report)
        self.assertEqual(
            book.sheetnames,
            ["Audit report", "1 Entries by member", "2 Records by kind", "3 Time line"],
        )
        overview = list(book.worksheets[0].values)
        self.assertIn((None, "purpose", "=007"), overview)
        self.assertIn(view["export"], overview[-1][0])
        self.assertEqual(
            [row["ASSET"] for row in records(book["3 Time line"])],
            [entry.get("asset") for entry in view["entries"]],
        )
        kinds = {row["KIND"]: row["changed"] for row in records(book["2 Records by kind"])}
        self.assertEqual(kinds["invoice"], self.count)
        self.assertEqual(report.stat().st_mode & 0o777, 0o600)

    def test_a_compliance_report_has_its_figures_as_numbers(self):
        report = self.world.folder / "compliance.XLSX"
        command = [
            PROGRAMS / "yilian",
            "compliance",
            "report",
            "--dir",
            self.world.folder,
        ]
        subprocess.run([*command, "--report", report], capture_output=True, check=False)
        algorithms = records(openpyxl.load_workbook(report)["1 Algorithms"])
        self.assertIn(256, [row["BITS"] for row in algorithms])

    def test_refused_files_are_listed_in_a_workbook_in_the_users_language(self):
        file, report = (
            self.world.folder / "0012.xml",
            self.world.folder / "refused.xlsx",
        )
        invoice = next(FIXTURES.glob("invoices/0011-*.xml")).read_text()
        file.write_text(re.sub(r"(<TotalAmount>)[^<]*", r"\g<1>00.0.1", invoice))
        command = [
            PROGRAMS / "yilian",
            "invoice",
            "import",
            file,
            "--dir",
            self.world.folder,
        ]
        done = subprocess.run(
            [*command, "--report", report, "--lang", "zh"],
            capture_output=True,
            check=False,
        )
        self.assertEqual(done.returncode, 1, done.stderr)
        (row,) = records(openpyxl.load_workbook(report)["被拒文件"])
        self.assertEqual((row["文件"], row["值"]), (str(file), "00.0.1"))

    def test_the_steps_of_a_load_test_are_numbers(self):
        report = self.world.folder / "ladder.xlsx"
        options = ["--singles", 50, "--limit-ms", 600_000, "--report", report]
        self.world.yilian("bench", "--ladder", *options)
        steps = records(openpyxl.load_workbook(report)["1 Time behaviour"])
        self.assertEqual([step["USERS"] for step in steps], [5, 10, 15, 20, 30, 40, 50])
        self.assertTrue(all(0 < step["MEAN"] <= step["LONGEST"] for step in steps), steps)
