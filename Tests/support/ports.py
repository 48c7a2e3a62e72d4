"""Ports for suites that run side by side. The tests in Swift draw theirs from 22,000 on.

A port that is free may be meant for a program that has not started yet, or is being restarted. So
a draw also claims its ports, by abstract sockets, which every process sees and none leaves behind.
"""

import collections
import contextlib
import random
import socket

PORTS_IN_A_CLAIM = 16
# A story needs fewer at once.
DRAWS_KEPT = 8
draws = collections.deque()


def draw(blocks=(0,), width=1):
    """A base such that `width` ports are free from each of these offsets on."""
    for _ in range(10_000):
        # Chromium refuses port 10,080.
        base = random.randrange(10_100, 20_000)
        ports = [base + block + step for block in blocks for step in range(width)]
        with contextlib.suppress(OSError), contextlib.ExitStack() as claims:
            for number in {port // PORTS_IN_A_CLAIM for port in ports}:
                claim = claims.enter_context(socket.socket(socket.AF_UNIX))
                claim.bind(f"\0yilian-test-ports-{number}")
            for port in ports:
                socket.create_server(("127.0.0.1", port)).close()
            draws.append(claims.pop_all())
            if len(draws) > DRAWS_KEPT:
                draws.popleft().close()
            return base
    raise AssertionError("no free ports between 10,100 and 21,000")
