"""What a member's systems do with its desk, and what an intruder cannot."""
import base64
import concurrent.futures
import contextlib
import csv
import hmac
import http.client
import http.server
import io
import itertools
import json
import re
import secrets
import select
import signal
import sqlite3
import subprocess
import threading
import time
import unittest
import urllib.parse
import zipfile

from providers import SMS, Provider, police, register_police
from waiting import eventually
from world import FIXTURES, PROGRAMS, Desk, World, postgresql, run

INVOICE = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
PATIENT = re.search(rb">(\d{17}[\dX])</PayerPartyCode", INVOICE)[1].decode()
PACKAGE = (FIXTURES / "files/archive-package.xml").read_text("utf-8")
# A public key that no node has.
SM2_BASE = ("32c4ae2c1f1981195f9904466a39c9948fe30bbff2660be1715a4589334c74c7"
            "bc3736a2f4f6779c59bdcee36b692153d0a9877cc62a474002df32e52139f0a0")
NUMBERS = itertools.count(1_000_000_000)


def setUpModule():
    global world, finance, insurance, insurer
    world = World()
    unittest.addModuleCleanup(world.end)
    finance, insurance, insurer = map(world.desk, ("finance", "insurance", "insurer"))
    provider = Provider(police)
    unittest.addModuleCleanup(provider.end)
    insurance.configure(lambda settings: settings.update(provider={"url": provider.url}))
    assert finance.url in world.start()
    register_police(world.yilian)


def new_invoice(file=INVOICE):
    number = str(next(NUMBERS))
    return f"46060225:{number}", file.replace(b"7766385917", number.encode())


def recorded():
    key, file = new_invoice()
    finance.done("/v1/invoice", file)
    return key


def zipped(files):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as writer:
        for name, content in files.items():
            writer.writestr(name, content)
    return archive.getvalue()


def keys(answer):
    return [record["key"] for record in answer["records"]]


def package(number, title):
    return PACKAGE.replace(">12<", f">{number}<").replace("住院结算凭证", title).encode()


def archived(number, title="住院结算凭证", about=PATIENT):
    return insurance.ask("/v1/archive?place=460000", package(number, title), yilian_about=about)


def check_patient(authorisation):
    """The patient gives the registrar the code of an SMS."""
    evidence = {"person": PATIENT, "name": "周伟", "phone": "13800000000", "means": "sms"} | SMS
    assert insurance.done("/v1/identity/checks", evidence | {"authorisation": authorisation})["verified"]


def approve(publication):
    world.vouch("publication", "approve", publication, "insurance-review")


def consent(key, uses, kind="invoice"):
    """The name of the patient's consent that the insurer reads a record."""
    archived(12)
    number, person = secrets.token_hex(16), {"person": PATIENT}
    facts = {"kinds": [kind], "fromDate": 20200101, "purpose": "理赔", "uses": uses,
             "expiresMs": int(time.time() * 1000) + 3_600_000}
    insurer.done(f"/v1/authorisation/{number}/request", {"facts": facts})
    check_patient(number)
    insurance.done(f"/v1/authorisation/{number}/accept", person | {"records": [f"{kind}/{key}"]})
    return number


def openings(desk, record):
    return [event["operation"] for event in desk.done(record + "/trail")["events"]].count("use")


def catch_up(desk):
    key = recorded()
    eventually(lambda: key in keys(desk.done("/v1/invoice")))


class Records(unittest.TestCase):
    def test_a_file_is_recorded_as_it_is_and_proven_by_the_genesis_file_alone(self):
        key, file = new_invoice()
        absent = finance.ask(f"/v1/invoice/{key}")
        self.assertEqual(absent.status, 404)
        self.assertEqual(type(world.proven(absent.body["proof"]).about("invoice", key)).__name__, "Absence")
        answer = finance.done("/v1/invoice", file)
        self.assertEqual([(r["key"], r["outcome"]) for r in answer["records"]], [(key, "recorded")])
        world.proven(answer["receipts"][0]["proof"])
        trail = insurer.done(f"/v1/invoice/{key}/trail")
        self.assertEqual((trail["value"]["facts"]["amountFen"], trail["value"]["prints"]), (29290, 0))
        self.assertEqual(trail["events"][0]["transaction"], answer["receipts"][0]["transaction"])
        self.assertTrue(world.proven(trail["proof"]).about("invoice", key).complete)
        self.assertEqual(finance.done("/v1/invoice", file)["records"][0]["outcome"], "known")
        opened = finance.done(f"/v1/invoice/{key}/open", {"purpose": "核对"})
        self.assertEqual(base64.b64decode(opened["files"][0]["content"]), file)

    def test_a_bad_file_in_an_archive_is_named_and_the_good_one_is_recorded(self):
        key, file = new_invoice()
        answer = finance.ask("/v1/invoice", zipped({"a.xml": file, "b.xml": file[:900]}))
        outcomes = {record["file"]: record["outcome"] for record in answer.body["records"]}
        self.assertEqual((answer.status, outcomes), (422, {"body/a.xml": "recorded", "body/b.xml": "refused"}))
        self.assertEqual(insurance.refusal("/v1/settlement", file), (422, "desk.other_kind"))

    def test_a_second_claim_is_refused_in_the_callers_language_and_a_rehearsal_changes_nothing(self):
        post, claim = f"/v1/invoice/{recorded()}/post", {"amountFen": 10000, "postingId": "V-1"}
        insurer.done(post + "?rehearse=true", claim)
        self.assertFalse(insurance.done(post, claim)["already"])
        self.assertTrue(insurance.done(post, claim)["already"])
        self.assertEqual(insurer.refusal(post + "?rehearse=true", claim), (409, "invoice.exceeds_remaining"))
        second = insurer.ask(post, claim, accept_language="zh-CN").body
        self.assertEqual((second["code"], second["field"]), ("invoice.exceeds_remaining", "amountFen"))
        self.assertRegex(second["remedy"], "[一-龥]")

    def test_an_invoice_of_a_day_to_come_is_noted_as_on_the_command_line(self):
        _, file = new_invoice()
        ahead = re.sub(rb"<IssueDate>\d{4}", b"<IssueDate>2095", file)
        row, = finance.done("/v1/invoice", ahead)["records"]
        self.assertIn("later than the day of reading", " ".join(row["notes"]))

    def test_a_layout_file_has_the_same_bytes_each_time_and_leads_back_to_its_invoice(self):
        key = recorded()
        for form in ("pdf", "ofd"):
            one, two = (finance.done(f"/v1/invoice/{key}/layout", {"purpose": "打印", "format": form}) for _ in "ab")
            self.assertEqual(one, two)
            self.assertEqual(insurer.done("/v1/files", one)["key"], key)

    def test_a_settlement_that_comes_late_is_linked_by_the_invoices_desk_listed_and_revoked(self):
        invoice, = keys(finance.done("/v1/invoice", next(FIXTURES.glob("invoices/0002-*")).read_bytes()))
        message = json.loads(next(FIXTURES.glob("settlements/0002-*")).read_text("utf-8"))
        message["input"]["setlinfo"].update(bill_code="", bill_no="")
        key, = keys(insurance.done("/v1/settlement", message))
        link = eventually(lambda: finance.done(f"/v1/invoice/{invoice}")["value"].get("link"))
        self.assertEqual(link["settlement"], key)
        facts = insurance.done(f"/v1/settlement/{key}")["value"]["facts"]
        day = "/v1/lists/settlement.institution/{institution}:{insurance}:{date}".format(**facts)
        listed = insurance.done(day)
        self.assertEqual((keys(listed), listed["sums"]["totalFen"]), ([key], facts["totalFen"]))
        insurance.done(f"/v1/settlement/{key}/revoke", {"reason": "重结"})
        self.assertEqual(insurance.done(day)["inForce"], 0)
        self.assertEqual(insurance.ask(day.rsplit(":", 1)[0]).status, 400)

    def test_an_invoice_that_comes_late_and_names_no_settlement_is_linked_too(self):
        key, = keys(insurance.done("/v1/settlement", next(FIXTURES.glob("settlements/0000-*")).read_bytes()))
        invoice, = keys(finance.done("/v1/invoice", next(FIXTURES.glob("invoices/0000-*")).read_bytes()))
        link = eventually(lambda: finance.done(f"/v1/invoice/{invoice}")["value"].get("link"))
        self.assertEqual(link["settlement"], key)

    def test_an_insurer_reads_under_a_consent_and_neither_before_nor_after(self):
        key, number = recorded(), secrets.token_hex(16)
        package = (FIXTURES / "files/archive-package.xml").read_bytes()
        insurance.done("/v1/archive?place=460000", package, yilian_about=PATIENT)
        code = insurance.done("/v1/codes", {"person": PATIENT})["code"]
        facts = {"kinds": ["invoice"], "fromDate": 20250101, "purpose": "理赔", "uses": 1,
                 "expiresMs": int(time.time() * 1000) + 3_600_000}
        insurer.done(f"/v1/authorisation/{number}/request", {"facts": facts, "code": code})
        reading = f"/v1/invoice/{key}/open", {"purpose": "理赔", "authorisation": number}
        self.assertEqual(insurer.ask(*reading).status, 409)
        check_patient(number)
        insurance.done(f"/v1/authorisation/{number}/accept", {"person": PATIENT})
        self.assertIn(PATIENT.encode(), base64.b64decode(insurer.done(*reading)["files"][0]["content"]))
        self.assertEqual(insurer.program("other", "opener").refusal(*reading), (409, "authorisation.used_up"))
        clerk = insurance.program("clerk", "clerk")
        self.assertEqual(clerk.ask(f"/v1/authorisation/{number}/revoke", {}).status, 403)
        insurance.done(f"/v1/authorisation/{number}/revoke", {})
        self.assertEqual(insurer.refusal(*reading), (409, "authorisation.expired"))

    def test_the_same_archive_for_another_person_is_refused_and_not_called_known(self):
        outcomes = [archived(40, about=person).body["records"][0]
                    for person in (PATIENT, PATIENT, "110101199003077758")]
        self.assertEqual([row["outcome"] for row in outcomes], ["recorded", "known", "refused"])
        self.assertEqual(outcomes[2]["fault"]["code"], "record.other_person")

    def test_anybody_can_check_an_opened_file_against_the_ledger_and_its_sealer_a_dropped_one(self):
        key, file = new_invoice()
        finance.done("/v1/invoice", file)
        opened = finance.done(f"/v1/invoice/{key}/open", {"purpose": "核对"})
        blinding = opened["files"][0]["blinding"]
        commitment = hmac.digest(bytes.fromhex(blinding), b"\x2a\x01\0\0\0\x01" + file, "sm3")
        self.assertIn(commitment, world.proven(opened["proof"]).about("invoice", key).value)
        dropped = [(finance, file), (finance, file + b"\n"), (insurer, file), (finance.program("guest", "reader"), file)]
        self.assertEqual([desk.done("/v1/files", one).get("blinding") for desk, one in dropped], [blinding] + [None] * 3)

    def test_a_document_is_published_as_it_is_and_another_member_reads_its_newest_version(self):
        record = "/v1/publication/460000:ZC2026"
        publish = record + "/publish?sort=POLICY&fromDate=20260101&title=" + urllib.parse.quote("门诊待遇")
        for text in (b"first", b"second"):
            world.proven(insurance.done(publish, text)["proof"])
            approve("460000:ZC2026")
        self.assertEqual(base64.b64decode(insurer.done(record + "/open", {})["files"][0]["content"]), b"second")
        self.assertEqual(insurance.ask(publish.replace("POLICY", "LAW"), b"third").body["field"], "sort")

    def test_an_invoice_in_a_provinces_own_dialect_is_recorded_and_laid_out_once_the_desk_knows_it(self):
        file = (FIXTURES / "dialects/made-up.xml").read_bytes()
        self.assertEqual(finance.ask("/v1/invoice", file).status, 422)
        finance.kill()
        finance.configure(lambda settings: settings.update(dialects=[str(FIXTURES / "dialects/made-up.json")]))
        world.start()
        key, = keys(finance.done("/v1/invoice", file))
        self.assertEqual(finance.done("/v1/files", file)["key"], key)
        self.assertEqual(finance.done(f"/v1/invoice/{key}/layout", {"purpose": "打印"})[:4], b"%PDF")

    def test_a_line_that_the_ledger_has_for_another_person_is_refused_and_an_account_is_known(self):
        sample, = keys(insurance.done("/v1/settlement", next(FIXTURES.glob("settlements/0038-*")).read_bytes()))
        line = {"name": sample + "X", "facts": insurance.done(f"/v1/settlement/{sample}")["value"]["facts"] | {"invoice": ""}}
        rows = [insurance.ask("/v1/settlement?name=a.jsonl", line | {"person": person}).body["records"][0]
                for person in (PATIENT, PATIENT, "110101199003077758")]
        self.assertEqual([row["outcome"] for row in rows], ["recorded", "known", "refused"])
        archived(12)
        account = insurance.ask("/v1/account?name=a.jsonl", {"facts": {"place": "469001"}, "person": PATIENT})
        self.assertIn(account.status, (200, 422), account.body)

    def test_a_catalogue_file_sets_the_codes_of_a_publication(self):
        facts = {"sort": "CATALOGUE", "title": "医保药品目录", "fromDate": 20250101}
        insurance.done("/v1/publication?name=a.jsonl", {"name": "460000:YP2025", "facts": facts})
        items = "/v1/publication/460000:YP2025/items"
        answer = insurance.done(items + "?classBPercent=10", (FIXTURES / "catalogue.json").read_bytes())
        world.proven(answer["receipts"][0]["proof"])
        approve("460000:YP2025")
        command = "publication", "assess", "460000:YP2025", next(FIXTURES.glob("invoices/0011-*"))
        assessed = world.yilian(*command).splitlines()[:-1]
        world.yilian("publication", "items", "460000:YP2025", FIXTURES / "catalogue.json", "--class-b", 10)
        self.assertEqual(world.yilian(*command).splitlines()[:-1], assessed)
        other = insurance.ask(items, INVOICE)
        self.assertEqual((other.status, other.body["remedy"][:10]), (422, "body is a "))
        self.assertEqual(insurance.refusal("/v1/publication/460000:none/items", b"x"), (404, "record.not_found"))


class Rules(unittest.TestCase):
    def change(self, desk, **rules):
        before = desk.done("/v1/rules")
        self.addCleanup(lambda: desk.admin().done("/v1/rules", before))
        self.assertEqual(desk.admin().done("/v1/rules", rules), before | rules)

    def restrict_answers(self, name, organisations):
        """Three of four organisations agree, two of them at their desks."""
        rule = {"contract": "authorisation", "method": "answer", "organisations": organisations}
        file = world.folder / f"{name}.json"
        file.write_text(json.dumps({"changes": [{"setPermission": rule}]}))
        world.yilian("governance", "propose", name, "--changes", file, "--as", "audit-governor")
        world.yilian("governance", "vote", name, "yes", "--as", "audit-governor")
        self.assertRegex(finance.done("/v1/votes")["proposals"][0]["changes"][0], "restrict.* authorisation.answer")
        for desk in (finance, insurance):
            world.proven(desk.admin().done(f"/v1/votes/{name}", {"approve": True, "opinion": "同意"})["proof"])
        eventually(lambda: json.loads(world.yilian("governance", "show", name, "--json"))["status"] == "applied")

    def test_only_a_manager_changes_rules_and_a_wrong_one_changes_nothing(self):
        before, admin = finance.done("/v1/rules"), finance.admin()
        self.assertEqual(finance.refusal("/v1/rules", {"linkLate": False}), (403, "desk.not_permitted"))
        for wrong in ({"linkLate": "no"}, {"answerUses": None}, {"index": ["authorisation"]}, {"registrars": ["nobody"]},
                      {"feedback": {"channel": "a"}}, {"feedback": {"channel": "a", "member": "b", "c": ""}}):
            answer = admin.ask("/v1/rules", {"adopt": ["archive"]} | wrong)
            self.assertEqual((answer.status, answer.body["field"]), (400, *wrong))
        self.assertEqual(
            admin.refusal("/v1/rules", {"feedback": {"channel": "a", "member": "b"}}), (409, "relay.unknown_channel"))
        self.assertEqual(finance.done("/v1/rules"), before)

    def test_without_the_rule_a_use_waits_for_a_keeper_even_across_a_crash(self):
        key = recorded()
        reading = f"/v1/invoice/{key}/open", {"purpose": "理赔", "authorisation": consent(key, uses=2)}
        self.change(finance, answerUses=False)
        opener = finance.program("opener", "opener")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            def ask(name):
                return eventually(lambda: (answer := insurer.ask(*reading, idempotency_key=name)).status != 504 and answer)
            for decision, status in (("decline", 409), ("perform", 200)):
                asked = pool.submit(ask, decision)
                todo, = eventually(lambda: finance.done("/v1/todos")["todos"])
                self.assertEqual((todo["records"][0]["key"], todo["details"]["member"]), (key, "insurer"))
                path = f"/v1/todos/{todo['id']}/{decision}"
                self.assertEqual((opener.done("/v1/todos")["todos"], opener.ask(path, {}).status), ([], 404))
                if decision == "perform":
                    finance.kill()
                    world.start()
                finance.done(path, {})
                self.assertEqual(asked.result().status, status)
        eventually(lambda: not finance.done("/v1/todos")["todos"])

    def test_a_use_whose_answer_the_chain_refuses_for_a_while_is_answered_afterwards(self):
        key = recorded()
        reading = f"/v1/invoice/{key}/open", {"purpose": "理赔", "authorisation": consent(key, uses=1)}
        self.restrict_answers("restriction", ["audit-office"])
        with concurrent.futures.ThreadPoolExecutor() as pool:
            try:
                pool.submit(insurer.ask, *reading)
                todo, = eventually(lambda: finance.done("/v1/todos")["todos"])
                self.assertEqual((todo["retried"], todo["problem"]["status"]), (True, 409))
            finally:
                self.restrict_answers("release", [])
        eventually(lambda: not finance.done("/v1/todos")["todos"])
        self.assertIn(PATIENT.encode(), base64.b64decode(insurer.done(*reading)["files"][0]["content"]))

    def test_feedback_that_cannot_be_sent_waits_until_its_rule_ends(self):
        insurer.kill()
        insurer.configure(lambda settings: settings["rules"].update(feedback={"channel": "none", "member": "a"}))
        world.start()
        key = recorded()
        insurer.done(f"/v1/invoice/{key}/post", {"amountFen": 1, "postingId": "F-1"})
        todo, = eventually(lambda: [one for one in insurer.done("/v1/todos")["todos"] if one["records"][0]["key"] == key])
        self.assertEqual((todo["problem"]["code"], todo["retried"]), ("relay.unknown_channel", True))
        insurer.admin().done("/v1/rules", {"feedback": None})
        eventually(lambda: not insurer.state("SELECT 1 FROM desk_state WHERE kind = 'todos'"))

    def test_a_person_proposes_changes_and_a_wrong_one_is_named(self):
        path, admin = "/v1/proposals/pause", finance.admin()
        body = {"changes": [{"suspendMember": "insurer"}], "reason": "密钥待核查"}
        self.assertEqual(finance.refusal(path, body), (403, "desk.not_permitted"))
        wrong = admin.ask(path, body | {"changes": [{"suspend": "insurer"}]})
        self.assertEqual((wrong.status, wrong.body["field"]), (400, "changes"))
        self.assertIn("no field 'suspend'", wrong.body["remedy"])
        world.proven(admin.done(path, body)["proof"])
        self.addCleanup(world.yilian, "governance", "withdraw", "pause", "--as", "finance-governor")
        shown, = (proposal for proposal in insurance.done("/v1/votes")["proposals"] if proposal["id"] == "pause")
        self.assertEqual((shown["reason"], len(shown["changes"])), ("密钥待核查", 1))

    def test_no_program_votes_and_no_person_for_what_would_stop_the_chain(self):
        vote = {"approve": True, "opinion": "同意"}
        world.yilian("governance", "propose", "alone", "--replace-validator-key", "node-0", "04" + SM2_BASE, "--force",
                     "--as", "audit-governor")
        self.addCleanup(world.yilian, "governance", "withdraw", "alone", "--as", "audit-governor")
        self.assertEqual(finance.refusal("/v1/votes/alone", vote), (403, "desk.not_permitted"))
        admin = finance.admin()
        self.assertEqual(admin.refusal("/v1/votes/alone", vote), (422, "desk.objection"))
        against = {"approve": False, "opinion": "新节点尚未运行"}
        self.assertEqual([admin.done("/v1/votes/alone", against)["already"] for _ in "ab"], [False, True])

    def test_archives_are_found_by_their_text_also_after_a_rebuild_and_not_once_the_rule_is_off(self):
        def found(text, desk=insurance):
            return keys(desk.done("/v1/archive", yilian_text=urllib.parse.quote(text)))
        early, = keys(archived(50, "转诊单PZ20260077").body)
        self.change(insurance, index=["archive"])
        self.change(finance, index=["archive"])
        late, = keys(archived(51, "出院小结").body)
        eventually(lambda: found("虚构人子 出院") == [late])
        self.assertEqual(found("pz20260077"), [early])
        # Finance sees the record, and finds its words only while it may read them.
        record = f"/v1/archive/{late}"
        insurance.done(record + "/addReader", {"member": "finance"})
        eventually(lambda: found("虚构人子", finance) == [late])
        insurance.done(record + "/removeReader", {"member": "finance"})
        # Each of the two desks opened the record for its index, and had a hit.
        self.assertEqual((found("虚构人子", finance), openings(insurance, record)), ([], 4))
        insurance.kill()
        for file in insurance.home.glob("projection.sqlite*"):
            file.unlink()
        world.start()
        eventually(lambda: found("虚构人子 出院") == [late])
        insurance.admin().done("/v1/rules", {"index": []})
        self.assertEqual(insurance.ask("/v1/archive", yilian_text="a").status, 400)
        with contextlib.closing(sqlite3.connect(insurance.home / "projection.sqlite")) as database:
            eventually(lambda: not database.execute("SELECT key FROM archive_texts").fetchall())


class Once(unittest.TestCase):
    def test_an_opening_that_is_repeated_is_one_use_and_its_contents_are_not_kept(self):
        record = f"/v1/invoice/{recorded()}"
        first, again = (finance.done(record + "/open", {"purpose": "核对"}, idempotency_key="o") for _ in "ab")
        self.assertEqual((again["use"], again["files"], openings(finance, record)), (first["use"], first["files"], 1))
        attempts = finance.state("SELECT value FROM desk_state WHERE kind = 'attempts'")
        kept, = (value for value, in attempts if first["use"].encode() in value)
        self.assertLess(len(kept), 200)

    def test_a_key_tells_the_first_outcome_and_serves_no_other_request(self):
        record = f"/v1/invoice/{recorded()}"
        first, again = (finance.done(record + "/print", {}, idempotency_key="a") for _ in "ab")
        self.assertEqual((again, finance.done(record)["value"]["prints"]), (first, 1))
        self.assertEqual(
            finance.refusal(f"/v1/invoice/{recorded()}/print", {}, idempotency_key="a"),
            (422, "desk.idempotency_conflict"))

    def test_a_step_happens_once_although_the_desk_died_before_it_kept_the_answer(self):
        record, log = f"/v1/invoice/{recorded()}", finance.home / "desk.log"
        # The desk may be faster than the kill: then once more.
        for count in range(1, 20):
            size = log.stat().st_size
            with concurrent.futures.ThreadPoolExecutor() as pool:
                lost = pool.submit(finance.ask, record + "/print", {}, idempotency_key=f"k{count}")
                while log.stat().st_size == size and not lost.done():
                    time.sleep(0.001)
                finance.kill()
            signed = re.findall(r"\b[0-9a-f]{64}\b", log.read_text())[-1]
            world.start()
            answer = finance.ask(record + "/print", {}, idempotency_key=f"k{count}")
            self.assertEqual(answer.body["transaction"], signed)
            self.assertEqual(finance.done(record)["value"]["prints"], count)
            if not answer.headers["idempotent-replayed"]:
                return
        self.fail("the desk was never killed in time")


class Following(unittest.TestCase):
    def rows(self, statement=None):
        with contextlib.closing(sqlite3.connect(finance.home / "projection.sqlite")) as database, database:
            return sorted(database.execute(statement or "SELECT * FROM invoice_rows").fetchall(), key=str)

    def test_pages_of_a_search_have_each_hit_once_the_newest_first(self):
        made = [recorded() for _ in range(5)]
        eventually(lambda: made[-1] in keys(finance.done("/v1/invoice")))
        found, cursor = [], ""
        while cursor is not None:
            page = finance.done("/v1/invoice?amountFen.min=29290&status=RECORDED&limit=2" + cursor)
            for key in keys(page):
                world.proven(page["proofs"][0]).about("invoice", key)
            found, cursor = found + keys(page), page["cursor"] and "&cursor=" + page["cursor"]
        self.assertEqual((found[:5], len(found)), (made[::-1], len(set(found))))
        self.assertEqual(finance.refusal("/v1/invoice?amount=1"), (400, "request.invalid"))

    def test_an_export_has_the_hits_of_its_search_and_no_formula_of_a_rival(self):
        key, file = new_invoice(re.sub(rb"(<InvoicingPartyName>)[^<]*", '\\1=\u0301"\u0301,1'.encode(), INVOICE))
        finance.done("/v1/invoice", file)
        eventually(lambda: keys(insurance.done("/v1/invoice?limit=1")) == [key])
        answer = insurance.ask("/v1/exports/invoice?limit=1")
        row, = csv.DictReader(io.StringIO(answer.body.decode("utf-8-sig")))
        self.assertEqual((row["key"], row["amountFen"], row["institutionName"]), (key, "29290", "'=\u0301\"\u0301,1"))
        self.assertEqual(answer.headers["yilian-cursor"], insurance.done("/v1/invoice?limit=1")["cursor"])

    def test_no_text_in_an_export_turns_the_direction_of_writing(self):
        facts = {"sort": "POLICY", "title": "限额\u202e0001", "fromDate": 20250101}
        insurance.done("/v1/publication?name=a.jsonl", {"name": "460000:X1", "facts": facts})
        eventually(lambda: keys(insurer.done("/v1/publication")))
        self.assertIn('"限额\ufffd0001"', insurer.done("/v1/exports/publication").decode())

    def test_the_reading_log_is_searched_by_reader_and_time_and_each_hit_is_proven(self):
        key = recorded()
        finance.done(f"/v1/invoice/{key}/open", {"purpose": "抽查"})
        finance.done(f"/v1/invoice/{key}/print", {})
        catch_up(insurance)
        event, = insurance.done("/v1/changes?operation=use&actor=finance&limit=1")["events"]
        self.assertEqual((event["key"], event["reason"]), (key, {"purpose": "抽查", "operator": "system"}))
        self.assertEqual(world.proven(event["proof"]).facts[0].position, event["position"])
        later = insurance.done(f"/v1/changes?kind=invoice&timeMs.min={event['timeMs'] + 1}")["events"]
        self.assertEqual([(one["key"], one["operation"]) for one in later], [(key, "print")])

    def test_an_altered_projection_shows_no_false_hit_and_is_rebuilt_with_the_rows_it_had(self):
        finance.done(f"/v1/invoice/{recorded()}/print", {})
        catch_up(finance)
        before = self.rows()
        self.rows('UPDATE invoice_rows SET "amountFen" = 7')
        self.assertEqual(keys(finance.done("/v1/invoice?amountFen=7")), [])
        finance.kill()
        for file in finance.home.glob("projection.sqlite*"):
            file.unlink()
        world.start()
        eventually(lambda: self.rows() == before)

    def test_on_postgresql_the_desk_finds_the_same_records_and_follows_on(self):
        def found():
            return [keys(insurance.done(path)) for path in ("/v1/invoice?limit=1000", "/v1/invoice?amountFen.min=29290")]

        def restart(**setting):
            insurance.kill()
            insurance.configure(lambda settings: settings.update(setting))
            world.start()
        catch_up(insurance)
        before, server = found(), self.enterContext(postgresql())
        self.addCleanup(restart, postgresql=None)
        restart(postgresql=server)
        eventually(lambda: found() == before)
        catch_up(insurance)
        self.assertEqual(insurance.done("/v1/changes?limit=1").keys(), {"events", "cursor"})

    def test_a_stream_tells_only_what_was_asked_for_and_resumes_after_its_last_event(self):
        def notice(stream):
            lines = itertools.islice(stream, 40)
            return json.loads(next(line for line in lines if line.startswith(b"data:"))[5:])
        path = "/v1/events?kind=invoice&operation=print"
        with finance.open(path) as stream:
            made = [recorded(), recorded()]
            for key in reversed(made):
                finance.done(f"/v1/invoice/{key}/print", {})
            first = notice(stream)
        with finance.open(path, last_event_id=str(first["position"])) as stream:
            self.assertEqual([notice(stream)["key"], first["key"]], made)
        self.assertEqual(finance.refusal(path + "&from=99999999"), (400, "request.invalid"))

    def test_a_webhook_is_told_again_until_it_accepts(self):
        calls = []

        class Hook(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                events = json.loads(self.rfile.read(int(self.headers["content-length"])))["events"]
                calls.append((self.headers["authorization"], [event["key"] for event in events]))
                self.send_response_only(500 if len(calls) == 1 else 204)
                self.end_headers()

        with http.server.HTTPServer(("127.0.0.1", 0), Hook) as server:
            threading.Thread(target=server.serve_forever).start()
            self.addCleanup(server.shutdown)
            hook = {"url": f"http://127.0.0.1:{server.server_port}/", "token": "t", "operations": ["lock"]}
            insurance.kill()
            insurance.configure(lambda settings: settings.update(webhooks=[hook]))
            key = recorded()
            insurer.done(f"/v1/invoice/{key}/lock", {"purpose": "理赔", "expiresMs": int(time.time() * 1000) + 600_000})
            world.start()
            eventually(lambda: len(calls) == 2)
        self.assertEqual(calls, [("Bearer t", [key])] * 2)

    def test_without_a_node_the_desk_says_so_and_goes_on_when_it_is_back(self):
        key = recorded()
        world.signal_node(signal.SIGKILL)
        try:
            eventually(lambda: finance.done("/v1/network")["nodes"][0]["status"] is None)
            self.assertEqual(finance.refusal(f"/v1/invoice/{key}"), (503, "desk.no_node"))
        finally:
            world.start()
        catch_up(finance)


class Tour(unittest.TestCase):
    def test_every_kind_is_searched_and_shown_and_every_example_fits_its_schema(self):
        consent(recorded(), uses=1)
        catch_up(insurance)
        for kind in insurance.done("/v1/desk")["kinds"]:
            for key in keys(insurance.done(f"/v1/{kind['name']}?limit=1")):
                for path in (f"/v1/{kind['name']}/{key}", f"/v1/{kind['name']}/{key}/trail"):
                    world.proven(insurance.done(path)["proof"]).about(kind["namespace"], key)
        for one in insurance.done("/v1/persons", {"person": PATIENT})["lists"]:
            self.assertTrue(insurance.done("/v1/lists/{namespace}/{key}".format(**one))["complete"])
        document = insurance.done("/v1/openapi.json")
        types = {"object": dict, "array": list, "string": str, "integer": int, "boolean": bool, "null": type(None)}

        def check(value, schema, place):
            if "$ref" in schema:
                schema = document["components"]["schemas"][schema["$ref"].split("/")[-1]]
            names = schema.get("type", list(types))
            self.assertIn(type(value), [types[name] for name in ([names] if isinstance(names, str) else names)], place)
            self.assertIn(value, schema.get("enum", [value]), place)
            for item in value if isinstance(value, list) else []:
                check(item, schema.get("items", {}), place)
            for name in value.keys() & schema.get("properties", {}) if isinstance(value, dict) else []:
                check(value[name], schema["properties"][name], f"{place}.{name}")
        meanings = {one["name"]: one.get("description") for one in document["paths"]["/v1/archive"]["post"]["parameters"]}
        self.assertTrue(all(meanings.values()) and "四性检测" in meanings["checked"], meanings)
        for operation in (one for path in document["paths"].values() for one in path.values()):
            for part in (operation.get("requestBody", {"content": {}}), *operation["responses"].values()):
                for body in (body for name, body in part["content"].items() if "json" in name):
                    check(body["example"], body["schema"], operation["operationId"])


class Intruders(unittest.TestCase):
    def test_a_stranger_reaches_no_operation_and_a_reader_none_that_changes_or_opens(self):
        stranger, reader = Desk(insurance.home, finance.token), insurance.program("reader", "reader")
        for path, operations in stranger.done("/v1/openapi.json")["paths"].items():
            for method in operations:
                request = path.replace("{key}", "1:2"), {} if method == "post" else None
                self.assertEqual(stranger.ask(*request, method=method.upper()).status, 401, path)
                harmless = re.search("sessions|qr|files|publication/.*/open|/trails$", path)
                if method == "post" and not harmless or re.search("account|person|authorisation|packets|/(claim|fund|statement|payment|budget)", path):
                    self.assertEqual(reader.refusal(*request), (403, "desk.not_permitted"), path)
        self.assertEqual(reader.refusal("/v1/invoice", yilian_text="a"), (403, "desk.not_permitted"))

    def test_only_a_keepers_proof_says_whom_a_record_concerns(self):
        key, clerk = recorded(), finance.program("clerk", "clerk")
        tag = bytes.fromhex(finance.done("/v1/persons", {"person": PATIENT})["account"])
        for path in (f"/v1/invoice/{key}", f"/v1/invoice/{key}/trail"):
            proofs = [desk.done(path)["proof"] for desk in (finance, clerk)]
            self.assertEqual([tag in base64.b64decode(proof) for proof in proofs], [True, False])
            world.proven(proofs[1]).about("invoice", key)

    def test_a_password_is_no_token_and_a_removed_operators_session_ends(self):
        password = run("yilian-desk", "operator", "add", "A7", "--home", finance.home, "--roles", "reader")
        login = {"operator": "A7", "password": password}
        person = Desk(finance.home, eventually(lambda: finance.ask("/v1/sessions", login).body.get("token")))
        self.assertEqual(person.done("/v1/desk")["operator"], "A7")
        self.assertEqual(Desk(finance.home, password).ask("/v1/desk").status, 401)
        self.assertEqual(finance.ask("/v1/sessions", login | {"operator": "admin"}).status, 401)
        run("yilian-desk", "operator", "remove", "A7", "--home", finance.home)
        eventually(lambda: person.ask("/v1/desk").status == 401)

    def begin_upload(self, desk, path, length):
        """Sends the head of a request, and none of its body."""
        connection = self.enterContext(contextlib.closing(http.client.HTTPConnection(desk.url.removeprefix("http://"))))
        connection.request("POST", path, None, {"authorization": f"Bearer {desk.token}", "content-length": length})
        return connection

    def test_who_is_removed_while_sending_a_file_records_nothing(self):
        leaver, (key, file) = finance.program("leaver", "issuer"), new_invoice()
        upload = self.begin_upload(leaver, "/v1/invoice", len(file))
        upload.send(file[:1])
        run("yilian-desk", "operator", "remove", "leaver", "--home", finance.home)
        eventually(lambda: leaver.ask("/v1/desk").status == 401)
        upload.send(file[1:])
        self.assertEqual((upload.getresponse().status, finance.ask(f"/v1/invoice/{key}").status), (401, 404))

    def test_files_that_one_operator_never_sends_stop_no_other(self):
        staller = finance.program("staller", "reader")
        # More than one operator's slots and places in the queue.
        uploads = [self.begin_upload(staller, "/v1/files", 32 << 20) for _ in range(8 + 128 + 8)]
        # Until one is refused, a further request might take a place in the queue and be served.
        sockets = {upload.sock: upload for upload in uploads}
        first = select.select(list(sockets), [], [], 90)[0][0]
        self.assertEqual((sockets[first].getresponse().status, staller.ask("/v1/files", INVOICE).status), (429, 429))
        recorded()

    def test_a_registrar_learns_nothing_of_a_person_whose_identity_was_not_checked(self):
        recorded(), archived(12)
        registrar, answers = insurance.program("registrar", "clerk,registrar"), []
        for year in (2025, 2015):
            path = f"/v1/authorisation/{secrets.token_hex(16)}"
            facts = {"kinds": ["invoice"], "fromDate": year * 10_000 + 101, "untilDate": year * 10_000 + 1231,
                     "purpose": "x", "expiresMs": int(time.time() * 1000) + 3_600_000}
            registrar.done(path + "/request", {"facts": facts})
            answers.append(registrar.ask(path + "/accept?rehearse=true", {"person": PATIENT}).body)
        self.assertEqual((answers[0]["status"], answers[0]), (409, answers[1]))
        for route in (path + "/accept", "/v1/codes"):
            self.assertEqual(registrar.ask(route, {"person": "110101199003077758"}).body["value"], "")

    def test_a_use_that_can_never_be_answered_is_denied_and_takes_no_room(self):
        key, = keys(archived(60).body)
        number = consent(key, uses=1, kind="archive")
        before = insurance.done("/v1/rules")
        self.addCleanup(lambda: insurance.admin().done("/v1/rules", before))
        insurance.admin().done("/v1/rules", {"answerUses": False})
        with concurrent.futures.ThreadPoolExecutor() as pool:
            asked = pool.submit(insurer.refusal, f"/v1/archive/{key}/open", {"purpose": "理赔", "authorisation": number})
            eventually(lambda: insurance.done("/v1/todos")["todos"])
            insurance.done("/v1/archive?place=460000&update=true", package(60, "更正"), yilian_about=PATIENT)
            insurance.admin().done("/v1/rules", before)
            self.assertEqual(asked.result(), (409, "desk.denied"))
        eventually(lambda: not insurance.done("/v1/todos")["todos"])

    def test_a_name_that_cannot_be_is_no_lie_of_the_node(self):
        answer = insurance.ask("/v1/account/1/addTag?rehearse=true", {"tag": {"tag": "\0", "kind": "PHONE"}})
        self.assertEqual(answer.status, 409, answer.body)

    def test_no_request_makes_the_desk_read_a_file_of_its_machine(self):
        line = json.dumps({"name": "460000:X", "facts": {"date": 20250301, "institution": "局"},
                           "files": [str(world.folder / "passphrase")]})
        for path, body in (("?name=a.jsonl", line.encode()), ("", zipped({"a.jsonl": line}))):
            self.assertEqual(insurance.refusal("/v1/archive" + path, body), (422, "record.unusable_file"))
        self.assertEqual(insurance.ask("/static/../desk.json").status, 404)
        self.assertEqual(list((insurance.home / "incoming").iterdir()), [])

    def test_an_export_on_standard_output_has_nothing_behind_it(self):
        command = "audit incident --from 2025-01-01 --summary stolen --out /dev/stdout --dir".split()
        done = subprocess.run([PROGRAMS / "yilian", *command, world.folder], capture_output=True, check=True)
        file = world.folder.with_name("piped.audit")
        file.write_bytes(done.stdout)
        self.assertIn("PROVEN", run("yilian", "audit", "verify", file, "--genesis", world.folder / "genesis.json"))

    def test_only_the_files_of_this_build_are_cached(self):
        page = insurance.ask("/")
        script = re.search(r'src="(/static/[0-9a-f]{16}/main.js)"', page.body.decode())[1]
        self.assertIn("immutable", insurance.ask(script).headers["cache-control"])
        for path in "/", "/v1/desk", "/static/main.js", f"/static/{'0' * 16}/main.js":
            answer = insurance.ask(path)
            self.assertEqual((answer.status, answer.headers["cache-control"]), (200, "no-store"), path)

    def test_a_small_archive_cannot_unpack_to_much_work(self):
        for files in ({"a.jsonl": "{}\r" * 5000}, {f"{n}.xml": "x" for n in range(1025)}, {"a": bytes(65 << 20)}):
            self.assertEqual(insurance.refusal("/v1/archive", zipped(files)), (413, "request.too_large"))

    def test_who_only_records_cannot_give_a_file_to_another_member(self):
        issuer = finance.program("issuer", "issuer")
        self.assertEqual(issuer.ask("/v1/invoice?owner=insurer", new_invoice()[1]).status, 403)

    def test_a_node_that_tells_of_a_far_position_is_left_and_stops_no_follower(self):
        node = json.loads((insurance.home / "desk.json").read_text())["nodes"][-1]
        lies = []

        class Liar(http.server.BaseHTTPRequestHandler):
            def do_GET(self):
                if self.path.startswith("/v1/events"):
                    lies.append(self.path)
                    status, kind, body = 200, "text/event-stream", b'data: {"position":"1000000000000"}\n\n'
                else:
                    with contextlib.closing(http.client.HTTPConnection(node.removeprefix("http://"))) as true:
                        sent = self.rfile.read(int(self.headers["content-length"] or 0))
                        true.request(self.command, self.path, sent, dict(self.headers))
                        answer = true.getresponse()
                        status, kind, body = answer.status, answer.headers["content-type"], answer.read()
                    if self.path == "/v1/log/pages":
                        lies.append(self.path)
                        # The field `next` again, with 2 ** 42: the last one counts.
                        body += b"\x10" + b"\x80" * 6 + b"\x01"
                self.send_response_only(status)
                self.send_header("content-type", kind)
                self.end_headers()
                self.wfile.write(body)
            do_POST = do_GET

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Liar) as server:
            threading.Thread(target=server.serve_forever).start()
            self.addCleanup(server.shutdown)
            insurance.kill()
            insurance.configure(lambda settings: settings.update(nodes=[f"http://127.0.0.1:{server.server_port}", node]))
            world.start()
            eventually(lambda: lies)
            catch_up(insurance)
            server.shutdown()
        self.assertTrue(lies)

    def test_no_key_ends_the_desk(self):
        for key in ("x" * 9000, "\0", ":", "../../status", "票" * 200, "a?b#c"):
            record = "/v1/invoice/" + urllib.parse.quote(key, safe="")
            for request in ((record,), (record + "/print", {}), (record + "/open", {"purpose": "a"})):
                self.assertIn(finance.ask(*request).status, (400, 404, 409), request)
