"""Runs stages from one queue, as many at once as the machine has room for."""

import os
import re
import subprocess
import time
from collections import Counter
from dataclasses import dataclass, field

import counting

SKIPPED = 77  # The exit code of a stage that lacks something, as in Automake.
FAILURE = re.compile(r"✘(?! Suite)|Fatal error|^(FAIL|ERROR)")
NOISE = re.compile(r"✔ (Test|Suite) |◇ (Test case|Suite) ")


@dataclass
class Stage:
    name: str
    command: list
    # How much it takes of each resource while it runs.
    takes: dict = field(default_factory=dict)
    # The stage that must pass first. It stands earlier in the queue.
    after: str | None = None
    # The beginnings of the paths of its tests and of its subject. A change there makes it due.
    watches: tuple = ()
    # Whether it writes to the terminal, and not to a log. Such a stage counts as no test.
    prepares: bool = False


@dataclass
class Result:
    name: str
    passed: bool
    start: float
    seconds: float = 0
    cpu_seconds: float = 0
    output: str = ""
    counts: Counter = field(default_factory=Counter)
    skipped: bool = False

    def __str__(self):
        if self.skipped:
            return f"- {self.name:22} skipped: {self.output.strip().removeprefix('SKIPPED: ')}"
        return (
            f"{'✔' if self.passed else '✘'} {self.name:22} {self.seconds:5.0f} s "
            f"{self.cpu_seconds:5.0f} s of CPU   {counting.text(self.counts) if self.counts else ''}"
        ).rstrip()


def admitted(ready, running, limits):
    """The stages that start now. None takes a resource for which an earlier stage waits.

    A stage waits for the first resource that it lacks. If it needs more than there is, it gets
    that resource to itself.
    """
    used = sum((Counter(stage.takes) for stage in running), Counter())
    awaited = set()
    for stage in ready:
        if awaited & stage.takes.keys():
            continue
        for name, amount in stage.takes.items():
            if used[name] and used[name] + amount > limits[name]:
                awaited.add(name)
                break
        else:
            used.update(stage.takes)
            yield stage


class Scheduler:
    def __init__(self, limits, logs):
        self.limits = limits
        self.logs = logs
        self.began = time.monotonic()
        self.results = {}
        self.running = {}

    def now(self):
        return time.monotonic() - self.began

    def run(self, stages):
        """Whether no stage has failed so far. A failure stops only the stages that need it."""
        waiting = list(stages)
        try:
            while waiting or self.running:
                for stage in list(waiting):
                    if stage.after in self.results and not self.results[stage.after].passed:
                        waiting.remove(stage)
                        self.skip(stage, f"{stage.after} did not pass")
                ready = [one for one in waiting if not one.after or one.after in self.results]
                running = [stage for stage, *_ in self.running.values()]
                for stage in admitted(ready, running, self.limits):
                    waiting.remove(stage)
                    self.start(stage)
                if waiting or self.running:
                    self.finish_one()
        except KeyboardInterrupt:
            # The terminal has interrupted the stages too. They clean up, and their output is shown.
            while self.running:
                self.finish_one(is_interrupted=True)
            for stage in waiting:
                self.skip(stage, "the run was interrupted")
            return False
        return all(result.passed or result.skipped for result in self.results.values())

    def start(self, stage):
        # Through `env`, a command may begin with variables, and a missing program fails its stage.
        command = ["env", *map(str, stage.command)]
        path = self.logs / f"{stage.name}.log"
        print(f"… {stage.name}", flush=True)
        with path.open("w") as file:
            log = None if stage.prepares else file
            process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.running[process.pid] = stage, process, path, self.now()

    def finish_one(self, is_interrupted=False):
        pid, status, usage = os.wait4(-1, 0)
        if pid not in self.running:  # An orphan, if this is the first process of a container.
            return
        stage, process, path, start = self.running.pop(pid)
        process.returncode = os.waitstatus_to_exitcode(status)
        output = path.read_text(errors="replace")
        if process.returncode == SKIPPED:
            return self.skip(stage, output)
        ended_well = status == 0 and not is_interrupted
        counts = Counter() if stage.prepares and ended_well else counting.tests(output, ended_well)
        if counts["failed"]:
            output += "✘ no test passed\n" if ended_well else f"✘ exit code {process.returncode}\n"
        times = start, self.now() - start, usage.ru_utime + usage.ru_stime
        self.record(Result(stage.name, not counts["failed"], *times, output, counts))

    def skip(self, stage, reason):
        counts = Counter(skipped=1)
        self.record(Result(stage.name, False, self.now(), 0, 0, reason, counts, skipped=True))

    def record(self, result):
        self.results[result.name] = result
        if result.counts["failed"]:
            print(*(line for line in result.output.splitlines() if not NOISE.match(line)), sep="\n")
        print(result, flush=True)

    def counts(self):
        return sum((result.counts for result in self.results.values()), Counter())

    def summary(self):
        """The failures, which a long output hides, and the table of times."""
        results = sorted(self.results.values(), key=lambda result: result.start)
        for result in results:
            if not result.passed:
                lines = list(filter(FAILURE.search, result.output.splitlines()))
                yield from (f"{result.name}: {line[:500]}" for line in lines[-20:])
        yield from map(str, results)
        cpu_seconds = sum(result.cpu_seconds for result in results)
        yield f"all stages: {self.now():.0f} s, {cpu_seconds:.0f} s of CPU; logs in {self.logs}"
