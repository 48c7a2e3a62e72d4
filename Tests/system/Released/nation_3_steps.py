"""What making and continuing the nation of 7b7eea7b share.

Each case is one person, whose papers are in/CASE.*. At the stop they stand so:

    typed        Beijing  one handler has typed the paper invoice
    reserving    Beijing  a paper's claim is decided, and its reservation is an undelivered packet
    corrected    Beijing  a paper's claim is paid, the policy has risen, and the make-up is reviewed
    written-off  Beijing  paid, and the invoice reversed; a handler has proposed the write-off
    recovered    Hainan   paid, and the invoice reversed; the recovery is assessed
    set-off      Hainan   paid, and the invoice reversed; `reissued` is not recorded yet

In Hainan's month the first hospital's claims are reviewed, and the second's is ordered. Of the
clearing for a visitor, Beijing's side is ordered and Hainan's is reviewed.
"""

import base64
from pathlib import Path

from nation import application, done, story, until
from nation_steps import chain_of, decide, order, pick, reaches, review_batch, take

BUREAUS = ["hainan", "beijing"]
# Beijing's desk keeps its state in this database of PostgreSQL, and all others in SQLite.
DATABASE = "beijing"
MONTH = "/v1/months/202612"
HOSPITALS = ["H46010090001", "H46010090002"]
ACCOUNTS = {
    HOSPITALS[0]: "9900000000000301",
    HOSPITALS[1]: "9900000000000302",
    "460000": "9900000000000346",
    "110000": "9900000000000311",
}
IMPORT = f"/v1/imports/{1:032}"
IMPORTED = [{"file": "示例.xml", "outcome": "refused"}]


def handler_of(name):
    return f"{chain_of(name)}/insurance"


def type_paper(case, who):
    table = base64.b64encode(Path(f"in/{case}.csv").read_bytes()).decode()
    return done(who, "/v1/papers", {"table": table})["invoices"][0]["entry"]


def claim_at_counter(case):
    body = application(case)
    name = story["claims"][case] = f"{body['region'][:2]}0000:LX-{case}"
    found = until(
        f"'{case}' is calculated",
        lambda: done(handler_of(name), f"/v1/claim/{name}/calculate", body),
        lambda answer: answer.get("calculation") and not answer.get("problem"),
    )
    grant = {"grantedFen": found["calculation"]["grantedFen"]}
    done(handler_of(name), f"/v1/claim/{name}/make", body | grant)


def bring_again(case):
    """The code with which the counter stops a second claim for the case's invoice."""
    body = application(case)
    name = f"{body['region'][:2]}0000:LX-AGAIN"
    answer = done(handler_of(name), f"/v1/claim/{name}/calculate", body)
    return answer.get("problem", {}).get("code")


def correct(case):
    name = story["claims"][case]
    return done(handler_of(name), f"/v1/claim/{name}/correct", {})


def name_payee(case, name, login):
    payee, claim = application(case)["payee"], reaches("claim", name, "ASSESSED")
    entry = {"holder": payee["name"], "account": payee["account"]}
    path = f"/v1/claim/{name}/namePayee"
    done(f"{chain_of(name)}/{login}", path, entry | {"version": claim["head"]["version"]})


def review_and_decide(case, login="review-1"):
    name = story["claims"][case]
    name_payee(case, name, login)
    take(login, "claim", name, "review", "ASSESSED")
    decide(name)


def review_correction(case):
    name = f"{story['claims'][case]}-C1"
    for login in "insurance", "review-1":
        name_payee(case, name, login)
    take("review-1", "claim", name, "review", "ASSESSED")


def order_batch(batch, claims):
    pick(batch, claims)
    review_batch(batch)
    order(batch)


def debts(chain):
    return {debt["claim"]: debt["fen"] for debt in done(f"{chain}/insurance", "/v1/debts")["debts"]}


def month_claims(chain, institution):
    rows = done(f"{chain}/insurance", MONTH)["rows"]
    return [row["claim"] for row in rows if row["institution"] == institution]


def keyed_step(chain):
    """The transaction of a step under an idempotency key."""
    name = story["claims"][{"hainan": "set-off", "beijing": "corrected"}[chain]]
    path, key = f"/v1/claim/{name}/addReader", {"Idempotency-Key": "reader-1"}
    answer = done(handler_of(name), path, {"member": "treasurer-2"}, key)
    return answer["transaction"]
