"""The results of a verification."""

from dataclasses import dataclass

from .errors import Fault, NotProven
from .messages import Event, Header, Receipt


@dataclass(frozen=True)
class Leaf:
    """An asset's entry in the index: its newest event, and its value's digest (S4)."""

    sequence: int
    position: int
    head: bytes
    value_digest: bytes


@dataclass(frozen=True)
class Value:
    """An asset's value. `closed` is empty if it has no closed part, `None` if that is withheld."""

    namespace: str
    key: str
    leaf: Leaf
    value: bytes
    closed: bytes | None


@dataclass(frozen=True)
class Absence:
    """The ledger has no asset of this name."""

    namespace: str
    key: str


@dataclass(frozen=True)
class Trail:
    """An asset's newest events, oldest first. They are its whole history only if `complete`."""

    current: Value
    events: tuple[Event, ...]
    complete: bool


@dataclass(frozen=True)
class LoggedEvent:
    """An event in the operation log."""

    position: int
    event: Event


@dataclass(frozen=True)
class LoggedReceipt:
    """A receipt in the operation log."""

    position: int
    receipt: Receipt


@dataclass(frozen=True)
class Consistency:
    """Nothing in the log was rewritten since the older header."""

    older: Header


@dataclass(frozen=True)
class Proven:
    """Facts that hold in the state of height `header.executed.height`.

    With `legacy`, values and details are in the schemas of commit 4ac7929.
    """

    header: Header
    facts: tuple[Value | Absence | Trail | LoggedEvent | LoggedReceipt | Consistency, ...]
    legacy = False

    def about(self, namespace: str, key: str) -> Value | Absence | Trail:
        """Returns the first fact about an asset; a bundle about others is `NotProven` (P7)."""
        for fact in self.facts:
            named = fact.current if isinstance(fact, Trail) else fact
            if isinstance(named, Value | Absence):
                if (named.namespace, named.key) == (namespace, key):
                    return fact
        raise NotProven(Fault.OTHER_ANSWER, f"the bundle says nothing about '{namespace}/{key}'")


class LegacyProven(Proven):
    legacy = True
