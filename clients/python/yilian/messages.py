"""The messages of ledger.proto that proofs carry. Reading one checks its form only."""

from dataclasses import dataclass

from .errors import Fault
from .suites import Domain
from .wire import decode

RECORD_BYTES_MAX = 256 * 1024


def decode_record(data, read):
    Fault.MALFORMED.unless(len(data) <= RECORD_BYTES_MAX, f"a record has {len(data)} bytes")
    return decode(data, read)


@dataclass(frozen=True)
class Executed:
    """The state that a header commits to (B4)."""

    height: int
    index_root: bytes
    log_root: bytes
    log_size: int

    @classmethod
    def read(cls, r):
        return cls(r.integer(1), r.digest(2), r.digest(3), r.integer(4))


@dataclass(frozen=True)
class Header:
    """A block's header (B1)."""

    chain_id: bytes
    epoch: int
    height: int
    view: int
    parent: bytes
    time_ms: int
    batches_root: bytes
    executed: Executed
    validator_set: bytes
    next_validator_set: bytes
    hash: bytes

    @property
    def ends_epoch(self) -> bool:
        return self.next_validator_set != self.validator_set

    @classmethod
    def read(cls, r, suite, own_id):
        Fault.MALFORMED.unless(r.integer(1) == 1, "a header's format is not 1")
        chain_id = r.digest(2)
        # Before the suite, as another chain may have another one.
        Fault.OTHER_CHAIN.unless(own_id == chain_id, f"a header is of chain {chain_id.hex()}")
        Fault.MALFORMED.unless(r.integer(3) == suite.number, "a header is of another suite")
        return cls(
            chain_id, r.integer(4), r.integer(5), r.integer(6), r.digest(7), r.integer(8),
            r.digest(9), r.message(10, Executed.read), r.digest(11), r.digest(12),
            suite.hash(Domain.HEADER, r.data))


@dataclass(frozen=True)
class Origin:
    """The place where an operation of another chain was first recorded."""

    chain_id: bytes
    transaction_id: bytes


@dataclass(frozen=True)
class Event:
    """One step in the history of an asset (S3)."""

    namespace: str
    key: str
    sequence: int
    previous: bytes
    operation: str
    value_digest: bytes
    actor: str
    transaction_id: bytes
    call_index: int
    height: int
    time_ms: int
    details: bytes
    origin: Origin | None
    previous_position: int

    @classmethod
    def read(cls, r):
        return cls(
            r.text(1), r.text(2), r.integer(3), r.digest(4), r.text(5), r.digest(6), r.text(7),
            r.digest(8), r.integer(9, bits=32), r.integer(10), r.integer(11), r.bytes(12),
            r.optional(13, lambda r: Origin(r.digest(1), r.digest(2))), r.integer(14))


@dataclass(frozen=True)
class Success:
    """The outcome of a call that was carried out: the number of events that it appended."""

    events: int


@dataclass(frozen=True)
class Refusal:
    """The outcome of a call that changed nothing."""

    code: str
    field: str
    value: str


@dataclass(frozen=True)
class Receipt:
    """The outcome of one call: either `success` or `refusal` (T7)."""

    transaction_id: bytes
    call_index: int
    height: int
    member: str
    contract: str
    method: str
    success: Success | None
    refusal: Refusal | None

    @classmethod
    def read(cls, r):
        receipt = cls(
            r.digest(1), r.integer(2, bits=32), r.integer(3), r.text(4), r.text(5), r.text(6),
            r.optional(7, lambda r: Success(r.integer(1, bits=32))),
            r.optional(8, lambda r: Refusal(r.text(1), r.text(2), r.text(3))))
        has_one = (receipt.success is None) != (receipt.refusal is None)
        Fault.MALFORMED.unless(has_one, "a receipt must have one outcome")
        return receipt
