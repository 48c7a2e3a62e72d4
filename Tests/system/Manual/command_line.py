"""Walks the commands of `yilian` as somebody does who learns them."""

import json
import os
import re
import shlex
import subprocess

DAILY = ["invoice", "settlement", "application", "claim", "fund", "month", "verify"]
# A command whose line is right finds no chain here.
NOWHERE = "/nonexistent"


def run(programs, *words, language="en", **variables):
    done = subprocess.run(
        [programs / "yilian", *words],
        capture_output=True,
        text=True,
        timeout=600,
        env=os.environ | {"YILIAN_LANG": language} | variables,
    )
    return done.returncode, done.stdout + done.stderr


def help_faults(programs, tree):
    for language in ("en", "zh"):
        lines = run(programs, "--help", language=language)[1].splitlines()
        if len(lines) > 24:
            yield f"the help in {language} has {len(lines)} lines"
        words = " ".join(lines).split()
        for command in tree["subcommands"]:
            if command["commandName"] not in [*words, "help", "connecting"]:
                yield f"the help in {language} lacks {command['commandName']}"
        if "--genesis <genesis>" not in run(programs, "help", "connecting", language=language)[1]:
            yield "'help connecting' lacks the options"
    if "annul-review" not in run(programs, "claim", "--help")[1]:
        yield "the help of 'claim' lacks its steps"


def example_faults(programs):
    for name in DAILY:
        examples = re.findall(rf"^  (yilian {name} .*)", run(programs, name, "--help")[1], re.M)
        if not examples:
            yield f"'{name}' has no example"
        for example in examples:
            said = run(programs, *shlex.split(example)[1:], YILIAN_DIR=NOWHERE)[1]
            if "Usage:" in said or "is no command" in said:
                yield f"{example}: {said}"


def slip_faults(programs, command, path=()):
    """Two letters of a command in each group are swapped."""
    inner = [one for one in command.get("subcommands", []) if one["commandName"] != "help"]
    if inner:
        name = max((one["commandName"] for one in inner), key=len)
        slip = name[:-2] + name[-1] + name[-2]
        status, said = run(programs, *path, slip, "--help")
        if slip != name and (status != 2 or f"{name}'?" not in said):
            yield f"'{' '.join([*path, slip])}' ends with {status}: {said}"
    for one in inner:
        yield from slip_faults(programs, one, (*path, one["commandName"]))


def faults(programs):
    tree = json.loads(run(programs, "--experimental-dump-help")[1])["command"]
    yield from help_faults(programs, tree)
    yield from example_faults(programs)
    yield from slip_faults(programs, tree)
