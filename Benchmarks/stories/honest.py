"""Counts how many of a month's honest settlements need a person, and times that month on one node.

usage: Benchmarks/story BUILD honest [SETTLEMENTS [INSTITUTIONS [PERCENT]]]      default: 100000 200 100

No settlement repeats another, so each doubt is a false alarm. The mix is an assumption: it is
neither measured at a bureau nor tuned to a result. Of 1,000 invented persons, drawn from one seed:

  790  are outpatients on one to four days, mostly on one
   60  see two or three departments on one day: equal registration fees, under different visits
  100  pay two to four times in one visit on one day. The totals are drawn independently, so a few
       lie within a yuan, or are equal
    3  have dialysis on 13 days, with equal totals. Every other one has one visit for all of them
   40  have a stay with one settlement
    7  have a stay with one or two interim settlements and a last one. In a third of them the last
       two are of one day. Independently, a third have totals within 2% of one amount

A visit is a `mdtrt_id`. PERCENT of the outpatients have a fee line in each settlement, with a serial
number of its own. Each person goes to one institution, and the institution of rank n gets patients
in proportion to 1/n. Three in five persons have the employees' insurance.
"""

import collections
import itertools
import json
import math
import random
import subprocess
import time
import zipfile
from collections.abc import Callable, Iterator
from datetime import date, timedelta
from decimal import Decimal
from typing import Any, NamedTuple

from arguments import counts
from world import PROGRAMS, ROOT, World, by

SEED = 2207
PERIOD = 202509
DAYS = 30
SETTLEMENTS_IN_A_FILE = 10_000
# The codes of `med_type`, and the percentage that the pooled fund pays of each.
OUTPATIENT, REGISTRATION, CHRONIC, INPATIENT = "11", "12", "14", "21"
POOLED_PERCENT = {OUTPATIENT: 50, REGISTRATION: 50, CHRONIC: 85, INPATIENT: 70}
# The status in which claims wait for each review, and its member.
REVIEWS = {"review": ("ASSESSED", "review-1"), "approve": ("REVIEWED", "review-2")}


class Bill(NamedTuple):
    """One settlement of a person. `visit` counts within that person."""

    care: str
    visit: int
    day: int
    fen: int
    is_interim: bool = False


def cost(draw: random.Random, median_yuan: int) -> int:
    """A log-normal total in fen, of at least a yuan."""
    return max(100, round(draw.lognormvariate(math.log(100 * median_yuan), 0.9)))


def outpatient(draw: random.Random) -> list[Bill]:
    (count,) = draw.choices([1, 2, 3, 4], [70, 20, 7, 3])
    days = sorted(draw.sample(range(1, DAYS + 1), count))
    return [Bill(OUTPATIENT, visit, day, cost(draw, 150)) for visit, day in enumerate(days)]


def registrations(draw: random.Random) -> list[Bill]:
    day = draw.randint(1, DAYS)
    fen = draw.choice([1_000, 1_500, 2_500, 5_000])
    return [Bill(REGISTRATION, visit, day, fen) for visit in range(draw.choice([2, 2, 2, 3]))]


def split_visit(draw: random.Random) -> list[Bill]:
    day = draw.randint(1, DAYS)
    return [Bill(OUTPATIENT, 0, day, cost(draw, 80)) for _ in range(draw.choice([2, 2, 3, 4]))]


def dialysis(draw: random.Random) -> list[Bill]:
    """Three times a week."""
    first = draw.randint(1, 2)
    fen = 100 * draw.randrange(400, 601, 10)
    has_one_visit = draw.random() < 1 / 2
    return [Bill(CHRONIC, 0 if has_one_visit else n, first + n * 7 // 3, fen) for n in range(13)]


def stay(draw: random.Random) -> list[Bill]:
    return [Bill(INPATIENT, 0, draw.randint(1, DAYS), cost(draw, 7_000))]


def long_stay(draw: random.Random) -> list[Bill]:
    days = sorted(draw.sample(range(1, DAYS + 1), draw.randint(2, 3)))
    if draw.random() < 1 / 3:
        days[-2] = days[-1]
    totals = [cost(draw, 12_000) for _ in days]
    if draw.random() < 1 / 3:
        totals = [round(totals[0] * draw.uniform(0.98, 1.02)) for _ in days]
    return [Bill(INPATIENT, 0, day, totals[n], n < len(days) - 1) for n, day in enumerate(days)]


MIX: dict[Callable[[random.Random], list[Bill]], int] = {
    outpatient: 790,
    registrations: 60,
    split_visit: 100,
    dialysis: 3,
    stay: 40,
    long_stay: 7,
}


def identity(person: int) -> str:
    """An identity number with a right check digit, of a region that does not exist."""
    birthday = date(1940, 1, 1) + timedelta(person % 25_000)
    digits = f"990101{birthday:%Y%m%d}{person // 25_000:03}"
    return digits + "10X98765432"[sum(int(d) << 17 - n for n, d in enumerate(digits)) % 11]


def amounts(bill: Bill, has_account: bool) -> dict[str, str]:
    pooled = bill.fen * POOLED_PERCENT[bill.care] // 100
    account = (bill.fen - pooled) // 2 if has_account else 0
    shares = {"medfee_sumamt": bill.fen, "fund_pay_sumamt": pooled, "hifp_pay": pooled}
    shares |= {"acct_pay": account, "psn_cash_pay": bill.fen - pooled - account}
    return {name: yuan(fen) for name, fen in shares.items()}


def yuan(fen: int) -> str:
    return f"{Decimal(fen) / 100:.2f}"


def replies(institutions: int, percent: int) -> Iterator[tuple[str, str]]:
    """The kind of each settlement's person, and the reply to it (2207, or 2304 for a stay)."""
    draw = random.Random(SEED)
    sizes = list(itertools.accumulate(1 / rank for rank in range(1, institutions + 1)))
    for person in itertools.count():
        (kind,) = draw.choices(list(MIX), list(MIX.values()))
        (institution,) = draw.choices(range(institutions), cum_weights=sizes)
        is_employee = draw.random() < 3 / 5
        same = {"psn_cert_type": "01", "certno": identity(person), "psn_name": "示例人"}
        same |= {"insutype": "310" if is_employee else "390"}
        same |= {"mdtrtarea_admvs": "460100", "insuplc_admdvs": f"460{1 + person % 3}00"}
        same |= {"fixmedins_code": f"H46{institution:09}", "fixmedins_name": "示例医院"}
        bills = kind(draw)
        minutes = sorted(draw.sample(range(8 * 60, 18 * 60), len(bills)))
        for number, (bill, minute) in enumerate(zip(bills, minutes)):
            day = date(PERIOD // 100, PERIOD % 100, bill.day)
            info = same | {"setl_id": f"S{person}-{number}", "mdtrt_id": f"M{person}-{bill.visit}"}
            info |= {"setl_time": f"{day} {minute // 60:02}:{minute % 60:02}:00"}
            info |= {"med_type": bill.care} | amounts(bill, is_employee)
            if bill.care == INPATIENT:
                info |= {"mid_setl_flag": "1" if bill.is_interim else "0"}
            output: dict[str, Any] = {"setlinfo": info}
            if person % 100 < percent and bill.care != INPATIENT:
                line = {"feedetl_sn": f"F{person}-{number}", "det_item_fee_sumamt": yuan(bill.fen)}
                output["feedetail"] = [line]
            yield kind.__name__, json.dumps({"infcode": 0, "output": output})


def record(world: World, settlements: int, institutions: int, percent: int) -> None:
    kinds: collections.Counter[str] = collections.Counter()
    left = itertools.islice(replies(institutions, percent), settlements)
    file = world.folder.with_name("settlements.zip")
    seconds = 0.0
    while part := list(itertools.islice(left, SETTLEMENTS_IN_A_FILE)):
        with zipfile.ZipFile(file, "w") as archive:
            for index, (kind, reply) in enumerate(part):
                archive.writestr(f"{index:05}.json", reply)
                kinds[kind.replace("_", " ")] += 1
        start = time.monotonic()
        world.yilian("settlement", "import", file)
        seconds += time.monotonic() - start
    mix = ", ".join(f"{kind} {count}" for kind, count in kinds.most_common())
    print(f"{settlements} settlements of up to {institutions} institutions: {mix}")
    print(f"settlement import: {seconds:.1f} s", flush=True)


def month(world: World, step: str, *options: str) -> list[dict[str, Any]]:
    """The rows of a month's step. It ends with 1 if it refuses a row, and still lists them all."""
    command = [str(PROGRAMS / "yilian"), "month", step, str(PERIOD), *options, "--json"]
    done = subprocess.run([*command, "--dir", str(world.folder)], capture_output=True, text=True)
    assert done.returncode in (0, 1) and done.stdout, f"{command}: {done.stderr}"
    report = json.loads(done.stdout)
    assert "rows" in report, f"{command}: {report}"
    return report["rows"]


def measure(world: World, step: str, *options: str) -> list[dict[str, Any]]:
    start = time.monotonic()
    rows = month(world, step, *options)
    seconds = time.monotonic() - start
    refused = sum(1 for row in rows if row.get("refusal"))
    print(f"month {step}: {seconds:.1f} s, {len(rows)} rows, {refused} with a refusal", flush=True)
    return rows


def main(settlements: int = 100_000, institutions: int = 200, percent: int = 100) -> None:
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "none")
    try:
        world.start()
        record(world, settlements, institutions, percent)
        claimed = measure(world, "claim", "--place", "460000", *by("insurance"))
        doubts = sum(len(row.get("doubts", [])) for row in claimed)
        for step, (status, member) in REVIEWS.items():
            rows = month(world, "show")
            fen = sum(row["grantedFen"] for row in rows if row.get("status", "").upper() == status)
            measure(world, step, f"--total={yuan(fen)}", *by(member))
    finally:
        world.end()
    print(f"{doubts} of {settlements} settlements need a person ({doubts / settlements:.3%})")


if __name__ == "__main__":
    main(*counts(3))
