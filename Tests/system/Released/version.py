"""Checks `--version`, and the script that gives it the commit."""

import re
from pathlib import Path

from harness import PROGRAMS, ROOT, expect, output, program


def check():
    printed = {name: output(program(name), "--version") for name in PROGRAMS}
    # Programs that were copied elsewhere may be of either build.
    endings = {"release": "", "debug": ", quick build"}
    ending = endings.get(program("yilian").parent.name, "(, quick build)?")
    for name, text in printed.items():
        # scripts/package, and callers of the release, take the version from the line's start.
        form = rf"\d+\.\d+\.\d+ \(commit ([0-9a-f]{{7,}}|unknown)\){ending}\n"
        expect(f"{name} names version and commit", re.fullmatch(form, text), text)
    versions = {text.split()[0] for text in printed.values()}
    expect("all programs have one version", len(versions) == 1, printed)
    check_stamp()


def check_stamp():
    file = Path("BuiltCommit.swift")

    def stamp(checkout):
        output(ROOT / "Sources/runtime/StampCommit/stamp", checkout, file)
        return file.read_text().split('"')[1]

    def commit():
        author = ["-c", "user.name=test", "-c", "user.email=test@localhost"]
        output("git", "-C", "checkout", *author, "commit", "--allow-empty", "--message", "empty")
        return output("git", "-C", "checkout", "rev-parse", "--short=7", "HEAD").strip()

    output("git", "init", "checkout")
    expect("the first commit is stamped", commit() == stamp("checkout"), file.read_text())
    expect("the next commit is stamped", commit() == stamp("checkout"), file.read_text())
    written = file.stat().st_mtime_ns
    stamp("checkout")
    expect("the same commit leaves the file alone", file.stat().st_mtime_ns == written)
    Path("checkout/exported").mkdir()
    found = stamp("checkout/exported")
    expect("sources in another repository have no commit", found == "unknown", found)
