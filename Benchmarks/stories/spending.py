"""Counts the requests and the CPU time of flows: with one desk for each chain, or with all posts.

usage: Benchmarks/story BUILD spending [--posts]
"""

from arguments import choices
from costs import WITHOUT_POSTS, Cost, Meter
from nation import Nation, shipped


def show(work: str, cost: Cost) -> None:
    hub = cost.by_chain["national"]
    print(
        f"{work}: {cost.requests:.1f} requests, {hub:.1f} at the hub; {cost.cpu_ms:.1f} ms of CPU"
    )


if __name__ == "__main__":
    with Nation(shipped()) if choices("--posts") else Nation(desks=WITHOUT_POSTS) as nation:
        meter = Meter(nation)
        show("an idle heartbeat", meter.idle)
        print(f"its threads fell asleep {meter.idle.switches:.0f} times")
        show("a packet to the hub", meter.packets(5))
        show("an invoice in bulk", meter.invoices(range(1, 1001)))
        show("an invoice at two a second", meter.invoices(range(1101, 1131), pause=0.5))
        show("an application", meter.applications(24))
