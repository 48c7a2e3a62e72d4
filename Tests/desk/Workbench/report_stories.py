"""A manager reads the month, and opens its figures."""

import json
import re
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from waiting import eventually

HOME = network.FOLDER / "reports"
DESK = HOME / "desk-insurance"
# Of 海南省人民医院 and of 海口市人民医院. The first has 131.81 yuan open.
FIRST, SECOND = "46060225:7766385917", "46060125:3361672518"


def address():
    return f"http://127.0.0.1:{json.loads((DESK / 'desk.json').read_text())['port']}"


def ask(path, body=None):
    token = (DESK / "first-token").read_text().strip()
    data = None if body is None else json.dumps(body).encode()
    request = Request(address() + path, data, {"Authorization": f"Bearer {token}"})
    try:
        return json.load(build_opener(ProxyHandler({})).open(request, timeout=60))
    except HTTPError as refusal:
        return json.load(refusal)


class Reports(Story):
    def setUp(self):
        options = ["--nodes", "1", "--suite", "sm", "--desks", "insurance"]
        options += ["--base-port", str(network.free_base())]
        network.yilian("network", "create", *options, home=HOME)
        self.addCleanup(network.yilian, "network", "stop", home=HOME)
        network.yilian("network", "start", home=HOME)
        for key in (FIRST, SECOND):
            (file,) = network.FIXTURES.glob(f"invoices/*-{key.replace(':', '-')}.xml")
            network.yilian("invoice", "import", file, home=HOME)

    def manager(self, language, width):
        password = (DESK / "first-password").read_text().strip()
        return self.clerk(address(), language, width).logs_in("/reports", password=password)

    def work(self):
        for key, fen, voucher in [(FIRST, 13181, "A"), (SECOND, 5000, "B"), (FIRST, 9000, "C")]:
            ask(f"/v1/invoice/{key}/post", {"amountFen": fen, "postingId": voucher})
        facts = {"business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "askedFen": 70000, "basis": "filing/460000:F1"}
        ask("/v1/claim?name=a.jsonl", {"name": "460000:C1", "person": "X1", "facts": facts})
        ask("/v1/claim/460000:C1/accept", {})
        eventually(lambda: ask("/v1/reports/rows?figure=waiting&status=ACCEPTED")["rows"])

    def test_each_figure_of_the_month_opens_its_rows(self):
        clerk = self.manager("zh", WIDE)
        clerk.sees("没有报销；没有遇到重复报销。")
        clerk.inspect("report-empty")
        self.work()
        page = clerk.page
        page.reload()
        expect(page.locator("h1")).to_have_text(
            re.compile(r"月已报销 2\s件，181.81\s元；拦下重复报销 1\s次，90.00\s元。")
        )
        clerk.sees("工作台统计", "已全部报销", "直接在票据上入账 2 件")
        clerk.inspect("report")

        def opens(target, *texts):
            target.click()
            clerk.sees("返回统计", *texts)
            page.go_back()

        opens(page.locator("h1 a").last, "7766385917", "90.00")
        opens(page.get_by_role("link", name="待核定"), "460000:C1", "700.00", "已证明")
        opens(page.get_by_role("link", name="海口市人民医院"), "3361672518", "50.00", "已证明")
        opens(page.locator(".report-plot rect").last, "3361672518")
        page.get_by_role("link", name="地区").click()
        clerk.sees("海南 460000")
        page.get_by_label("月份").select_option(index=1)
        clerk.sees("没有报销；")

        page.goto("/reports/rows")
        clerk.sees("2 件，共 181.81")
        clerk.inspect("report-rows")

        phone = self.manager("en", PHONE)
        phone.sees("181.81")
        phone.inspect("report")

        # A row whose amount the ledger does not have is not called proven.
        def doubled(route):
            answer = route.fetch().json()
            answer["rows"][0]["fen"] *= 2
            route.fulfill(json=answer)

        phone.page.route("**/v1/reports/rows?*", doubled)
        phone.page.locator("h1 a").first.click()
        phone.sees("Differs from the ledger now", "Proven")
        phone.inspect("report-rows")
