"""Invoices and postings through the national chain: Beijing and Tianjin reach finance only that way."""

import base64
import json
import pathlib
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor

from nation import chain, manifest, member
from shared_nation import Stories, of_free_region
from waiting import eventually
from world import FIXTURES, PROGRAMS

PROVINCES = ("beijing", "tianjin")


def attempt(*arguments):
    return subprocess.run(
        [PROGRAMS / "yilian", *map(str, arguments)], capture_output=True, text=True, timeout=180
    )


class Manifests(unittest.TestCase):
    def refusal(self, whole):
        with tempfile.TemporaryDirectory() as folder:
            file, net = pathlib.Path(folder, "manifest.json"), pathlib.Path(folder, "net")
            file.write_text(json.dumps(whole))
            done = attempt("network", "create", "--manifest", file, "--dir", net)
            self.assertNotEqual(done.returncode, 0)
            self.assertFalse(net.exists())
            return done.stderr

    def small(self):
        whole = manifest()
        for each in whole["chains"]:
            each["desks"] = []
        return whole

    def test_two_provinces_that_record_all_invoices_are_refused_at_creation(self):
        whole = self.small()
        del whole["hub"]
        for name in ("hainan", "beijing"):
            member(whole, name, "insurance")["roles"].append("issuer")
        self.assertIn("chains hainan and beijing both record invoice", self.refusal(whole))

    def test_a_hub_must_be_a_chain_and_a_channel_must_be_one_that_can_open(self):
        self.assertIn("names chain 'centre'", self.refusal(self.small() | {"hub": "centre"}))
        whole = self.small()
        whole["channels"][0]["messageTypes"].append("invoice.pay")
        self.assertIn("message type 'invoice.pay'", self.refusal(whole))

    def test_a_hub_needs_version_2_of_the_rules(self):
        whole = self.small()
        hub = chain(whole, "national")
        hub["rulesVersion"] = 1
        hub["participants"] = {
            key: hub["participants"][key] for key in ("organisations", "members")
        }
        hub.pop("trial", None)
        whole.pop("standInProvider", None)
        self.assertIn("a hub needs version 2", self.refusal(whole))


class Hub(Stories):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.run_only("beijing")

    def json(self, name, *arguments):
        return json.loads(self.nation.yilian(name, *arguments, "--json"))

    def show(self, name, invoice):
        done = attempt("invoice", "show", *invoice, "--json", "--dir", self.nation.folder / name)
        return json.loads(done.stdout) if done.returncode == 0 else None

    def act(self, name, step, invoice, *options):
        return self.nation.yilian(
            name,
            "invoice",
            step,
            *invoice,
            *options,
            "--as",
            "insurance",
            "--channel",
            f"{name}-national",
            "--to",
            "insurance",
        )

    def sample(self, file):
        copy = self.nation.files / file.name
        copy.write_text(of_free_region(file.read_text("utf-8")), "utf-8")
        return copy

    def passed(self, file):
        """Finance records a sample and shares it with the hub, which passes it on to both provinces."""
        invoice = file.stem.split("-")[2:]
        self.nation.yilian("finance", "invoice", "import", file, "--as", "finance")
        self.nation.yilian(
            "finance",
            "invoice",
            "share",
            *invoice,
            "--as",
            "finance",
            "--channel",
            "finance-national",
            "--to",
            "insurance",
        )
        eventually(lambda: self.show("national", invoice))
        for name in PROVINCES:
            self.nation.yilian(
                "national",
                "invoice",
                "share",
                *invoice,
                "--as",
                "insurance",
                "--channel",
                f"{name}-national",
                "--to",
                "insurance",
            )
        for name in PROVINCES:
            eventually(lambda: self.show(name, invoice))
        return invoice

    def settled(self, invoice):
        """The provinces' postings, once none is under way."""

        def postings():
            found = [self.show(name, invoice)["postings"] for name in PROVINCES]
            return all(posting["settled"] for each in found for posting in each) and found

        return [[posting["yuan"] for posting in each] for each in eventually(postings)]

    def post_at_once(self, invoice):
        """Each province posts all that remains, under the same voucher number."""
        amount = self.show("finance", invoice)["remainingYuan"]
        with ThreadPoolExecutor() as pool:
            list(
                pool.map(
                    lambda name: self.act(
                        name, "post", invoice, "--amount", amount, "--posting", "V-1"
                    ),
                    PROVINCES,
                )
            )
        return amount

    def assert_paid_once(self, invoice, amount):
        postings = self.settled(invoice)
        self.assertEqual(sorted(postings), [[], [amount]])
        winner = PROVINCES[postings.index([amount])]
        (posting,) = self.show("finance", invoice)["postings"]
        self.assertEqual(
            (posting["unit"], posting["yuan"]), (f"bureau@{self.chain_id(winner)[:8]}", amount)
        )
        self.assertEqual(self.show("national", invoice)["postings"], [])
        return winner

    def chain_id(self, name):
        channel = f"{name}-national"
        return self.json("national", "channel", "status", channel)["terms"]["remoteChain"]

    def test_the_registers_name_the_path_and_a_direct_link_wins(self):
        def through(name, kind):
            return {
                entry["prefix"]: entry.get("through")
                for entry in self.json(name, "register", "list")["registers"]
                if entry["kind"] == kind and entry["chain"]
            }

        self.assertEqual(through("beijing", "invoice")["46"], "beijing-national")
        self.assertEqual(
            through("beijing", "settlement"), {"46": "beijing-national", "12": "beijing-national"}
        )
        self.assertIsNone(through("hainan", "invoice")["46"])
        self.assertEqual(
            through("finance", "chain"),
            {self.chain_id(name): "finance-national" for name in PROVINCES},
        )

    def test_governors_of_running_chains_decide_the_same(self):
        finance = self.nation.folder / "finance/genesis.json"
        follow = ("register", "follow", finance, "--through")
        self.assertIn(
            "already in force", self.nation.yilian("tianjin", *follow, "tianjin-national")
        )
        refused = attempt(*follow, "hainan-national", "--dir", self.nation.folder / "hainan")
        self.assertIn("a direct link wins", refused.stderr)

        self.nation.yilian(
            "finance",
            "governance",
            "propose",
            "more",
            "--give-invoices",
            "47",
            "finance-platform",
            "--reason",
            "a new range",
            "--as",
            "governor",
        )
        self.nation.yilian(
            "finance",
            "governance",
            "vote",
            "more",
            "yes",
            "--opinion",
            "agreed",
            "--as",
            "governor",
        )
        eventually(lambda: "47…" in self.nation.yilian("finance", "register", "list"))
        self.assertIn("invoices 47…", self.nation.yilian("tianjin", *follow, "tianjin-national"))
        self.assertRegex(self.nation.yilian("tianjin", "register", "list"), "47….*tianjin-national")
        self.assertIn("is in force", self.nation.yilian("tianjin", "register", "hub", "bureau"))
        self.assertIn(
            "already in force",
            self.nation.yilian("national", "register", "hub", "national-insurance"),
        )

    def test_postings_wait_at_the_hub_and_are_settled_once_after_its_router_and_node_were_killed(
        self,
    ):
        (red,) = FIXTURES.glob("invoices/0008-*")
        blue = next(
            file
            for file in FIXTURES.glob("invoices/*-blue-*")
            if file.stem.split("-")[3] in red.read_text("utf-8")
        )
        blue = self.sample(blue)
        invoice = self.passed(blue)
        self.check_copy_shows_its_path_and_opens(invoice, blue)
        self.nation.kill("routers/finance-router")
        amount = self.post_at_once(invoice)
        eventually(
            lambda: (
                self.nation.yilian("national", "invoice", "trail", "--events", *invoice).count(
                    "pass invoice.post"
                )
                == 2
            )
        )
        for name in PROVINCES:
            self.assertEqual(
                [posting["settled"] for posting in self.show(name, invoice)["postings"]], [False]
            )
        self.assertEqual(self.show("finance", invoice)["postings"], [])

        self.nation.kill("routers/national-router")
        self.nation.kill("national/node-0")
        self.nation.start()
        winner = self.assert_paid_once(invoice, amount)
        self.check_other_posts_after_a_revocation(invoice, amount, winner)

        self.nation.yilian("finance", "invoice", "import", self.sample(red), "--as", "finance")
        for name in PROVINCES:
            eventually(lambda: self.show(name, invoice)["redFlushed"])

    def check_copy_shows_its_path_and_opens(self, invoice, file):
        origin, hub = self.show("beijing", invoice)["path"]
        self.assertEqual(origin, self.chain_id("finance"))
        desk, record = self.nation.desk("beijing", "insurance"), "/v1/invoice/" + ":".join(invoice)
        self.assertEqual(desk.done(record)["value"]["head"]["origin"]["through"], hub)
        opened = desk.done(record + "/open", {"purpose": "异地报销"})
        self.assertEqual(base64.b64decode(opened["files"][0]["content"]), file.read_bytes())

    def check_other_posts_after_a_revocation(self, invoice, amount, winner):
        (other,) = set(PROVINCES) - {winner}
        eventually(lambda: self.show(other, invoice)["postedAtOriginYuan"] == amount)
        self.act(winner, "unpost", invoice, "--posting", "V-1")
        eventually(lambda: not self.show(winner, invoice)["postings"])
        self.assertEqual(self.settled(invoice), [[], []])
        self.act(other, "post", invoice, "--amount", amount, "--posting", "V-1")
        self.assertEqual(self.assert_paid_once(invoice, amount), other)
