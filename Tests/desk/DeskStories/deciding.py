"""All that people do from an assessed claim to the bank's answer: they decide, over HTTP.

Each decision is repeated until a desk answers, so desks, routers and nodes may be killed meanwhile.
"""

import base64
import http.client
import json

from waiting import eventually

ACCOUNT = "9900000000000009"


def answered(desk, path, body=None):
    """The answer to a request, repeated while the desk or its node is away."""

    def attempt():
        try:
            answer = desk.ask(path, body)
        except (OSError, http.client.HTTPException):
            return None
        return answer.status < 500 and answer

    return eventually(attempt)


def done(desk, path, body=None):
    answer = answered(desk, path, body)
    assert answer.status == 200, f"{path}: {answer.body}"
    return answer.body


def reaches(desk, kind, name, *statuses):
    """The value of a record, once it has one of the statuses."""

    def reached():
        answer = answered(desk, f"/v1/{kind}/{name}")
        value = answer.status == 200 and answer.body["value"]
        return value and value.get("status") in statuses and value

    return eventually(reached)


def take(desk, kind, name, step, status):
    """Takes a step with the version that has this status."""
    version = reaches(desk, kind, name, status)["head"]["version"]
    return done(desk, f"/v1/{kind}/{name}/{step}", {"version": version})


def confirm_payee(nation, chain, claim):
    """The first reviewer reads the payee in the application, and enters it again."""
    desk = nation.desk(chain, "review-1")
    version = reaches(desk, "claim", claim, "ASSESSED")["head"]["version"]
    files = done(desk, f"/v1/claim/{claim}/open", {"purpose": "初审"})["files"]
    payee = json.loads(base64.b64decode(files[0]["content"]))["payee"]
    entry = {"holder": payee["name"], "account": payee["account"], "version": version}
    done(desk, f"/v1/claim/{claim}/namePayee", entry)


def review_claim(nation, chain, claim):
    """Both reviews. The claim is approved once its postings are settled."""
    confirm_payee(nation, chain, claim)
    take(nation.desk(chain, "review-1"), "claim", claim, "review", "ASSESSED")
    take(nation.desk(chain, "review-2"), "claim", claim, "decide", "REVIEWED")


def pick(nation, chain, batch, claims):
    """The treasurer waits until the claims are approved, and makes a batch of them."""
    desk = nation.desk(chain, "treasurer")
    for claim in claims:
        reaches(desk, "claim", claim, "APPROVED")
    done(desk, f"/v1/fund/{batch}/pick", {"bank": "bank", "account": ACCOUNT, "claims": claims})


def review_batch(nation, chain, batch):
    steps = [("review", "ACCEPTED"), ("recheck", "REVIEWED"), ("approve", "RECHECKED")]
    for number, (step, status) in enumerate(steps, 1):
        take(nation.desk(chain, f"review-{number}"), "fund", batch, step, status)


def order(nation, chain, batch):
    """Gives the bank's file."""
    desk = nation.desk(chain, "treasurer")
    return base64.b64decode(done(desk, f"/v1/fund/{batch}/orderFile", {"account": ACCOUNT})["file"])


def bank_answer(order_file, failing=()):
    """The bank's file of results. `failing` has the numbers of the lines that it did not pay."""
    head, *lines = order_file.decode("gb18030").splitlines()
    results = ["|E001|账户已销户" if n in failing else "|0000|" for n in range(1, len(lines) + 1)]
    return "\r\n".join([head, *map(str.__add__, lines, results), ""]).encode("gb18030")


def hand_in(nation, chain, batch, answer):
    return done(nation.desk(chain, "bank"), f"/v1/fund/{batch}/answer", answer)


def pay(nation, chain, batch, claims, failing=()):
    """From decided claims to the bank's answer. Gives the file that the bank paid."""
    pick(nation, chain, batch, claims)
    review_batch(nation, chain, batch)
    order_file = order(nation, chain, batch)
    hand_in(nation, chain, batch, bank_answer(order_file, failing))
    return order_file
