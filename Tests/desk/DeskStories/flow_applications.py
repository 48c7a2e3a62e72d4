"""An application on the national chain becomes an assessed claim in its province, by itself."""

import http.server
import json
import threading

import applicants
from applicants import application, apply, person, progress, record_invoice, verifying
from nation import base_port, member
from shared_nation import Stories
from waiting import eventually

SEND = "/v1/applications"


class BusinessSystem(http.server.BaseHTTPRequestHandler):
    told = []

    def do_POST(self):
        self.told.append(self.rfile.read(int(self.headers["content-length"])).decode())
        self.send_response(204)
        self.end_headers()

    def log_message(self, *_):
        pass


class Applications(Stories):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        cls.national, cls.beijing, cls.hainan = (
            cls.nation.desk(name, "insurance") for name in ("national", "beijing", "hainan")
        )
        for name in applicants.PROVINCES:
            cls.withdraw_afterwards(name, *applicants.publish(cls.nation, name, "MZ"))
        applicants.enrol(cls.nation, "hainan", person(2))
        applicants.enrol(cls.nation, "beijing", person(11), insurance="390")
        applicants.enrol(cls.nation, "beijing", person(13))

    def claim(self, desk, name, status="ASSESSED"):
        def reached():
            code, body, _ = desk.ask(f"/v1/claim/{name}")
            return code == 200 and body["value"]["status"] == status and body["value"]

        return eventually(reached)

    def todos(self, desk, key):
        todos = desk.done("/v1/todos")["todos"]
        return [
            todo
            for todo in todos
            if todo["records"][0]["key"].endswith(f":{key}")
            or todo.get("problem", {}).get("value") == key
        ]

    def todo(self, desk, key, code):
        """The to-do of an application's number or of an invoice, once it has this cause."""

        def found():
            todos = self.todos(desk, key)
            return [each for each in todos if each.get("problem", {}).get("code") == code]

        return eventually(found)[0]

    def file(self, body):
        path = self.nation.files / "application.json"
        path.write_text(json.dumps(body))
        return path

    def checked(self, body):
        """The business system obtains the check itself."""
        applicant = body["applicant"]
        evidence = applicants.code_by_sms(self.nation, body) | {"name": applicant["name"]}
        binding = {"person": applicant["identityNumber"], "application": applicants.digest(body)}
        answer = self.national.done("/v1/identity/checks", evidence | binding)
        return body | {"check": answer["check"]}

    def test_the_province_of_the_invoices_takes_an_application_from_the_command(self):
        body = application("YD-200", person(2), [record_invoice(self.nation, person(2))], "460100")
        file = self.file(verifying(self.nation, body))
        sent = json.loads(self.nation.yilian("national", "application", "send", file, "--json"))
        claim = self.claim(self.hainan, sent["claim"])
        self.assertEqual(claim["facts"]["assessment"]["grantedFen"], applicants.GRANTED_FEN)
        progress(self.nation, "YD-200", "assessed")
        shown = self.nation.yilian("national", "application", "show", "YD-200")
        self.assertIn("283.20 yuan", shown)

        def found(number):
            answer = self.hainan.done("/v1/claim?textIn=application", yilian_text=number)
            return [one["value"]["facts"]["application"] for one in answer["records"]]

        self.assertEqual(eventually(lambda: found("YD-200")), ["YD-200"])
        self.assertEqual(found("YD-20"), [])

        again = self.national.done(SEND, verifying(self.nation, body))
        self.assertEqual((again["already"], again["claim"]), (True, sent["claim"]))
        other = verifying(self.nation, body | {"invoices": [applicants.invoice_name()]})
        self.assertEqual(self.national.refusal(SEND, other), (409, "application.number_taken"))
        reviewer = self.nation.desk("hainan", "review-1")
        reviewer.done(f"/v1/claim/{sent['claim']}/refuse", {"reason": "不属于报销范围"})
        progress(self.nation, "YD-200", "refused")

    def test_the_desk_names_the_wrong_field_and_sends_nothing(self):
        body = verifying(self.nation, application("YD-400", person(4), ["46060125:1"]))
        for change, field in [
            ({"number": "YD 400"}, "number"),
            ({"region": "北京"}, "region"),
            ({"invoices": []}, "invoices"),
            ({"invoices": ["46060125:1", "46060125:0000000001"]}, "invoices[1]"),
            ({"settlements": ["S1"]}, "settlements[0]"),
            ({"payee": {"name": "周伟", "account": "12"}}, "payee"),
            ({"applicant": {"name": "周伟"}}, "applicant.identityNumber"),
            ({"verify": {"means": "carrier", "number": person(5)}}, "verify.number"),
        ]:
            answer = self.national.ask(SEND, body | change)
            self.assertEqual((answer.status, answer.body["field"]), (400, field))
        failing = {"applicant": body["applicant"] | {"name": "fail"}}
        for change, code in [
            ({"region": "440100"}, "application.no_channel"),
            ({"verify": None}, "application.no_check"),
            (failing, "application.no_check"),
        ]:
            self.assertEqual(self.national.refusal(SEND, body | change), (409, code))
        self.assertEqual(self.national.ask(f"{SEND}/YD-400").status, 404)

    def test_no_policy_is_guessed(self):
        invoice = record_invoice(self.nation, person(11))
        body = application("YD-900", person(11), [invoice], insurance="390")
        name = self.national.done(SEND, self.checked(body))["claim"]
        todo = self.todo(self.beijing, "YD-900", "application.no_policy")
        self.claim(self.beijing, name, "ACCEPTED")
        # The desk's own retries must not find the first one alone.
        manager = self.beijing.program("rules", "manager")
        manager.done("/v1/rules", {"flows": []})
        for number in ("JM1", "JM2"):
            applicants.publish_one(
                self.nation, "beijing", number, "policy", applicants.policy("390")
            )
        self.withdraw_afterwards("beijing", "110000:JM2")
        eventually(lambda: "110000:JM2" in json.dumps(self.beijing.done("/v1/publication")))
        flows = member(self.nation.manifest, "beijing", "insurance")["flows"]
        manager.done("/v1/rules", {"flows": flows})
        problem = self.todo(self.beijing, "YD-900", "application.ambiguous")["problem"]
        self.assertEqual(problem["value"], "110000:JM1/390, 110000:JM2/390")
        self.nation.withdraw("beijing", "110000:JM1")
        self.beijing.ask(f"/v1/todos/{todo['id']}/perform", {})
        self.claim(self.beijing, name)

    def test_stopped_processes_lose_nothing_and_repeat_nothing(self):
        system = http.server.ThreadingHTTPServer(("127.0.0.1", base_port()), BusinessSystem)
        threading.Thread(target=system.serve_forever, daemon=True).start()
        self.addCleanup(system.server_close)
        self.addCleanup(system.shutdown)
        invoices = [record_invoice(self.nation, person(13)) for _ in range(2)]
        returned = apply(self.nation, application("YD-1100", person(13), invoices[:1]))
        self.claim(self.beijing, returned)
        reviewer = self.nation.desk("beijing", "review-1")
        reviewer.done(f"/v1/claim/{returned}/return", {"reason": "补充材料"})
        before = self.claim(self.beijing, returned, "SUBMITTED")["head"]["version"]

        self.nation.kill("finance/node-0")
        name = apply(self.nation, application("YD-1101", person(13), invoices[1:]))
        self.todo(self.beijing, "YD-1101", "application.waiting")
        self.beijing.kill()
        self.beijing.state("DELETE FROM desk_state WHERE kind IN ('positions', 'todos')")
        hook = {"url": f"http://127.0.0.1:{system.server_port}/", "operations": ["assess"]}
        self.beijing.configure(lambda settings: settings.update(webhooks=[hook]))
        self.addCleanup(self.beijing.configure, lambda settings: settings.update(webhooks=[]))
        self.nation.start()

        self.claim(self.beijing, name)
        eventually(lambda: any(name in body for body in BusinessSystem.told))
        self.assertEqual(self.claim(self.beijing, returned, "SUBMITTED")["head"]["version"], before)
        events = self.beijing.done(f"/v1/claim/{name}/trail")["events"]
        steps = [event["operation"] for event in events]
        self.assertEqual([steps.count(step) for step in ("submit", "accept", "assess")], [1, 1, 1])
