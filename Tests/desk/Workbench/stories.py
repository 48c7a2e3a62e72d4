"""What people do at the workbench, and what they must see. Run by scripts/test-workbench."""

import json
import os
import re
import signal
import time
import zipfile
from base64 import b64decode, b64encode

from playwright.sync_api import expect

import network
import vectors
from clerk import PHONE, WIDE, Story
from network import FIXTURES, PERSON
from waiting import eventually

# The person's invoice. The fund paid 161.09 of 292.90.
INVOICE = "46060225:7766385917"
INVOICE_FILE = FIXTURES / "invoices/0011-blue-46060225-7766385917.xml"
OTHER_INVOICE = "46060225:4375657157"
DIFFERING_INVOICE = "46060125:0719279514"
SETTLEMENT = "460000:4600202509065721519345"


class Stories(Story):
    @classmethod
    def setUpClass(cls):
        network.start()
        super().setUpClass()

    def test_consent_opens_an_invoice_until_it_is_revoked(self):
        self.play_consent(self.clerk("insurer", "zh", WIDE), self.clerk("insurance", "en", PHONE))

    def test_consent_works_with_languages_and_widths_swapped(self):
        self.play_consent(self.clerk("insurer", "en", PHONE), self.clerk("insurance", "zh", WIDE))

    def agree(self, registrar):
        registrar.asks_for_a_code(PERSON)
        registrar.registers_consent(network.password("insurance"))

    def play_consent(self, insurer, registrar):
        purpose = insurer.words("商保理赔|Claim review")
        registrar.logs_in().finds(PERSON)
        registrar.sees("不在黑名单|not on the blacklist")
        self.assertRegex(registrar.page.url, r"/account/~\w{12}$")
        self.assertNotIn(PERSON, registrar.page.content())
        registrar.presses("出示授权码|One-time code")
        code = registrar.shows_code()
        registrar.inspect("code")
        registrar.closes()

        insurer.logs_in().finds(code)
        insurer.fills(purpose=purpose, fromDate="2025-01-01")
        insurer.inspect("request")
        insurer.presses("申请|Request")
        insurer.sees("等本人同意|Waits for the person's consent")
        insurer.inspect("requested")
        number = insurer.shows_code()

        registrar.finds(number)
        registrar.presses("请本人确认|Ask the person")
        registrar.sees("商业保险公司想看您的票据|商业保险公司 wants to see your invoices", purpose)
        registrar.inspect("consent")
        self.agree(registrar)

        # The insurer's page changes by itself, and the desk of finance releases the key by itself.
        insurer.sees("已同意|Consent was given", "7766385917")
        insurer.inspect("granted")
        payer = re.search("PayerPartyName>([^<]+)", INVOICE_FILE.read_text())[1]
        insurer.does_not_see(payer)
        opening = insurer.page.locator("main dd", has_text="7766385917").get_by_role("button")
        # The invoice's own button finds the consent.
        eventually(
            lambda: number in str(network.ask("insurer", "/v1/authorisation?status=GRANTED")))
        insurer.finds(INVOICE)
        insurer.presses("打开原件|Open contents")
        insurer.sees("依据授权|Under authorisation")
        insurer.presses("打开|Open")
        insurer.sees(payer, "文件与登记时的相同|the files are the recorded ones")
        insurer.inspect("contents")
        original = insurer.saves("原件 XML|Original XML")
        self.assertEqual(original.read_bytes(), INVOICE_FILE.read_bytes())
        insurer.closes()

        registrar.finds(PERSON)
        readings = registrar.page.locator("section", has_text=registrar.words("谁调阅过|Who read"))
        expect(readings.locator("tr", has_text=purpose)).to_contain_text("商业保险公司")
        registrar.inspect("account")

        # The insurer has the form open already, so it is the ledger that refuses, not the page.
        insurer.finds(number)
        opening.click()
        registrar.finds(number)
        registrar.presses("撤销|Revoke")
        registrar.fills(reason="本人撤回")
        registrar.presses("撤销|Revoke")
        registrar.sees("授权已撤回|Consent was revoked")
        insurer.presses("打开|Open")
        insurer.sees("authorisation.expired")
        insurer.was_answered(409)
        insurer.closes()
        insurer.sees("不能再打开|it no longer opens")
        expect(opening).to_have_count(0)

    def test_consent_can_be_declined(self):
        insurer = self.clerk("insurer").logs_in("/authorisation")
        insurer.presses("Ask for consent")
        insurer.fills(purpose="<b>核保</b>\u202e" + "W" * 100)
        insurer.presses("Request")
        number = insurer.shows_code()
        registrar = self.clerk("insurance", "zh", PHONE).logs_in(f"/consent/{number}")
        registrar.sees("<b>核保</b>\ufffd")
        registrar.presses("不同意")
        registrar.fills(password=network.password("insurance"))
        registrar.presses("登记不同意")
        insurer.sees("They can bring the papers")
        insurer.goes_to("Authorisations")
        insurer.sees("WWW")
        insurer.inspect("hostile")

        # This invoice is somebody else's, and the person has none of its day.
        insurer.finds(OTHER_INVOICE)
        insurer.presses("Open contents")
        insurer.sees("None in force was found")
        insurer.presses("Ask for consent")
        expect(insurer.front.locator('[name="fromDate"]')).to_have_value("2025-04-18")
        insurer.fills(purpose="核保")
        insurer.presses("Request")
        registrar.finds(insurer.shows_code())
        registrar.presses("请本人确认")
        self.agree(registrar)
        registrar.sees("此人在这段时间没有这类记录")
        registrar.was_answered(400)
        registrar.inspect("norecords")
        registrar.presses("登记不同意")
        expect(insurer.page.locator(".answer")).to_contain_text("此人在这段时间没有这类记录")

    def test_double_claim_is_refused_and_shown(self):
        first = self.clerk("insurance", "zh").logs_in(f"/invoice/{INVOICE}")
        second = self.clerk("insurer", "en", PHONE).logs_in(f"/invoice/{INVOICE}")
        second.sees("¥131.81 can still be reimbursed")
        first.presses("入账")
        first.fills(amountFen="100", postingId="V-1")
        first.presses("入账")
        first.sees("入账 100.00 元？")
        first.page.keyboard.type("4375657157\n")  # The next scan is no answer.
        self.assertEqual(first.page.locator("dialog form:not(.sending)").count(), 1)
        first.presses("确认")
        expect(first.page.locator(".answer.wait")).to_have_text(
            "医疗保障局已报销 100.00 元。还可报销 31.81 元。")
        first.inspect("invoice")

        second.presses("Post")
        second.fills(postingId="X-9")
        second.presses("Post")
        second.sees("invoice.exceeds_remaining", "¥131.81 is too much: ¥31.81 of ¥292.90 remain.")
        second.does_not_see("29290")
        for code, field, value, shown in [
            ("claim.other_debt", "claim/46:7", "100", ["claim/46:7", "¥1.00"]),
            ("a.b", "granted_fen", "0 for 2 invoices", ["granted", "¥0.00 for 2 invoices"]),
            ("statement.sums_differ", "lines", "310 5, not 6", ["lines", "310 ¥0.05, not ¥0.06"]),
            ("record.malformed", "sharesFen", "3", ["sharesFen", "3"]),
            ("fund.sums_differ", "payments", "3 of 2", ["payments", "3 of 2"]),
            ("invoice.posted_in_full", "postings", "a 1, b 2", ["postings", "a ¥0.01, b ¥0.02"]),
        ]:
            said = second.page.evaluate(
                "async (problem) => (await loadModule('api.js')).refusedFields(problem)",
                {"code": code, "field": field, "value": value})
            self.assertEqual(said, shown)
        expect(second.front.get_by_role("alert")).to_be_focused()
        second.was_answered(409)
        second.inspect("refusal")
        second.closes()
        second.sees("¥31.81 can still be reimbursed", "医疗保障局", "V-1")
        second.does_not_see("X-9")
        second.inspect("invoice")

        # The answer to the rest is lost on its way. Sent again, the step tells its first outcome.
        keys, statuses = set(), [503, 429]

        def lose(route):
            keys.add(route.request.headers["idempotency-key"])
            answer = route.fetch()
            if statuses:
                route.fulfill(status=statuses.pop(0), json={"code": "node.cut_off"})
            else:
                route.fulfill(response=answer)

        second.page.route("**/post", lose)
        second.presses("Post")
        second.fills(postingId="X-10")
        second.presses("Post")
        second.sees("Post ¥31.81?", "¥100.00 was already reimbursed by 医疗保障局")
        for status in list(statuses):
            second.presses("Confirm")
            second.sees("not known yet", "That is safe")
            second.was_answered(status)
        second.inspect("unknown")
        second.presses("Confirm")
        second.sees("Reimbursed in full; nothing is left.")
        expect(second.page.locator("tr", has_text="X-10")).to_have_count(1)
        self.assertEqual(len(keys), 1)
        expect(second.front.get_by_role("button", name="Post", exact=True)).to_have_count(0)
        second.finds(PERSON)
        second.sees("Your unit cannot look up persons")
        second.does_not_see("yilian")
        second.was_answered(409)
        first.finds(f"{PERSON[:6]} {PERSON[6:14]} {PERSON[14:]}")
        first.sees("报销过不止一次")
        first.inspect("doubts")

    def test_browser_gives_the_verdicts_of_the_vectors(self):
        page = self.clerk("finance").page
        page.goto("/")
        cases = list(vectors.cases())
        found = page.evaluate("""async (cases) => {
          const { fromBase64 } = await loadModule('api.js');
          const { suites } = await loadModule('Proofs/suites.js');
          const { Verifier } = await loadModule('verifier/index.js');
          const { hex } = await loadModule('verifier/src/bytes.js');
          return Promise.all(cases.map(([genesis, bundle]) =>
            Verifier.trust(fromBase64(genesis), suites)
              .then((verifier) => verifier.verify(fromBase64(bundle)))
              .then(({ header }) => hex(header.hash), (error) => error.fault ?? error.message)));
        }""", [[b64encode(case[key]).decode() for key in ("genesis", "bundle")] for case in cases])
        self.assertGreater(len(cases), 250)
        for case, outcome in zip(cases, found, strict=True):
            wanted = case["verdict"].get("refused") or case["verdict"]["proven"]["header"]["hash"]
            self.assertEqual(outcome, wanted, case["name"])

    def test_files_are_found_compared_recorded_and_saved(self):
        clerk = self.clerk("finance").logs_in("/find")
        clerk.drops(INVOICE_FILE.read_bytes())
        clerk.sees("7766385917", "byte for byte the one that was recorded")
        clerk.inspect("original")
        clerk.drops(INVOICE_FILE.read_bytes() + b"\n")
        clerk.sees("7766385917", "agree with the ledger", "Amount",
                   "The payer, the signature and the rest were not")
        network.run(network.PROGRAMS / "yilian", "verify", clerk.saves("Proof file"),
                    "--genesis", network.HOME / "genesis.json")
        forged = "CZ-EI-33,1.0.0,46060225,7766385917,801ccf,20250915,992.90"
        clerk.front.evaluate("""async (main, text) =>
          main.replaceChildren(await (await loadModule('Domains/qr.js')).qrCode(text))
        """, forged)
        clerk.drops(clerk.page.locator(".qr").screenshot())
        clerk.sees("Pay nothing on it")
        clerk.finds(forged)
        clerk.sees("Pay nothing on it", "file ¥992.90, ledger ¥292.90")
        clerk.inspect("differs")
        for content, words in [
            (INVOICE_FILE.read_bytes().replace(b"292.90", b"892.90"),
             "892.90 is not the sum of its parts. Pay nothing on it"),
            (b"a note", "The file has no invoice"),
        ]:
            clerk.drops(content)
            clerk.sees(words)
            clerk.does_not_see("docs/")
            clerk.was_answered(422)
            clerk.closes()

        new = (FIXTURES / "invoices-gbk/0000-blue-46060225-9296406989.xml").read_bytes()
        clerk.drops(new)
        clerk.sees("No such record on the ledger", "Proven absent")
        clerk.was_answered(404)
        clerk.goes_to("Invoices")
        clerk.drops(new, onto=".list")
        clerk.presses("Record")
        clerk.sees("Recorded")
        clerk.inspect("import")
        clerk.front.get_by_role("link", name="9296406989").click()
        clerk.presses("Open contents")
        clerk.fills(purpose="核对")
        clerk.presses("Open")
        self.assertEqual(clerk.saves("Layout PDF").read_bytes()[:5], b"%PDF-")
        clerk.closes()
        eventually(lambda: "9296406989" in str(network.ask("finance", "/v1/changes")))
        clerk.goes_to("Find", "Reading log")
        clerk.sees("9296406989", "核对", "admin")
        clerk.inspect("readings")

        def alter(route):
            answer = route.fetch().json()
            answer["files"][0]["content"] = b64encode(new + b" ").decode()
            route.fulfill(json=answer)

        clerk.page.route("**/open", alter)
        clerk.front.get_by_role("link", name="9296406989").first.click()
        clerk.presses("Open contents")
        clerk.fills(purpose="核对")
        clerk.presses("Open")
        clerk.sees("the answer is withheld", "otherCommitment")

    def test_keyboard_and_scanner_need_no_mouse(self):
        clerk = self.clerk("insurance").logs_in("/invoice")
        keyboard = clerk.page.keyboard
        keyboard.press("f")
        clerk.fills(**{"amountFen.min": "292.90", "amountFen.max": "292.90"})
        clerk.inspect("filter")
        keyboard.press("Control+Enter")
        clerk.sees("1 record", "Amount ≥ ¥292.90")
        keyboard.press("j")
        expect(clerk.front.get_by_role("link", name="7766385917")).to_be_focused()
        keyboard.press("Enter")
        clerk.sees("History")
        # A scanner behind a Chinese input method, which tells the keys and not their signs.
        clerk.front.evaluate("""(target) => {
          const keys = [...'460602254375657157']
            .map((digit) => ({ key: 'Process', code: `Digit${digit}` }));
          for (const key of [...keys, { key: 'Enter' }]) {
            target.dispatchEvent(new KeyboardEvent('keydown', { ...key, bubbles: true }));
          }
        }""")
        clerk.sees("46060225 · 4375657157")
        clerk.finds("７７６６３８５９１７")
        clerk.sees("46060225 · 7766385917")
        clerk.page.get_by_role("button", name="中文").click()
        clerk.sees("轨迹")
        expect(clerk.page.get_by_role("button", name="退出")).to_be_in_viewport(ratio=1)
        clerk.finds(DIFFERING_INVOICE)
        clerk.sees("票据与结算核对：不符")
        clerk.page.emulate_media(media="print")
        clerk.sees("区块摘要")
        self.assertEqual(len(re.findall(rb"/Type /Page\b", clerk.page.pdf(format="A4"))), 1)
        expect(clerk.page.get_by_role("navigation")).to_have_count(0)
        clerk.inspect("print")

    def test_new_kind_has_pages_from_its_declaration_alone(self):
        def rename(route):
            desk = route.fetch().json()
            next(kind for kind in desk["kinds"] if kind["name"] == "settlement")["name"] = "example"
            route.fulfill(json=desk)

        clerk = self.clerk("insurance")
        clerk.page.route("**/v1/desk", rename)
        clerk.page.route(re.compile("/v1/(totals/)?example"), lambda route: route.continue_(
            url=route.request.url.replace("/example", "/settlement")))
        clerk.logs_in().goes_to("Examples")
        clerk.front.get_by_role("link", name=SETTLEMENT).click()
        clerk.presses("Confirm")
        clerk.fills(reason="核对无误")
        clerk.presses("Confirm")
        clerk.sees("Confirmed.", "Reason: 核对无误")

    def test_declared_names_all_have_chinese_words(self):
        missing = self.clerk("insurance", "zh").logs_in().page.evaluate(r"""async () => {
          const { desk } = await loadModule('api.js');
          const { factsOf, labelOf } = await loadModule('kinds.js');
          const { fieldOf, fieldsOf } = await loadModule('Proofs/schemas.js');
          const deep = (field) => [field, ...fieldsOf(field.type).flatMap(deep)];
          return desk.kinds.flatMap((kind) => [
            kind, ...kind.steps, ...factsOf(kind), fieldOf(kind.value, 'status'),
          ]).flatMap(deep).map(labelOf).filter((text) => !/\p{sc=Han}/u.test(text));
        }""")
        self.assertEqual(missing, [], "add them to `words` in the workbench's Domains")

    def test_lock_is_shown_to_other_units(self):
        holder = self.clerk("insurance").logs_in(f"/invoice/{OTHER_INVOICE}")
        holder.presses("Lock")
        holder.fills(purpose="异地报销")
        holder.presses("Lock")
        holder.sees("You hold it until")
        holder.finds("CZ-EI-33,1.0.0,46060225,4375657157,801ccf,20250418,941.40")
        holder.presses("Post")
        holder.fills(postingId="V-2")
        holder.sees("Pay nothing on it")
        holder.presses("Post")
        holder.sees("Confirm", "Pay nothing on it")
        holder.inspect("warned")
        other = self.clerk("insurer", "zh", 320).logs_in(f"/invoice/{OTHER_INVOICE}")
        other.sees("医疗保障局锁定到")
        other.inspect("locked")

    def test_other_pages_answer_in_both_languages_and_widths(self):
        network.yilian("governance", "propose", "heartbeat", "--set", "heartbeat_ms=5000",
                       "--reason", "缩短心跳", "--as", "finance-governor")
        for language, width in [("zh", PHONE), ("en", WIDE)]:
            clerk = self.clerk("insurance", language, width).logs_in("/help/proof")
            clerk.inspect("help")
            for entry, text in [
                ("待办|To do", "出块间隔（毫秒） = 5000财政厅的提案|idle blocks = 5000"),
                ("查询|Find", "选择文件|Choose a file"),
                ("档案|Archives", "已归档|Filed"), ("网络|Network", "node-0"),
                ("网络|Network/表决|Votes", "等本单位表决|Waits for your vote"),
                ("网络|Network/区块|Blocks", "财政厅"),
                ("网络|Network/成员与设置|Members and settings", "保障措施全部开启|All safeguards are on"),
            ]:
                clerk.goes_to(*entry.split("/"))
                clerk.sees(text)
                clerk.inspect(entry.split("|")[-1].lower().replace(" ", ""))
            clerk.finds(SETTLEMENT)
            clerk.sees("轨迹|History")
            clerk.was_answered(404)  # The other kinds proved that they have no such record.
            clerk.inspect("settlement")
            clerk.front.locator('a[href^="/reconciliation"]').click()
            expect(clerk.front.locator("option:checked")).to_have_text(
                clerk.words("城乡居民基本医疗保险|Basic, residents"))
            clerk.fills(institution="人民医院", totalFen="322.90")
            clerk.presses("对账|Compare")
            clerk.sees("不是名称|not its name")
            clerk.was_answered(400)
            clerk.fills(institution="H46010000012")
            clerk.presses("对账|Compare")
            clerk.sees("比链上多 30.00 元|¥30.00 above", "一条不缺|Proven complete")
            clerk.inspect("reconciliation")

    def test_governor_reads_the_changes_and_votes(self):
        network.yilian("governance", "propose", "pause", "--suspend-member", "auditor",
                       "--reason", "密钥遗失", "--as", "audit-governor")
        clerk = self.clerk("finance", "zh").logs_in("/votes")
        clerk.sees("停用成员 auditor", "需要 3 家")
        clerk.inspect("vote")
        clerk.presses("反对")
        clerk.fills(opinion="先更换密钥")
        clerk.presses("反对")
        clerk.sees("没有等本单位表决的事", "反对财政厅")

        network.yilian("governance", "withdraw", "pause", "--as", "audit-governor")
        clerk.presses("发起提案")
        clerk.presses("停用成员")
        clerk.front.get_by_role("combobox").select_option("auditor")
        clerk.fills(reason="<i>再议</i>")
        clerk.inspect("propose")
        clerk.presses("发起提案")
        clerk.sees("有 1 项等本单位表决", "<i>再议</i>", "财政厅的提案")
        [proposal] = network.ask("finance", "/v1/votes")["proposals"]
        self.addCleanup(network.yilian, "governance", "withdraw", proposal["id"],
                        "--as", "finance-governor")
        expect(clerk.page.locator("tr", has_text="密钥遗失")).to_contain_text("已撤回反对：财政厅")
        clerk.inspect("decisions")

    def test_no_page_turns_a_safeguard_off(self):
        """Programs of an earlier release can still propose that."""
        proposal = {"id": "lift", "organisation": "audit-office", "reason": "赶工", "ballots": [],
                    "changes": ["set heartbeat_ms=5000, payees=off"], "deadlineMs": 2 * 10**12}
        votes = {"proposals": [proposal | {"lines": proposal["changes"]}], "needed": 3}
        clerk = self.clerk("finance")
        clerk.page.route("**/v1/votes", lambda route: route.fulfill(json=votes))
        clerk.logs_in("/votes").sees("turns a safeguard off, and cannot be approved")
        clerk.inspect("vote-safeguard")
        expect(clerk.front.locator("section button")).to_have_text(["Vote against"])
        clerk.presses("Propose")
        clerk.sees("Suspend a member")
        clerk.does_not_see("safeguard")

    def test_four_eyes_strip_says_whose_turn_it_is(self):
        def publish(name, member):
            facts = {"sort": "RULE", "title": "住院天数上限", "fromDate": 20260101}
            file = network.FOLDER / "rule.jsonl"
            file.write_text(json.dumps({"name": name, "facts": facts}))
            network.yilian("publication", "import", file, "--operator", "A7", "--as", member)
            return f"/publication/{name}"

        clerk = self.clerk("insurance", "zh").logs_in(publish("460000:R2", "insurance-review"))
        clerk.sees("发布岗、审核岗（您）", "A7")
        clerk.inspect("eyes")
        clerk.presses("审批")
        clerk.fills(reason="同意")
        clerk.presses("审批")
        expect(clerk.page.locator(".eyes li").last).to_contain_text("工号 insurance")
        phone = self.clerk("insurance", "en", PHONE).logs_in(publish("460000:R1", "insurance"))
        phone.sees("This member handled it; another one must take this step.")
        phone.inspect("eyes")

    def test_catalogue_is_imported_on_its_page(self):
        network.yilian("publication", "publish", "460000:YP", "--sort", "catalogue",
                       "--title", "医保药品目录", "--from", "20250101")
        clerk = self.clerk("insurance").logs_in("/publication/460000:YP")
        with clerk.page.expect_file_chooser() as chooser:
            clerk.presses("Import a catalogue")
        chooser.value.set_files(FIXTURES / "catalogue.json")
        clerk.fills(classBPercent="10")
        clerk.presses("Record")
        expect(clerk.page.locator("#news")).to_contain_text(re.compile(r"Proven\d+ entries"))

    def test_rules_are_changed_and_leave_a_reading_to_a_keeper(self):
        manager = self.clerk("finance", "zh").logs_in("/rules")
        manager.front.locator('[name="answerUses"]').uncheck()
        manager.front.locator('[name="index.invoice"]').check()
        manager.inspect("rules")
        manager.front.locator('[name="index.invoice"]').uncheck()
        manager.presses("保存")
        expect(manager.page.locator("#news")).to_contain_text("规则已生效")

        number = network.consent(INVOICE)
        insurer = self.clerk("insurer").logs_in(f"/authorisation/{number}")
        keeper = self.clerk("finance", "en", PHONE).logs_in("/rules")
        keeper.inspect("rules")
        manager.goes_to("待办")
        manager.sees("逐件由人决定")
        insurer.presses("Open contents")
        insurer.presses("Open")
        manager.sees("要准许调阅吗")  # The page changes by itself.
        keeper.goes_to("To do")
        for one in (manager, keeper):
            one.sees("逐件由人决定|a person decides")
            one.inspect("waiting")
            one.front.get_by_role("link", name=one.words("答复调阅|Answer readings")).click()
            one.sees("要准许调阅吗|Release the keys?", "商业保险公司", "7766385917")
            one.inspect("job")
        keeper.presses("Release the keys")
        keeper.presses("Confirm")
        keeper.sees("Waiting for you")
        # On a busy machine the first request has given up by now.
        insurer.front.locator(".badge.original, [role=alert]").first.wait_for()
        if insurer.front.get_by_role("alert").count():
            insurer.was_answered(504)
            insurer.presses("Open")
        insurer.sees("the files are the recorded ones")
        manager.goes_to("规则")
        manager.front.locator('[name="answerUses"]').check()
        manager.presses("保存")
        eventually(lambda: network.ask("finance", "/v1/rules")["answerUses"])

    def test_packets_are_shown_delivered_returned_and_waiting(self):
        self.addCleanup(network.yilian, "network", "stop", home=network.CHAINS)
        network.start_chains()
        network.send_notice("hainan", "insurance", "archives", "outward")
        network.send_notice("hainan", "insurance", "nobody", "astray")
        network.send_notice("government", "archives", "insurance", "inward")
        clerk = self.clerk("province").logs_in()
        clerk.sees("Adopt from other chainsArchives", "to archives over hainan-government")
        clerk.goes_to("Network")
        expect(clerk.front.locator(".ends")).to_contain_text("governmentgood")
        clerk.inspect("network")
        clerk.goes_to("Network", "Packets")
        for purpose, state in [
            ("outward", "Delivered"), ("astray", "No such recipient"), ("inward", "Received"),
        ]:
            expect(clerk.page.locator("tr", has_text=purpose)).to_contain_text(state)
        # Each direction counts from 1.
        for name, texts in [
            ("No. 1 to government", ["Delivered to government.", "Acknowledged", "its block"]),
            ("No. 2 to government", ["Returned. No such recipient.", "Undone"]),
            ("No. 1 from government", ["Sent by government", "re-encrypted it", "Received here"]),
        ]:
            clerk.front.get_by_role("link", name=name).click()
            clerk.sees(*texts)
            clerk.inspect(f"packet-{name.split()[1]}-{name.split()[2]}")
            clerk.goes_to("Network", "Packets")

        network.yilian("network", "stop", home=network.CHAINS / "government")
        network.send_notice("hainan", "insurance", "archives", "stranded")
        phone = self.clerk("province", "zh", PHONE).logs_in("/packets")
        for one in (phone, clerk):
            one.sees("1 件在等政务链答复|1 packet waiting for government to answer")
            one.inspect("packets")
        phone.front.get_by_role("link", name="发往政务链第 3 号").click()
        phone.sees("等政务链答复", "不会丢，不用重发")
        phone.inspect("packet-waiting")
        phone.page.close()

        with clerk.page.expect_response("**/v1/packets") as response:
            clerk.front.get_by_role("link", name="Returned 1").click()
        expect(clerk.page.locator("tbody tr")).to_have_count(1)
        forged = response.value.json()
        forged["proofs"] = [b64encode(b64decode(proof).replace(b"astray", b"forged")).decode()
                            for proof in forged["proofs"]]
        clerk.page.route("**/v1/packets", lambda route: route.fulfill(json=forged))
        clerk.goes_to("Network", "Packets")
        clerk.sees("the answer is withheld")
        self.meets_silence(clerk)

    def meets_silence(self, clerk):
        """The neighbour's node is stopped already. Then its router dies, and then the own one."""
        def kill_router(chain):
            os.kill(int((network.router_home(chain) / "router.pid").read_text()), signal.SIGKILL)

        pulse = clerk.page.locator(".pulse")
        clerk.goes_to("To do")
        expect(pulse).to_contain_text("The channel to government is stalled")
        pulse.click()
        clerk.sees("no node of government is ready")
        clerk.inspect("network-stalled")
        kill_router("government")
        expect(pulse).to_contain_text("government has not answered")
        clerk.sees("no router of government is linked")
        kill_router("hainan")
        expect(pulse).to_contain_text("Our router")
        clerk.sees("That cuts this chain off from government", "start it")
        self.shows(self.clerk("province", "zh").logs_in("/network"), "network")
        self.clerk("province", "zh", PHONE).logs_in("/network").inspect("network-down")

    def test_export_keeps_the_filters_and_says_when_it_is_cut_off(self):
        clerk = self.clerk("finance", "zh", PHONE).logs_in("/invoice?number=7766385917&limit=1")
        with zipfile.ZipFile(clerk.saves("导出")) as workbook:
            sheet = workbook.read("xl/worksheets/sheet1.xml").decode()
        for part in [INVOICE, "金额（元）", "<v>292.90</v>"]:
            self.assertIn(part, sheet)
        clerk.sees("invoice-1.xlsx 已达行数上限")
        clerk.inspect("export-workbook")
        with zipfile.ZipFile(clerk.saves("导出下一部分")) as workbook:
            sheet = workbook.read("xl/worksheets/sheet1.xml").decode()
        self.assertEqual(sheet.count("<row "), 2)  # The heads, and the total of no records.
        self.assertIn("合计", sheet)
        self.assertNotIn(INVOICE, sheet)
        clerk.sees("invoice-2.xlsx 已到列表末尾")
        self.assertIn(INVOICE, clerk.saves("另存为 CSV").read_text())
        clerk.sees("invoice-1.csv 已达行数上限")
        clerk.inspect("export")
        self.assertEqual(len(clerk.saves("导出下一部分").read_text().splitlines()), 1)
        clerk.sees("invoice-2.csv 已到列表末尾")

    def test_full_disk_is_foretold_only_from_enough_history(self):
        clerk = self.clerk("finance", "en", PHONE).logs_in()
        with clerk.page.expect_response("**/v1/network") as response:
            clerk.goes_to("Network")
        health = response.value.json()
        node = next(node for node in health["nodes"] if node["status"])
        node["status"]["disk_free_bytes"] = free = 12 * 1440 * 10**6
        clerk.page.route("**/v1/network", lambda route: route.fulfill(json=health))
        for minutes, check in [(300, clerk.does_not_see), (400, clerk.sees)]:
            health["history"] = [{
                "timeMs": health["nowMs"] - 60_000 * ago,
                "nodes": [{"url": node["url"], "up": True, "freeDiskBytes": free + ago * 10**6}],
            } for ago in reversed(range(minutes))]
            clerk.goes_to("Network")
            clerk.sees("17.3 GB")
            check("full in about 12 days")
        clerk.inspect("disk")

    def test_logout_needs_no_answer_and_leaves_no_way_back(self):
        clerk = self.clerk("finance").logs_in(f"/invoice/{INVOICE}")
        clerk.goes_to("Network", "Packets")
        clerk.sees("found no packets")
        clerk.page.evaluate("() => { window.fetch = () => new Promise(() => {}); }")
        clerk.goes_to("Log out")
        clerk.sees("Log in to the desk")
        clerk.page.go_back()
        clerk.sees("Log in to the desk")

    def test_strangers_see_nothing_and_a_left_screen_is_covered(self):
        clerk = self.clerk("finance", "zh", stays=False)
        clerk.page.clock.install()
        clerk.page.goto(f"/invoice/{INVOICE}")
        clerk.fills(operator="admin", password="wrong")
        clerk.presses("登录")
        expect(clerk.front.get_by_role("alert")).to_be_visible()
        clerk.inspect("login")
        clerk.logs_in(f"/invoice/{INVOICE}").sees("292.90")
        clerk.page.clock.fast_forward("02:10")
        clerk.sees("屏幕已遮盖")
        clerk.page.evaluate("loadModule('parts.js').then(({ dialog }) => dialog('late'))")
        expect(clerk.page.locator("dialog[open]")).to_have_count(1)
        token = clerk.page.evaluate("sessionStorage.token")
        clerk.page.clock.fast_forward("24:00:00")
        clerk.sees("请重新登录")
        answer = clerk.page.request.get("/v1/desk", headers={"Authorization": f"Bearer {token}"})
        self.assertEqual(answer.status, 401)
        clerk.was_answered(401)


class FourValidators(Story):
    home = network.FOLDER / "validators"

    @classmethod
    def setUpClass(cls):
        cls.addClassCleanup(network.yilian, "network", "stop", home=cls.home)
        network.start_validators(cls.home)
        super().setUpClass()

    def admin(self, member, page="/"):
        clerk = self.clerk(network.address(member, self.home))
        return clerk.logs_in(page, password=network.password(member, self.home))

    def test_tampered_answers_are_withheld(self):
        clerk = self.admin("insurance")
        with clerk.page.expect_response("**/trail?*") as response:
            clerk.finds(OTHER_INVOICE)
        other = response.value.json()
        with clerk.page.expect_response("**/trail?*") as response:
            clerk.finds(INVOICE)
        true = response.value.json()
        proof = b64decode(true["proof"])

        def answer_with(answer):
            clerk.page.route("**/trail?*", lambda route: route.fulfill(json=answer), times=1)
            clerk.finds(INVOICE)

        answer_with({**other, "proof": true["proof"]})
        clerk.sees("292.90")
        # Three fields 6 of 64 bytes in a row are the certificate's signatures.
        signature = re.search(rb"(\x32\x40.{64}){3}", proof, re.DOTALL)[1]
        name = true["value"]["facts"]["institutionName"].encode()
        for fault, forged in [
            ("wrongValue", proof.replace(name, b"x" * len(name), 1)),
            ("notFinalised", proof.replace(signature, signature[:-1] + bytes([signature[-1] ^ 1]))),
            ("otherAnswer", b64decode(other["proof"])),
            ("malformed", b""),
        ]:
            answer_with({**true, "proof": b64encode(forged).decode()})
            clerk.sees("the answer is withheld", fault)
            clerk.does_not_see("292.90")
        clerk.inspect("mismatch")

        hits = {"records": [other], "proofs": [other["proof"]]}
        clerk.page.route(re.compile("number="), lambda route: route.fulfill(json=hits))
        clerk.finds("7766385917")
        clerk.sees("found no records")

        def leave_out_records(route):
            answer = route.fetch().json()
            route.fulfill(json={**answer, "records": [], "proofs": answer["proofs"][:1]})

        clerk.page.route("**/lists/invoice.person/*", leave_out_records)
        clerk.finds(PERSON)
        clerk.sees("The desk left out 1 more")

        # A true answer, replayed ten minutes later.
        clerk.page.clock.set_system_time(time.time() + 600)
        clerk.page.mouse.move(1, 1)  # Or those ten minutes would cover the screen.
        answer_with(true)
        expect(clerk.page.locator("main")).to_contain_text("may have changed. Pay nothing on it")

    # Stories run in the order of their names, and a dead node would slow the others down.
    def test_validator_that_died_is_named(self):
        clerk = self.admin("finance", "/network")
        os.kill(int((self.home / "node-3/node.pid").read_text()), signal.SIGKILL)
        eventually(
            lambda: not network.ask("finance", "/v1/network", home=self.home)["nodes"][3]["status"])
        clerk.goes_to("Network")
        clerk.sees("one more failure would stop it", "Missing: node-3", "node-3does not answer")
        clerk.inspect("missing")
        clerk.page.get_by_role("button", name="中文").click()
        silence = re.compile(r"审计厅的 node-3 自 [-\d ]*\d\d:\d\d 没有应答")
        expect(clerk.front).to_contain_text(silence)
        clerk.sees(f"请联系审计厅：{network.CONTACTS['audit-office']}", "检查电源和网络")
        expect(clerk.page.locator(".pulse")).to_contain_text(silence)
        clerk.inspect("contact")
