"""Cases about signatures, headers and epochs (P1, P9, P10)."""

import hashlib

import nacl.bindings as sodium
from yilian.v1.registry_pb2 import ValidatorRecord

from .book import PROVEN
from .chain import OTHER, change, flipped, header_of

SMALL = "absence-other-leaf"
ORDERS = {
    "sm": 0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123,
    "intl": 2**252 + 27742317777372353535851937790883648493,
    "nist": 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551,
}
# The prime and the coefficient b; a is -3.
CURVES = {
    "sm": (2**256 - 2**224 - 2**96 + 2**64 - 1,
           0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93),
    "nist": (2**256 - 2**224 + 2**192 + 2**96 - 1,
             0x5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B),
}
NEUTRAL, OF_ORDER_4 = (1).to_bytes(32, "little"), bytes(32)


def at(height):
    return {"height": height, "executed": {"height": height - 1}}


def signatures(book, chain):
    votes, order = book.bundle(SMALL).header.finalization, ORDERS[chain.suite]
    good, key = votes.signatures[-1], chain.epochs[0][votes.signers[-1]]
    message, r, s = b"".join(chain.statement(votes)), good[:32], good[32:]
    forged = {"altered": flipped(good), "zero": bytes(64), "of-another-signer": votes.signatures[0]}
    if chain.suite == "intl":
        base = sodium.crypto_scalarmult_ed25519_base_noclamp((1).to_bytes(32, "little"))
        mixed = sodium.crypto_core_ed25519_add(base, OF_ORDER_4)
        forged["s-not-reduced"] = r + (int.from_bytes(s, "little") + order).to_bytes(32, "little")
        forged["r-neutral"] = edwards_signature(key, message, NEUTRAL, 0)
        forged["r-of-mixed-order"] = edwards_signature(key, message, mixed, 1)
    else:
        forged["s-is-the-order"] = r + order.to_bytes(32)
        forged["s-is-minus-r"] = r + (order - int.from_bytes(r)).to_bytes(32)
        forged["s-negated"] = r + (order - int.from_bytes(s)).to_bytes(32)
    if chain.suite == "sm":
        forged["with-another-id"] = chain.sign(key, message, signer_id="node")
    for name, signature in forged.items():
        fault = PROVEN if (chain.suite, name) == ("nist", "s-negated") else "notFinalised"
        with book.case(f"signature-{name}", SMALL, fault) as b:
            b.header.finalization.signatures[-1] = signature


def edwards_signature(key, message, point, nonce):
    """Signs with a point R that no honest signer would choose."""
    secret = int.from_bytes(hashlib.sha512(key.secret).digest()[:32], "little")
    secret = secret & (1 << 254) - 8 | 1 << 254
    challenge = int.from_bytes(hashlib.sha512(point + key.public + message).digest(), "little")
    return point + ((nonce + challenge * secret) % ORDERS["intl"]).to_bytes(32, "little")


def appoint(chain, bundle, validators):
    """Lets epoch 0 hand over to these validators, of whom the first three sign the header."""
    digest, link = chain.hash(0x25, *chain.set_parts(1, validators)), bundle.epochs[0]
    records = [ValidatorRecord(name=key.name, signing_key=key.public) for key in validators]
    change(link, validators=records)
    chain.rewrite(link.last, next_validator_set=digest)
    chain.rewrite(bundle.header, validators, validator_set=digest, next_validator_set=digest)


def keys(book, chain):
    *others, last = chain.epochs[1]
    good = last.public
    forged = {"short": good[:-1], "long": good + b"\0"}
    if chain.suite == "intl":
        forged |= {
            "off-the-curve": (2).to_bytes(32, "little"), "neutral": NEUTRAL,
            "of-small-order": OF_ORDER_4,
            "of-mixed-order": sodium.crypto_core_ed25519_add(good, OF_ORDER_4)}
    else:
        prime, b = CURVES[chain.suite]
        x = next(x for x in range(1, 99) if pow(x**3 - 3 * x + b, prime // 2, prime) == 1)
        y = pow(x**3 - 3 * x + b, (prime + 1) // 4, prime)
        forged |= {
            "off-the-curve": flipped(good), "zero": b"\4" + bytes(64),
            "compressed": bytes([2 + good[-1] % 2]) + good[1:33],
            "hybrid": bytes([6 + good[-1] % 2]) + good[1:],
            "not-reduced": b"\4" + (x + prime).to_bytes(32) + y.to_bytes(32)}
    for name, public in forged.items():
        with book.case(f"key-{name}", "one-epoch-later", "malformed") as bundle:
            appoint(chain, bundle, [*others, last._replace(public=public)])


def certificates(book, chain):
    first, view = chain.epochs[0], header_of(book.bundle(SMALL).header).view
    for name, fault, how in [
        ("of-all", PROVEN, {"signers": [0, 1, 2, 3]}),
        ("too-few", "notFinalised", {"signers": [0, 1]}),
        ("none", "notFinalised", {"signers": []}),
        ("duplicate-voter", "malformed", {"signers": [0, 1, 1]}),
        ("out-of-order", "malformed", {"signers": [0, 2, 1]}),
        ("unknown-voter", "notFinalised", {"signers": [0, 1, 4]}),
        ("impossible-voter", "malformed", {"signers": [0, 1, 31]}),
        ("only-notarize", "notFinalised", {"kind": 1}),
        ("for-another-chain", "notFinalised", {"chain_id": OTHER}),
    ]:
        with book.case(f"votes-{name}", SMALL, fault) as b:
            chain.vote(b.header.finalization, first, **how)
    for name, fault, fields in [
        ("for-another-header", "notFinalised", {"block": OTHER}),
        ("of-another-epoch", "notFinalised", {"epoch": 1}),
        ("of-an-earlier-view", "notFinalised", {"view": view - 1}),
        ("of-a-later-view", PROVEN, {"view": 2**64 - 1}),
    ]:
        with book.case(f"votes-{name}", SMALL, fault) as b:
            chain.vote(change(b.header.finalization, **fields), first)
    *quorum, last = book.bundle("votes-of-all").header.finalization.signatures
    for name, fault, rest in [
        ("wrong-beyond-the-quorum", "notFinalised", [flipped(last)]),
        ("signature-missing", "malformed", []),
        ("signature-extra", "malformed", [last, last]),
        ("signature-long", "malformed", [last + b"\0"]),
    ]:
        with book.case(f"votes-{name}", "votes-of-all", fault) as b:
            b.header.finalization.signatures[:] = quorum + rest
    with book.case("votes-missing", SMALL, "notFinalised") as b:
        b.header.ClearField("finalization")
    with book.case("votes-one-of-three", "two-epochs-later", "notFinalised") as b:
        chain.vote(b.header.finalization, chain.epochs[2], [0])
    with book.case("votes-of-a-replaced-key", "one-epoch-later", "notFinalised") as b:
        chain.vote(b.header.finalization, first, [0, 1, 3])
    with book.case("votes-of-old-validators", "two-epochs-later", "notFinalised") as b:
        chain.vote(b.header.finalization, first)


def headers(book, chain):
    for name, fault, fields in [
        ("format", "malformed", {"format": 2}),
        ("suite", "malformed", {"suite": 3}),
        ("short-digest", "malformed", {"parent": OTHER[1:]}),
        ("unknown-field", "malformed", {"suffix": b"\x68\1"}),
        ("other-chain", "otherChain", {"chain_id": OTHER}),
        ("other-validators", "otherValidators", {"validator_set": OTHER}),
        ("epoch-of-64-bits", "unknownEpoch", {"epoch": 2**63}),
        ("lag-0", "contradiction", {"height": 99, "executed": {"height": 99}}),
        ("lag-8", PROVEN, {"height": 99, "executed": {"height": 91}}),
        ("lag-9", "contradiction", {"height": 99, "executed": {"height": 90}}),
        ("lag-of-64-bits", "contradiction", {"height": 2**64 - 1}),
        ("lag-wraps", "contradiction", {"height": 1, "executed": {"height": 2**64 - 1}}),
        ("height-of-64-bits", PROVEN, at(2**63)),
    ]:
        with book.case(f"header-{name}", SMALL, fault) as b:
            chain.rewrite(b.header, **fields)
    end = header_of(book.bundle("one-epoch-later").epochs[0].last).height
    with book.case("header-before-its-epoch", "one-epoch-later", "contradiction") as b:
        chain.rewrite(b.header, **at(end))
    for name, fields in [
        ("after-its-epoch", at(end + 1)),
        ("in-place-of-the-last", at(end)),
        ("ends-its-epoch-early", {"next_validator_set": OTHER}),
        ("ends-its-epoch-otherwise", at(end) | {"next_validator_set": OTHER}),
    ]:
        with book.case(f"header-{name}", "consistency-over-epochs", "contradiction") as b:
            chain.rewrite(b.items[0].consistency.older, **fields)
    with book.case("header-last-of-its-epoch", "one-epoch-later", PROVEN) as b:
        last = b.epochs[0].last
        b.items[0].consistency.older.CopyFrom(last)
        state = header_of(last).executed
        chain.rewrite(b.header, executed={"log_root": state.log_root, "log_size": state.log_size})


def links(book, chain):
    first, second = book.bundle("two-epochs-later").epochs
    for name, fault, chosen in [
        ("none", "unknownEpoch", []),
        ("last-dropped", "unknownEpoch", [first]),
        ("first-dropped", "brokenLink", [second]),
        ("reordered", "brokenLink", [second, first]),
        ("repeated", "brokenLink", [first, first, second]),
    ]:
        with book.case(f"links-{name}", "two-epochs-later", fault) as b:
            change(b, epochs=chosen)
    with book.case("links-beyond-the-header", SMALL, "malformed") as b:
        b.epochs.append(first)
    for name, fault, fields in [
        ("other-chain", "otherChain", {"chain_id": OTHER}),
        ("other-epoch", "brokenLink", {"epoch": 2}),
        ("other-validators", "brokenLink", {"validator_set": OTHER}),
        ("before-its-epoch", "brokenLink", at(header_of(first.last).height)),
        ("not-last", "brokenLink", {"next_validator_set": header_of(second.last).validator_set}),
        ("signed-by-successors", "brokenLink", {"keys": chain.epochs[2]}),
    ]:
        with book.case(f"link-{name}", "two-epochs-later", fault) as b:
            chain.rewrite(b.epochs[1].last, **fields)
    with book.case("link-too-few-votes", "one-epoch-later", "brokenLink") as b:
        chain.vote(b.epochs[0].last.finalization, chain.epochs[0], [0, 1])
    with book.case("link-no-votes", "one-epoch-later", "brokenLink") as b:
        b.epochs[0].last.ClearField("finalization")
    with book.case("links-10001", "link-no-votes", "malformed") as b:
        del b.epochs[0].validators[1:]
        b.epochs.extend([b.epochs[0]] * 10_000)
    *others, last = chain.epochs[1]
    with book.case("link-usurped", "one-epoch-later", "brokenLink") as b:
        appoint(chain, b, [last])
        b.epochs[0].last.CopyFrom(first.last)
    for name, fault, validators in [
        ("one", PROVEN, [last._replace(name="n" * 64)]),
        ("none", "malformed", []),
        ("five-need-four-votes", "notFinalised",
         [*chain.epochs[0], last._replace(name="node-4")]),
        ("one-name-twice", "malformed", [*others, last._replace(name="node-0")]),
        ("one-key-twice", "malformed", [*others, others[0]._replace(name="node-3")]),
        ("name-empty", "malformed", [last._replace(name="")]),
        ("name-long", "malformed", [last._replace(name="n" * 65)]),
        ("name-with-blank", "malformed", [last._replace(name="node 3")]),
        ("name-with-line-feed", "malformed", [last._replace(name="node-3\n")]),
    ]:
        with book.case(f"validators-{name}", "one-epoch-later", fault) as b:
            appoint(chain, b, validators)


def lists(book, chain):
    """A healthy network certifies each block, so the keys sign a child for an older header."""
    ends = {"next_validator_set": OTHER}
    for name, fault, changes, certified in [
        ("good", PROVEN, [{}, {}, {}], {2}),
        ("gap", "notLinked", [{}, at(99)], {1}),
        ("other-parent", "notLinked", [{}, {"parent": OTHER}], {1}),
        ("beyond-an-end", "notLinked", [{}, ends, {}], {1, 2}),
        ("end-without-votes", "notFinalised", [ends, {}], {1}),
        ("last-without-votes", "notFinalised", [{}, {}, {}], {1}),
        ("wrong-votes-between", "notFinalised", [{}, {"keys": chain.epochs[2]}, {}], {1, 2}),
        ("needless", "malformed", [{}, {}], {0, 1}),
    ]:
        with book.case(f"descendants-{name}", "consistency", fault) as b:
            proof, link = b.items[0].consistency, {}
            proof.descendants.extend([proof.older] * (len(changes) - 1))
            for index, signed in enumerate([proof.older, *proof.descendants]):
                chain.rewrite(signed, **link | changes[index])
                link = at(header_of(signed).height + 1) | {"parent": signed.finalization.block}
                if index not in certified:
                    signed.ClearField("finalization")
    for count, fault in (0, "notFinalised"), (999, "notLinked"), (1000, "malformed"):
        with book.case(f"descendants-{count}", "descendants-good", fault) as b:
            proof = b.items[0].consistency
            change(proof, descendants=[proof.older] * count)
