"""Proves headers, from the validators of the genesis file on (P1, P9, P10)."""

import re
from struct import pack
from typing import NamedTuple

from .errors import Fault
from .messages import Header
from .suites import Domain
from .wire import decode, sized

VALIDATORS_MAX = 31
EXECUTION_LAG_MAX = 8
FINALIZE = 3


class Epoch:
    """The period of office of one set of validators, given as pairs of name and key."""

    def __init__(self, suite, number, validators, after):
        count = len(validators)
        Fault.MALFORMED.unless(1 <= count <= VALIDATORS_MAX, f"an epoch has {count} validators")
        encoded = pack(">QB", number, count)
        for name, key in validators:
            Fault.MALFORMED.unless(re.fullmatch("[!-~]{1,64}", name), "a validator has a bad name")
            Fault.MALFORMED.unless(suite.is_key(key), f"validator {name} has a bad key")
            encoded += pack(">H", len(name)) + name.encode() + pack(">H", len(key)) + key
        self.keys = [key for _, key in validators]
        Fault.MALFORMED.unless(len(dict(validators)) == count, "two validators have one name")
        Fault.MALFORMED.unless(len(set(self.keys)) == count, "two validators have one key")
        self.hash = suite.hash(Domain.VALIDATOR_SET, encoded)
        self.after = after
        # Any two quorums must share an honest validator; 2f + 1 is too few unless n is 3f + 1.
        self.quorum = (count + (count - 1) // 3 + 2) // 2


class Certificate(NamedTuple):
    epoch: int
    view: int
    parent_view: int
    block: bytes
    votes: list[tuple[int, bytes]]

    @classmethod
    def read(cls, r):
        subject = r.integer(1), r.integer(2), r.integer(3), r.digest(4)
        signers = r.bytes(5)  # Packed numbers below 128 take one byte each.
        signatures = [sized(signature, 64) for signature in r.list(6, VALIDATORS_MAX)]
        Fault.MALFORMED.unless(len(signers) == len(signatures), "each signer needs one signature")
        for before, signer in zip([-1, *signers], signers):
            Fault.MALFORMED.unless(signer < VALIDATORS_MAX, f"no epoch has a validator {signer}")
            Fault.MALFORMED.unless(before < signer, f"signer {signer} is repeated or out of order")
        return cls(*subject, list(zip(signers, signatures)))


class Link(NamedTuple):
    """A link that was proven, with the epoch that it leads to."""

    encoded: bytes
    last: Header
    epoch: Epoch
    signatures: int


class Epochs:
    """The epochs that the links of one bundle lead to."""

    def __init__(self, suite, chain_id, first, signatures_max, is_signed):
        self._is_signed = is_signed
        self._suite = suite
        self._chain_id = chain_id
        self._epochs = [first]
        self._last_headers = []
        self._signatures_left = signatures_max

    @property
    def newest(self):
        return len(self._last_headers)

    def read_header(self, r):
        """Reads a `ProvenHeader` of this chain: the header, and its certificate or `None`."""
        header = r.message(1, lambda r: Header.read(r, self._suite, self._chain_id))
        return header, r.optional(2, Certificate.read)

    def follow_all(self, links: list[bytes], known: tuple[Link, ...]) -> tuple[Link, ...]:
        """Follows encoded links. As far as they repeat the known ones, they are only counted."""
        followed = []
        for index, encoded in enumerate(links):
            if index < len(known) and known[index].encoded == encoded:
                link = known[index]
                self._count(link.signatures)
                self._epochs.append(link.epoch)
                self._last_headers.append(link.last)
            else:
                known, left = (), self._signatures_left
                decode(encoded, self.follow)
                signatures = left - self._signatures_left
                link = Link(bytes(encoded), self._last_headers[-1], self._epochs[-1], signatures)
            followed.append(link)
        return tuple(followed)

    def follow(self, r):
        """Reads an `EpochLink`, and trusts the epoch that it leads to (P10)."""
        header, certificate = r.message(1, self.read_header)
        records = r.list(2, VALIDATORS_MAX)
        validators = [decode(record, lambda r: (r.text(1), r.bytes(2))) for record in records]
        epoch = self._epochs[-1]
        following = Epoch(self._suite, self.newest + 1, validators, header.height)
        broken, link = Fault.BROKEN_LINK, f"link {self.newest}"
        broken.unless(header.epoch == self.newest, f"{link} is of epoch {header.epoch}")
        broken.unless(header.validator_set == epoch.hash, f"{link} is of other validators")
        broken.unless(header.height > epoch.after, f"{link} lies before its epoch")
        # The hash covers the epoch's number, so this also shows that the header ends its epoch.
        broken.unless(header.next_validator_set == following.hash, f"{link} names other successors")
        self._check_votes(header, certificate, epoch, broken)
        self._epochs.append(following)
        self._last_headers.append(header)

    def prove(self, headers):
        """Proves consecutive headers by the last one's certificate; returns the first (P1, P9)."""
        for index, (header, certificate) in enumerate(headers):
            epoch = self._epoch_of(header)
            if certificate or header.ends_epoch or index == len(headers) - 1:
                self._check_votes(header, certificate, epoch, Fault.NOT_FINALISED)
            if index > 0:
                parent, _ = headers[index - 1]
                reason = f"header {header.height} does not follow from the one before"
                Fault.NOT_LINKED.unless(header.height == parent.height + 1, reason)
                Fault.NOT_LINKED.unless(header.parent == parent.hash, reason)
                Fault.NOT_LINKED.unless(header.validator_set == parent.next_validator_set, reason)
        return headers[0][0]

    def _epoch_of(self, header):
        number, name = header.epoch, f"header {header.height}"
        Fault.UNKNOWN_EPOCH.unless(number <= self.newest, f"no link leads to epoch {number}")
        epoch = self._epochs[number]
        is_theirs = header.validator_set == epoch.hash
        Fault.OTHER_VALIDATORS.unless(is_theirs, f"{name} names other validators than its epoch")
        wrong = Fault.CONTRADICTION
        wrong.unless(header.height > epoch.after, f"{name} lies before its epoch")
        if number < self.newest and header.hash != self._last_headers[number].hash:
            wrong.unless(header.height < self._last_headers[number].height, f"{name} is too late")
            wrong.unless(not header.ends_epoch, f"{name} is not the last of its epoch")
        lag = header.height - header.executed.height
        wrong.unless(lag > 0, f"{name} names a state that is not below it")
        wrong.unless(lag <= EXECUTION_LAG_MAX, f"{name} names a state {lag} blocks below it")
        return epoch

    def _count(self, signatures: int) -> None:
        self._signatures_left -= signatures
        Fault.TOO_LARGE.unless(self._signatures_left >= 0, "the bundle has too many signatures")

    def _check_votes(self, header, certificate, epoch, fault):
        name = f"the certificate of header {header.height}"
        fault.unless(certificate is not None, f"{name} is missing")
        number, view, parent_view, block, votes = certificate
        fault.unless(block == header.hash, f"{name} is for another header")
        fault.unless(number == header.epoch, f"{name} is of another epoch")
        # A block may be proposed again, and become final in a later view.
        fault.unless(view >= header.view, f"{name} is of an earlier view")
        fault.unless(len(votes) >= epoch.quorum, f"{name} has {len(votes)} of {epoch.quorum} votes")
        self._count(len(votes))
        subject = pack(">QBQQ", number, FINALIZE, view, parent_view)
        statement = b"SIMPLEX1" + self._chain_id + subject + block
        for signer, signature in votes:
            fault.unless(signer < len(epoch.keys), f"{name} has the unknown signer {signer}")
            is_signed = self._is_signed(bytes(epoch.keys[signer]), bytes(statement), bytes(signature))
            fault.unless(is_signed, f"{name} has a wrong signature of signer {signer}")
