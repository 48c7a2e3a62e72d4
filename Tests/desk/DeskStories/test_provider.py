"""Identity checks by a provider: the stand-in of a manifest, and one of another make."""

import base64
import hashlib
import json
import re
import secrets
import ssl
import subprocess
import time
import unittest

import yaml

from nation import Nation
from providers import GOVERNORS, SEED, Provider, outcome_of, public_key, signed_text
from waiting import eventually
from world import FIXTURES, HTTP, PROGRAMS, ROOT

PERSON = "460107202101105065"
INVOICE = "46060225:7766385917"
WHO = {"person": PERSON, "name": "周伟"}
PHONE = {"phone": "13800000000"}
MARK = b"a picture that is kept nowhere"
PICTURE = b"\xff\xd8\xff" + MARK
CHECKS = "/v1/identity/checks"


def manifest():
    participants = json.loads((ROOT / "genesis/province.json").read_text("utf-8"))
    chain = {"name": "province", "suite": "sm", "nodes": 1}
    chain["desks"] = ["finance", "insurance", "insurer"]
    chain["participants"] = participants | {"trial": True}
    return {
        "standInProvider": "stand-in",
        "chains": [chain],
        "routers": [],
        "channels": [],
    }


def honest(request):
    return 200, outcome_of(request, SEED)


class Vector(unittest.TestCase):
    def test_the_vector_of_the_interface_is_what_a_provider_signs(self):
        document = yaml.safe_load((ROOT / "docs/provider-openapi.yaml").read_text("utf-8"))
        vector, operation = (
            document["x-test-vector"],
            document["paths"]["/v1/checks"]["post"],
        )
        request = operation["requestBody"]["content"]["application/json"]["example"]
        answer = operation["responses"]["200"]["content"]["application/json"]["example"]
        seed = bytes.fromhex(vector["seed"])
        self.assertEqual(outcome_of(request, seed, timeMs=answer["timeMs"]), answer)
        self.assertEqual(signed_text(answer), vector["signedText"])
        self.assertEqual(public_key(seed), vector["key"])


class Checks(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.nation = cls.enterClassContext(Nation(manifest()))
        cls.desk = cls.nation.desk("province", "insurance")
        cls.yilian("invoice", "import", *FIXTURES.glob("invoices/0011-blue-*.xml"))
        cls.yilian("account", "open", "--person", PERSON, "--place", "460100")
        cls.account = cls.desk.done("/v1/persons", {"person": PERSON})["account"]

    @classmethod
    def yilian(cls, *arguments):
        return cls.nation.yilian("province", *arguments)

    def command(self, *arguments):
        """The exit code and all output of a command that may fail."""
        command = [
            PROGRAMS / "yilian",
            *arguments,
            "--dir",
            self.nation.folder / "province",
        ]
        done = subprocess.run(command, check=False, capture_output=True, text=True, timeout=120)
        return done.returncode, done.stdout + done.stderr

    def check(self, *options):
        return self.command("account", "check", "--person", PERSON, *options)

    def operations(self):
        events = self.desk.done(f"/v1/account/{self.account}/trail")["events"]
        return [event["operation"] for event in events]

    def request(self, desk):
        number = secrets.token_hex(16)
        facts = {"kinds": ["invoice"], "fromDate": 20200101, "purpose": "理赔"}
        facts["expiresMs"] = int(time.time() * 1000) + 3_600_000
        desk.done(f"/v1/authorisation/{number}/request", {"facts": facts})
        return number

    def decide(self, name, *change):
        self.yilian("governance", "propose", name, *change, "--as", GOVERNORS[0])
        for governor in GOVERNORS:
            self.yilian("governance", "vote", name, "yes", "--as", governor)
        eventually(lambda: "applied" in self.yilian("governance", "show", name, "--as", "finance"))

    def restart(self, provider):
        self.desk.kill()
        self.desk.configure(lambda settings: settings.update(provider=provider))
        self.nation.start()

    def test_each_means_is_checked_and_the_picture_is_kept_nowhere(self):
        picture = {"picture": base64.b64encode(PICTURE + bytes(1_500_000)).decode()}
        sent = self.desk.done("/v1/identity/codes", WHO | PHONE)
        self.assertIn("checks nobody", sent["notice"])
        code = PHONE | {"challenge": sent["challenge"], "code": "123456"}
        evidence = {"carrier": PHONE, "sms": code, "face": picture, "idCard": picture}
        for means, parts in evidence.items():
            body = WHO | parts | {"means": means}
            answer = self.desk.done(CHECKS, body, idempotency_key=f"by-{means}")
            self.assertEqual((answer["verified"], answer["standIn"]), (True, True))
            self.assertIn("checks nobody", answer["notice"])
        self.assertIn(
            "a mock that checks nobody",
            self.yilian("account", "show", "--person", PERSON),
        )
        traces = (MARK, picture["picture"][:40].encode(), PERSON.encode())
        for file in self.nation.folder.rglob("*"):
            try:
                content = file.read_bytes()
            except OSError:
                continue
            self.assertFalse(any(trace in content for trace in traces), file)

    def test_the_outcome_names_the_payee_that_the_sms_showed(self):
        payee = {"holder": "周伟", "account": "6217000010012345678"}
        sent = self.desk.done("/v1/identity/codes", WHO | PHONE | payee)
        body = WHO | PHONE | {"means": "sms", "challenge": sent["challenge"], "code": "123456"}
        answer = self.desk.done(CHECKS, body | {"application": "ab" * 32})
        shown = hashlib.sha256(":".join(payee.values()).encode()).hexdigest()
        salted = hashlib.sha256(f"{answer['check']['salt']}:{shown}".encode()).hexdigest()
        self.assertTrue(answer["verified"])
        self.assertEqual(answer["check"]["outcome"]["terms"]["purpose"], f"payee:{salted}")
        self.assertFalse(self.desk.done(CHECKS, body)["verified"])

    def test_a_code_counts_only_for_the_consent_that_its_sms_showed(self):
        shown = {"grantee": "insurance-bureau", "purpose": "理赔"}
        sent = self.desk.done("/v1/identity/codes", WHO | PHONE | shown)
        body = WHO | PHONE | {"means": "sms", "challenge": sent["challenge"], "code": "123456"}
        self.assertFalse(self.desk.done(CHECKS, body)["verified"])
        body |= shown | {"authorisation": secrets.token_hex(16)}
        self.assertFalse(self.desk.done(CHECKS, body | {"purpose": "核查"})["verified"])
        answer = self.desk.done(CHECKS, body)
        self.assertTrue(answer["verified"])
        self.assertEqual(answer["check"]["outcome"]["terms"]["id"][:16], b"consent:".hex())

    def test_a_failed_check_is_recorded_and_allows_no_consent(self):
        number = self.request(self.nation.desk("province", "insurer"))
        before = self.operations()
        sms = (
            "--means",
            "sms",
            "--name",
            "周伟",
            "--phone",
            PHONE["phone"],
            "--for",
            number,
        )
        challenge = json.loads(self.check(*sms, "--json")[1])["challenge"]
        status, said = self.check(*sms, "--challenge", challenge, "--sms-code", "654321")
        self.assertEqual(status, 1, said)
        body = WHO | PHONE | {"means": "carrier", "name": "fail", "authorisation": number}
        self.assertFalse(self.desk.done(CHECKS, body)["verified"])
        self.assertEqual(self.operations(), [*before, "recordCheck", "recordCheck"])
        trail = self.yilian("account", "trail", "--person", PERSON)
        self.assertIn("failed, sms, by stand-in, which checks nobody", trail)
        accept = (f"/v1/authorisation/{number}/accept", {"person": PERSON})
        self.assertEqual(self.desk.refusal(*accept)[1], "authorisation.unverified")

        self.assertEqual(self.check(*sms, "--challenge", challenge, "--sms-code", "123456")[0], 0)
        self.desk.done(*accept)

    def test_the_registrars_own_organisation_reads_only_after_a_providers_check(self):
        number = self.request(self.desk)
        typed = ("--means", "sms", "--outcome", "verified", "--provider", "stand-in")
        self.assertIn("at the counter", self.check(*typed, "--for", number)[1])
        self.assertIn("at the counter", self.yilian("account", "show", "--person", PERSON))
        accept = (f"/v1/authorisation/{number}/accept", {"person": PERSON})
        self.assertEqual(self.desk.refusal(*accept)[1], "authorisation.own_organisation")
        self.desk.done(CHECKS, WHO | PHONE | {"means": "carrier", "authorisation": number})
        self.assertEqual(self.desk.refusal(*accept)[1], "authorisation.not_patients_act")

        shown = {"grantee": "insurance-bureau", "purpose": "理赔"}
        sent = self.desk.done("/v1/identity/codes", WHO | PHONE | shown)
        sms = {"means": "sms", "challenge": sent["challenge"], "code": "123456"}
        self.desk.done(CHECKS, WHO | PHONE | sms | {"authorisation": number})
        self.desk.done(*accept)
        self.assertIn("checks nobody", self.yilian("authorisation", "show", number))
        self.desk.done(f"/v1/invoice/{INVOICE}/open", {"purpose": "理赔", "authorisation": number})

    def test_a_grant_needs_the_persons_code_and_says_whose_word_its_check_is(self):
        grant = ("authorisation", "grant", "--person", PERSON, "--kinds", "invoice", "--json")
        grant += ("--from", "20200101", "--purpose", "理赔", "--grantee", "commercial-insurer")
        by_provider = (*grant, "--phone", PHONE["phone"], "--means")
        for command in (
            (*grant, "--means", "carrier", "--provider", "公安"),
            (*by_provider, "carrier", "--name", "周伟"),
        ):
            status, said = self.command(*command)
            self.assertEqual(status, 1, said)
            self.assertIn("authorisation.not_patients_act", said)

        by_sms = (*by_provider, "sms", "--name", "周伟")
        challenge = re.search(r"--challenge (\w+)", self.command(*by_sms)[1])[1]
        with_code = (*by_sms, "--challenge", challenge, "--sms-code")
        self.assertEqual(self.command(*with_code, "654321")[0], 1)
        number = json.loads(self.yilian(*with_code, "123456"))["authorisation"]
        self.assertIn("a mock that checks nobody", self.yilian("authorisation", "show", number))

    def test_the_check_of_an_applicant_names_the_application_and_no_account(self):
        body = WHO | PHONE | {"means": "carrier", "application": "ab" * 32}
        check = self.desk.done(CHECKS, body)["check"]
        terms = check["outcome"]["terms"]
        self.assertEqual((terms["application"], terms["account"]), ("ab" * 32, ""))
        expected = outcome_of(
            {
                "salt": check["salt"],
                "terms": terms,
                "evidence": {"number": PERSON, "means": "carrier"},
            },
            SEED,
        )
        self.assertEqual(check["outcome"]["person"], expected["person"])

    def test_bad_input_is_refused_and_records_nothing(self):
        before = self.operations()
        carrier = WHO | PHONE | {"means": "carrier"}
        large = base64.b64encode(PICTURE + bytes(2 << 20)).decode()
        for body, said in (
            (WHO | {"means": "palm"}, "use face, carrier, sms or idCard"),
            (WHO | {"means": "face"}, "needs the picture"),
            (WHO | {"means": "face", "picture": "bm8="}, "JPEG or PNG"),
            (WHO | {"means": "face", "picture": "?"}, "Base64"),
            (WHO | {"means": "face", "picture": large}, "at most"),
            (carrier | {"code": "1"}, "takes no code"),
            (carrier | {"purpose": "a\nb"}, "check.purpose"),
            (carrier | {"purpose": f"核验 {WHO['person']}"}, "recorded in clear"),
            (carrier | {"application": "ab"}, "64 hexadecimal digits"),
            (carrier | {"authorisation": "c" * 32}, "c" * 32),
            (carrier | {"person": "460106201101199865"}, "record.not_found"),
        ):
            answer = self.desk.ask(CHECKS, body)
            self.assertIn(answer.status, range(400, 500), answer.body)
            self.assertIn(said, json.dumps(answer.body))
        self.assertEqual(
            self.desk.program("no-keeper", "registrar").refusal(CHECKS, carrier)[0], 403
        )
        self.assertEqual(self.check("--means", "face")[0], 2)
        self.assertEqual(self.operations(), before)

    def test_a_provider_counts_while_it_is_registered_and_answers_rightly(self):
        provider = Provider(honest)
        self.addCleanup(provider.end)
        self.addCleanup(
            self.restart,
            json.loads((self.desk.home / "desk.json").read_text())["provider"],
        )
        (self.desk.home / "token").write_text("secret\n")
        self.restart({"url": provider.url, "tokenFile": "token", "timeoutSeconds": 60})
        body = WHO | PHONE | {"means": "carrier"}
        self.assertEqual(self.desk.refusal(CHECKS, body)[1], "account.unknown_provider")
        self.decide("police", "--register-provider", "police", public_key(SEED))
        self.assertIn(public_key(SEED), self.yilian("governance", "settings"))
        first = self.desk.done(CHECKS, body)
        self.assertEqual((first["verified"], first["standIn"]), (True, False))
        self.assertEqual(provider.requests[-1][0], "Bearer secret")

        before = self.operations()
        for answer, code in (
            (lambda _: (200, first["check"]["outcome"]), "provider.wrong_answer"),
            (
                lambda it: (200, outcome_of(it, SEED, person="0" * 64)),
                "provider.wrong_answer",
            ),
            (lambda it: (200, outcome_of(it, bytes(32))), "account.check_not_signed"),
            (lambda it: (200, outcome_of(it, SEED, timeMs=1)), "account.check_expired"),
            (lambda _: (200, b"<html>"), "provider.wrong_answer"),
            (lambda _: (200, b" " * 20_000), "provider.wrong_answer"),
            (lambda _: (302, {}), "provider.wrong_answer"),
            (lambda _: (401, {"detail": "unknown token"}), "provider.refused"),
            (lambda _: (408, {}), "provider.away"),
            (lambda _: (429, {}), "provider.away"),
            (lambda _: (500, {}), "provider.away"),
        ):
            provider.answer = answer
            self.assertEqual(self.desk.refusal(CHECKS, body)[1], code)

        provider.answer = honest
        self.decide("no-police", "--withdraw-provider", "police")
        self.assertEqual(self.desk.refusal(CHECKS, body)[1], "account.unknown_provider")
        provider.answer = lambda _: (200, b"")
        self.restart({"url": provider.url, "timeoutSeconds": 1})
        self.assertEqual(self.desk.refusal(CHECKS, body), (504, "provider.slow"))
        self.assertEqual(self.operations(), before)

    def test_a_provider_is_proven_by_its_own_authority_and_may_ask_for_a_certificate(self):
        home = self.desk.home
        for name in ("provider", "desk", "stranger"):
            make = f"req -x509 -newkey rsa:2048 -nodes -subj /CN={name} -out {name}.pem"
            make += f" -keyout {name}.key -addext subjectAltName=IP:127.0.0.1"
            subprocess.run(["openssl", *make.split()], cwd=home, check=True, capture_output=True)
        tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=home / "desk.pem")
        tls.load_cert_chain(home / "provider.pem", home / "provider.key")
        tls.verify_mode = ssl.CERT_REQUIRED
        provider = Provider(lambda _: (401, {}), tls)
        self.addCleanup(provider.end)
        self.addCleanup(self.restart, json.loads((home / "desk.json").read_text())["provider"])
        own = {"tlsCertificate": "desk.pem", "tlsKey": "desk.key"}
        for access, code in (
            ({"trustRoots": "stranger.pem"} | own, "provider.away"),
            ({"trustRoots": "provider.pem"}, "provider.away"),
            ({"trustRoots": "provider.pem"} | own, "provider.refused"),
        ):
            self.restart({"url": provider.url} | access)
            self.assertEqual(self.desk.refusal(CHECKS, WHO | PHONE | {"means": "carrier"})[1], code)
        self.assertEqual(len(provider.requests), 1)

    def test_the_network_knows_its_stand_in(self):
        def status():
            return json.loads(self.nation.yilian("", "network", "status", "--json"))["provider"]

        with HTTP.open(status()["url"], timeout=60) as page:
            self.assertIn("checks nobody", page.read().decode())
        self.nation.kill("providers/stand-in")
        self.assertFalse(status()["up"])
        body = WHO | PHONE | {"means": "carrier"}
        self.assertEqual(self.desk.refusal(CHECKS, body), (503, "provider.away"))
        self.assertEqual(self.check("--means", "carrier", "--name", "周伟", "--phone", "1")[0], 3)
        self.nation.start()
        self.assertTrue(status()["up"] and self.desk.done(CHECKS, body)["verified"])
