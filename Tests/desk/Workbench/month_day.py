"""Counts each position's clicks, entries and chosen files for a month with all six funds.

usage: INSTITUTIONS=2000 WORKBENCH_PATIENCE_MS=1800000 scripts/test-workbench FOLDER \
         --pattern month_day.py
"""

import json
import os
import time
import zipfile

from playwright.sync_api import expect

import network
import office
from clerk import Story

INSTITUTIONS = int(os.environ.get("INSTITUTIONS", 20))
CLAIMS = INSTITUTIONS * 6
AMOUNTS = {"medfee_sumamt": 100, "fund_pay_sumamt": 80, "acct_pay": 10, "psn_cash_pay": 10}
AMOUNTS |= {"hifp_pay": 60, "hifob_pay": 9, "cvlserv_pay": 6, "maf_pay": 4, "oth_pay": 1}


def record_month():
    file = network.FOLDER / "settlements.zip"
    with zipfile.ZipFile(file, "w") as archive:
        for number in range(INSTITUTIONS):
            info = {"setl_id": f"S{number}", "insutype": "310", "med_type": "11"}
            info |= {"mdtrtarea_admvs": "460100", "insuplc_admdvs": "460100"}
            info |= {"fixmedins_code": f"H46{number:09}", "fixmedins_name": f"示例医院{number}"}
            info |= {"setl_time": "2025-09-10 09:00:00"} | AMOUNTS
            reply = {"infcode": 0, "output": {"setlinfo": info}}
            archive.writestr(f"{number}.json", json.dumps(reply))
    office.yilian("settlement import", file, by="insurance")
    rows = [f"H46{number:09},示例医院{number},99{number:014}" for number in range(INSTITUTIONS)]
    return office.written("payees.csv", "\n".join(["医疗机构,收款人,收款账号", *rows]))


class Month(Story):
    def works(self, login, actions):
        """A text is a button or link, a pair is a field with its entry, and a path is a file."""
        clerk = self.clerk(office.address(login), "zh").logs_in("/", *office.credentials(login))
        start = time.monotonic()
        for action, following in zip(actions, [*actions[1:], None], strict=True):
            if isinstance(action, tuple):
                clerk.fills(**dict([action]))
            elif isinstance(action, str):
                is_in_menu = action == "月结与清算"
                scope = clerk.page.locator("nav.side") if is_in_menu else clerk.front
                link = scope.get_by_role("link", name=action, exact=True)
                target = link.or_(scope.get_by_role("button", name=action)).first
                if isinstance(following, os.PathLike):
                    with clerk.page.expect_file_chooser() as chooser:
                        target.click()
                    chooser.value.set_files(following)
                else:
                    target.click()
                if action == "确认":
                    expect(clerk.page.locator("dialog")).to_have_count(0)
        print(f"{login}: {len(actions)} actions, {time.monotonic() - start:.0f} s", flush=True)
        clerk.page.close()

    def test_month(self):
        self.addCleanup(office.stop)
        office.start()
        table = record_month()
        month = ["月结与清算", ("period", "202509"), "查看"]
        payees = ["导入收款账户表", table, "确认"]
        self.works("admin", [*month, "一键月结", "确认", *payees])
        self.works("review-1", ["初审", *payees, f"初审通过 {CLAIMS} 张", "确认"])
        self.works("review-2", ["终审", f"终审通过 {CLAIMS} 张", "确认"])
        rows = office.call("admin", "/months/202509")["rows"]
        self.assertEqual([row["status"] for row in rows], ["APPROVED"] * CLAIMS)
        self.works("treasurer", ["拨付", "生成批次", ("account", office.PAYING), "确认"])
