"""The nation that the README's first command starts. The stories of *_day.py share it."""

import functools
import os
import subprocess
import sys

import network
import ports

ROOT = network.FIXTURES.parents[1]
sys.path += [str(ROOT / "Tests/system" / folder) for folder in ("Manual", "Operations")]
examples = __import__("examples")
HOME = network.FOLDER / "nation"


class Shell:
    """Runs the README's lines in the stories' folder, with the trial on free ports."""

    def __init__(self):
        self.said = {}
        for name in examples.INPUTS:
            if not (network.FOLDER / name).exists():
                (network.FOLDER / name).symlink_to(ROOT / name)

    def run(self, line):
        base = ports.draw((0, 500, 750, 1000), 24) if "network trial" in line else None
        done = subprocess.run(
            line + (f" --base-port {base}" if base else ""),
            shell=True,
            cwd=network.FOLDER,
            env=os.environ
            | {"PATH": f"{network.PROGRAMS}:{os.environ['PATH']}", "YILIAN_LANG": "en"},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=900,
        )
        self.said[line.split()[2]] = done.stdout
        return done.returncode, done.stdout


@functools.cache
def created():
    """The shell in which the README's first command ran."""
    shell = Shell()
    fault = examples.fault(shell, next(examples.commands(ROOT / "README.md")))
    assert fault is None, fault
    return shell


def start():
    """Gives that shell. An earlier story may have ended some of the nation's processes."""
    if HOME.exists():
        network.yilian("network", "start", home=HOME)
    return created()


def password(chain, member="insurance"):
    return network.password(member, HOME / chain)


def address(chain, member="insurance"):
    return network.address(member, HOME / chain)
