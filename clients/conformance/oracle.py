"""Asks `yilian verify`, which reports in sentences and shows only a part of each fact."""

import json
import re
import subprocess
import tempfile
from pathlib import Path

import vectors

FAULTS = {
    "malformed": r"the proof is malformed|.*proof\.bundle: ",
    "otherChain": "it is of chain",
    "otherValidators": "its header names validators",
    "unknownEpoch": "its header is of epoch",
    "brokenLink": "the link from epoch",
    "notLinked": r"header \d+ does not follow",
    "contradiction": "its header contradicts itself",
    "notFinalised": "its header is not finalized",
    "notInIndex": ".* is not in the index",
    "absenceNotShown": "it does not show",
    "wrongValue": "the value of",
    "brokenTrail": "the trail of",
    "notInLog": "the record is not in",
    "notConsistent": "the log at height",
}


def judge(yilian, case):
    with tempfile.TemporaryDirectory() as folder:
        genesis, bundle = vectors.unpack(case, Path(folder))
        command = [yilian, "verify", bundle, "--genesis", genesis, "--json"]
        command += ["--legacy"] if case.get("legacy") else []
        run = subprocess.run(command, capture_output=True, encoding="utf-8", timeout=120)
    if run.returncode == 0:
        shown = json.loads(run.stdout)
        events = [
            [str(event[name]) for name in ("sequence", "operation", "actor", "transaction")]
            for trail in shown["trails"] for event in trail["events"]]
        return {"header": shown["state"]["headerHash"], "facts": shown["facts"], "events": events}
    if run.returncode > 0:
        for fault, words in FAULTS.items():
            if re.match(f"yilian: NOT PROVEN: ({words})", run.stderr):
                return {"refused": fault}
        if re.match("yilian: ([Gg]enesis|.* is of a later release)", run.stderr):
            return {"refused": "badGenesis"}
    return {"failed": run.returncode, "output": (run.stdout + run.stderr)[:300]}


def as_shown(verdict):
    """Returns what `judge` must give for a verdict of the vectors."""
    if "refused" in verdict:
        return verdict
    header, facts = verdict["proven"]["header"], verdict["proven"]["facts"]
    events = [
        [event[name] for name in ("sequence", "operation", "actor", "transaction_id")]
        for fact in facts for event in fact.get("events", [])]
    return {"header": header["hash"], "facts": list(map(sentence, facts)), "events": events}


def sentence(fact):
    def name(asset):
        return "'" + f"{asset['namespace']}/{asset['key']}".replace("'", "\\'") + "'"

    match fact:
        case {"kind": "value", "leaf": leaf}:
            return f"{name(fact)} has the value given, after {int(leaf['sequence']) + 1} events"
        case {"kind": "absence"}:
            return f"{name(fact)} does not exist"
        case {"kind": "trail", "current": current, "events": events}:
            which = "all" if fact["complete"] else "the newest"
            return f"{name(current)}: {which} {len(events)} events of its history"
        case {"kind": "event", "event": event}:
            return f"event '{event['operation']}' of {name(event)} at {fact['position']}"
        case {"kind": "receipt", "receipt": {"call_index": call, "transaction_id": transaction}}:
            return f"receipt of call {call} of {transaction} at {fact['position']}"
        case {"kind": "consistency", "older": older}:
            return f"nothing was rewritten since height {older['height']}"
