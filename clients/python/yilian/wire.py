"""Reads canonical protobuf and nothing else (docs/spec/01-encoding.md, W2).

Protobuf libraries accept many encodings of a message, and build all of it before any check.
"""

from .errors import Fault, NotProven

VARINT, DELIMITED = 0, 2


def decode(data, read):
    """Returns what `read` makes of a message. It must ask for the fields in order of number."""
    reader = Reader(data)
    message = read(reader)
    Fault.MALFORMED.unless(reader.at_end, "a field is unknown, repeated or out of order")
    return message


def sized(data, size):
    Fault.MALFORMED.unless(len(data) == size, f"a field has {len(data)} bytes instead of {size}")
    return data


class Reader:
    """Takes the next field if it has the number asked for, and else gives the default value."""

    def __init__(self, data):
        self.data = data
        self._position = 0

    @property
    def at_end(self):
        return self._position == len(self.data)

    def integer(self, number, bits=64):
        if not self._take_tag(number, VARINT):
            return 0
        value = self._varint()
        Fault.MALFORMED.unless(value != 0, "a zero is written out")
        Fault.MALFORMED.unless(value >> bits == 0, "a number is too large for its field")
        return value

    def packed(self, number):
        elements = Reader(self.bytes(number))
        while not elements.at_end:
            yield elements._varint()

    def bytes(self, number):
        content = self._content(number)
        Fault.MALFORMED.unless(content != b"", "an empty field is written out")
        return content or b""

    def digest(self, number):
        return sized(self.bytes(number), 32)

    def text(self, number):
        try:
            return self.bytes(number).decode()
        except UnicodeDecodeError:
            raise NotProven(Fault.MALFORMED, "a text is not UTF-8") from None

    def message(self, number, read):
        return decode(self._content(number) or b"", read)

    def optional(self, number, read):
        content = self._content(number)
        return None if content is None else decode(content, read)

    def each(self, number):
        """Yields a list's elements one by one, so that the first bad one ends the work."""
        while (content := self._content(number)) is not None:
            yield content

    def list(self, number, most, fault=Fault.MALFORMED):
        elements = []
        for content in self.each(number):
            fault.unless(len(elements) < most, f"a list has more than {most} elements")
            elements.append(content)
        return elements

    def _varint(self):
        value = 0
        for index, byte in enumerate(self.data[self._position:self._position + 10]):
            value |= (byte & 0x7F) << 7 * index
            if byte < 0x80:
                Fault.MALFORMED.unless(byte > 0 or index == 0, "a number is padded")
                self._position += index + 1
                return value
        raise NotProven(Fault.MALFORMED, "a number does not end")

    def _content(self, number):
        if not self._take_tag(number, DELIMITED):
            return None
        size = self._varint()
        content = self.data[self._position:self._position + size]
        Fault.MALFORMED.unless(len(content) == size, "a field is cut off")
        self._position += len(content)
        return content

    def _take_tag(self, number, kind):
        start = self._position
        if not self.at_end and self._varint() == number << 3 | kind:
            return True
        self._position = start
        return False
