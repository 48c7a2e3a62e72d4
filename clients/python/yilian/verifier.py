"""Proves whole bundles (docs/spec/05-proofs.md, P8)."""

import base64
import json
from dataclasses import dataclass
from functools import lru_cache

from . import originals
from .description import Description
from .epochs import Epoch, Epochs, Link
from .errors import Fault, NotProven
from .facts import Absence, Proven, Trail, Value
from .items import prove
from .keys import completed, filed
from .proof_files import refuse_other_kind, unpacked
from .records import Record, read_record
from .suites import SUITES, Domain
from .wire import decode

GENESIS_BYTES_MAX = 4 << 20
ITEMS_MAX = 65_536
LINKS_MAX = 10_000
# Verdicts on votes. The proofs of one state share their certificate.
VOTES_KEPT = 4_096
LATER_FIELDS = ("predecessor", "registers", "rules_version", "rulesVersion")


@dataclass(frozen=True)
class Limits:
    """The most that one bundle may have, which bounds the work that a stranger can cause."""

    bytes: int = 32 << 20
    items: int = ITEMS_MAX
    signatures: int = 10_000


class Verifier:
    """Verifies the bundles of one chain. It checks each link and each header only once."""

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
        self._is_signed = lru_cache(VOTES_KEPT)(self._suite.is_signed)

    def verify(self, bundle: bytes, *, legacy: bool = False) -> Proven:
        """Returns what a bundle or a certificate (PDF) proves. Raises `NotProven` if any part fails.

        Pass `legacy` only if you know that the chain runs the programs of commit 4ac7929 (P11).
        """
        Fault.BAD_GENESIS.unless(self._may_be_legacy or not legacy, "it is of a later release")
        bundle = unpacked(bytes(bundle), self._limits.bytes)[0]
        try:
            return self._prove(bundle, legacy)
        except NotProven:
            refuse_other_kind(bundle)
            raise

    def records(self, file: bytes) -> list[Record]:
        """Verifies a bundle or a certificate, and reads each record that it proves."""
        return self._read(file)[1]

    def record(self, file: bytes, kind: str, key: str) -> Record | None:
        """The same for the record that you asked for; `None` if it is proven to be absent."""
        proven, records = self._read(file)
        namespace = Description.generated().kinds.get(kind, {}).get("namespace", kind)
        key = completed(kind, namespace, key, region=lambda: "")
        found = {record.key: record for record in records if record.kind == kind}
        name = filed(kind, key, found.__contains__)
        if name in found:
            return found[name]
        # A number that may be an identity number can have either name.
        for absent in name, filed(kind, key, lambda other: other != key):
            fact = proven.about(namespace, absent)
            Fault.OTHER_KIND.unless(isinstance(fact, Absence), f"'{kind}' is no kind of record")
        return None

    def compare(
            self, record: Record, content: bytes, name: str = "", digests: str | bytes | None = None,
    ) -> originals.Finding:
        """Says whether a file is one of the record's, in any version.

        `digests` is the content of the file of `archive show --digests`, or a blinding in hexadecimal. A
        certificate with originals has its own. With a `name`, swapped documents are found too.
        """
        digests = record.digests if digests is None else digests
        digests = digests.decode(errors="replace") if isinstance(digests, bytes) else digests
        if digests is None or not record.value.get("head", {}).get("contents"):
            return originals.Finding("notComparable", [], None)
        return originals.compare(self._suite, record, content, name, digests)

    def _read(self, file):
        bundle, digests = unpacked(bytes(file), self._limits.bytes)
        proven = self.verify(bundle)
        Fault.OTHER_KIND.unless(
            not proven.legacy, "this proof is of commit 4ac7929: `verify` gives its bytes")
        description = Description.generated()
        kinds = {kind["namespace"]: name for name, kind in description.kinds.items()}
        records = []
        for fact in proven.facts:
            value = fact.current if isinstance(fact, Trail) else fact
            if isinstance(value, Value) and value.namespace in kinds:
                kind = kinds[value.namespace]
                records.append(read_record(description, kind, fact, proven.header, bundle, digests))
        return proven, records

    def _prove(self, bundle, legacy):
        limits = self._limits
        Fault.TOO_LARGE.unless(len(bundle) <= limits.bytes, f"the bundle has {len(bundle)} bytes")
        epochs = Epochs(self._suite, self.chain_id, self._first, limits.signatures, self._is_signed)

        def read(r):
            Fault.MALFORMED.unless(r.integer(1) == 1, "this is not a bundle of format 1")
            most = min(limits.items, ITEMS_MAX)
            return r.bytes(2), r.list(3, most, Fault.TOO_LARGE), r.list(4, LINKS_MAX)

        signed, items, links = decode(bundle, read)
        Fault.MALFORMED.unless(items, "the bundle proves nothing")
        self._links = max(epochs.follow_all(links, self._links), self._links, key=len)
        header = epochs.prove([decode(signed, epochs.read_header)])
        Fault.MALFORMED.unless(header.epoch == epochs.newest, "the links lead beyond the header")
        return prove(self._suite, epochs, header, items, legacy)


def _validator(record):
    # Protobuf's JSON allows both spellings and both alphabets, with or without padding.
    key = record["signing_key" if "signing_key" in record else "signingKey"]
    return record["name"], base64.urlsafe_b64decode(key + "==")
