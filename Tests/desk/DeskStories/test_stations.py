"""Stations and communities at a bureau's desk: each handles its own matters for its own people."""

import base64
import http.server
import json
import threading
import unittest

import ports
from waiting import eventually
from world import FIXTURES, ROOT, Desk, World, by, run

ROLES = "clerk,opener,keeper,manager,governor,registrar,handler,reviewer,archivist,publisher"
# The first has the invoice and the settlement.
OWN, STRANGER = "460106201101199865", "460107202101105065"
NEW, VISITOR = "990101198001010110", "990101198001010129"
INVOICE = "46060125:3361672518"
OUTSIDE, NO_RIGHT = (403, "station.out_of_scope"), (403, "station.no_right")
SECOND = {"yilian_post": "review-1"}
FOR_ALL = {"logOut", "changePassword", "describe", "network", "channels", "imports", "importList"}


# The events that the tax bureau's webhook got.
taxed = []


class Tax(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        taxed.extend(json.loads(self.rfile.read(int(self.headers["content-length"])))["events"])
        self.send_response_only(200)
        self.end_headers()


def setUpModule():
    global world, bureau, town, village, other, keys
    world = World("--participants", ROOT / "genesis/systems.json", "--desks", "insurance,review-1")
    unittest.addModuleCleanup(world.end)
    bureau = world.desk("insurance")
    tax = unittest.enterModuleContext(
        http.server.HTTPServer(("127.0.0.1", ports.draw((0,), 1)), Tax)
    )
    threading.Thread(target=tax.serve_forever).start()
    unittest.addModuleCleanup(tax.shutdown)
    hook = {"url": f"http://127.0.0.1:{tax.server_port}/", "operations": ["moveEnrolment"]}
    bureau.configure(lambda settings: settings.update(posts=["../desk-review-1"], webhooks=[hook]))
    world.start()
    rights = (FIXTURES / "stations/rights.csv").read_text("utf-8")
    rights += "监控,监控端,settlementSearch accountShow accountSetStanding/事项权限,全部,\n"
    rights += "社区经办,社区端,settlementListPerson archiveShow invoiceShow invoiceOpen,本单位,\n"
    path = "/v1/publication/460100:RIGHTS-1/publish?sort=RULE&title=rights&fromDate=20250101"
    bureau.done(path, rights.encode())
    world.vouch("publication", "approve", "460100:RIGHTS-1", "review-1")
    town = station("T1", "460106", "镇街端", "镇街经办")
    village = station("V1", "460106", "社区端", "社区经办")
    other = station("V2", "460107", "社区端", "社区经办")
    keys = {
        OWN: enrol(OWN, "460106", "V1", "310"),
        STRANGER: enrol(STRANGER, "460107", "V2", "390"),
    }
    world.yilian("invoice", "import", *FIXTURES.glob("invoices/0005-*"))
    world.yilian(
        "invoice", "authorise", *INVOICE.split(":"), "--grantee", "insurance", "--as", "finance"
    )
    world.yilian("settlement", "import", FIXTURES / "settlements")


def clerk(name, unit):
    posts = "--post", "insurance", "--post", "review-1"
    return bureau.program(name, ROLES, "--unit", unit, *posts)


def station(unit, place, channel, role):
    of = "--unit", unit, "--place", place
    world.yilian("account", "open", *of)
    world.yilian("account", "set", "station", "S", *of, "--scope", channel, "--from", 20250101)
    world.yilian("account", "confirm", "station", "S", "--unit", unit, *by("review-1"))
    world.yilian("account", "set", "right", "R", *of, "--scope", role, "--from", 20250101)
    return clerk(unit, unit)


def enrolments(*rows):
    return "\n".join(
        ["身份证号,统筹区,社区编码,险种,开始日期", *(f"{row},2025-01-01" for row in rows)]
    ).encode()


def enrol(person, place, unit, insurance):
    file = world.folder.with_name("enrolments.csv")
    file.write_bytes(enrolments(f"{person},{place},{unit},{insurance}"))
    world.yilian("account", "import", file)
    world.yilian("account", "confirm", file, *by("review-1"))
    return bureau.done("/v1/persons", {"person": person})["account"]


def entry(kind, **fields):
    return {
        "standing": {"kind": kind, "number": "N1", "place": "460106", "fromDate": 20250101} | fields
    }


def outcomes(answer, rows="rows"):
    return [row.get("fault", {}).get("code", row["outcome"]) for row in answer.body[rows]]


def lines(*records):
    return "\n".join(map(json.dumps, records)).encode()


class Stations(unittest.TestCase):
    def test_every_route_that_is_not_listed_is_refused(self):
        nobody = station("V3", "460106", "社区端", "镇街经办")
        refused = 0
        for path, verbs in bureau.done("/v1/openapi.json")["paths"].items():
            for verb, operation in verbs.items():
                name = operation["operationId"]
                if name in FOR_ALL | {"logIn", "keepImportList"}:
                    continue
                body = None if verb == "get" else b""
                status, code = nobody.refusal(path.replace("{key}", "460000:X"), body)
                self.assertEqual(status, 403, name)
                self.assertIn(code, ["station.no_right", "desk.not_permitted"], name)
                refused += code == "station.no_right"
        self.assertGreater(refused, 200)
        for path in (
            "events",
            "todos",
            "staff",
            "changes",
            "totals/account",
            "settlement",
            "waiting",
        ):
            self.assertEqual(town.refusal(f"/v1/{path}"), NO_RIGHT)

    def test_a_station_reads_only_its_own_people(self):
        for desk, person, refusal in [
            (town, OWN, (200, None)),
            (village, OWN, (200, None)),
            (town, STRANGER, OUTSIDE),
            (other, OWN, OUTSIDE),
        ]:
            key = keys[person]
            for path, body in [
                ("/v1/persons", {"person": person}),
                ("/v1/persons", {"account": key}),
                (f"/v1/account/{key}", None),
                (f"/v1/account/account%2F{key}/trail", None),
                (f"/v1/account/{key}/open", {"purpose": "核对"}),
                (f"/v1/lists/settlement.person/{key}:2025", None),
            ]:
                self.assertEqual(desk.refusal(path, body), refusal, path)
        lists = town.done("/v1/persons", {"person": OWN})["lists"]
        self.assertNotIn("invoice", {one["kind"] for one in lists})
        self.assertEqual(town.refusal(f"/v1/invoice/{INVOICE}"), NO_RIGHT)
        self.assertTrue(village.done(f"/v1/invoice/{INVOICE}/open", {"purpose": "核对"})["files"])
        self.assertEqual(other.refusal(f"/v1/invoice/{INVOICE}/open", {"purpose": "核对"}), OUTSIDE)
        self.assertEqual(other.refusal("/v1/invoice/1:2"), OUTSIDE)
        self.assertTrue(town.done("/v1/years", {"person": OWN, "year": 2025})["visits"])
        self.assertEqual(town.refusal("/v1/years", {"person": STRANGER, "year": 2025}), OUTSIDE)
        for desk, unit, status in (village, "V1", 200), (village, "T1", 403), (town, "V1", 200):
            self.assertEqual(desk.ask("/v1/persons", {"unit": unit}).status, status)

    def test_a_list_of_residents_opens_nothing_and_an_export_with_names_opens_each(self):
        def listed(desk, query=""):
            return {one["key"] for one in desk.done(f"/v1/account{query}")["records"]}

        def openings():
            events = bureau.done(f"/v1/account/{keys[OWN]}/trail")["events"]
            return sum(event["operation"] == "use" for event in events)

        before = openings()
        eventually(lambda: listed(village) == {keys[OWN]})
        self.assertEqual(listed(town), {keys[OWN]})
        self.assertEqual(listed(bureau, "?community=V1"), {keys[OWN]})
        eventually(lambda: listed(bureau, "?community=V2"))
        foreign = village.done("/v1/account?community=V2&limit=1")
        self.assertEqual((foreign["records"], foreign["cursor"]), ([], None))
        self.assertNotIn(OWN.encode(), village.ask("/v1/exports/account").body)
        self.assertEqual(openings(), before)
        self.assertEqual(village.refusal("/v1/exports/account", {"purpose": " "})[0], 400)
        named = village.ask("/v1/exports/account", {"purpose": "核对名册"}).body
        self.assertEqual([one.encode() in named for one in (OWN, STRANGER)], [True, False])
        self.assertEqual(openings(), before + 1)

    def test_an_entry_needs_its_kind_its_person_and_its_region(self):
        own, stranger = (f"/v1/account/{keys[one]}" for one in (OWN, STRANGER))
        town.done(own + "/setStanding", entry("FILING", scope="110100"))
        self.assertEqual(town.refusal(own + "/setStanding", entry("BLACK")), NO_RIGHT)
        self.assertEqual(
            town.refusal(own + "/setStanding", entry("FILING", place="460200")), OUTSIDE
        )
        self.assertEqual(town.refusal(stranger + "/setStanding", entry("FILING")), OUTSIDE)
        self.assertEqual(town.refusal(stranger + "/setStanding", entry("ENROLMENT")), OUTSIDE)
        town.done(own + "/endStanding", {"kind": "FILING", "number": "N1"})
        town.done(own + "/addTag", {"phone": "13800000001"})
        tag = {"tag": {"kind": "FORMER", "tag": keys[STRANGER]}}
        self.assertEqual(town.refusal(own + "/addTag", tag), NO_RIGHT)

    def test_the_scope_of_all_opens_searches_and_no_units_entries(self):
        monitor = station("M1", "460100", "监控端", "监控")
        eventually(lambda: monitor.done("/v1/settlement")["records"])
        monitor.done(f"/v1/account/{keys[STRANGER]}")
        unit = bureau.done("/v1/persons", {"unit": "M1"})["account"]
        self.assertEqual(
            monitor.refusal(f"/v1/account/{unit}/setStanding", entry("RIGHT", scope="镇街经办")),
            (403, "station.unit_entry"),
        )

    def test_claims_are_of_the_stations_people_and_businesses(self):
        def claim(number, person, business="REFUND", **facts):
            common = {"agency": "insurance-bureau", "insurance": "310", "date": 20251009}
            facts |= common | {
                "business": business,
                "askedFen": 100,
                "basis": f"task/460000:{number}",
            }
            return {"name": f"460000:{number}", "person": person, "facts": facts}

        bureau.done("/v1/claim?name=a.jsonl", lines(claim("C0", STRANGER) | {"applicant": OWN}))
        listed = f"/v1/lists/claim.person/{keys[OWN]}:2025"
        self.assertEqual([len(desk.done(listed)["records"]) for desk in (bureau, town)], [1, 0])
        self.assertLess(
            len(str(town.done(listed)["proofs"])), len(str(bureau.done(listed)["proofs"]))
        )
        foreign = bureau.done(f"/v1/lists/settlement.person/{keys[STRANGER]}:2025")["records"][0]
        body = lines(
            claim("C1", OWN),
            claim("C2", STRANGER),
            claim("C3", OWN, "ALLOWANCE"),
            claim("C0", OWN),
            claim("C4", OWN, "SPECIAL", settlements=[foreign["key"]]),
        )
        answer = town.ask("/v1/claim?name=a.jsonl&update=true", body)
        self.assertCountEqual(
            outcomes(answer, "records"), ["recorded", NO_RIGHT[1], *[OUTSIDE[1]] * 3]
        )
        self.assertEqual(town.refusal("/v1/claim?name=a.jsonl&owner=finance", body), NO_RIGHT)
        town.done("/v1/claim/460000:C1/accept", {})
        self.assertEqual(town.refusal("/v1/claim/460000:C0/accept", {}), OUTSIDE)
        self.assertEqual(town.refusal("/v1/claim/460000:C0"), OUTSIDE)
        for name, person, status in ("C5", OWN, 200), ("C5", STRANGER, 403), ("C0", OWN, 403):
            application = {
                "applicant": {"name": "周伟", "identityNumber": person},
                "region": "460100",
                "insurance": "310",
                "invoices": [INVOICE],
                "payee": {"name": "周伟", "account": "6217000010012345678"},
            }
            answer = town.ask(f"/v1/claim/460000:{name}/calculate", application)
            self.assertEqual(answer.status, status, answer.body)

    def test_a_matters_archive_has_the_station_and_channel_of_the_gate(self):
        facts = {"category": "MATTER", "date": 20260331, "institution": "镇便民中心"}
        facts["matter"] = {"station": "V2", "channel": "移动端", "rating": 1}
        line = {"name": "460000:M1", "person": OWN, "facts": facts}
        path = "/v1/archive?name=a.jsonl&update=true"
        town.done(path, lines(line))
        scan = {"place": "460000", "code": "M2", "title": "备案", "date": 20260331, "about": OWN}
        scan |= {"institution": "村委会", "files": [base64.b64encode(b"scan").decode()]}
        village.done("/v1/scans", scan)
        for name, stamp in ("M1", ["T1", "镇街端"]), ("M2", ["V1", "社区端"]):
            matter = village.done(f"/v1/archive/460000:{name}")["value"]["facts"]["matter"]
            self.assertEqual([matter["station"], matter["channel"]], stamp)
        for desk, change in (village, {}), (town, {"name": "460000:M3", "person": STRANGER}):
            self.assertEqual(
                outcomes(desk.ask(path, lines(line | change)), "records"), [OUTSIDE[1]]
            )
        self.assertEqual(other.refusal("/v1/scans", scan | {"code": "M4"})[1], OUTSIDE[1])

    def test_a_program_names_the_unit_and_nobody_else_does(self):
        find = "/v1/persons", {"person": OWN}
        for unit, code in ("V1", None), ("V2", OUTSIDE[1]), ("V9", "station.not_admitted"):
            self.assertEqual(bureau.refusal(*find, yilian_unit=unit)[1], code)
        for desk in other, bureau.admin():
            self.assertEqual(desk.refusal(*find, yilian_unit="V1"), (403, "desk.other_unit"))

    def test_a_login_keeps_its_unit_until_the_administrator_removes_it(self):
        def log_in(*options):
            home = "--home", bureau.home
            password = run(
                "yilian-desk", "operator", "add", "A7", *home, "--roles", "keeper", *options
            )
            login = {"operator": "A7", "password": password}
            return Desk(
                bureau.home, eventually(lambda: bureau.ask("/v1/sessions", login).body.get("token"))
            )

        self.assertEqual(log_in("--unit", "V2").done("/v1/desk")["unit"], "V2")
        self.assertIn("unit:V2", run("yilian-desk", "operator", "list", "--home", bureau.home))
        person = log_in()
        self.assertEqual(person.refusal("/v1/persons", {"person": OWN}), OUTSIDE)
        # Rights only narrow roles.
        opening = f"/v1/account/{keys[STRANGER]}/open", {"purpose": "核对"}
        self.assertEqual(person.refusal(*opening), (403, "desk.not_permitted"))
        log_in("--unit", "").done("/v1/persons", {"person": OWN})

    def test_a_community_enrols_a_newcomer_and_hands_them_to_another(self):
        table = enrolments(
            f"{NEW},460106,V1,390", f"{VISITOR},460106,V2,390", f"{STRANGER},460106,V1,310"
        )
        self.assertCountEqual(
            outcomes(village.ask("/v1/account", table), "records"), ["recorded", *[OUTSIDE[1]] * 2]
        )
        self.assertEqual(village.refusal("/v1/persons", {"person": NEW}), OUTSIDE)
        table = enrolments(f"{NEW},460106,V1,390")
        self.assertEqual(
            outcomes(village.ask("/v1/entries/confirm", table, **SECOND)), ["record.same_staff"]
        )
        self.assertEqual(
            outcomes(clerk("V1b", "V1").ask("/v1/entries/confirm", table, **SECOND)), ["confirmed"]
        )
        key = village.done("/v1/persons", {"person": NEW})["account"]

        moves = f"身份证号,转出单位,转入单位\n{NEW},V1,V2\n".encode()
        self.assertEqual(outcomes(other.ask("/v1/entries/move", moves)), [OUTSIDE[1]])
        for query in "?rehearse=true", "":
            self.assertEqual(outcomes(village.ask("/v1/entries/move" + query, moves)), ["proposed"])
        answer = other.ask("/v1/entries/move?unit=V1&to=V2", b"", **SECOND)
        self.assertEqual(answer.body["rows"], [{"place": "", "account": key, "outcome": "moved"}])
        self.assertEqual(village.refusal(f"/v1/account/{key}"), OUTSIDE)
        old, new = other.done(f"/v1/account/{key}")["value"]["standings"]
        self.assertEqual(
            [old["status"], new["institution"], new["place"]], ["ENDED", "V2", "460107"]
        )
        self.assertEqual([event["key"] for event in eventually(lambda: taxed)], [key])
