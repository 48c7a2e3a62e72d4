"""Under the safeguard `authors`, a month whose settlement differs passes only despite that."""

import json
import subprocess
from urllib.error import HTTPError

import network
from clerk import WIDE, Story
from network import FIXTURES, PROGRAMS

HOME = network.FOLDER / "gate"
CLAIM, HOSPITAL = "460000:M1", "H46020000005"
DIFFERING = "460000:4600202540855208204489"


def yilian(line, *files, by=None):
    signer = ("--as", by, "--operator", f"staff:{by}") if by else ()
    return network.yilian(*line.split(), *files, *signer, home=HOME)


def claim_month():
    yilian("invoice import", *FIXTURES.glob("invoices/0003-blue-*"))
    facts = {"carePlace": "460100", "enrolmentPlace": "460100", "date": 20250920}
    facts |= {"institution": HOSPITAL, "institutionName": "示例医院", "insurance": "390"}
    facts |= {"totalFen": 10000, "pooledFen": 6000, "cashFen": 4000}
    (HOME / "more.jsonl").write_text(json.dumps({"name": "460100:A1", "facts": facts}))
    yilian("settlement import", *FIXTURES.glob("settlements/0003-*"), HOME / "more.jsonl")
    yilian(f"claim month {CLAIM} --institution {HOSPITAL} --insurance 390 --period 202509")
    for step in ("accept", "assess"):
        yilian(f"claim {step} {CLAIM}", by="insurance")
    yilian(f"claim review {CLAIM}", by="review-1")


class Gate(Story):
    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} --rules-version 4 "
            "--all-safeguards --desks review-2 --participants",
            FIXTURES / "../../genesis/fund.json",
        )
        cls.addClassCleanup(yilian, "network stop")
        yilian("network start")
        claim_month()
        super().setUpClass()

    def rehearsed(self, step, *options):
        line = f"claim {step} {CLAIM} --as review-2 --operator staff:R2 --rehearse --json --dir"
        command = [PROGRAMS / "yilian", *line.split(), HOME, *options]
        return json.loads(subprocess.run(command, capture_output=True, timeout=60).stdout)

    def test_command_route_and_page_approve_only_despite_differences(self):
        cause = "claim.settlements_differ"
        for step in ("approve", "decide"):
            self.assertEqual(self.rehearsed(step), {"accepted": False, "code": cause})
            warnings = self.rehearsed(step, "--despite-differences")["warnings"]
            self.assertEqual(
                [(each["cause"], each["overridden"]) for each in warnings],
                [("claim.settlement_noted", False), (cause, True), ("fund.unconfirmed", False)],
            )
            for query in ("", "?rehearse=true"):
                with self.assertRaises(HTTPError) as refused:
                    network.ask(
                        "review-2", f"/v1/claim/{CLAIM}/{step}{query}", {"reason": "-"}, HOME
                    )
                problem = json.load(refused.exception)
                self.assertEqual((problem["code"], problem["cause"]), ("desk.objection", cause))

        reviewer = self.clerk(network.address("review-2", HOME), "en", WIDE)
        reviewer.logs_in(f"/claim/{CLAIM}", password=network.password("review-2", HOME))
        reviewer.sees(DIFFERING, "1 settlements differ", "without a payee")
        reviewer.inspect("claim-differences")
        reviewer.presses("终审通过|Approve")
        reviewer.front.get_by_label("Approve despite differences").check()
        with reviewer.page.expect_response("**/decide") as answer:
            reviewer.presses("确认|Confirm")
        self.assertEqual(answer.value.status, 200)
        self.assertEqual(answer.value.json()["warnings"], warnings)
