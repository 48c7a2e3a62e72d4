"""Builds, runs the stages that scripts/test was asked for, and prints their times and counts."""

import argparse
import os
import re
import subprocess
import sys
import textwrap
from fnmatch import fnmatchcase
from pathlib import Path

import counting
import rotation
import stages
from scheduler import Scheduler

EDIT_BUILD = Path(".build/debug")
QUICK_BUILD = Path(".build-quick/debug")
LOGS = Path(".build/logs")


def refuse(reason):
    print(f"scripts/test: {reason}", file=sys.stderr)
    sys.exit(2)


def read_options():
    parser = argparse.ArgumentParser(prog="scripts/test", allow_abbrev=False)
    choice = parser.add_mutually_exclusive_group()
    for flag in "--ci", "--all", "--fast", "--plan", "--advance":
        choice.add_argument(flag, action="store_true")
    choice.add_argument("--stage", nargs="+", action="extend", metavar="NAME")
    parser.add_argument("--record", action="store_true")
    options = parser.parse_args()
    if options.record and not (options.ci or options.all or options.stage):
        refuse("--record is for slow stages: give it with --ci, --all or --stage")
    slots = os.environ.get("YILIAN_TEST_SLOTS") or str(stages.LIMITS["slots"])
    if not slots.isdecimal():
        refuse(f"YILIAN_TEST_SLOTS is '{slots}': give a number")
    if not re.fullmatch(r"\d+(-\d+)?", seeds := os.environ.get("YILIAN_SEEDS", "1")):
        refuse(f"YILIAN_SEEDS is '{seeds}': give a number, or a range such as 1-20")
    if not Path(".git").exists():
        refuse("this folder is no git checkout: run the tests in a clone")
    options.limits = stages.LIMITS | {"slots": int(slots)}
    options.built = options.stage and os.environ.get("YILIAN_PROGRAMS")
    if options.built and not Path(options.built, "yilian").is_file():
        refuse(f"{options.built} has no yilian: name a folder of programs in YILIAN_PROGRAMS")
    return options


def names(some):
    return [stage.name for stage in some]


def chosen(queue, patterns):
    """The stages whose names match, and those that they need."""
    wanted = set()
    for pattern in patterns:
        former = (new for old, new in stages.FORMER_NAMES.items() if fnmatchcase(old, pattern))
        found = [stage for stage in queue if fnmatchcase(stage.name, pattern)]
        if not (found := found or chosen(queue, sum(former, []))):
            refuse(f"there is no stage '{pattern}': use {', '.join(names(queue))}")
        wanted |= {*names(found), *(stage.after for stage in found)}
    return [stage for stage in queue if stage.name in wanted]


def listed(title, words):
    if words:
        text = f"{title}: {', '.join(words)}"
        print(textwrap.fill(text, 100, subsequent_indent="  ", break_on_hyphens=False))


def show_plan(tiers, turns, digests):
    due, changed = turns.choice(digests), turns.changed(digests)
    listed("Default", names(stages.source_checks() + tiers.default()))
    print(f"Slow, in round {turns.round}:")
    for name in digests:
        state = "changed; waits for a later round" if name in changed else ""
        state = f"due in CI: {due[name]}" if name in due else state
        row = turns.row(name)
        cost = f"{row.seconds:5} s of CPU" if row.round else "never recorded"
        print(f"  {name:22} {cost}   {state}".rstrip())
    listed("Only with --all", names(tiers.release()))


def advance(turns, digests):
    if rotation.git("status", "--porcelain"):
        refuse("the checkout has changes: advance on the commit that has passed CI")
    due = turns.choice(digests)
    unknown = {name: turns.row(name).digest for name in stages.MAY_BE_SKIPPED}
    turns.advance(due, digests | unknown)
    turns.write(digests)
    listed("Noted as passed", [name for name in due if name not in unknown])
    print(f"Round {turns.round} begins: commit {rotation.TABLE}.")


def run(scheduler, wanted, turns, is_built):
    """The source checks run beside the build, and all other stages after it."""
    build, tools = stages.preparation()
    first = [stage for stage in wanted if stage in [build, tools, *stages.source_checks()]]
    tests = [stage for stage in wanted if stage not in first]
    if tests:
        needed = [tools] if is_built else [build, tools]
        first = [stage for stage in needed if stage not in first] + first
    if scheduler.run(first):
        seconds = {name: row.seconds for name, row in turns.rows.items()}
        return scheduler.run(stages.in_order(tests, seconds))
    for stage in tests:
        scheduler.skip(stage, "the build or a check of the source did not pass")
    return False


def record(results, turns, digests, ends_round):
    passed = [name for name in digests if name in results and results[name].passed]
    for name in passed:
        turns.stamp(name, digests[name], round(results[name].cpu_seconds))
    if ends_round:
        turns.advance(passed, digests)
    turns.write(digests)


def main():
    options = read_options()
    programs = Path(options.built or (EDIT_BUILD if options.fast else QUICK_BUILD)).absolute()
    turns = rotation.Rotation.read()
    kind = os.environ.get("YILIAN_BUILD_KIND", "debug") if options.built else "ci"
    tiers = stages.Tiers(programs, kind, turns.seeds)
    default, slow = stages.source_checks() + tiers.default(), tiers.slow()
    digests = rotation.digests(slow, rotation.file_hashes(), stages.UNWATCHED)
    if options.plan:
        return show_plan(tiers, turns, digests)
    if options.advance:
        return advance(turns, digests)

    patterns = options.stage or (["*"] if options.all else names(default))
    if options.ci:
        if not options.record and (age := rotation.commits_in_round()) > rotation.COMMITS_PER_ROUND:
            refuse(f"round {turns.round} is {age} commits old: end it with --ci --record")
        show_plan(tiers, turns, digests)
        patterns += turns.choice(digests)
    wanted = chosen(stages.preparation() + default + slow + tiers.release(), patterns)

    scheduler = Scheduler(options.limits, LOGS)
    sys.stdout.flush()
    if subprocess.run(["scripts/setup", "--tests"]).returncode:
        return 1
    LOGS.mkdir(parents=True, exist_ok=True)
    os.environ["YILIAN_PROGRAMS"] = str(programs)
    if options.fast:
        passed = scheduler.run(tiers.fast())
    else:
        passed = run(scheduler, wanted, turns, options.built)
    if options.record:
        record(scheduler.results, rotation.Rotation.read(), digests, options.ci and passed)
    print("", *scheduler.summary(), sep="\n")
    if not options.stage:
        left = [n for n in names(default + slow + tiers.release()) if n not in scheduler.results]
        listed("Left out (run one with --stage NAME, or everything with --all)", left)
    print(counting.text(scheduler.counts()))
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(main())
