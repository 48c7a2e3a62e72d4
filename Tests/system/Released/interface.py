"""Checks that everything a release offered to programs is still offered.

A snapshot, Tests/Fixtures/releases/COMMIT/interface.txt.xz, has one fact in each line. A fact that
is gone fails, and so does a required argument that callers of the release do not give. Additions
pass. As a program, this writes the snapshot of a new release.

usage: isolated python3 interface.py FOLDER-WITH-THE-PROGRAMS NEW-SNAPSHOT
"""

import lzma
import sys

import library_facts
import program_facts
import schema_facts
import source_facts
from harness import PROGRAMS, RELEASES, ROOT, expect, program, use_programs
from schema_facts import REQUIRES


def current():
    readers = [
        *(program_facts.commands(program(name)) for name in PROGRAMS),
        program_facts.contracts(),
        program_facts.running(),
        schema_facts.documents(ROOT),
        schema_facts.protobuf(ROOT),
        schema_facts.metrics(ROOT),
        library_facts.python(ROOT),
        library_facts.javascript(ROOT),
        library_facts.javascript_routes(ROOT),
        library_facts.java(ROOT),
        library_facts.swift(ROOT),
        source_facts.configurations(ROOT),
        source_facts.patients(ROOT),
    ]
    return {fact for reader in readers for fact in reader}


def released(release):
    return set(lzma.decompress((release / "interface.txt.xz").read_bytes()).decode().splitlines())


def broken(before, now):
    gone = [f"gone: {fact}" for fact in sorted(before - now) if REQUIRES not in fact]
    required = [
        f"newly required: {fact}"
        for fact in sorted(now - before)
        if REQUIRES in fact and fact.split(REQUIRES)[0] in before
    ]
    return gone + required


def check():
    """Each release is judged by itself: a later one must not excuse a newly required argument."""
    now = current()
    releases = sorted(file.parent for file in RELEASES.glob("*/interface.txt.xz"))
    expect("there are snapshots", releases)
    for release in releases:
        before = released(release)
        faults = broken(before, now)
        for fault in faults:
            print(fault)
        print(f"{release.name}: {len(before)} facts, {len(faults)} broken, {len(now - before)} new")
        expect(
            f"every fact of {release.name} holds", before and not faults, f"{len(faults)} broken"
        )


if __name__ == "__main__":
    use_programs(sys.argv[1])
    facts = "".join(f"{fact}\n" for fact in sorted(current()))
    with open(sys.argv[2], "xb") as file:
        file.write(lzma.compress(facts.encode()))
