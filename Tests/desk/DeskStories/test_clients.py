"""The ways to a desk: the libraries in clients/, a generated client, and the commands of the guide."""
import base64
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
import unittest
import zipfile

from world import FIXTURES, PROGRAMS, ROOT, World, base_port, eventually

DRIVERS = pathlib.Path(__file__).resolve().with_name("drivers")
GENERATOR = ROOT / ".build/desk-venv/bin"
INVOICE = (FIXTURES / "invoices/0011-blue-46060225-7766385917.xml").read_bytes()
AMOUNT, AMOUNT_AND_A_FEN = bytes.fromhex("d4c903"), bytes.fromhex("d6c903")  # As `sint64`.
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
        self.assertEqual(files, [{"type": "xml", "content": file.hex()}])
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


class Python(Library, unittest.TestCase):
    @staticmethod
    def command():
        return sys.executable, "-B", DRIVERS / "driver.py"


class JavaScript(Library, unittest.TestCase):
    @staticmethod
    def command():
        return "env", "NODE_PATH=/usr/share/nodejs", "node", DRIVERS / "driver.mjs"

    def test_its_declarations_compile(self):
        output(*"tsc --noEmit --strict --skipDefaultLibCheck --target es2022 --module node16".split(),
               ROOT / "clients/javascript/desk.d.ts")


class Java(Library, unittest.TestCase):
    @staticmethod
    def command():
        classes, briefly = world.folder.with_name("classes"), "-XX:TieredStopAtLevel=1"
        path = f"{classes}:/usr/share/java/bcprov.jar:/usr/share/java/gson.jar"
        sources = ROOT.glob("clients/java/yilian/*.java")
        output("javac", f"-J{briefly}", "-cp", path, "-d", classes, *sources, DRIVERS / "Driver.java")
        return "java", briefly, "-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-cp", path, "Driver"


class Newcomer(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def test_the_methods_of_the_three_clients_have_the_arguments_of_their_routes(self):
        self.assertEqual(output(sys.executable, ROOT / "scripts/generate-clients", "--check", PROGRAMS), "")

    def test_a_client_generated_from_the_openapi_document_records_and_proves_an_invoice(self):
        (self.folder / "api.json").write_text(json.dumps(finance.done("/v1/openapi.json")))
        (self.folder / "unformatted.json").write_text('{"post_hooks": []}')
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
