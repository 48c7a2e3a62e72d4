"""Proves a bundle's items against its header (P2 to P6). Field numbers: proof.proto."""

import re
from struct import unpack

from . import trees
from .errors import Fault, NotProven
from .facts import (
    Absence, Consistency, Leaf, LegacyProven, LoggedEvent, LoggedReceipt, Proven, Trail, Value)
from .messages import Event, Receipt, decode_record
from .suites import Domain
from .wire import decode, sized

ZERO = bytes(32)
NAME_BYTES_MAX = 128
SIBLINGS_MAX = 256
DESCENDANTS_MAX = 999
EVENT, RECEIPT = 1, 2
CONTROL = re.compile(
    r"[\x00-\x1f\x7f-\x9f\xad\u061c\u180e\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff"
    r"\ufff9-\ufffb\U000e0000-\U000e0fff]")


def prove(suite, epochs, header, items, legacy):
    """Items that fail in today's format count in the legacy one, if they show it (P11)."""
    try:
        return Items(suite, epochs, header, legacy).prove(items)
    except NotProven as error:
        if legacy:
            raise
        older = Items(suite, epochs, header, legacy=True)
        try:
            proven = older.prove(items)
        except NotProven as other:
            raise (other if older.has_shown_legacy else error) from None
        if not older.has_shown_legacy:
            raise
        return proven


class Items:
    """The items of one bundle, whose header is proven."""

    def __init__(self, suite, epochs, header, legacy=False):
        self.has_shown_legacy = False
        self._legacy = legacy
        self._suite = suite
        self._epochs = epochs
        self._header = header
        self._state = header.executed

    def prove(self, items):
        facts = []
        for item in items:
            decode(item, lambda r: self._take(r, facts))
        facts = tuple(fact.finish() if isinstance(fact, OpenTrail) else fact for fact in facts)
        return (LegacyProven if self._legacy else Proven)(self._header, facts)

    def _take(self, r, facts):
        fact = (
            r.optional(1, self._value) or r.optional(2, self._absence) or r.optional(3, self._trail)
            or r.optional(4, self._record) or r.optional(5, self._consistency))
        if fact:
            facts.append(fact)
            return
        page = r.optional(6, lambda r: self._events(r, 1))
        Fault.MALFORMED.unless(page is not None, "an item has no proof")
        Fault.MALFORMED.unless(facts and isinstance(facts[-1], OpenTrail), "a page has no trail")
        facts[-1].take(page)

    def _value(self, r):
        suite = self._suite
        namespace, key, place = self._asset(r)
        encoded, value = r.bytes(3), r.bytes(4)
        path, other = r.message(5, _index_path)
        closed, closed_digest = r.bytes(6), r.bytes(7)
        Fault.MALFORMED.unless(other is None, "a value's path has a leaf of its own")
        node = suite.hash(Domain.INDEX_LEAF_NODE, place, suite.hash(Domain.INDEX_LEAF, encoded))
        is_there = trees.index_root(suite, place, node, path) == self._state.index_root
        Fault.NOT_IN_INDEX.unless(is_there, f"'{namespace}/{key}' is not in the index as claimed")
        if self._legacy:
            is_legacy = len(encoded) != 80 and not closed and not closed_digest
            Fault.MALFORMED.unless(is_legacy, "a value is not in the legacy format")
            leaf = decode(encoded, _legacy_leaf)
            self.has_shown_legacy = True
        else:
            leaf = Leaf(*unpack(">QQ32s32s", sized(encoded, 80)))
        Fault.MALFORMED.unless(leaf.sequence + 1 < 1 << 64, "a leaf has too many events")
        if closed_digest:
            Fault.MALFORMED.unless(not closed, "a closed part comes with its digest")
            Fault.MALFORMED.unless(sized(closed_digest, 32) != ZERO, "a closed digest is zero")
            closed = None
        elif not self._legacy:
            closed_digest = suite.hash(Domain.CLOSED_PART, place, closed) if closed else ZERO
        is_same = suite.hash(Domain.VALUE, closed_digest, value) == leaf.value_digest
        Fault.WRONG_VALUE.unless(is_same, f"'{namespace}/{key}' has another value on the ledger")
        return Value(namespace, key, leaf, value, closed)

    def _absence(self, r):
        namespace, key, place = self._asset(r)
        path, other = r.message(3, _index_path)
        is_absent = self._lacks(place, path, other)
        Fault.ABSENCE_NOT_SHOWN.unless(is_absent, f"'{namespace}/{key}' may exist")
        if self._legacy:
            # Every state of today's format has the settings under this key.
            settings = trees.index_key(self._suite, "governance.settings", "current")
            self.has_shown_legacy |= self._lacks(settings, path, other)
        return Absence(namespace, key)

    def _lacks(self, place, path, other):
        node = ZERO
        if other:
            other_place, digest = other
            sides = trees.index_sides(place, len(path))
            if other_place == place or trees.index_sides(other_place, len(path)) != sides:
                return False
            node = self._suite.hash(Domain.INDEX_LEAF_NODE, other_place, digest)
        return trees.index_root(self._suite, place, node, path) == self._state.index_root

    def _trail(self, r):
        current, events, earlier = r.message(1, self._value), self._events(r, 2), r.integer(3)
        trail = OpenTrail(current)
        trail.take(events)
        (newest, _), count = events[-1], len(events) + earlier
        broken, name = Fault.BROKEN_TRAIL, f"the trail of '{current.namespace}/{current.key}'"
        broken.unless(count - 1 == current.leaf.sequence, f"{name} does not have {count} events")
        broken.unless(newest.value_digest == current.leaf.value_digest, f"{name} has another value")
        return trail

    def _record(self, r):
        kind, record, position, path = r.integer(1), r.bytes(2), r.integer(3), _path(r, 4)
        Fault.MALFORMED.unless(kind in (EVENT, RECEIPT), f"a record is of kind {kind}")
        digest = self._suite.hash(Domain.EVENT if kind == EVENT else Domain.RECEIPT, record)
        leaf = self._suite.hash(Domain.LOG_LEAF, bytes([kind]), digest)
        trees.check_inclusion(self._suite, self._state, leaf, position, path)
        if kind == EVENT:
            return LoggedEvent(position, decode_record(record, Event.read))
        return LoggedReceipt(position, decode_record(record, Receipt.read))

    def _consistency(self, r):
        read = self._epochs.read_header
        (older, certificate), path = r.message(1, read), _path(r, 2)
        descendants = [decode(header, read) for header in r.list(3, DESCENDANTS_MAX)]
        Fault.MALFORMED.unless(not (certificate and descendants), "a header is proven twice")
        self._epochs.prove([(older, certificate), *descendants])
        is_older = older.height <= self._header.height
        Fault.NOT_CONSISTENT.unless(is_older, f"header {older.height} is newer than the bundle's")
        trees.check_consistency(self._suite, older.executed, self._state, path)
        return Consistency(older)

    def _asset(self, r):
        namespace, key = r.text(1), r.text(2)
        Fault.MALFORMED.unless(namespace, "an asset has no namespace")
        for part in namespace, key:
            Fault.MALFORMED.unless(len(part.encode()) <= NAME_BYTES_MAX, "a name is too long")
            # Absence can be proven of any name, also of one that looks like another when shown.
            Fault.MALFORMED.unless(not CONTROL.search(part), "a name has control characters")
        return namespace, key, trees.index_key(self._suite, namespace, key, self._legacy)

    def _events(self, r, number):
        return [
            (decode_record(event, Event.read), self._suite.hash(Domain.EVENT, event))
            for event in r.each(number)]


class OpenTrail:
    """A trail that pages may continue. It grows backwards, as each event names the one before."""

    def __init__(self, current):
        self._current = current
        self._events = []

    def take(self, page):
        current, broken = self._current, Fault.BROKEN_TRAIL
        broken.unless(page, "a page has no events")
        for event, digest in reversed(page):
            sequence = current.leaf.sequence - len(self._events)
            named = self._events[-1].previous if self._events else current.leaf.head
            name = f"event {sequence} of '{current.namespace}/{current.key}'"
            broken.unless(digest == named, f"{name} is not the one on the ledger")
            broken.unless(event.namespace == current.namespace, f"{name} has another namespace")
            broken.unless(event.key == current.key, f"{name} has another key")
            broken.unless(event.sequence == sequence, f"{name} has another sequence")
            broken.unless(sequence != 0 or event.previous == ZERO, f"{name} names one before it")
            self._events.append(event)

    def finish(self):
        events = tuple(reversed(self._events))
        return Trail(self._current, events, complete=events[0].sequence == 0)


def _legacy_leaf(r):
    return Leaf(r.integer(1), head=r.digest(2), value_digest=r.digest(3), position=r.integer(4))


def _path(r, number):
    return [sized(sibling, 32) for sibling in r.list(number, SIBLINGS_MAX)]


def _index_path(r):
    path, place, digest = _path(r, 1), r.bytes(2), r.bytes(3)
    return path, (sized(place, 32), sized(digest, 32)) if place or digest else None
