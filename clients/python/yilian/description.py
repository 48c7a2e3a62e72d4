"""Reads proven values by the schemas of `GET /v1/desk`, into the desk's spelling."""

from .wire import decode

NUMBERS = {"bool": bool, "uint32": int, "uint64": int, "sint64": lambda n: (n >> 1) ^ -(n & 1)}
TEXTS = {"string": bytes.decode, "bytes": bytes.hex}
ENUMERATED = "-"


class Description:
    def __init__(self, document):
        self._messages = {kind["name"]: kind["value"] for kind in document["kinds"]}
        self._schemas = document["schemas"]
        self.region = document.get("region", "")

    def value(self, kind, data):
        """Refuses a field that the schema lacks: leaving one out must not hide it."""
        return self._content(self._messages[kind], data)

    def _content(self, sort, data):
        if sort in TEXTS:
            return TEXTS[sort](data)
        fields = sorted(self._schemas[sort], key=lambda field: field["number"])
        return decode(data, lambda r: {
            field["name"]: value for field in fields
            if (value := self._field(r, field)) is not None})

    def _field(self, r, field):
        number, sort, is_repeated = field["number"], field["type"], field["repeated"]
        names = {
            case["number"]: case["name"] for case in self._schemas.get(sort, ())
            if case["type"] == ENUMERATED}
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
