"""Visits of a genuine size, and a nation that uses SM algorithms throughout."""

import json
from typing import Any

import nation
import treatments
from applicants import person
from world import FIXTURES

DESKS = {"hainan": ["insurance"], "finance": ["finance"]}
VISITS_OF_PERSON = 4
SAMPLE = (FIXTURES / "invoices/0005-blue-46060125-3361672518.xml").read_text("utf-8")
# The amounts of the sample invoice.
AMOUNTS = {"medfee_sumamt": "577.80", "acct_pay": "26.65", "psn_cash_pay": "314.26"}
AMOUNTS |= {"hifp_pay": "236.89", "fund_pay_sumamt": "236.89"}


def manifest() -> dict[str, Any]:
    whole: dict[str, Any] = nation.manifest()
    for chain in whole["chains"]:
        chain["suite"] = "sm"
    for link in whole["routers"] + whole["channels"]:
        link["mechanism"] = "sm"
    return whole


def payer(number: int) -> str:
    return person(number // VISITS_OF_PERSON % 30_000)


def invoice(number: int) -> bytes:
    changes = {
        "46060125": treatments.CODE,
        "3361672518": f"{number:010}",
        "460106201101199865": payer(number),
        "周伟": "林海",
        "4600202502543829035649": f"S{number}",
        "H46010000034": treatments.HOSPITAL,
        "海口市人民医院": treatments.HOSPITAL_NAME,
        "20250707": "20250915",
    }
    text = SAMPLE
    for old, new in changes.items():
        text = text.replace(old, new)
    return text.encode()


def settlement(number: int) -> bytes:
    message = json.loads(treatments.settlement(f"S{number}", payer(number)))
    message["output"]["setlinfo"] |= AMOUNTS
    return json.dumps(message, ensure_ascii=False).encode()
