"""Measures one job: its CPU time, its peak of memory and its round trips."""

import contextlib
import dataclasses
import os
import pathlib
import resource
import subprocess
import tempfile
from collections.abc import Callable, Iterator

from line import DELAY_SECONDS, Line


@dataclasses.dataclass
class Reading:
    cpu_seconds: float
    peak_mib: int
    trips: int

    @property
    def seconds(self) -> float:
        """An estimate of a user's wait at a distance."""
        return self.cpu_seconds + self.trips * DELAY_SECONDS


def family(pid: int) -> Iterator[pathlib.Path]:
    """A process and all below it."""
    process = pathlib.Path(f"/proc/{pid}")
    yield process
    for file in process.glob("task/*/children"):
        with contextlib.suppress(OSError):
            for child in file.read_text().split():
                yield from family(int(child))


def cpu_seconds(processes: list[pathlib.Path]) -> float:
    """With that of the commands which have ended."""
    ticks = 0
    for process in processes:
        with contextlib.suppress(OSError):
            ticks += sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:15]))
    commands = resource.getrusage(resource.RUSAGE_CHILDREN)
    return ticks / os.sysconf("SC_CLK_TCK") + commands.ru_utime + commands.ru_stime


def peak_kib(process: pathlib.Path) -> int:
    try:
        return int((process / "status").read_text().split("VmHWM:")[1].split()[0])
    except (OSError, IndexError):
        return 0


class Gauge:
    def __init__(self, folder: pathlib.Path, lines: list[Line]) -> None:
        self.folder = folder
        self.lines = lines

    def processes(self, client: int | None) -> list[pathlib.Path]:
        pids = [int(file.read_text()) for file in self.folder.rglob("*.pid")]
        servers = {pathlib.Path(f"/proc/{pid}") for pid in pids}
        return list(servers.union(family(client) if client else []))

    def job(self, work: Callable[[], object], client: int | None) -> Reading:
        """The CPU is that of all programs. The peak is that of the client's largest process."""
        for process in family(client) if client else []:
            with contextlib.suppress(OSError):
                (process / "clear_refs").write_text("5")
        for line in self.lines:
            line.trips = 0
            line.delay = DELAY_SECONDS
        before = cpu_seconds(self.processes(client))
        work()
        spent = cpu_seconds(self.processes(client)) - before
        for line in self.lines:
            line.delay = 0
        peak = max(map(peak_kib, family(client))) if client else 0
        return Reading(spent, peak // 1024, sum(line.trips for line in self.lines))

    def command(self, words: list[str]) -> Reading:
        peaks = []

        def run() -> None:
            with tempfile.TemporaryFile("w+") as output:
                process = subprocess.Popen(words, stdout=output, stderr=output)
                _, status, usage = os.wait4(process.pid, 0)
                process.returncode = os.waitstatus_to_exitcode(status)
                output.seek(0)
                assert process.returncode == 0, f"{words}: {output.read()[-2_000:]}"
            peaks.append(usage.ru_maxrss // 1024)

        return dataclasses.replace(self.job(run, None), peak_mib=peaks[0])
