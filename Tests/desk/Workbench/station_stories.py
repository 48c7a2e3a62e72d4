"""A township's clerk finds its own residents in the workbench, and nobody else."""

import zipfile

import network
from clerk import Story
from network import FIXTURES, PERSON, PROGRAMS
from playwright.sync_api import expect

HOME = network.FOLDER / "stations"
STRANGER = "460106201101199865"


def yilian(line, *files):
    return network.yilian(*line.split(), *files, home=HOME)


class Stations(Story):
    def test_a_bound_clerk_sees_the_pages_of_its_own_people(self):
        yilian(f"network create --nodes 1 --desks insurance --base-port {network.free_base()}")
        options = "--roles", "keeper,opener,handler,registrar", "--unit", "T1"
        home = "--home", network.desk_home("insurance", HOME)
        password = network.run(PROGRAMS / "yilian-desk", "operator", "add", "A7", *home, *options)
        yilian("network start")
        self.addCleanup(yilian, "network stop")
        yilian("settlement import", FIXTURES / "settlements")
        rule = "460100:RIGHTS-1"
        yilian(
            f"publication publish {rule} --sort rule --title 权限 --from 20250101 --file",
            FIXTURES / "stations/rights.csv",
        )
        network.vouch("publication", "approve", rule, "insurance-review", HOME)
        yilian("account open --unit T1 --place 460107")
        entry = "--place 460107 --from 20250101 --scope"
        yilian(f"account set station S --unit T1 {entry} 镇街端")
        yilian("account confirm station S --unit T1", *network.by("insurance-review"))
        yilian(f"account set right R --unit T1 {entry} 镇街经办")
        yilian(f"account set enrolment E --person {PERSON} {entry} 390")
        yilian(f"account confirm enrolment E --person {PERSON}", *network.by("insurance-review"))

        clerk = self.clerk(network.address("insurance", HOME), "zh")
        clerk.logs_in(operator="A7", password=password).sees("要看谁的账户")
        self.assertEqual(clerk.page.locator("nav.side a").count(), 4)
        clerk.inspect("station")
        clerk.finds(PERSON)
        clerk.sees("账户正常", "292.90")
        clerk.inspect("station-person")
        clerk.goes_to("居民名单")
        expect(clerk.front.locator("tbody tr")).to_have_count(1)
        clerk.inspect("station-residents")
        clerk.presses("导出（含姓名）")
        clerk.fills(purpose="核对名册")
        clerk.inspect("station-export")
        with zipfile.ZipFile(clerk.saves("导出")) as workbook:
            self.assertIn(PERSON, workbook.read("xl/worksheets/sheet1.xml").decode())
        clerk.closes()
        clerk.goes_to("参保人")
        clerk.fills(person=STRANGER)
        clerk.presses("查询")
        clerk.sees("不在本单位的办理范围内")
        clerk.was_answered(403)
