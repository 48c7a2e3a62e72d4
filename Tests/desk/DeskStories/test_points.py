"""A year of payment by points, through the routes of the agency's and the hospital's desks."""

import json
import unittest

from world import ROOT, World, vouch

HOSPITAL = "H46010000012"
PLAN = "460100:DRG"
SHEETS = {
    "terms": "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担\n"
    "310,100,95%,0.5,2,100%,是,4,7300,85%,15%",
    "hospitals": f"医疗机构,系数\n{HOSPITAL},1.1",
    "groups": "病组编码,基准点数,次均费用\nFM19,100,10000",
}


def publish_and_settle(yilian, folder):
    """One stay of 9,000 yuan, of which 6,300 are pooled."""
    for name, text in SHEETS.items():
        (folder / f"{name}.csv").write_text(text, "utf-8")
    plan = ("--sort", "plan", "--title", "方案", "--from", 20250101)
    yilian("publication", "publish", PLAN, *plan, *(f"--file={folder / n}.csv" for n in SHEETS))
    vouch(yilian, "publication", "approve", PLAN, "review-1")
    facts = {"carePlace": "460100", "enrolmentPlace": "460100", "date": 20250910}
    facts |= {"institution": HOSPITAL, "institutionName": "示例医院", "insurance": "310"}
    facts |= {"totalFen": 900_000, "pooledFen": 630_000, "cashFen": 270_000}
    (folder / "a.jsonl").write_text(json.dumps({"name": "460100:S1", "facts": facts}))
    yilian("settlement", "import", folder / "a.jsonl")


class Points(unittest.TestCase):
    def test_a_year_is_adjusted_valued_explained_and_cleared(self):
        desks = "insurance,review-1,review-2,hospital"
        world = World("--participants", ROOT / "genesis/systems.json", "--desks", desks)
        self.addCleanup(world.end)
        world.start()
        handler = world.desk("insurance").colleague("counter", "clerk,handler,keeper,publisher")
        first = world.desk("review-1").colleague("checker", "clerk,reviewer,handler,publisher")
        second = world.desk("review-2").colleague("approver", "clerk,reviewer")
        hospital = world.desk("hospital").colleague("office", "clerk,opener")
        publish_and_settle(world.yilian, world.folder.parent)

        def claim(period):
            rows = handler.done(f"/v1/months/{period}/claim", {"place": "460100"})["rows"]
            if rows[0].get("claim"):
                first.vouch_for_month(f"/v1/months/{period}", "review")
                rows = second.vouch_for_month(f"/v1/months/{period}", "approve")["rows"]
            return rows

        def amounts(period):
            return [(row.get("sort"), row["status"], row["grantedFen"]) for row in claim(period)]

        path = "/v1/statement?place=460100"
        status, problem = handler.ask(path, "结算ID,病组编码\nS1,FM11".encode())[:2]
        self.assertEqual((status, problem["field"]), (422, "line 2, 病组编码"))
        table = "结算ID,病组编码\nS1,FM19".encode()
        self.assertEqual(handler.done("/v1/tables/groups", table)["count"], 1)
        (record,) = handler.done(path, table)["records"]
        self.assertEqual(handler.done(path, table)["records"][0]["outcome"], "known")
        turns = [
            desk.done(f"/v1/statement/{record['key']}/trail?steps=true")["turn"]
            for desk in (hospital, handler)
        ]
        self.assertEqual([turn.get("due") for turn in turns], ["confirm", None])
        self.assertEqual(["dispute" in turn["steps"] for turn in turns], [True, False])
        hospital.vouch(f"/v1/statement/{record['key']}", "confirm")
        self.assertEqual(
            amounts(202509), [(None, "APPROVED", 630_000), ("ADJUSTMENT", "APPROVED", 158_500)]
        )

        value = handler.done(f"/v1/publication/{PLAN}/value", {"through": 202512})
        self.assertEqual((value["key"], value["value"]), (f"{PLAN}-DZ1", "89.5454"))
        figures = first.done(f"/v1/publication/{value['key']}/figures")
        self.assertEqual(figures["value"]["value"], "89.5454")
        self.assertEqual(figures["calculation"]["fundFen"] + value["othersFen"], 985_000)
        sheets = hospital.done(f"/v1/publication/{PLAN}/figures")["sheets"]
        self.assertIn("FM19", sheets[2]["rows"][0])
        self.assertEqual(handler.ask("/v1/templates/plan").body[:2], b"PK")
        first.vouch(f"/v1/publication/{value['key']}", "approve")
        body = {"institutions": [HOSPITAL]}
        self.assertEqual(handler.refusal("/v1/months/2025/stays", body)[0], 403)
        (year,) = hospital.done("/v1/months/2025/stays", body)["years"]
        self.assertEqual((year["stays"][0]["weighing"]["points"], year["dueFen"]), ("110", 714_999))

        (waiting,) = claim(2025)
        hospital.vouch(f"/v1/statement/{waiting['statement']}", "confirm")
        self.assertEqual(amounts(2025), [("CLEARING", "APPROVED", 714_999 - 788_500)])
