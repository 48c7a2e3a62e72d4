"""On a chain that needs the upgrade, each page says so, and no claim gets its last review."""

import json
from urllib.error import HTTPError

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from network import FIXTURES

HOME = network.FOLDER / "older"
CLAIM = "460000:C1"
COMMAND = "yilian chain upgrade"
WAITING = "付款和依据授权的调阅暂停|payments and readings under a consent wait"


def yilian(line, *more):
    return network.yilian(*line.split(), *more, home=HOME)


def review_allowance():
    facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
    facts |= {"date": 20251009, "askedFen": 10000, "basis": "filing/460000:F1"}
    file = HOME / "claim.jsonl"
    file.write_text(json.dumps({"name": CLAIM, "person": "X1", "facts": facts}))
    yilian("claim import", file)
    for step in ("accept", "assess"):
        yilian(f"claim {step} {CLAIM}", *network.by("insurance"))
    network.vouch("claim", "review", CLAIM, "review-1", HOME)


def shown_claim():
    return network.ask("review-2", f"/v1/claim/{CLAIM}", home=HOME)["value"]


class OlderChain(Story):
    @classmethod
    def setUpClass(cls):
        yilian(
            f"network create --nodes 1 --base-port {network.free_base()} --rules-version 3 "
            "--desks review-2 --participants",
            FIXTURES / "../../genesis/fund.json",
        )
        cls.addClassCleanup(yilian, "network stop")
        yilian("network start")
        review_allowance()
        super().setUpClass()

    def reviewer(self, language, width):
        clerk = self.clerk(network.address("review-2", HOME), language, width)
        return clerk.logs_in(password=network.password("review-2", HOME))

    def test_pages_and_route_name_the_command_until_it_has_run(self):
        before = shown_claim()
        with self.assertRaises(HTTPError) as refused:
            seen = {"version": before["head"]["version"]}
            network.ask("review-2", f"/v1/claim/{CLAIM}/decide", seen, HOME)
        problem = json.load(refused.exception)
        self.assertEqual((problem["status"], problem["code"]), (409, "chain.upgrade_needed"))
        self.assertIn(COMMAND, problem["remedy"])

        on_phone = self.reviewer("en", PHONE)
        self.meets_the_notice(on_phone)
        clerk = self.reviewer("zh", WIDE)
        self.meets_the_notice(clerk)
        self.assertEqual(shown_claim(), before)

        yilian("chain upgrade")
        clerk.goes_to("待办")
        expect(clerk.page.locator(".upgrade")).to_have_count(0)
        clerk.page.goto(f"/claim/{CLAIM}")
        clerk.presses("终审通过")
        expect(clerk.page.locator(".upgrade")).to_have_count(0)
        with clerk.page.expect_response("**/decide") as answer:
            clerk.presses("确认")
        self.assertEqual(answer.value.status, 200)
        # The claim's page rehearses the review each time it refreshes itself.
        for refused_reviewer in (on_phone, clerk):
            refused_reviewer.was_answered(409)

    def meets_the_notice(self, clerk):
        notice = clerk.page.locator(".upgrade")
        for entry in ("查询|Find", "网络|Network", "待办|To do"):
            clerk.goes_to(entry)
            expect(notice).to_have_count(1)
            expect(notice).to_contain_text(clerk.words(WAITING))
            expect(notice).to_contain_text(COMMAND)
        clerk.inspect("upgrade-notice")

        clerk.page.goto(f"/claim/{CLAIM}")
        clerk.presses("终审通过|Approve")
        clerk.presses("确认|Confirm")
        clerk.sees("chain.upgrade_needed", WAITING, "请管理员运行|Ask your administrator", COMMAND)
        clerk.inspect("upgrade-refusal")
        clerk.closes()
