"""Answers each line of JSON from check.py with the Python client's verdict."""

import contextlib
import dataclasses
import json
import sys
from base64 import b64decode

import yilian

KINDS = {
    yilian.Value: "value", yilian.Absence: "absence", yilian.Trail: "trail",
    yilian.LoggedEvent: "event", yilian.LoggedReceipt: "receipt", yilian.Consistency: "consistency",
}


def plain(thing):
    if dataclasses.is_dataclass(thing):
        kind = {"kind": KINDS[type(thing)]} if type(thing) in KINDS else {}
        return kind | {name: plain(value) for name, value in vars(thing).items()}
    if isinstance(thing, tuple):
        return [plain(element) for element in thing]
    if isinstance(thing, bytes):
        return thing.hex()
    return str(thing) if type(thing) is int else thing


def read(verifier, question):
    file = b64decode(question["bundle"])
    found = [verifier.record(file, *question["about"])] if "about" in question else verifier.records(file)
    if compared := question.get("compare"):
        content = b64decode(compared["content"])
        return {"finding": vars(verifier.compare(found[0], content, compared["name"], compared["digests"]))}
    names = "kind key value money origin complete digests warnings".split()
    return {"records": [
        {name: getattr(record, name) for name in names} | {"trail": [
            {name.replace("_ms", "Ms"): value for name, value in vars(entry).items()} for entry in record.trail]}
        for record in found if record]}


for question in map(json.loads, sys.stdin):
    try:
        limits = yilian.Limits(**question.get("limits", {}))
        verifier = yilian.Verifier(b64decode(question["genesis"]), limits)
        if question.get("read"):
            print(json.dumps(read(verifier, question)))
            continue
        for earlier in question.get("earlier", []):
            with contextlib.suppress(yilian.NotProven):
                verifier.verify(b64decode(earlier))
        proven = verifier.verify(b64decode(question["bundle"]), legacy=bool(question.get("legacy")))
        answer = proven.about(*question["about"]) if "about" in question else proven
        print(json.dumps({"proven": plain(answer)}))
    except yilian.NotProven as error:
        chain = {"chain": error.reason.split()[-1]} if question.get("names") else {}
        reason = {"reason": error.reason} if question.get("read") else {}
        print(json.dumps({"refused": error.fault.value} | chain | reason))
