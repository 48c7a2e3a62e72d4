"""Cases about encodings and the genesis file (W1, W2, P8, G1)."""

import re

from mutants import field, split, varint
from yilian.v1.ledger_pb2 import AssetEvent, Receipt

from .book import PROVEN
from .chain import OTHER, change


def bundles(book, _):
    source = "value-public"
    good, bundle = book.bytes[source], book.bundle(source)
    (_, signed), (_, item) = split(good)[1:]
    version, header, items = field(1, 1), field(2, signed), field(3, item)
    front, value = version + header, bundle.items[0].value.SerializeToString()
    unpacked = b"".join(
        b"".join(field(5, signer) for signer in content) if number == 5 else field(number, content)
        for number, content in split(bundle.header.finalization.SerializeToString()))
    unpacked = field(2, field(1, bundle.header.header) + field(2, unpacked))
    for name, data in {
        "empty": b"",
        "format-2": field(1, 2) + header + items,
        "format-of-33-bits": field(1, 2**32 + 1) + header + items,
        "no-header": version + items,
        "no-items": front,
        "empty-item": good + field(3, b""),
        "two-proofs-in-an-item": front + field(3, item + field(6, b"")),
        "cut-off": good[:-1],
        "length-beyond-the-end": front + b"\x1a" + varint(len(item) + 1) + item,
        "length-of-64-bits": front + b"\x1a" + varint(2**63 + len(item)) + item,
        "trailing-zero": good + b"\0",
        "unknown-field": good + field(5, 1),
        "unknown-inner-field": front + field(3, field(1, value + field(8, 1))),
        "empty-field-written": front + field(3, field(1, value + field(6, b""))),
        "field-repeated": version + good,
        "fields-reordered": version + items + header,
        "signers-not-packed": version + unpacked + items,
        "number-padded": b"\x08\x81\0" + header + items,
        "number-endless": b"\x08" + b"\x81" * 1000,
        "tag-padded": b"\x88\0\1" + header + items,
    }.items():
        book.add(f"bundle-{name}", source, "malformed", data)
    with book.case("bundle-last-item-forged", "many-items", "wrongValue") as b:
        b.items[-1].value.value += b"\0"


def records(book, chain):
    """The validators commit to each of these, so that only its form is wrong."""
    def event(**fields):
        message = AssetEvent.FromString(book.bundle("event").items[0].log.record)
        return change(message, **fields).SerializeToString()

    def receipt(**fields):
        message = Receipt.FromString(book.bundle("receipt").items[0].log.record)
        return change(message, **fields).SerializeToString()

    unended = event(previous_position=0)
    room = 256 * 1024 - len(event(details=None)) - 4
    for name, fault, record in [
        ("event-with-origin", PROVEN,
         event(origin={"chain_id": OTHER, "transaction_id": chain.id}, call_index=2**32 - 1)),
        ("event-half-an-origin", "malformed", event(origin={"chain_id": OTHER})),
        ("event-short-digest", "malformed", event(transaction_id=OTHER[1:])),
        ("event-too-large", "malformed", event(details=bytes(room + 1))),
        ("event-zero-written", "malformed", unended + field(14, 0)),
        ("event-number-of-65-bits", "malformed", unended + field(14, 2**64 + 1)),
        ("event-overlong-text", "malformed", field(1, b"\xc1\xa1") + event(namespace=None)),
        ("event-surrogate", "malformed", field(1, b"\xed\xa0\x80") + event(namespace=None)),
        ("receipt-no-events", PROVEN, receipt(success=None) + field(7, b"")),
        ("receipt-no-outcome", "malformed", receipt(success=None)),
        ("receipt-two-outcomes", "malformed", receipt() + field(8, b"")),
        ("receipt-count-of-33-bits", "malformed",
         receipt(success=None) + field(7, field(1, 2**32))),
    ]:
        source = name.split("-")[0]
        with book.case(name, source, fault) as b:
            chain.plant_record(b, 1 if source == "event" else 2, record)


def genesis(book, chain):
    good = chain.genesis
    respelled = good.replace(b"signing_key", b"signingKey").replace(b"=", b"")
    for name, fault, document in [
        ("one-blank-more", "otherChain", good + b" "),
        ("respelled", "otherChain", respelled.replace(b"+", b"-").replace(b"\\/", b"_")),
        ("too-large", "badGenesis", good.ljust((4 << 20) + 1)),
        ("cut-off", "badGenesis", good[:-3]),
        ("no-object", "badGenesis", b"[]"),
        ("format-2", "badGenesis", good.replace(b'"format" : 1', b'"format" : 2')),
        ("unknown-suite", "badGenesis", good.replace(b'"sm"', b'"rsa"')),
        ("keys-of-another-suite", "badGenesis", good.replace(b'"sm"', b'"nist"')),
        ("one-name-twice", "badGenesis", good.replace(b"node-1", b"node-0")),
        ("no-validators", "badGenesis", re.sub(rb'(?s)("validators" : \[).*\]', rb"\1]", good)),
    ]:
        book.add(f"genesis-{name}", "value-public", fault, book.bytes["value-public"], document)
