"""Builds, runs the stages that scripts/test was asked for, and prints their times."""

import argparse
import os
import sys
import tempfile
from fnmatch import fnmatchcase
from pathlib import Path

import stages
from scheduler import Scheduler

sys.path.append(str(Path(__file__).resolve().parents[1] / "Released"))
import harness  # noqa: E402

EDIT_BUILD = harness.ROOT / ".build/debug"
CI_BUILD = harness.ROOT / ".build-ci/debug"


def chosen(queue, patterns):
    """The stages whose names match, and those that they need."""
    names = set()
    for stage in reversed(queue):
        if stage.name in names or any(fnmatchcase(stage.name, one) for one in patterns):
            names |= {stage.name, stage.after}
    return [stage for stage in queue if stage.name in names]


def run(scheduler, patterns, built, packages):
    """`built` is a folder of programs to test in the place of CI's build."""
    preparation = stages.preparation()
    if set(patterns) <= {stage.name for stage in preparation}:
        return scheduler.run(chosen(preparation, patterns))
    if not scheduler.run(chosen(preparation, [*patterns, "tools", *([] if built else ["build"])])):
        return False
    programs = Path(built or CI_BUILD).resolve()
    if not (programs / "yilian").is_file():
        sys.exit(f"{programs} has no yilian: name a folder of programs in YILIAN_PROGRAMS")
    os.environ["YILIAN_PROGRAMS"] = str(programs)
    kind = "ci" if programs == CI_BUILD.resolve() else os.environ.get("YILIAN_BUILD_KIND", "debug")
    tests = stages.tests(programs, kind, harness.newest_rules(), packages)
    for pattern in patterns:
        if not chosen(preparation + tests, [pattern]):
            names = ", ".join(stage.name for stage in preparation + tests)
            sys.exit(f"there is no stage '{pattern}': use {names}")
    return scheduler.run(chosen(tests, patterns))


def main():
    parser = argparse.ArgumentParser(prog="scripts/test", description=__doc__)
    choice = parser.add_mutually_exclusive_group()
    choice.add_argument("--fast", action="store_true")
    choice.add_argument("--stage", nargs="+", action="extend", metavar="NAME")
    parser.add_argument("--setup-seconds", type=int, default=0, help=argparse.SUPPRESS)
    options = parser.parse_args()
    slots = os.environ.get("YILIAN_TEST_SLOTS") or str(stages.LIMITS["slots"])
    if not slots.isdecimal():
        parser.error(f"YILIAN_TEST_SLOTS is '{slots}': give a number")
    scheduler = Scheduler(stages.LIMITS | {"slots": int(slots)}, options.setup_seconds)
    if options.fast:
        passed = scheduler.run(stages.fast(EDIT_BUILD))
    else:
        built = options.stage and os.environ.get("YILIAN_PROGRAMS")
        with tempfile.TemporaryDirectory() as folder:
            passed = run(scheduler, options.stage or ["*"], built, Path(folder, "packages"))
    print("", *scheduler.summary(), sep="\n")
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
