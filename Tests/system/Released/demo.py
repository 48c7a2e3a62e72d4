"""Runs the demo of each release, byte for byte, with its own manifests and input files."""

import os
import shlex
import shutil
from pathlib import Path

from archive import unpack
from harness import NATION_3_RELEASE, NATION_RELEASE, RELEASE, ROOT, expect, program, run


def write_script(path, command):
    Path(path).write_text(f"#!/bin/sh\n{command}\n")
    Path(path).chmod(0o755)


def check():
    """`scripts/demo` of c3bef3d."""
    unpack("chains")
    for folder in "checkout/scripts", "checkout/Tests", "tools":
        Path(folder).mkdir(parents=True)
    shutil.copy(RELEASE / "demo", "checkout/scripts")
    Path("checkout/network").symlink_to(ROOT / "network")
    Path("in").rename("checkout/Tests/Fixtures")
    Path("checkout/README.md").write_text("A small file that the demo sends in a packet.\n")
    # The demo installs and builds first. Here that does nothing but name the programs' folder.
    write_script("checkout/scripts/setup", "true")
    write_script("tools/swift", f"echo {shlex.quote(str(program('yilian').parent))}")

    path = f"{Path('tools').resolve()}:{os.defpath}"
    expect_end("checkout/scripts/demo", "proved: 44 invoices", PATH=path)


def check_nation(release=NATION_RELEASE):
    """`packaging/demo` of 36038563, or of a later release."""
    unpack("demo-files", release)
    expect_end(release / "demo", "proved: a month of invoices", YILIAN_FILES=os.getcwd())


def check_nation_3():
    check_nation(NATION_3_RELEASE)


def expect_end(script, last_words, **variables):
    done = run("bash", script, env=os.environ | variables, timeout=None)
    Path("demo.log").write_text(done.stdout + done.stderr)
    steps = [line for line in done.stdout.splitlines() if line.startswith("== ")]
    holds = done.returncode == 0 and last_words in done.stdout
    expect("the demo runs to its end", holds, f"{steps[-1:]}\n{done.stderr[-600:]}")
