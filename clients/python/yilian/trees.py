"""Paths in the index and in the operation log (docs/spec/04-state.md)."""

from .errors import Fault
from .suites import Domain

PUBLIC_PREFIXES = ("registry.", "governance.", "public.")
PUBLIC_NAMESPACES = {
    "relay.client", "relay.epoch", "relay.header", "relay.channel", "relay.identity"}


def index_key(suite, namespace, key, legacy=False):
    """Returns an asset's place in the index; public assets lie in the first half (S1)."""
    encoded = namespace.encode()
    digest = suite.hash(Domain.ASSET_KEY, bytes([len(encoded)]), encoded, key.encode())
    if legacy:
        return digest
    is_public = namespace.startswith(PUBLIC_PREFIXES) or namespace in PUBLIC_NAMESPACES
    return bytes([digest[0] & 0x7F if is_public else digest[0] | 0x80]) + digest[1:]


def index_sides(place, depth):
    """Tells for each sibling, nearest first, whether it is on the left."""
    return [place[bit // 8] << bit % 8 & 0x80 != 0 for bit in reversed(range(depth))]


def index_root(suite, place, node, path):
    return _climb(suite, Domain.INDEX_NODE, node, zip(index_sides(place, len(path)), path))


def check_inclusion(suite, state, leaf, position, path):
    """Checks that a state's log has the leaf (RFC 9162, 2.1.3.2)."""
    fault, reason = Fault.NOT_IN_LOG, f"the record is not in the log at position {position}"
    fault.unless(position < state.log_size, reason)
    sides = _log_sides(position, state.log_size - 1)
    fault.unless(len(path) == len(sides), reason)
    fault.unless(_climb(suite, Domain.LOG_NODE, leaf, zip(sides, path)) == state.log_root, reason)


def check_consistency(suite, old, new, path):
    """Checks that the new state's log begins with the old one's (RFC 9162, 2.1.4.2)."""
    fault = Fault.NOT_CONSISTENT
    reason = f"the log of height {new.height} does not begin with that of height {old.height}"
    fault.unless(old.log_size <= new.log_size, reason)
    if old.log_size in (new.log_size, 0):
        root = new.log_root if old.log_size == new.log_size else suite.digest(b"")
        fault.unless(not path, reason)
        fault.unless(old.log_root == root, reason)
        return
    # The path starts at the old log's last complete subtree, and omits it if that is the whole log.
    index, last = old.log_size - 1, new.log_size - 1
    while index & 1:
        index, last = index >> 1, last >> 1
    nodes = path if index else [old.log_root, *path]
    sides = _log_sides(index, last)
    fault.unless(len(nodes) == len(sides) + 1, reason)
    steps = list(zip(sides, nodes[1:]))
    old_steps = [(is_left, sibling) for is_left, sibling in steps if is_left]
    fault.unless(_climb(suite, Domain.LOG_NODE, nodes[0], old_steps) == old.log_root, reason)
    fault.unless(_climb(suite, Domain.LOG_NODE, nodes[0], steps) == new.log_root, reason)


def _log_sides(index, last):
    sides = []
    while last:
        # The last node of a level has no sibling on its right.
        if index & 1 or index != last:
            sides.append(index & 1 == 1)
        index, last = index >> 1, last >> 1
    return sides


def _climb(suite, domain, node, steps):
    for is_left, sibling in steps:
        node = suite.hash(domain, sibling + node if is_left else node + sibling)
    return node
