"""What a member's systems do with its desk, and what an intruder cannot."""
import base64
import concurrent.futures
import contextlib
import csv
import http.client
import http.server
import io
import itertools
import json
import re
import secrets
import signal
import sqlite3
import threading
import time
import unittest
import urllib.parse
import zipfile

from world import FIXTURES, Desk, World, eventually, run

INVOICE = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
PATIENT = re.search(rb">(\d{17}[\dX])</PayerPartyCode", INVOICE)[1].decode()
NUMBERS = itertools.count(1_000_000_000)


def setUpModule():
    global world, finance, insurance, insurer
    world = World()
    unittest.addModuleCleanup(world.end)
    finance, insurance, insurer = map(world.desk, ("finance", "insurance", "insurer"))
    finance.configure(lambda settings: settings["rules"].update(indexOpened=True))
    assert finance.url in world.start()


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
        account = insurance.done("/v1/persons", {"person": PATIENT})["account"]
        code = insurance.done("/v1/codes", {"person": PATIENT})["code"]
        facts = {"kinds": ["invoice"], "fromDate": 20250101, "purpose": "理赔", "uses": 1,
                 "expiresMs": int(time.time() * 1000) + 3_600_000}
        insurer.done(f"/v1/authorisation/{number}/request", {"facts": facts, "code": code})
        reading = f"/v1/invoice/{key}/open", {"purpose": "理赔", "authorisation": number}
        self.assertEqual(insurer.ask(*reading).status, 409)
        check = {"purpose": number, "means": "FACE", "outcome": "VERIFIED", "provider": "公安"}
        insurance.done(f"/v1/account/{account}/checkIdentity", {"check": check})
        insurance.done(f"/v1/authorisation/{number}/accept", {"person": PATIENT})
        self.assertIn(PATIENT.encode(), base64.b64decode(insurer.done(*reading)["files"][0]["content"]))
        self.assertEqual(insurer.program("other", "opener").refusal(*reading), (409, "authorisation.used_up"))
        clerk = insurance.program("clerk", "clerk")
        self.assertEqual(clerk.ask(f"/v1/authorisation/{number}/revoke", {}).status, 403)
        insurance.done(f"/v1/authorisation/{number}/revoke", {})
        self.assertEqual(insurer.refusal(*reading), (409, "authorisation.expired"))


class Once(unittest.TestCase):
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
        eventually(lambda: keys(insurer.done("/v1/invoice?limit=1")) == [key])
        answer = insurer.ask("/v1/exports/invoice?limit=1")
        row, = csv.DictReader(io.StringIO(answer.body.decode("utf-8-sig")))
        self.assertEqual((row["key"], row["amountFen"], row["institutionName"]), (key, "29290", "'=\u0301\"\u0301,1"))
        self.assertEqual(answer.headers["yilian-cursor"], insurer.done("/v1/invoice?limit=1")["cursor"])

    def test_only_what_was_opened_is_found_by_its_text(self):
        opened, closed = recorded(), recorded()
        catch_up(finance)
        finance.done(f"/v1/invoice/{opened}/open", {"purpose": "核对"})
        found = keys(finance.done("/v1/invoice", yilian_text=PATIENT))
        self.assertEqual((opened in found, closed in found), (True, False))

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


class Intruders(unittest.TestCase):
    def test_a_stranger_reaches_no_operation_and_a_reader_none_that_changes_or_opens(self):
        stranger, reader = Desk(insurance.home, finance.token), insurance.program("reader", "")
        for path, operations in stranger.done("/v1/openapi.json")["paths"].items():
            for method in operations:
                request = path.replace("{key}", "1:2"), {} if method == "post" else None
                self.assertEqual(stranger.ask(*request, method=method.upper()).status, 401, path)
                harmless = re.search("sessions|qr|files|publication/.*/open", path)
                if method == "post" and not harmless or re.search("account|person", path):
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
        password = run("yilian-desk", "operator", "add", "A7", "--home", finance.home)
        login = {"operator": "A7", "password": password}
        person = Desk(finance.home, eventually(lambda: finance.ask("/v1/sessions", login).body.get("token")))
        self.assertEqual(person.done("/v1/desk")["operator"], "A7")
        self.assertEqual(Desk(finance.home, password).ask("/v1/desk").status, 401)
        self.assertEqual(finance.ask("/v1/sessions", login | {"operator": "admin"}).status, 401)
        run("yilian-desk", "operator", "remove", "A7", "--home", finance.home)
        eventually(lambda: person.ask("/v1/desk").status == 401)

    def test_no_request_makes_the_desk_read_a_file_of_its_machine(self):
        line = json.dumps({"name": "460000:X", "facts": {"date": 20250301, "institution": "局"},
                           "files": [str(world.folder / "passphrase")]})
        for path, body in (("?name=a.jsonl", line.encode()), ("", zipped({"a.jsonl": line}))):
            self.assertEqual(insurance.refusal("/v1/archive" + path, body), (422, "record.unusable_file"))
        self.assertEqual(insurance.ask("/static/../desk.json").status, 404)
        self.assertEqual(list((insurance.home / "incoming").iterdir()), [])

    def test_a_small_archive_cannot_unpack_to_much_work(self):
        for files in ({"a.jsonl": "{}\r" * 5000}, {f"{n}.xml": "x" for n in range(1025)}, {"a": bytes(65 << 20)}):
            self.assertEqual(insurance.refusal("/v1/archive", zipped(files)), (413, "request.too_large"))

    def test_who_only_records_cannot_give_a_file_to_another_member(self):
        issuer = finance.program("issuer", "issuer")
        self.assertEqual(issuer.ask("/v1/invoice?owner=insurer", new_invoice()[1]).status, 403)

    def test_a_desk_does_not_link_what_another_place_settled(self):
        def pair(number):
            invoice, = keys(finance.done("/v1/invoice", next(FIXTURES.glob(f"invoices/{number}-*")).read_bytes()))
            return lambda: finance.done(f"/v1/invoice/{invoice}")["value"]

        def settle(place, invoice):
            line = {"name": f"{place}:{invoice()['facts']['settled']['id']}",
                    "facts": facts | {"carePlace": place, "enrolmentPlace": place, "invoice": ""}}
            insurance.done("/v1/settlement?name=a.jsonl", line)
        sample, = keys(insurance.done("/v1/settlement", next(FIXTURES.glob("settlements/0038-*")).read_bytes()))
        facts = insurance.done(f"/v1/settlement/{sample}")["value"]["facts"]
        victim, later = pair("0003"), pair("0004")
        settle("469001", victim)
        settle("460000", later)
        eventually(lambda: "link" in later())
        self.assertNotIn("link", victim())

    def test_a_node_that_tells_of_a_far_position_is_left_and_stops_no_follower(self):
        node, lies = json.loads((insurer.home / "desk.json").read_text())["nodes"][0], []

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
                self.send_response_only(status)
                self.send_header("content-type", kind)
                self.end_headers()
                self.wfile.write(body)
            do_POST = do_GET

        with http.server.ThreadingHTTPServer(("127.0.0.1", 0), Liar) as server:
            threading.Thread(target=server.serve_forever).start()
            self.addCleanup(server.shutdown)
            insurer.kill()
            insurer.configure(lambda settings: settings.update(nodes=[f"http://127.0.0.1:{server.server_port}", node]))
            world.start()
            catch_up(insurer)
            server.shutdown()
        self.assertTrue(lies)

    def test_no_key_ends_the_desk(self):
        for key in ("x" * 9000, "\0", ":", "../../status", "票" * 200, "a?b#c"):
            record = "/v1/invoice/" + urllib.parse.quote(key, safe="")
            for request in ((record,), (record + "/print", {}), (record + "/open", {"purpose": "a"})):
                self.assertIn(finance.ask(*request).status, (400, 404, 409), request)
