"""Turns a key as the product prints it into the key under which the ledger has the record."""

import re
from collections.abc import Callable

from .connection import Refused

REGIONAL = "archive budget claim fund payment publication settlement statement".split()
FORMS = dict.fromkeys(REGIONAL, "REGION:NUMBER") | {"invoice": "CODE:NUMBER"}


def completed(kind: str, namespace: str, given: str, region: Callable[[], str]) -> str:
    """Refuses what cannot be a key: the ledger would prove it absent, though the record is there.

    `region` is called only for a claim's number, as it may ask the desk.
    """

    def refusal(remedy: str) -> Refused:
        problem = {"code": "request.invalid", "field": "key", "value": given, "remedy": remedy}
        return Refused(400, {"status": 400, **problem})

    key = given
    if printed := re.match("([^:/]*)/", given):
        if printed[1] not in (kind, namespace):
            raise refusal(f"it begins with '{printed[1]}': give a key of the kind '{kind}'")
        key = given[printed.end() :]
    if ":" in key or kind not in FORMS:
        return key
    if kind != "claim" or not re.fullmatch("[A-Za-z0-9._-]+", key):
        raise refusal(f"write it as {FORMS[kind]}")
    code = region()
    if not re.fullmatch("[0-9]{6}", code):
        raise refusal("write it as REGION:NUMBER, or give the option 'region' its six digits")
    # The counter and applications name a claim after its province.
    return f"{code[:2]}0000:{key}"
