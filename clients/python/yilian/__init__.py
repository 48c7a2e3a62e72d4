"""Verifies proofs of a Yilian ledger with nothing but the chain's genesis file."""

from .connection import Refused, Unanswered
from .desk import Desk
from .errors import Fault, NotProven
from .facts import Absence, Consistency, LoggedEvent, LoggedReceipt, Proven, Trail, Value
from .Generated import fields
from .messages import Event, Header, Receipt
from .verifier import Limits, Verifier

__all__ = [
    "Absence", "Consistency", "Desk", "Event", "Fault", "Header", "Limits", "LoggedEvent",
    "LoggedReceipt", "NotProven", "Proven", "Receipt", "Refused", "Trail", "Unanswered", "Value",
    "Verifier", "fields",
]
