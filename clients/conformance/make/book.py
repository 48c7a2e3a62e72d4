"""Collects cases in the form of docs/vectors/README.md."""

from base64 import b64encode
from contextlib import contextmanager

from vectors import assemble
from yilian.v1.ledger_pb2 import AssetEvent, Receipt
from yilian.v1.proof_pb2 import ProofBundle

from .chain import header_of

PROVEN = None
COPY_BYTES_MIN = 16


class Book:
    def __init__(self, chain, bundles):
        self.chain, self.cases, self.bytes = chain, [], {}
        for name, bundle in bundles.items():
            self.add(name, None, PROVEN, bundle.SerializeToString())

    def bundle(self, name):
        return ProofBundle.FromString(self.bytes[name])

    @contextmanager
    def case(self, name, source, fault):
        """Lends a copy of an earlier case's bundle, and adds what was made of it."""
        bundle = self.bundle(source)
        yield bundle
        self.add(name, source, fault, bundle.SerializeToString())

    def add(self, name, source, fault, data, genesis=None):
        assert name not in self.bytes, name
        self.bytes[name] = data
        case = {"name": name} | ({"refused": fault} if fault else {})
        if source:
            case |= {"from": source, "bundle": pieces(data, self.bytes[source])}
        else:
            case["bundle"] = [b64encode(data).decode()]
        if genesis is not None:
            case["genesis"] = pieces(genesis, self.chain.genesis)
        if not fault:
            case["proven"] = claims(self.chain, ProofBundle.FromString(data))
        self.cases.append(case)


def pieces(data, source):
    """Describes bytes by runs, ranges of the source, and what is left."""
    found, at = [], 0
    while at < len(data):
        start = data[at:at + COPY_BYTES_MIN]
        again = data.find(start, at + 1, at + 1024)
        unit, times, size = data[at:max(at, again)], 1, len(start)
        while unit and data.startswith(unit, at + times * len(unit)):
            times += 1
        if times > 20:
            found.append({"repeat": pieces(unit, source), "times": times})
            size = times * len(unit)
        elif size == COPY_BYTES_MIN and start in source:
            while at + size < len(data) and data[at:at + size + 1] in source:
                size += 1
            offset = source.find(data[at:at + size])
            found.append([offset, offset + size])
        else:
            size = 1
            before = found.pop() if found and isinstance(found[-1], bytes) else b""
            found.append(before + start[:1])
        at += size
    found = [b64encode(piece).decode() if isinstance(piece, bytes) else piece for piece in found]
    assert assemble(found, source) == data
    return found


def plain(message):
    def value(field):
        content = getattr(message, field.name)
        if field.message_type:
            return plain(content) if message.HasField(field.name) else None
        return content.hex() if isinstance(content, bytes) else str(content)

    return {field.name: value(field) for field in message.DESCRIPTOR.fields}


def claims(chain, bundle):
    """Returns what a bundle says, as the protobuf library decodes it; nothing is checked."""
    def header(signed):
        fields = plain(header_of(signed))
        del fields["format"], fields["suite"]
        return fields | {"hash": chain.hash(0x21, signed.header).hex()}

    def value(proof):
        leaf = proof.leaf
        return {
            "kind": "value", "namespace": proof.namespace, "key": proof.key,
            "leaf": {
                "sequence": str(int.from_bytes(leaf[:8])),
                "position": str(int.from_bytes(leaf[8:16])),
                "head": leaf[16:48].hex(), "value_digest": leaf[48:].hex()},
            "value": proof.value.hex(),
            "closed": None if proof.closed_digest else proof.closed.hex()}

    facts = []
    for item in bundle.items:
        kind = item.WhichOneof("proof")
        proof = getattr(item, kind)
        match kind:
            case "value":
                facts.append(value(proof))
            case "absence":
                facts.append({"kind": kind, "namespace": proof.namespace, "key": proof.key})
            case "trail":
                facts.append({"kind": kind, "current": value(proof.current), "events": []})
            case "log":
                name, message = ("event", AssetEvent) if proof.kind == 1 else ("receipt", Receipt)
                record = plain(message.FromString(proof.record))
                facts.append({"kind": name, "position": str(proof.position), name: record})
            case "consistency":
                facts.append({"kind": kind, "older": header(proof.older)})
        if kind in ("trail", "page"):
            facts[-1]["events"][:0] = [plain(AssetEvent.FromString(each)) for each in proof.events]
            facts[-1]["complete"] = facts[-1]["events"][0]["sequence"] == "0"
    return {"header": header(bundle.header), "facts": facts}
