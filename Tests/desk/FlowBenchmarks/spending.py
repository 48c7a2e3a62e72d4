"""Counts the requests and the CPU time of flows: with one desk for each chain, or with all posts.

Usage: YILIAN_PROGRAMS=FOLDER spending.py [--posts]
"""

import pathlib
import sys

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "DeskStories"), str(HERE.parents[2] / "clients/python")]

from costs import WITHOUT_POSTS, Cost, Meter  # noqa: E402
from nation import Nation, shipped  # noqa: E402


def show(work: str, cost: Cost) -> None:
    hub = cost.by_chain["national"]
    print(
        f"{work}: {cost.requests:.1f} requests, {hub:.1f} at the hub; {cost.cpu_ms:.1f} ms of CPU"
    )


if __name__ == "__main__":
    with Nation(shipped()) if "--posts" in sys.argv else Nation(desks=WITHOUT_POSTS) as nation:
        meter = Meter(nation)
        show("an idle heartbeat", meter.idle)
        show("a packet to the hub", meter.packets(5))
        show("an invoice in bulk", meter.invoices(range(1, 1001)))
        show("an invoice at two a second", meter.invoices(range(1101, 1131), pause=0.5))
        show("an application", meter.applications(24))
