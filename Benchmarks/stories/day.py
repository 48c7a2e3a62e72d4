"""Times `channel compare` while the day's packets on one channel grow, and for an empty day.

usage: Benchmarks/story BUILD day [PACKETS…]      default: 10000 100000
"""

import statistics
import time
from datetime import date, datetime, timedelta, timezone

from arguments import counts
from nation import Nation, shipped

CHANNEL = "beijing-national"
CHINA = timezone(timedelta(hours=8))


def send(nation: Nation, packets: int) -> None:
    """Half of the packets go each way."""
    other = ("--other", nation.folder / "national", "--as", "insurance")
    load = ("--singles", "1", "--content", "0", "--packets", str(packets // 2))
    nation.yilian("beijing", "packet", "bench", CHANNEL, *other, *load)


def seconds(nation: Nation, day: date) -> float:
    """The median of three comparisons."""
    times = []
    for _ in range(3):
        start = time.monotonic()
        nation.yilian("beijing", "channel", "compare", CHANNEL, "--day", str(day), "--as", "router")
        times.append(time.monotonic() - start)
    return statistics.median(times)


def measure(totals: list[int]) -> None:
    today = datetime.now(CHINA).date()
    tomorrow = today + timedelta(days=1)
    sent = 0
    with Nation(shipped()) as nation:
        for total in totals:
            send(nation, total - sent)
            sent = total
            full = seconds(nation, today)
            empty = seconds(nation, tomorrow)
            print(f"{total} packets: {full:.2f} s for their day, {empty:.2f} s for the next")


if __name__ == "__main__":
    measure(counts() or [10_000, 100_000])
