"""Verifies proofs of a Yilian ledger with nothing but the chain's genesis file."""

from .errors import Fault, NotProven
from .facts import Absence, Consistency, LoggedEvent, LoggedReceipt, Proven, Trail, Value
from .messages import Event, Header, Receipt
from .verifier import Limits, Verifier

__all__ = [
    "Absence", "Consistency", "Event", "Fault", "Header", "Limits", "LoggedEvent",
    "LoggedReceipt", "NotProven", "Proven", "Receipt", "Trail", "Value", "Verifier",
]
