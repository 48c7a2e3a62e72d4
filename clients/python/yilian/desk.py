"""A client of a desk (docs/guides/desk.md). clients/README.md says what it proves, and what not."""

import json
import time
from base64 import b64decode
from contextlib import contextmanager
from dataclasses import dataclass
from ssl import SSLContext
from urllib.parse import quote, urlencode
from uuid import uuid4

from .connection import Connection, Refused
from .description import Description, agrees
from .errors import Fault, NotProven
from .facts import Absence, LoggedReceipt, Trail, Value
from .Generated.routes import Routes
from .messages import Event, Header, Receipt
from .verifier import Verifier

# Not asked of the desk: in another namespace it could prove any record absent.
NAMESPACES = {"publication": "public.publication"}
DONE_ALREADY = {"invoice.already_posted", "record.already_reader", "record.duplicate"}
expect = Fault.OTHER_ANSWER.unless


@dataclass(frozen=True)
class Record:
    """A proven record. Only a trail has `events`, oldest first: all of them if `complete`."""

    key: str
    value: dict
    events: tuple[Event, ...]
    complete: bool
    header: Header
    proof: bytes


@dataclass(frozen=True)
class Page:
    """Hits of a search. There may be more unless `cursor` is `None`."""

    records: list[Record]
    cursor: str | None


@dataclass(frozen=True)
class Row:
    """What became of a file. With the outcome `other` it has neither key nor record."""

    file: str
    outcome: str
    notes: list[str]
    key: str | None
    record: Record | None


@dataclass(frozen=True)
class Step:
    """A step that was taken now or `already`, and the record's trail afterwards."""

    receipt: Receipt
    already: bool
    record: Record


@dataclass(frozen=True)
class File:
    """An opened file; `type` is the ending of its name."""

    type: str
    content: bytes


class Desk:
    """Every method may raise `Refused`, `Unanswered` or `NotProven`."""

    def __init__(
            self, url: str, token: str, verifier: Verifier, *, age_max_seconds: float = 300,
            description: dict | None = None, tls: SSLContext | None = None):
        """`description` is a trusted answer to `GET /v1/desk`; without it this desk is asked."""
        connection = Connection(url, token, tls)
        self.routes = Routes(_Caller(connection))
        self._ask = connection.ask
        self._verifier = verifier
        self._age_max_seconds = age_max_seconds
        self._description = None if description is None else Description(description)
        self._log_size = 0

    def record(self, kind: str, file: bytes, parameters: dict | None = None) -> list[Row]:
        """Records a file or a ZIP archive, or lines of JSON if the `name` ends in `.jsonl`."""
        query, headers = _parameters(parameters or {})
        headers |= {"Content-Type": "application/octet-stream", "Idempotency-Key": str(uuid4())}
        with _well_formed():
            answer = self._ask(_path(kind) + query, file, headers)
            ids = {bytes.fromhex(receipt["transaction"]) for receipt in answer["receipts"]}
            return [self._row(kind, row, ids) for row in answer["records"]]

    def show(self, kind: str, key: str) -> Record | None:
        """Returns the record, or `None` if it is proven to be absent."""
        return self._read(kind, key, _path(kind, key), Value)

    def trail(self, kind: str, key: str) -> Record | None:
        """Returns the record with its events, or `None` if it is proven to be absent."""
        return self._read(kind, key, _path(kind, key, "trail"), Trail)

    def search(self, kind: str, filters: dict, cursor: str | None = None) -> Page:
        """Returns a page of hits for filters such as `{"amountFen.min": 100, "limit": 20}`."""
        query, headers = _parameters(filters | ({"cursor": cursor} if cursor else {}))
        with _well_formed():
            seen, answer = self._log_size, self._ask(_path(kind) + query, None, headers)
            found = {}
            for proof in map(b64decode, answer["proofs"]):
                proven = self._fresh(proof, seen)
                for fact in proven.facts:
                    if isinstance(fact, Value) and fact.namespace == NAMESPACES.get(kind, kind):
                        found[fact.key] = fact, proven.header, proof
            records = []
            for hit in answer["records"]:
                expect(hit["key"] in found, f"'{hit['key']}' has no proof of its own")
                records.append(self._decoded(kind, hit, *found.pop(hit["key"])))
            return Page(records, answer["cursor"])

    def step(self, kind: str, key: str, name: str, fields: dict, idempotency_key: str) -> Step:
        """Takes a step once, however often it is called with this idempotency key in a week."""
        path, body = _path(kind, key, name), json.dumps(fields).encode()
        headers = {"Content-Type": "application/json", "Idempotency-Key": idempotency_key}
        with _well_formed():
            answer = self._ask(path, body, headers)
            # A repeated request gets the first proof, so this one may have any age.
            fact = self._verifier.verify(b64decode(answer["proof"])).facts[0]
            expect(isinstance(fact, LoggedReceipt), "the proof has no receipt")
            receipt, already = fact.receipt, fact.receipt.refusal is not None
            expect(receipt.transaction_id.hex() == answer["transaction"], "it is another receipt")
            expect((receipt.contract, receipt.method) == (kind, name), "it is another step")
            expect(not already or receipt.refusal.code in DONE_ALREADY, "the step was refused")
            ids = None if already else {receipt.transaction_id}
            return Step(receipt, already, self._written(kind, key, ids))

    def open(self, kind: str, key: str, fields: dict) -> list[File]:
        """Opens the sealed files for a `purpose`, maybe under an `authorisation`. Not proven."""
        path, body = _path(kind, key, "open"), json.dumps(fields).encode()
        with _well_formed():
            answer = self._ask(path, body, {"Content-Type": "application/json"})
            return [File(file["type"], b64decode(file["content"])) for file in answer["files"]]

    def _row(self, kind, row, ids):
        outcome, record = row["outcome"], None
        if outcome != "other":
            record = self._written(kind, row["key"], ids if outcome == "recorded" else None)
        return Row(row["file"], outcome, row["notes"], record and record.key, record)

    def _written(self, kind, key, ids):
        """Receipts name no record: only its trail shows that one of these transactions wrote it."""
        try:
            record = self.trail(kind, key)
        except Refused as refusal:
            # The caller would take it for a refusal of what has happened.
            raise NotProven(Fault.OTHER_ANSWER, f"the trail is withheld: {refusal}") from refusal
        expect(record, f"'{key}' is not on the ledger")
        is_there = ids is None or any(event.transaction_id in ids for event in record.events)
        expect(is_there, f"the trail of '{key}' lacks the transaction")
        return record

    def _read(self, kind, key, path, wanted):
        seen = self._log_size
        with _well_formed():
            try:
                answer = self._ask(path)
            except Refused as refusal:
                if refusal.code != "record.not_found":
                    raise
                answer, wanted = refusal.answer, Absence
            proof = b64decode(answer["proof"])
            proven = self._fresh(proof, seen)
            fact = proven.about(NAMESPACES.get(kind, kind), key)
            expect(isinstance(fact, wanted), f"the proof says something else of '{key}'")
            if wanted is Absence:
                return None
            return self._decoded(kind, answer, fact, proven.header, proof)

    def _fresh(self, proof, seen):
        """`seen` is the log's size from before the request, as answers may overtake each other."""
        proven = self._verifier.verify(proof)
        age, size = time.time() - proven.header.time_ms / 1000, proven.header.executed.log_size
        Fault.TOO_OLD.unless(age <= self._age_max_seconds, f"the state is {age:.0f} s old")
        Fault.TOO_OLD.unless(size >= seen, "a newer state was proven before")
        self._log_size = max(self._log_size, size)
        return proven

    def _decoded(self, kind, claim, fact, header, proof):
        self._description = self._description or Description(self._ask("desk"))
        trail = fact if isinstance(fact, Trail) else Trail(fact, (), complete=False)
        key, value = trail.current.key, self._description.value(kind, trail.current.value)
        expect(agrees(value, claim["value"]), f"'{key}' has another value in its proof")
        return Record(key, value, trail.events, trail.complete, header, proof)


class _Caller:
    """Sends the requests of `Routes`."""

    def __init__(self, connection):
        self._connection = connection

    def json(self, method, path, **given):
        content = self.file(method, path, **given)
        with _well_formed():
            return json.loads(content)

    def file(
            self, method, path, *, key="", fields=None, file=None, parameters=None,
            idempotency_key=None, once=False):
        query, headers = _parameters(parameters or {})
        if once:
            # Without a key of the caller's, a drawn one makes the attempts of one call safe.
            headers["Idempotency-Key"] = idempotency_key or str(uuid4())
        body = file if fields is None else json.dumps(fields).encode()
        if body is not None:
            headers["Content-Type"] = f"application/{'octet-stream' if fields is None else 'json'}"
        with _well_formed():
            address = path.replace("{key}", _path(key)) + query
            return self._connection.fetch(method, address, body, headers)

    def stream(self, _, path, parameters):
        query, headers = _parameters(parameters or {})
        with _well_formed():
            for line in self._connection.lines(path + query, headers):
                if line.startswith(b"data: "):
                    yield json.loads(line.removeprefix(b"data: "))


@contextmanager
def _well_formed():
    try:
        yield
    except (AttributeError, KeyError, RecursionError, TypeError, ValueError) as error:
        raise NotProven(Fault.MALFORMED, f"this is no answer of a desk: {error!r}") from error


def _path(*parts):
    return "/".join(quote(part, safe="") for part in parts)


def _parameters(parameters):
    """Returns a query and headers: what may name a person stays out of the address."""
    texts = {
        name: value if isinstance(value, str) else json.dumps(value)
        for name, value in parameters.items()}
    personal = texts.keys() & {"about", "text"}
    headers = {f"yilian-{name}": quote(texts.pop(name)) for name in personal}
    return "?" + urlencode(texts, quote_via=quote), headers
