"""Blocks, transactions and past decisions, as far as each operator may see them."""

import unittest

from waiting import eventually
from world import FIXTURES, World

PERSON = "460107202101105065"


class Explorer(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.world = World()
        cls.addClassCleanup(cls.world.end)
        cls.world.start()
        cls.desk = cls.world.desk("insurance")

    def test_block_and_transaction_show_only_what_member_and_roles_may_see(self):
        archive = FIXTURES / "files/archive-package.xml"
        self.world.yilian(
            "archive", "import", archive, "--place", "460000", "--about", PERSON, "--checked"
        )
        account = self.desk.done("/v1/persons", {"person": PERSON})["account"]
        event = self.desk.done(f"/v1/account/{account}/trail")["events"][0]
        reader, stranger = self.desk.program("reader", "reader"), self.world.desk("insurer")
        for path in [f"/v1/blocks/{event['height']}", f"/v1/transactions/{event['transaction']}"]:
            answer = self.desk.done(path)
            self.assertEqual((answer["height"], answer["more"]), (event["height"], False))
            self.assertEqual({one["kind"] for one in answer["events"]}, {"account", "archive"})
            for proof in [answer["proof"], *(one["proof"] for one in answer["events"])]:
                self.world.proven(proof)
            self.assertEqual({one["kind"] for one in reader.done(path)["events"]}, {"archive"})
            self.assertEqual(stranger.done(path)["events"], [])

    def test_newest_blocks_and_the_members_are_listed(self):
        self.world.yilian("invoice", "import", *FIXTURES.glob("invoices/0002-*"))

        def newest():
            answer = self.desk.done("/v1/blocks")
            return any(one["kind"] == "invoice" for one in answer["transactions"]) and answer

        heights = [block["height"] for block in eventually(newest)["blocks"]]
        self.assertEqual(heights, list(range(heights[0], 0, -1))[:20])
        seen = self.world.desk("insurer").done("/v1/blocks")["transactions"]
        self.assertFalse({one["kind"] for one in seen} & {"account", "archive"})
        chain = self.desk.done("/v1/members")
        self.assertIn("insurance", [member["id"] for member in chain["members"]])
        self.assertEqual(set(chain["safeguards"].values()), {True})

    def test_names_that_are_malformed_or_unknown_are_refused(self):
        invalid, absent = (400, "request.invalid"), (404, "record.not_found")
        for path, refusal in [
            ("/v1/blocks/0", invalid),
            ("/v1/blocks/newest", invalid),
            (f"/v1/blocks/{2**64 - 1}", absent),
            ("/v1/transactions/abc", invalid),
            (f"/v1/transactions/{'0' * 64}", absent),
            ("/v1/packets/channel/trail", invalid),
            ("/v1/packets/channel:1/trail?direction=up", invalid),
        ]:
            self.assertEqual(self.desk.refusal(path), refusal, path)
        reader = self.desk.program("watcher", "reader")
        self.assertEqual(reader.refusal("/v1/packets/channel:1/trail"), (403, "desk.not_permitted"))

    def test_proposal_is_a_past_decision_once_it_is_closed(self):
        governor = ("--as", "audit-governor")
        change = ("--suspend-member", "auditor", "--reason", "密钥遗失")
        self.world.yilian("governance", "propose", "pause", *change, *governor)
        self.assertEqual(self.desk.done("/v1/decisions")["decisions"], [])
        self.world.yilian("governance", "withdraw", "pause", *governor)
        [decision] = self.desk.done("/v1/decisions")["decisions"]
        self.assertEqual(
            (decision["id"], decision["status"], decision["changes"]),
            ("pause", "withdrawn", ["suspend member auditor"]),
        )
        self.assertEqual(decision["lines"], ["suspend member auditor"])
