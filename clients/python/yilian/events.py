"""Follows a desk's server-sent events, across the desk's restarts (docs/spec/41-desk.md)."""

import json
import time
from collections.abc import Callable, Iterable, Iterator
from typing import Any

from .connection import Refused, Unanswered, is_away

# Before each attempt to resume. Together they outlast a restart.
PAUSES_SECONDS = (0.25, 0.5, 1, 2, 4, 8, 8, 8)

Fields = dict[str, Any]


def follow(connect: Callable[[Fields], Iterable[bytes]], parameters: Fields) -> Iterator[Fields]:
    """Never ends without an error. `connect` gives the lines of one connection."""
    parameters = dict(parameters)
    has_begun = False
    failures = 0
    while True:
        try:
            for place, frame in enumerate(_frames(connect(parameters))):
                has_begun = True
                if frame.get("event") == "problem":
                    _raise(json.loads(frame["data"]))
                if "id" in frame:
                    parameters["lastEventId"] = frame["id"]
                elif "lastEventId" not in parameters:
                    parameters["from"] = 0  # Only at the log's beginning is there no id.
                # A desk that fails at once still sends its first heartbeat.
                if place > 0:
                    failures = 0
                if "data" in frame:
                    yield json.loads(frame["data"]) | {"id": frame["id"]}
            raise Unanswered("the desk has ended the stream")
        except Unanswered as error:
            if not has_begun or failures == len(PAUSES_SECONDS):
                error.last_event_id = parameters.get("lastEventId")
                raise
        time.sleep(PAUSES_SECONDS[failures])
        failures += 1


def _frames(lines: Iterable[bytes]) -> Iterator[dict[str, str]]:
    """A frame counts only once its empty line has come."""
    frame: dict[str, str] = {}
    for line in lines:
        if line in (b"\n", b"\r\n"):
            yield frame
            frame = {}
        elif line.endswith(b"\n"):
            name, _, value = line.decode().rstrip("\r\n").partition(":")
            frame[name] = value.removeprefix(" ")


def _raise(problem: Fields) -> None:
    refusal = Refused(problem["status"], problem)
    raise Unanswered(str(refusal)) if is_away(refusal.status) else refusal
