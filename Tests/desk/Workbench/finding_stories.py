"""Imports, searches, lists and archives, on a network of their own."""

import json
import shutil
import zipfile
from urllib.request import ProxyHandler, Request, build_opener

from playwright.sync_api import expect

import network
from clerk import PHONE, WIDE, Story
from network import FIXTURES, PERSON
from waiting import eventually

HOME = network.FOLDER / "finding"
INVOICES = sorted((FIXTURES / "invoices").iterdir())
HOSTILE = "=<img src=x>坏.xml"


def address(member):
    port = json.loads((HOME / f"desk-{member}/desk.json").read_text())["port"]
    return f"http://127.0.0.1:{port}"


def ask(member, path, **headers):
    token = (HOME / f"desk-{member}/first-token").read_text().strip()
    request = Request(address(member) + path, None, {"Authorization": f"Bearer {token}", **headers})
    return json.load(build_opener(ProxyHandler({})).open(request, timeout=60))


def reported_height(member):
    nodes = ask(member, "/v1/network")["nodes"]
    return max((int(node["status"]["height"]) for node in nodes if node["status"]), default=0)


def chooses(clerk, button, files):
    with clerk.page.expect_file_chooser() as chooser:
        clerk.presses(button)
    chooser.value.set_files(files)


def drags(clerk, path):
    """Drops a file or folder as the desktop does: a script cannot make the entry of a folder."""
    box = clerk.page.locator(".list h1").bounding_box()
    data = {"items": [], "files": [str(path)], "dragOperationsMask": 1}
    browser = clerk.page.context.new_cdp_session(clerk.page)
    for step in ["dragEnter", "dragOver", "drop"]:
        event = {"type": step, "x": box["x"] + 5, "y": box["y"] + 5, "data": data}
        browser.send("Input.dispatchDragEvent", event)


def inspects(clerk, name):
    for width in [PHONE, WIDE]:
        clerk.width = width
        clerk.page.set_viewport_size({"width": width, "height": 900})
        clerk.inspect(name)


class Finding(Story):
    @classmethod
    def setUpClass(cls):
        base = str(network.free_base())
        options = ["--nodes", "1", "--suite", "intl", "--desks", "finance,insurance"]
        network.yilian("network", "create", *options, "--base-port", base, home=HOME)
        file = HOME / "desk-insurance/desk.json"
        settings = json.loads(file.read_text())
        settings["rules"]["index"] = ["archive"]
        file.write_text(json.dumps(settings))
        cls.addClassCleanup(network.yilian, "network", "stop", home=HOME)
        network.yilian("network", "start", home=HOME)
        super().setUpClass()

    def at(self, member, page):
        password = (HOME / f"desk-{member}/first-password").read_text().strip()
        return self.clerk(address(member), "zh").logs_in(page, password=password)

    def test_folder_is_imported_and_its_invoices_are_found_and_added_up(self):
        folder = HOME / "九月"
        (folder / "门诊").mkdir(parents=True)
        for file in INVOICES[:36]:
            shutil.copy(file, folder / "门诊")
        (folder / ".DS_Store").write_text("litter")
        with zipfile.ZipFile(folder / "住院.zip", "w") as archive:
            for file in INVOICES[36:39]:
                archive.write(file, file.name)
            archive.writestr(HOSTILE, INVOICES[39].read_bytes()[:900])

        clerk = self.at("finance", "/imports")
        clerk.sees("没有导入过文件")
        clerk.goes_to("票据")
        drags(clerk, folder)
        clerk.sees("37 个文件上链")
        clerk.presses("上链")
        clerk.sees("40 个文件：39 张已上链，1 张未上链。", f"九月/住院.zip/{HOSTILE}")
        clerk.was_answered(422)
        clerk.does_not_see("7766385917")
        inspects(clerk, "imported")
        self.assertIn(f'"九月/住院.zip/{HOSTILE}"', clerk.saves("下载未上链清单").read_text())

        # The list outlives the page, and the right file takes the place of the bad one.
        clerk.page.goto("/imports")
        clerk.sees("39 张已上链，1 张未上链")
        clerk.inspect("imports")
        clerk.front.locator("td a").click()
        chooses(clerk, "重新选择", INVOICES[39])
        clerk.presses("上链")
        clerk.sees("40 个文件：40 张已上链。")
        clerk.front.locator("summary").click()
        expect(clerk.front.locator(".badge.proven")).to_have_count(40)

        # Nobody knows what became of a file whose answer is lost.
        clerk.goes_to("票据")
        clerk.page.route(
            "**/v1/invoice?", lambda route: route.fulfill(status=503, json={}), times=1
        )
        chooses(clerk, "文件夹上链", folder / "门诊")
        clerk.presses("上链")
        clerk.sees("36 个文件：36 个结果不明。", "不会重复上链")
        clerk.was_answered(503)

        eventually(lambda: len(ask("finance", "/v1/invoice")["records"]) == 40)
        facts = [one["value"]["facts"] for one in ask("finance", "/v1/invoice")["records"]]
        people = [one for one in facts if "人民医院" in one["institutionName"]]
        clerk.finds("776638")
        clerk.sees("找到 1 条记录", "7766385917")
        clerk.finds("人民医院")
        clerk.sees("海南省人民医院")
        clerk.finds("张三丰")
        clerk.sees("没有找到记录", "全文检索没有开")
        clerk.inspect("not-found")
        [event, *_] = ask("finance", "/v1/invoice/46060225:7766385917/trail")["events"]
        clerk.finds(event["transaction"].upper())
        clerk.page.wait_for_url(f"**/transaction/{event['transaction']}")
        eventually(lambda: reported_height("finance") > 0)
        clerk.finds("1")
        clerk.page.wait_for_url("**/block/1")

        clerk.goes_to("票据")
        clerk.sees("全部 40", "共 40 件")
        clerk.front.get_by_role("searchbox").fill("人民医院")
        clerk.page.keyboard.press("Enter")
        fen = sum(one["amountFen"] for one in people)
        clerk.sees(f"共 {len(people)} 件，金额合计 {fen / 100:,.2f} 元", "工作台统计")
        inspects(clerk, "list")
        clerk.page.goto("/invoice?issueDate.min=20250901&issueDate.max=20250930")
        month = clerk.front.get_by_label("月份")
        expect(month).to_have_value("202509")
        clerk.sees(f"共 {sum(one['issueDate'] // 100 == 202509 for one in facts)} 件")
        month.select_option(index=1)
        clerk.page.wait_for_url(lambda url: "issueDate.min=" in url and "202509" not in url)

    def test_archives_are_filed_updated_and_found_by_their_keys(self):
        clerk = self.at("insurance", "/archive")
        drags(clerk, FIXTURES / "files/archive-package.xml")
        clerk.fills(place="460000")
        clerk.presses("上链")
        clerk.front.get_by_role("link", name="X097-2026-D30-12").click()
        clerk.presses("查看题名")
        clerk.sees("虚构人子住院结算凭证")
        clerk.does_not_see("窗口")

        clerk.goes_to("档案")
        drags(clerk, FIXTURES / "inbox/8 unknown.pdf")
        clerk.fills(title="<b>参保登记表</b>", code="YD-1", place="460000", date="2026-04-01")
        clerk.fills(person="周虚构", about=PERSON, reference="PZ20260401")
        inspects(clerk, "archive-new")
        clerk.presses("归档")
        clerk.presses("更新")
        clerk.inspect("archive-update")
        clerk.presses("在原内容上修改")
        expect(clerk.front.locator('[name="person"]')).to_have_value("周虚构")
        clerk.fills(remark="补盖公章")
        clerk.presses("更新")
        clerk.presses("查看题名")
        clerk.sees("<b>参保登记表</b>", "补盖公章")
        clerk.inspect("archive")

        words = {"Yilian-Text": "%E8%A1%A5%E7%9B%96"}
        eventually(lambda: ask("insurance", "/v1/archive", **words)["records"])
        eventually(lambda: ask("insurance", "/v1/changes?operation=update")["events"])
        for typed, key in [("yd-1", "YD-1"), ("X097-2026-D30-12", "X097-2026-D30-12")]:
            clerk.finds(typed)
            clerk.page.wait_for_url(f"**/archive/460000:{key}")
        everything = {"name": "周虚构", "person": PERSON, "voucher": "PZ2026", "details": "公章"}
        for fields, trail, key in [
            ({"to": "2026-03-31"}, "", "X097-2026-D30-12"),
            ({}, "update", "YD-1"),
            (everything | {"from": "2026-04-01"}, "update", "YD-1"),
        ]:
            clerk.goes_to("档案")
            clerk.sees("最近变动")
            clerk.fills(**fields)
            clerk.front.locator('[name="status"]').select_option("FILED")
            clerk.front.locator('[name="trail"]').select_option(trail)
            clerk.presses("查询")
            clerk.sees("找到 1 份档案", key)
        self.assertTrue(clerk.page.url.endswith("/archive"))
        inspects(clerk, "archives-found")
        clerk.front.locator('[name="trail"]').select_option("revoke")
        clerk.presses("查询")
        clerk.sees("没有找到档案")
