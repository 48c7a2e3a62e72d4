"""Decides which string literals people read."""

import re

from .literals import Call, Literal

# Labels and functions that give a text to the command-line parser, a refusal or an error.
LABELS = {"help", "abstract", "discussion", "remedy", "description", "reason", "meaning"}
FUNCTIONS = {"ValidationError", "Code", "Self", "malformedPart", "Objection", "Condition"}
# Properties and functions of type String in which libraries and nodes speak to people.
SPEAKERS = set(
    """description words wordsForOperators why doing waitsFor votes names seconds lastResort
    notRegistered standstill sharedKeys clockFault damageInWords replaceData overdue
    certificateFault mixedVersions confinement missingHistory missingBlockInWords
    timeFault strangersFault historyInWords lackOfRoom logIsBlocked""".split()
)

WORDS_NAME = re.compile(r"\b(?:(\w+) )?(\w+): [^=:,{}()]*(?:\([^)]*\) -> )?\bWords\b")
SIGNATURE = re.compile(r"(?:func|case) (\w+)(?:<[^>]*>)?\(([^)]*)\)")
DECLARATION = re.compile(r" *(?:@\w+ |\w+ )*(?:let|var|func|init|subscript)\b| *\) ")
CONDITION = re.compile(r" *(?:\} else )?(?:if|guard|while|for|case|switch)\b")


def has_words(text: str) -> bool:
    """Whether a text is more than codes, options and file names."""
    text = re.sub(r"\{\d+\}", "0", text)
    text = re.sub(r"\w+(?:\[\w+\])?(?:[._/:]\w+)+|--[a-z-]+", "", text)
    return bool(re.search("[A-Za-z]", text))


class Spoken:
    def __init__(self, declaring: list[str], has_phrases: bool = False) -> None:
        """`declaring` are sources whose declarations of type `Words` count. With `has_phrases`,
        every text of several words is for people."""
        self.has_phrases = has_phrases
        self.names = set(LABELS)
        self.functions = set(FUNCTIONS)
        for source in declaring:
            for label, name in WORDS_NAME.findall(source):
                self.names |= {label, name}
            for function, parameters in SIGNATURE.findall(source):
                if re.search(r"_ \w+: \[*Words", parameters):
                    self.functions.add(function)
            self.functions.update(re.findall(r"\b(\w+): (?:@\w+ )*\(Words\) ->", source))

    def includes(self, literal: Literal, source: str) -> bool:
        if source.startswith(" as Words", literal.end):
            return True
        if self.has_phrases and re.match(r"[^<]*[a-z]{2,} [a-z]{2,}", literal.text):
            return True
        for outer in literal.context:
            if not isinstance(outer, Call):
                if (is_spoken := self.declares(outer.line)) is not None:
                    return is_spoken
            elif outer.label:
                return outer.label in self.names
            elif outer.function:
                owner, function = ["", "", *filter(None, outer.function.split("."))][-2:]
                is_added = function in ("append", "insert") and owner in self.names
                return is_added or function in self.functions
        return False

    def declares(self, line: str) -> bool | None:
        """Whether a line declares or sets a text for people; None if it does neither."""
        if DECLARATION.match(line) and not CONDITION.match(line):
            if re.search(r"\b(?:Words|ArgumentHelp)\b", line):
                return True
            name = re.search(r"\b(?:var|let|func) (\w+)", line)
            return name is not None and name[1] in SPEAKERS and "String" in line
        assigned = re.match(r" *(?:\w+\.)*(\w+) \+?=(?: |$)", line)
        return assigned[1] in self.names if assigned else None
