"""Shows that the checks fail when a promise is broken."""

import os
import shutil
from pathlib import Path

import frozen
import interface
import program_facts
from answers import differences
from harness import RELEASE, ROOT, digest, expect, program

LIST = f"{RELEASE.relative_to(ROOT)}/SHA256SUMS"
FIXTURES = [
    "Tests/Fixtures/releases/c3bef3d/chains.tar.xz",
    "Tests/Fixtures/releases/c3bef3d/desks.tar.xz",
    "Tests/Fixtures/releases/36038563/nation.tar.xz",
    "Tests/Fixtures/releases/7b7eea7b/nation.tar.xz",
    "Tests/Fixtures/releases/4491669e/nation.tar.xz",
    "Tests/Fixtures/ledgers/rules-4.jsonl",
    "Tests/Fixtures/fuzz/arguments/golden-settlement-reserve",
    "Tests/Fixtures/ledgers/0.2.0-sm/data/000044.sst",
    "Tests/Fixtures/fuzz/arguments/golden-governance-vote",
    "docs/vectors/sm.json",
]


def check():
    altered_fixtures()
    renamed_flag()
    altered_answers()


def altered_fixtures():
    copy = Path("checkout")
    for release in frozen.LISTS:
        names = [LIST.replace(RELEASE.name, release), *frozen.checksums(ROOT, release)]
        for name in names:
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, copy / name)

    def expect_only(fault):
        found = list(frozen.faults(copy))
        expect(f"it is noticed that {fault}", [f.split(":")[0] for f in found] == [fault], found)

    for name in FIXTURES:
        content = (copy / name).read_bytes()
        (copy / name).write_bytes(content[:-1] + bytes([content[-1] ^ 1]))
        expect_only(f"{name} was changed")
        (copy / name).unlink()
        expect_only(f"{name} was removed")
        (copy / name).write_bytes(content)

    rewritten = copy / FIXTURES[0]
    before = digest(rewritten)
    rewritten.write_text("written again")
    (copy / LIST).write_text((copy / LIST).read_text().replace(before, digest(rewritten)))
    expect_only(f"{LIST} was changed")


def renamed_flag():
    """ArgumentParser derives a flag from its property's name, which is altered in a copy."""
    before = {fact for fact in interface.released() if fact.startswith("command yilian-node ")}
    renamed = Path("yilian-node").resolve()
    original = program("yilian-node")
    renamed.write_bytes(original.read_bytes().replace(b"home\0", b"base\0"))
    os.chmod(renamed, 0o755)

    found = interface.broken(before, set(program_facts.commands(original)))
    expect("the program itself has its flags", not found, found)
    found = interface.broken(before, set(program_facts.commands(renamed)))
    for fault in (
        "gone: command yilian-node run option --home",
        "newly required: command yilian-node run REQUIRES option --base",
    ):
        expect(f"a renamed flag is reported as {fault}", fault in found, found)


def altered_answers():
    old = {"fen": 100, "events": [1, 2], "words": "posted 100 fen"}
    for what, new, is_allowed in [
        ("an added field", old | {"more": 1}, True),
        ("a reworded sentence", old | {"words": "100 fen were posted"}, True),
        ("another number in a sentence", old | {"words": "posted 101 fen"}, False),
        ("another value", old | {"fen": 101}, False),
        ("another type", old | {"fen": "100"}, False),
        ("a lost entry", old | {"events": [1]}, False),
        ("a lost field", {"fen": 100, "events": [1, 2]}, False),
    ]:
        found = list(differences(old, new))
        verdict = "passes" if is_allowed else "fails"
        expect(f"an answer with {what} {verdict}", is_allowed == (not found), found)
