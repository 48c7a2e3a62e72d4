"""A newcomer follows the README: its commands, the trial's tour, and the patient's page.

With WORKBENCH_README=1 it replaces the pictures of the README and the guides.
"""

import json
import os
import re
import sys
import time
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
import trial
from clerk import PHONE, WIDE, Story
from trial import HOME, ROOT, address, examples, password


def status(url, body=None, **headers):
    request = Request(url, body and json.dumps(body).encode(), headers)
    try:
        answer = build_opener(ProxyHandler({})).open(request, timeout=60)
    except HTTPError as refusal:
        answer = refusal
    with answer:
        return answer.status, answer.read()


def picture(clerk, name):
    if os.environ.get("WORKBENCH_README"):
        clerk.page.screenshot(path=ROOT / f"docs/{name}.png")


class FirstDay(Story):
    def test_from_the_first_command_to_a_checked_certificate(self):
        shell = trial.start()
        _, *middle, last = examples.commands(ROOT / "README.md")
        lines = shell.said["trial"].splitlines()
        self.assertEqual(
            [line.split()[0] for line in lines], ["Ready,", "Open", "Auditor", "Patient", "Logins"]
        )
        self.auditor(*re.search(r"(http\S+) as (\S+), .* in (\S+)", lines[2]).groups())
        self.every_post_has_work()
        self.only_the_trial_has_a_tour()
        certificate = self.tour(re.search(r"http\S+", lines[1])[0])
        self.patient(*re.search(r"(http\S+) as (\S+), (\w+), (\d+), code (\d+)", lines[3]).groups())
        for command in middle:
            self.assertIsNone(examples.fault(shell, command))
        self.checker(certificate)
        self.assertIsNone(examples.fault(shell, last))

    def auditor(self, url, login, file):
        """Beijing is behind the hub, and so is drawn inside it."""
        clerk = self.clerk(url, "zh", PHONE)
        clerk.logs_in("/network", login, (network.FOLDER / file).read_text().strip())
        expect(clerk.front.locator(".ends > li.ok")).to_have_count(2)
        expect(clerk.front.locator(".behind")).to_contain_text("北京")
        clerk.inspect("trial-network")
        clerk.page.close()

    def every_post_has_work(self):
        for login, member, desk, task in [
            ("admin", "insurance", "insurance", "补正"),
            ("review-2", "review-2", "insurance", "终审"),
            ("review-3", "review-3", "insurance", "初审"),
            ("treasurer", "treasurer", "insurance", "拨付"),
            ("admin", "bank", "bank", "回盘"),
        ]:
            clerk = self.clerk(address("hainan", desk), "zh")
            clerk.logs_in("/", login, password("hainan", member))
            expect(clerk.front.get_by_role("link", name=task, exact=True).first).to_be_visible()
            self.assertRegex(clerk.page.locator("h1").inner_text(), r"^有 \d+ 件事等您。$")
            if member == "insurance":
                clerk.sees("收录票据并归户", "告知")
                clerk.inspect("first-page")
            clerk.page.close()
        for chain in ("hainan", "beijing"):
            token = (HOME / chain / "desk-insurance/first-token").read_text().strip()
            report = status(address(chain) + "/v1/reports", Authorization=f"Bearer {token}")[1]
            self.assertGreater(json.loads(report)["reimbursed"]["fen"], 0)

    def only_the_trial_has_a_tour(self):
        desk, person = address("hainan"), {"person": "treasurer"}
        self.assertEqual(status(address("beijing") + "/trial")[0], 404)
        self.assertEqual(status(desk + "/trial", Forwarded="for=192.0.2.1")[0], 404)
        self.assertEqual(status(desk + "/v1/trial/person", person)[0], 401)
        for login, member, body, code in [
            ("review-1", "review-1", person, 403),
            ("admin", "insurance", {"person": "manager"}, 400),
        ]:
            entry = {"operator": login, "password": password("hainan", member)}
            token = json.loads(status(desk + "/v1/sessions", entry)[1])["token"]
            answer = status(desk + "/v1/trial/person", body, Authorization=f"Bearer {token}")
            self.assertEqual(answer[0], code)

    def tour(self, url):
        """Returns the certificate."""
        user = self.clerk(url, "zh")
        phone = self.clerk(url, "en", PHONE).logs_in(url, "admin", password("hainan"))
        phone.inspect("trial")
        phone.presses("Begin")
        phone.sees("Accept and send for review:")
        phone.inspect("trial-counter")
        phone.page.close()

        def goes_on(title):
            with user.page.expect_navigation():
                user.page.locator(".tour button").click()
            expect(user.page.locator(".tour")).to_contain_text(title)
            user.page.locator("main:not([aria-busy]) h1").wait_for()

        began = time.monotonic()
        user.logs_in(url, "admin", password("hainan"))
        user.inspect("trial")
        user.presses("开始")
        user.sees("核定支付")
        user.page.locator(".tour button").click()
        expect(user.page.locator("#news")).to_contain_text("请先办完这一步")
        user.inspect("trial-counter")
        user.front.get_by_role("button", name="受理并送审").click()
        user.sees("等初审")
        granted = user.front.locator(".answer strong").first.inner_text().split()[0]
        goes_on("审核一岗：初审")
        user.sees("医疗门诊收费票据")
        picture(user, "workbench")
        user.presses("初审通过")
        holder, account = re.search(r"银行卡是 (\S+) ([\d ]+)", user.front.inner_text()).groups()
        user.fills(holder=holder, account=account)
        self.confirms(user, "确认")
        goes_on("终审")
        user.presses("终审通过")
        self.confirms(user, "确认")
        goes_on("生成批次")
        user.front.get_by_role("button", name="生成批次").click()
        self.confirms(user, "确认")
        user.sees("等初审")
        for task in ("初审", "复审", "复核"):
            goes_on(f"批次{task}")
            user.presses(f"{task}通过")
            self.confirms(user, "确认")
        goes_on("下达")
        user.presses("下达并下载银行文件")
        self.assertIn(holder, user.saves("确认").read_bytes().decode("gb18030"))
        goes_on("银行：回盘")
        goes_on("再报一次")
        user.sees("不能重复报销")
        user.inspect("trial-again")
        goes_on("核验存证证明")
        certificate = user.saves("出具存证证明").read_bytes()
        user.drops(certificate)
        user.sees("此后已报销", f"海南省医疗保障局已报销 {granted}")
        print(f"the tour took {time.monotonic() - began:.0f} s", file=sys.stderr)
        user.closes()
        with user.page.expect_navigation():
            user.page.locator(".tour button").click()
        user.sees("只能付一次")
        user.goes_to("统计")
        user.sees("海口示例")
        user.inspect("trial-report")
        picture(user, "reports")
        user.page.close()
        return certificate

    def confirms(self, user, name):
        user.presses(name)
        expect(user.page.locator("#news")).to_contain_text("已证明")
        expect(user.page.locator("dialog")).to_have_count(0)

    def patient(self, url, name, number, phone, code):
        patient = self.clerk(url, "zh", PHONE)
        patient.page.goto("/claims")
        patient.fills(name=name, person=number, phone=phone)
        patient.presses("发送验证码")
        patient.fills(code=code)
        patient.presses("登录")
        patient.sees("银行")
        picture(patient, "patient")
        patient.page.close()

    def checker(self, certificate):
        """The README's proof is finance's, and the desk that it leads to is Hainan's."""
        proof = (network.FOLDER / "proof.bundle").read_bytes()
        for language, width in (("zh", WIDE), ("en", PHONE)):
            outsider = self.clerk(address("hainan"), language, width)
            outsider.page.goto("/verify")
            outsider.sees("是真的吗|genuine")
            outsider.drops(proof)
            outsider.sees("另一条链|names another chain")
            outsider.does_not_see("改过|altered")
            outsider.inspect("checker-other-chain")
            outsider.drops((HOME / "finance/genesis.json").read_bytes())
            outsider.drops(proof)
            outsider.sees("161.09", "131.81")
            outsider.page.reload()
            outsider.sees("是真的吗|genuine")
            outsider.drops(certificate)
            outsider.sees("此后已报销|Reimbursed since")
            expect(outsider.page.locator(".verdict.wait")).to_be_visible()
            outsider.inspect("checker-money")
            if language == "zh":
                picture(outsider, "checker")
            outsider.page.close()
