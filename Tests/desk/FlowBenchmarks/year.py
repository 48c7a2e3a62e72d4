"""Times `claim assess` for persons with few and with many visits in the year, on one node.

usage: year.py [VISITS…]
"""

import json
import pathlib
import statistics
import sys
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [
    str(HERE.with_name("DeskStories")),
    str(HERE.parents[2] / "clients/python"),
]

from applicants import invoice_file, person  # noqa: E402
from world import ROOT, World  # noqa: E402

POLICY = "460000:DY"
TABLE = "基金,险种,累计方式,起付线,年度限额,支付比例\n统筹,310,年度,1800,20000,70%\n"


def settlement(patient, number):
    day = 20250101 + number % 6 * 100 + number % 28
    facts = {
        "carePlace": "460100",
        "enrolmentPlace": "460100",
        "insurance": "310",
        "date": day,
    }
    facts |= {"institution": "H46010000099", "institutionName": "示例医院"}
    facts |= {"totalFen": 1_000, "pooledFen": 500, "cashFen": 500}
    name = f"460100:{patient}-{number}"
    return {"name": name, "person": patient, "facts": facts}


def record(world, kind, lines):
    file = world.folder.with_name("lines.jsonl")
    file.write_text("\n".join(map(json.dumps, lines)))
    world.yilian(kind, "import", file)


def claim(world, index, visits):
    """An accepted claim of a new person who has so many settlements."""
    patient, number, name = person(index), 7_000_000_000 + index, f"460000:C{index}"
    record(world, "settlement", (settlement(patient, one) for one in range(visits)))
    file = world.folder.with_name("invoice.xml")
    file.write_bytes(invoice_file(patient, number))
    world.yilian("invoice", "import", file, "--owner", "insurance")
    facts = {"business": "SCATTERED", "agency": "insurance-bureau", "insurance": "310"}
    facts |= {"date": 20251009, "totalFen": 57780, "askedFen": 57780}
    facts |= {"invoices": [f"46060125:{number}"]}
    record(world, "claim", [{"name": name, "person": patient, "facts": facts}])
    world.yilian("claim", "accept", name)
    return name


def seconds(world, name):
    times = []
    for _ in range(5):
        start = time.monotonic()
        world.yilian("claim", "assess", name, "--policy", f"{POLICY}/310")
        times.append(time.monotonic() - start)
    return statistics.median(times)


def main(counts):
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "none")
    try:
        world.start()
        options = ["--sort", "policy", "--title", "待遇", "--from", 20250101]
        world.yilian("publication", "publish", POLICY, *options)
        table = world.folder.with_name("policy.csv")
        table.write_text(TABLE, "utf-8")
        world.yilian("publication", "items", POLICY, table)
        names = []
        for index, visits in enumerate(counts, 1):
            names.append(claim(world, index, visits))
            print(f"{visits} visits: {seconds(world, names[-1]):.2f} s, median of 5")
        again = seconds(world, names[0])
        print(f"{counts[0]} visits, beside all the others' records: {again:.2f} s")
    finally:
        world.end()


if __name__ == "__main__":
    main([int(one) for one in sys.argv[1:]] or [200, 1_000, 2_000])
