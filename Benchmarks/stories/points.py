"""Times a year of payment by points on one node: the groups, the value and the clearing.

usage: Benchmarks/story BUILD points [STAYS [HOSPITALS]]      default: 100000 200
"""

import json
import os
import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from decimal import Decimal
from pathlib import Path

from arguments import counts
from world import PROGRAMS, ROOT, World, by

PLACE = ("--place", "460100")
HANDLER = by("insurance")
# The status in which claims wait for each review, and its member.
REVIEWS = {"review": ("ASSESSED", "review-1"), "approve": ("REVIEWED", "review-2")}
PLAN = "460100:DRG"
GROUPS = 600


def settlement(number: int, hospitals: int) -> str:
    month, day = 1 + number // hospitals % 12, 1 + number // hospitals // 12 % 28
    total = 100 * (3_000 + number * 37 % 25_000)
    facts: dict[str, object] = {"carePlace": "460100", "enrolmentPlace": "460100"}
    facts |= {"institution": f"H46{number % hospitals:09}", "institutionName": "示例医院"}
    facts |= {"insurance": "310", "date": 20250000 + 100 * month + day, "totalFen": total}
    facts |= {"pooledFen": total * 7 // 10, "cashFen": total * 3 // 10}
    return json.dumps({"name": f"460100:S{number}", "facts": facts})


def sheets(stays: int, hospitals: int) -> dict[str, list[str]]:
    return {
        "terms": [
            "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担",
            f"310,100,95%,0.5,2,100%,是,4,{stays * 11_000},85%,15%",
        ],
        "hospitals": ["医疗机构,系数", *(f"H46{n:09},1.{n % 20:02}" for n in range(hospitals))],
        "groups": [
            "病组编码,基准点数,次均费用",
            *(f"G{n},{100 + n % 90}.125,{10_000 + n % 90 * 100}" for n in range(GROUPS)),
        ],
    }


def measure(world: World, name: str, *arguments: object) -> None:
    command = [str(one) for one in (PROGRAMS / "yilian", *arguments, "--dir", world.folder)]
    start = time.monotonic()
    process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    assert status == 0, command
    print(f"{name}: {time.monotonic() - start:.1f} s, {usage.ru_maxrss // 1024} MiB", flush=True)


def review(world: World, step: str, period: int) -> tuple[object, ...]:
    """The command of a month's review, with the sum of the claims that wait for it."""
    status, member = REVIEWS[step]
    # `month show` ends with 1 while a claim is out of date, and still lists the claims.
    program = str(PROGRAMS / "yilian")
    command = [program, "month", "show", str(period), "--json", "--dir", str(world.folder)]
    rows = json.loads(subprocess.run(command, capture_output=True).stdout)["rows"]
    fen = sum(row["grantedFen"] for row in rows if row.get("status", "").upper() == status)
    return "month", step, period, f"--total={Decimal(fen) / 100:.2f}", *by(member)


def confirm(world: World, names: list[str]) -> None:
    def one(name: str) -> None:
        world.vouch("statement", "confirm", name, "hospital")

    with ThreadPoolExecutor(8) as pool:
        list(pool.map(one, names))


def run(world: World, folder: Path, stays: int, hospitals: int) -> None:
    def file(name: str, lines: list[str]) -> Path:
        (folder / name).write_text("\n".join(lines), "utf-8")
        return folder / name

    files = [f"--file={file(name, rows)}" for name, rows in sheets(stays, hospitals).items()]
    plan = ("--sort", "plan", "--title", "方案", "--from", 20250101)
    world.yilian("publication", "publish", PLAN, *plan, *files, *HANDLER)
    world.vouch("publication", "approve", PLAN, "review-1")
    for start in range(0, stays, 10_000):
        lines = [settlement(n, hospitals) for n in range(start, min(stays, start + 10_000))]
        world.yilian("settlement", "import", file("settlements.jsonl", lines))
    for period in range(202501, 202513):
        world.yilian("month", "claim", period, *PLACE, *HANDLER)
        for step in REVIEWS:
            world.yilian(*review(world, step, period))

    print(f"{stays} stays of {hospitals} hospitals")
    table = file("grouped.csv", ["结算ID,病组编码", *(f"S{n},G{n % GROUPS}" for n in range(stays))])
    measure(world, "importing the groups", "statement", "import", table, *PLACE)
    codes = [f"310-H46{number:09}-1" for number in range(hospitals)]
    confirm(
        world, [f"460100:BZ-{month}-{code}" for month in range(202501, 202513) for code in codes]
    )
    measure(world, "December's adjustments", "month", "claim", 202512, *PLACE, *HANDLER)
    measure(world, "their review", *review(world, "review", 202512))
    world.yilian(*review(world, "approve", 202512))
    measure(world, "the value", "publication", "value", PLAN, "--through", 202512, *HANDLER)
    world.vouch("publication", "approve", f"{PLAN}-DZ1", "review-1")
    measure(world, "the year's statements", "month", "claim", 2025, *PLACE, *HANDLER)
    confirm(world, [f"460100:NQ-2025-{code}" for code in codes])
    measure(world, "the clearings", "month", "claim", 2025, *PLACE, *HANDLER)
    measure(world, "their review", *review(world, "review", 2025))


def main(stays: int = 100_000, hospitals: int = 200) -> None:
    participants = json.loads((ROOT / "genesis/systems.json").read_text("utf-8"))
    for register in participants["registers"]:
        if register["kind"] == "institution":
            register["prefix"] = "H46"
    with tempfile.TemporaryDirectory() as name:
        path = Path(name, "participants.json")
        path.write_text(json.dumps(participants), "utf-8")
        world = World("--participants", path, "--desks", "none")
        try:
            world.start()
            run(world, Path(name), stays, hospitals)
        finally:
            world.end()


if __name__ == "__main__":
    main(*counts(2))
