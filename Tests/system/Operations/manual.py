"""Reads the steps of a manual.

A block of kind `console` begins with `# on MACHINE, …` or `# on every machine`. Commands follow
`$ `; the lines below a command must be among those that it prints, in this order, and `…` is any
text. A command must succeed, unless its comment says `fails`. One whose comment says `until` is
repeated. `<!-- test: NAME ARGUMENT… -->` is an event that the manual has no command for.

Two such lines say which steps run when. What follows `after_the_other_manuals` runs last.
`repeat MACHINE ANCHOR…` runs on that machine what these sections show for every machine.
"""
import re
from dataclasses import dataclass, field
from pathlib import Path


@dataclass
class Command:
    place: str
    text: str
    shown: list = field(default_factory=list)

    def _says(self, word):
        return re.search(rf" # .*\b{word}\b", self.text) is not None

    @property
    def is_repeated(self):
        return self._says("until")

    def accepts(self, status, output):
        printed = (" ".join(line.split()) for line in output.splitlines())
        patterns = [re.escape(" ".join(line.split())).replace("…", ".*") for line in self.shown]
        return (status != 0) == self._says("fails") and all(
            any(re.fullmatch(pattern, line) for line in printed) for pattern in patterns
        )


@dataclass
class Block:
    machines: list  # empty for all
    commands: list


@dataclass
class Event:
    name: str
    arguments: list


@dataclass
class Heading:
    title: str


def in_order(files: list[Path]) -> list[Block | Event | Heading]:
    """The steps of manuals that share their machines."""
    first, last = [], []
    for file in files:
        found, sections, section = first, {}, []
        for step in steps(file):
            match step:
                case Event("after_the_other_manuals"):
                    found = last
                    continue
                case Event("repeat", [machine, *names]):
                    found += [Block([machine], each) for name in names for each in sections[name]]
                    continue
                case Heading(title):
                    section = sections[title.lower().replace(" ", "-")] = []
                case Block([], typed):
                    section.append(typed)
            found.append(step)
    return first + last


def steps(file):
    lines = enumerate(file.read_text().splitlines(), 1)
    for number, line in lines:
        if event := re.fullmatch(r"<!-- test: (\w+)(.*) -->", line):
            yield Event(event[1], event[2].split())
        elif line.startswith(("## ", "### ")):
            yield Heading(line.lstrip("# "))
        elif line == "```console":
            yield _block(file, lines)
        else:
            assert not line.lstrip().startswith("```"), f"{file}:{number}: no test runs this block"


def _block(file, lines):
    number, line = next(lines)
    assert line.startswith("# on "), f"{file}:{number}: name the machines"
    return Block([] if line == "# on every machine" else line[5:].split(", "), commands(file, lines))


def commands(file, lines):
    """Reads numbered lines up to the end of a block. Tests/system/Manual reads its pages so too."""
    found = []
    for number, line in lines:
        if line == "```":
            break
        if not line.startswith("$ "):
            found[-1].shown.append(line)
            continue
        text = line[2:]
        while text.endswith("\\") or "<<END" in text and not text.endswith("\nEND"):
            text += "\n" + next(lines)[1]
        found.append(Command(f"{file.name}:{number}", text))
    return found
