"""A doubtful month or payer passes only despite differences."""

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
    signer = network.by(by) if by else ()
    return network.yilian(*line.split(), *files, *signer, home=HOME)


def claim_month():
    yilian("invoice import --as finance", *FIXTURES.glob("invoices/0003-blue-*"))
    facts = {"carePlace": "460100", "enrolmentPlace": "460100", "date": 20250920}
    facts |= {"institution": HOSPITAL, "institutionName": "示例医院", "insurance": "390"}
    facts |= {"totalFen": 10000, "pooledFen": 6000, "cashFen": 4000}
    (HOME / "more.jsonl").write_text(json.dumps({"name": "460100:A1", "facts": facts}))
    yilian("settlement import", *FIXTURES.glob("settlements/0003-*"), HOME / "more.jsonl")
    yilian(f"claim month {CLAIM} --institution {HOSPITAL} --insurance 390 --period 202509")
    for step in ("accept", "assess"):
        yilian(f"claim {step} {CLAIM}", by="insurance")
    network.vouch("claim", "review", CLAIM, "review-1", HOME)


def claim_masked_invoice():
    claim, invoice, person = "460000:LX-1", "46060225:4666342777", "460203198212239593"
    original = next(FIXTURES.glob("invoices/0001-blue-*")).read_text()
    (HOME / "masked.xml").write_text(original.replace(person, "460203********9593"))
    yilian("invoice import --as finance", HOME / "masked.xml")
    for reader in ("finance-2", "review-2"):
        yilian(f"invoice authorise {invoice} --grantee {reader} --as finance")
    yilian(f"invoice attribute {invoice} --person {person}", by="finance-2")
    yilian(f"account open --person {person} --place 460100")
    entry = f"enrolment CB-1 --person {person}"
    yilian(f"account set {entry} --place 460100 --scope 310 --from 20250101", by="insurance")
    yilian(f"account confirm {entry}", by="review-1")
    (HOME / "claim.csv").write_text(
        "受理单号,身份证号,业务类别,险种,申请日期,费用总额,申请金额,票据\n"
        f"{claim},{person},零星报销,310,2025-10-09,801.60,801.60,{invoice}\n"
    )
    yilian("claim import", HOME / "claim.csv", by="insurance")
    yilian(f"claim accept {claim}", by="insurance")
    yilian(f"claim assess {claim} --granted 100 --reason 无目录", by="insurance")
    network.vouch("claim", "review", claim, "review-1", HOME)
    return claim, invoice


class Gate(Story):
    @classmethod
    def setUpClass(cls):
        # Only a colleague of an invoice's importer may link it by hand.
        participants = json.loads((FIXTURES / "../../genesis/fund.json").read_text())
        participants["members"].append(participants["members"][0] | {"id": "finance-2"})
        (network.FOLDER / "gate.json").write_text(json.dumps(participants))
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} "
            "--desks review-2 --participants",
            network.FOLDER / "gate.json",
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
        claim = network.ask("review-2", f"/v1/claim/{CLAIM}", home=HOME)["value"]
        seen = {"version": claim["head"]["version"]}
        for step in ("approve", "decide"):
            self.assertEqual(self.rehearsed(step), {"accepted": False, "code": cause})
            warnings = self.rehearsed(step, "--despite-differences")["warnings"]
            self.assertEqual(
                [(each["cause"], each["overridden"]) for each in warnings],
                [("claim.settlement_noted", False), (cause, True), ("fund.unconfirmed", False)],
            )
            for query in ("", "?rehearse=true"):
                with self.assertRaises(HTTPError) as refused:
                    network.ask("review-2", f"/v1/claim/{CLAIM}/{step}{query}", seen, HOME)
                problem = json.load(refused.exception)
                self.assertEqual((problem["code"], problem["cause"]), ("desk.objection", cause))

        reviewer = self.clerk(network.address("review-2", HOME), "en", WIDE)
        reviewer.logs_in(f"/claim/{CLAIM}", password=network.password("review-2", HOME))
        reviewer.sees(DIFFERING, "1 settlements differ", "lacks a payee")
        reviewer.inspect("claim-differences")
        reviewer.presses("终审通过|Approve")
        reviewer.front.get_by_label("Approve despite differences").check()
        with reviewer.page.expect_response("**/decide") as answer:
            reviewer.presses("确认|Confirm")
        self.assertEqual(answer.value.status, 200)
        self.assertEqual(answer.value.json()["warnings"], warnings)

    def test_page_without_a_calculation_offers_the_box_for_an_invoice_linked_by_hand(self):
        claim, invoice = claim_masked_invoice()
        reviewer = self.clerk(network.address("review-2", HOME), "zh", WIDE)
        reviewer.logs_in(f"/claim/{claim}", password=network.password("review-2", HOME))
        reviewer.presses("终审通过|Approve")
        reviewer.presses("确认|Confirm")
        reviewer.sees("claim.other_payer", invoice, "请核实交款人是谁")
        reviewer.was_answered(409)
        reviewer.inspect("claim-other-payer")
        reviewer.front.get_by_label("已知有差异，仍然通过").check()
        with reviewer.page.expect_response("**/decide") as answer:
            reviewer.presses("确认|Confirm")
        self.assertEqual(answer.value.status, 200)
        overridden = [one["cause"] for one in answer.value.json()["warnings"] if one["overridden"]]
        self.assertEqual(overridden, ["claim.other_payer"])
