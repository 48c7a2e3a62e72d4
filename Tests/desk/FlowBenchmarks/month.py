"""Times the commands that close a month of many institutions, on one node.

usage: month.py [INSTITUTIONS [SETTLEMENTS_OF_EACH [MONTHS]]]
"""

import collections
import json
import pathlib
import statistics
import sys
import time

sys.path[:0] = [
    str(pathlib.Path(__file__).resolve().parents[1] / "DeskStories"),
    str(pathlib.Path(__file__).resolve().parents[3] / "clients/python"),
]

from world import ROOT, World  # noqa: E402

STEPS = {
    "claim": ["claim", "--place", "460000"],
    "claim again": ["claim", "--place", "460000"],
    "review": ["review", "--as", "review-1"],
    "approve": ["approve", "--as", "review-2"],
}


def settlements(period, institutions, each):
    for institution in range(institutions):
        for number in range(each):
            facts = {"carePlace": "460100", "enrolmentPlace": "460100", "insurance": "310"}
            facts |= {"institution": f"H46{institution:09}", "institutionName": "示例医院"}
            facts |= {"date": period * 100 + 1 + number % 28}
            facts |= {"totalFen": 10_000, "pooledFen": 6_000, "cashFen": 4_000}
            yield json.dumps({"name": f"460100:{period}-{institution}-{number}", "facts": facts})


def main(institutions=2_000, each=10, months=3):
    world = World("--participants", ROOT / "genesis/fund.json", "--desks", "none")
    seconds = collections.defaultdict(list)
    try:
        world.start()
        for period in range(202501, 202501 + months):
            file = world.folder.with_name("settlements.jsonl")
            file.write_text("\n".join(settlements(period, institutions, each)))
            world.yilian("settlement", "import", file)
            for name, (step, *options) in STEPS.items():
                start = time.monotonic()
                report = json.loads(world.yilian("month", step, period, *options, "--json"))
                seconds[name].append(time.monotonic() - start)
                expected = 0 if name == "claim again" else institutions * each * 6_000
                assert report["changedFen"] == expected, (name, report["changedFen"])
    finally:
        world.end()
    print(f"{institutions} institutions with {each} settlements each; medians of {months} months")
    for name, times in seconds.items():
        print(f"month {name}: {statistics.median(times):.1f} s")


if __name__ == "__main__":
    main(*map(int, sys.argv[1:]))
