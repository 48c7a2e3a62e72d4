"""Times the commands that close a month of many institutions with all six funds, on one node.

usage: Benchmarks/story BUILD month [INSTITUTIONS [SETTLEMENTS_OF_EACH [MONTHS]]]      default: 2000 10 3
"""

import collections
import json
import statistics
import time
import zipfile

from arguments import counts
from world import ROOT, World, by

PAYER = ["--bank", "bank", "--account", "9900000000000009"]
STEPS = {
    "claim": ["claim", "--place", "460000", *by("insurance")],
    "claim again": ["claim", "--place", "460000", *by("insurance")],
    "payees": ["payees", "{payees}", *by("insurance")],
    "confirm payees": ["payees", "{payees}", *by("review-1")],
    "review": ["review", "--total", "{total}", *by("review-1")],
    "approve": ["approve", "--total", "{total}", *by("review-2")],
    "pay": ["pay", "460000:B{period}", "--fund", "pooled", *PAYER],
}
# Of 100 yuan the funds and the account pay 90. One yuan is of a fund without a field.
AMOUNTS = {"medfee_sumamt": 100, "fund_pay_sumamt": 80, "acct_pay": 10, "psn_cash_pay": 10}
AMOUNTS |= {"hifp_pay": 60, "hifob_pay": 9, "cvlserv_pay": 6, "maf_pay": 4, "oth_pay": 1}


def settlement(period: int, institution: int, number: int, person: str = "") -> str:
    """The reply to a hospital's settlement (2207)."""
    info = {"setl_id": f"{period}-{institution}-{number}", "insutype": "310", "med_type": "11"}
    info |= {"mdtrtarea_admvs": "460100", "insuplc_admdvs": f"460{1 + number % 3}00"}
    info |= {"fixmedins_code": f"H46{institution:09}", "fixmedins_name": "示例医院"}
    info |= {"setl_time": f"{period // 100}-{period % 100:02}-{1 + number % 28:02} 09:00:00"}
    info |= {"certno": person} if person else {}
    return json.dumps({"infcode": 0, "output": {"setlinfo": info | AMOUNTS}})


def main(institutions: int = 2_000, each: int = 10, months: int = 3) -> None:
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "none")
    seconds = collections.defaultdict(list)
    try:
        world.start()
        payees = world.folder.with_name("payees.csv")
        rows = [f"H46{number:09},示例医院,99{number:014}" for number in range(institutions)]
        payees.write_text("\n".join(["医疗机构,收款人,收款账号", *rows]), "utf-8")
        for period in range(202501, 202501 + months):
            file = world.folder.with_name("settlements.zip")
            with zipfile.ZipFile(file, "w") as archive:
                for index in range(institutions * each):
                    archive.writestr(f"{index}.json", settlement(period, *divmod(index, each)))
            world.yilian("settlement", "import", file)
            total = institutions * each * 90
            for name, (step, *options) in STEPS.items():
                options = [one.format(payees=payees, period=period, total=total) for one in options]
                start = time.monotonic()
                report = json.loads(world.yilian("month", step, period, *options, "--json"))
                seconds[name].append(time.monotonic() - start)
                fen = institutions * each * {"claim again": 0, "pay": 6_000}.get(name, 9_000)
                assert report["changedFen"] == fen, (name, report["changedFen"])
    finally:
        world.end()
    print(f"{institutions} institutions with {each} settlements each; medians of {months} months")
    for name, times in seconds.items():
        print(f"month {name}: {statistics.median(times):.1f} s")


if __name__ == "__main__":
    main(*counts(3))
