"""Holds the manual to the programs and to the files that it names.

usage: main.py PROGRAMS [PAGE…]
"""

import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import command_line
import examples
import references

ROOT = Path(__file__).resolve().parents[3]
# Pages with a nation alternate with light ones. DeskStories runs the commands of desk.md, and
# Workbench/first_day.py those of the README.
PAGES = [
    "docs/guides/systems.md",
    "docs/guides/money.md",
    "docs/guides/cross-chain.md",
    "docs/guides/records.md",
    "docs/guides/flows.md",
    "docs/start.md",
    "docs/guides/governance.md",
    "docs/guides/identity.md",
    "docs/guides/hub.md",
    "docs/guides/audit.md",
    "docs/guides/formats.md",
    "docs/guides/tables.md",
    "docs/guides/connector.md",
    "docs/guides/fabric.md",
]
# A page often waits for blocks, so two can share the cores.
PAGES_AT_ONCE = 2


def passes(title, check):
    """Runs a check, which yields its faults, and prints the result."""
    start = time.monotonic()
    faults = list(check())
    result = f"{'✘' if faults else '✔'} {title} ({time.monotonic() - start:.0f} s)"
    print("\n".join([result, *faults]), flush=True)
    return not faults


def main(folder, *pages):
    programs = Path(folder).resolve()
    for name in ("yilian", "yilian-node", "yilian-router", "yilian-desk"):
        if not (programs / name).is_file():
            sys.exit(f"{folder} has no {name}: build it, or name the folder with the programs")
    checks = {
        f"the commands of {page} do what it shows": partial(
            examples.faults, ROOT, ROOT / page, programs
        )
        for page in pages or PAGES
    }
    if not pages:
        checks["the command line can be learnt"] = partial(command_line.faults, programs)
        checks["every link and named page exists"] = partial(references.broken, ROOT)
        checks["docs/README.md links every page"] = partial(references.unlisted, ROOT)
    with ThreadPoolExecutor(PAGES_AT_ONCE) as pool:
        results = list(pool.map(passes, checks, checks.values()))
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
