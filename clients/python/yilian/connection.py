"""Requests to a desk. Nothing here is proven."""

import json
import re
import time
from contextlib import closing, contextmanager
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from io import BytesIO
from urllib.parse import urlsplit

from .errors import Fault

ANSWER_BYTES_MAX = 128 << 20
ATTEMPTS = 5
FIRST_PAUSE_SECONDS = 0.75  # All pauses together outlast the ten seconds of the desk's rate limit.
TIMEOUT_SECONDS = 120
SILENCE_SECONDS = 30  # A stream has a heartbeat every five seconds.
LOOPBACK = re.compile(r"localhost|::1|127(\.(25[0-5]|2[0-4][0-9]|1?[0-9]?[0-9])){3}")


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

    # Of a stream of events: where it goes on, as the parameter `lastEventId`.
    last_event_id: str | None = None


class Connection:
    """Follows no redirection, so that the token goes nowhere else."""

    def __init__(self, url, token, tls, protected_hosts=()):
        self._url, self._token, self._tls = urlsplit(url.rstrip("/")), token.strip(), tls
        if not self._token.isprintable():
            raise ValueError("the token has a control character: give the one line of its file")
        host = self._url.hostname or ""
        protected = {name.strip("[]").lower() for name in protected_hosts}
        if self._url.scheme == "http" and not LOOPBACK.fullmatch(host) and host not in protected:
            raise ValueError(
                f"the token would reach '{host}' without TLS: use https://, or list the host in "
                "protected_hosts if a proxy or a private line protects it")

    def ask(self, path, body=None, headers=None):
        """Returns the JSON of a success."""
        return json.loads(self.fetch("GET" if body is None else "POST", path, body, headers))

    def lines(self, path, headers):
        """Yields the lines of an answer that does not end. It is not repeated."""
        headers = {"Authorization": f"Bearer {self._token}", **headers}
        try:
            with self._response("GET", path, None, headers, SILENCE_SECONDS) as response:
                if is_away(response.status):
                    raise Unanswered(f"status {response.status}")
                if response.status != 200:
                    raise Refused(response.status, json.loads(response.read(ANSWER_BYTES_MAX)))
                yield from iter(lambda: response.readline(ANSWER_BYTES_MAX), b"")
        except (OSError, HTTPException) as error:
            raise Unanswered(repr(error)) from error

    def fetch(self, method, path, body, headers):
        """Returns the body of a success. Repeats only a GET, or what has an idempotency key."""
        headers = {"Authorization": f"Bearer {self._token}", **(headers or {})}
        for attempt in range(ATTEMPTS if method == "GET" or "Idempotency-Key" in headers else 1):
            if attempt:
                time.sleep(FIRST_PAUSE_SECONDS * 2 ** (attempt - 1))
            try:
                status, content = self._exchange(method, path, body, headers)
            except (OSError, HTTPException) as error:
                reason = repr(error)
                continue
            if status == 200:
                return content
            if not is_away(status):
                raise Refused(status, json.loads(content))
            reason = f"status {status}"
        raise Unanswered(reason)

    def _exchange(self, method, path, body, headers):
        with self._response(method, path, body, headers) as response:
            content = response.read(ANSWER_BYTES_MAX + 1)
            Fault.TOO_LARGE.unless(len(content) <= ANSWER_BYTES_MAX, "the answer is too large")
            if response.length:
                raise ConnectionError("the answer is cut off")
            return response.status, content

    @contextmanager
    def _response(self, method, path, body, headers, timeout=TIMEOUT_SECONDS):
        url = self._url
        if url.scheme == "http":
            http = HTTPConnection(url.netloc, timeout=timeout)
        else:
            http = HTTPSConnection(url.netloc, timeout=timeout, context=self._tls)
        with closing(http):
            if isinstance(body, bytes):
                # A file is sent in blocks, and the timeout holds for each.
                headers = {**headers, "Content-Length": str(len(body))}
                body = BytesIO(body)
            http.request(method, f"{url.path}/v1/{path}", body, headers)
            with http.getresponse() as response:
                yield response


def is_away(status):
    return status in (408, 429) or status >= 500
