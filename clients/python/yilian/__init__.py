"""Verifies proofs of a Yilian ledger with nothing but the chain's genesis file."""

from .connection import Refused, Unanswered
from .desk import Desk
from .errors import Fault, NotProven
from .facts import Absence, Consistency, LoggedEvent, LoggedReceipt, Proven, Trail, Value
from .Generated import fields
from .messages import Event, Header, Receipt
from .opened import File
from .originals import Finding
from .records import Entry, Record
from .verifier import Limits, Verifier

__all__ = [
    "Absence", "Consistency", "Desk", "Entry", "Event", "Fault", "File", "Finding", "Header",
    "Limits", "LoggedEvent", "LoggedReceipt", "NotProven", "Proven", "Receipt", "Record", "Refused",
    "Trail", "Unanswered", "Value", "Verifier", "fields",
]
