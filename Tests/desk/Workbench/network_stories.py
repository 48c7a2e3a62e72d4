"""Blocks, transactions, and the words of Chinese pages. These stories record nothing."""

import base64
import tarfile
from urllib.parse import urlsplit

import network
from clerk import PHONE, WIDE, Story
from playwright.sync_api import expect

INVOICE = "46060225:4375657157"


class NetworkStories(Story):
    @classmethod
    def setUpClass(cls):
        network.start()
        super().setUpClass()

    def test_history_leads_to_its_transaction_and_block_which_are_proven(self):
        clerk = self.clerk("finance", "zh").logs_in(f"/invoice/{INVOICE}")
        with clerk.page.expect_response("**/v1/transactions/*") as response:
            clerk.front.locator(".timeline time a").last.click()
        # The page's own answer lacks the links that it knows, so a new page could not check it.
        true = network.ask("finance", urlsplit(response.value.url).path)
        clerk.sees("已上链", "财政厅", "开具并上链", "已生效", "4375657157")
        clerk.inspect("transaction")
        clerk.front.locator('dd a[href^="/block/"]').click()
        clerk.sees("定案，不可更改", "4375657157", "区块摘要")
        clerk.inspect("block")
        clerk.page.set_viewport_size({"width": PHONE, "height": 900})
        clerk.inspect("block-narrow")

        for address in ["/block/99999999", f"/transaction/{'0' * 64}"]:
            clerk.page.goto(address)
            clerk.sees("节点没有")
            clerk.was_answered(404)

        # True proofs, of something else.
        block = network.ask("finance", f"/v1/blocks/{true['height']}")
        clerk.page.route("**/v1/blocks/*", lambda route: route.fulfill(json=block))
        clerk.page.route("**/v1/transactions/*", lambda route: route.fulfill(json=true))
        for address in [f"/block/{true['height'] + 1}", f"/transaction/{'1' * 64}"]:
            clerk.page.goto(address)
            clerk.sees("内容不予显示", "otherAnswer")
            clerk.does_not_see("4375657157")

    def test_a_hub_with_31_provinces_is_readable_and_its_troubles_come_first(self):
        def channel(number, **changes):
            name = f"province-{number}"
            counts = {"sent": 10**6, "unsettled": 0, "received": 10**6, "linkedRouters": 2}
            heard = {"state": "good", "heardAgoMs": 1000, "newsAgeMs": 4000, "behind": []}
            routers = {"routers": ["hub-0"], "remoteRouters": ["a", "b"]}
            return {"id": name, "name": name, "end": "chain"} | counts | heard | routers | changes

        channels = [channel(number) for number in range(29)] + [
            channel(29, state="silent", heardAgoMs=90_000, trouble="线路中断"),
            channel(30, state="stalled", trouble="信任已过期", name="<b>省</b>"),
        ]
        routers = [{"name": "hub-0", "isDown": False, "heardAgoMs": 2000}]
        links = {"chain": "national", "isRead": True, "routers": routers, "channels": channels}
        for language, width in [("zh", WIDE), ("en", PHONE)]:
            clerk = self.clerk("finance", language, width)
            clerk.page.route("**/v1/channels", lambda route: route.fulfill(json=links))
            clerk.logs_in("/network").sees("线路中断", "信任已过期", "<b>省</b>")
            ends = clerk.front.locator(".ends > li")
            expect(ends).to_have_count(31)
            expect(ends.first).to_contain_text("province-29")
            expect(clerk.page.locator(".pulse")).to_contain_text("province-29")
            expect(clerk.front.locator("h1")).to_contain_text("province-29")
            clerk.inspect("hub")

    def test_the_network_page_asks_nothing_about_single_blocks_or_packets(self):
        clerk = self.clerk("finance").logs_in("/network")
        asked = set()
        clerk.page.on("request", lambda one: asked.add(urlsplit(one.url).path))
        with clerk.page.expect_response("**/v1/channels"):
            clerk.goes_to("Network")
        clerk.sees("This chain has no channel")
        self.assertEqual(asked - {"/v1/todos", "/v1/events"}, {"/v1/network", "/v1/channels"})

    def test_to_dos_are_counted_once_and_after_the_page(self):
        def requests(address):
            clerk = self.clerk("finance")
            paths = []
            clerk.page.on("request", lambda one: paths.append(urlsplit(one.url).path))
            clerk.logs_in(address)
            return paths

        self.assertEqual(requests("/").count("/v1/waiting"), 1)
        paths = requests(f"/invoice/{INVOICE}")
        self.assertEqual(paths.count("/v1/waiting"), 1)
        earlier = paths[: paths.index("/v1/waiting")]
        self.assertTrue(any(path.endswith("/trail") for path in earlier), paths)

    def test_a_step_that_must_wait_goes_on_only_with_a_tick_and_a_reason(self):
        clerk = self.clerk("finance", "zh", PHONE).logs_in("/rules")
        clerk.page.evaluate("""async () => {
          const { askHeeding } = await loadModule('Money/silence.js');
          window.sent = [];
          askHeeding('复核通过', '1 笔，400.00 元？', async (values) => {
            sent.push(values);
            if (!values.despiteSilence) throw { code: 'fund.origin_unknown', value: 'finance' };
          });
        }""")
        clerk.presses("确认")
        clerk.sees("1 笔，400.00 元？", "不知道来源链 finance", "desk.json")
        clerk.inspect("silence")
        clerk.fills(reason="已电话核实")
        clerk.presses("仍然办理")
        self.assertEqual(clerk.page.evaluate("sent"), [{}])
        clerk.front.get_by_label("已向来源链核实").check()
        clerk.presses("仍然办理")
        clerk.page.wait_for_function("() => sent.length === 2")
        stated = {"despiteSilence": True, "reason": "已电话核实"}
        self.assertEqual(clerk.page.evaluate("sent[1]"), stated)

    def test_latin_word_on_a_chinese_page_is_found(self):
        clerk = self.clerk("finance", "zh").logs_in("/rules")
        clerk.front.evaluate("""async (main) => {
          const { h } = await loadModule('dom.js');
          main.append(h('p', '用途：index，经 beijing-finance:3'), h('p', '原件 PDF，单号 YD-1'),
            h('bdi', 'fact'), h('code', 'record.same_member'), h('kbd', 'Esc'));
        }""")
        clerk.inspect("latin")
        found = [error.split("'")[1] for error in clerk.errors]
        self.assertEqual(found, ["index", "beijing-finance:3"], clerk.errors)
        clerk.errors.clear()

    def test_a_history_has_each_posting_once_with_its_amount_on_both_chains(self):
        clerk = self.clerk("insurance", "zh").logs_in("/rules")
        for chain, texts in [
            ("origin", ["入账 106.08", "bureau", "撤销入账 10.00", "调阅 4"]),
            (
                "copy",
                ["入账 106.08", "入账 25.00\u00a0元（不生效）", "此后的入账可能只记在那条链上"],
            ),
        ]:
            with tarfile.open(
                network.FIXTURES / "../../clients/conformance/records.tar.xz"
            ) as cases:
                names = [f"{chain}/genesis.json", f"{chain}/invoice.bundle"]
                files = [
                    base64.b64encode(cases.extractfile(name).read()).decode() for name in names
                ]
            clerk.front.evaluate(
                """async (main, [genesis, proof]) => {
                  const { fromBase64 } = await loadModule('api.js');
                  const { proveWhole, trust } = await loadModule('Proofs/ledger.js');
                  const { provenSections, recordsIn } = await loadModule('Checker/report.js');
                  const { h } = await loadModule('dom.js');
                  const { timeline } = await loadModule('timeline.js');
                  await trust(genesis);
                  const facts = await proveWhole(fromBase64(proof));
                  const [record] = recordsIn(facts);
                  main.replaceChildren(h('div.page', timeline(record)),
                    h('div.report', provenSections(facts, [record])));
                }""",
                files,
            )
            for part in ".page", ".report":
                for text in texts:
                    expect(clerk.front.locator(part)).to_contain_text(text)
            expect(clerk.front.locator(".timeline li", has_text="106.08")).to_have_count(1)
            expect(clerk.front.locator(".timeline li")).to_have_count(7 if chain == "origin" else 6)

    def test_packets_fold_into_their_step_and_operators_have_names(self):
        clerk = self.clerk("insurance", "zh").logs_in("/rules")
        clerk.front.evaluate("""async (main) => {
          const { desk } = await loadModule('api.js');
          const { kindNamed } = await loadModule('kinds.js');
          const { timeline } = await loadModule('timeline.js');
          const text = (field, value) =>
            [8 * field + 2, value.length, ...new TextEncoder().encode(value)];
          const packet = (number, ...more) =>
            [...text(1, 'province-national'), 16, number, ...text(3, 'claim.status'), ...more];
          const events = [
            ['submit', [10, 9, ...text(6, 'staff:7')]], ['send', packet(1)],
            ['assess', text(4, 'li')], ['send', packet(2)], ['acknowledge', packet(1)],
            ['compensate', packet(2, 40, 8)], ['decide', text(4, 'li'), 'insurer'],
          ].map(([operation, details, actor = 'insurance']) => ({
            operation, actor, details: new Uint8Array(details), timeMs: Date.now(),
            transactionId: new Uint8Array(32),
          }));
          desk.people = { 'staff:7': '张伟', li: '李娜' };
          main.append(timeline({ kind: kindNamed('claim'), events, complete: true }));
        }""")
        steps = clerk.front.locator(".timeline li")
        expect(steps).to_have_count(3)
        for place, texts in enumerate(
            [
                ["商业保险公司", "· li"],  # Another desk's login is not our colleague.
                ["李娜", "国家平台没有收，已自动撤回", "收件方拒收"],
                ["张伟", "已同步国家平台 · 报销单状态"],
            ]
        ):
            for text in texts:
                expect(steps.nth(place)).to_contain_text(text)
        clerk.inspect("folded")
