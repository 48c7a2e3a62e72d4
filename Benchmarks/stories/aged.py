"""Runs a bureau's daily commands, pages and flows on a new nation and on an aged one.

usage: Benchmarks/story BUILD aged [--decisions COUNT] [--key-changes COUNT] [--records COUNT]

  --decisions     of each chain's governors, those about keys included (100)
  --key-changes   how often each chain replaces its validator's key and its index key (3)
  --records       unrelated invoices on Hainan's chain (1000000)
"""

import argparse
import sys
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import ageing
from costs import WITHOUT_POSTS, Cost, Meter
from daily import Day
from nation import Nation
from waiting import tries


def stop_followers(nation: Nation) -> None:
    for home in nation.homes():
        if "/node-" not in home:
            nation.kill(home)
            next((nation.folder / home).glob("*.pid")).unlink()


def wait_until_quiet(meter: Meter) -> None:
    """Desks and routers first read all that they have missed."""
    for _ in tries(3_600):
        if spent(meter, lambda: time.sleep(2)).cpu_ms < 400:
            return
    sys.exit("the desks and routers are still busy after an hour")


def spent(meter: Meter, work: Callable[[], object]) -> Cost:
    before = meter.sample()
    work()
    return meter.sample().less(before)


def measure(decisions: int, key_changes: int, records: int) -> Iterator[tuple[str, Cost]]:
    with Nation(ageing.manifest(), WITHOUT_POSTS) as nation:
        chains = [ageing.Chain(nation, chain["name"]) for chain in nation.manifest["chains"]]
        taken = [chain.replace_keys(key_changes) for chain in chains]
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda chain, count: chain.age(decisions - count), chains, taken))
        stop_followers(nation)
        hainan = ageing.Chain(nation, "hainan")
        hainan.fill(records)
        print(f"epoch {hainan.epoch}, {records} unrelated records", file=sys.stderr)
        day, meter = Day(hainan), Meter(nation)
        wait_until_quiet(meter)
        links = spent(meter, lambda: hainan.links("application/x-protobuf")).answer_bytes
        print(f"Each command also gets {links:,.0f} bytes of links, once.", file=sys.stderr)
        for commands in (day.commands(), day.month()):
            stop_followers(nation)
            for name, arguments in commands:
                cost = spent(meter, lambda: hainan.yilian(*arguments))
                cost.answer_bytes -= links
                yield f"`{name}`", cost
            nation.start()
            wait_until_quiet(meter)
            meter.rest(4)

        for name, load in day.pages():
            # The followers ask the node too, so the cheapest of five counts.
            cost = min((spent(meter, load) for _ in range(5)), key=lambda cost: cost.answer_bytes)
            cost.answer_bytes += len(load())
            yield f"page: {name}", cost

        meter = Meter(nation)
        yield "an idle heartbeat", meter.idle
        packet = meter.packets(5, ("hainan",))
        # A command sends it.
        packet.answer_bytes -= links
        yield "a packet to the hub", packet
        yield "an invoice in bulk", meter.invoices(range(1, 501))
        yield "an invoice at two a second", meter.invoices(range(601, 621), pause=0.5)
        yield "an application", meter.applications(16)


def cells(new: float, aged: float) -> str:
    return f"{new:,.0f}; {aged:,.0f} | " + (f"{aged / new:.2f}" if new > 0 else "")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--decisions", type=int, default=100)
    parser.add_argument("--key-changes", type=int, default=3)
    parser.add_argument("--records", type=int, default=1_000_000)
    options = vars(parser.parse_args())
    for name, count in options.items():
        if count < 0:
            parser.error(f"--{name.replace('_', '-')} is {count}: give 0 or more")
    costs = dict(measure(0, 0, 0))
    print("| operation | requests: new; aged | ratio | bytes | ratio | ms of CPU | ratio |")
    print("|---|--:|--:|--:|--:|--:|--:|")
    for name, aged in measure(**options):
        figures = (
            cells(getattr(costs[name], figure), getattr(aged, figure))
            for figure in ("requests", "answer_bytes", "cpu_ms")
        )
        print(f"| {name} | {' | '.join(figures)} |", flush=True)


if __name__ == "__main__":
    main()
