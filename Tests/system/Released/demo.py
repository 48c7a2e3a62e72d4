"""Runs the released `scripts/demo`, byte for byte, with its own manifests and input files."""

import os
import shlex
import shutil
from pathlib import Path

from archive import unpack
from harness import RELEASE, ROOT, expect, program, run


def write_script(path, command):
    Path(path).write_text(f"#!/bin/sh\n{command}\n")
    Path(path).chmod(0o755)


def check():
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
    done = run("bash", "checkout/scripts/demo", env=os.environ | {"PATH": path}, timeout=None)
    Path("demo.log").write_text(done.stdout + done.stderr)
    steps = [line for line in done.stdout.splitlines() if line.startswith("== ")]
    holds = done.returncode == 0 and "proved: 44 invoices" in done.stdout
    expect("the demo runs to its end", holds, f"{steps[-1:]}\n{done.stderr[-600:]}")
