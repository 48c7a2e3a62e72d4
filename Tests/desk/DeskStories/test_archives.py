"""Archives as their keepers and auditors meet them: by commands, routes and a library."""

import base64
import datetime
import io
import json
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path
from urllib.parse import quote

import yilian
from case_files import catalogue, package, page, tiff, video
from world import FIXTURES, PROGRAMS, ROOT, World


def text_of(pdf):
    return subprocess.run(
        ["pdftotext", "-layout", "-", "-"], input=pdf, capture_output=True
    ).stdout.decode()


class Archives(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        members = json.loads((ROOT / "genesis/province.json").read_text())
        members["organisations"].append({"id": "archives-office", "name": "档案馆", "region": ""})
        keeper = {
            "id": "keeper",
            "organisation": "archives-office",
            "roles": ["archivist"],
        }
        members["members"].append(keeper | {"region": "", "indexKey": False})
        (cls.folder / "members.json").write_text(json.dumps(members))
        cls.world = World("--participants", cls.folder / "members.json", "--desks", "insurance")
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.desk = cls.world.desk("insurance")

    def saved(self, files):
        folder = Path(tempfile.mkdtemp(dir=self.folder))
        for name, content in files.items():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            (folder / name).write_bytes(content)
        return folder

    def says(self, code, *arguments):
        """The output of a command that must end with this exit code."""
        place = ("--dir", self.world.folder)
        if arguments[0] == "verify":
            place = ("--genesis", self.world.folder / "genesis.json")
        command = [PROGRAMS / "yilian", *map(str, (*arguments, *place))]
        done = subprocess.run(command, capture_output=True, text=True, timeout=180)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def file(self, code, files, *options):
        return self.says(
            code,
            "archive",
            "import",
            self.saved(files),
            "--place",
            460100,
            "--checked",
            *options,
        )

    def problems(self, code):
        shown = json.loads(self.world.yilian("archive", "show", f"460100:{code}", "--json"))
        return shown["further"]["checks"][-1].get("problems")

    def certificate(self, code):
        pdf = self.desk.done(f"/v1/archive/460100:{code}/certificate", {"purpose": "审计"})
        return self.saved({"certificate.pdf": pdf}) / "certificate.pdf"

    def test_four_scanned_pages_are_filed_and_each_true_page_passes(self):
        pages = {f"000{number}.png": page(number, 1100) for number in range(1, 5)}
        self.assertRegex(self.file(0, package("F", pages)), "only the digests .* 0004.png")
        self.assertIsNone(self.problems("F"))
        out = self.saved({})
        shown = self.says(0, "archive", "show", "460100:F", "--as", "insurance", "--files", out)
        self.assertRegex(shown, "0004.png .* in the archive system")
        self.assertEqual(sorted(file.name for file in out.iterdir()), [*list(pages)[:3], "1.xml"])
        self.assertEqual((out / "0003.png").read_bytes(), pages["0003.png"])
        opened = self.desk.done("/v1/archive/460100:F/open", {"purpose": "核对"})
        self.assertEqual(
            [one["place"] for one in opened["documents"]],
            [*["ledger"] * 3, "elsewhere"],
        )
        layout = self.desk.done("/v1/archive/460100:F/layout", {"purpose": "核对"})
        self.assertRegex(text_of(layout), "0004.png .*档案系统")
        refused = self.desk.ask("/v1/archive/460100:F/check", {"check": {"complete": True}})
        self.assertEqual(refused.body["cause"], "archive.folder_needed")
        self.says(0, "archive", "check", "460100:F", "--folder", self.saved(pages))
        proof = self.certificate("F")
        self.says(0, "verify", proof, "--compare", self.saved(pages))
        forged = self.saved(pages | {"0004.png": page(9, 1100)})
        self.assertRegex(self.says(1, "verify", proof, "--compare", forged), "^NOT ORIGINAL .*0004")

    def test_an_archive_is_found_by_its_own_number_everywhere(self):
        client = yilian.Desk(self.desk.url, self.desk.token, self.world.verifier)
        for code in ["J042-YB·2026-D30-0001", "460100202603050001"]:
            self.file(0, package(code, {"1.png": page(1)}))
            name, bundle = f"460100:{code}", self.saved({}) / "proof.bundle"
            self.says(0, "archive", "check", name)
            self.says(0, "archive", "add-reader", name, "--reader", "auditor")
            self.says(0, "archive", "trail", name, "--bundle", bundle)
            self.assertNotIn("does not exist", self.says(0, "verify", bundle, "--record", name))
            self.says(1, "verify", bundle, "--record", name[:-1] + "2")
            key = self.desk.done(f"/v1/archive/{quote(name)}")["key"]
            self.assertRegex(key, "^460100:[0-9a-f]{32}$")
            self.assertEqual(client.show("archive", name).key, key)
            self.says(1, "archive", "show", name[:-1] + "2")
            self.assertIsNone(client.show("archive", name[:-1] + "2"))

    def test_an_altered_page_is_refused_under_each_algorithm(self):
        for algorithm in ["MD5", "SHA-1", "SHA-512"]:
            files = package(algorithm, {"1.png": page(1)}, algorithm)
            self.assertRegex(
                self.file(1, files | {"1.png": page(9)}), f"460100:{algorithm}: .*1.png"
            )
            self.file(0, files)

    def test_what_is_cut_or_was_not_examined_has_not_passed(self):
        pdf = (FIXTURES / "inbox/2 its print.pdf").read_bytes()
        jpeg = subprocess.run(
            ["pdftoppm", "-jpeg", "-r", "40", "-singlefile", "-"],
            input=pdf,
            capture_output=True,
        ).stdout
        whole = {
            "png": page(1),
            "jpg": jpeg,
            "tif": tiff(2),
            "pdf": pdf,
            "mp4": video(600_000),
        }
        for ending, content in whole.items():
            self.file(0, package(f"whole-{ending}", {f"1.{ending}": content}))
            self.file(
                1,
                package(f"cut-{ending}", {f"1.{ending}": content[: len(content) * 9 // 10]}),
            )
            self.assertEqual(self.problems(f"cut-{ending}"), "unreadable-file", ending)
        for ending in ["png", "jpg"]:
            content = whole[ending]
            start, end = len(content) // 2, len(content) - 20
            zeroed = content[:start] + bytes(end - start) + content[end:]
            self.file(1, package(f"zeroed-{ending}", {f"1.{ending}": zeroed}))
        self.file(0, package("pages", {"1.tif": tiff(4), "2.png": page(1)}, 页数=5))
        self.file(1, package("few", {"1.tif": tiff(2), "2.png": page(1)}, 页数=5))
        self.assertEqual(self.problems("few"), "missing-pages")
        self.file(1, catalogue({"档号": "litter"}) | {"litter/Thumbs.db": bytes(9)})
        self.says(1, "archive", "show", "460100:litter")
        self.assertIn("--viewed", self.file(1, package("sound", {"1.amr": b"#!AMR\n\0"})))
        self.assertEqual(self.problems("sound"), "unexamined-file")
        self.says(0, "archive", "check", "460100:sound", "--viewed")
        self.assertEqual(self.problems("sound"), "viewed")

    def test_a_failed_check_is_the_first_thing_that_a_reader_sees(self):
        files = package("bad", {"1.png": page(1)})
        self.file(1, {"package.xml": files["package.xml"]})
        first = "^WARNING .*failed: incomplete"
        shown = self.says(0, "archive", "show", "460100:bad")
        self.assertRegex(shown, first)
        self.assertRegex(shown, "(?s)完整性.*yes +no +yes")
        self.assertRegex(self.says(0, "archive", "trail", "460100:bad"), first)
        proof = self.certificate("bad")
        self.assertRegex(self.says(0, "verify", proof), first)
        self.assertRegex(text_of(proof.read_bytes()), r"^\s*存 ?证 ?证 ?明\s*.*未通过：不完整")
        self.says(1, "archive", "check", "460100:bad")

    def test_an_earlier_version_opens_and_is_compared(self):
        self.file(0, package("V", {"1.png": page(1)}, 保管期限="永久"))
        self.file(0, package("V", {"1.png": page(2)}, 保管期限="10年"), "--update")
        out = self.saved({})
        show = ("archive", "show", "460100:V", "--as", "insurance")
        self.says(
            0,
            *show,
            "--at-version",
            1,
            "--files",
            out,
            "--digests",
            out / "digests.txt",
        )
        self.assertEqual((out / "1.png").read_bytes(), page(1))
        self.assertIn("'1.png' is replaced", self.says(0, *show))
        self.says(2, *show, "--at-version", 3)
        opened = self.desk.done("/v1/archive/460100:V/open", {"purpose": "审计", "version": 1})
        self.assertEqual(base64.b64decode(opened["files"][1]["content"]), page(1))
        trail = self.says(0, "archive", "trail", "460100:V", "--bundle", out / "proof.bundle")
        self.assertIn("保管期限 永久 → 10", trail)
        compare = ("--compare", out / "1.png")
        self.assertIn("cannot be compared", self.says(1, "verify", out / "proof.bundle", *compare))
        self.says(
            0,
            "verify",
            out / "proof.bundle",
            "--digests",
            out / "digests.txt",
            *compare,
        )
        self.assertIn("of version 1", self.says(0, "verify", self.certificate("V"), *compare))

    def test_the_national_form_is_filed_at_the_desk_whatever_its_number_of_files(self):
        codes = [f"N-{number}" for number in range(1, 12)]
        files = catalogue(
            *({"档号": code, "电子档案名称": f"{code}.png", "备注": "原件已退还"} for code in codes)
        )
        files |= {f"电子档案/2026/{code}.png": page(code) for code in codes}
        files |= {f"电子档案/2026/N-1/{number}.xml": b"<a/>" for number in range(1100)}
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w") as archive:
            for name, content in files.items():
                archive.writestr(name, content)
        rows = self.desk.done("/v1/archive?place=460100", packed.getvalue())["records"]
        self.assertEqual([row["key"] for row in rows], [f"460100:{code}" for code in codes])
        entry, document = self.desk.done("/v1/archive/460100:N-2/open", {"purpose": "核对"})[
            "files"
        ]
        self.assertIn("原件已退还", base64.b64decode(entry["content"]).decode())
        self.assertEqual(
            (document["name"], base64.b64decode(document["content"])),
            ("N-2.png", page("N-2")),
        )

    def test_scans_that_do_not_fit_are_filed_only_if_another_system_keeps_them(self):
        scan = {
            "place": "460100",
            "code": "S",
            "title": "录像",
            "date": 20260305,
            "institution": "局",
        }
        scan |= {
            "files": [base64.b64encode(video(3 << 20)).decode()],
            "names": ["录像.mp4"],
        }
        self.assertEqual(self.desk.ask("/v1/scans", scan).body["cause"], "archive.too_large")
        self.assertEqual(
            self.desk.done("/v1/scans", scan | {"keptElsewhere": True})["notHeld"],
            ["录像.mp4"],
        )

    def test_the_receiver_checks_a_hand_over_that_binds_its_archives(self):
        for code in ["460100202603050077", "H·2", "H-3"]:
            self.file(0, package(code, {"1.png": page(1)}))
        due = f"{datetime.date.today() + datetime.timedelta(days=30):%Y%m%d}"
        terms = (
            "--sort",
            "handOver",
            "--period",
            202603,
            "--insurance",
            310,
            "--due",
            due,
        )
        lines = (
            "--line",
            "460100202603050077=0:1",
            "--line",
            "H·2=0:1",
            "--to",
            "archives-office",
        )
        self.says(0, "statement", "issue", "460100:YJ", *terms, *lines)
        listed, keeper = ("--statement", "460100:YJ"), ("--as", "keeper")
        self.says(0, "archive", "offer", *listed, "--to", "keeper")
        self.assertIn("2 archives: 2 passed", self.says(0, "archive", "check", *listed, *keeper))
        self.says(0, "statement", "confirm", "460100:YJ", *keeper)
        other = self.says(1, "archive", "transfer", "460100:H-3", *listed, "--to", "keeper")
        self.assertIn("does not name 460100:H-3", other)
        self.assertIn(
            "2 handed over",
            self.says(0, "archive", "transfer", *listed, "--to", "keeper"),
        )
        self.says(0, "archive", "check", "460100:H·2", "--stage", "preservation", *keeper)

    def test_a_large_document_inside_a_package_is_checked_and_compared(self):
        data = base64.b64encode(page(1, 1600)).decode()
        text = package("E", {"1.png": page(1, 1600)})["package.xml"].decode()
        files = {
            "package.xml": text.replace("</文档>", f"<编码数据>{data}</编码数据></文档>").encode()
        }
        self.file(0, files)
        self.says(0, "archive", "check", "460100:E", "--folder", self.saved(files))
        self.says(0, "verify", self.certificate("E"), "--compare", self.saved(files))

    def test_the_same_files_are_known_after_a_new_key(self):
        colleague = ("--as", "insurance-review")
        files = package("K", {"1.png": page(1)})
        form = ("archive", "import", FIXTURES / "archives/insured.json", *colleague)
        self.file(0, files, *colleague)
        self.says(0, *form)
        self.says(0, "key", "rotate", "insurance-review")
        for options in [(), ("--update",)]:
            self.assertIn("0 recorded, 1 already", self.file(0, files, *colleague, *options))
            self.assertIn("0 recorded, 1 already", self.says(0, *form, *options))
        self.assertIn(
            "record.conflict",
            self.file(1, package("K", {"1.png": page(2)}), *colleague),
        )
