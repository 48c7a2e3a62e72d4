"""Holds the manual to the programs and to the files that it names.

usage: main.py PROGRAMS [PAGE | help | links]…
"""

import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

import command_line
import examples
import pages
import references
import translations

ROOT = Path(__file__).resolve().parents[3]
# A page often waits for blocks, so two can share the cores.
PAGES_AT_ONCE = 2


def passes(title, check):
    """Runs a check, which yields its faults, and prints the result."""
    start = time.monotonic()
    faults = list(check())
    result = f"{'✘' if faults else '✔'} {title} ({time.monotonic() - start:.0f} s)"
    print("\n".join([result, *faults]), flush=True)
    return not faults


def checks_of(name, programs):
    if name == "help":
        return {
            "the command line can be learnt": partial(command_line.faults, programs),
            "docs/reference is up to date": partial(references.outdated, ROOT, programs),
        }
    if name == "links":
        return {
            "every link and named page exists": partial(references.broken, ROOT),
            "docs/README.md links every page": partial(references.unlisted, ROOT),
            "Chinese pages have tested commands": partial(translations.untested_commands, ROOT),
        }
    if not (ROOT / name).is_file():
        sys.exit(f"there is no page '{name}': give its path in the checkout, 'help' or 'links'")
    faults = partial(examples.faults, ROOT, ROOT / name, programs)
    return {f"the commands of {name} do what it shows": faults}


def main(folder, *names):
    programs = Path(folder).resolve()
    for name in ("yilian", "yilian-node", "yilian-router", "yilian-desk"):
        if not (programs / name).is_file():
            sys.exit(f"{folder} has no {name}: build it, or name the folder with the programs")
    checks = {}
    for name in names or [*pages.for_one_shell(ROOT), "help", "links"]:
        checks |= checks_of(name, programs)
    with ThreadPoolExecutor(PAGES_AT_ONCE) as pool:
        results = list(pool.map(passes, checks, checks.values()))
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
