"""Checks that everything the last release's manual shows to programs is still offered.

The snapshot, interface.txt in that release's folder, has one fact in each line. A fact that is gone
fails, and so does a required argument that callers of the release do not give. Additions pass.
A break that the changelog lists removes its lines, or adds the argument that it requires.
As a program, this writes the snapshot of a new release.

usage: isolated python3 interface.py FOLDER-WITH-THE-PROGRAMS CHECKOUT-OF-THE-RELEASE NEW-SNAPSHOT
"""

import sys
from pathlib import Path

import program_facts
import schema_facts
import source_facts
from harness import LAST_RELEASE, PROGRAMS, ROOT, expect, program, use_programs
from manual_facts import Manual
from schema_facts import REQUIRES


def offered(source):
    readers = [
        *(program_facts.commands(program(name)) for name in PROGRAMS),
        program_facts.contracts(),
        program_facts.running(),
        schema_facts.documents(source),
        schema_facts.protobuf(source),
        schema_facts.metrics(source),
        source_facts.configurations(source),
        source_facts.patients(source),
    ]
    return {fact for reader in readers for fact in reader}


def released():
    return set((LAST_RELEASE / "interface.txt").read_text().splitlines())


def broken(before, now):
    gone = [f"gone: {fact}" for fact in sorted(before - now) if REQUIRES not in fact]
    required = [
        f"newly required: {fact}"
        for fact in sorted(now - before)
        if REQUIRES in fact and fact.split(REQUIRES)[0] in before
    ]
    return gone + required


def check():
    before = released()
    faults = broken(before, offered(ROOT))
    for fault in faults:
        print(fault)
    print(f"{LAST_RELEASE.name}: {len(before)} facts, {len(faults)} broken")
    expect(f"every fact of {LAST_RELEASE.name} holds", before and not faults, len(faults))


if __name__ == "__main__":
    use_programs(sys.argv[1])
    checkout = Path(sys.argv[2]).resolve()
    facts = sorted(filter(Manual(checkout).shows, offered(checkout)))
    with open(sys.argv[3], "x") as file:
        file.writelines(f"{fact}\n" for fact in facts)
