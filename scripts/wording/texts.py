"""Lists the texts that people read, each with a key that does not depend on its English."""

import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from .literals import Call, Literal, literals, margin
from .spoken import Spoken, has_words

# Sources that make their texts as `Words`, or give them to the command-line parser.
PROGRAMS = """Sources/yilian Sources/node/yilian-node Sources/relay/yilian-router
    Sources/desk/yilian-desk Sources/client/ChainWorkflows Sources/bureau/RecordWorkflows
    Sources/bureau/ClaimWorkflows Sources/bureau/PaymentWorkflows
    Sources/runtime/Console/TraceExport.swift
    Sources/runtime/Console/HomeOwner.swift Sources/runtime/Console/LogOptions.swift
    Sources/runtime/Wording/Language.swift Sources/bureau/Flows/Conditions.swift""".split()
# Sources of libraries and nodes that describe errors and remedies as strings.
LIBRARIES = """Sources/ledger/LedgerModel Sources/ledger/LightVerifier
    Sources/ledger/LedgerStore/LedgerFault.swift Sources/client Sources/relay Sources/bureau
    Sources/node/NodeAssembly Sources/node/NodeAPI Sources/node/NodeCore/NodeCoreFault+Words.swift
    Sources/node/NodeCore/Overview.swift Sources/node/NodeCore/Joining.swift
    Sources/node/NodeCore/Abstention.swift Sources/node/NodeCore/NodeCore+Inspection.swift
    Sources/node/NodeCore/NodeCore+Signing.swift Sources/node/NodeCore/NodeCore+History.swift
    Sources/node/NodeCore/NodeCore+Replay.swift Sources/node/NodeCore/HistoryReplay.swift
    Sources/node/NodeCore/Introduction.swift
    Sources/foundation/Cryptography Sources/runtime/NetworkLayout Sources/foundation/Listening
    Sources/runtime/Buckets Sources/runtime/BackupStore Sources/node/BucketArchives
    Sources/node/Backup Sources/node/Succession Sources/desk Sources/documents/Layout
    Sources/runtime/HTTPServer Sources/runtime/OutboundHTTP/WebClient+Words.swift""".split()
# Sources that also name parts of files and values in phrases.
DOMAINS = ["contracts", "Sources/documents/Documents"]
# Benchmark reports stay English, so that they can be compared.
UNTRANSLATED = {"BenchReport.swift"}

CODE = re.compile(r"[a-z]+\.[a-z_]+")
TYPE = re.compile(r" *(?:@\w+ |\w+ )*?(?:struct|enum|class|actor|extension) \[?([\w.]+)")
MEMBER = re.compile(r"\b(?:func|var|let|case) `?(\w+)|\b(init|subscript)\b")


@dataclass(frozen=True)
class Text:
    # The catalogue's name.
    catalogue: str
    # A code, a command and its option, or a type and its member. Texts can share a scope.
    scope: str
    english: str


def sources(root: Path, paths: list[str]) -> dict[Path, str]:
    files = [file for path in paths for file in [root / path, *sorted((root / path).rglob("*"))]]
    return {
        file: file.read_text(encoding="utf-8")
        for file in files
        if file.suffix == ".swift" and file.is_file()
        if "Generated" not in file.parts and file.name not in UNTRANSLATED
    }


def declaration(literal: Literal, source: str) -> tuple[list[str], str]:
    """The types around a literal, outermost first, and the member of the innermost one."""
    heads: list[str] = []
    for line in reversed(source.split("\n")[: literal.line]):
        is_head = line.strip() and line.strip()[0] not in ")]}{#/"
        if is_head and (not heads or margin(line) < margin(heads[0])):
            heads.insert(0, line)
    types: list[str] = []
    for head in heads:
        if match := TYPE.match(head):
            types.append(match[1])
            continue
        # The name of an option follows its help.
        is_option = re.match(r" *@(?:Option|Flag|Argument)", head)
        member = MEMBER.search(source, literal.end) if is_option else MEMBER.search(head)
        return types, (member[1] or member[2]) if member else ""
    return types, ""


def classify(literal: Literal, source: str, is_program: bool) -> tuple[str, str]:
    """The catalogue and the scope of a literal."""
    calls = [outer for outer in literal.context if isinstance(outer, Call)]
    types, member = declaration(literal, source)
    for call in calls:
        is_remedy = call.label == "remedy" or call.function.split(".")[-1] in ("Code", "Self")
        if is_remedy and CODE.fullmatch(call.first):
            return "remedies", call.first
        if call.label in ("abstract", "discussion"):
            return "help", ".".join([*types, call.label])
        if call.label == "help":
            return "help", ".".join([*types, member])
    if types == ["ArgumentHelp"]:
        return "help", f"ArgumentHelp.{member}"
    is_string = not is_program or any(call.function == "ValidationError" for call in calls)
    # The faults and notes of a file keep their English until they are shown.
    is_string |= any(
        call.label in ("description", "meaning", "accepted") or call.function.endswith(".refusal")
        for call in calls
    )
    return "errors" if is_string else "messages", ".".join([*types, member])


def occurrences(root: Path) -> Iterator[Text]:
    programs = sources(root, PROGRAMS)
    libraries = sources(root, LIBRARIES)
    domains = sources(root, DOMAINS)
    finders = [
        (programs, Spoken(list(programs.values()))),
        (libraries, Spoken([])),
        (domains, Spoken([], has_phrases=True)),
    ]
    for file, source in sorted((programs | libraries | domains).items()):
        for literal in literals(source):
            if any(file in files and spoken.includes(literal, source) for files, spoken in finders):
                catalogue, scope = classify(literal, source, file in programs)
                for line in literal.text.split("\n"):
                    # As a pattern for finished strings, '{1}: {2}' would match nearly all of them.
                    name = catalogue if has_words(line) else "messages"
                    yield Text(name, scope, line.strip(" "))


def texts(root: Path, translated: set[str]) -> list[Text]:
    """The texts that need a translation or have one, in the order of the sources."""
    found = dict.fromkeys(occurrences(root))
    return [text for text in found if text.english in translated or has_words(text.english)]
