"""People decide on claims and batches; desks post, approve and tell the other chains."""

import base64
import itertools
import json
import re

import applicants
import deciding
from deciding import done, reaches
from shared_nation import Stories, of_free_region
from waiting import eventually
from world import FIXTURES

PERSON = "460106201101199865"
PAYEE = {"name": "周伟", "account": "9900000000000201"}
TOTAL_FEN = 57_780
NUMBERS = itertools.count(8_000_000_001)


def invoice_file(number):
    """The patient paid all of it."""
    (sample,) = (FIXTURES / "invoices").glob("0005-*")
    text = sample.read_text("utf-8").replace("3361672518", str(number))
    return of_free_region(re.sub("<SettlementID>.*</OtherPayAmount>", "", text))


class Payments(Stories):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.run_only("beijing", "postings")
        applicants.enrol(cls.nation, "beijing", PERSON)
        cls.finance = cls.nation.desk("finance", "finance")

    def share(self, name, source, channel, target):
        sender = "finance" if source == "finance" else "insurance"
        way = ["--channel", channel, "--to", "insurance", "--as", sender]
        self.nation.yilian(source, "invoice", "share", *name.split(":"), *way)
        desk = self.nation.desk(target, "insurance")
        eventually(lambda: desk.ask(f"/v1/invoice/{name}").status == 200)

    def invoice(self):
        """A new invoice of the finance chain. Beijing's copy comes through the hub."""
        file = invoice_file(next(NUMBERS)).encode()
        name = self.finance.done("/v1/invoice", file)["records"][0]["key"]
        self.share(name, "finance", "finance-national", "national")
        self.share(name, "national", "beijing-national", "beijing")
        self.nation.yilian("beijing", "invoice", "attribute", *name.split(":"), "--as", "insurance")
        return name

    def assess(self, number, invoice, fen, business="REMOTE"):
        """Submits a claim, enters its payee and assesses it."""
        name, files = f"110000:{number}", self.nation.files
        facts = {"business": business, "agency": "bureau", "insurance": "310", "date": 20251009}
        facts |= {"totalFen": TOTAL_FEN, "askedFen": TOTAL_FEN, "invoices": [invoice]}
        line = {"name": name, "person": PERSON, "files": ["papers.json"], "facts": facts}
        (files / "papers.json").write_text(json.dumps({"payee": PAYEE}))
        (files / "claim.jsonl").write_text(json.dumps(line))
        self.nation.yilian("beijing", "claim", "import", files / "claim.jsonl")
        desk, path = self.nation.desk("beijing", "insurance"), f"/v1/claim/{name}"
        desk.done(f"{path}/accept", {})
        desk.done(f"{path}/namePayee", {"holder": PAYEE["name"], "account": PAYEE["account"]})
        desk.done(f"{path}/assess", {"assessment": {"eligibleFen": TOTAL_FEN, "grantedFen": fen}})
        return name

    def posted(self, invoice):
        """At its origin."""
        value = done(self.finance, f"/v1/invoice/{invoice}")["value"]
        return [(each["postingId"], each["amountFen"]) for each in value.get("postings", [])]

    def told(self, chain, member, kind, subject):
        """The packets that arrived for a member and whose keys have `subject`, oldest first."""
        desk = self.nation.desk(chain, "finance" if chain == "finance" else "insurance")
        packets = []
        for each in done(desk, "/v1/packets")["received"][::-1]:
            packet = each["value"]["packet"]
            is_meant = (packet["recipient"], packet["messageType"]) == (member, kind)
            if is_meant and subject in packet["businessKey"]:
                packets.append(each["key"])
        return packets

    def opened(self, chain, member, packet):
        file = self.nation.files / "document"
        file.unlink(missing_ok=True)
        self.nation.yilian(chain, "packet", "open", packet, "--as", member, "--out", file)
        return json.loads(file.read_text())

    def awaited(self, count, chain, member, *about):
        """The documents of these packets, once all have come."""
        packets = eventually(
            lambda: len(found := self.told(chain, member, *about)) >= count and found
        )
        self.assertEqual(len(packets), count)
        return [self.opened(chain, member, packet) for packet in packets]

    def restart(self, *homes):
        for home in homes:
            self.nation.kill(home)
        self.nation.start()

    def test_decisions_alone_pay_a_claim_once_and_each_partner_learns_its_part(self):
        nation, batch = self.nation, "110000:B1"
        first, second = self.invoice(), self.invoice()
        remote = self.assess("P1", first, 20_000)
        local = self.assess("P2", second, 10_000, business="SCATTERED")
        deciding.review_claim(nation, "beijing", remote)
        self.restart("beijing/desk-insurance", "routers/national-router")
        deciding.review_claim(nation, "beijing", local)
        handler = nation.desk("beijing", "insurance")
        decided = {"version": reaches(handler, "claim", local, "APPROVED")["decision"]["version"]}
        self.assertTrue(handler.done(f"/v1/claim/{local}/complete", decided)["already"])
        deciding.pay(nation, "beijing", batch, [remote, local], failing=[2])
        self.restart("beijing/desk-treasurer", "beijing/node-0")
        self.assertEqual(self.posted(first), [(remote, 20_000)])

        reaches(nation.desk("national", "insurance"), "claim", remote, "PAID")
        (paid,) = self.awaited(1, "finance", "finance", "posting.feedback", first)
        self.assertEqual((paid["status"], paid["amountFen"]), ("paid", 20_000))
        (page,) = self.awaited(1, "national", "insurance", "payment.result", batch)
        self.assertEqual([each["claims"][0]["claim"] for each in page["payments"]], [remote])
        (page,) = self.awaited(1, "national", "centre", "payment.result", batch)
        results = [(each["claimNames"], each["status"]) for each in page["payments"]]
        self.assertEqual(results, [([remote], "paid"), ([local], "failed")])
        (page,) = self.awaited(1, "national", "trading", "payment.result", batch)
        self.assertEqual([each["amountFen"] for each in page["payments"]], [20_000, 10_000])
        self.assertNotIn(remote, json.dumps(page))

        # The failed claim is paid by another batch, and the first payment bounces.
        deciding.pay(nation, "beijing", "110000:B2", [local])
        again = self.awaited(2, "finance", "finance", "posting.feedback", second)
        self.assertEqual([each["status"] for each in again], ["failed", "paid"])
        bounce = {"payment": f"{batch}-1", "status": "BOUNCED", "amountFen": 20_000}
        nation.desk("beijing", "bank").done(f"/v1/fund/{batch}/correct", {"result": bounce})
        feedback = self.awaited(2, "finance", "finance", "posting.feedback", first)
        self.assertEqual(feedback[1]["status"], "bounced")
        pages = self.awaited(2, "national", "trading", "payment.result", batch)
        self.assertEqual(pages[1]["payments"][0]["status"], "bounced")
        self.check_batch_is_shown(batch)

    def check_batch_is_shown(self, batch):
        nation = self.nation
        self.assertIn("拨付失败", nation.yilian("beijing", "payment", "trail", f"{batch}-2"))
        shown = nation.yilian("beijing", "fund", "show", batch)
        self.assertRegex(shown, "(?s)所含业务类别.*异地报销.*零星报销")
        self.assertEqual(shown.count("业务类别"), 1)
        way = {"channel": "beijing-national", "recipient": "insurance"}
        nation.desk("beijing", "treasurer").done(f"/v1/fund/{batch}/forward", way)
        (parcel,) = self.awaited(1, "national", "insurance", "payment.result", f"trail:{batch}")
        self.assertNotIn(PAYEE["account"].encode(), base64.b64decode(parcel["proof"]))
        trail = nation.yilian("national", "fund", "trail", batch)
        self.assertIn("拨付成功 1, 拨付失败 1", trail)
        self.assertIn("none missing", trail)
