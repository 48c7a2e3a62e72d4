"""Waits for what programs do by themselves.

A try may start a program, so the pause between tries grows to a second.
"""

import time

PATIENCE_SECONDS = 120


def tries(seconds, longest_pause=1):
    """Yields at once, and then after each pause until the time is over."""
    end, pause = time.monotonic() + seconds, 0.1
    yield
    while time.monotonic() < end:
        time.sleep(pause)
        pause = min(pause * 1.3, longest_pause)
        yield


def outcome(condition, seconds=PATIENCE_SECONDS):
    """The first true value of a condition, or its last one."""
    for _ in tries(seconds):
        if value := condition():
            break
    return value


def eventually(condition, state=lambda: "", seconds=PATIENCE_SECONDS):
    """What a condition gives once it holds. If it never does, the failure shows `state()`."""
    value = outcome(condition, seconds)
    assert value, f"it never came true: {state()}"
    return value
