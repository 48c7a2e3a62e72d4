"""Proves whole bundles (docs/spec/05-proofs.md, P8)."""

import base64
import json
from dataclasses import dataclass

from .epochs import Epoch, Epochs, Link
from .errors import Fault, NotProven
from .facts import Proven
from .items import prove
from .suites import SUITES, Domain
from .wire import decode

GENESIS_BYTES_MAX = 4 << 20
ITEMS_MAX = 65_536
LINKS_MAX = 10_000
LATER_FIELDS = ("predecessor", "registers", "rules_version", "rulesVersion")


@dataclass(frozen=True)
class Limits:
    """The most that one bundle may have, which bounds the work that a stranger can cause."""

    bytes: int = 32 << 20
    items: int = ITEMS_MAX
    signatures: int = 10_000


class Verifier:
    """Verifies the bundles of one chain. It checks each link between epochs only once."""

    chain_id: bytes

    def __init__(self, genesis: bytes, limits: Limits = Limits()):
        """Trusts a genesis file, given byte for byte. Raises `NotProven` for any other file."""
        self._limits = limits
        self._links: tuple[Link, ...] = ()
        try:
            Fault.BAD_GENESIS.unless(len(genesis) <= GENESIS_BYTES_MAX, "the file is too large")
            document = json.loads(genesis.decode())
            due = "2" if "predecessor" in document else "1"
            Fault.BAD_GENESIS.unless(str(document["format"]) == due, f"the format is not {due}")
            fields = {*document, *(document.get("settings") or {})}
            self._may_be_legacy = fields.isdisjoint(LATER_FIELDS)
            self._suite = SUITES[document["suite"]]
            validators = [_validator(record) for record in document["validators"]]
            self._first = Epoch(self._suite, 0, validators, after=0)
        except NotProven as error:
            raise NotProven(Fault.BAD_GENESIS, error.reason) from None
        except (KeyError, RecursionError, TypeError, ValueError) as error:
            raise NotProven(Fault.BAD_GENESIS, "the file is not a genesis document") from error
        self.chain_id = self._suite.hash(Domain.GENESIS, genesis)

    def verify(self, bundle: bytes, *, legacy: bool = False) -> Proven:
        """Returns what a binary `ProofBundle` proves. Raises `NotProven` if any part fails.

        Pass `legacy` only if you know that the chain runs the programs of commit 4ac7929 (P11).
        """
        Fault.BAD_GENESIS.unless(self._may_be_legacy or not legacy, "it is of a later release")
        limits = self._limits
        Fault.TOO_LARGE.unless(len(bundle) <= limits.bytes, f"the bundle has {len(bundle)} bytes")
        epochs = Epochs(self._suite, self.chain_id, self._first, limits.signatures)

        def read(r):
            Fault.MALFORMED.unless(r.integer(1) == 1, "this is not a bundle of format 1")
            most = min(limits.items, ITEMS_MAX)
            return r.bytes(2), r.list(3, most, Fault.TOO_LARGE), r.list(4, LINKS_MAX)

        signed, items, links = decode(bytes(bundle), read)
        Fault.MALFORMED.unless(items, "the bundle proves nothing")
        self._links = max(epochs.follow_all(links, self._links), self._links, key=len)
        header = epochs.prove([decode(signed, epochs.read_header)])
        Fault.MALFORMED.unless(header.epoch == epochs.newest, "the links lead beyond the header")
        return prove(self._suite, epochs, header, items, legacy)


def _validator(record):
    # Protobuf's JSON allows both spellings and both alphabets, with or without padding.
    key = record["signing_key" if "signing_key" in record else "signingKey"]
    return record["name"], base64.urlsafe_b64decode(key + "==")
