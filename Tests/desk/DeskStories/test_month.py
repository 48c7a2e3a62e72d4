"""A month of all institutions, a year's gap and the lines of medical aid, on one chain."""

import datetime
import json
import subprocess
import unittest

from world import FIXTURES, PROGRAMS, ROOT, World, by

DUE = int((datetime.date.today() + datetime.timedelta(days=10)).strftime("%Y%m%d"))


def settlement(number, institution, date, pooled=6000, insurance="310", **more):
    facts = {"carePlace": "460100", "enrolmentPlace": "460100", "date": date}
    facts |= {"institution": institution, "institutionName": "示例医院", "insurance": insurance}
    facts |= {"totalFen": pooled + 4000, "pooledFen": pooled, "cashFen": 4000}
    person = {"person": more.pop("person")} if "person" in more else {}
    return {"name": f"460100:{number}", "facts": facts | more} | person


def rows(report):
    def key(row):
        return (row["institution"], row["insurance"], *{row["fund"]} - {"POOLED"})

    return {key(row): row for row in report["rows"]}


class Month(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        participants = ROOT / "genesis/systems.json"
        desks = "insurance,review-1,review-2,treasurer"
        cls.world = World("--participants", participants, "--desks", desks)
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.handler = cls.world.desk("insurance").colleague("counter", "clerk,handler,keeper")
        cls.first, cls.second = (
            cls.world.desk(f"review-{n}").colleague(f"checker-{n}", "clerk,reviewer")
            for n in (1, 2)
        )

    def file(self, name, text):
        path = self.world.folder.with_name(name)
        path.write_text(text)
        return path

    def record(self, kind, *lines):
        self.world.yilian(kind, "import", self.file("a.jsonl", "\n".join(map(json.dumps, lines))))

    def command(self, *arguments):
        return [PROGRAMS / "yilian", *map(str, arguments), "--dir", self.world.folder]

    def failing(self, *arguments):
        done = subprocess.run(self.command(*arguments), capture_output=True, text=True)
        self.assertNotEqual(done.returncode, 0, done.stdout)
        return done

    def approve(self, period):
        self.handler.done(f"/v1/months/{period}/claim", {"place": "460000"})
        self.first.vouch_for_month(f"/v1/months/{period}", "review")
        return self.second.vouch_for_month(f"/v1/months/{period}", "approve")

    def finish(self, number, *account):
        """Takes a batch of one payment through its reviews and the bank."""
        batch = f"460000:{number}"
        self.world.yilian("fund", "accept", batch)
        self.world.review_batch(batch)
        self.world.yilian("fund", "order", batch, *account, "--out", self.file(number, ""))
        self.world.yilian("fund", "report", batch, "--payment", f"{number}-1", "--result", "paid")

    def test_one_request_claims_a_month_and_a_differing_pair_stops_only_its_own_approval(self):
        self.world.yilian("invoice", "import", *FIXTURES.glob("invoices/00[01][31]-blue-*"))
        self.world.yilian("settlement", "import", *FIXTURES.glob("settlements/000[39]-*"))
        self.record(
            "settlement",
            settlement("A1", "H46020000005", 20250920, insurance="390"),
            settlement("A2", "H46020000005", 20250930, 700),
            settlement("A3", "H46020000005", 20251001),
        )
        month, differing = "/v1/months/202509", ("H46020000005", "390")

        one_fund = self.handler.done(f"{month}/claim", {"place": "460000", "fund": "account"})
        self.assertEqual(
            [(row["fund"], row["askedFen"]) for row in one_fund["rows"]], [("ACCOUNT", 2069)]
        )
        made = self.handler.done(f"{month}/claim", {"place": "460000"})

        self.assertEqual(
            {key: (row["status"], row["grantedFen"]) for key, row in rows(made).items()},
            {
                ("H46010000012", "390"): ("ASSESSED", 16109),
                ("H46010000012", "390", "ACCOUNT"): ("ASSESSED", 2069),
                ("H46020000005", "310"): ("ASSESSED", 700),
                differing: ("ASSESSED", 6000),
            },
        )
        self.assertEqual(made["pairs"], {"agree": 1, "differ": 1, "notCompared": 2})
        self.assertEqual(
            [(each["verdict"], each["settlement"]) for each in rows(made)[differing]["findings"]],
            [("DIFFERS", "460000:4600202540855208204489"), ("NOT_COMPARED", "460100:A1")],
        )
        self.assertEqual(self.handler.done(f"{month}/claim", {"place": "460100"})["changed"], 0)
        self.assertEqual(self.handler.refusal(f"{month}/review", {})[0], 403)
        self.assertEqual(self.first.refusal(f"{month}/review", {"totalFen": 1})[0], 422)
        self.assertEqual(self.first.done(f"{month}/review", {"totalFen": 24878})["changed"], 4)
        self.assertEqual(self.first.vouch_for_month(month, "approve")["refused"], 4)

        single = self.command("claim", "approve", rows(made)[differing]["claim"], "--rehearse")
        single += ["--despite-differences", *by("review-2")]
        warned = subprocess.run(single, capture_output=True, text=True)
        self.assertIn("warning: settlement 460000:4600202540855208204489", warned.stderr)
        approved = self.second.vouch_for_month(month, "approve")
        self.assertEqual((approved["changed"], approved["refused"]), (3, 1))
        self.assertIn("1 settlements differ", rows(approved)[differing]["refusal"])
        self.second.vouch_for_month(month, "approve", despiteDifferences=True)
        shown = self.first.done(month)["rows"]
        self.assertEqual({(row["status"], row["unclaimedFen"]) for row in shown}, {("APPROVED", 0)})

    def test_a_treasurer_makes_the_batch_whose_sum_the_month_showed(self):
        self.record("settlement", *(settlement(f"P{n}", f"P{n}", 20210105) for n in (1, 2)))
        month, treasurer = "/v1/months/202101", self.world.desk("treasurer")
        treasurer = treasurer.program("cashier", "clerk,treasurer")
        self.approve(202101)
        for desk in (self.handler, self.first):
            table = "医疗机构,收款人,收款账号\nP1,示例医院,9900000000000302\n"
            desk.done(f"{month}/payees", table.encode())
        shown = [
            (row.get("readyFen"), row.get("payeeLacks")) for row in treasurer.done(month)["rows"]
        ]
        self.assertEqual(shown, [(6000, None), (None, "entry")])

        terms = {"batch": "460000:PB", "bank": "bank", "account": "9900000000000009"}
        self.assertEqual(treasurer.refusal(f"{month}/pay", terms | {"totalFen": 12000})[0], 422)
        self.assertEqual(self.first.refusal(f"{month}/pay", terms | {"totalFen": 6000})[0], 403)
        made = treasurer.done(f"{month}/pay", terms | {"totalFen": 6000})
        self.assertEqual((made["changed"], made["changedFen"]), (1, 6000))
        self.assertEqual(treasurer.done(f"{month}/progress"), {"progress": ""})
        self.assertEqual(self.first.done("/v1/waiting")["steps"], [])

    def test_changed_settlements_renew_an_open_claim_and_follow_an_approved_one(self):
        self.record("settlement", *(settlement(f"B{n}", f"B{n}", 20230105) for n in (1, 2, 3)))
        month = "/v1/months/202301"
        by_hand = ("--institution", "B3", "--insurance", 310, "--period", 202301)
        self.world.yilian("claim", "month", "460100:OWN", *by_hand)
        made = self.handler.done(f"{month}/claim", {"place": "460000"})
        self.assertEqual(rows(made)["B3", "310"]["claim"], "460100:OWN")
        self.record("settlement", settlement("B4", "B1", 20230131, 50))

        reviewed = self.first.vouch_for_month(month, "review")
        self.assertEqual([row["stale"] for row in reviewed["rows"]], [True, False, False])
        self.assertEqual((reviewed["changed"], reviewed["refused"]), (2, 1))
        self.assertEqual(self.first.done(f"{month}/return", {})["changed"], 1)
        self.assertEqual(self.first.refusal(f"{month}/refuse", {})[0], 422)
        self.first.done(f"{month}/refuse", {"institutions": ["B3"], "reason": "暂停拨付"})
        self.assertEqual(self.approve(202301)["changedFen"], 12050)

        self.world.yilian("settlement", "revoke", "460100:B2")
        again = rows(self.handler.done(f"{month}/claim", {"place": "460000"}))
        self.assertFalse(again["B1", "310"]["changed"])
        self.assertEqual(again["B2", "310"]["claim"], "460000:YJ-202301-310-B2-2")
        self.assertEqual(again["B2", "310"]["grantedFen"], -6000)
        self.assertIn("460100:OWN was refused", again["B3", "310"]["refusal"])

    def test_a_killed_run_resumes_and_a_bad_institution_holds_up_no_other(self):
        codes = [f"C{n:03}" for n in range(259)] + ["C" + "9" * 60]
        self.record("settlement", *(settlement(f"C{n}", c, 20220105) for n, c in enumerate(codes)))
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20220201, "askedFen": 1, "basis": "filing/460000:F"}
        self.record(
            "claim", {"name": "460000:YJ-202201-310-C007-1", "person": "X1", "facts": facts}
        )
        claim = ("month", "claim", 202201, "--place", 460000, "--json")
        with subprocess.Popen(self.command(*claim), stderr=subprocess.PIPE, text=True) as run:
            next(line for line in run.stderr if line.startswith("256 of 260 institutions"))
            run.kill()

        report = json.loads(self.failing(*claim).stdout)

        (refused,) = (row for row in report["rows"] if "refusal" in row)
        self.assertEqual(
            (refused["institution"], refused["refusal"][:15]), ("C007", "record.conflict")
        )
        self.assertLessEqual(report["changed"], 4)
        made = [row for row in report["rows"] if row is not refused]
        self.assertEqual({(row["status"], row["claim"][-2:]) for row in made}, {("ASSESSED", "-1")})
        self.assertEqual(len({row["claim"] for row in made}), 259)

    def test_bad_requests_for_a_month_change_nothing(self):
        for path, body, status in [
            ("2025-9/claim", {"place": "460000"}, 400),
            ("202513/claim", {"place": "460000"}, 400),
            ("202509/claim", {}, 400),
            ("202509/claim", {"place": "110000"}, 422),
            ("202509/claim", {"place": "460000", "institutions": []}, 400),
            ("202509/claim", {"place": "460000", "institutions": ["NONE"]}, 422),
        ]:
            self.assertEqual(self.handler.refusal(f"/v1/months/{path}", body)[0], status, path)
        self.assertIn("index key", self.failing("month", "show", 202509, "--as", "bank").stderr)

    def test_a_gap_follows_from_reports_and_claims_and_its_last_share_takes_the_odd_fen(self):
        self.record(
            "settlement", settlement("G1", "G1", 20240105, 100003), settlement("G2", "G2", 20240105)
        )
        self.approve(202401)
        table = "医疗机构,收款人,收款账号\nG1,示例医院,9900000000000301\n".encode()
        for desk in (self.handler, self.first):
            named = desk.done("/v1/months/202401/payees", table)
            self.assertEqual((named["changed"], named["refused"]), (1, 1))
        terms = ("--bank", "bank", "--account", "9900000000000009", "--date", 20250110)
        for _ in range(2):
            left = self.failing("month", "pay", 202401, "460000:GB", *terms)
            self.assertIn("G2-1 has no confirmed payee", left.stdout)
        self.finish("GB", *terms[2:4])
        facts = {"sort": "FUND_REPORT", "recipient": "finance-bureau", "insurance": "310"}
        facts |= {"date": 20250301, "dueDate": DUE}
        facts["lines"] = [
            {"item": "revenue.premium", "fen": 1000},
            {"item": "revenue.subsidy", "fen": 4000},
        ]
        self.record(
            "statement",
            *(
                {"name": f"460000:R{y}", "facts": facts | {"period": y * 100 + 12}}
                for y in (2024, 2025)
            ),
        )
        shares = ("province=50", "city=25", "county=25", "--title", "分担", "--from", 20240101)
        self.assertIn(
            "make 75.00",
            self.failing("publication", "shares", "460000:FD", *shares[:2], *shares[3:]).stderr,
        )
        self.world.yilian("publication", "shares", "460000:FD", *shares)
        gap = {"recipient": "finance-bureau", "insurance": "310", "year": 2024, "dueDate": DUE}
        gap |= {"basis": "accrual", "reports": ["460000:R2024"]}
        shared = gap | {"shares": "460000:FD", "governmentFen": 1000}
        path = "/v1/statement/460000:QK/gap"

        def figures(body, query=""):
            statements = self.handler.done(path + query, body)["statements"]
            return [{line["item"]: line["fen"] for line in each["lines"]} for each in statements]

        self.assertIn("confirmed or upheld", self.handler.ask(path, gap).body["remedy"])
        for year in (2024, 2025):
            self.world.vouch("statement", "confirm", f"460000:R{year}", "finance")
        self.assertIn("no plan in force", self.handler.ask(path, shared).body["remedy"])
        self.world.vouch("publication", "approve", "460000:FD", "review-1")
        for wrong, status in [
            ({"governmentFen": None}, 400),
            ({"governmentFen": 101004}, 422),
            ({"year": 2025}, 422),
            ({"dueDate": 20240101}, 409),
            ({"recipient": "nobody"}, 409),
        ]:
            self.assertEqual(self.handler.refusal(path, shared | wrong)[0], status, wrong)
        cash = {"basis": "cash"}
        later = cash | {"year": 2025, "reports": ["460000:R2025"]}
        self.assertEqual([each["gap"] for each in figures(shared | cash, "?rehearse=true")], [5000])
        self.assertEqual(figures(gap | later, "?rehearse=true")[0]["gap"], -95003)
        for region, fen in [("4601", -95003), ("460100", -95003), ("460200", 5000)]:
            city = gap | later | {"region": region}
            self.assertEqual(figures(city, "?rehearse=true")[0]["gap"], fen, region)
        self.assertEqual(
            figures(shared | {"own": True, "baseFen": 3}, "?rehearse=true")[1]["gap"], 105000
        )
        self.assertEqual(self.handler.refusal("/v1/statement/460000:QK")[0], 404)

        for _ in range(2):
            stated, divided = figures(shared)
            self.assertEqual((stated["expenditure.month"], stated["gap"]), (106003, -101003))
            self.assertEqual(list(divided.values()), [101003, 1000, 50002, 25001, 25000])
        issued = self.handler.done("/v1/statement/460000:QK-FD")["value"]["facts"]
        end = datetime.datetime.strptime(f"{DUE} 23:59:59.999 +0800", "%Y%m%d %H:%M:%S.%f %z")
        self.assertEqual(int(issued["dueMs"]), round(end.timestamp() * 1000))
        self.check_reports()

    def check_reports(self):
        """January 2025 has paid 1,000.03 yuan for Haikou's insured."""
        path, report = "/v1/months/202501/report", "/v1/statement/460100:SZ-202501-310-1"
        for query, outcome in [("?rehearse=true", "REHEARSED"), ("", "ISSUED"), ("", "UNCHANGED")]:
            (month,) = self.handler.done(path + query, {"dueDate": DUE})["insurances"]
            self.assertEqual((month["reportedFen"], month["bankFen"]), (100003, 100003))
            self.assertEqual([each["outcome"] for each in month["statements"]], [outcome] * 2)
        self.assertEqual(self.handler.refusal(path, {"region": "46"})[0], 422)
        self.assertEqual(self.first.done(f"{report}/check", {})["verdict"], "AGREE")
        self.assertEqual(
            self.first.done("/v1/statement/460000:R2024/check", {})["verdict"], "TYPED"
        )
        own = self.handler.ask(f"{report}/confirm", {})
        self.assertEqual(own.body["cause"], "statement.same_person")
        skipped = self.first.done(f"{report}/confirm?rehearse=true", {})["skipped"]
        self.assertEqual(skipped, ["statement.other_figures"])
        self.first.done(f"{report}/confirm", {})
        printed = self.first.ask(f"{report}/layout", {}).body
        text = subprocess.run(["pdftotext", "-", "-"], input=printed, capture_output=True).stdout
        for words in ("收支统计单", "账本计算", "已确认", "支出：月结", "1000.03"):
            self.assertIn(words, text.decode())

    def test_aided_persons_are_compared_with_the_line_of_their_own_identity(self):
        entries = [("P1", "低保"), ("P2", "低保"), ("P3", "特困"), ("P4", "孤儿"), ("P5", "低保")]
        entries += [("P6", "低保"), ("P6", "特困")]
        lines = [f"{p},460100,2020-01-01,救助身份,{p}-{n},{s}" for n, (p, s) in enumerate(entries)]
        table = "\n".join(["身份证号,统筹区,开始日期,登记类别,登记编号,范围", *lines])
        self.world.yilian("account", "import", self.file("aid.csv", table))
        self.world.yilian(
            "publication",
            "publish",
            "460000:JZ",
            "--sort",
            "policy",
            "--title",
            "预警线",
            "--from",
            20200101,
        )
        for identity, yuan in {"低保": 30, "特困": 10}.items():
            self.world.yilian(
                "publication",
                "threshold",
                "460000:JZ",
                identity,
                "--from",
                20200101,
                "--most",
                yuan,
            )
        self.world.vouch("publication", "approve", "460000:JZ", "review-1")
        own = [
            ("P1", 3000),
            ("P1", 1),
            ("P2", 3000),
            ("P2", 900),
            ("P3", 2000),
            ("P4", 1),
            ("P5", 0),
        ]
        self.record(
            "settlement",
            *(
                settlement(f"D{n}", "D", 20200301, person=p, selfPaidFen=fen)
                for n, (p, fen) in enumerate(own)
            ),
            settlement("D9", "D", 20191231, person="P2", selfPaidFen=4000),
        )
        self.world.yilian("settlement", "revoke", "460100:D3")
        asked = {"year": 2020, "thresholds": "460000:JZ"}

        report = self.handler.done("/v1/aid", asked)

        self.assertEqual((report["over"], report["within"], report["notCompared"]), (2, 1, 3))
        listed = [(each["number"][:2], each["overFen"]) for each in report["persons"]]
        self.assertEqual(listed[:2], [("P3", 1000), ("P1", 1)])
        reasons = {each["number"][:2]: each["reason"] for each in report["persons"][2:]}
        for person, reason in {
            "P4": "no threshold",
            "P5": "个人自付",
            "P6": "none is chosen",
        }.items():
            self.assertIn(reason, reasons[person])
        (paid,) = self.handler.done("/v1/aid", asked | {"persons": ["P5"], "measure": "paid"})[
            "persons"
        ]
        self.assertEqual((paid["verdict"], paid["overFen"]), ("OVER", 1000))
        self.assertEqual(self.first.refusal("/v1/aid", asked)[0], 403)
        listed = asked | {"recipient": "civil-affairs", "dueDate": DUE}
        self.assertEqual(self.handler.done("/v1/aid/460000:MD", listed)["over"], 2)
        reviewer = self.world.desk("review-1").colleague("releaser", "clerk,reviewer,keeper")
        people = self.handler, reviewer, self.handler
        stages = [person.done("/v1/aid/460000:MD", listed)["list"] for person in people]
        self.assertEqual(stages, ["ISSUED", "RELEASED", "SHARED"])
        self.assertEqual(self.first.done("/v1/statement/460000:MD/check", {})["verdict"], "AGREE")
        self.assertIn(
            "P3", self.world.yilian("statement", "show", "460000:MD", "--as", "civil-affairs")
        )

    def test_an_archive_is_handed_over_only_after_its_files_have_passed_the_check(self):
        archivist = self.world.desk("insurance").colleague("archives", "clerk,archivist,keeper")
        package = FIXTURES / "files/archive-package.xml"
        with self.assertRaisesRegex(AssertionError, "1 faults"):
            self.world.yilian(
                "archive", "import", self.file("p.xml", package.read_text()), "--place", 460000
            )
        path = "/v1/archive/460000:X097-2026-D30-12"
        passed = {"check": dict.fromkeys(["authentic", "complete", "usable", "secure"], True)}
        (warning,) = archivist.done(f"{path}/check", passed)["warnings"]
        self.assertIn("settlement-voucher.json", warning["text"])
        facts = {"sort": "HAND_OVER", "recipient": "hospital", "insurance": "390", "period": 202603}
        facts |= {
            "date": 20260301,
            "dueDate": DUE,
            "lines": [{"item": "X097-2026-D30-12", "count": 1}],
        }
        self.record("statement", {"name": "460000:YJ", "facts": facts})
        self.world.vouch("statement", "confirm", "460000:YJ", "hospital")
        terms = {"owner": "hospital", "statement": "460000:YJ"}
        refused = archivist.ask(f"{path}/transfer", terms)
        self.assertEqual(refused.body["cause"], "archive.check_failed")
        self.world.yilian("archive", "import", package, "--place", 460000, "--update")
        self.assertNotIn("warnings", archivist.done(f"{path}/check", passed))
        archivist.done(f"{path}/transfer", terms)
        self.assertEqual(archivist.done(path)["value"]["custodian"], "hospital")
