"""Times `claim assess` for persons with few and with many visits in the year, on one node.

usage: Benchmarks/story BUILD year [VISITS…]      default: 200 1000 2000
"""

import json
import statistics
import time
from collections.abc import Iterable

from applicants import invoice_file, person
from arguments import counts
from world import ROOT, World, by

POLICY = "460000:DY"
HANDLER = by("insurance")
TABLE = "基金,险种,累计方式,起付线,年度限额,支付比例\n统筹,310,年度,1800,20000,70%\n"


def settlement(patient: str, number: int) -> dict[str, object]:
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


def record(world: World, kind: str, lines: Iterable[object]) -> None:
    file = world.folder.with_name("lines.jsonl")
    file.write_text("\n".join(map(json.dumps, lines)))
    world.yilian(kind, "import", file)


def enrol(world: World, patient: str) -> None:
    table = world.folder.with_name("enrolments.csv")
    table.write_text(f"身份证号,统筹区,险种,开始日期\n{patient},460100,310,2023-01-01\n", "utf-8")
    world.yilian("account", "import", table, *HANDLER)
    world.yilian("account", "confirm", table, *by("review-1"))


def claim(world: World, index: int, visits: int) -> str:
    """An accepted claim of a new person who has so many settlements."""
    patient, number, name = person(index), 7_000_000_000 + index, f"460000:C{index}"
    enrol(world, patient)
    record(world, "settlement", (settlement(patient, one) for one in range(visits)))
    file = world.folder.with_name("invoice.xml")
    file.write_bytes(invoice_file(patient, number))
    world.yilian("invoice", "import", file, "--owner", "insurance")
    facts: dict[str, object] = {
        "business": "SCATTERED",
        "agency": "insurance-bureau",
        "insurance": "310",
    }
    facts |= {"date": 20251009, "totalFen": 57780, "askedFen": 57780}
    facts |= {"invoices": [f"46060125:{number}"]}
    record(world, "claim", [{"name": name, "person": patient, "facts": facts}])
    world.yilian("claim", "accept", name, *HANDLER)
    return name


def seconds(world: World, name: str) -> float:
    times = []
    for _ in range(5):
        start = time.monotonic()
        world.yilian("claim", "assess", name, "--policy", f"{POLICY}/310", *HANDLER)
        times.append(time.monotonic() - start)
    return statistics.median(times)


def main(counts: list[int]) -> None:
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "none")
    try:
        world.start()
        options = ["--sort", "policy", "--title", "待遇", "--from", 20250101]
        world.yilian("publication", "publish", POLICY, *options, *HANDLER)
        table = world.folder.with_name("policy.csv")
        table.write_text(TABLE, "utf-8")
        world.yilian("publication", "items", POLICY, table, *HANDLER)
        world.vouch("publication", "approve", POLICY, "review-1")
        names = []
        for index, visits in enumerate(counts, 1):
            names.append(claim(world, index, visits))
            print(f"{visits} visits: {seconds(world, names[-1]):.2f} s, median of 5")
        again = seconds(world, names[0])
        print(f"{counts[0]} visits, beside all the others' records: {again:.2f} s")
    finally:
        world.end()


if __name__ == "__main__":
    main(counts() or [200, 1_000, 2_000])
