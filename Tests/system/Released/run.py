"""Checks programs against the releases. The last line counts the checks.

Each part runs in an empty folder and in a network namespace of its own, because the stored
networks have fixed ports.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
import threading
import time
import traceback
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from pathlib import Path

import data_format
import frozen
import harness
import interface
import moved
import older_data
import self_test
import stored_chains
import stored_desks
import stored_nation
import stored_nation_3
import stored_nation_4
import successors
import upgraded_chains
import version

# The slowest come first, so that the others run beside them.
PARTS = {
    "nation": stored_nation.check,
    "nation-4": stored_nation_4.check,
    "nation-3": stored_nation_3.check,
    "opened-nation": stored_nation.check_opened,
    "opened-nation-3": stored_nation_3.check_opened,
    "opened-nation-4": stored_nation_4.check_opened,
    "upgraded-province": upgraded_chains.province,
    "province": stored_chains.province,
    "chains": stored_chains.chains,
    "upgraded-chains": upgraded_chains.chains,
    "legacy-province": successors.province,
    "legacy-chains": successors.chains,
    "older-data": older_data.check,
    "copied": moved.copied,
    "succeeded": moved.succeeded,
    "desks": stored_desks.check,
    "intl": stored_chains.intl,
    "interface": interface.check,
    "files": stored_chains.files,
    "format": data_format.check,
    "version": version.check,
    "frozen": frozen.check,
    "self-test": self_test.check,
}
PARTS_AT_ONCE = 3
SECONDS_PER_PART = 900
SECONDS_PER_NATION = 1800
# A nation has 20 processes, and needs a core.
NATIONS = ["nation", "nation-3", "nation-4"]
free_cores = threading.Semaphore(len(os.sched_getaffinity(0)))


def arguments_of(name, options):
    return {"days": options.days} if options.days and "nation" in name else {}


def run_here(name, options):
    try:
        PARTS[name](**arguments_of(name, options))
    except RuntimeError as error:
        harness.expect("the part runs to its end", False, error)
    except Exception:
        harness.expect("the part runs to its end", False, traceback.format_exc(-2))
    return len(harness.passed), len(harness.failed)


def run_in_turn(name, options):
    with free_cores if name in NATIONS else nullcontext():
        return run_isolated(name, options)


def run_isolated(name, options):
    began = time.monotonic()
    folder = tempfile.mkdtemp(prefix=f"yilian-released-{name}.")
    seconds = SECONDS_PER_NATION if name in NATIONS else SECONDS_PER_PART
    command = [
        *("timeout", "--foreground", "--signal=KILL", str(seconds)),
        Path(__file__).with_name("isolated"),
        *(sys.executable, "-B", __file__, options.programs.resolve(), name, "--here"),
        *(f"--{key}={value}" for key, value in arguments_of(name, options).items()),
    ]
    done = subprocess.run(
        command,
        cwd=folder,
        env=os.environ | {"TMPDIR": folder},
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    lines = done.stdout.splitlines()
    counts = re.fullmatch(r"(\d+) passed, (\d+) failed", lines[-1] if lines else "")
    if counts:
        lines.pop()
        passed, failed = map(int, counts.groups())
    else:
        lines.append(f"✘ ended with exit code {done.returncode} and no result")
        passed, failed = 0, 1
    lines.append(f"{passed + failed} checks in {time.monotonic() - began:.0f} s")
    if options.keep:
        lines.append(f"kept {folder}")
    else:
        shutil.rmtree(folder)
    print("\n".join(f"{name}: {line}" for line in lines), flush=True)
    return passed, failed


def main():
    parser = argparse.ArgumentParser(prog="scripts/test-released", description=__doc__)
    parser.add_argument("programs", type=Path, help="the folder with the four programs")
    parser.add_argument("parts", nargs="*", help=f"of {', '.join(PARTS)} (default: all)")
    parser.add_argument("--keep", action="store_true", help="keep each part's folder and logs")
    parser.add_argument("--skip", nargs="+", default=[], metavar="PART", help="leave these out")
    parser.add_argument("--days", type=int, help="put a stored nation's clock so far ahead")
    parser.add_argument("--here", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_intermixed_args()
    programs = options.programs.resolve()
    for name in options.parts + options.skip:
        if name not in PARTS:
            parser.error(f"there is no part '{name}': use {', '.join(PARTS)}")
    for name in harness.PROGRAMS:
        if not (programs / name).is_file():
            parser.error(f"{programs} has no {name}: run scripts/build-quick, or name its folder")

    parts = [name for name in options.parts or PARTS if name not in options.skip]
    if not parts:
        parser.error("--skip leaves no part to run")

    if options.here:
        harness.use_programs(programs)
        results = [run_here(name, options) for name in options.parts]
    else:
        with ThreadPoolExecutor(PARTS_AT_ONCE) as pool:
            results = list(pool.map(lambda name: run_in_turn(name, options), parts))
    passed, failed = map(sum, zip(*results))
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
