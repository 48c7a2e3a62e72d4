"""The guards of the patients' page, as a visitor meets them."""

import concurrent.futures
import json
import secrets
import subprocess
import time
import unittest

from nation import Nation, base_port
from providers import SMS, Provider, police, register_police
from test_provider import manifest
from waiting import eventually
from world import FIXTURES, PROGRAMS, Answer, Desk

ZHOU = {"person": "460107202101105065", "name": "周伟", "phone": "13800000001"}
OTHER = {"person": "460106201101199865", "name": "林芳", "phone": "13800000002"}
NOBODY = {"person": "460106199001010018", "name": "无名", "phone": "13800000003"}
INVOICE = "46060225:7766385917"
EMBEDDER = "https://claims.example"
ATTEMPTS = 12
UNKNOWN = (404, "patient.unknown")
TOO_MANY = (429, "patient.too_many_attempts")
NOT_LOGGED_IN = (401, "patient.not_logged_in")


class Visitor(Desk):
    """Each comes through a proxy, from an address of its own."""

    count = 0

    def __init__(self, url, token=""):
        Visitor.count += 1
        self.url, self.token, self.address = url, token, f"192.0.2.{Visitor.count}"

    def open(self, path, body=None, method=None, **headers):
        usual = {"content_type": "application/json"}
        usual["x_forwarded_for"] = f"{secrets.token_hex(4)}, {self.address}"
        return super().open(path, body, method, **usual | headers)

    def ask(self, path, body=None, **headers):
        """Keeps no example: these routes are not the desk's."""
        with self.open(path, body, **headers) as response:
            is_json = "json" in response.headers["content-type"]
            body = json.load(response) if is_json else response.read()
            return Answer(response.status, body, response.headers)


class Patients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.provider = Provider(police)
        cls.addClassCleanup(cls.provider.end)
        cls.nation = cls.enterClassContext(Nation(manifest()))
        cls.desk = cls.nation.desk("province", "insurance")
        cls.insurer = cls.nation.desk("province", "insurer")
        page = {"port": base_port(), "embedders": [EMBEDDER]}
        page |= {"addressHeader": "X-Forwarded-For", "attemptsPerAddress": ATTEMPTS}
        cls.url = f"http://127.0.0.1:{page['port']}"
        cls.desk.kill()
        cls.desk.configure(lambda all: all.update(patientPage=page))
        cls.desk.configure(lambda all: all.update(provider={"url": cls.provider.url}))
        cls.nation.start()
        register_police(cls.yilian)
        cls.yilian("invoice", "import", FIXTURES / "invoices")

    @classmethod
    def yilian(cls, *arguments):
        return cls.nation.yilian("province", *arguments)

    def log_in(self, who):
        """The visitor of the page, and that of the window for confirmations."""
        login = Visitor(self.url).done("/v1/login", who | SMS)
        return Visitor(self.url, login["token"]), Visitor(self.url, login["confirmation"])

    def request(self, code=None, **facts):
        number = secrets.token_hex(16)
        facts |= {"kinds": ["invoice"], "fromDate": 20250101, "purpose": "理赔"}
        facts["expiresMs"] = int(time.time() + 3600) * 1000
        self.insurer.done(f"/v1/authorisation/{number}/request", {"facts": facts, "code": code})
        return {"number": number}

    def operations(self, request):
        trail = self.desk.done(f"/v1/authorisation/{request['number']}/trail")
        return [event["operation"] for event in trail["events"]]

    def test_the_listener_has_nothing_of_the_desk_and_only_named_sites_frame_it(self):
        self.assertEqual(self.desk.done("/v1/patientPage"), {"url": self.url})
        self.assertEqual(self.insurer.done("/v1/patientPage"), {"url": ""})
        staff = Visitor(self.url, self.desk.token)
        for path in "v1/desk v1/invoice v1/openapi.json healthz static/main.js verify".split():
            self.assertEqual(staff.refusal(f"/{path}"), UNKNOWN, path)
        self.assertEqual(staff.refusal("/v1/sessions", {}), UNKNOWN)
        self.assertEqual(staff.refusal("/v1/readings"), NOT_LOGGED_IN)
        page, window = self.log_in(NOBODY)
        self.assertEqual(Desk(self.desk.home, page.token).ask("/v1/desk").status, 401)
        self.assertEqual(window.refusal("/v1/readings"), NOT_LOGGED_IN)
        for path, ancestors in {"/": EMBEDDER, "/confirm": "'none'"}.items():
            policy = staff.ask(path).headers["content-security-policy"]
            self.assertIn(f"frame-ancestors {ancestors};", policy)
        page.done("/v1/login", method="DELETE")
        self.assertEqual(page.refusal("/v1/claims"), NOT_LOGGED_IN)
        self.assertEqual(window.refusal("/v1/confirmation/codes", {}), NOT_LOGGED_IN)

        settings = (self.insurer.home / "desk.json").read_text()
        home = self.nation.folder / "province/unfit"
        home.mkdir()
        for unfit in ({"embedders": ["*"]}, {"host": "192.0.2.1"}, {"url": "http://a.example"}):
            whole = json.loads(settings) | {"patientPage": {"port": base_port()} | unfit}
            whole |= {"port": base_port(), "key": str(self.insurer.home / whole["key"])}
            (home / "desk.json").write_text(json.dumps(whole))
            command = [PROGRAMS / "yilian-desk", "run", "--home", home]
            refused = subprocess.run(command, capture_output=True, text=True, timeout=60)
            self.assertIn("patientPage.", refused.stderr)

    def test_only_a_signed_check_by_sms_logs_in_and_attempts_are_limited(self):
        who = OTHER | {"phone": "13800000004"}
        visitor = Visitor(self.url)
        for without_code in ({"means": "carrier"}, {"means": "face", "picture": "/9j/"}):
            self.assertEqual(visitor.ask("/v1/login", who | without_code).status, 400)
        self.assertEqual(visitor.ask("/v1/codes", who, content_type="text/plain").status, 400)
        forged = visitor.refusal("/v1/login", who | SMS | {"code": "forged"})
        self.assertEqual(forged, (409, "patient.refused"))

        # A stranger gets the same answer whether or not there is an account.
        self.assertFalse(self.desk.done("/v1/accounts", {"person": OTHER["person"]})["already"])
        self.assertTrue(self.desk.done("/v1/accounts", {"person": OTHER["person"]})["already"])
        wrong = SMS | {"code": "000000"}
        unknown = visitor.ask("/v1/login", NOBODY | wrong).body
        for _ in range(4):
            self.assertEqual(Visitor(self.url).ask("/v1/login", who | wrong).body, unknown)
        self.assertEqual(Visitor(self.url).refusal("/v1/login", who | SMS), TOO_MANY)
        page, _ = self.log_in(OTHER)
        self.assertEqual(page.done("/v1/readings")["failedChecksMs"], [])

        for _ in range(10):
            Visitor(self.url).done("/v1/codes", who)
        self.assertEqual(Visitor(self.url).refusal("/v1/codes", who), TOO_MANY)
        visitor = Visitor(self.url)
        phones = [who | {"phone": f"139{index:08}"} for index in range(ATTEMPTS + 1)]
        statuses = [visitor.ask("/v1/codes", one).status for one in phones]
        self.assertEqual(statuses, [200] * ATTEMPTS + [429])

    def test_an_outage_before_the_check_counts_as_no_wrong_code(self):
        who = ZHOU | {"phone": "13800000005"}
        self.addCleanup(self.nation.start)
        for home in self.desk.home.parent.glob("node-*"):
            self.nation.kill(home)
        for _ in range(6):
            self.assertEqual(Visitor(self.url).ask("/v1/login", who | SMS).status, 503)
        self.nation.start()
        eventually(lambda: self.desk.ask("/readyz").status == 200)
        self.log_in(who)

    def test_a_patient_decides_once_and_reaches_nothing_of_another(self):
        page, window = self.log_in(ZHOU)
        stranger, strangers_window = self.log_in(NOBODY)
        first = self.request()
        self.assertEqual(page.refusal("/v1/confirmation/consent", first | SMS), NOT_LOGGED_IN)
        unfit = strangers_window.refusal("/v1/confirmation/consent", first | SMS)
        self.assertEqual(unfit, (409, "patient.unfit_records"))

        # Three taps cost one check, and the consent opens the account.
        checks = len(self.provider.requests)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            tap = window.done, "/v1/confirmation/consent", first | SMS
            for done in [pool.submit(*tap, idempotency_key="tap") for _ in range(3)]:
                done.result()
        window.done("/v1/confirmation/consent", first | SMS)
        self.assertEqual(len(self.provider.requests), checks + 1)
        consent = self.desk.done(f"/v1/authorisation/{first['number']}")["value"]
        self.assertEqual(consent["provider"], "police")
        use = {"purpose": "理赔", "authorisation": first["number"]}
        self.insurer.done(f"/v1/invoice/{INVOICE}/open", use)

        # A request with the person's one-time code finds them without its number.
        second = self.request(self.desk.done("/v1/codes", {"person": ZHOU["person"]})["code"])
        (waiting,) = eventually(lambda: page.done("/v1/requests", {})["requests"])
        self.assertEqual(waiting["number"], second["number"])
        named = self.request(records=[f"invoice/{INVOICE}"])
        for request in (first, second, named, {"number": "0" * 32}):
            self.assertEqual(stranger.done("/v1/requests", request), {"requests": []})
            for path in ("/v1/decline", "/v1/revoke"):
                self.assertEqual(stranger.refusal(path, request), UNKNOWN)
            for path in ("/v1/confirmation", "/v1/confirmation/consent"):
                self.assertEqual(strangers_window.refusal(path, request | SMS), UNKNOWN)
        self.assertEqual(stranger.done("/v1/readings")["readings"], [])

        failed = window.refusal("/v1/confirmation/consent", second | SMS | {"code": "000000"})
        self.assertEqual(failed, (403, "patient.not_verified"))
        for _ in range(2):
            page.done("/v1/decline", second)
            page.done("/v1/revoke", first)
        self.assertEqual(self.operations(first), ["request", "accept", "use", "revoke"])
        self.assertEqual(self.operations(second), ["request", "refuse"])
        self.assertEqual(self.insurer.ask(f"/v1/invoice/{INVOICE}/open", use).status, 409)
        eventually(lambda: len(page.done("/v1/readings")["consents"]) == 2)
        seen = page.done("/v1/readings")
        self.assertEqual([one["status"] for one in seen["consents"]], ["revoked", "refused"])
        self.assertEqual(len(seen["failedChecksMs"]), 1)
        read = [(one["reader"], one["record"]) for one in seen["readings"] if "consent" in one]
        self.assertEqual(read, [("商业保险公司", f"invoice/{INVOICE}")])
        for secret in (ZHOU["person"], ZHOU["phone"], page.token):
            self.assertNotIn(secret, (self.desk.home / "desk.log").read_text())
