"""Writes down every hash on the way from real bundles to their headers."""

from functools import partial

from .chain import header_of


def steps(chain, bundles):
    found = []

    def step(name, tag, *parts, **notes):
        digest = chain.hash(tag, *parts)
        message = [f"{tag:02x}"] + [part.hex() for part in parts]
        found.append({"name": name, "message": message, "digest": digest.hex()} | notes)
        return digest

    def log_root(leaf, index, size, path):
        if size == 1:
            return leaf
        half = 1 << (size - 1).bit_length() - 1
        if index < half:
            return step("log node", 0x01, log_root(leaf, index, half, path[:-1]), path[-1])
        right = log_root(leaf, index - half, size - half, path[:-1])
        return step("log node", 0x01, path[-1], right)

    found.append({"name": "empty log", "message": [], "digest": chain.digest(b"").hex()})
    signed, trail = bundles["trail"].header, bundles["trail"].items[0].trail
    step("validator set", 0x25, *chain.set_parts(0, chain.epochs[0]), found_in="trail")
    step("header", 0x21, signed.header, found_in="trail")
    votes = signed.finalization
    found.append({
        "name": "vote", "message": [part.hex() for part in chain.statement(votes)],
        "key": chain.epochs[0][votes.signers[0]].public.hex(),
        "signature": votes.signatures[0].hex(), "found_in": "trail"})

    value = trail.current
    place, namespace = chain.place(value), value.namespace.encode()
    step("asset key", 0x27, bytes([len(namespace)]), namespace, value.key.encode(),
         index_key=place.hex())
    closed = step("closed part", 0x3C, place, value.closed, found_in="value-closed-withheld")
    step("value", 0x12, closed, value.value, found_in="trail")
    node = step("index leaf node", 0x02, place, step("index leaf", 0x11, value.leaf))
    chain.index_root(place, node, value.path.siblings, partial(step, "index node"))
    found[-1] |= {"name": "index root", "found_in": "trail"}

    for name, tag in ("event", 0x10), ("receipt", 0x13):
        proof, state = bundles[name].items[0].log, header_of(bundles[name].header).executed
        leaf = step("log leaf", 0x00, bytes([proof.kind]), step(name, tag, proof.record))
        log_root(leaf, proof.position, state.log_size, proof.path)
        found[-1] |= {"name": "log root", "found_in": name}
    return found
