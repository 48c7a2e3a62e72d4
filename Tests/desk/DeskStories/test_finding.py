"""Searches by parts, archives of scans, and the lists of imports."""

import base64
import json
import unittest
from urllib.parse import quote

from waiting import eventually
from world import FIXTURES, ROOT, World, postgresql

PERSON = "460107202101105065"
PRINT = (FIXTURES / "inbox/8 unknown.pdf").read_bytes()
SCAN = {
    "place": "460000",
    "title": "参保登记表",
    "date": 20260305,
    "institution": "虚构县经办机构",
    "files": [base64.b64encode(PRINT).decode()],
}


def found(desk, kind, place, text):
    answer = desk.done(f"/v1/{kind}?textIn={place}", yilian_text=quote(text))
    return sorted(record["key"] for record in answer["records"])


class Finding(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        database = cls.enterClassContext(postgresql())
        cls.world = World(
            "--suite",
            "intl",
            "--participants",
            ROOT / "genesis/province.json",
            "--desks",
            "insurance,insurer",
        )
        cls.addClassCleanup(cls.world.end)
        # The browser's stories search SQLite.
        cls.desk = cls.world.desk("insurance")
        cls.desk.configure(lambda settings: settings.update(postgresql=database))
        cls.world.start()

    def test_numbers_beginnings_and_parts_of_names_are_found_by_those_who_may(self):
        self.world.yilian("invoice", "import", FIXTURES / "invoices")
        codes = ["YD-1", "YD-10", "XYD-1", "X097-WS·2026-7"]
        keys = [self.desk.done("/v1/scans", SCAN | {"code": code})["key"] for code in codes]
        eventually(lambda: found(self.desk, "archive", "number", codes[-1]) == keys[-1:])
        self.assertEqual(found(self.desk, "archive", "number", "YD-1"), keys[:1])
        self.assertEqual(found(self.desk, "archive", "beginning", "YD-1"), keys[:2])
        self.assertLessEqual(set(keys), set(found(self.desk, "archive", "institution", "经办")))
        for text in ["%", "Y_-1", "' OR 1=1 --", "460000:YD-1" * 9]:
            self.assertEqual(found(self.desk, "archive", "number", text), [])
        invoice = ["46060225:7766385917"]
        self.assertEqual(found(self.desk, "invoice", "beginning", "776638"), invoice)
        self.assertEqual(found(self.desk, "invoice", "beginning", "766385"), [])

        every = self.desk.done("/v1/invoice")["records"]
        wanted = [one for one in every if "人民医院" in one["value"]["facts"]["institutionName"]]
        part = f"invoice?institutionName.part={quote('人民医院')}"
        self.assertTrue(0 < len(wanted) < len(every))
        self.assertEqual(self.desk.done(f"/v1/{part}")["records"], wanted)
        self.assertEqual(self.desk.done(f"/v1/totals/{part}")["count"], len(wanted))

        # The safeguard `listing` leaves a reimburser only the invoices that it has acted on.
        insurer = self.world.desk("insurer")
        hidden = insurer.done("/v1/invoice?textIn=beginning&limit=1", yilian_text="776638")
        self.assertEqual((hidden["records"], hidden["cursor"]), ([], None))
        self.assertEqual(insurer.done(f"/v1/{part}")["records"], [])

        # Facts are no contents, so a reader finds them; the roles of a kind hold.
        reader = self.desk.program("finder", "reader")
        self.assertEqual(found(reader, "archive", "number", "YD-1"), keys[:1])
        self.assertEqual(reader.refusal("/v1/claim?textIn=number", yilian_text="YD-1")[0], 403)
        self.assertEqual(reader.refusal("/v1/archive", yilian_text="YD-1")[0], 403)
        self.assertEqual(reader.refusal("/v1/archive?textIn=number")[0], 400)
        self.assertEqual(reader.refusal("/v1/archive?textIn=owner", yilian_text="a")[0], 400)

    def test_scans_are_filed_once_and_updated_from_the_version_that_was_seen(self):
        scan = SCAN | {"code": "S-1", "about": PERSON}
        self.assertEqual(self.desk.done("/v1/scans", scan)["outcome"], "recorded")
        self.assertEqual(self.desk.done("/v1/scans", scan)["outcome"], "known")
        other = scan | {"title": "变更登记表"}
        self.assertEqual(self.desk.refusal("/v1/scans", other), (422, "record.conflict"))
        for bad in [{"files": [""]}, {"files": ["?"]}, {"title": ""}, {"date": -1}]:
            self.assertEqual(self.desk.refusal("/v1/scans", scan | bad), (400, "request.invalid"))
        self.assertEqual(self.desk.refusal("/v1/scans", scan | {"date": 20260231})[0], 422)
        value = self.desk.done("/v1/archive/460000:S-1")["value"]
        self.assertEqual(value["facts"]["matter"]["channel"], "")
        self.assertNotIn("参保登记表", json.dumps(value, ensure_ascii=False))

        update = other | {"record": "460000:S-1", "version": value["head"]["version"]}
        self.assertEqual(self.desk.done("/v1/scans", update)["outcome"], "recorded")
        self.assertEqual(self.desk.done("/v1/scans", update)["outcome"], "known")
        stale = update | {"title": "另一张表"}
        self.assertEqual(self.desk.refusal("/v1/scans", stale), (422, "record.newer_version"))
        opened = self.desk.done("/v1/archive/460000:S-1/open", {"purpose": "核对"})
        entry, file = (base64.b64decode(one["content"]) for one in opened["files"])
        self.assertEqual((json.loads(entry)["title"], file), ("变更登记表", PRINT))

        # Programs keep their default channel, which an import without one does not contradict.
        package = (FIXTURES / "files/archive-package.xml").read_bytes()
        [row] = self.desk.done("/v1/archive?place=460000", package)["records"]
        facts = self.desk.done(f"/v1/archive/{row['key']}")["value"]["facts"]
        self.assertEqual(facts["matter"]["channel"], "窗口")
        [row] = self.desk.done("/v1/archive?place=460000&noChannel=true", package)["records"]
        self.assertEqual(row["outcome"], "known")

    def test_lists_of_imports_are_their_authors_own_and_few(self):
        keys = [f"{number:032x}" for number in range(51)]
        rows = [{"file": "张三.xml", "outcome": "refused"}]
        for key in keys:
            self.desk.done(f"/v1/imports/{key}", {"summary": {"files": 1}, "rows": rows})
        self.assertEqual(len(self.desk.done("/v1/imports")["imports"]), 50)
        self.assertEqual(self.desk.done(f"/v1/imports/{keys[-1]}")["rows"], rows)
        admin = self.desk.admin()
        self.assertEqual(admin.done("/v1/imports")["imports"], [])
        self.assertEqual(admin.refusal(f"/v1/imports/{keys[-1]}"), (404, "desk.no_import"))
        self.assertEqual(admin.refusal("/v1/imports/desk.json")[0], 400)
        long = {"summary": {"first": "x" * 3000}, "rows": []}
        self.assertEqual(admin.refusal(f"/v1/imports/{keys[0]}", long)[0], 400)
