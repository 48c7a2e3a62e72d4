"""Four operators follow the manuals, each on a machine of its own, with nothing but the packages.

usage: operators.py PACKAGES ROOT MANUAL…
"""
import os
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import manual
from going_live import Nation
from machines import wait_for
from world import World


def follow(machine, commands):
    for command in commands:
        result = None

        def is_accepted():
            nonlocal result
            result = machine.run(command.text)
            return command.accepts(*result)

        try:
            if command.is_repeated:
                wait_for("what the manual shows", is_accepted)
            else:
                assert is_accepted(), "it is not as the manual shows"
        except AssertionError as failure:
            status, output = result or ("none", "")
            journal = machine.run("journalctl --sync; journalctl --output=cat --lines=30")[1]
            raise AssertionError(
                f"{command.place} on {machine.name}: {failure}\n$ {command.text}\n{output}"
                f"exit code {status}\n\n{journal}"
            ) from None
        if "YILIAN_VERBOSE" in os.environ:
            print(f"{machine.name}$ {command.text}\n{result[1]}".rstrip(), flush=True)


def perform(step, world, start):
    match step:
        case manual.Heading(title):
            print(f"{time.monotonic() - start:4.0f} s  {title}", flush=True)
        case manual.Event(name, arguments):
            getattr(world, name)(*arguments)
        case manual.Block(names, commands):
            machines = [world.machines[name] for name in names or world.NAMES]
            with ThreadPoolExecutor() as operators:
                list(operators.map(lambda machine: follow(machine, commands), machines))


def main(packages, root, *manuals):
    steps = manual.in_order([Path(file) for file in manuals])
    start = time.monotonic()
    with tempfile.TemporaryDirectory(prefix="yilian-operations-") as folder:
        kind = Nation if Path(manuals[0]).name == "install.md" else World
        world = kind(Path(folder), packages, root)
        try:
            world.boot()
            for step in steps:
                perform(step, world, start)
        except AssertionError as failure:
            sys.exit(f"✘ {failure}")
        finally:
            world.site.close()
    count = sum(len(step.commands) for step in steps if isinstance(step, manual.Block))
    print(f"{time.monotonic() - start:4.0f} s  all {count} commands did what the manuals show")


if __name__ == "__main__":
    main(*sys.argv[1:])
