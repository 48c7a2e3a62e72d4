"""Turns a key as people have it into the key under which the ledger has the record."""

import hashlib
import re
from collections.abc import Callable

REGIONAL = "archive budget claim fund payment publication settlement statement".split()
NUMBER = re.compile("[A-Za-z0-9._-]{1,50}")
IDENTITY_NUMBER = re.compile("[0-9]{6}(18|19|20)[0-9]{2}(0[1-9]|1[0-2])[0-9]{5}[0-9Xx]")


def completed(kind: str, namespace: str, given: str, region: Callable[[], str]) -> str:
    """What cannot be completed stays as it is.

    `region` is called only for a number without a region code, as it may ask the desk.
    """
    prefix, slash, rest = given.partition("/")
    key = rest if slash and prefix in (kind, namespace) else given
    if kind not in REGIONAL or not key or ":" in key:
        return key
    code = region()
    # The counter and applications name a record after its province.
    return f"{code[:2]}0000:{key}" if re.fullmatch("[0-9]{6}", code) else key


def filed(kind: str, key: str, exists: Callable[[str], bool]) -> str:
    """The ledger keeps some numbers as their hashes (docs/spec/25-records.md, J9).

    `exists` is called only for a number that may be an identity number, which can have either name.
    """
    place, _, number = key.partition(":")
    if kind not in REGIONAL or not re.fullmatch("[0-9]{6}", place) or not number:
        return key
    hashed = f"{place}:{hashlib.sha256(number.encode()).hexdigest()[:32]}"
    if not NUMBER.fullmatch(number):
        return hashed
    is_hashed = IDENTITY_NUMBER.fullmatch(number) and exists(hashed) and not exists(key)
    return hashed if is_hashed else key
