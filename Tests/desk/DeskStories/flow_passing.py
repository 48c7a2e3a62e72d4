"""Records, documents and filings pass the hub, and queries are answered, with nobody typing."""

import json
import subprocess

from shared_nation import Stories
from waiting import eventually
from world import FIXTURES, PROGRAMS

PERSON = "110101199003070011"
SAMPLE = FIXTURES / "settlements/0009-4600202509065721519345.json"
INVOICE = next((FIXTURES / "invoices").glob("0011-blue-*.xml"))


def way(province):
    return ["--channel", f"{province}-national", "--to", "insurance"]


class Passing(Stories):
    def attempt(self, chain, *arguments):
        command = [PROGRAMS / "yilian", *map(str, arguments), "--dir", self.nation.folder / chain]
        return subprocess.run(command, capture_output=True, text=True, timeout=180)

    def do(self, chain, *arguments):
        return self.nation.yilian(chain, *arguments, "--as", "insurance")

    def refused(self, chain, *arguments):
        done = self.attempt(chain, *arguments, "--as", "insurance")
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        return done.stderr

    def shown(self, chain, kind, *name):
        done = self.attempt(chain, kind, "show", *name, "--json", "--facts", "--as", "insurance")
        return json.loads(done.stdout) if done.returncode == 0 else {}

    def file(self, name, text):
        (self.nation.files / name).write_text(text, "utf-8")
        return self.nation.files / name

    def packets(self, chain, channel, direction, kind):
        listed = self.nation.yilian(
            chain, "packet", "list", channel, "--limit", 200, "--json", "--as", "router"
        )
        return [each for each in json.loads(listed)[direction] if each["messageType"] == kind]

    def todos(self, chain, rule):
        todos = self.nation.desk(chain, "insurance").done("/v1/todos")["todos"]
        return [each for each in todos if each["rule"] == rule]

    def publish(self, chain, name, sort, *options):
        options = ["--sort", sort, "--title", "目录", "--from", 20250101, *options]
        self.do(chain, "publication", "publish", name, *options)

    def settle(self, number, region):
        message = json.loads(SAMPLE.read_text("utf-8"))
        message["insuplc_admdvs"] = region
        message["input"]["setlinfo"] |= {"setl_id": number, "insuplc": region, "certno": PERSON}
        for field in ("bill_code", "bill_no"):
            del message["input"]["setlinfo"][field]
        self.do("hainan", "settlement", "import", self.file(f"{number}.json", json.dumps(message)))
        return f"460000:{number}"

    def opened(self, chain, channel, kind, key, member):
        """The content of a document, once it has come."""

        def arrived():
            packets = self.packets(chain, channel, "received", kind)
            return [each for each in packets if each["businessKey"].startswith(f"{key}:")]

        out = self.nation.files / "opened"
        packet = eventually(arrived)[0]["packet"]
        self.nation.yilian(chain, "packet", "open", packet, "--out", out, "--as", member)
        return out.read_text("utf-8")

    def filings(self, chain, person):
        done = self.attempt(chain, "account", "show", "--person", person, "--json")
        entries = json.loads(done.stdout).get("standings", []) if done.returncode == 0 else []
        return {each["number"]: each for each in entries if each.get("kind") == "FILING"}

    def test_a_catalogue_of_beijing_is_used_in_hainan_and_ends_there(self):
        name, notice = "110000:XY", self.file("notice.txt", "京医保发 1 号")
        self.publish("beijing", name, "catalogue", "--file", notice)
        rows = "".join(f"C{number},药品,甲\n" for number in range(150))
        table = f"目录编码,名称,甲乙类\n{rows}XA01ABD075A002010100483,阿莫西林胶囊,甲\n"
        self.do("beijing", "publication", "items", name, self.file("items.csv", table))
        self.nation.approve("beijing", name)

        def lookup(code):
            return self.attempt("hainan", "publication", "lookup", name, code, "--date", 20250601)

        for code in ("C0", "C149", "XA01ABD075A002010100483"):
            eventually(lambda code=code: lookup(code).returncode == 0)
        assessed = self.nation.yilian("hainan", "publication", "assess", name, INVOICE)
        self.assertRegex(assessed, r"阿莫西林胶囊 +37\.50 +A +37\.50")
        eventually(lambda: not {"packet", "lacks"} & set(self.shown("hainan", "publication", name)))
        folder = self.nation.files / "documents"
        text = self.do("hainan", "publication", "show", name, "--files", folder)
        self.assertEqual([each.read_bytes() for each in folder.iterdir()], [notice.read_bytes()])

        copy, held = (self.shown(chain, "publication", name) for chain in ("hainan", "national"))
        self.assertEqual(copy["origin"], held["origin"])
        self.assertNotIn("through", held)
        self.assertIn(f"passed on by the hub, chain {copy['through']}", text)
        value = self.nation.desk("hainan", "insurance").done(f"/v1/publication/{name}")["value"]
        self.assertEqual(value["head"]["origin"]["through"], copy["through"])

        self.do("national", "publication", "forward", name, *way("hainan"))
        for chain, province in [("national", "beijing"), ("hainan", "hainan")]:
            refusal = self.refused(chain, "publication", "forward", name, *way(province))
            self.assertIn("contract.other_register", refusal)
        self.nation.withdraw("beijing", name)
        eventually(lambda: self.shown("hainan", "publication", name)["status"] == "withdrawn")
        back = self.packets("beijing", "beijing-national", "received", "catalogue.share")
        self.assertEqual([each for each in back if name in each["businessKey"]], [])

    def test_a_visitors_settlement_and_its_revocation_reach_the_home_province(self):
        at_home, name = self.settle("S0", "460100"), self.settle("S1", "110100")
        eventually(lambda: "lacks" not in (self.shown("beijing", "settlement", name) or ["lacks"]))
        self.assertIn(PERSON, self.do("beijing", "settlement", "show", name))
        self.assertIn("through", self.shown("beijing", "settlement", name))
        self.do("national", "settlement", "forward", name, *way("beijing"))
        refusal = self.refused(
            "national", "settlement", "forward", name, *way("beijing")[:3], "review-1"
        )
        self.assertIn("message.no_ground", refusal)

        voucher = self.file("voucher.json", "凭证")
        self.do(
            "hainan",
            "packet",
            "document",
            "voucher.report",
            name,
            "--file",
            voucher,
            *way("hainan"),
        )
        found = self.opened("beijing", "beijing-national", "voucher.report", name, "insurance")
        self.assertEqual(found, "凭证")

        self.do("hainan", "settlement", "revoke", name)
        eventually(lambda: self.shown("beijing", "settlement", name)["status"] == "revoked")
        self.assertEqual(self.shown("beijing", "settlement", at_home), {})

    def test_each_query_is_answered(self):
        self.publish("hainan", "460000:ZC", "policy")
        self.nation.approve("hainan", "460000:ZC")
        at_home, visitor = self.settle("S2", "460100"), self.settle("S3", "110100")
        eventually(lambda: self.shown("national", "publication", "460000:ZC"))
        eventually(lambda: self.shown("beijing", "settlement", visitor))
        # Two provinces ask the hub the same.
        for province in ("hainan", "beijing"):
            refusal = self.refused(
                province, "packet", "query", "catalogue", "110000:NO", *way(province)
            )
            self.assertIn("has no 110000:NO", refusal)
        refusal = self.refused("national", "packet", "query", "voucher", at_home, *way("hainan"))
        self.assertIn(f"has no {at_home}", refusal)

        def answers(chain, province):
            notices = self.packets(chain, f"{province}-national", "received", "notice")
            return [bytes.fromhex(each["body"])[2:].decode() for each in notices]

        for chain, province, kind, name, verdict in [
            ("beijing", "beijing", "policy", "460000:ZC", "sent"),
            ("beijing", "beijing", "voucher", visitor, "sent"),
            ("national", "hainan", "voucher", visitor, "sent"),
            ("hainan", "hainan", "policy", "460000:ZC", "not-released"),
        ]:
            before = answers(chain, province)
            self.do(chain, "packet", "document", f"{kind}.query", name, *way(province))
            eventually(lambda: len(answers(chain, province)) > len(before))  # noqa: B023
            self.assertCountEqual(answers(chain, province), [*before, verdict])
        self.assertIn(
            "is on this chain",
            self.do("beijing", "packet", "query", "voucher", visitor, *way("beijing")),
        )

    def test_a_filing_is_in_the_account_in_the_province_of_care_until_it_ends(self):
        person = ["--person", "110101198505050024"]
        entry = [*person, "--place", 110100, "--from", 20250101]
        self.do("beijing", "account", "open", *person, "--place", 110100, "--insurance", 310)
        self.do("beijing", "account", "set", "filing", "BA-0", *entry)
        self.do("beijing", "account", "set", "filing", "BA-1", *entry, "--scope", 460100)
        filing = eventually(lambda: self.filings("hainan", person[1]))["BA-1"]
        self.assertEqual(
            [filing[field] for field in ("place", "scope", "fromDate", "status")],
            ["110100", "460100", 20250101, "IN_FORCE"],
        )
        desk = self.nation.desk("hainan", "insurance")
        account = desk.done("/v1/persons", {"person": person[1]})["account"]
        self.assertEqual(
            desk.done(f"/v1/account/{account}")["value"]["standings"][0]["number"], "BA-1"
        )
        self.refused("hainan", "account", "end", "filing", "BA-1", *person)
        (todo,) = eventually(lambda: self.todos("beijing", "sendFiling"))
        self.assertIn("BA-0 names no region of care", json.dumps(todo["problem"]))

        self.nation.kill("beijing/desk-insurance")
        self.do(
            "beijing", "account", "set", "filing", "BA-0", *entry, "--institution", "H46010000012"
        )
        self.do("beijing", "account", "end", "filing", "BA-1", *person)
        self.nation.start()
        eventually(lambda: self.filings("hainan", person[1])["BA-1"]["status"] == "ENDED")
        eventually(lambda: "BA-0" in self.filings("hainan", person[1]))
        self.assertEqual(self.todos("beijing", "sendFiling"), [])
        self.assertEqual(
            len(self.packets("beijing", "beijing-national", "sent", "standing.share")), 3
        )

        # It is for another province now, to which the hub has no channel.
        self.do("beijing", "account", "set", "filing", "BA-0", *entry, "--scope", 440100)
        eventually(lambda: self.filings("hainan", person[1])["BA-0"]["status"] == "ENDED")

    def test_no_province_takes_the_key_of_anothers_record(self):
        file = self.file("document.json", "{}")
        for kind, key in ("voucher.report", "460100:HV"), ("payment.result", "centre:460000:K:1"):
            for chain, state in ("beijing", "compensated"), ("hainan", "acknowledged"):
                self.do(chain, "packet", "document", kind, key, "--file", file, *way(chain))

                def is_settled(chain=chain, kind=kind, key=key, state=state):
                    sent = self.packets(chain, f"{chain}-national", "sent", kind)
                    return any(key in str(each) and state in str(each).lower() for each in sent)

                eventually(is_settled)

    def test_documents_reach_finance_behind_the_hub_or_become_a_todo(self):
        def send(kind, key, *options):
            file = self.file("document.json", key)
            self.do(
                "beijing",
                "packet",
                "document",
                kind,
                key,
                "--file",
                file,
                *way("beijing"),
                *options,
            )

        def results():
            return len(self.packets("finance", "finance-national", "received", "payment.result"))

        before = results()
        send("payment.result", "national:PC-1")
        send("payment.result", "PC-2", "--policy", "region/440000")
        send("payment.result", "PC-3", "--policy", "region/460000")
        send("posting.feedback", "0a:46060225:7766385917")
        for kind, key in [
            ("payment.result", "PC-3"),
            ("posting.feedback", "0a:46060225:7766385917"),
        ]:
            self.assertEqual(self.opened("finance", "finance-national", kind, key, "finance"), key)
        self.assertEqual(results(), before + 1)
        (todo,) = eventually(lambda: self.todos("national", "passDocument"))
        self.assertEqual(todo["records"][0]["key"], "payment.result:PC-2")

        # Neither a province nor the hub passes on what did not come to it.
        for chain in ("hainan", "national"):
            refusal = self.refused(
                chain,
                "packet",
                "document",
                "standing.share",
                "K1",
                *way("hainan"),
                "--policy",
                "hub/pass",
            )
            self.assertIn("message.no_hub", refusal)
