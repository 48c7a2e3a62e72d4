"""A client of a desk (docs/guides/desk.md). docs/spec/41-desk.md says what it proves."""

import json
import time
from base64 import b64decode
from collections.abc import Collection
from contextlib import contextmanager
from dataclasses import dataclass
from ssl import SSLContext
from urllib.parse import quote, urlencode
from uuid import uuid4

from .connection import Connection, Refused
from .description import Description, agrees
from .errors import Fault, NotProven
from .events import follow
from .facts import Absence, LoggedEvent, LoggedReceipt, Trail, Value
from .Generated.routes import WORKFLOWS, Routes
from .keys import completed, filed
from .messages import Receipt
from .opened import File, checked_files
from .originals import versions_of
from .records import Record, read_record
from .verifier import Verifier
from .wire import decode

# Not asked of the desk: in another namespace it could prove any record absent.
NAMESPACES = {"publication": "public.publication"}
DONE_ALREADY = {"invoice.already_posted", "record.already_reader", "record.duplicate"}
TRAILS_AT_ONCE = 256
expect = Fault.OTHER_ANSWER.unless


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
    """A step that was taken now or `already`, and the record, with its trail unless withheld."""

    receipt: Receipt
    already: bool
    record: Record


class Desk:
    """Every method may raise `Refused`, `Unanswered` or `NotProven`."""

    def __init__(
            self, url: str, token: str, verifier: Verifier, *, age_max_seconds: float = 300,
            description: dict | None = None, tls: SSLContext | None = None,
            region: str | None = None, protected_hosts: Collection[str] = ()):
        """`description` is a trusted answer to `GET /v1/desk`, in the place of this library's schemas.

        A bare number is completed with the province of `region`, or else of the desk's member.
        Beyond loopback, `http://` raises `ValueError` unless `protected_hosts` has its host.
        """
        connection = Connection(url, token, tls, protected_hosts)
        self.routes = Routes(_Caller(connection))
        self._ask = connection.ask
        self._verifier = verifier
        self._age_max_seconds = age_max_seconds
        self._description = None if description is None else Description.of_desk(description)
        self._region = region or (None if description is None else description.get("region", ""))
        self._log_size = 0

    def record(self, kind: str, file: bytes, parameters: dict | None = None) -> list[Row]:
        """Records a file or a ZIP archive, or lines of JSON if the `name` ends in `.jsonl`."""
        query, headers = _parameters(parameters or {})
        headers |= {"Content-Type": "application/octet-stream", "Idempotency-Key": str(uuid4())}
        with _well_formed():
            answer = self._ask(_path(kind) + query, file, headers)
            ids = {receipt["transaction"] for receipt in answer["receipts"]}
            rows = []
            for start in range(0, len(answer["records"]), TRAILS_AT_ONCE):
                some = answer["records"][start:start + TRAILS_AT_ONCE]
                trails = self._trails(kind, [row["key"] for row in some if row["outcome"] != "other"])
                rows += [self._row(kind, row, ids, trails) for row in some]
            return rows

    def show(self, kind: str, key: str) -> Record | None:
        """Returns the record, or `None` if it is proven to be absent."""
        key = self._key(kind, key)
        return self._read(kind, key, _path(kind, key), Value)[0]

    def trail(self, kind: str, key: str) -> Record | None:
        """Returns the record with its events, or `None` if it is proven to be absent."""
        key = self._key(kind, key)
        return self._read(kind, key, _path(kind, key, "trail"), Trail)[0]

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
        if f"{kind}/{name}" in WORKFLOWS:
            raise ValueError(f"{kind}/{name} is a workflow, not a step: call it through `routes`")
        key = self._key(kind, key)
        path, body = _path(kind, key, name), json.dumps(fields).encode()
        headers = {"Content-Type": "application/json", "Idempotency-Key": idempotency_key}
        with _well_formed():
            answer = self._ask(path, body, headers)
            # A repeated request gets the first proof, so this one may have any age.
            facts = self._verifier.verify(b64decode(answer["proof"])).facts
            # Over a channel, a packet takes an invoice's step: only the event has the step's name.
            is_sent = kind == "invoice" and "channel" in fields
            due = ("relay", "send") if is_sent else (kind, name)
            # Other calls may prepare the step in its transaction.
            receipts = [fact.receipt for fact in facts if isinstance(fact, LoggedReceipt)]
            receipt = next((one for one in receipts if (one.contract, one.method) == due), None)
            expect(receipt, "the proof has no receipt of this step")
            already = receipt.refusal is not None
            expect(receipt.transaction_id.hex() == answer["transaction"], "it is another receipt")
            expect(not already or receipt.refusal.code in DONE_ALREADY, "the step was refused")

            def fits(event):
                is_own = event.call_index == receipt.call_index
                return is_own and (not is_sent or _sent_type(event) == f"{kind}.{name}")

            ids = None if already else {answer["transaction"]}
            return Step(receipt, already, self._written(kind, key, ids, fits))

    def open(self, kind: str, key: str, fields: dict) -> list[File]:
        """Opens the files for a `purpose`, maybe under an `authorisation`, and checks them."""
        key = self._key(kind, key)
        path, body = _path(kind, key, "open"), json.dumps(fields).encode()
        with _well_formed():
            seen, answer = self._log_size, self._ask(path, body, {"Content-Type": "application/json"})
            proof = b64decode(answer["proof"])
            proven = self._fresh(proof, seen)
            fact = proven.about(NAMESPACES.get(kind, kind), key)
            expect(not isinstance(fact, Absence), f"'{key}' is not on the ledger")
            record = read_record(self._described(kind), kind, fact, proven.header, proof)
            contents = record.value["head"]["contents"]
            if fields.get("version") is not None:
                contents = self._contents(record, int(fields["version"]))
            return checked_files(self._verifier._suite, record, contents, answer)

    def _contents(self, record, version):
        """Only the trail has the contents of an earlier version, and `listing` may withhold it."""
        if version != record.value["head"]["version"]:
            path = _path(record.kind, record.key, "trail")
            record = self._read(record.kind, record.key, path, Trail | Value)[0]
        return versions_of(record)[0].get(version)

    def _key(self, kind: str, given: str) -> str:
        def region() -> str:
            with _well_formed():
                if self._region is None:
                    self._region = self._ask("desk").get("region", "")
                return str(self._region)

        def exists(key: str) -> bool:
            try:
                return self._read(kind, key, _path(kind, key), Value)[0] is not None
            except NotProven:
                # The desk answers about the hash if the ledger has nothing under the number.
                if key != whole:
                    raise
                return False

        whole = completed(kind, NAMESPACES.get(kind, kind), given, region)
        return filed(kind, whole, exists)

    def _described(self, kind: str) -> Description:
        """The desk is believed only about a kind that this library does not know."""
        if self._description is None and kind in Description.generated().kinds:
            return Description.generated()
        return self._description or Description.of_desk(self._ask("desk"))

    def _trails(self, kind: str, keys: list[str]) -> dict[str, tuple[dict, int]]:
        """The desk's answers about many trails. Those that it leaves out are asked for singly."""
        if len(keys) < 2:
            return {}
        seen = self._log_size
        body = json.dumps({"keys": keys}).encode()
        try:
            answer = self._ask(_path(kind, "trails"), body, {"Content-Type": "application/json"})
        except Refused:
            # One record that the member may not see has the whole request refused.
            return {}
        return {trail["key"]: (trail, seen) for trail in answer["trails"]}

    def _row(self, kind, row, ids, trails):
        outcome, record = row["outcome"], None
        if outcome != "other":
            writers = ids if outcome == "recorded" else None
            record = self._written(kind, row["key"], writers, fetched=trails.get(row["key"]))
        return Row(row["file"], outcome, row["notes"], record and record.key, record)

    def _written(self, kind, key, ids, fits=lambda event: True, fetched=None):
        """Receipts name no record: only an event shows that one of these transactions wrote it."""
        try:
            record, fact, answer = (
                self._checked(kind, key, Trail | Value, *fetched) if fetched
                else self._read(kind, key, _path(kind, key, "trail"), Trail | Value))
            expect(record, f"'{key}' is not on the ledger")
            if ids is None:
                return record
            events = record.events
            if isinstance(fact, Value):
                events = self._logged(kind, fact, answer, ids)
        except Refused as refusal:
            # The caller would take it for a refusal of what has happened.
            raise NotProven(Fault.OTHER_ANSWER, f"the trail is withheld: {refusal}") from refusal
        is_there = any(event.transaction_id.hex() in ids and fits(event) for event in events)
        expect(is_there, f"the trail of '{key}' lacks the transaction")
        return record

    def _logged(self, kind, value, trail, ids):
        """Proves a value's events one by one, where the safeguard `listing` withholds its trail."""
        def is_named(claim):
            return (claim["kind"], claim["key"]) == (kind, value.key)

        events = []
        for transaction in ids & {event["transaction"] for event in trail["events"]}:
            path = _path("transactions", transaction)
            answer = self._ask(path)
            if answer["more"] and not any(map(is_named, answer["events"])):
                answer = self._ask(path + _parameters({"kind": kind, "record": value.key})[0])
            for claim in filter(is_named, answer["events"]):
                fact = self._verifier.verify(b64decode(claim["proof"])).facts[0]
                expect(isinstance(fact, LoggedEvent), "the proof has no event")
                event = fact.event
                is_own = (event.namespace, event.key) == (value.namespace, value.key)
                expect(is_own, "the event is of another record")
                expect(event.sequence <= value.leaf.sequence, "the value is older than its event")
                events.append(event)
        return events

    def _read(self, kind, key, path, wanted):
        """Returns the record or `None`, the fact that proves it, and the desk's answer."""
        seen = self._log_size
        with _well_formed():
            try:
                answer = self._ask(path)
            except Refused as refusal:
                if refusal.code != "record.not_found":
                    raise
                answer, wanted = refusal.answer, Absence
            return self._checked(kind, key, wanted, answer, seen)

    def _checked(self, kind, key, wanted, answer, seen):
        proof = b64decode(answer["proof"])
        proven = self._fresh(proof, seen)
        fact = proven.about(NAMESPACES.get(kind, kind), key)
        expect(isinstance(fact, wanted), f"the proof says something else of '{key}'")
        if wanted is Absence:
            return None, fact, answer
        return self._decoded(kind, answer, fact, proven.header, proof), fact, answer

    def _fresh(self, proof, seen):
        """`seen` is the log's size from before the request, as answers may overtake each other."""
        proven = self._verifier.verify(proof)
        age, size = time.time() - proven.header.time_ms / 1000, proven.header.executed.log_size
        Fault.TOO_OLD.unless(age <= self._age_max_seconds, f"the state is {age:.0f} s old")
        Fault.TOO_OLD.unless(size >= seen, "a newer state was proven before")
        self._log_size = max(self._log_size, size)
        return proven

    def _decoded(self, kind, claim, fact, header, proof):
        record = read_record(self._described(kind), kind, fact, header, proof)
        expect(agrees(record.value, claim["value"]), f"'{record.key}' has another value in its proof")
        return record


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
        def connect(given):
            query, headers = _parameters(given)
            return self._connection.lines(path + query, headers)

        with _well_formed():
            yield from follow(connect, parameters or {})


@contextmanager
def _well_formed():
    try:
        yield
    except (AttributeError, KeyError, RecursionError, TypeError, ValueError) as error:
        raise NotProven(Fault.MALFORMED, f"this is no answer of a desk: {error!r}") from error


def _sent_type(event):
    """Returns the message type of the packet that an event sent (relay.M11), or `None`."""
    if event.operation != "send":
        return None
    return decode(event.details, lambda r: (r.text(1), r.integer(2), r.text(3), r.bytes(4)))[2]


def _path(*parts):
    return "/".join(quote(part, safe="") for part in parts)


def _parameters(parameters):
    """Returns a query and headers: what may name a person stays out of the address."""
    texts = {
        name: value if isinstance(value, str) else json.dumps(value)
        for name, value in parameters.items()}
    personal = texts.keys() & {"about", "text"}
    headers = {f"yilian-{name}": quote(texts.pop(name)) for name in personal}
    if parameters.get("lastEventId") is not None:
        headers["Last-Event-ID"] = texts["lastEventId"]
    texts.pop("lastEventId", None)
    return "?" + urlencode(texts, quote_via=quote), headers
