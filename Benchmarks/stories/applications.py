"""Times the way from an application at the national desk to its assessed claim in the province.

usage: Benchmarks/story BUILD applications [ONE_BY_ONE [AT_ONCE]]      default: 20 100
"""

import statistics
import time
from concurrent.futures import ThreadPoolExecutor

import applicants
from arguments import counts
from nation import Nation
from waiting import tries
from world import Desk

DESKS = {name: ["insurance"] for name in ("beijing", "hainan", "national")}
DESKS["finance"] = ["finance"]


def prepared(nation: Nation, chain: str, number: int) -> dict[str, object]:
    person = applicants.person(number)
    invoice = applicants.record_invoice(nation, person)
    return applicants.application(f"YD-{number}", person, [invoice], applicants.PROVINCES[chain])


def wait_until_assessed(desk: Desk, claim: str) -> None:
    def is_assessed() -> bool:
        status, body, _ = desk.ask(f"/v1/claim/{claim}")
        return status == 200 and body["value"]["status"] == "ASSESSED"

    # A growing pause would count as latency.
    assert any(is_assessed() for _ in tries(90, longest_pause=0.1)), f"{claim} is not assessed"


def main(one_by_one: int = 20, at_once: int = 100) -> None:
    numbers = iter(range(20_000))
    with Nation(desks=DESKS) as nation:
        for chain in applicants.PROVINCES:
            applicants.publish(nation, chain)
            seconds = []
            for body in [prepared(nation, chain, next(numbers)) for _ in range(one_by_one)]:
                start = time.monotonic()
                wait_until_assessed(nation.desk(chain, "insurance"), applicants.apply(nation, body))
                seconds.append(time.monotonic() - start)
            print(f"{chain}: median {statistics.median(seconds):.2f} s, most {max(seconds):.2f} s")
        bodies = [prepared(nation, "beijing", next(numbers)) for _ in range(at_once)]
        start = time.monotonic()
        with ThreadPoolExecutor(8) as pool:
            claims = list(pool.map(lambda body: applicants.apply(nation, body), bodies))
        for claim in claims:
            wait_until_assessed(nation.desk("beijing", "insurance"), claim)
        print(f"beijing, {at_once} at once: {at_once / (time.monotonic() - start):.1f} a second")


if __name__ == "__main__":
    main(*counts(2))
