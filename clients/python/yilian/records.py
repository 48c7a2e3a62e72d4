"""A proven record as a program reads it (docs/spec/41-desk.md, "Client libraries")."""

from dataclasses import dataclass
from typing import Any

from .description import Description
from .errors import Fault, NotProven
from .facts import Trail, Value
from .messages import Event, Header
from .money import has_ended, money_of

ENDED = ("ANNULLED", "REVOKED", "WITHDRAWN", "REFUSED")
QUALITIES = ("authentic", "complete", "usable", "secure")


@dataclass(frozen=True)
class Entry:
    """An event, read. `details` is `None` if its form is not known; `packet` unless one did it."""

    sequence: int
    time_ms: int
    operation: str
    actor: str
    details: dict[str, Any] | None
    packet: dict[str, Any] | None


@dataclass(frozen=True)
class Record:
    """A proven record. Only a trail has `events`, oldest first: all of them if `complete`.

    `trail` has the same events, read. Only an invoice and a claim have `money`. A copy has an
    `origin`, and what happened to the record later may stand only on that chain. A certificate
    with originals has `digests`, with which `Verifier.compare` compares files. `warnings` has its
    bad news: `ended`, `locked` or `checkFailed`.
    """

    key: str
    value: dict[str, Any]
    events: tuple[Event, ...]
    complete: bool
    header: Header
    proof: bytes
    kind: str
    trail: tuple[Entry, ...]
    money: dict[str, int | None] | None
    origin: dict[str, str] | None
    digests: str | None
    warnings: list[str]


def read_record(
    description: Description,
    kind: str,
    fact: Value | Trail,
    header: Header,
    proof: bytes,
    digests: str | None = None,
) -> Record:
    trail = fact if isinstance(fact, Trail) else Trail(fact, (), complete=False)
    key = trail.current.key
    try:
        value = description.value(kind, trail.current.value)
    except (NotProven, UnicodeDecodeError) as error:
        reason = f"'{kind}/{key}' is proven, but its schemas do not fit it: use a later library"
        raise NotProven(Fault.OTHER_KIND, reason) from error
    origin = value.get("head", {}).get("origin")
    return Record(
        key=key,
        value=value,
        events=trail.events,
        complete=trail.complete,
        header=header,
        proof=proof,
        kind=kind,
        trail=tuple(_entry(kind, event) for event in trail.events),
        money=money_of(kind, value),
        origin=origin and {"chain": origin["chain"], "channel": origin["channel"]},
        digests=digests,
        warnings=_warnings(kind, value, header.time_ms),
    )


def _warnings(kind: str, value: dict[str, Any], now_ms: int) -> list[str]:
    if kind == "invoice":
        held_ms = value.get("hold", {}).get("expiresMs", 0)
        is_locked = max(held_ms, value.get("use", {}).get("lockedUntilMs", 0)) > now_ms
        return ["ended"] if has_ended(value) else ["locked"] * is_locked
    checks = value["checks"][-1:] if kind == "archive" else []
    has_failed = any(not check[quality] for check in checks for quality in QUALITIES)
    return ["ended"] * (value.get("status") in ENDED) + ["checkFailed"] * has_failed


def _entry(kind: str, event: Event) -> Entry:
    packet, details = Description.generated().details(kind, event)
    return Entry(event.sequence, event.time_ms, event.operation, event.actor, details, packet)
