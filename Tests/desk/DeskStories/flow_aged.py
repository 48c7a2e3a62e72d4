"""A nation whose chains have taken decisions: whole proofs, and no links that a caller knows."""

import base64
import json
import subprocess
import unittest
import urllib.error
import urllib.request

import ageing
import applicants
from costs import WITHOUT_POSTS, Meter
from nation import Nation
from world import HTTP
from yilian import NotProven, Verifier

DECISIONS = 12
SETTINGS = "/v1/assets/governance.settings/current"


class Aged(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.nation = cls.enterClassContext(Nation(ageing.manifest(), WITHOUT_POSTS))
        cls.meter = Meter(cls.nation)
        cls.new = cls.meter.invoices(range(1, 9), pause=1)
        cls.chain = ageing.Chain(cls.nation, "finance")
        cls.earlier = cls.chain.known_epoch()
        cls.chain.age(DECISIONS)
        cls.chain.replace_validator_key()

    def links(self, headers, path=SETTINGS):
        request = urllib.request.Request(self.chain.url + path, headers=headers)
        with HTTP.open(request, timeout=60) as answer:
            return len(json.load(answer).get("epochs", []))

    def test_a_node_leaves_out_only_the_links_that_the_caller_names(self):
        for path in (SETTINGS, f"{SETTINGS}/trail", "/v1/consistency?from=1"):
            self.assertEqual(self.links(self.chain.known_epoch(), path), 0)
        self.assertEqual(self.links(self.earlier), DECISIONS + 1)
        for headers in ({}, {"yilian-known-epoch": "ab" * 32}):
            self.assertEqual(self.links(headers), self.chain.epoch)
        with self.assertRaises(urllib.error.HTTPError) as refused:
            self.links({"yilian-known-epoch": "12"})
        problem = json.load(refused.exception)
        self.assertEqual((problem["field"], problem["value"]), ("yilian-known-epoch", "12"))

    def test_a_desk_gives_whole_proofs_unless_the_caller_has_the_links(self):
        desk, known = self.nation.desk("finance", "finance"), self.chain.known_epoch()
        path = f"/v1/invoice/{applicants.record_invoice(self.nation, applicants.person(77))}"
        verifier = Verifier((self.nation.folder / "finance/genesis.json").read_bytes())
        whole = base64.b64decode(desk.done(path)["proof"])
        self.assertEqual(verifier.verify(whole).header.epoch, self.chain.epoch)
        short = base64.b64decode(desk.done(path, **known)["proof"])
        self.assertLess(len(short), len(whole) / 2)
        self.assertRaises(NotProven, verifier.verify, short)
        self.assertEqual(desk.ask(path, yilian_known_epoch="12").status, 400)

        file = self.nation.files / "certificate.pdf"
        file.write_bytes(desk.done(f"{path}/certificate", **known))
        subprocess.run(["pdfdetach", "-saveall", "-o", file.parent, file], check=True)
        attached = file.with_name("proof.bundle").read_bytes()
        self.assertEqual(verifier.verify(attached).header.epoch, self.chain.epoch)

    def test_a_flow_gets_no_more_bytes_with_each_answer(self):
        # The first packet brings the other chain the links.
        self.meter.invoices(range(20, 21))
        aged = self.meter.invoices(range(41, 49), pause=1)
        each = [cost.answer_bytes / cost.requests for cost in (self.new, aged)]
        self.assertTrue(0 < each[1] <= 1.3 * each[0], each)
