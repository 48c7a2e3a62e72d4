"""Reads as much of formatted Swift as is needed to find string literals and their context."""

import re
from dataclasses import dataclass, field


@dataclass
class Call:
    """A call, a tuple or an array: `label` is that of the argument being read."""

    function: str
    label: str = ""
    # The first argument, if it is a literal: the code of a refusal or problem.
    first: str = ""


@dataclass
class Statement:
    """A statement, or the head of a block, by its first line."""

    line: str


@dataclass
class Literal:
    """Literals joined by `+`, as one text with `{1}`, `{2}` … for its values."""

    text: str
    line: int
    # Offsets of the text in the source.
    start: int
    end: int
    # Innermost first.
    context: list[Call | Statement] = field(default_factory=list)


TOKEN = re.compile(r'//[^\n]*|#?"|[(\[{,:)\]}+\n]')
FIRST = re.compile(r'\(\s*(?:code: )?"([^"\\]*)",')
PLUS = re.compile(r"[ \n]*\+ [ \n]*")
SPACE = re.compile(r"[ \n]*")
PLAIN = re.compile(r'.[^"\\]*', re.DOTALL)


def margin(line: str) -> int:
    return len(line) - len(line.lstrip(" "))


def literals(source: str) -> list[Literal]:
    """All literals of a source in their order, except those that are only compared."""
    reader = Reader(source)
    reader.read_code("")
    return sorted(reader.found, key=lambda literal: literal.start)


class Reader:
    def __init__(self, source: str) -> None:
        self.source = source
        self.lines = source.split("\n")
        self.offset = 0
        self.context: list[Call | Statement] = []
        self.found: list[Literal] = []

    def at(self, *texts: str) -> bool:
        return self.source.startswith(texts, self.offset)

    def take(self, pattern: re.Pattern[str]) -> str:
        match = pattern.match(self.source, self.offset)
        taken = match[0] if match else ""
        self.offset += len(taken)
        return taken

    def before(self, offset: int) -> str:
        return self.source[max(0, offset - 200) : offset]

    def name_before(self) -> str:
        """The name, with its dots, that ends here."""
        text = self.before(self.offset)
        start = len(text)
        while start and (text[start - 1].isalnum() or text[start - 1] in "_."):
            start -= 1
        return text[start:]

    def line(self) -> int:
        return self.source.count("\n", 0, self.offset)

    def read_code(self, ends: str) -> None:
        """Reads up to one of these characters, or to the end of the file."""
        while match := TOKEN.search(self.source, self.offset):
            token = match[0]
            self.offset = match.start()
            if token in ends:
                return
            if token in ('"', '#"'):
                self.read_literals()
            elif token == "(":
                first = FIRST.match(self.source, self.offset)
                self.read(")", Call(self.name_before(), first=first[1] if first else ""))
            elif token == "[":
                self.read("]", Call(""))
            elif token == "{":
                line = self.line()
                self.read("}", self.statement(line), Statement(self.lines[line]))
            else:
                if token == ",":
                    self.set_label("")
                elif token == ":":
                    label = self.name_before()
                    if self.before(self.offset - len(label)).rstrip().endswith(("(", ",")):
                        self.set_label(label)
                self.offset = match.end()
        self.offset = len(self.source)

    def set_label(self, label: str) -> None:
        if self.context and isinstance(call := self.context[-1], Call):
            self.context[-1] = Call(call.function, label, call.first)

    def read(self, end: str, *inner: Call | Statement) -> None:
        depth = len(self.context)
        self.context += inner
        self.offset += 1
        self.read_code(end)
        self.offset += 1
        del self.context[depth:]

    def read_literals(self) -> None:
        start = self.offset
        line = self.line()
        before = self.before(start).rstrip()
        # None stands for a value.
        parts: list[str | None] = [None] if before.endswith("+") else []
        while True:
            if self.at('"', '#"'):
                self.read_literal(parts)
            else:
                parts.append(None)
                self.read_code("+,)]}\n")
            if not self.take(PLUS):
                break
        if before.endswith(("case", "==")):
            return
        numbers = iter(range(1, len(parts) + 1))
        text = "".join(f"{{{next(numbers)}}}" if part is None else part for part in parts)
        context = list(self.context)
        blocks = [n + 1 for n, outer in enumerate(context) if isinstance(outer, Statement)]
        context.insert(max(blocks, default=0), self.statement(line))
        self.found.append(Literal(text, line + 1, start, self.offset, context[::-1]))

    def statement(self, line: int) -> Statement:
        """The statement of the innermost block to which a line belongs."""
        heads = [outer.line for outer in self.context if isinstance(outer, Statement)]
        most = margin(heads[-1]) + 2 if heads else 0
        above = (self.lines[number] for number in range(line, -1, -1))
        return Statement(next((text for text in above if text and margin(text) <= most), ""))

    def read_literal(self, parts: list[str | None]) -> None:
        is_raw = self.at("#")
        quotes = '"""' if self.at('"""') else '"#' if is_raw else '"'
        self.offset += len(quotes)
        while self.offset < len(self.source) and not self.at(quotes):
            if is_raw or not self.at("\\"):
                parts.append(self.take(PLAIN))
                continue
            self.offset += 1
            if self.at("("):
                parts.append(None)
                self.read(")", Call(""))
            elif self.at("\n"):
                self.take(SPACE)
            else:
                parts.append("\n" if self.at("n") else self.source[self.offset])
                self.offset += 1
        self.offset += len(quotes)
