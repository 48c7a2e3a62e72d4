"""Invoices come from the finance chain by themselves, find their persons and their settlements, and
finance is told what the province does with them."""

import base64
import json
import subprocess

import applicants
from shared_nation import Stories
from treatments import DIALECT, in_dialect, invoice, key, settlement
from waiting import eventually
from world import PROGRAMS

TO_FINANCE = ("--channel", "hainan-finance", "--to", "finance")


def person(index):
    return applicants.person(100 + index)


def name(number):
    return key(number).split(":")


class Collecting(Stories):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.finance = cls.nation.desk("finance", "finance")
        cls.insurance = cls.nation.desk("hainan", "insurance")

    def hainan(self, *arguments, by="insurance"):
        return self.nation.yilian("hainan", *arguments, "--as", by)

    def failure(self, *arguments, by="insurance"):
        command = [PROGRAMS / "yilian", *map(str, arguments), "--as", by]
        done = subprocess.run(
            [*command, "--dir", self.nation.folder / "hainan"], capture_output=True, text=True
        )
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def file(self, content, ending="xml"):
        file = self.nation.files / f"{len(list(self.nation.files.iterdir()))}.{ending}"
        file.write_bytes(content)
        return file

    def value(self, desk, kind, record):
        answer = desk.ask(f"/v1/{kind}/{record}")
        return answer.body["value"] if answer.status == 200 else {}

    def collected(self, number, **fields):
        self.finance.done("/v1/invoice", invoice(number, **fields))
        eventually(lambda: self.value(self.insurance, "invoice", key(number)))

    def listed(self, who, *options):
        return json.loads(
            self.hainan("invoice", "list", "--person", who, "--year", 2025, "--json", *options)
        )

    def numbers(self, who, field="invoices"):
        return [int(each["number"]) for each in self.listed(who)[field]]

    def todo(self, rule, record):
        todos = self.insurance.done("/v1/todos")["todos"]
        found = (t for t in todos if t["rule"] == rule and t["records"][0]["key"] == record)
        return next(found, None)

    def at_finance(self, number):
        return self.value(self.finance, "invoice", key(number))

    def readers_at_finance(self, number):
        return [reader["member"] for reader in self.at_finance(number)["head"].get("readers", [])]

    def open_account(self, who, holder, *tag):
        self.hainan("account", "open", "--person", who, "--place", 460100, "--name", holder)
        self.hainan("account", "tag", "--person", who, *tag)

    def test_an_invoice_in_a_dialect_arrives_with_its_standard_form_and_opens_an_account(self):
        who, original = person(1), in_dialect(invoice(1, person(1)))
        dialect = self.file(json.dumps(DIALECT).encode(), "json")
        uncovered = self.file(invoice(2, who, region="110000"))
        self.nation.yilian(
            "finance", "invoice", "import", uncovered, self.file(original), "--dialect", dialect
        )

        eventually(lambda: self.numbers(who) == [1])
        opened = self.insurance.done(f"/v1/invoice/{key(1)}/open", {"purpose": "核对"})
        files = [base64.b64decode(file["content"]) for file in opened["files"]]
        self.assertEqual(files[0], original)
        self.assertIn(f"<PayerPartyCode>{who}</PayerPartyCode>".encode(), files[1])
        saved = self.nation.files / "original.xml"
        self.assertIn("林海", self.hainan("invoice", "show", *name(1), "--original", saved))
        self.assertEqual(saved.read_bytes(), original)
        self.assertEqual(self.insurance.ask(f"/v1/invoice/{key(2)}").status, 404)
        text = self.hainan("invoice", "list", "--person", who, "--year", 2025)
        self.assertIn("1 with 600.00 yuan are in force on the chain that recorded them", text)

        def account():
            return json.loads(self.hainan("account", "show", "--person", who, "--json"))["facts"]

        self.assertEqual(account()["place"], "460000")
        self.insurance.done("/v1/settlement", settlement("S1", who))
        self.assertEqual((account()["place"], account()["insurance"]), ("460100", "310"))
        self.hainan("account", "open", "--person", who, "--place", 460200, "--insurance", 390)
        self.assertEqual((account()["place"], account()["insurance"]), ("460200", "390"))
        self.assertIn(
            "record.conflict", self.failure("account", "open", "--person", who, "--place", 460300)
        )

    def test_a_match_by_phone_counts_once_another_member_confirms_it(self):
        who, phone = person(10), "13900000010"
        self.open_account(who, "陈云", "--phone", phone)
        self.collected(10, name="陈云", phone=phone)
        self.collected(11, name="陈雨", phone=phone)

        waiting = eventually(lambda: self.todo("attribute", key(10)))
        self.assertEqual(waiting["problem"]["code"], "attribute.unconfirmed")
        other = eventually(lambda: self.todo("attribute", key(11)))
        self.assertIn("another name", other["problem"]["remedy"])
        self.assertEqual((self.numbers(phone), self.numbers(phone, "unconfirmed")), ([], [10]))

        confirm = ("invoice", "confirm-payer", *name(10), "--person")
        self.assertIn("record.same_member", self.failure(*confirm, who))
        reviewer = self.nation.desk("hainan", "review-1")
        reviewer.done(f"/v1/invoice/{key(10)}/confirmPayer", {})
        self.assertEqual((self.numbers(phone), self.numbers(who, "unconfirmed")), ([10], []))
        eventually(lambda: not self.todo("attribute", key(10)))

        self.collected(13, name="陈云", phone=phone, blue=10)
        eventually(lambda: self.numbers(who) == [10, 13])

    def test_an_insured_code_leads_to_the_account_of_the_same_name_once_it_is_confirmed(self):
        who, code = person(20), "P03141225"
        self.open_account(who, "王芳", "--insured-code", code)
        files = [
            self.file(settlement(number, name=holder, code=code), "json")
            for number, holder in (("S20", "王芳"), ("S21", "王*"))
        ]
        self.assertIn("王芳", self.hainan("account", "show", "--person", who, "--name"))
        said = self.hainan("settlement", "import", *files)
        self.collected(20, payer=code, name="王芳")

        listed = self.hainan("settlement", "list", "--person", who, "--year", 2025)
        for number in ("S20", "S21"):
            self.assertIn(f"460100:{number} is in no person's list", said)
            self.assertNotIn(number, listed)
        eventually(lambda: self.numbers(who, "unconfirmed") == [20])
        self.nation.desk("hainan", "review-1").done(f"/v1/invoice/{key(20)}/confirmPayer", {})
        self.assertEqual(self.numbers(who), [20])

    def test_a_number_of_zeros_names_nobody(self):
        self.collected(25, payer="0" * 18, name="甲")
        todo = eventually(lambda: self.todo("attribute", key(25)))
        self.assertEqual(todo["problem"]["code"], "attribute.no_person")

    def test_another_provinces_settlement_is_adopted_attributed_and_compared(self):
        who = person(40)

        def settle(number, fund):
            file = settlement(number, who, fund=fund, care="110100", enrolment="460100")
            self.nation.yilian("beijing", "settlement", "import", self.file(file, "json"))

        def is_adopted(record):
            head = self.value(self.insurance, "settlement", record).get("head", {})
            return head.get("origin", {}).get("adopted")

        self.collected(40, payer=who, settlement="S40")
        settle("S40", 400)
        settle("S41", 380)
        eventually(lambda: is_adopted("110100:S40") and is_adopted("110100:S41"))
        self.collected(41, payer=who, settlement="S41")

        self.assertIn("S41", self.hainan("settlement", "list", "--person", who, "--year", 2025))
        eventually(lambda: self.listed(who)["pairs"] == {"agree": 1, "differ": 1, "notCompared": 0})
        eventually(lambda: self.todo("compare", key(41)))
        differing = self.listed(who, "--comparison", "differs")["invoices"]
        self.assertEqual([each["settlement"] for each in differing], ["110100:S41"])
        self.nation.yilian("beijing", "settlement", "revoke", "110100:S41")
        eventually(lambda: self.listed(who)["pairs"] == {"agree": 1, "differ": 0, "notCompared": 1})

    def test_finance_learns_of_settlements_grants_and_postings_also_after_a_crash(self):
        self.collected(50, payer=person(50), settlement="S50")
        self.nation.kill("routers/finance-router")
        self.finance.done("/v1/invoice", invoice(51, person(50)))
        self.insurance.done("/v1/settlement", settlement("S50", person(50)))
        self.insurance.kill()
        self.hainan("invoice", "authorise", *name(50), "--grantee", "bank")
        self.nation.start()

        eventually(lambda: self.numbers(person(50)) == [50, 51])
        eventually(lambda: self.at_finance(50).get("upload", {}).get("id") == "S50")
        eventually(lambda: self.readers_at_finance(50) == ["bank"])
        self.hainan("invoice", "revoke", *name(50), "--grantee", "bank")
        self.hainan("settlement", "revoke", "460100:S50")
        eventually(lambda: "upload" not in self.at_finance(50) and not self.readers_at_finance(50))

        self.hainan("invoice", "post", *name(51), "--amount", 50, "--posting", "P1", *TO_FINANCE)

        def is_told():
            packets = [
                one["value"]["packet"] for one in self.finance.done("/v1/packets")["received"]
            ]
            told = [
                one["businessKey"] for one in packets if one["messageType"] == "posting.feedback"
            ]
            return any(key(51) in each for each in told)

        eventually(is_told)

    def test_an_upload_that_finance_refuses_is_a_todo_and_holds_the_settlement_back(self):
        self.collected(60, payer=person(60), settlement="S60")
        posting = (*name(60), "--posting", "P60", "--as", "finance")
        self.nation.yilian("finance", "invoice", "post", *posting, "--amount", 200)
        self.insurance.done("/v1/settlement", settlement("S60", person(60), fund=450))

        todo = eventually(lambda: self.todo("sync", key(60)))
        self.assertEqual(todo["problem"]["code"], "settlement.exceeds_invoice")
        pair = self.value(self.insurance, "settlement", "460100:S60")["pair"]
        self.assertEqual(pair["differing"], ["refusedAtOrigin"])
        self.assertIn("compensate", self.hainan("packet", "trace", todo["problem"]["value"]))
        self.assertNotIn("upload", self.at_finance(60))

        self.nation.yilian("finance", "invoice", "unpost", *posting)
        self.insurance.done(f"/v1/todos/{todo['id']}/perform", {})
        eventually(lambda: self.at_finance(60).get("upload", {}).get("id") == "S60")
        self.assertIsNone(self.todo("sync", key(60)))

    def test_a_person_tells_finance_where_no_flow_does(self):
        admin = self.insurance.admin()
        flows = admin.done("/v1/rules")["flows"]
        admin.done("/v1/rules", {"flows": [flow for flow in flows if flow != "sync"]})
        self.addCleanup(admin.done, "/v1/rules", {"flows": flows})
        for number in (70, 71):
            self.collected(number, payer=person(70), settlement=f"S{number}")
            self.insurance.done("/v1/settlement", settlement(f"S{number}", person(70)))
        channel = {"channel": "hainan-finance"}

        grant = ("invoice", "authorise", *name(70), "--grantee", "review-1")
        self.assertIn("unknown_channel", self.failure(*grant, "--channel", "x", "--to", "finance"))
        self.assertIn("under way as packet", self.hainan(*grant, *TO_FINANCE))
        self.hainan("packet", "document", "settlement.upload", "460100:S70", *TO_FINANCE)
        self.insurance.done(f"/v1/invoice/{key(71)}/addReader", {"member": "review-1", **channel})
        self.insurance.done("/v1/settlement/460100:S71/upload", channel)
        for number in (70, 71):
            eventually(
                lambda n=number: self.readers_at_finance(n) and "upload" in self.at_finance(n)
            )
            pair = f"460100:S{number}"
            eventually(
                lambda p=pair: self.value(self.insurance, "settlement", p)["pair"].get(
                    "reservedAtOrigin"
                )
            )

        self.hainan("invoice", "revoke", *name(70), "--grantee", "review-1", *TO_FINANCE)
        self.hainan("settlement", "revoke", "460100:S70")
        self.hainan("settlement", "upload", "460100:S70", "--revoke", *TO_FINANCE)
        self.insurance.done(
            f"/v1/invoice/{key(71)}/removeReader", {"member": "review-1", **channel}
        )
        self.insurance.done("/v1/settlement/460100:S71/revoke", channel)
        for number in (70, 71):
            eventually(
                lambda n=number: not (self.readers_at_finance(n) or "upload" in self.at_finance(n))
            )
