"""Checks the files that a desk has opened against their record (docs/spec/41-desk.md)."""

from base64 import b64decode
from dataclasses import dataclass

from .errors import Fault
from .originals import LIST, PARCEL, Fields, Version, lines_of, opens
from .records import Record
from .suites import Domain, Suite


@dataclass(frozen=True)
class File:
    """An opened file; `type` is the ending of its name. Unless `proven`, it is the desk's word.

    `name` is its name in an archive's list of documents.
    """

    type: str
    content: bytes
    proven: bool
    name: str | None


def checked_files(
    suite: Suite, record: Record, contents: list[Fields] | None, answer: Fields
) -> list[File]:
    """`contents` are those of the version that was opened; `None` if no proof has them."""
    if record.kind == "publication":
        return _public_files(suite, contents or [], answer["files"])
    Fault.OTHER_COMMITMENT.unless(answer["files"], "the answer has no file")
    origin = record.value["head"].get("origin")
    # A packet's content has the commitment of its packet, and no blinding.
    is_of_packet = (origin and not origin["adopted"]) or record.value["head"]["copies"]
    version = Version.disclosed(suite, contents or [], lines_of(answer.get("digests", "")))
    files = []
    for place, file in enumerate(answer["files"]):
        content = b64decode(file["content"])
        name = file.get("name")
        is_main = place == 0
        candidates = (contents or [])[:1] if is_main else (contents or [])[1:]
        is_listed = ("" if is_main else name) in version.names(content)
        is_committed = any(
            opens(suite, one, content, file.get("blinding", "")) for one in candidates
        )
        is_proven = is_listed or is_committed
        can_lack_blinding = is_of_packet or _is_unlisted_parcel(candidates, contents or [])
        is_excused = contents is None or (can_lack_blinding and "blinding" not in file)
        Fault.OTHER_COMMITMENT.unless(
            is_proven or is_excused, f"file {place + 1} is not the one that '{record.key}' records"
        )
        is_name_true = is_listed or not is_proven
        files.append(File(file["type"], content, is_proven, name if is_name_true else None))
    return files


def _is_unlisted_parcel(candidates: list[Fields], contents: list[Fields]) -> bool:
    """A parcel has one commitment for all its files, and the main file may share it with others."""
    schemas = [one["schema"] for one in contents[:1] + candidates]
    return PARCEL in schemas and all(one["schema"] != LIST for one in contents)


def _public_files(suite: Suite, contents: list[Fields], files: list[Fields]) -> list[File]:
    found = [File(file["type"], b64decode(file["content"]), True, None) for file in files]
    digests = [suite.hash(Domain.ATTACHMENT, file.content).hex() for file in found]
    are_recorded = digests == [content["attachment"] for content in contents]
    Fault.OTHER_COMMITMENT.unless(are_recorded, "these are not the files that were published")
    return found
