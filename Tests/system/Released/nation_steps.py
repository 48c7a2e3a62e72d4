"""The steps that a patient, reviewers, treasurers and the bank take in a stored nation."""

import base64
import json
from pathlib import Path

from answers import ask
from harness import read_json
from nation import CHAINS, NATIONAL, application, call, client, done, each, page, patient, until
from upgrade import expect_request_waiting, upgrade

ACCOUNT = "9900000000000009"


def consent(number):
    window = patient()["confirmation"]
    challenge = page("/v1/confirmation/codes", window, {})["challenge"]
    page(
        "/v1/confirmation/consent",
        window,
        {"number": number, "challenge": challenge, "code": "123456"},
    )


def with_sms(case):
    """The case's application with the patient's act, which a moved chain needs."""
    body = application(case)
    phone = body["verify"]["phone"]
    shown = {
        "person": body["applicant"]["identityNumber"],
        "name": body["applicant"]["name"],
        "phone": phone,
        "holder": body["payee"]["name"],
        "account": body["payee"]["account"],
    }
    challenge = done(NATIONAL, "/v1/identity/codes", shown)["challenge"]
    check = {"means": "sms", "phone": phone, "challenge": challenge, "code": "123456"}
    return body | {"verify": check}


def progress(case):
    return done(NATIONAL, f"/v1/applications/{application(case)['number']}")


def progresses(case, *statuses):
    return until(
        f"the application '{case}' is {' or '.join(statuses)}",
        lambda: progress(case),
        lambda a: a["status"] in statuses,
    )


def chain_of(name):
    return "beijing" if name.startswith("11") else "hainan"


def value(kind, name):
    return call(f"{chain_of(name)}/treasurer", f"/v1/{kind}/{name}")[1].get("value")


def reaches(kind, name, status):
    return until(
        f"{kind} {name} is {status}",
        lambda: value(kind, name),
        lambda v: isinstance(v, dict) and v["status"] == status,
    )


def take(login, kind, name, step, status):
    version = reaches(kind, name, status)["head"]["version"]
    route = getattr(client(f"{chain_of(name)}/{login}").routes, f"{kind}_{step}")
    route(name, {"version": version}, idempotency_key=f"{step}-{name}-{version}")


def review(claim, login="review-1"):
    """Confirms the payee of the sealed application, and takes the first review."""
    version, desk = (
        reaches("claim", claim, "ASSESSED")["head"]["version"],
        client(f"{chain_of(claim)}/{login}"),
    )
    payee = json.loads(desk.open("claim", claim, {"purpose": "初审"})[0].content)["payee"]
    desk.routes.claim_name_payee(
        claim, {"holder": payee["name"], "account": payee["account"], "version": version}
    )
    take(login, "claim", claim, "review", "ASSESSED")


def decide(claim):
    take("review-2", "claim", claim, "decide", "REVIEWED")


def try_decision(claim):
    version = reaches("claim", claim, "REVIEWED")["head"]["version"]
    return call(f"{chain_of(claim)}/review-2", f"/v1/claim/{claim}/decide", {"version": version})


def try_approval(batch):
    version = reaches("fund", batch, "RECHECKED")["head"]["version"]
    return call(f"{chain_of(batch)}/review-3", f"/v1/fund/{batch}/approve", {"version": version})


def expect_decision_waiting(claim):
    expect_request_waiting(f"the last review of {claim}", try_decision(claim))


def approve_month(chain, period, **options):
    """The last review of all reviewed claims of a month or year, for the sum that its page shows."""
    who = f"{chain}/review-2"
    rows = done(who, period)["rows"]
    total = sum(row["grantedFen"] for row in rows if row["status"].lower() == "reviewed")
    return done(who, f"{period}/approve", options | {"totalFen": total})


def pick(batch, claims):
    for claim in claims:
        reaches("claim", claim, "APPROVED")
    client(f"{chain_of(batch)}/treasurer").routes.fund_pick(
        batch, {"bank": "bank", "account": ACCOUNT, "claims": claims}
    )


def review_batch(batch, first=1):
    steps = [("review", "ACCEPTED"), ("recheck", "REVIEWED"), ("approve", "RECHECKED")]
    for n in range(first, len(steps) + 1):
        take(f"review-{n}", "fund", batch, *steps[n - 1])


def bank_file(batch, sort):
    return Path(f"bank/{batch.replace(':', '-')}.{sort}")


def order(batch):
    """A moved chain's first order waits for the flow `postings`. A repeat gives the same file."""
    who, terms = f"{chain_of(batch)}/treasurer", {"account": ACCOUNT}
    until(
        "the earlier papers and shares are reported",
        lambda: call(who, f"/v1/fund/{batch}/orderFile", terms)[1],
        lambda answer: answer.get("code") != "fund.not_reported",
    )
    answer = client(who).routes.fund_order_file(batch, terms)
    bank_file(batch, "order").write_bytes(base64.b64decode(answer["file"]))


def bank_pays(batch):
    """The bank has its order checked, and pays each line."""
    file = bank_file(batch, "order").read_bytes()
    client(f"{chain_of(batch)}/bank").routes.fund_receive(
        batch, {"file": base64.b64encode(file).decode()}
    )
    head, *lines = file.decode("gb18030").splitlines()
    lines = [line + "|0000|" for line in lines]
    bank_file(batch, "answer").write_bytes("\r\n".join([head, *lines, ""]).encode("gb18030"))
    client(f"{chain_of(batch)}/bank").routes.fund_answer(
        batch, bank_file(batch, "answer").read_bytes()
    )


def ends():
    return [
        (chain, channel["id"])
        for channel in read_json("in/nation.json")["channels"]
        for chain in channel["chains"]
    ]


def settle():
    """Returns when no channel has had an unsettled packet in two rounds."""

    def unsettled():
        return each(
            lambda end: ask(f"channel status {end[1]} --json --dir nation/{end[0]}")["answer"][
                "unsettled"
            ],
            2 * ends(),
        )

    until("all packets are settled", unsettled, lambda counts: not any(counts))


def upgrade_nation():
    upgrade(*(f"nation/{chain}" for chain in CHAINS))
