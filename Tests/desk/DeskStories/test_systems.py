"""Business systems at the desk: charges, archives, fee details, lists and styles."""

import base64
import io
import json
import subprocess
import unittest
import zipfile

from world import FIXTURES, PROGRAMS, ROOT, World, by, run

ASSESS = "/v1/publication/460000:YP/assess"
PARTS = ["overLimitFen", "firstSelfPaidFen", "uncoveredFen", "eligibleFen"]
PURPOSE = {"purpose": "核对"}


def setUpModule():
    global world, desk
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "insurance")
    unittest.addModuleCleanup(world.end)
    world.start()
    desk = world.desk("insurance")


def approve(publication):
    world.vouch("publication", "approve", publication, "review-1")


def fixture(name):
    return json.loads((FIXTURES / name).read_text("utf-8"))


def encoded(value):
    return json.dumps(value, ensure_ascii=False).encode()


def saved(name, content):
    path = world.folder.with_name(name)
    path.write_bytes(content)
    return path


def opened(record):
    return desk.done(f"/v1/{record}/open", PURPOSE)["files"]


def by_key(fields):
    return {field["key"]: field["value"] for field in fields}


def printed(pdf):
    """The text of a layout file, without white space."""
    text = subprocess.check_output(["pdftotext", "-", "-"], input=pdf).decode()
    return "".join(text.split())


def layout(record):
    return printed(desk.done(f"/v1/{record}/layout", PURPOSE))


def refused(path, body):
    answer = desk.ask(path, body)
    assert answer.status == 422, answer
    return " ".join(answer.body[part] for part in ("code", "field", "value", "remedy"))


class Charges(unittest.TestCase):
    """A hospital's system asks what is paid of its charges, before any invoice exists."""

    @classmethod
    def setUpClass(cls):
        tiers = {"tiers": [{"ratioBp": 8000}]}
        benefit = {"code": "310", "term": {"fromDate": 20250101, "benefit": tiers}}
        mapping = {"code": "H1", "term": {"fromDate": 20250101, "mapping": {"code": "B1"}}}
        for name, sort, file, text in [
            (
                "YP",
                "catalogue",
                "a.csv",
                "目录编码,名称,甲乙类,自付比例,限价\nA1,甲药,甲,,\nB1,乙药,乙,10%,20\n",
            ),
            ("DY", "policy", "a.jsonl", json.dumps(benefit)),
            ("DZ", "catalogue", "a.jsonl", json.dumps(mapping)),
        ]:
            options = ["--sort", sort, "--title", name, "--from", 20250101]
            world.yilian("publication", "publish", f"460000:{name}", *options)
            path = world.folder.with_name(file)
            path.write_text(text, "utf-8")
            world.yilian("publication", "items", f"460000:{name}", path)
            approve(f"460000:{name}")

    def test_own_codes_are_classified_and_the_policy_is_applied(self):
        charges = [
            {"code": "A1", "amountFen": 5000, "quantity": 1},
            {"code": "H1", "amountFen": 6000, "quantity": "2.5"},
            {"code": "X9", "amountFen": 700, "quantity": 1},
        ]
        body = {"date": 20251010, "charges": charges, "codes": "460000:DZ"}
        answer = desk.done(ASSESS, body | {"policy": "460000:DY/310"})
        lines = [(line["code"], line["grade"], line["listed"]) for line in answer["charges"]]
        self.assertEqual(lines, [("A1", "A", True), ("B1", "B", True), ("X9", "NONE", False)])
        self.assertEqual([answer[part] for part in PARTS], [1000, 500, 700, 9500])
        self.assertEqual(answer["paidFen"], 7600)
        self.assertNotIn("paidFen", desk.done(ASSESS, body))

    def test_nothing_is_assumed(self):
        charge = {"code": "B1", "amountFen": 6000, "quantity": 1}
        body = {"date": 20251010, "charges": [charge]}
        for change, field in [
            ({"date": 20251310}, "date"),
            ({"charges": []}, "charges"),
            ({"charges": [charge | {"quantity": None}]}, "charges[0].quantity"),
            ({"charges": [charge, charge | {"amountFen": 2**62}]}, "charges[1].amountFen"),
            ({"charges": [charge | {"yuan": 1}]}, "charges[0].yuan"),
        ]:
            answer = desk.ask(ASSESS, body | change)
            self.assertEqual((answer.status, answer.body["field"]), (400, field))
        for change in {"policy": "460000:DY/390"}, {"codes": "460000:DY"}, {"date": 20200101}:
            self.assertEqual(desk.ask(ASSESS, body | change).status, 422, change)
        self.assertNotEqual(desk.ask(ASSESS.replace("YP", "XX"), body).status, 200)


class Archives(unittest.TestCase):
    FACTS = {"category": "CONTRIBUTION", "date": 20260331, "institution": "海口市医疗保障局"}
    LINES = "/v1/archive?name=a.jsonl"

    def line(self, number, **rest):
        return encoded({"name": f"460100:{number}", "facts": self.FACTS} | rest)

    def test_each_of_the_four_forms_is_filed_opened_and_printed_with_its_labels(self):
        for category, words in [
            ("insured", ["参保人基础信息", "参保状态", "职工基本医疗保险", "2015-03-01"]),
            ("contribution", ["缴费记录", "缴费基数", "2026-02", "5000.10"]),
            ("transfer", ["社保转移记录", "转入地", "三亚市", "2310.55"]),
            ("change", ["参保信息变更", "变更后", "退休"]),
        ]:
            file = (FIXTURES / f"archives/{category}.json").read_bytes()
            [row] = desk.done("/v1/archive", file)["records"]
            record = f"archive/{row['key']}"
            self.assertEqual((row["outcome"], row["notes"]), ("recorded", []))
            facts = desk.done(f"/v1/{record}")["value"]["facts"]
            self.assertEqual(facts["category"], category.upper())
            [content] = opened(record)
            self.assertEqual(base64.b64decode(content["content"]), file)
            self.assertEqual(content["type"], "json")
            self.assertEqual(by_key(by_key(content["fields"])["person"])["name"], "虚构人甲")
            text = layout(record)
            self.assertEqual([word for word in words + ["虚构人甲"] if word not in text], [])
            self.assertNotIn("/1/", text)
        self.assertIn("4 already", world.yilian("archive", "import", FIXTURES / "archives"))
        account = desk.done("/v1/persons", {"person": "990101198001010110"})["account"]
        self.assertEqual(desk.done(f"/v1/account/{account}")["value"]["facts"]["insurance"], "310")
        self.assertEqual(by_key(opened(f"account/{account}")[0]["fields"])["name"], "虚构人甲")

    def test_a_line_carries_its_content_byte_for_byte_and_keeps_further_fields(self):
        content = (
            '{"缴费记录": [{"年月": "2026年1月", "基数": 5000.10, "备注": "补缴,}\\""}]}'.encode()
        )
        line = self.line("L-1")[:-1] + b', "content": ' + content + b"}"
        [row] = desk.done(self.LINES, line)["records"]
        self.assertIn("备注", row["notes"][-1])
        self.assertEqual(base64.b64decode(opened("archive/460100:L-1")[0]["content"]), content)
        self.assertIn("补缴", layout("archive/460100:L-1"))
        self.assertEqual(desk.done("/v1/archive", line)["records"][0]["outcome"], "known")
        [row] = desk.done(self.LINES, self.line("L-2"))["records"]
        self.assertIn("has no content", row["notes"][0])

    def test_the_files_of_a_line_come_in_its_zip_archive_and_from_nowhere_else(self):
        content, packed = encoded(fixture("archives/contribution.json")), io.BytesIO()
        with zipfile.ZipFile(packed, "w") as package:
            package.writestr("in/a.jsonl", self.line("Z-1", files=["./data/1.json"]))
            package.writestr("in/data/1.json", content)
        [row] = desk.done("/v1/archive", packed.getvalue())["records"]
        self.assertEqual(base64.b64decode(opened(f"archive/{row['key']}")[0]["content"]), content)
        self.assertIn(
            "1 already", world.yilian("archive", "import", saved("a.zip", packed.getvalue()))
        )
        line = self.line("Z-2", files=[str(saved("beside.json", content))])
        self.assertIn("in one ZIP archive", refused(self.LINES, line))

    def test_a_refusal_names_the_field_or_the_way(self):
        whole = fixture("archives/contribution.json") | {"档号": "JF-9"}
        entry = whole["缴费记录"][0]
        for query, file, words in [
            ("", {"a": 1}, "contributions (缴费记录)"),
            ("?category=change", {"a": 1}, "a list: changes (参保信息变更)"),
            ("?category=contribution", {"缴费记录": [entry]}, "档号 (code), 日期 (date), 立档单位"),
            ("?category=transfer", whole, "transfers"),
            ("", whole | {"缴费记录": [entry, entry | {"费款所属期": "202613"}]}, "[2]/费款所属期"),
            ("", whole | {"缴费记录": [entry | {"缴费合计": 1}]}, "document.amounts_differ"),
            ("", whole | {"缴费记录": [{"年月": "202601"}]}, "base"),
        ]:
            self.assertIn(words, refused("/v1/archive" + query, encoded(file)))
        other = self.line("R-1", person="990101198001010129", content=whole)
        self.assertIn("is not that of the person", refused(self.LINES, other))
        self.assertIn("content/contributions", refused(self.LINES, self.line("R-1", content={})))
        self.assertEqual(desk.ask("/v1/archive/460100:JF-9").status, 404)
        for file, words in [({"a": 1}, "NAME.jsonl"), ({"缴费记录": [{"基数": 1}]}, "费款所属期")]:
            path = saved("one.json", encoded(file))
            done = subprocess.run(
                [PROGRAMS / "yilian", "archive", "import", path, "--dir", world.folder],
                capture_output=True,
                text=True,
            )
            self.assertEqual((done.returncode, words in done.stdout), (1, True), done.stdout)


class FeeDetails(unittest.TestCase):
    OPTIONS = "?carePlace=460100&enrolmentPlace=460100&institution=H46010000001&institutionName=H"

    def messages(self, number):
        """A settlement's reply with this number, and the reply to 5204."""
        settlement = json.loads(fixture("files/settlement-reply.json")["output"])
        settlement["setlinfo"]["setl_id"] = number
        lines = [line | {"setl_id": number} for line in fixture("fees/5204.json")["output"]]
        return settlement, lines

    def amounts(self, file):
        return [by_key(line)["amount"] for line in by_key(file["fields"])["feeLines"]]

    def test_5204_is_added_to_its_settlement_once_if_it_makes_the_total(self):
        settlement, lines = self.messages("F1")
        path, details = "/v1/settlement" + self.OPTIONS, encoded({"infcode": 0, "output": lines})
        self.assertIn("there is no settlement 460100:F1", refused(path, details))
        desk.done(path, encoded(settlement))
        self.assertIn("make 4000.00, but", refused(path, encoded({"output": lines[:2]})))
        self.assertIn("carePlace", refused("/v1/settlement", details))
        for outcome in "recorded", "known":
            [row] = desk.done(path, details)["records"]
            self.assertEqual((row["key"], row["outcome"]), ("460100:F1", outcome))
        main, further = opened("settlement/460100:F1")
        self.assertEqual(main["type"], "json")
        self.assertEqual(self.amounts(further), ["210.00", "3790.00", "210.50"])
        self.assertIn("阑尾切除术", layout("settlement/460100:F1"))

    def test_a_reversal_revokes_the_settlement_that_its_request_names_if_asked_to(self):
        path = "/v1/settlement" + self.OPTIONS
        desk.done(path, encoded(self.messages("F6")[0]))
        request = {"infno": "2305", "input": {"data": {"setl_id": "F6"}}}
        reply = {"setlinfo": {"setl_id": "R6", "medfee_sumamt": -4210.5}}
        partly = {"setlinfo": {"setl_id": "R6", "medfee_sumamt": -10}}
        self.assertIn("revoke", refused(path, encoded(request)))
        path += "&revoke=true"
        self.assertIn("message.failed", refused(path, encoded(request | {"infcode": -1})))
        self.assertIn("has -10.00, but", refused(path, encoded(request | {"output": partly})))
        self.assertEqual(desk.done("/v1/settlement/460100:F6")["value"]["status"], "SETTLED")
        for message, outcome in (request | {"output": reply}, "recorded"), (request, "known"):
            self.assertEqual(desk.done(path, encoded(message))["records"][0]["outcome"], outcome)
        self.assertEqual(desk.done("/v1/settlement/460100:F6")["value"]["status"], "REVOKED")

    def test_a_folder_may_have_the_details_before_their_settlement(self):
        settlement, lines = self.messages("F2")
        files = saved("1.json", encoded({"output": lines})), saved("2.json", encoded(settlement))
        options = (
            "--care-place 460100 --enrolment-place 460100 --institution H1 --institution-name H"
        )
        self.assertIn("2 recorded", world.yilian("settlement", "import", *files, *options.split()))
        shown = world.yilian("settlement", "show", "460100:F2", "--as", "insurance", "--json")
        self.assertEqual(json.loads(shown)["contents"][1]["feeLines"][1]["name"], "阑尾切除术")

    def test_lines_inside_a_settlement_are_returned_and_a_wrong_one_is_noted(self):
        settlement, lines = self.messages("F3")
        asked = [{"feedetl_sn": line["feedetl_sn"], "rxno": "R1"} | line for line in lines]
        message = {"infno": "2304", "input": {"feedetail": asked}}
        message["output"] = settlement | {"result": lines}
        [row] = desk.done("/v1/settlement" + self.OPTIONS, encoded(message))["records"]
        self.assertNotIn("fee lines", str(row["notes"]))
        [file] = opened("settlement/460100:F3")
        self.assertEqual(self.amounts(file), ["210.00", "3790.00", "210.50"])
        for number, wrong in ("F4", lines[:1]), ("F5", [lines[0] | {"cnt": "三"}]):
            message = self.messages(number)[0] | {"feedetail": wrong}
            [row] = desk.done("/v1/settlement" + self.OPTIONS, encoded(message))["records"]
            self.assertIn(f"check the fee lines of {number}", row["notes"][0])


class Lists(unittest.TestCase):
    def enter(self, kind, person, place, name=None):
        owner = ["--person", person]
        world.yilian(
            "account", "open", *owner, "--place", place, *(["--name", name] if name else [])
        )
        world.yilian("account", "set", kind, "E-1", *owner, "--place", place, "--from", 20260101)
        world.yilian("account", "confirm", kind, "E-1", *owner, *by("review-1"))
        return desk.done("/v1/persons", {"person": person})["account"]

    def entries(self, key, **fields):
        return desk.done(f"/v1/lists/account.listed/{key}/open", PURPOSE | fields)["entries"]

    def test_a_province_lists_the_entries_of_its_cities_by_name(self):
        self.enter("black", "990101198001010137", "460100", "虚构人乙")
        unnamed = self.enter("BLACK", "990101198001010145", "469005")
        self.assertEqual(desk.done("/v1/lists/account.listed/BLACK:460000")["inForce"], 2)
        self.assertEqual(desk.ask("/v1/lists/account.listed/grey:460000").status, 400)
        desk.done(f"/v1/account/{unnamed}/name", {"name": "虚构人丙"})
        [entry] = self.entries("Black:469000")
        self.assertEqual((entry["name"], entry["person"]), ("虚构人丙", "990101198001010145"))
        self.assertEqual(self.entries("black:460100", name="丙"), [])
        world.yilian("account", "name", "虚构人丁", "--person", "990101198001010145")
        listed = world.yilian("account", "listed", "black", 460000, "--names", "--as", "insurance")
        self.assertEqual([name for name in "乙丙丁" if "虚构人" + name in listed], ["乙", "丁"])
        events = desk.done(f"/v1/account/{unnamed}/trail")["events"]
        self.assertEqual(events[-1]["operation"], "use")
        keeper = desk.program("keeper", "keeper")
        refusal = keeper.refusal("/v1/lists/account.listed/black:460100/open", PURPOSE)
        self.assertEqual(refusal, (403, "desk.not_permitted"))

    def test_an_entry_holds_as_it_was_until_another_member_confirms_its_change(self):
        person = "990101198001010153"
        account = "/v1/account/" + self.enter("white", person, "460200", "虚构人戊")
        entry = {"kind": "WHITE", "number": "E-1"}
        standing = entry | {"place": "460200", "fromDate": 20260101}

        def change(**fields):
            return desk.ask(account + "/setStanding", {"standing": standing | fields}).body

        def ends():
            [listed] = self.entries("white:460200")
            return listed["standing"]["untilDate"], listed.get("change", {}).get("untilDate")

        self.assertEqual(change(place="460100")["code"], "account.other_place")
        self.assertEqual([change(untilDate=20271231)["already"] for _ in "12"], [False, True])
        self.assertEqual(ends(), (0, 20271231))
        change(kind="white")
        self.assertEqual(ends(), (0, None))
        named = "white", "E-1", "--person", person
        days = "--from", 20260101, "--to", 20281231
        world.yilian("account", "set", *named, "--place", 460200, *days, *by("review-1"))
        confirm = "account", "confirm", *named, "--based-on", desk.done(account)["version"]
        with self.assertRaisesRegex(AssertionError, "same_member"):
            world.yilian(*confirm, *by("review-1"))
        world.yilian(*confirm, *by("review-2"))
        self.assertEqual(ends(), (20281231, None))
        change(untilDate=20291231)
        desk.done(account + "/endStanding", entry)
        self.assertEqual(desk.done(account)["value"]["changes"], [])
        self.assertEqual(self.entries("white:460200"), [])


class Styles(unittest.TestCase):
    def publish(self, name, style):
        path = f"/v1/publication/{name}/publish?sort=STYLE&title=style&fromDate=20250101"
        return desk.ask(path, style.encode())

    def test_the_nearest_style_in_force_changes_the_layout_files_of_its_region(self):
        archive = fixture("archives/change.json") | {"place": "450102", "identityNumber": None}
        key = desk.done("/v1/archive", encoded(archive))["records"][0]["key"]
        record, out = f"archive/{key}", world.folder.with_name("archive.pdf")
        style = run("yilian", "publication", "style", "archive")
        self.assertIn("电子档案著录单", layout(record))
        for region, title in ("450000", "全区样式"), ("450100", "本市样式"):
            self.publish(f"{region}:STYLE-archive", style.replace("电子档案著录单", title))
            self.assertIn(title, layout(record))
        world.yilian("publication", "withdraw", "450100:STYLE-archive", "--reason", "停用")
        world.yilian("archive", "layout", key, "--out", out)
        self.assertIn("全区样式", printed(out.read_bytes()))
        self.assertEqual(out.read_bytes(), desk.done(f"/v1/{record}/layout", PURPOSE))

    def test_a_style_that_no_layout_file_could_have_is_not_published(self):
        blocks = [{"cells": [{"text": "a"}]}]
        own_file = str(saved("font.ttf", b""))
        for style, setting in [({"size": 99}, "'size'"), ({"font": own_file}, "'font'")]:
            answer = self.publish("440000:STYLE-invoice", json.dumps(style | {"blocks": blocks}))
            self.assertEqual((answer.status, setting in answer.body["remedy"]), (400, True))

    def test_the_command_writes_an_invoice_as_ofd_with_its_original(self):
        file, out = next(FIXTURES.glob("invoices/0011-*")), world.folder.with_name("invoice.ofd")
        world.yilian("invoice", "import", file)
        world.yilian("invoice", "layout", 46060225, 7766385917, "--out", out, "--as", "finance")
        with zipfile.ZipFile(out) as package:
            self.assertIn(file.read_bytes(), map(package.read, package.namelist()))
