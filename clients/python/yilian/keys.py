"""Turns a key as the product prints it into the key under which the ledger has the record."""

import re
from collections.abc import Callable

REGIONAL = "archive budget claim fund payment publication settlement statement".split()


def completed(kind: str, namespace: str, given: str, region: Callable[[], str]) -> str:
    """What cannot be completed stays as it is.

    `region` is called only for a number without a region code, as it may ask the desk.
    """
    prefix, slash, rest = given.partition("/")
    key = rest if slash and prefix in (kind, namespace) else given
    if kind not in REGIONAL or not re.fullmatch("[A-Za-z0-9._-]+", key):
        return key
    code = region()
    # The counter and applications name a record after its province.
    return f"{code[:2]}0000:{key}" if re.fullmatch("[0-9]{6}", code) else key
