"""Checks a story's arguments before it starts a network."""

import sys


def counts(most: int = sys.maxsize) -> list[int]:
    given = sys.argv[1:]
    for word in given:
        if not word.isdecimal() or int(word) == 0:
            sys.exit(f"a count is '{word}': give a whole number from 1, in digits only")
    if len(given) > most:
        sys.exit(f"there are {len(given)} counts: give at most {most}")
    return list(map(int, given))


def choices(*known: str) -> list[str]:
    for word in sys.argv[1:]:
        if word not in known:
            sys.exit(f"'{word}' is unknown: give {' or '.join(known)}, or leave it out")
    return sys.argv[1:]
