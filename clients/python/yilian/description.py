"""Reads proven values and the details of events by their schemas, into the desk's spelling."""

import json
from functools import cache

from .errors import NotProven
from .Generated.schemas import SCHEMAS
from .wire import decode

NUMBERS = {"bool": bool, "uint32": int, "uint64": int, "sint64": lambda n: (n >> 1) ^ -(n & 1)}
TEXTS = {"string": bytes.decode, "bytes": bytes.hex}
ENUMERATED = "-"


class Description:
    def __init__(self, document):
        self._document = document
        self.kinds = document["kinds"]
        self._schemas = document["schemas"]
        self._cases = {
            sort: {number: name for number, name, _, _ in fields}
            for sort, fields in self._schemas.items() if fields and fields[0][2] == ENUMERATED}

    @staticmethod
    @cache
    def generated():
        return Description(json.loads(SCHEMAS))

    @staticmethod
    def of_desk(answer):
        """Reads an answer to `GET /v1/desk`."""
        schemas = {
            sort: sorted((f["number"], f["name"], f["type"], f["repeated"]) for f in fields)
            for sort, fields in answer["schemas"].items()}
        return Description({"kinds": {k["name"]: k for k in answer["kinds"]}, "schemas": schemas})

    def value(self, kind, data):
        """Refuses a field that the schema lacks: leaving one out must not hide it."""
        return self._content(self.kinds[kind]["value"], data)

    def details(self, kind, event):
        """Returns an event's packet and its details, each maybe `None` (spec 25, Reading a trail)."""
        if kind not in self.kinds:
            return None, None
        tables = self._document
        packet = self._unless_other(tables["packet"], event.details)
        # A record's own step has the same first fields, but begins with the record's name.
        if not packet or packet["messageType"] not in tables["messageTypes"] \
                or packet["channel"] == event.key:
            sort = self.kinds[kind]["details"].get(event.operation, tables["otherwise"])
            return None, self._unless_other(sort, event.details)
        body, sort = bytes.fromhex(packet.pop("body")), tables["bodies"].get(packet["messageType"])
        return packet, self._unless_other(sort, body) if sort and body else None

    def _unless_other(self, sort, data):
        try:
            return self._content(sort, data)
        except (NotProven, UnicodeDecodeError):
            return None

    def _content(self, sort, data):
        if sort in TEXTS:
            return TEXTS[sort](data)
        return decode(data, lambda r: {
            name: value for number, name, part, is_repeated in self._schemas[sort]
            if (value := self._field(r, number, part, is_repeated)) is not None})

    def _field(self, r, number, sort, is_repeated):
        names = self._cases.get(sort)
        if names or sort in NUMBERS:
            spell = NUMBERS.get(sort, lambda n: names.get(n, str(n)))
            return list(map(spell, r.packed(number))) if is_repeated else spell(r.integer(number))
        values = [self._content(sort, content) for content in r.each(number)]
        if is_repeated:
            return values
        return values[-1] if values else "" if sort in TEXTS else None


def agrees(proven, claimed):
    """Tells whether a claim has all that is proven. A newer desk may know further fields."""
    match proven, claimed:
        case dict(), dict():
            return all(agrees(value, claimed.get(name)) for name, value in proven.items())
        case list(), list():
            return len(proven) == len(claimed) and all(map(agrees, proven, claimed))
    return proven == claimed
