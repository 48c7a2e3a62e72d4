"""A patient on a phone and at the counter, on a trial chain with the stand-in provider."""

import functools
import http.server
import json
import random
import threading
import time
from urllib.parse import quote
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from network import FIXTURES, PERSON
from waiting import eventually

ROOT = FIXTURES.parents[1]
HOME = network.FOLDER / "patients"
CHAIN = HOME / "province"
INVOICE = "46060225:7766385917"
OTHER_PERSON = "460106201101199865"
STAND_IN = "模拟核验，不核验任何人|The mock provider checks nobody"
TAP_TWICE = "(button) => { button.click(); button.click(); }"


class Site(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


def desk_file(member, name):
    return CHAIN / f"desk-{member}" / name


def address(member):
    return f"http://127.0.0.1:{json.loads(desk_file(member, 'desk.json').read_text())['port']}"


def ask(member, path, body=None):
    token = desk_file(member, "first-token").read_text().strip()
    headers = {"Authorization": f"Bearer {token}"}
    request = Request(address(member) + path, body and json.dumps(body).encode(), headers)
    return json.load(build_opener(ProxyHandler({})).open(request, timeout=60))


def request_consent(purpose, code=None):
    number = random.randbytes(16).hex()
    facts = {"kinds": ["invoice"], "fromDate": 20250101, "purpose": purpose, "uses": 3}
    facts["expiresMs"] = int(time.time() + 7 * 86400) * 1000
    ask("insurer", f"/v1/authorisation/{number}/request", {"facts": facts, "code": code})
    return number


def create_network(base, embedder):
    network.create_with_provider(HOME, base, network.province())
    pages = {
        "insurance": {"port": base + 1003, "embedders": [embedder]},
        "insurer": {"url": f"http://127.0.0.1:{base + 1003}"},
    }
    for member, page in pages.items():
        file = desk_file(member, "desk.json")
        file.write_text(json.dumps(json.loads(file.read_text()) | {"patientPage": page}))
    return pages["insurer"]["url"]


class Patients(Story):
    @classmethod
    def setUpClass(cls):
        base = network.free_base()
        # Another host name, so that the frame is another site's.
        cls.site = f"http://localhost:{base + 1002}"
        cls.stranger = f"http://127.0.0.1:{base + 1002}"
        cls.url = create_network(base, cls.site)
        handler = functools.partial(Site, directory=ROOT / "clients/widget")
        server = http.server.ThreadingHTTPServer(("127.0.0.1", base + 1002), handler)
        cls.enterClassContext(server)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        cls.addClassCleanup(server.shutdown)
        cls.addClassCleanup(network.yilian, "network", "stop", home=HOME)
        network.yilian("network", "start", home=HOME)
        network.yilian("invoice", "import", FIXTURES / "invoices", home=CHAIN)
        super().setUpClass()

    def staff(self, member, path, width=WIDE):
        password = desk_file(member, "first-password").read_text().strip()
        return self.clerk(address(member), "zh", width).logs_in(path, password=password), password

    def log_in(self, page, *wrong_codes):
        for name, value in {"name": "周伟", "person": PERSON, "phone": "138 0000 0000"}.items():
            page.locator(f'[name="{name}"]').fill(value)
        page.locator("form button").click()
        for code in wrong_codes:
            page.locator('[name="code"]').fill(code)
            page.locator("form button").click()
            expect(page.get_by_role("alert")).to_be_visible()
        page.locator('[name="code"]').fill("123456")
        page.locator("form button").click()
        expect(page.locator("nav")).to_be_visible()

    def test_a_patient_consents_in_the_widget_sees_the_reading_and_revokes(self):
        purpose = "意外险理赔 <b>"
        number = request_consent(purpose)
        insurer, _ = self.staff("insurer", f"/authorisation/{number}")
        scanned = insurer.shows_code()
        self.assertEqual(scanned, f"{self.url}/consent/{number}")

        phone = self.clerk(self.site, "zh", PHONE)
        site = phone.page
        site.goto(f"/example.html?address={quote(scanned)}")
        widget = site.frame_locator("iframe")
        expect(widget.locator("header")).to_contain_text(phone.words(STAND_IN))
        self.log_in(widget, "654321")
        phone.was_answered(403)
        expect(widget.locator("main")).to_contain_text("商业保险公司想看您的票据")
        expect(widget.locator("main")).to_contain_text(purpose)
        phone.inspect("patient-widget")

        with site.context.expect_page() as opened:
            widget.get_by_role("link", name="同意，去确认").click()
        phone.page = window = opened.value
        phone.sees("共 1 份", "最多看 3 次")
        expect(window.locator("header")).to_contain_text(phone.words(STAND_IN))
        self.assertNotIn("#", window.url)
        phone.inspect("patient-confirm")
        phone.presses("同意，向尾号 0000 发验证码")
        phone.fills(code="123456")

        # The consent is registered, and its answer is lost.
        def lose(route):
            route.fetch()
            route.abort()

        window.route("**/consent", lose, times=1)
        phone.presses("确认同意")
        phone.sees("不会重复办理")
        window.get_by_role("button", name="确认同意").evaluate(TAP_TWICE)
        expect(window.locator("h1")).to_have_text("已同意。")
        window.close()
        phone.page = site
        expect(widget.locator("main")).to_contain_text("没有等您同意的申请")

        insurer.sees("已同意", "7766385917")
        use = {"purpose": purpose, "authorisation": number}
        ask("insurer", f"/v1/invoice/{INVOICE}/open", use)
        widget.get_by_role("button", name="谁看过").click()
        reader = widget.locator("section", has_text="商业保险公司")
        expect(reader).to_contain_text("调阅了票据 7766385917")
        phone.inspect("patient-widget-readings")
        reader.get_by_role("button", name="撤回").click()
        reader.get_by_role("button", name="确认撤回").evaluate(TAP_TWICE)
        expect(widget.get_by_role("status")).to_have_text("已撤回，对方不能再打开。")
        insurer.sees("授权已撤回")

        # A site that the desk does not name shows no widget.
        site.goto(f"{self.stranger}/example.html?address={quote(scanned)}")
        eventually(lambda: site.title() and "frame-ancestors" in str(phone.errors))
        phone.errors.clear()
        self.follow_a_claim_and_decline()

    def follow_a_claim_and_decline(self):
        phone = self.clerk(self.url, "zh", PHONE)
        phone.page.goto("/claims")
        phone.inspect("patient-login")
        self.log_in(phone.page)
        phone.sees("没有您的报销单")
        facts = {"business": "SCATTERED", "agency": "insurance-bureau", "insurance": "310"}
        facts |= {"date": 20251009, "totalFen": 29290, "askedFen": 13181, "invoices": [INVOICE]}
        file = network.FOLDER / "patient-claim.jsonl"
        file.write_text(json.dumps({"name": "460000:LX-1", "person": PERSON, "facts": facts}))
        network.yilian("claim", "import", file, home=CHAIN)
        network.yilian("claim", "accept", "460000:LX-1", home=CHAIN)
        phone.page.reload()
        phone.sees("1 笔报销正在办理", "131.81", "已受理", "下一步：核定金额")
        phone.inspect("patient-claims")

        number = request_consent("核保", ask("insurance", "/v1/codes", {"person": PERSON})["code"])
        phone.page.goto(f"/consent/{number}")
        phone.presses("不同意")
        phone.sees("已告知对方您不同意")
        refused = "/v1/authorisation?status=REFUSED"
        eventually(lambda: ask("insurance", refused)["records"])
        phone.page.get_by_role("button", name="谁看过").click()
        phone.sees("已撤回", "7766385917", "申请过，您没有同意")
        phone.inspect("patient-readings")
        phone.page.get_by_role("button", name="EN").click()
        phone.sees("Revoked")
        phone.page.get_by_role("button", name="Log out").click()
        phone.sees("show that it is you")

    def test_the_counter_opens_missing_accounts_and_only_the_clerk_leaves_a_consent(self):
        number = request_consent("住院津贴")
        clerk, password = self.staff("insurance", "/account")
        clerk.fills(person="460106199001010018")
        clerk.presses("查询")
        clerk.presses("开户")
        clerk.fills(name="林芳")
        clerk.inspect("account-opening")
        clerk.presses("开户")
        clerk.sees("账户正常")

        clerk.finds(f"{self.url}/consent/{number}")
        clerk.presses("请本人确认")
        clerk.sees("想看您的票据")
        clerk.page.goto("/invoice")
        clerk.sees("想看您的票据")
        expect(clerk.page.locator("#search")).to_be_hidden()
        clerk.inspect("consent-counter")
        clerk.presses("交还经办人")
        clerk.fills(password="guessed")
        clerk.presses("继续")
        clerk.sees("口令不对")
        clerk.was_answered(401)
        clerk.closes()

        clerk.asks_for_a_code(OTHER_PERSON)
        clerk.registers_consent(password, code="654321")
        clerk.sees("身份核验没有通过")
        clerk.inspect("consent-wrong-code")
        clerk.registers_consent(password)
        clerk.sees("已同意", "3361672518")
        clerk.finds(OTHER_PERSON)
        expect(clerk.page.get_by_role("heading", name="授权", exact=True)).to_be_visible()
        clerk.inspect("account-consents")
        clerk.was_answered(404)
