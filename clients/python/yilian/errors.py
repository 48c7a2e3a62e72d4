"""The one error that hostile input causes."""

from enum import Enum


class Fault(Enum):
    """The kind of check that failed; docs/spec/41-desk.md explains each."""

    BAD_GENESIS = "badGenesis"
    TOO_LARGE = "tooLarge"
    MALFORMED = "malformed"
    OTHER_CHAIN = "otherChain"
    OTHER_VALIDATORS = "otherValidators"
    UNKNOWN_EPOCH = "unknownEpoch"
    BROKEN_LINK = "brokenLink"
    NOT_LINKED = "notLinked"
    CONTRADICTION = "contradiction"
    NOT_FINALISED = "notFinalised"
    NOT_IN_INDEX = "notInIndex"
    ABSENCE_NOT_SHOWN = "absenceNotShown"
    WRONG_VALUE = "wrongValue"
    BROKEN_TRAIL = "brokenTrail"
    NOT_IN_LOG = "notInLog"
    NOT_CONSISTENT = "notConsistent"
    OTHER_ANSWER = "otherAnswer"
    TOO_OLD = "tooOld"
    OTHER_KIND = "otherKind"
    OTHER_COMMITMENT = "otherCommitment"

    def unless(self, condition, reason):
        """Raises this fault unless the condition holds."""
        if not condition:
            raise NotProven(self, reason)


class NotProven(Exception):
    """A refusal: `fault` is for programs, `reason` for people."""

    def __init__(self, fault: Fault, reason: str):
        super().__init__(fault, reason)
        self.fault = fault
        self.reason = reason

    def __str__(self):
        return f"{self.fault.value}: {self.reason}"
