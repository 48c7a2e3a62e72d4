"""Compares files with the versions of a proven record (docs/spec/30-archives.md, F7)."""

import json
import re
from base64 import b64decode
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Any

from .records import Record
from .suites import SUITES, Suite

PARCEL = 3
LIST = 34
HASHES = {"SM3": SUITES["sm"], "SHA256": SUITES["intl"]}
BLINDING = re.compile("[0-9a-fA-F]{64}")

Fields = dict[str, Any]
Lines = list[list[str]]


@dataclass(frozen=True)
class Finding:
    """The `verdict` is `original`, `misnamed`, `foreign` or `notComparable`.

    `versions` have the file, and `document` is its name in the record's list of documents.
    Unless it is in the `newest` version, an update has replaced it.
    """

    verdict: str
    versions: list[int]
    document: str | None
    newest: bool = False


@dataclass
class Version:
    """One version of a record, as far as the disclosed values reveal it."""

    suite: Suite
    documents: list[Fields] | None = None
    main_digest: str = ""
    blindings: list[tuple[Fields, str]] = field(default_factory=list)
    is_covered: bool = False

    @classmethod
    def disclosed(cls, suite: Suite, contents: list[Fields], lines: Lines) -> "Version":
        version = cls(suite)
        bare = [words[0] for words in lines if len(words) == 1]
        are_bare_enough = len(bare) == len(lines) and len(bare) >= len(contents)
        uncovered = len(contents)
        for content in contents:
            named = [
                words[1:] for words in lines if words[1:] and words[0] == content["commitment"]
            ]
            if content["schema"] == LIST:
                version._take_list(content, named)
            elif content["schema"] != PARCEL:
                blindings = [words[0] for words in named] + bare
                version.blindings += [(content, blinding) for blinding in blindings]
                uncovered -= bool(named or are_bare_enough)
        version.is_covered = version.documents is not None or uncovered == 0
        return version

    def names(self, content: bytes) -> list[str]:
        """The names that the list has for a file. The main file has the empty name."""
        # A copy's list has the digests of its origin's suite.
        algorithm = self.main_digest.partition(":")[0]
        if self.documents is None or algorithm not in HASHES:
            return []
        digest = f"{algorithm}:{HASHES[algorithm].digest(content).hex()}"
        listed = [one["name"] for one in self.documents if one.get("digest") == digest]
        return [""] + listed if digest == self.main_digest else listed

    def _take_list(self, content: Fields, named: Lines) -> None:
        for blinding, *encoded in named:
            with suppress(IndexError, KeyError, TypeError, ValueError):
                text = b64decode(encoded[0])
                if opens(self.suite, content, text, blinding):
                    listed = json.loads(text)
                    self.main_digest = listed["main"]
                    self.documents = listed["documents"]


def opens(suite: Suite, sealed: Fields, content: bytes, blinding: str) -> bool:
    """Whether a record's content commits to these bytes (docs/spec/10-sealing.md, C2)."""
    if not BLINDING.fullmatch(blinding):
        return False
    commitment = suite.commitment(bytes.fromhex(blinding), sealed["schema"], content)
    return commitment.hex() == sealed["commitment"]


def lines_of(digests: str) -> Lines:
    return [line.split() for line in digests.removeprefix("\ufeff").splitlines() if line.strip()]


def versions_of(record: Record) -> tuple[dict[int, list[Fields]], bool]:
    """Returns the contents by version, the newest last, and whether these are all versions."""
    head = record.value["head"]
    operations = [entry.operation for entry in record.trail]
    start = max((place for place, name in enumerate(operations) if name == "put"), default=0)
    drafts: dict[int, list[Fields]] = {}
    for entry in record.trail[start:]:
        draft = (entry.details or {}).get("draft")
        if draft is not None and entry.operation in ("put", "update"):
            former = head["after"] if entry.operation == "put" else draft["version"]
            drafts[former + 1] = draft["contents"]
    is_whole = "put" in operations or (record.complete and not drafts)
    has_all = head["version"] <= head["after"] + 1 or (is_whole and record.origin is None)
    return drafts | {max(drafts, default=head["version"]): head["contents"]}, has_all


def compare(suite: Suite, record: Record, content: bytes, name: str, digests: str) -> Finding:
    lines = lines_of(digests)
    named = [words for words in lines if len(words) > 1]
    contents, is_covered = versions_of(record)
    # A line of another commitment is of a version that came after the proof.
    known = {one["commitment"] for version in contents.values() for one in version}
    is_covered = is_covered and all(words[0] in known for words in named)
    file_name = _file_name(name)
    numbers: list[int] = []
    document = None
    is_rightly_named = False
    is_name_taken = False
    for number, sealed in contents.items():
        # Bare blindings are those of the newest version.
        version = Version.disclosed(suite, sealed, lines if number == max(contents) else named)
        is_covered = is_covered and version.is_covered
        names = version.names(content)
        if not names and not any(opens(suite, one, content, r) for one, r in version.blindings):
            continue
        numbers.append(number)
        own = [one for one in names if _file_name(one) == file_name]
        document = next(iter(own + names), None)
        is_rightly_named = is_rightly_named or bool(own)
        taken = {_file_name(one["name"]) for one in version.documents or []}
        is_name_taken = is_name_taken or file_name in taken
    if not numbers:
        return Finding("foreign" if is_covered else "notComparable", [], None)
    is_misnamed = document and is_name_taken and not is_rightly_named
    return Finding(
        "misnamed" if is_misnamed else "original", numbers, document, max(contents) in numbers
    )


def _file_name(path: str) -> str:
    return re.split(r"[/\\]", path)[-1]
