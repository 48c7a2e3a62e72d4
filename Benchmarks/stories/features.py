"""Measures each feature through each interface, at a usual size and at ten times that.

usage: Benchmarks/story BUILD features [PERSONS]      the usual size; default: 100

The day has a claim and an invoice for each person, and ten settlements for each four. Every
request is delayed by 30 ms. The rows with the longest wait at the larger size come first.
"""

import functools
import json
import pathlib
import sys
from collections.abc import Iterable, Iterator

import ageing
import interfaces
from aged import stop_followers, wait_until_quiet
from arguments import counts
from costs import WITHOUT_POSTS, Meter
from daily import Command, Day
from gauge import Gauge, Reading
from line import Line
from nation import Nation
from world import PROGRAMS, Desk

Row = tuple[tuple[str, str], Reading]


def change(file: pathlib.Path, **fields: object) -> None:
    file.write_text(json.dumps(json.loads(file.read_text()) | fields))


def port(file: pathlib.Path, name: str) -> int:
    return int(json.loads(file.read_text())[name])


class Bureau:
    """Hainan, with a line in front of its node and of each desk."""

    def __init__(self, nation: Nation, persons: int) -> None:
        self.nation = nation
        self.meter = Meter(nation)
        self.day = Day(ageing.Chain(nation, "hainan"), persons)
        self.desk = nation.desk("hainan", "insurance")
        self.issuer = nation.desk("hainan", ageing.FILLER)
        node = self.day.chain.home / "node.json"
        lines = [Line(port(node, "apiPort"))]
        # The node has read this file, and commands find it there.
        change(node, apiPort=lines[0].port)
        for desk in (self.desk, self.issuer):
            change(desk.home / "desk.json", nodes=[lines[0].url])
            lines.append(Line(port(desk.home / "desk.json", "port")))
            desk.url = lines[-1].url
        self.gauge = Gauge(nation.folder, lines)

    def commands(self, commands: Iterable[Command]) -> Iterator[Row]:
        """Desks and routers are stopped meanwhile, so that their work does not count."""
        stop_followers(self.nation)
        for name, arguments in commands:
            words = [str(PROGRAMS / "yilian"), *arguments, "--dir", f"{self.nation.folder}/hainan"]
            yield (f"`{name}`", "command"), self.gauge.command(words)
        self.nation.start()
        wait_until_quiet(self.meter)
        self.meter.rest(4)

    def jobs(self, interface: str, jobs: Iterable[interfaces.Job], client: int) -> Iterator[Row]:
        for name, work in jobs:
            self.meter.rest(0.5)
            yield (name, interface), self.gauge.job(work, client)

    def rows(self) -> Iterator[Row]:
        day = self.day
        yield from self.commands(day.commands())
        yield from self.commands(day.month())
        yield from self.commands(interfaces.commands(day))
        requests = interfaces.requests(day, self.desk, self.issuer)
        yield from self.jobs("REST", requests, pid(self.desk))
        with interfaces.started(interfaces.browser(self.desk)) as browser:
            browser.call("/help")
            pages = interfaces.WORKBENCH.items()
            loads = ((name, functools.partial(browser.call, path)) for name, path in pages)
            yield from self.jobs("page", loads, browser.process.pid)
        genesis = self.nation.folder / "hainan/genesis.json"
        for language, words in interfaces.libraries(day.files / "classes").items():
            with interfaces.started([*words, genesis]) as client:
                calls = interfaces.calls(day, client, self.desk, self.issuer)
                yield from self.jobs(language, calls, client.process.pid)


def pid(desk: Desk) -> int:
    return int((desk.home / "desk.pid").read_text())


def measure(persons: int) -> dict[tuple[str, str], Reading]:
    desks = WITHOUT_POSTS | {"hainan": ["insurance", ageing.FILLER]}
    readings = {}
    with Nation(ageing.manifest(), desks) as nation:
        for (name, interface), reading in Bureau(nation, persons).rows():
            print(f"{persons} persons, {interface}, {name}: {reading}", file=sys.stderr)
            readings[name, interface] = reading
    return readings


def main(persons: int = 100) -> None:
    usual = measure(persons)
    large = measure(10 * persons)
    print("| job | interface | s of CPU: usual; ten times | peak MiB | round trips | wait, s |")
    print("|---|---|--:|--:|--:|--:|")
    for job in sorted(large, key=lambda job: large[job].seconds, reverse=True):
        pair = usual[job], large[job]
        cells = (
            "; ".join(format(getattr(reading, figure), form) for reading in pair)
            for figure, form in (
                ("cpu_seconds", ".2f"),
                ("peak_mib", "d"),
                ("trips", "d"),
                ("seconds", ".1f"),
            )
        )
        print(f"| {' | '.join([*job, *cells])} |")


if __name__ == "__main__":
    main(*counts(1))
