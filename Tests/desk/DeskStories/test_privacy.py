"""What desks and nodes show and record, and what they withhold."""

import base64
import json
import pathlib
import tempfile
import unittest

from test_chains import manifest
from waiting import eventually
from world import FIXTURES, ROOT, Desk, World, base_port, run

INVOICE = "46060225:7766385917"
SETTLEMENT = "460000:4600202502543829035649"
PERSON = "460106201101199865"


class Privacy(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World(
            "--suite",
            "intl",
            "--participants",
            ROOT / "genesis/province.json",
            "--desks",
            "insurance,insurer",
        )
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.world.yilian("invoice", "import", FIXTURES / "invoices")
        cls.world.yilian("settlement", "import", *FIXTURES.glob("settlements/0005-*.json"))
        cls.owner, cls.insurer = cls.world.desk("insurance"), cls.world.desk("insurer")

    def test_a_reimburser_looks_an_invoice_up_and_lists_it_once_it_has_acted_on_it(self):
        desk = self.insurer.program("clerk-1", "reimburser")
        self.assertEqual(
            desk.done(f"/v1/invoice/{INVOICE}/trail")["events"][0]["operation"], "putBlue"
        )
        named = desk.done("/v1/invoice?code=46060225&number=7766385917")
        self.assertEqual([record["key"] for record in named["records"]], [INVOICE])
        self.assertEqual(desk.done("/v1/invoice")["records"], [])

        desk.done(f"/v1/invoice/{INVOICE}/post", {"amountFen": 100, "postingId": "V-1"})
        listed = eventually(lambda: desk.done("/v1/invoice")["records"])
        self.assertEqual([record["key"] for record in listed], [INVOICE])
        self.assertEqual(len(desk.done("/v1/exports/invoice").splitlines()), 2)
        eventually(lambda: len(self.owner.done("/v1/invoice?limit=100")["records"]) == 40)

    def test_a_hit_is_one_use_a_day_whose_purpose_only_keepers_see(self):
        opener = self.owner.program("opener-1", "manager,opener")
        keeper = self.owner.program("keeper-1", "keeper")
        opener.done("/v1/rules", {"index": ["settlement"]})
        eventually(lambda: opener.done("/v1/settlement", yilian_text=PERSON)["records"])
        self.assertTrue(opener.done("/v1/settlement", yilian_text=PERSON[:-1])["records"])

        def uses(desk):
            return desk.done("/v1/changes?operation=use&kind=settlement")["events"]

        trail = opener.done(f"/v1/settlement/{SETTLEMENT}/trail")
        accesses = [event for event in trail["events"] if event["operation"] == "use"]
        self.assertEqual(len(accesses), 2, "one of the index, and one of the operator")
        eventually(lambda: len(uses(keeper)) == 2)
        self.assertEqual(uses(keeper)[0]["reason"], {"purpose": "search", "operator": "opener-1"})
        self.assertEqual(
            [{"reason", "proof"} & set(event) for event in uses(opener)], [set(), set()]
        )
        self.assertTrue(trail["withheld"])
        self.assertEqual([event["details"] for event in accesses], ["", ""])
        self.world.proven(trail["proof"])
        self.assertNotIn(b"search", base64.b64decode(trail["proof"]))
        writer = self.owner.program("writer-1", "clerk,settler")
        self.assertTrue(writer.done(f"/v1/settlement/{SETTLEMENT}/trail")["withheld"])
        self.assertIn(
            b"search", base64.b64decode(keeper.done(f"/v1/settlement/{SETTLEMENT}/trail")["proof"])
        )


class Copies(unittest.TestCase):
    def test_a_copy_whose_files_fit_no_packet_says_that_it_lacks_them(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        net = folder / "net"
        (folder / "chains.json").write_text(manifest())
        run(
            "yilian",
            "network",
            "create",
            "--manifest",
            folder / "chains.json",
            "--dir",
            net,
            "--base-port",
            base_port(),
        )
        self.addCleanup(run, "yilian", "network", "stop", "--dir", net)
        run("yilian", "network", "start", "--dir", net)
        (folder / "scan.txt").write_text("x" * 1_500_000)
        (folder / "a.jsonl").write_text(
            json.dumps(
                {
                    "name": "460000:A1",
                    "person": PERSON,
                    "files": ["scan.txt", "scan.txt"],
                    "facts": {"date": 20250101, "institution": "insurance-bureau"},
                }
            )
        )
        run("yilian", "archive", "import", folder / "a.jsonl", "--dir", net / "hainan")

        desk = Desk(net / "government/desk-archives")
        copy = eventually(lambda: desk.done("/v1/archive")["records"])[0]
        self.assertEqual(len(copy["lacks"]), 2)
        show = ("archive", "show", "460000:A1", "--facts", "--json", "--dir")
        shown = json.loads(run("yilian", *show, net / "government", "--as", "archives"))
        self.assertEqual(shown["lacks"], copy["lacks"])
        self.assertNotIn(
            "lacks", json.loads(run("yilian", *show, net / "hainan", "--as", "insurance"))
        )
