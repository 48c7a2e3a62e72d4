"""Finds the bundle in a certificate, and names the kinds of proof that a library does not take."""

import re
from contextlib import suppress

from .errors import Fault, NotProven
from .wire import Reader, decode

# What the pages and the font of a certificate add to its bundle, at most.
PAGES_BYTES_MAX = 8 << 20
FIRST_OBJECT = b"1 0 obj\n"
OBJECT = re.compile(rb"(\d+) 0 obj\n(<<.*?>>)\n(stream|endobj)\n", re.DOTALL)
LENGTH = re.compile(rb"/Length (\d{1,10}) >>$")
NAMED = re.compile(rb"<< /Type /Filespec /F \(([\w.]+)\)[^<]*<< /F (\d+) 0 R")
END_OF_STREAM = b"\nendstream\nendobj\n"
TRAILER = re.compile(rb"xref\n[0-9fn \n]*trailer\n<<[^\n]*>>\nstartxref\n\d+\n%%EOF\s*")
EVIDENCE_START = b"\x80\x01\x01\x8a\x01"


def unpacked(file: bytes, bytes_max: int) -> tuple[bytes, str | None]:
    """Returns a file's bundle, and the lines with which a certificate compares originals."""
    if not file.startswith(b"%PDF-"):
        return file, None
    is_small = len(file) <= bytes_max + PAGES_BYTES_MAX
    Fault.TOO_LARGE.unless(is_small, f"the certificate has {len(file)} bytes")
    attached = _attachments(file)
    Fault.OTHER_KIND.unless(
        "proof.bundle" in attached,
        "this PDF file is no certificate as it was issued: `yilian verify` also reads one that "
        "another program saved",
    )
    lines = attached.get("digests.txt", attached.get("blindings.txt"))
    return attached["proof.bundle"], None if lines is None else lines.decode("latin-1")


def refuse_other_kind(file: bytes) -> None:
    """Raises `NotProven` for a proof that is no bundle."""
    kind = "a foreign chain's evidence" if file.startswith(EVIDENCE_START) else None
    with suppress(NotProven):
        kind = decode(file, _packet_proof)
    with suppress(NotProven):
        kind = decode(file, _audit_export)
    Fault.OTHER_KIND.unless(kind is None, f"this is {kind}: check it with `yilian verify`")


def _packet_proof(r: Reader) -> str:
    parts = [r.integer(1), r.text(2), r.integer(3), r.bytes(4), r.bytes(5)]
    Fault.MALFORMED.unless(all(parts), "a part is missing")
    return "a packet's proof"


def _audit_export(r: Reader) -> str:
    Fault.MALFORMED.unless(r.bytes(1) and r.bytes(2), "a part is missing")
    return "an audit export"


def _attachments(pdf: bytes) -> dict[str, bytes]:
    """Goes from object to object: a search would also find what users wrote into the proof."""
    streams: dict[bytes, bytes] = {}
    files: dict[str, bytes] = {}
    place = pdf.find(FIRST_OBJECT)
    while found := OBJECT.match(pdf, place):
        place = found.end()
        if length := LENGTH.search(found[2]):
            end = place + int(length[1])
            streams[found[1]] = pdf[place:end]
            place = end + len(END_OF_STREAM)
        elif named := NAMED.match(found[2]):
            files[named[1].decode()] = streams.get(named[2], b"")
    # Another program's additions may replace an attachment.
    return files if TRAILER.fullmatch(pdf, place) else {}
