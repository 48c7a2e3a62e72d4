"""Measures how soon and how fast invoices of the finance chain are attributed and compared in the
province, and the memory of the processes that carry them.

Usage: YILIAN_PROGRAMS=FOLDER collect.py [COUNT]
"""

import pathlib
import statistics
import sys
import time
from collections.abc import Callable

HERE = pathlib.Path(__file__).resolve().parent
sys.path[:0] = [str(HERE.parent / "DeskStories"), str(HERE.parents[2] / "clients/python")]

from applicants import person  # noqa: E402
from nation import Nation  # noqa: E402
from treatments import invoice, key, settlement  # noqa: E402

SINGLES = 11
INVOICES_OF_PERSON = 4
# Below the time that one command may take in a story.
FILES_AT_ONCE = 10_000


def payer(number: int) -> str:
    return person(number // INVOICES_OF_PERSON % 30_000)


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


def peak_mib(nation: Nation, home: str) -> int:
    (file,) = (nation.folder / home).glob("*.pid")
    status = pathlib.Path(f"/proc/{int(file.read_text())}/status").read_text()
    return int(status.split("VmHWM:")[1].split()[0]) // 1024


def measure(nation: Nation, count: int) -> None:
    finance, insurance = nation.desk("finance", "finance"), nation.desk("hainan", "insurance")

    def file(number: int) -> bytes:
        return invoice(number, payer(number), settlement=f"S{number}")

    def is_done(number: int) -> bool:
        trail = insurance.ask(f"/v1/invoice/{key(number)}/trail").body
        return {"attribute", "link"} <= {event["operation"] for event in trail.get("events", [])}

    def is_uploaded(number: int) -> bool:
        return "upload" in finance.done(f"/v1/invoice/{key(number)}")["value"]

    numbers = range(1, SINGLES + count + 1)
    for folder in write(nation.files / "s", numbers, lambda n: settlement(f"S{n}", payer(n))):
        nation.yilian("hainan", "settlement", "import", folder)
    delays = []
    for number in numbers[:SINGLES]:
        finance.done("/v1/invoice", file(number))
        start = time.monotonic()
        wait(lambda n=number: is_done(n), 0.05)
        delays.append(time.monotonic() - start)
        wait(lambda n=number: is_uploaded(n), 0.05)
    print(f"delay: median {statistics.median(delays):.2f} s, longest {max(delays):.2f} s")

    many = numbers[SINGLES:]
    invoices = write(nation.files / "i", many, file)
    start = time.monotonic()
    for folder in invoices:
        nation.yilian("finance", "invoice", "import", folder)
    print(f"imported in {time.monotonic() - start:.1f} s", flush=True)
    wait(lambda: is_done(many[-1]), 0.25)
    seconds = time.monotonic() - start
    print(f"rate: {count} invoices in {seconds:.1f} s, {count / seconds:.0f} a second")
    wait(lambda: is_uploaded(many[-1]), 0.25)
    seconds = time.monotonic() - start
    print(f"with their uploads to finance: {seconds:.1f} s, {count / seconds:.0f} a second")
    assert all(is_done(number) for number in many[:: max(1, count // 100)])
    assert not insurance.done("/v1/todos")["todos"]
    for home in nation.homes():
        if "finance" in home or "hainan" in home:
            print(f"peak memory of {home}: {peak_mib(nation, home)} MiB")


if __name__ == "__main__":
    with Nation(desks={"hainan": ["insurance"], "finance": ["finance"]}) as running:
        measure(running, int(sys.argv[1]) if len(sys.argv) > 1 else 10_000)
