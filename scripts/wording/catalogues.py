"""Carries the translations of gettext catalogues over to the texts that the sources have."""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator
from difflib import SequenceMatcher
from pathlib import Path

import polib  # type: ignore

from .texts import Text

# foreign.po is not among them: its texts are in no source, and it is edited by hand.
NAMES = ["help", "remedies", "errors", "messages"]
HEADER = {"Language": "zh_CN", "Content-Type": "text/plain; charset=UTF-8"}


def count_values(text: str) -> int:
    return len(re.findall(r"\{\d+\}", text))


def empty_catalogue() -> polib.POFile:
    catalogue = polib.POFile(wrapwidth=0)
    catalogue.header = "Edit only msgstr. scripts/translations writes the rest."
    catalogue.metadata = HEADER
    return catalogue


class Catalogues:
    def __init__(self, folder: Path) -> None:
        self.files = {name: folder / f"{name}.po" for name in NAMES}
        self.entries = [
            entry
            for file in self.files.values()
            if file.exists()
            for entry in polib.pofile(str(file), encoding="utf-8")
            if entry.msgstr
        ]
        self.by_english = {entry.msgid: entry for entry in self.entries}
        self.check_agreement()
        # The changes that `updated` made, and the work that it leaves to a translator.
        self.notes: list[str] = []
        self.tasks: list[str] = []

    def rewordings(self, texts: list[Text]) -> Iterator[tuple[str, polib.POEntry]]:
        """Pairs each unknown text with the entry that stood at its position in its scope."""
        before = defaultdict(list)
        for entry in self.entries:
            before[(entry.msgctxt or "").partition("#")[0]].append(entry)
        after = defaultdict(list)
        for text in sorted(texts, key=lambda text: NAMES.index(text.catalogue)):
            after[text.scope].append(text.english)
        for scope, new in after.items():
            old = before[scope]
            changes = SequenceMatcher(None, [entry.msgid for entry in old], new, autojunk=False)
            for _, old_start, old_end, new_start, new_end in changes.get_opcodes():
                # Where texts were also added or removed, the position says nothing.
                if old_end - old_start != new_end - new_start:
                    continue
                for entry, english in zip(old[old_start:old_end], new[new_start:new_end]):
                    is_unknown = english not in self.by_english and entry.msgid not in new
                    if is_unknown and count_values(english) == count_values(entry.msgid):
                        yield english, entry

    def updated(self, texts: list[Text]) -> dict[Path, str]:
        """The contents that the files should have. An entry is found by its English, which follows
        a text that moved, or else by its key, which follows a text that was reworded."""
        reworded = dict(self.rewordings(texts))
        for english, old in reworded.items():
            self.notes.append(f"reworded: {old.msgid}\n      to: {english}\n   keeps: {old.msgstr}")
        known = self.by_english | reworded
        catalogues = {name: empty_catalogue() for name in NAMES}
        counts: Counter[str] = Counter()
        # Sorted by scope, so that moving a file changes nothing.
        for text in sorted(texts, key=lambda text: text.scope):
            counts[text.scope] += 1
            key = text.scope + (f"#{counts[text.scope]}" if counts[text.scope] > 1 else "")
            catalogues[text.catalogue].append(self.entry(key, text, known.get(text.english)))
        used = {known[text.english].msgid for text in texts if text.english in known}
        is_complete = all(text.english in known for text in texts)
        for english in sorted(self.by_english.keys() - used):
            old = self.by_english[english]
            self.notes.append(f"unused: {english}\n   was: {old.msgstr}")
            # It may be the translation that a new text needs.
            if not is_complete:
                old.obsolete = True
                catalogues["messages"].append(old)
        return {self.files[name]: str(catalogue) for name, catalogue in catalogues.items()}

    def entry(self, key: str, text: Text, old: polib.POEntry | None) -> polib.POEntry:
        entry = polib.POEntry(msgctxt=key, msgid=text.english)
        place = f"{text.catalogue}.po, {key}"
        if old is None:
            self.tasks.append(f"{place}: translate the new text: {text.english}")
            return entry
        entry.msgstr = old.msgstr
        # Values are numbered in the order of the English text, which a rewording can change.
        if old.fuzzy or (old.msgid != text.english and count_values(text.english) > 1):
            entry.flags.append("fuzzy")
            self.tasks.append(f"{place}: check the order of the values, then remove '#, fuzzy'")
        return entry

    def check_agreement(self) -> None:
        """Programs look a text up by its English, so all its entries need the same Chinese."""
        for entry in self.entries:
            other = self.by_english[entry.msgid]
            if entry.msgstr != other.msgstr:
                raise SystemExit(
                    f"{entry.msgctxt} and {other.msgctxt} translate '{entry.msgid}' differently: "
                    "give all its entries the same msgstr"
                )
