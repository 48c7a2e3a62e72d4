"""Unpacks an archive of a release as if its programs had run in this folder."""

import os
import time
from pathlib import Path

from harness import RELEASE, output


def unpack(name, release=RELEASE):
    output("tar", "--no-same-owner", "-xpJf", release / f"{name}.tar.xz")
    # A desk forgets attempts that are a week old.
    for file in Path().glob("**/desk-*/attempts/*"):
        os.utime(file, (time.time(), time.time()))
    for file in Path().rglob("newest-vote"):
        make_original(file)


def make_original(file):
    """Gives `newest-vote` the mark that its node would have written had it made the file here.

    A node does not vote from a copy of its home, which it recognises by the birth time and inode
    of that file (spec 09, L10). An upgrade leaves homes where they are.
    """
    facts = output("stat", "-c", "%.9W %i", file, env={"LC_ALL": "C", "PATH": os.defpath})
    birth, inode = map(int, facts.replace(".", "").split())
    with open(file, "r+b") as opened:
        opened.seek(21)
        opened.write(b"%020d" % (birth and (birth ^ inode * 0x9E3779B97F4A7C15) % 2**64))
