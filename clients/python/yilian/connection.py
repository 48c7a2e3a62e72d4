"""Requests to a desk. Nothing here is proven."""

import json
import time
from contextlib import closing
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from urllib.parse import urlsplit

from .errors import Fault

ANSWER_BYTES_MAX = 128 << 20
ATTEMPTS = 5
FIRST_PAUSE_SECONDS = 0.75  # All pauses together outlast the ten seconds of the desk's rate limit.
TIMEOUT_SECONDS = 120


class Refused(Exception):
    """The desk or the contract says no: `code` is for programs, `remedy` for people."""

    def __init__(self, status: int, answer: dict):
        super().__init__(status, answer)
        self.status, self.answer = status, answer
        self.code, self.field, self.value, self.remedy = (
            answer[name] for name in ("code", "field", "value", "remedy"))

    def __str__(self):
        return f"{self.code}: {self.field} is '{self.value}': {self.remedy}"


class Unanswered(Exception):
    """No attempt got a verdict. What was asked for may have happened."""


class Connection:
    """Follows no redirection, so that the token goes nowhere else."""

    def __init__(self, url, token, tls):
        self._url, self._token, self._tls = urlsplit(url.rstrip("/")), token, tls

    def ask(self, path, body=None, headers=None):
        """Returns the JSON of a success. Repeats only a GET, or what has an idempotency key."""
        headers = {"Authorization": f"Bearer {self._token}", **(headers or {})}
        for attempt in range(ATTEMPTS if body is None or "Idempotency-Key" in headers else 1):
            if attempt:
                time.sleep(FIRST_PAUSE_SECONDS * 2 ** (attempt - 1))
            try:
                status, content = self._exchange(path, body, headers)
            except (OSError, HTTPException) as error:
                reason = repr(error)
                continue
            if status == 200:
                return json.loads(content)
            if status != 429 and status < 500:
                raise Refused(status, json.loads(content))
            reason = f"status {status}"
        raise Unanswered(reason)

    def _exchange(self, path, body, headers):
        url = self._url
        if url.scheme == "http":
            http = HTTPConnection(url.netloc, timeout=TIMEOUT_SECONDS)
        else:
            http = HTTPSConnection(url.netloc, timeout=TIMEOUT_SECONDS, context=self._tls)
        with closing(http):
            http.request("GET" if body is None else "POST", f"{url.path}/v1/{path}", body, headers)
            with http.getresponse() as response:
                content = response.read(ANSWER_BYTES_MAX + 1)
                Fault.TOO_LARGE.unless(len(content) <= ANSWER_BYTES_MAX, "the answer is too large")
                if response.length:
                    raise ConnectionError("the answer is cut off")
                return response.status, content
