"""Cases about values, absence, trails and the log (P2 to P6)."""

from yilian.v1.ledger_pb2 import AssetEvent

from .book import PROVEN
from .chain import OTHER, change, flipped, header_of

ZERO = bytes(32)


def proof_of(bundle):
    return getattr(bundle.items[0], bundle.items[0].WhichOneof("proof"))


def vary(book, source, rows):
    """Adds cases that change fields of a bundle's first proof."""
    for name, fault, fields in rows:
        with book.case(f"{source}-{name}", source, fault) as b:
            change(proof_of(b), **fields)


def bad_paths(path, fault):
    first, *rest = path
    return [
        ("path-altered", fault, [flipped(first), *rest]),
        ("path-short", fault, path[:-1]),
        ("path-long", fault, [*path, OTHER]),
        ("path-empty", fault, []),
        ("path-short-digest", "malformed", [first[1:], *rest]),
        ("path-257", "malformed", [OTHER] * 257),
    ]


def alterations(book, _):
    value, event = proof_of(book.bundle("value")), proof_of(book.bundle("event"))
    vary(book, "value", [
        ("altered", "wrongValue", {"value": flipped(value.value)}),
        ("leaf-altered", "notInIndex", {"leaf": flipped(value.leaf)})])
    vary(book, "event", [("altered", "notInLog", {"record": flipped(event.record)})])


def values(book, chain):
    value = proof_of(book.bundle("value"))
    digest = proof_of(book.bundle("value-closed-withheld")).closed_digest
    vary(book, "value", [
        ("of-another-asset", "notInIndex", {"key": value.key + "0"}),
        ("closed-altered", "wrongValue", {"closed": flipped(value.closed)}),
        ("closed-dropped", "wrongValue", {"closed": None}),
        ("closed-twice", "malformed", {"closed_digest": digest}),
        ("path-with-leaf", "malformed", {"path": {"leaf_key": OTHER, "leaf_value": OTHER}}),
        *((name, fault, {"path": {"siblings": path}})
          for name, fault, path in bad_paths(value.path.siblings, "notInIndex"))])
    # The same bytes are hashed, but a byte of the value has moved into the digest.
    shifted = {"closed_digest": digest + value.value[:1], "value": value.value[1:]}
    vary(book, "value-closed-withheld", [
        ("altered", "wrongValue", {"closed_digest": OTHER}), ("shifted", "malformed", shifted)])
    vary(book, "value-public", [("closed-zero", "malformed", {"closed_digest": ZERO})])
    with book.case("value-leaf-long", "value", "malformed") as b:
        chain.plant_value(b, change(proof_of(b), leaf=value.leaf + b"\0"))


def absences(book, chain):
    value, source = proof_of(book.bundle("value")), "absence-other-leaf"
    other, path = proof_of(book.bundle(source)).path, {"siblings": list(value.path.siblings)}
    own = path | {"leaf_key": chain.place(value), "leaf_value": chain.hash(0x11, value.leaf)}
    shifted = own | {
        "leaf_key": own["leaf_key"] + own["leaf_value"][:1], "leaf_value": own["leaf_value"][1:]}
    hidden = path | {"leaf_key": None, "leaf_value": None}
    vary(book, source, [
        ("is-its-own", "absenceNotShown", {"key": value.key, "path": own}),
        ("is-its-own-shifted", "malformed", {"key": value.key, "path": shifted}),
        ("is-its-own-hidden", "absenceNotShown", {"key": value.key, "path": hidden}),
        ("altered", "absenceNotShown", {"path": {"leaf_value": flipped(other.leaf_value)}}),
        ("without-key", "malformed", {"path": {"leaf_key": None}}),
        ("without-value", "malformed", {"path": {"leaf_value": None}})])
    with book.case("absence-other-leaf-misplaced", source, "absenceNotShown") as b:
        proof = change(proof_of(b), path={"leaf_key": OTHER})
        node = chain.hash(0x02, OTHER, other.leaf_value)
        root = chain.index_root(chain.place(proof), node, other.siblings)
        chain.rewrite(b.header, executed={"index_root": root})
    with book.case("absence-path-256", source, PROVEN) as b:
        proof = change(proof_of(b), path=hidden | {"siblings": [OTHER] * 256})
        root = chain.index_root(chain.place(proof), ZERO, proof.path.siblings)
        chain.rewrite(b.header, executed={"index_root": root})

    # In an index with one empty half, only the first bit of a name's place matters.
    relay = [f"relay.{name}" for name in ("client", "epoch", "header", "channel", "identity")]
    for name, halves, namespaces in [
        ("public", (ZERO, OTHER), ["registry.a", "governance.a", "public.a", "public.", *relay]),
        ("private", (OTHER, ZERO), ["invoice", "public", "a.public.a", "relay.clients", "n" * 128]),
    ]:
        with book.case(f"names-{name}", source, PROVEN) as b:
            chain.rewrite(b.header, executed={"index_root": chain.hash(0x03, *halves)})
            b.ClearField("items")
            for index, namespace in enumerate(namespaces):
                key = ["票据 \U00020000\xa0", "", "k" * 128, "k"][min(index, 3)]
                proof = b.items.add().absence
                change(proof, namespace=namespace, key=key, path={"siblings": [OTHER]})
    controls = [0x0A, 0x9F, 0xAD, 0x61C, 0x180E, 0x200B, 0x202E, 0x2060, 0xFEFF, 0xFFFB, 0xE0FFF]
    vary(book, "names-private", [
        ("namespace-empty", "malformed", {"namespace": ""}),
        ("namespace-long", "malformed", {"namespace": "n" * 129}),
        ("namespace-control", "malformed", {"namespace": "invoice\0"}),
        ("key-long", "malformed", {"key": "票" * 43}),
        *((f"key-control-{code:x}", "malformed", {"key": chr(code) + "k"}) for code in controls)])


def trails(book, chain):
    first, second, third, last = proof_of(book.bundle("trail")).events
    altered = change(AssetEvent.FromString(second), actor="insurer").SerializeToString()
    vary(book, "trail", [
        ("newest-part", PROVEN, {"events": [last], "earlier": 3}),
        ("event-altered", "brokenTrail", {"events": [first, altered, third, last]}),
        ("newest-altered", "brokenTrail", {"events": [first, second, third, flipped(last)]}),
        ("oldest-dropped", "brokenTrail", {"events": [second, third, last]}),
        ("event-dropped", "brokenTrail", {"events": [first, third, last], "earlier": 1}),
        ("newest-dropped", "brokenTrail", {"events": [first, second, third], "earlier": 1}),
        ("event-repeated", "brokenTrail", {"events": [first, second, second, third, last]}),
        ("reordered", "brokenTrail", {"events": [first, third, second, last]}),
        ("no-events", "brokenTrail", {"events": [], "earlier": 4}),
        ("miscounted", "brokenTrail", {"earlier": 1}),
        ("value-altered", "wrongValue", {"current": {"value": b"?"}})])
    trail, middle, oldest = book.bundle("trail-in-pages").items
    item, value = type(trail), book.bundle("value-public").items[0]
    for name, fault, chosen in [
        ("dropped", "brokenTrail", [trail, oldest]),
        ("reordered", "brokenTrail", [trail, oldest, middle]),
        ("altered", "brokenTrail", [trail, middle, item(page={"events": [first, altered]})]),
        ("empty", "brokenTrail", [trail, item(page={})]),
        ("before-the-first", "brokenTrail", [trail, middle, oldest, oldest]),
        ("without-proof", "malformed", [trail, item()]),
        ("alone", "malformed", [middle]),
        ("after-a-value", "malformed", [trail, value, middle]),
    ]:
        with book.case(f"page-{name}", "trail-in-pages", fault) as b:
            change(b, items=chosen)
    # Here the validators commit to a history that breaks the rules.
    for name, fault, sequence, fields in [
        ("long", PROVEN, 2**64 - 2, {}),
        ("too-long", "malformed", 2**64 - 1, {}),
        ("other-namespace", "brokenTrail", 3, {"namespace": "settlement"}),
        ("other-key", "brokenTrail", 3, {"key": "k"}),
        ("other-sequence", "brokenTrail", 3, {"sequence": 0}),
        ("other-value", "brokenTrail", 3, {"value_digest": OTHER}),
        ("first-has-previous", "brokenTrail", 0, {}),
    ]:
        with book.case(f"trail-signed-{name}", "trail", fault) as b:
            event = change(AssetEvent.FromString(last), **{"sequence": sequence} | fields)
            proof = change(proof_of(b), events=[event.SerializeToString()], earlier=sequence)
            leaf, head = proof.current.leaf, chain.hash(0x10, proof.events[0])
            proof.current.leaf = sequence.to_bytes(8) + leaf[8:16] + head + leaf[48:]
            chain.plant_value(b, proof.current)


def records(book, chain):
    event = proof_of(book.bundle("event"))
    vary(book, "event", [
        ("as-receipt", "notInLog", {"kind": 2}),
        ("kind-0", "malformed", {"kind": 0}),
        ("kind-257", "malformed", {"kind": 257}),
        ("moved", "notInLog", {"position": event.position ^ 1}),
        *((name, fault, {"path": path})
          for name, fault, path in bad_paths(event.path, "notInLog"))])
    for name, position in ("at-the-size", 1), ("position-of-64-bits", 2**63):
        with book.case(f"event-{name}", "event", "notInLog") as b:
            chain.plant_record(b, 1, event.record)
            proof_of(b).position = position
    with book.case("receipt-kind-3", "receipt", "malformed") as b:
        chain.plant_record(b, 3, proof_of(b).record)
    with book.case("event-path-ends-early", "event", "notInLog") as b:
        chain.plant_record(b, 1, event.record)
        chain.rewrite(b.header, executed={"log_size": 2})


def consistency(book, chain):
    wrong, bundle = "notConsistent", book.bundle("consistency")
    vary(book, "consistency", [
        (name, fault, {"path": path})
        for name, fault, path in bad_paths(proof_of(bundle).path, wrong)])
    with book.case("consistency-older-is-newer", "consistency", wrong) as b:
        height = header_of(bundle.header).height
        chain.rewrite(proof_of(b).older, height=height + 1, executed={"height": height})
    with book.case("consistency-with-itself", "consistency", PROVEN) as b:
        change(proof_of(b), path=[]).older.CopyFrom(b.header)

    # Small logs have every shape of proof.
    def node(left, right):
        return chain.hash(0x01, left, right)

    empty, (p, q, r, s, t) = chain.digest(b""), (chain.hash(0, bytes([n])) for n in range(5))
    two, three, four = node(p, q), node(node(p, q), r), node(node(p, q), node(r, s))
    for name, fault, old, new, path in [
        ("0-to-2", PROVEN, (0, empty), (2, two), []),
        ("2-to-3", PROVEN, (2, two), (3, three), [r]),
        ("3-to-5", PROVEN, (3, three), (5, node(four, t)), [r, s, two, t]),
        ("6-to-7", PROVEN, (6, node(four, two)), (7, node(four, three)), [two, r, four]),
        ("5-to-6", PROVEN, (5, node(four, p)), (6, node(four, two)), [p, q, four]),
        ("empty-with-root", wrong, (0, ZERO), (2, two), []),
        ("empty-with-path", wrong, (0, empty), (2, two), [two]),
        ("equal-with-path", wrong, (2, two), (2, two), [two]),
        ("equal-rewritten", wrong, (2, OTHER), (2, two), []),
        ("shrunk", wrong, (2, two), (1, two), []),
        ("old-rewritten", wrong, (3, OTHER), (4, four), [r, s, two]),
        ("new-rewritten", wrong, (3, three), (4, OTHER), [r, s, two]),
        ("path-ends-early", wrong, (3, three), (5, four), [r, s, two]),
    ]:
        with book.case(f"consistency-{name}", "consistency", fault) as b:
            proof = change(proof_of(b), path=path)
            for signed, (size, root) in (proof.older, old), (b.header, new):
                chain.rewrite(signed, executed={"log_size": size, "log_root": root})
