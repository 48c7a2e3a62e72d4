"""Runs stages from one queue, as many at once as the machine has room for."""

import os
import re
import subprocess
import tempfile
import time
from collections import Counter
from dataclasses import dataclass, field

FAILURE = re.compile(r"✘(?! Suite)|Fatal error|^(FAIL|ERROR)")


@dataclass
class Stage:
    name: str
    command: list
    # How much it takes of each resource while it runs.
    takes: dict = field(default_factory=dict)
    # The stage that must pass first. It stands earlier in the queue.
    after: str | None = None


@dataclass
class Result:
    name: str
    passed: bool
    start: float
    seconds: float = 0
    cpu_seconds: float = 0
    output: str = ""

    def __str__(self):
        return (
            f"{'✔' if self.passed else '✘'} {self.name:22} {self.seconds:5.0f} s "
            f"{self.cpu_seconds:5.0f} s of CPU, from {self.start:4.0f} s"
        )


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
    def __init__(self, limits, seconds_spent=0):
        self.limits = limits
        self.began = time.monotonic() - seconds_spent
        self.results = {}
        self.running = {}

    def now(self):
        return time.monotonic() - self.began

    def run(self, stages):
        """Whether all stages so far have passed. A failure stops only the stages that need it."""
        waiting = list(stages)
        try:
            while waiting or self.running:
                for stage in list(waiting):
                    if stage.after in self.results and not self.results[stage.after].passed:
                        waiting.remove(stage)
                        output = f"✘ not run, because {stage.after} failed\n"
                        self.record(Result(stage.name, False, self.now(), output=output))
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
                self.finish_one()
            return False
        return all(result.passed for result in self.results.values())

    def start(self, stage):
        print(f"… {stage.name}", flush=True)
        log = tempfile.TemporaryFile()
        # Through `env`, a command may begin with variables, and a missing program fails its stage.
        command = ["env", *map(str, stage.command)]
        process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.running[process.pid] = stage, process, log, self.now()

    def finish_one(self):
        pid, status, usage = os.wait4(-1, 0)
        if pid not in self.running:  # An orphan, if this is the first process of a container.
            return
        stage, process, log, start = self.running.pop(pid)
        process.returncode = os.waitstatus_to_exitcode(status)
        with log:
            log.seek(0)
            output = log.read().decode(errors="replace")
        if status:
            output += f"✘ exit code {process.returncode}\n"
        cpu_seconds = usage.ru_utime + usage.ru_stime
        self.record(Result(stage.name, status == 0, start, self.now() - start, cpu_seconds, output))

    def record(self, result):
        self.results[result.name] = result
        print(f"{result.output}{result}", flush=True)

    def summary(self):
        """The failures, which a long output hides, and the table of times."""
        results = sorted(self.results.values(), key=lambda result: result.start)
        for result in results:
            if not result.passed:
                lines = list(filter(FAILURE.search, result.output.splitlines()))
                yield from (f"{result.name}: {line[:500]}" for line in lines[-20:])
        yield from map(str, results)
        cpu_seconds = sum(result.cpu_seconds for result in results)
        yield f"all stages: {self.now():.0f} s, {cpu_seconds:.0f} s of CPU"
