"""Unpacks an archive of a release as if its programs had run in this folder."""

import os
import sqlite3
import time
from contextlib import closing
from pathlib import Path

from harness import RELEASE, output, read_json


def unpack(name, release=RELEASE):
    output("tar", "--no-same-owner", "-xpJf", release / f"{name}.tar.xz")
    # A desk forgets attempts that are a week old.
    for file in Path().glob("**/desk-*/attempts/*"):
        os.utime(file, (time.time(), time.time()))
    for file in Path().rglob("newest-vote"):
        make_original(file)
    for file in Path().rglob("desk.db"):
        make_original_state(file)
        if "postgresql" in read_json(file.with_name("desk.json")):
            # The file must not stand in for a lost database.
            with closing(sqlite3.connect(file)) as database, database:
                database.execute("DELETE FROM desk_state WHERE kind IN ('attempts', 'import-rows')")


def make_original(file):
    """Gives `newest-vote` the mark that its node would have written had it made the file here.

    A node does not vote from a copy of its home, which it recognises by the birth time and inode
    of that file (spec 09, L10). An upgrade leaves homes where they are.
    """
    with open(file, "r+b") as opened:
        opened.seek(21)
        opened.write(b"%020d" % identity(file))


def identity(file):
    facts = output("stat", "-c", "%.9W %i", file, env={"LC_ALL": "C", "PATH": os.defpath})
    birth, inode = map(int, facts.replace(".", "").split())
    return birth and (birth ^ inode * 0x9E3779B97F4A7C15) % 2**64


def make_original_state(file):
    """As `make_original`, for `desk.db`: a copy counts as restored, and locks its logins."""
    with closing(sqlite3.connect(file)) as database, database:
        database.execute(
            "UPDATE desk_state SET value = ? WHERE kind = 'own' AND name = ?",
            (b"%d" % identity(file), b"file"),
        )
        database.execute(renewal())


def renewal():
    """SQL that keeps a desk from forgetting attempts after a week, and imports after a month."""
    kinds = "'attempts', 'imports', 'import-rows'"
    return f"UPDATE desk_state SET time = {int(time.time() * 1000)} WHERE kind IN ({kinds})"
