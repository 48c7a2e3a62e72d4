"""The ways to a desk: the libraries in clients/, a generated client, and the commands of the guide."""
import base64
import functools
import http.server
import io
import itertools
import json
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import threading
import time
import typing
import unittest
import zipfile

from case_files import package, page
from test_chains import CHANNEL, manifest
from waiting import eventually
from world import FIXTURES, PROGRAMS, ROOT, Desk, World, base_port, run
from yilian import fields as typed
from yilian.Generated.routes import Routes

DRIVERS = pathlib.Path(__file__).resolve().with_name("drivers")
GENERATOR = ROOT / ".build/desk-venv/bin"
INVOICE = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
AMOUNT, AMOUNT_AND_A_FEN = bytes.fromhex("d4c903"), bytes.fromhex("d6c903")  # As `sint64`.
# This IPv6 form of 127.0.0.1 counts as another machine.
OTHER_MACHINE = "::ffff:7f00:1"
NUMBERS = itertools.count(2_000_000_000)


def setUpModule():
    global world, finance, insurance, insurer
    world = World()
    unittest.addModuleCleanup(world.end)
    finance, insurance, insurer = map(world.desk, ("finance", "insurance", "insurer"))
    world.start()


def new_invoice():
    number = str(next(NUMBERS))
    return f"46060225:{number}", INVOICE.replace(b"7766385917", number.encode())


def recorded():
    key, file = new_invoice()
    finance.done("/v1/invoice", file)
    return key


def without_blinding(file):
    return {name: value for name, value in file.items() if name != "blinding"}


def zipped(files):
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as folder:
        for name, content in files.items():
            folder.writestr(name, content)
    return archive.getvalue()


def output(*command, **options):
    done = subprocess.run(command, capture_output=True, timeout=300, **options)
    assert done.returncode == 0, f"{command}: {(done.stdout + done.stderr).decode()}"
    return done.stdout.decode()


class Proxy(http.server.BaseHTTPRequestHandler):
    """Passes each request on to finance, but answers with the server's `lies` while there are any.

    A lie is a status and a body. With the status `None` the connection breaks within the body.
    """

    def do_GET(self):
        body = self.rfile.read(int(self.headers["content-length"])) if self.command == "POST" else None
        headers = {name: value for name, value in self.headers.items() if name.lower() == "idempotency-key"}
        self.server.last_path = self.path
        getattr(self.server, "paths", []).append(self.path)
        truth = finance.ask(self.path, body, **headers)
        status, answer = self.server.lies.pop(0) if self.server.lies else truth[:2]
        content = json.dumps(answer).encode()
        self.send_response(status or 200)
        self.send_header("Content-Length", len(content))
        self.send_header("Connection", "close")
        self.send_header("Location", self.path)
        self.end_headers()
        self.wfile.write(content if status else content[:1])

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Library:
    """What holds in each language. A driver answers with a result, or with the name of an error."""

    @classmethod
    def setUpClass(cls):
        cls.driver = cls.enterClassContext(subprocess.Popen(
            [*cls.command(), world.folder / "genesis.json"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"))
        cls.addClassCleanup(cls.driver.kill)
        cls.proxy = cls.enterClassContext(http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), Proxy))
        threading.Thread(target=cls.proxy.serve_forever, daemon=True).start()
        cls.addClassCleanup(cls.proxy.shutdown)
        cls.description = finance.done("/v1/desk")
        cls.key, cls.other = recorded(), recorded()
        cls.path = f"/v1/invoice/{cls.key}"

    def call(self, *line):
        print(json.dumps(line), file=self.driver.stdin, flush=True)
        return json.loads(self.driver.stdout.readline())

    def connect(self, desk):
        self.call("connect", desk.url, desk.token, 300, None)

    def deceive(self, *lies, age=300):
        self.proxy.lies = list(lies)
        self.call("connect", f"http://127.0.0.1:{self.proxy.server_port}", "any", age, self.description)

    def test_an_invoice_is_recorded_opened_paid_once_and_proven(self):
        key, file = new_invoice()
        self.connect(finance)
        self.assertIsNone(self.call("show", "invoice", key))
        for outcome in "recorded", "known":
            [row] = self.call("record", "invoice", file.hex(), {})
            self.assertEqual((row["key"], row["outcome"]), (key, outcome))
        self.assertEqual(row["record"]["value"]["facts"]["amountFen"], 29290)
        files = self.call("open", "invoice", key, {"purpose": "核对"})
        self.assertEqual(files, [{"type": "xml", "content": file.hex(), "proven": True, "name": None}])
        self.connect(insurer)
        post, claim = ("step", "invoice", key, "post"), {"amountFen": 10000, "postingId": "X-1"}
        self.assertEqual([self.call(*post, claim, key + end)["already"] for end in "aab"], [False, False, True])
        refusal = self.call(*post, claim | {"postingId": "X-2"}, key + "c")
        self.assertEqual(refusal, "409 invoice.exceeds_remaining amountFen")
        trail = self.call("trail", "invoice", key)
        self.assertEqual([event["operation"] for event in trail["events"]], ["putBlue", "use", "post"])
        self.assertTrue(trail["complete"])
        self.assertEqual(trail["value"], insurer.done(f"/v1/invoice/{key}")["value"])

    def test_other_kinds_are_decoded_as_the_desk_spells_them(self):
        self.connect(insurance)
        for kind, file, parameters in [
            ("settlement", "settlements/0001-4600202546663427770001.json", {}),
            ("archive", "files/archive-package.xml", {"place": "460000", "about": "460107202101105065"}),
        ]:
            [row] = self.call("record", kind, (FIXTURES / file).read_bytes().hex(), parameters)
            self.assertEqual(row["record"]["value"], insurance.done(f"/v1/{kind}/{row['key']}")["value"])
        self.assertIsNone(self.call("show", "publication", "460000:none"))

    def test_the_rows_of_an_import_are_proven_in_one_further_request(self):
        files = dict(new_invoice() for _ in range(5))
        archive = zipped({f"{key[9:]}.xml": file for key, file in files.items()})
        self.deceive()
        self.proxy.paths = []
        rows = self.call("record", "invoice", archive.hex(), {})
        self.assertEqual([row["record"]["key"] for row in rows], list(files))
        paths = [path.partition("?")[0] for path in self.proxy.paths]
        self.assertEqual(paths, ["/v1/invoice", "/v1/invoice/trails"])

        # A desk cannot prove one row with the trail of another.
        answer = finance.done("/v1/invoice", archive)
        trails = finance.done("/v1/invoice/trails", {"keys": list(files)})["trails"]
        trails[0]["proof"] = trails[1]["proof"]
        self.deceive((200, answer), (200, {"trails": trails}))
        self.assertIsInstance(self.call("record", "invoice", archive.hex(), {}), str)

    def test_a_key_is_accepted_with_its_kind_in_front(self):
        key = recorded()
        printed = f"invoice/{key}"
        self.connect(finance)
        for method in "show", "trail":
            self.assertEqual((self.call(method, "invoice", printed) or {}).get("key"), key)
        self.assertEqual(self.call("step", "invoice", printed, "print", {}, key)["record"]["key"], key)
        self.assertEqual(self.call("open", "invoice", printed, {"purpose": "核对"})[0]["type"], "xml")
        self.assertIsNone(self.call("show", "invoice", "invoice/46060225:0000000000"))
        self.assertIsNone(self.call("show", "account", "account/" + "0" * 64))

    def test_a_number_that_the_ledger_keeps_as_a_hash_finds_its_record(self):
        self.connect(insurance)
        serial = str(next(NUMBERS))[-3:]
        # The second number looks like an identity number.
        for number in f"J042-YB·2026-D30-{serial}1", f"46010020260305{serial}1":
            file = zipped(package(number, {"1.png": page(1)}))
            [row] = self.call("record", "archive", file.hex(), {"place": "460100"})
            self.assertRegex(row["key"], "^460100:[0-9a-f]{32}$")
            for method in "show", "trail":
                self.assertEqual(self.call(method, "archive", f"460100:{number}")["key"], row["key"])
            self.assertIsNone(self.call("show", "archive", f"460100:{number[:-1]}2"))

    def test_a_key_that_cannot_be_completed_is_proven_absent(self):
        self.connect(finance)
        for kind, key in ("invoice", "7766385917"), ("settlement", "settlement/S1"), ("claim", "LX1"):
            with self.subTest(key):
                self.assertIsNone(self.call("show", kind, key))

    def test_a_search_goes_on_at_its_cursor(self):
        older, newer = recorded(), recorded()
        eventually(lambda: finance.done(f"/v1/invoice?number={newer[9:]}")["records"])
        self.connect(finance)
        filters = {"institutionName": "海南省人民医院", "limit": 1}
        first = self.call("search", "invoice", filters, None)
        second = self.call("search", "invoice", filters, first["cursor"])
        self.assertEqual([hit["key"] for hit in first["records"] + second["records"]], [newer, older])
        self.assertEqual(self.call("search", "invoice", {"amountFen.max": 1}, None), {"records": [], "cursor": None})

    def test_an_altered_amount_is_refused(self):
        answer = finance.done(self.path)
        answer["value"]["facts"]["amountFen"] += 1
        proof = base64.b64decode(answer["proof"])
        value = world.proven(answer["proof"]).about("invoice", self.key).value
        forged = proof.replace(value, value.replace(AMOUNT, AMOUNT_AND_A_FEN))
        page = {"records": [answer], "proofs": [answer["proof"]], "cursor": None}
        self.deceive((200, answer), (200, answer | {"proof": base64.b64encode(forged).decode()}), (200, page))
        self.assertEqual(self.call("show", "invoice", self.key), "OTHER_ANSWER")
        self.assertEqual(self.call("show", "invoice", self.key), "WRONG_VALUE")
        self.assertEqual(self.call("search", "invoice", {}, None), "OTHER_ANSWER")
        self.assertEqual(self.call("show", "invoice", self.key)["value"]["facts"]["amountFen"], 29290)

    def test_an_opened_file_that_was_changed_on_the_way_is_refused(self):
        purpose = {"purpose": "核对"}
        own, other = (finance.done(f"/v1/invoice/{key}/open", purpose) for key in (self.key, self.other))
        [file] = own["files"]
        changed = file | {"content": base64.b64encode(base64.b64decode(file["content"]) + b" ").decode()}
        for name, lie, fault in [
            ("changed", own | {"files": [changed]}, "OTHER_COMMITMENT"),
            ("changed, without its blinding", own | {"files": [without_blinding(changed)]}, "OTHER_COMMITMENT"),
            ("true, without its blinding", own | {"files": [without_blinding(file)]}, "OTHER_COMMITMENT"),
            ("one more", own | {"files": [file, without_blinding(changed)]}, "OTHER_COMMITMENT"),
            ("none", own | {"files": []}, "OTHER_COMMITMENT"),
            ("another record's file", own | {"files": other["files"]}, "OTHER_COMMITMENT"),
            ("another record's answer", other, "OTHER_ANSWER"),
        ]:
            self.deceive((200, lie))
            self.assertEqual(self.call("open", "invoice", self.key, purpose), fault, name)

    def test_each_version_of_an_archive_opens_with_its_documents_proven(self):
        number, pages = f"V{next(NUMBERS)}", {f"{place}.png": page(place, 16) for place in range(1, 5)}
        key, purpose = f"460100:{number}", {"purpose": "审计"}
        versions = {1: {"1.png": page(9, 16)}, 2: pages}
        for version, documents in versions.items():
            insurance.done(f"/v1/archive?place=460100&update={str(version > 1).lower()}", zipped(package(number, documents)))
        self.connect(insurance)
        for version, documents in [*versions.items(), (None, pages)]:
            files = self.call("open", "archive", key, purpose | ({"version": version} if version else {}))
            self.assertEqual([file["proven"] for file in files], [True] * (len(documents) + 1))
            self.assertEqual({file["name"]: bytes.fromhex(file["content"]) for file in files[1:]}, documents)
        own, earlier = (insurance.done(f"/v1/archive/{key}/open", purpose | more) for more in ({}, {"version": 1}))
        main, first, second, *_ = own["files"]
        self.assertNotIn("blinding", first)
        for name, lie in [
            ("another page", own | {"files": [main, first | {"content": earlier["files"][1]["content"]}]}),
            ("another page's name", own | {"files": [main, first | {"name": second["name"]}]}),
            ("a page as the main file", own | {"files": [first]}),
            ("no list", own | {"digests": ""}),
            ("an earlier version", earlier),
        ]:
            self.deceive((200, lie))
            self.assertEqual(self.call("open", "archive", key, purpose), "OTHER_COMMITMENT", name)

    def test_a_published_file_is_checked_by_its_digest(self):
        key, file = f"460000:P{next(NUMBERS)}", world.folder.with_name("notice.txt")
        file.write_bytes(b"notice")
        world.yilian("publication", "publish", key, "--sort", "policy", "--title", "通知", "--from", 20250101, "--file", file,
                     "--operator", "staff:H1")
        self.connect(insurance)
        self.assertEqual([one["proven"] for one in self.call("open", "publication", key, {})], [True])
        own = insurance.done(f"/v1/publication/{key}/open", {})
        self.deceive((200, own | {"files": [own["files"][0] | {"content": "AAAA"}]}))
        self.assertEqual(self.call("open", "publication", key, {}), "OTHER_COMMITMENT")

    def test_a_token_is_taken_as_its_file_has_it(self):
        self.call("connect", finance.url, f"{finance.token}\n", 300, None)
        self.assertEqual(self.call("show", "invoice", self.key)["key"], self.key)

    def test_a_forged_description_is_not_asked_for(self):
        self.deceive()
        self.call("connect", f"http://127.0.0.1:{self.proxy.server_port}", "any", 300, None)
        self.assertEqual(self.call("show", "invoice", self.key)["money"]["amountFen"], 29290)
        self.assertNotEqual(self.proxy.last_path, "/v1/desk")

    def test_a_proof_of_something_else_is_refused(self):
        own, absent = finance.done(self.path), finance.ask("/v1/invoice/46060225:0000000000").body
        other = finance.done(f"/v1/invoice/{self.other}") | {"key": self.key}
        for method, lie, fault in [
            ("show", (200, other), "OTHER_ANSWER"),
            ("show", (404, absent), "OTHER_ANSWER"),
            ("show", (404, absent | {"proof": own["proof"]}), "OTHER_ANSWER"),
            ("trail", (200, own), "OTHER_ANSWER"),
            ("show", (200, {"value": own["value"]}), "MALFORMED"),
        ]:
            self.deceive(lie)
            self.assertEqual(self.call(method, "invoice", self.key), fault, lie)
        self.deceive((200, {"records": [other], "proofs": [other["proof"]], "cursor": None}))
        self.assertEqual(self.call("search", "invoice", {}, None), "OTHER_ANSWER")

    def test_a_receipt_of_another_record_or_step_or_of_a_refusal_is_no_success(self):
        elsewhere = finance.done(f"/v1/invoice/{self.other}/print", {})
        posted = insurer.done(self.path + "/post", {"amountFen": 1, "postingId": "X"})
        refused = insurer.ask(self.path + "/post", {"amountFen": 29290, "postingId": "Y"}).body
        for step, lie in [
            ("print", elsewhere), ("print", posted), ("post", refused | {"already": True}),
            ("post", posted | {"transaction": refused["transaction"]}),
        ]:
            self.deceive((200, lie))
            self.assertEqual(self.call("step", "invoice", self.key, step, {}, self.key), "OTHER_ANSWER", lie)
        for key, outcome in (self.key, "recorded"), (new_invoice()[0], "known"):
            row = {"file": "body", "key": key, "outcome": outcome, "notes": []}
            self.deceive((200, {"records": [row], "receipts": [elsewhere]}))
            self.assertEqual(self.call("record", "invoice", "00", {}), "OTHER_ANSWER", outcome)

    def test_a_workflow_is_not_begun_as_a_step(self):
        self.deceive()
        self.proxy.last_path = None
        for path, operations in finance.done("/v1/openapi.json")["paths"].items():
            names = re.fullmatch(r"/v1/(\w+)/{key}/(\w+)", path)
            route = operations.get("post")
            if names and route and not route["summary"].startswith("Calls `"):
                if re.search('"(receipts|transaction)"', json.dumps(route["responses"]["200"])):
                    self.assertEqual(self.call("step", names[1], "460000:1", names[2], {}, "1"), "MISUSED", path)
        self.assertIsNone(self.proxy.last_path)

    def test_each_route_of_the_desk_has_a_method(self):
        paths = finance.done("/v1/openapi.json")["paths"].values()
        names = {operation["operationId"] for operations in paths for operation in operations.values()}
        self.connect(finance)
        self.assertEqual(names - set(self.call("routes")), set(), "run scripts/generate-clients")

    def test_routes_carry_files_both_ways_and_fields_parameters_and_events(self):
        key, file = new_invoice()
        self.connect(finance)
        [row] = self.call("route", "invoiceImport", list(file))["records"]
        self.assertEqual((row["key"], row["outcome"]), (key, "recorded"))
        layout = self.call("route", "invoiceLayout", key, {"purpose": "归档", "format": "ofd"})
        with zipfile.ZipFile(io.BytesIO(bytes.fromhex(layout))) as package:
            self.assertIn(file, map(package.read, package.namelist()))
        for _ in range(2):
            self.call("route", "invoicePrint", key, {}, {"rehearse": False}, f"{key}-print")
        self.assertEqual(self.call("route", "invoiceShow", key)["value"]["prints"], 1)
        self.assertEqual(self.call("route", "events", {"from": 0, "kind": "invoice"})["kind"], "invoice")
        self.assertEqual(self.call("route", "events", {"kind": "none"}), "400 request.invalid kind")
        self.assertEqual(self.call("route", "invoiceLayout", key, {}), "400 request.invalid purpose")
        self.connect(finance.admin())
        self.assertEqual(self.call("route", "logOut"), {})
        self.assertEqual(self.call("route", "describe")[:3], "401")

    def test_an_old_state_is_refused(self):
        before = finance.done(self.path)
        finance.done(self.path + "/print", {})
        self.deceive((200, finance.done(self.path)), (200, before))
        self.assertEqual(self.call("show", "invoice", self.key)["key"], self.key)
        self.assertEqual(self.call("show", "invoice", self.key), "TOO_OLD")
        self.deceive((200, before), age=0)
        self.assertEqual(self.call("show", "invoice", self.key), "TOO_OLD")

    def test_a_step_whose_answer_is_lost_happens_once_and_an_opening_is_not_repeated(self):
        key = recorded()
        for prints, status in enumerate((None, 503), start=1):
            self.deceive((status, {}))
            step = self.call("step", "invoice", key, "print", {}, f"{key}-{prints}")
            self.assertEqual(step["record"]["value"]["prints"], prints)
        self.deceive((503, {}))
        self.assertEqual(self.call("open", "invoice", key, {"purpose": "核对"}), "UNANSWERED")

    def test_the_page_of_a_proxy_is_no_verdict_and_a_redirect_is_not_followed(self):
        for status in 408, 502:
            self.deceive((status, "away"))
            self.assertEqual(self.call("show", "invoice", self.key)["key"], self.key)
        self.deceive((307, "moved"))
        self.assertEqual(self.call("show", "invoice", self.key), "MALFORMED")

    def test_plain_http_goes_to_another_machine_only_if_its_host_is_protected(self):
        self.deceive()
        self.proxy.last_path = None
        address = f"[{OTHER_MACHINE}]:{self.proxy.server_port}"
        for url in f"http://{address}", f"HTTP://{address}", f"http://localhost@{address}":
            self.assertEqual(self.call("connect", url, "any", 300, None), "MISUSED", url)
            self.assertEqual(self.call("protect", url, "localhost"), "MISUSED", url)
        self.assertIsNone(self.call("connect", f"https://{address}", "any", 300, None))
        self.assertIsNone(self.proxy.last_path)
        for host in OTHER_MACHINE, f"[{OTHER_MACHINE.upper()}]":
            self.assertIsNone(self.call("protect", f"http://{address}", host))
            self.assertEqual(self.call("show", "invoice", self.key)["key"], self.key)


class Python(Library, unittest.TestCase):
    @staticmethod
    def command():
        return sys.executable, "-B", DRIVERS / "driver.py"

    def test_a_route_takes_its_typed_fields_or_a_dict(self):
        self.assertEqual(typing.get_type_hints(Routes.claim_make)["fields"], typed.ClaimMake | dict)
        hints = {name: typing.get_type_hints(one) for name, one in vars(typed).items() if typing.is_typeddict(one)}
        self.assertIs(hints["ClaimMake"]["grantedFen"], int)
        self.assertEqual(hints["FundPick"]["banks"], list[typed.FundPickBanks])
        self.assertIn("heir", typing.get_args(hints["ClaimPass"]["relation"]))


class JavaScript(Library, unittest.TestCase):
    @staticmethod
    def command():
        return "env", "NODE_PATH=/usr/share/nodejs", "node", DRIVERS / "driver.mjs"

    def test_a_stream_that_waits_for_an_event_can_be_closed(self):
        self.connect(finance)
        self.assertEqual(self.call("leave", {"kind": "invoice", "operation": "none"}), {"done": True})

    def test_its_declarations_compile(self):
        output(*"tsc --noEmit --strict --skipDefaultLibCheck --target es2022 --module node16".split(),
               ROOT / "clients/javascript/desk.d.ts")


class Java(Library, unittest.TestCase):
    @staticmethod
    @functools.cache
    def command():
        classes, briefly = world.folder.with_name("classes"), "-XX:TieredStopAtLevel=1"
        path = f"{classes}:/usr/share/java/bcprov.jar:/usr/share/java/gson.jar"
        sources = ROOT.glob("clients/java/yilian/*.java")
        output("javac", f"-J{briefly}", "-cp", path, "-d", classes, *sources, DRIVERS / "Driver.java")
        return "java", briefly, "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-cp", path, "Driver"


def clients(case, genesis):
    """Yields a name and a way to call the client, for each language."""
    for language in Python, JavaScript, Java:
        client = language()
        client.driver = case.enterContext(subprocess.Popen(
            [*language.command(), genesis], stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8"))
        case.addCleanup(client.driver.kill)
        yield language.__name__, client.call


def started_proxy(case):
    proxy = case.enterContext(http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), Proxy))
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    case.addCleanup(proxy.shutdown)
    return proxy


class Listing(unittest.TestCase):
    """People work with the clients where the desk withholds the proof of a trail that has an access."""

    @classmethod
    def setUpClass(cls):
        cls.world = World("--participants", ROOT / "genesis/fund.json", "--desks", "treasurer,insurance,review-1")
        cls.addClassCleanup(cls.world.end)
        cls.world.desk("treasurer").configure(lambda settings: settings["rules"].update(flows=[]))
        cls.world.start()
        cls.genesis = cls.world.folder / "genesis.json"
        cls.handler = cls.person("insurance", "clerk,handler,opener")
        cls.reviewer = cls.person("review-1", "clerk,handler,reviewer")
        cls.treasurer = cls.person("treasurer", "clerk,treasurer")

    @classmethod
    def person(cls, member, roles):
        desk = cls.world.desk(member)
        password = run("yilian-desk", "operator", "add", f"{member}-person", "--home", desk.home, "--roles", roles,
                       "--staff", member)
        login = {"operator": f"{member}-person", "password": password}
        return Desk(desk.home, eventually(lambda: desk.ask("/v1/sessions", login).body.get("token")))

    def claim(self, key):
        """Returns the line that recorded the claim, and the desk's answer. The claim has an access."""
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310", "date": 20251009}
        facts |= {"askedFen": 10000, "basis": f"filing/{key}"}
        line = json.dumps({"name": key, "person": f"X{next(NUMBERS)}", "facts": facts, "content": {"a": 1}}).encode()
        answer = self.handler.done("/v1/claim?name=claim.jsonl", line)
        self.handler.done(f"/v1/claim/{key}/open", {"purpose": "核对"})
        self.assertTrue(self.handler.done(f"/v1/claim/{key}/trail")["withheld"])
        return line, answer

    def step(self, call, desk, kind, key, name, fields=None):
        call("connect", desk.url, desk.token, 300, None)
        step = call("step", kind, key, name, fields or {}, f"{kind}-{key}-{name}")
        self.assertIsInstance(step, dict, name)
        self.assertEqual((step["receipt"]["method"], step["already"]), (name, False))
        return step["record"]

    def test_each_step_from_a_claim_to_its_order_is_reported_as_done(self):
        proxy = started_proxy(self)
        for language, call in clients(self, self.genesis):
            with self.subTest(language):
                key, payee = f"460000:{language}", {"holder": "A", "account": "9900000000000101"}
                line, _ = self.claim(key)
                record = self.step(call, self.handler, "claim", key, "accept")
                self.assertEqual((record["value"]["status"], record["events"], record["complete"]), ("ACCEPTED", [], False))
                [row] = call("record", "claim", line.hex(), {"name": "claim.jsonl"})
                self.assertEqual((row["key"], row["outcome"]), (key, "known"))
                self.assertEqual(call("trail", "claim", key), "OTHER_ANSWER")
                self.world.yilian("claim", "assess", key, "--as", "insurance")
                for desk in self.handler, self.reviewer:
                    self.step(call, desk, "claim", key, "namePayee", payee)
                for name in "confirmBasis", "review":
                    self.step(call, self.reviewer, "claim", key, name, self.reviewer.seen(f"/v1/claim/{key}"))
                self.world.vouch("claim", "approve", key, "review-2")
                self.treasurer.done(f"/v1/fund/{key}/pick", {"bank": "bank", "account": "9900000000000009", "claims": [key]})
                self.treasurer.ask(f"/v1/fund/{key}/accept", {})
                self.step(call, self.reviewer, "fund", key, "review", self.reviewer.seen(f"/v1/fund/{key}"))
                for name, member in ("recheck", "review-2"), ("approve", "review-3"):
                    self.world.vouch("fund", name, key, member)
                # A step need not be the first call of its transaction.
                receipt = self.treasurer.done(f"/v1/fund/{key}/orderFile", {"account": "9900000000000009"})["receipts"][-1]
                joint = self.treasurer.done(f"/v1/transactions/{receipt['transaction']}")
                self.assertEqual([one["method"] for one in joint["receipts"]], ["order", "write"])
                proxy.lies = [(200, receipt), (200, self.treasurer.done(f"/v1/fund/{key}/trail")), (200, joint)]
                call("connect", f"http://127.0.0.1:{proxy.server_port}", "any", 300, self.treasurer.done("/v1/desk"))
                self.assertEqual(call("step", "fund", key, "write", {}, key)["receipt"]["method"], "write")

    def test_without_a_trail_only_the_proven_event_of_this_record_shows_a_write(self):
        desk, key, other = self.handler, "460000:Own", "460000:Other"
        _, recorded = self.claim(key)
        self.claim(other)
        before = desk.done(f"/v1/claim/{key}/trail")
        own, foreign = (desk.done(f"/v1/claim/{one}/accept", {}) for one in (key, other))
        trail = desk.done(f"/v1/claim/{key}/trail")
        own_events, foreign_events, first_events = (
            desk.done(f"/v1/transactions/{one['transaction']}") for one in (own, foreign, recorded["receipts"][0]))
        told = trail | {"events": [event | {"transaction": foreign["transaction"]} for event in trail["events"]]}
        renamed = foreign_events | {"events": [event | {"key": key} for event in foreign_events["events"]]}
        forged = own_events | {"events": [
            event | {"proof": base64.b64encode(base64.b64decode(event["proof"]).replace(b"accept", b"assess")).decode()}
            for event in own_events["events"]]}
        cut = {"events": [], "more": True}
        proxy = started_proxy(self)
        accept, record = ("step", "claim", key, "accept", {}, key), ("record", "claim", "00", {})
        for language, call in clients(self, self.genesis):
            for name, line, answers, fault in [
                ("a step", accept, [own, trail, own_events], None),
                ("an import", record, [recorded | {"receipts": recorded["receipts"][:1]}, trail, first_events], None),
                ("a foreign receipt", accept, [foreign, told, renamed], "OTHER_ANSWER"),
                ("a foreign receipt with our event", accept, [foreign, told, own_events], "OTHER_ANSWER"),
                ("a foreign import", record, [recorded | {"receipts": [foreign]}, told, renamed], "OTHER_ANSWER"),
                ("a forged event", accept, [own, trail, forged], "NOT_IN_LOG"),
                ("no event", accept, [own, trail, cut, cut], "OTHER_ANSWER"),
                ("an earlier value", accept, [own, before | {"events": trail["events"]}, own_events], "OTHER_ANSWER"),
                ("a long transaction", accept, [own, trail, cut, own_events], None),
            ]:
                with self.subTest(f"{language}: {name}"):
                    proxy.lies = [(200, answer) for answer in answers]
                    call("connect", f"http://127.0.0.1:{proxy.server_port}", "any", 300, desk.done("/v1/desk"))
                    result = call(*line)
                    self.assertEqual((result if isinstance(result, str) else None, proxy.lies), (fault, []))
            self.assertEqual(proxy.last_path, f"/v1/transactions/{own['transaction']}?kind=claim&record=460000%3AOwn")


class Claims(unittest.TestCase):
    """On the network that the guide prepares for its claim."""

    @classmethod
    def setUpClass(cls):
        guide = (ROOT / "docs/guides/desk.md").read_text(encoding="utf-8")
        lines = guide.split("```console\n")[1].split("```")[0].splitlines()
        block = "\n".join(line[2:] for line in lines if line.startswith("$ "))
        block = block.replace("network create", f"network create --base-port {base_port()}")
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.net = cls.folder / "city"
        for name in "Tests", "genesis":
            (cls.folder / name).symlink_to(ROOT / name)
        cls.addClassCleanup(run, "yilian", "network", "stop", "--dir", cls.net)
        output("bash", "-ec", block, cwd=cls.folder, env=os.environ | {"PATH": f"{PROGRAMS}:{os.environ['PATH']}"})
        cls.desk, cls.genesis = Desk(cls.net / "desk-insurance"), cls.net / "genesis.json"

    def test_each_quick_start_makes_a_claim_and_proves_it_by_its_number(self):
        for language, file in [
            (Python, "python/quickstart.py"), (JavaScript, "javascript/quickstart.mjs"), (Java, "java/QuickStart.java"),
        ]:
            with self.subTest(file):
                number, proof = f"LX-{language.__name__}", self.folder / "proof.bundle"
                key = f"460000:{number}"
                command = *language.command()[:-1], ROOT / "clients" / file
                command += self.desk.url, self.desk.home / "first-token", self.genesis, "--claim"
                self.assertEqual(output(*command, number, cwd=self.folder), f"proven {key} ASSESSED 4631\n")
                self.assertIn(f"'claim/{key}'", run("yilian", "verify", proof, "--genesis", self.genesis))
                second = subprocess.run([*command, "LX-2"], capture_output=True, text=True, timeout=300)
                self.assertEqual(second.returncode, 1)
                self.assertIn("claim.in_claim", second.stderr)
                # That frees the invoice for the next language.
                run("yilian", "claim", "refuse", key, "--reason", "重复", "--as", "review-1", "--operator", "staff:R1",
                    "--dir", self.net)

    def submitted(self, key):
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310", "date": 20251009}
        facts |= {"askedFen": 10000, "basis": f"filing/{key}"}
        line = {"name": key, "person": f"X{next(NUMBERS)}", "facts": facts, "content": {"a": 1}}
        self.desk.done("/v1/claim?name=claim.jsonl", json.dumps(line).encode())

    def test_a_claim_is_proven_by_each_form_of_its_key(self):
        desk, description = self.desk, self.desk.done("/v1/desk")
        older = {name: value for name, value in description.items() if name != "region"}
        for language, call in clients(self, self.genesis):
            with self.subTest(language):
                number = f"LX{next(NUMBERS)}"
                key = f"460000:{number}"
                self.submitted(key)
                for options in [
                    (description | {"region": "460100"},), (older, "460106"), (description | {"region": "110000"}, "460000"),
                ]:
                    call("connect", desk.url, desk.token, 300, *options)
                    for method, form in itertools.product(("show", "trail"), (number, f"claim/{key}", f"claim/{number}")):
                        self.assertEqual((call(method, "claim", form) or {}).get("key"), key, (method, form))
                    self.assertIsNone(call("show", "claim", "LX0"))
                    self.assertIsNone(call("show", "claim", f"110000:{number}"))
                step = call("step", "claim", number, "withdraw", {"reason": "重复"}, key)
                self.assertEqual(step["record"]["key"], key)
                for form in "publication/460000:YP", "public.publication/460000:YP", "YP":
                    self.assertEqual(call("show", "publication", form)["key"], "460000:YP")
                for options in (older,), (None, "46"):
                    call("connect", desk.url, desk.token, 300, *options)
                    self.assertIsNone(call("show", "claim", "LX0"))

    def test_the_proof_is_about_the_completed_key(self):
        proxy = started_proxy(self)
        for key in "460000:Own", "460100:Own":
            self.submitted(key)
        lies = [self.desk.ask(f"/v1/claim/{key}")[:2] for key in ("460100:Own", "110000:Own")]
        self.assertEqual([status for status, _ in lies], [200, 404])
        for language, call in clients(self, self.genesis):
            for lie in lies:
                proxy.lies = [lie]
                call("connect", f"http://127.0.0.1:{proxy.server_port}", "any", 300, self.desk.done("/v1/desk"), "460100")
                self.assertEqual(call("show", "claim", "Own"), "OTHER_ANSWER", language)
                self.assertEqual(proxy.last_path, "/v1/claim/460000%3AOwn")


class Channel(unittest.TestCase):
    def test_a_step_on_both_chains_is_proven_by_the_receipt_of_its_packet(self):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        net = folder / "net"
        (folder / "chains.json").write_text(manifest())
        run("yilian", "network", "create", "--manifest", folder / "chains.json", "--dir", net, "--base-port", base_port())
        self.addCleanup(run, "yilian", "network", "stop", "--dir", net)
        run("yilian", "network", "start", "--dir", net)
        desk, home = Desk(net / "government/desk-archives"), ("--dir", net / "hainan", "--as", "insurance")
        proxy = started_proxy(self)
        lock = {"purpose": "理赔", "expiresMs": int(time.time() * 1000) + 600_000}
        for language, call in clients(self, net / "government/genesis.json"):
            with self.subTest(language):
                key, file = new_invoice()
                (folder / "invoice.xml").write_bytes(file)
                run("yilian", "invoice", "import", folder / "invoice.xml", *home)
                run("yilian", "invoice", "share", *key.split(":"), "--channel", CHANNEL, "--to", "archives", *home)
                call("connect", desk.url, desk.token, 300, None)
                for name, fields in [
                    ("lock", lock), ("unlock", {}), ("post", {"amountFen": 100, "postingId": "G-1"}),
                    ("unpost", {"postingId": "G-1"}),
                ]:
                    path, fields = f"/v1/invoice/{key}/{name}", fields | {"channel": CHANNEL}
                    # A step waits until the one before it is settled here.
                    eventually(lambda: desk.ask(path + "?rehearse=true", fields).status == 200)
                    step = call("step", "invoice", key, name, fields, key + name)
                    self.assertIsInstance(step, dict, name)
                    self.assertEqual((step["receipt"]["method"], step["record"]["key"]), ("send", key))
                # The receipt of the last packet shows no other step, and none on this chain alone.
                trail = desk.done(f"/v1/invoice/{key}/trail")
                sent = step["receipt"].get("transaction_id") or step["receipt"]["transactionId"]
                receipt = desk.done(f"/v1/transactions/{sent}") | {"transaction": sent}
                for name, given, fault in [
                    ("unpost", fields, None), ("post", fields, "OTHER_ANSWER"), ("unpost", {}, "OTHER_ANSWER"),
                ]:
                    proxy.lies = [(200, receipt), (200, trail)]
                    call("connect", f"http://127.0.0.1:{proxy.server_port}", "any", 300, desk.done("/v1/desk"))
                    result = call("step", "invoice", key, name, given, key)
                    self.assertEqual(result if isinstance(result, str) else None, fault, name)


class Newcomer(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_the_methods_of_the_three_clients_have_the_arguments_of_their_routes(self):
        self.assertEqual(output(sys.executable, ROOT / "scripts/generate-clients", "--check", PROGRAMS), "")

    def test_a_compiler_finds_wrong_fields_and_accepts_the_released_arguments(self):
        """Only the lines that end in `wrong` have a finding."""
        javac = "javac", "-cp", Java.command()[-2], "-d", self.folder
        tsc = "tsc --noEmit --strict --skipDefaultLibCheck --target es2022 --module node16".split()
        for file, compiler in ("Typed.java", javac), ("typed.mts", tsc):
            with self.subTest(file):
                lines = (DRIVERS / file).read_text().splitlines()
                wrong = {number for number, line in enumerate(lines, 1) if line.endswith("wrong")}
                done = subprocess.run([*compiler, DRIVERS / file], capture_output=True, text=True, timeout=300)
                said = done.stdout + done.stderr
                self.assertEqual(set(map(int, re.findall(rf"{file}[:(](\d+)", said))), wrong, said)

    def test_a_client_generated_from_the_openapi_document_records_and_proves_an_invoice(self):
        (self.folder / "api.json").write_text(json.dumps(finance.done("/v1/openapi.json")))
        guide = (ROOT / "docs/guides/desk.md").read_text(encoding="utf-8")
        configured = json.loads(guide.split("### A generated client")[1].split("```")[1].removeprefix("json"))
        (self.folder / "unformatted.json").write_text(json.dumps(configured | {"post_hooks": []}))
        options = "--path api.json --config unformatted.json --meta none --output-path desk_api --fail-on-warning"
        output(GENERATOR / "python", "-m", "openapi_python_client", "generate", *options.split(), cwd=self.folder)
        key, file = new_invoice()
        outcome, amount, proof = json.loads(output(
            GENERATOR / "python", "-B", DRIVERS / "generated.py", finance.url, finance.token,
            input=file, env=os.environ | {"PYTHONPATH": str(self.folder)}))
        self.assertEqual((outcome, amount), ("recorded", 29290))
        trail = world.proven(proof).about("invoice", key)
        self.assertEqual([event.operation for event in trail.events], ["putBlue"])
        self.assertIn(AMOUNT, trail.current.value)

    def test_the_first_commands_of_the_guide_print_what_it_shows(self):
        base = eventually(base_port_of_four_nodes)
        section = (ROOT / "docs/guides/desk.md").read_text(encoding="utf-8").split("\n## ")[1]
        section = re.sub(r"(?<=127\.0\.0\.1:)760(\d)", lambda port: str(base + 500 + int(port[1])), section)
        section = section.replace("network create", f"network create --base-port {base}")
        lines = [line for block in section.split("```\n")[1::2] for line in block.splitlines()]
        commands = [line[2:] for line in lines if line.startswith("$ ")]
        (self.folder / "Tests").symlink_to(ROOT / "Tests")
        stop = [PROGRAMS / "yilian", "network", "stop", "--dir", self.folder / "province"]
        self.addCleanup(subprocess.run, stop, capture_output=True)
        settings = {"PATH": f"{PROGRAMS}:{os.environ['PATH']}", "YILIAN_LANG": "en", "no_proxy": "*"}
        printed = output("bash", "-ec", "\n".join(commands), cwd=self.folder, env=os.environ | settings)
        self.assertIn("PROVEN", printed)
        self.assertEqual(printed.splitlines(), [line for line in lines if not line.startswith("$ ")])


def base_port_of_four_nodes():
    base = base_port()
    try:
        for offset in 1, 2, 3, 1001, 1002, 1003:
            socket.create_server(("127.0.0.1", base + offset)).close()
    except OSError:
        return None
    return base
