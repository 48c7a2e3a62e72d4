"""Has 5 to 50 users of one business system update a person's archive at once, through a desk.

usage: Benchmarks/story BUILD users [ROUNDS]      default: 3
"""

import concurrent.futures
import pathlib
import statistics
import time

from applicants import person
from arguments import counts
from world import ROOT, Desk, World

USERS = (5, 10, 15, 20, 30, 40, 50)


def archive(number: int, employer: str) -> dict[str, object]:
    enrolment = {"insurance": "310", "region": "460100", "employer": employer}
    enrolment |= {"status": "正常参保", "enrolled": "2015-03-01"}
    fields = {
        "code": f"CB-{number}",
        "place": "460100",
        "date": "2026-01-05",
        "years": "永久",
    }
    fields |= {
        "institution": "示例医保局",
        "name": "示例人",
        "identityNumber": person(number),
    }
    return fields | {"enrolments": [enrolment]}


def update(desk: Desk, body: object) -> tuple[int, float]:
    start = time.monotonic()
    return desk.ask("/v1/archive?update=true", body).status, time.monotonic() - start


def peak_mib(desk: Desk) -> int:
    status = pathlib.Path("/proc", (desk.home / "desk.pid").read_text().strip(), "status")
    (line,) = (one for one in status.read_text().splitlines() if one.startswith("VmHWM"))
    return int(line.split()[1]) // 1024


def main(rounds: int = 3) -> None:
    world = World("--participants", ROOT / "genesis/systems.json", "--desks", "insurance")
    try:
        world.start()
        desk = world.desk("insurance")
        for number in range(max(USERS)):
            desk.done("/v1/archive", archive(number, "示例单位"))
        for users in USERS:
            answers: list[tuple[int, float]] = []
            for turn in range(rounds):
                bodies = [archive(number, f"示例单位{users}-{turn}") for number in range(users)]
                with concurrent.futures.ThreadPoolExecutor(users) as pool:
                    answers += pool.map(lambda body: update(desk, body), bodies)
            times = [seconds for _, seconds in answers]
            print(
                f"{users} users: {sum(status != 200 for status, _ in answers)} refused, median "
                f"{statistics.median(times):.2f} s, longest {max(times):.2f} s, "
                f"the desk's peak {peak_mib(desk)} MiB"
            )
    finally:
        world.end()


if __name__ == "__main__":
    main(*counts(1))
