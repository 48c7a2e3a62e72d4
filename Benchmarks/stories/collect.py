"""Measures how soon and how fast invoices of the finance chain are attributed and compared in the
province, and the CPU time and memory of the processes that carry them.

usage: Benchmarks/story BUILD collect [COUNT]      default: 10000
"""

import os
import pathlib
import statistics
import time
from collections.abc import Callable

import visits
from arguments import counts
from costs import Meter
from nation import Nation
from treatments import key

SINGLES = 11
# Below the time that one command may take in a story.
FILES_AT_ONCE = 10_000


def wait(condition: Callable[[], bool], pause: float) -> None:
    end = time.monotonic() + 3_600
    while not condition():
        assert time.monotonic() < end, "the flows did not finish within an hour"
        time.sleep(pause)


def write(
    root: pathlib.Path, numbers: range, content: Callable[[int], bytes]
) -> list[pathlib.Path]:
    folders = []
    for start in range(0, len(numbers), FILES_AT_ONCE):
        folders.append(root / str(start))
        folders[-1].mkdir(parents=True)
        for number in numbers[start : start + FILES_AT_ONCE]:
            (folders[-1] / f"{number:010}.txt").write_bytes(content(number))
    return folders


def process(nation: Nation, home: str, fact: str) -> str:
    (file,) = (nation.folder / home).glob("*.pid")
    return pathlib.Path(f"/proc/{int(file.read_text())}/{fact}").read_text()


def peak_mib(nation: Nation, home: str) -> int:
    return int(process(nation, home, "status").split("VmHWM:")[1].split()[0]) // 1024


def cpu_ms(nation: Nation, home: str) -> float:
    user, system = process(nation, home, "stat").rpartition(")")[2].split()[11:13]
    return 1000 * (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def work(meter: Meter, homes: list[str]) -> dict[str, float]:
    """What has been spent so far."""
    return {
        "requests": meter.sample().requests,
        "log entries": sum(map(meter.log_size, meter.chains)),
    } | {f"ms of CPU at {home}": cpu_ms(meter.nation, home) for home in homes}


def measure(nation: Nation, count: int) -> None:
    finance, insurance = nation.desk("finance", "finance"), nation.desk("hainan", "insurance")

    def is_done(number: int) -> bool:
        trail = insurance.ask(f"/v1/invoice/{key(number)}/trail").body
        return {"attribute", "link"} <= {event["operation"] for event in trail.get("events", [])}

    def is_uploaded(number: int) -> bool:
        return "upload" in finance.done(f"/v1/invoice/{key(number)}")["value"]

    numbers = range(1, SINGLES + count + 1)
    for folder in write(nation.files / "s", numbers, visits.settlement):
        nation.yilian("hainan", "settlement", "import", folder)
    delays = []
    for number in numbers[:SINGLES]:
        finance.done("/v1/invoice", visits.invoice(number))
        start = time.monotonic()
        wait(lambda: is_done(number), 0.05)
        delays.append(time.monotonic() - start)
        wait(lambda: is_uploaded(number), 0.05)
    median = statistics.median(delays)
    print(f"delay: median {median:.2f} s, longest {max(delays):.2f} s", flush=True)

    many = numbers[SINGLES:]
    invoices = write(nation.files / "i", many, visits.invoice)
    homes = [home for home in nation.homes() if "finance" in home or "hainan" in home]
    meter = Meter(nation)
    before = work(meter, homes)
    start = time.monotonic()
    for folder in invoices:
        nation.yilian("finance", "invoice", "import", folder)
    print(f"imported in {time.monotonic() - start:.1f} s", flush=True)
    for done in range(FILES_AT_ONCE, count, FILES_AT_ONCE):
        wait(lambda: is_done(many[done]), 0.25)
        print(f"{done} after {time.monotonic() - start:.0f} s", flush=True)
    # An import sends several batches at once, so the last invoice need not finish last.
    sample = many[:: -max(1, count // 100)]
    for number in sample:
        wait(lambda: is_done(number), 0.25)
    seconds = time.monotonic() - start
    print(f"rate: {count} invoices in {seconds:.1f} s, {count / seconds:.0f} a second")
    for number in sample:
        wait(lambda: is_uploaded(number), 0.25)
    seconds = time.monotonic() - start
    print(f"with their uploads to finance: {seconds:.1f} s, {count / seconds:.0f} a second")
    each = {name: (spent - before[name]) / count for name, spent in work(meter, homes).items()}
    each["ms of CPU in all"] = sum(value for name, value in each.items() if "CPU" in name)
    for name, value in each.items():
        print(f"for each invoice: {value:.2f} {name}")
    assert not insurance.done("/v1/todos")["todos"]
    for home in homes:
        print(f"peak memory of {home}: {peak_mib(nation, home)} MiB")


if __name__ == "__main__":
    (invoices,) = counts(1) or [10_000]
    with Nation(visits.manifest(), visits.DESKS) as running:
        measure(running, invoices)
