"""Pays every claim that waits in the stored nation, and checks that each is paid exactly once.

Each case is one person's application, in/CASE.json, named after the step at which it stopped.
The amounts of stored assessments are pinned; those of new assessments are not.
"""

import base64
import json
from collections import Counter
from pathlib import Path

from harness import expect
from nation import (
    BEIJING,
    FINANCE,
    HAINAN,
    NATIONAL,
    application,
    call,
    client,
    done,
    each,
    on,
    story,
    until,
)
from nation_answers import stored
from nation_steps import (
    ACCOUNT,
    approve_month,
    bank_file,
    bank_pays,
    decide,
    order,
    pick,
    progress,
    progresses,
    reaches,
    review,
    review_batch,
    settle,
    try_approval,
    try_decision,
    value,
    with_sms,
)
from upgrade import approval

NEVER_PAID = ["refused", "double"]
NEWLY_ASSESSED = ["held", "sent", "new"]
APPROVED = ["approved", "returned", "decided"]
UNDECIDED = ["reviewed", "sample", "assessed-1"]
NEW_ACCOUNTS = {"failed": "9900000000000771", "bounced": "9900000000000772"}

claims = {}


def applications():
    for case in "held", "new":
        [row] = client(FINANCE).record("invoice", Path(f"in/{case}.xml").read_bytes())
        expect(f"the invoice of '{case}' is recorded", row.outcome == "recorded", row.outcome)
    claims["new"] = client(NATIONAL).routes.send_application(with_sms("new"))["claim"]
    found = until(
        "'held' lacks only the patient's act",
        lambda: progress("held"),
        lambda answer: answer.get("cause", {}).get("code") == "application.no_check",
    )
    expect("the sender is asked for a check by SMS", "SMS" in found["cause"]["remedy"], found)
    done(NATIONAL, "/v1/applications", with_sms("held"))
    # An identity check counts for 30 days or until the move, and a packet for 183 days.
    if progresses("sent", "assessed", "held", "declined", "undelivered")["status"] != "assessed":
        done(NATIONAL, "/v1/applications", with_sms("sent"))
    until(
        "a to-do asks for the enrolment of 'new'",
        lambda: str(done(BEIJING, "/v1/todos")["todos"]),
        lambda todos: "YD-new" in todos and "claim.no_enrolment" in todos,
    )
    each(enrol, NEWLY_ASSESSED)
    for case in NEWLY_ASSESSED:
        progresses(case, "assessed")
    for case in "paid", "assessed-1", "sent":
        found = done(NATIONAL, "/v1/applications", with_sms(case))
        expect(
            f"'{case}' sent again is known",
            found["already"] and found["claim"] == claims[case],
            found,
        )


def enrol(case):
    body = application(case)
    person, place = f"--person {body['applicant']['identityNumber']}", f"--place {body['region']}"
    entry = f"enrolment CB-{case} {person}"
    on("beijing", f"account open {person} {place}")
    by("insurance", f"account set {entry} {place} --scope 310 --from 20250101")
    by("review-1", f"account confirm {entry}")


def enrolments():
    """The release paid without them, so neither a review nor an earlier approval passes."""
    found = try_decision(claims["reviewed"])[1]
    expect("a last review needs an enrolment", found.get("code") == "claim.no_enrolment", found)
    found = try_approval("110000:BATCHED")[1]
    cause = f"{claims['batched']} (claim.no_enrolment"
    is_named = found.get("code") == "fund.earlier_approval" and cause in found["value"]
    expect("an earlier approval is checked again", is_named, found)
    each(enrol, [*APPROVED, *UNDECIDED, *NEW_ACCOUNTS, "batched", "assessed-2"])


def payments():
    def second_batch(case):
        found = call(
            "beijing/treasurer",
            f"/v1/fund/110000:X-{case}/pick",
            {"bank": "bank", "account": ACCOUNT, "claims": [claims[case]]},
        )
        expect(f"'{case}' enters no further batch", found[0] in (409, 422), found)

    for case in "paid", "ordered-1", "batched", "refused":
        second_batch(case)
    version = value("claim", claims["reviewed"])["head"]["version"]
    found = call("beijing/review-1", f"/v1/claim/{claims['reviewed']}/decide", {"version": version})
    expect("who took the first review cannot take the last", found[0] == 409, found)
    each(lambda case: review(claims[case], "A1"), ["sample", "assessed-1", *NEWLY_ASSESSED])
    each(lambda case: decide(claims[case]), [*UNDECIDED, *NEWLY_ASSESSED])
    for case, account in NEW_ACCOUNTS.items():
        name = application(case)["payee"]["name"]
        entry = f"claim payee {claims[case]} --name {name} --account {account}"
        by("insurance", f"{entry} --replace")
        by("review-3", entry)
    rest = [*APPROVED, *UNDECIDED, *NEW_ACCOUNTS, *NEWLY_ASSESSED]
    pick("110000:REST", [claims[case] for case in rest])
    for batch, first in ("110000:REST", 1), ("110000:BATCHED", 3):
        review_batch(batch, first)
        order(batch)

    # One claim goes the whole way by commands.
    claim, payee, batch = claims["assessed-2"], application("assessed-2")["payee"], "110000:TYPED"
    by("review-1", f"claim payee {claim} --name {payee['name']} --account {payee['account']}")
    approve("review-1", "claim", "review", claim)
    approve("review-2", "claim", "decide", claim)
    reaches("claim", claim, "APPROVED")
    on("beijing", f"fund pick {batch} {claim} --bank bank --account {ACCOUNT}")
    reaches("fund", batch, "ACCEPTED")
    for n, step in enumerate(["review", "recheck", "approve"], 1):
        approve(f"review-{n}", "fund", step, batch)
    by("treasurer", f"fund order {batch} --account {ACCOUNT} --out {bank_file(batch, 'order')}")

    approve_month("hainan", f"/v1/months/{story['month']}", despiteDifferences=True)
    pick("460000:MONTH", list(month_claims()))
    review_batch("460000:MONTH")
    order("460000:MONTH")

    for batch in "110000:BATCHED", "110000:REST", "110000:TYPED", "460000:MONTH":
        bank_pays(batch)
    # The same answers again count for nothing.
    for batch in "110000:ORDERED", "110000:UNTOLD":
        on("beijing", f"fund report {batch} {bank_file(batch, 'answer')}")
    second_batch("failed")


def by(member, line):
    on("beijing", f"{line} --as {member} --operator staff:{member}")


def approve(member, kind, step, name):
    by(member, approval(kind, step, name, "--dir nation/beijing"))


def granted(claim):
    return claim["facts"]["assessment"]["grantedFen"]


def month_claims():
    return {
        key: v
        for key, v in stored(HAINAN, "claim").items()
        if key in story["monthClaims"] and v["facts"]["insurance"] == "310"
    }


def paid_by_bank():
    """Account and fen of each line that the bank has paid, before the stop and since."""
    lines = [
        line.split("|")
        for file in Path("bank").glob("*.answer")
        for line in file.read_text("gb18030").splitlines()[1:]
    ]
    return Counter((line[1], int(line[3].replace(".", ""))) for line in lines if line[-2] == "0000")


def once():
    cases = [case for case in claims if case not in NEVER_PAID]
    for case in cases:
        progresses(case, "paid")
    settle()
    before, owed, total = stored(BEIJING, "claim"), Counter(), 0
    payments = [
        hit["value"] for hit in done("beijing/treasurer", "/v1/payment?limit=1000")["records"]
    ]
    told = told_to_finance()
    for case in cases:
        name, body = claims[case], application(case)
        now = client(BEIJING).trail("claim", name).value
        fen = granted(now if case in NEWLY_ASSESSED else before[name])
        is_same = (
            now["status"] == "PAID"
            and 0 < fen == granted(now) == progress(case)["grantedFen"] < now["facts"]["totalFen"]
        )
        expect(f"'{case}' is paid with {fen} fen", is_same, now)
        found = [
            (p["postingId"], p["amountFen"])
            for p in client(FINANCE).show("invoice", body["invoices"][0]).value["postings"]
        ]
        expect(f"'{case}' is posted once at the invoice's origin", found == [(name, fen)], found)
        found = [
            p["facts"]["amountFen"]
            for p in payments
            if name in p["facts"]["claims"] and p["status"] == "PAID"
        ]
        expect(f"'{case}' has one payment that is paid", found == [fen], found)
        wanted = {"failed": ["failed"], "bounced": ["paid", "bounced"]}.get(case, []) + ["paid"]
        expect(
            f"finance was told each result of '{case}' once",
            (found := told.get(body["invoices"][0])) == wanted,
            found,
        )
        owed[NEW_ACCOUNTS.get(case, body["payee"]["account"]), fen] += 1
        total += fen
    # That money came back.
    owed[application("bounced")["payee"]["account"], granted(before[claims["bounced"]])] += 1
    for name, old in month_claims().items():
        expect(f"{name} is paid", (found := value("claim", name)["status"]) == "PAID", found)
        owed[f"99000{old['facts']['institution'][1:]}", granted(old)] += 1
    paid = paid_by_bank()
    expect(
        "the bank paid each payee once, and nobody else",
        paid == owed,
        f"too much: {paid - owed}, too little: {owed - paid}",
    )
    found = value("budget", story["budget"])
    expect("the stored budget has nothing reserved any more", found["reservedFen"] == 0, found)
    found = sum(
        hit["value"]["paidFen"]
        for hit in done("beijing/treasurer", "/v1/budget?limit=1000")["records"]
    )
    expect(f"the budgets have paid {total} fen", found == total, found)
    for case in NEVER_PAID:
        found = value("claim", claims[case])["status"]
        expect(f"'{case}' is not approved", found not in ("APPROVED", "PAYING", "PAID"), found)
    found = sorted(hit["key"] for hit in done(BEIJING, "/v1/claim?limit=1000")["records"])
    expect(
        "each application has one claim",
        found == sorted(name for case, name in claims.items() if case != "double"),
        found,
    )


def told_to_finance():
    """The results of payments that finance got for each invoice, the oldest first."""
    told = {}
    for packet in sorted(
        on("finance", "packet list finance-national --as finance --limit 1000 --json")["received"],
        key=lambda packet: int(packet["packet"].split(":")[1]),
    ):
        if packet["messageType"] == "posting.feedback":
            file = done(FINANCE, f"/v1/packets/{packet['packet']}/open", {"purpose": "对账"})[
                "files"
            ][0]
            document = json.loads(base64.b64decode(file["content"]))
            if "status" in document:
                told.setdefault(document["invoice"], []).append(document["status"])
    return told
