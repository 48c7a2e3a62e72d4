"""Stands between a desk and its PostgreSQL, counts the calls, and fails a chosen one."""

import contextlib
import dataclasses
import re
import socket
import tempfile
import threading
import time
from collections.abc import Callable

# The statements of a transaction so far, without their values.
Call = tuple[str, ...]
SOCKET = ".s.PGSQL.5432"


@dataclasses.dataclass
class Fault:
    """Fails `times` of the calls that match, after passing `skips` of them.

    before, after: the connection ends before the server gets the call, or after its answer.
    late: the connection ends, and the server gets the call three seconds later.
    mute: the answer never comes.
    outage: as after, and no other call passes until `mend`.
    lost, lost-midway: the server gets the call, or half of it, and then nothing from this desk.
    """

    how: str
    matches: Callable[[Call], bool]
    skips: int = 0
    times: int = 1
    hits: int = 0


def receive(source: socket.socket, head_bytes: int = 5) -> bytes:
    """One message of PostgreSQL's protocol. The first has no byte for its type."""
    head = source.recv(head_bytes, socket.MSG_WAITALL)
    if len(head) < head_bytes:
        raise ConnectionError
    rest = int.from_bytes(head[-4:], "big") - 4
    return head + (source.recv(rest, socket.MSG_WAITALL) if rest else b"")


def answer_to(message: bytes, server: socket.socket) -> bytes:
    server.sendall(message)
    parts = [receive(server)]
    while not parts[-1].startswith(b"Z"):
        parts.append(receive(server))
    return b"".join(parts)


class Relay:
    def __init__(self, server: str) -> None:
        self.folder = tempfile.TemporaryDirectory()
        self.target = f"{server.split()[0].removeprefix('host=')}/{SOCKET}"
        self.connection = f"{server} host={self.folder.name}"
        self.committed: list[Call] = []
        self.fault: Fault | None = None
        self.is_out = False
        self.moving, self.counting = threading.Event(), threading.Lock()
        self.moving.set()
        self.listener = socket.create_server(f"{self.folder.name}/{SOCKET}", family=socket.AF_UNIX)
        threading.Thread(target=self.accept, daemon=True).start()

    def mend(self) -> None:
        self.fault, self.is_out = None, False
        self.moving.set()

    def close(self) -> None:
        self.mend()
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()
        self.folder.cleanup()

    def accept(self) -> None:
        with contextlib.suppress(OSError):
            while desk := self.listener.accept()[0]:
                threading.Thread(target=self.serve, args=[desk], daemon=True).start()

    def serve(self, desk: socket.socket) -> None:
        with contextlib.suppress(OSError), desk, socket.socket(socket.AF_UNIX) as server:
            server.connect(self.target)
            call: Call = ()
            message = receive(desk, 4)
            while self.moving.wait() and not self.is_out:
                if message.startswith(b"Q"):
                    shape = re.sub(r"x[0-9a-f]*'|-?\d+", "", message[5:-1].decode())
                    call = (shape,) if "BEGIN" in shape else (*call, shape)
                    if how := self.count(call):
                        return self.fail(how, message, desk, server)
                desk.sendall(answer_to(message, server))
                try:
                    message = receive(desk)
                finally:
                    # The server does not hear that a lost desk has closed its end.
                    self.moving.wait()

    def count(self, call: Call) -> str | None:
        with self.counting:
            if call[-1].endswith("COMMIT"):
                self.committed.append(call)
            fault = self.fault
            if not fault or fault.hits == fault.times or not fault.matches(call):
                return None
            if fault.skips:
                fault.skips -= 1
                return None
            fault.hits += 1
            return fault.how

    def fail(self, how: str, message: bytes, desk: socket.socket, server: socket.socket) -> None:
        if how.startswith("lost"):
            self.moving.clear()
            server.sendall(message if how == "lost" else message[: len(message) // 2])
            self.moving.wait()
            return
        if how == "late":
            desk.close()
            time.sleep(3)
        if how != "before":
            answer_to(message, server)
        if how == "mute":
            receive(desk)
        if how == "outage":
            self.is_out = True
