"""Types the commands of a page into one shell, and compares what they print.

Blocks of kind `console` are run, and others are not. Their form is that of
Tests/system/Operations/manual.py, without the line that names machines.
"""

import os
import tempfile
from pathlib import Path

import manual
from shell import Shell
from waiting import tries

REPEAT_SECONDS = 60
# The folders of the checkout that pages read.
INPUTS = ["Tests", "genesis", "network"]


def commands(page):
    lines = enumerate(page.read_text("utf-8").splitlines(), 1)
    for _, line in lines:
        if line == "```console":
            yield from manual.commands(page, lines)


def fault(shell, command):
    """Says how a command differs from the page, if it does."""
    for _ in tries(REPEAT_SECONDS if command.is_repeated else 0):
        status, output = shell.run(command.text)
        if status is not None and command.accepts(status, output):
            if "YILIAN_VERBOSE" in os.environ:
                print(f"$ {command.text}\n{output}".rstrip(), flush=True)
            return None
        if status is None:
            break
    end = "it did not return" if status is None else f"exit code {status}"
    shown = "".join(f"\nexpected: {line}" for line in command.shown)
    return f"{command.place}: $ {command.text}\n{output}{end}{shown}"


def faults(root, page, programs):
    """Yields the first fault of a page: later commands depend on earlier ones."""
    found = list(commands(page))
    if not found:
        yield f"{page.name} has no block of kind `console`"
    with tempfile.TemporaryDirectory(prefix="yilian-manual-") as folder:
        for name in INPUTS:
            Path(folder, name).symlink_to(root / name)
        with Shell(folder, programs) as shell:
            for command in found:
                if difference := fault(shell, command):
                    yield difference
                    return
