"""Holds what the libraries and the workbench read in records.tar.xz to `yilian verify`."""

import json
import os
import re
import subprocess
import tarfile
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

Fields = dict[str, Any]
Result = tuple[str, Any, Any]
Ask = Callable[[list[Fields]], list[Fields]]

INVOICE = "46060225:7766385917"
ARCHIVE = "460100:JF-2026-0001"
# Each file that is no bundle, with its kind for the command and the words of the libraries.
OTHER_KINDS = {
    "packet.proof": ("packet", "a packet's proof"),
    "audit.proof": ("audit", "an audit export"),
}
# The options that write a proof, by the kind that they write. A new one needs a case here. Only a
# mock of a foreign chain gives evidence, so ForeignChainTests has that case.
WRITERS = {
    "bundle": r"\w+ trail --bundle",
    "packet": r"packet trace --bundle",
    "audit": r"audit (export|incident) --out",
    "evidence": r"(invoice show|packet open) --evidence",
}
# The command's sentences for the warnings of the libraries.
WARNINGS = {
    "ended": r"cannot be used|' is (annulled|revoked|withdrawn|refused)",
    "locked": "It is locked",
    "checkFailed": "check.* failed",
}
ACT_FIELDS = "act events actor unit from fen reference names deliveries isUndone".split()


class Cases:
    def __init__(self, yilian: str, folder: Path) -> None:
        self.yilian = yilian
        self.folder = folder
        with tarfile.open(Path(__file__).with_name("records.tar.xz")) as cases:
            cases.extractall(folder)
        self.proofs = sorted([*folder.glob("*/*.bundle"), *folder.glob("*/*.pdf")])
        chain = bytes.fromhex(self.verify(folder / "origin/invoice.bundle")["chain"])
        for original in [folder / name for name in OTHER_KINDS] + list(
            folder.glob("origin/invoice.*")
        ):
            altered = bytearray(original.read_bytes())
            # Within the signed header of the first proof, which names its chain.
            place = altered.index(chain) + 50
            altered[place] ^= 1
            (folder / f"altered-{original.name}").write_bytes(altered)
        self.shown = self.verdicts(*self.proofs)

    def verify(self, *arguments: object) -> Any:
        chains = [f"--genesis={file}" for file in sorted(self.folder.glob("*/genesis.json"))]
        command = [self.yilian, "verify", "--json", *chains, *map(str, arguments)]
        return json.loads(subprocess.run(command, capture_output=True, timeout=600).stdout)

    def verdicts(self, *files: Path) -> dict[Path, Fields]:
        return {Path(one["file"]): one for one in self.verify(*files)["files"]}

    def question(self, file: Path, **more: object) -> Fields:
        home = self.folder / "origin" if file.parent == self.folder else file.parent
        genesis = (home / "genesis.json").read_bytes()
        return {"genesis": genesis, "bundle": file.read_bytes(), "read": True, **more}

    def name(self, file: Path) -> str:
        return str(file.relative_to(self.folder))


def as_read(shown: Fields) -> list[Fields]:
    """What a library must read where the command shows this."""
    records = []
    said = "\n".join(
        shown.get("alerts", []) + [line for one in shown["money"] for line in one["lines"]]
    )
    for trail in shown["trails"]:
        figures = [one["figures"] for one in shown["money"] if one["record"] == trail["asset"]]
        events = [[one["sequence"], one["operation"], one["actor"]] for one in trail["events"]]
        records.append(
            {
                "name": trail["asset"].removeprefix("public."),
                "money": {f"{one['name']}Fen": one["fen"] for one in figures[0]} if figures else {},
                "origin": trail.get("origin"),
                "complete": trail["complete"],
                "events": events,
                "unread": [],
                "warnings": [name for name, words in WARNINGS.items() if re.search(words, said)],
            }
        )
    return records


def gist(record: Fields) -> Fields:
    trail = record["trail"]
    return {
        "name": f"{record['kind']}/{record['key']}",
        "money": {name: fen for name, fen in (record["money"] or {}).items() if fen is not None},
        "origin": record["origin"],
        "warnings": record["warnings"],
        "complete": record["complete"],
        "events": [[one["sequence"], one["operation"], one["actor"]] for one in trail],
        "unread": [
            one["operation"] for one in trail if one["details"] is None and not one["packet"]
        ],
    }


def reading(cases: Cases, ask: Ask, first: list[Fields]) -> Iterator[Result]:
    """`first` keeps the first library's whole answers, which the others must give too."""
    answers = ask([cases.question(file) for file in cases.proofs])
    first += answers[len(first) :]
    for file, answer, whole in zip(cases.proofs, answers, first, strict=True):
        found = [gist(record) for record in answer.get("records", [])]
        yield cases.name(file), found, as_read(cases.shown[file]["proof"])
        yield f"{cases.name(file)}, whole", answer, whole
    records = [record for answer in answers for record in answer["records"]]
    yield "each warning", {name for one in records for name in one["warnings"]}, set(WARNINGS)


def postings(cases: Cases, answers: list[Fields]) -> Iterator[Result]:
    """The postings that a whole history leaves in force are those of the invoice's value."""
    signs = {"post": 1, "unpost": -1}
    for file, answer in zip(cases.proofs, answers, strict=True):
        for record, trail in zip(answer["records"], cases.shown[file]["proof"]["trails"]):
            if record["kind"] == "invoice" and record["complete"]:
                done = [
                    act for act in trail["history"] if act["act"] in signs and not act["isUndone"]
                ]
                told = sum(signs[act["act"]] * act.get("fen", 0) for act in done)
                posted = sum(one["amountFen"] for one in record["value"]["postings"])
                yield cases.name(file), told, posted


def asking(cases: Cases, ask: Ask) -> Iterator[Result]:
    origin = cases.folder / "origin"
    addition = b"12 0 obj\n<< >>\nendobj\n"
    (cases.folder / "appended.pdf").write_bytes((origin / "invoice.pdf").read_bytes() + addition)
    wanted = [
        ("invoice.pdf", "invoice", INVOICE, [f"invoice/{INVOICE}"]),
        ("archive.bundle", "archive", f"archive/{ARCHIVE}", [f"archive/{ARCHIVE}"]),
        ("absence.bundle", "invoice", "46060225:0000000001", []),
        ("invoice.pdf", "invoice", "46060225:0000000001", "otherAnswer"),
        ("invoice.bundle", "claim", INVOICE, "otherAnswer"),
        ("../altered-invoice.pdf", "invoice", INVOICE, "notFinalised"),
        ("../appended.pdf", "invoice", INVOICE, "otherKind"),
        ("../layout.pdf", "invoice", INVOICE, "otherKind"),
    ]
    files = [(origin / name).resolve() for name, *_ in wanted]
    answers = ask([cases.question(file, about=one[1:3]) for file, one in zip(files, wanted)])
    for (name, _, key, expected), answer in zip(wanted, answers, strict=True):
        found = answer.get("refused") or [gist(record)["name"] for record in answer["records"]]
        yield f"{key} in {name}", found, expected
    answers = ask([cases.question(cases.folder / name) for name in OTHER_KINDS])
    for (name, (_, words)), answer in zip(OTHER_KINDS.items(), answers, strict=True):
        yield name, (answer["refused"], words in answer["reason"]), ("otherKind", True)
    # A `SavedProof` has its format in field 16, and its bundle in field 17.
    saved = bytes.fromhex("8001018a0100")
    [answer] = ask([cases.question(origin / "invoice.bundle", bundle=saved)])
    yield "evidence", "a foreign chain's evidence" in answer["reason"], True


def comparisons(cases: Cases) -> Iterator[tuple[str, Fields, Fields]]:
    """Yields a name, a question, and the command's finding."""
    files = cases.folder / "files"
    lines = (files / "digests.txt").read_text().splitlines()
    (files / "newest.txt").write_text(f"\ufeff{lines[-1]}\r\n")
    (files / "wrong.txt").write_text("0" * 64)
    pages = sorted(files.glob("*/*.png"))
    for proof, digests, documents in [
        ("archive.pdf", None, [*pages, files / "2/package.xml", files / "invoice.xml"]),
        ("archive.bundle", "digests.txt", [files / "1/0002.png", files / "swapped/0002.png"]),
        ("archive.bundle", "newest.txt", [files / "1/0002.png", files / "2/0002.png"]),
        ("invoice.pdf", None, [files / "invoice.xml", pages[0]]),
        ("invoice.bundle", "wrong.txt", [files / "invoice.xml"]),
    ]:
        file = cases.folder / "origin" / proof
        options = [f"--digests={files / digests}"] if digests else []
        for document in documents:
            comparison = cases.verify(file, "--compare", document, *options)["comparison"]
            [finding] = comparison["files"]
            finding["newest"] = comparison["isNewest"]
            compared = {"content": document.read_bytes(), "name": finding.pop("file")}
            compared["digests"] = digests and (files / digests).read_bytes().decode()
            name = f"{cases.name(document)} by {proof} and {digests}"
            yield name, cases.question(file, compare=compared), {"document": None} | finding


def acts(cases: Cases, ask: Ask) -> Iterator[Result]:
    def plain(history: list[Fields]) -> list[Fields]:
        return [{name: act.get(name) for name in ACT_FIELDS} for act in history]

    answers = ask([cases.question(file) for file in cases.proofs])
    for file, answer in zip(cases.proofs, answers, strict=True):
        trails = cases.shown[file]["proof"]["trails"]
        yield cases.name(file), list(map(plain, answer)), [plain(one["history"]) for one in trails]


def writers(command: Fields, path: str = "") -> Iterator[str]:
    """The options that write a proof: their names or their help say so."""
    for option in command.get("arguments", []):
        name = option.get("preferredName", {}).get("name", "")
        is_named = name in ("bundle", "evidence", "proof") or (
            path.startswith("audit") and name == "out"
        )
        is_said = re.search(
            r"(?i)\b(write|save)s?\b.*\b(proof|evidence)", option.get("abstract", "")
        )
        if option["kind"] == "option" and (is_named or is_said):
            yield f"{path} --{name}"
    for below in command.get("subcommands", []):
        yield from writers(below, f"{path} {below['commandName']}".strip())


def kinds(cases: Cases) -> Iterator[Result]:
    """The command proves each kind of proof that is written, and no altered one."""
    others = {cases.folder / name: kind for name, (kind, _) in OTHER_KINDS.items()}
    altered = sorted(cases.folder.glob("altered-*"))
    verdicts = cases.shown | cases.verdicts(*others, *altered, cases.folder / "layout.pdf")
    for file, verdict in verdicts.items():
        is_genuine = file in others or file in cases.proofs
        yield (
            cases.name(file),
            (verdict["proven"], "reason" in verdict),
            (is_genuine, not is_genuine),
        )
    proven = {verdict["kind"] for verdict in verdicts.values() if verdict["proven"]}
    yield "the kinds", proven, {*WRITERS, "certificate"} - {"evidence"}
    dump = subprocess.check_output([cases.yilian, "--experimental-dump-help"])
    written = list(writers(json.loads(dump)["command"]))
    for kind, pattern in WRITERS.items():
        yield (
            f"a command writes the kind {kind}",
            any(re.fullmatch(pattern, one) for one in written),
            True,
        )
    for option in written:
        is_known = any(re.fullmatch(pattern, option) for pattern in WRITERS.values())
        yield f"`{option}` writes a kind that has a case", is_known, True


def folders(cases: Cases) -> Iterator[Result]:
    """Nothing in a folder is passed over, and nothing hides the verdict on another file."""
    folder = cases.folder / "received"
    (folder / "below").mkdir(parents=True)
    genuine = (cases.folder / "origin/invoice.bundle").read_bytes()
    altered = (cases.folder / "altered-invoice.bundle").read_bytes()
    for name, content in {
        "below/good": genuine,
        "empty": b"",
        "~$altered": altered,
        os.fsdecode("发票".encode("gbk")): altered,
        ".hidden": b"",
        "Thumbs.db": b"pictures",
        "genesis.json": (cases.folder / "origin/genesis.json").read_bytes(),
    }.items():
        (folder / name).write_bytes(content)
    with (folder / "huge").open("wb") as huge:
        huge.truncate(1 << 36)
    os.mkfifo(folder / "pipe")
    for link, target in ("dangling", "nowhere"), ("linked", "below"), ("below/loop", ".."):
        (folder / link).symlink_to(target)
    answer = cases.verify(folder)
    found = {str(Path(one["file"]).relative_to(folder)): one["proven"] for one in answer["files"]}
    [unnamed] = [name for name in found if "\ufffd" in name]
    refused = dict.fromkeys(["dangling", "empty", "huge", "pipe", "~$altered", unnamed], False)
    yield "each file", found, refused | {"below/good": True, "linked/good": True}
    yield "the sum", (answer["proven"], answer["notProven"]), (False, len(refused))
    for path, code in ("below/good", 0), ("linked/good", 0), (".", 1):
        genesis = f"--genesis={folder}/genesis.json"
        command = [cases.yilian, "verify", folder / "below/good", folder / path, genesis]
        yield (
            f"exit code with {path}",
            subprocess.run(command, capture_output=True).returncode,
            code,
        )


def results(
    yilian: str, judges: dict[str, Ask], ask_acts: Ask
) -> Iterator[tuple[str, list[Result]]]:
    with tempfile.TemporaryDirectory() as folder:
        cases = Cases(yilian, Path(folder).resolve())
        yield "yilian verify, kinds of proof", list(kinds(cases))
        names, questions, findings = zip(*comparisons(cases))
        verdicts = {finding["verdict"] for finding in findings}
        yield (
            "verdicts on files",
            [("all", verdicts, {"original", "misnamed", "foreign", "notComparable"})],
        )
        first: list[Fields] = []
        for title, ask in judges.items():
            yield f"{title}, records", [*reading(cases, ask, first), *asking(cases, ask)]
            found = [answer["finding"] for answer in ask(list(questions))]
            yield f"{title}, originals", list(zip(names, found, findings, strict=True))
        yield "yilian verify, postings in histories", list(postings(cases, first))
        yield "yilian verify, folders", list(folders(cases))
        yield "the workbench's histories", list(acts(cases, ask_acts))
