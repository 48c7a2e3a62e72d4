"""Tells which facts of the interface a release's manual shows. Only those are promised."""

import re

from harness import must
from schema_facts import REQUIRES

PAGES = [
    "README.md",
    *(f"docs/{part}/*.md" for part in ("guides", "operating", "reference", "spec")),
    # The guides use these as their examples.
    *("genesis/*.json", "network/nation.json"),
]
COMMAND = re.compile(
    rf"command (?P<path>.*?)(?: (?:option|flag) (?P<option>\S+)| argument | defaults |{REQUIRES}|$)"
)


def words_of(text):
    return set(re.findall(r"[\w-]+", text))


class Manual:
    def __init__(self, checkout):
        text = "\n".join(file.read_text() for pages in PAGES for file in checkout.glob(pages))
        self.lines = text.replace("\\\n", " ").splitlines()
        self.words = words_of(text)
        # The reference leaves these options to a topic of the help.
        self.connecting = words_of(must("help connecting"))
        self.words_by_command = {}

    def shows(self, fact):
        """Routes, contracts and field numbers count whole, as the manual links their schemas."""
        sort, *words = fact.split()
        if sort == "command":
            return self.shows_command(**COMMAND.match(fact).groupdict())
        if sort == "configuration":
            return words[-1].split(".")[-1] in self.words
        if sort == "metric":
            return any(word.startswith("yilian_") and word in self.words for word in words)
        return True

    def shows_command(self, path, option):
        """An option must be on a line with its command, which may lack the word `yilian`."""
        if path not in self.words_by_command:
            command = re.compile(rf"\b{path.removeprefix('yilian ')}(?![\w-])")
            lines = filter(command.search, self.lines)
            self.words_by_command[path] = words_of(" ".join(lines))
        words = self.words_by_command[path]
        return bool(words) and (not option or option in words or option in self.connecting)
