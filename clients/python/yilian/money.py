"""The money of an invoice or a claim, in fen. The conformance cases hold it to `yilian verify`."""

from typing import Any

Fields = dict[str, Any]
Money = dict[str, int | None]


def money_of(kind: str, value: Fields) -> Money | None:
    if kind == "invoice":
        return _of_invoice(value)
    return _of_claim(value) if kind == "claim" else None


def _fen(value: Fields, *path: str) -> int:
    """An amount in a part that may be absent."""
    for name in path[:-1]:
        value = value.get(name, {})
    return value.get(path[-1], 0)


def _funds_fen(invoice: Fields) -> int:
    """All sources speak of one payment at the hospital, so the largest counts."""
    pooled = _fen(invoice, "facts", "settled", "pooledFen")
    linked = _fen(invoice, "link", "pooledFen") + _fen(invoice, "link", "otherFundsFen")
    sources = [
        pooled or _fen(invoice, "link", "pooledFen"),
        max(0, pooled) + _fen(invoice, "otherFundsFen"),
        linked if invoice.get("link", {}).get("reserved") else 0,
        _fen(invoice, "upload", "pooledFen") + _fen(invoice, "upload", "otherFundsFen"),
        _fen(invoice, "bill", "fundFen"),
        _fen(invoice, "typed", "copyFundsFen"),
    ]
    return max(0, min(max(sources), _fen(invoice, "facts", "amountFen")))


def has_ended(invoice: Fields) -> bool:
    amount = _fen(invoice, "facts", "amountFen")
    is_red = amount < 0 or (amount == 0 and invoice["relatedNumber"])
    told = invoice.get("use", {})
    has_ended_at_origin = told.get("annulled") or told.get("redNumber")
    is_unsettled = invoice.get("link", {}).get("ended")
    return bool(invoice["status"] != "RECORDED" or is_red or has_ended_at_origin or is_unsettled)


def _of_invoice(invoice: Fields) -> Money:
    amount = _fen(invoice, "facts", "amountFen")
    funds = _funds_fen(invoice)
    here = sum(posting["amountFen"] for posting in invoice["postings"])
    # A copy also knows the postings at its origin. One of them may be the funds' share.
    at_origin = _fen(invoice, "use", "postedFen") - _fen(invoice, "postedShare", "fen")
    reimbursed = max(here, at_origin)
    is_ended = has_ended(invoice)
    has_no_room = "typed" in invoice and "bill" in invoice and invoice["bill"]["limitFen"] == 0
    is_closed = is_ended or has_no_room or invoice.get("awaitsReport")
    remaining = 0 if is_closed else max(0, amount - funds - reimbursed)
    is_unknown = invoice.get("lacksShare") and not is_ended
    return {
        "amountFen": amount,
        "fundsFen": None if is_unknown else funds,
        "reimbursedFen": reimbursed,
        "remainingFen": None if is_unknown else remaining,
    }


def _of_claim(claim: Fields) -> Money:
    assessed = _fen(claim, "facts", "assessment", "grantedFen")
    is_paid = claim["status"] in ("PAID", "RECOVERED")
    is_granted = is_paid or claim["status"] in ("APPROVED", "PAYING")
    payments = len(claim.get("overpaid", ())) + is_paid
    return {
        "askedFen": _fen(claim, "facts", "askedFen"),
        "grantedFen": assessed if is_granted else 0,
        "paidFen": assessed * payments,
    }
