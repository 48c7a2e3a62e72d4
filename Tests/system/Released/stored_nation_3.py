"""Starts the nation that 7b7eea7b stopped under version 3 of the rules, and finishes its work.

`nation_3_steps.py` lists that work. The nodes are asked alone, then the desks, and only then do the
routers start.
"""

from collections import Counter
from contextlib import contextmanager
from pathlib import Path

import postgresql
import webhook
from answers import recorded
from archive import renewal
from harness import NATION_3_RELEASE, eventually, expect
from nation import (
    BEIJING,
    FINANCE,
    PATIENCE,
    application,
    call,
    client,
    desk_command,
    done,
    each,
    on,
    start_desks,
    start_nodes,
    stop,
    story,
)
from nation_3_steps import (
    ACCOUNTS,
    BUREAUS,
    DATABASE,
    HOSPITALS,
    IMPORT,
    IMPORTED,
    MONTH,
    bring_again,
    claim_at_counter,
    correct,
    debts,
    keyed_step,
    month_claims,
    order_batch,
    review_and_decide,
    review_correction,
    type_paper,
)
from nation_answers import compare
from nation_payments import paid_by_bank
from nation_steps import (
    ACCOUNT,
    approve_month,
    bank_file,
    bank_pays,
    chain_of,
    decide,
    expect_decision_waiting,
    pick,
    review_batch,
    settle,
    try_decision,
    upgrade_nation,
)
from stored_nation import javascript_reads, packets, replay, staff, unpack_nation
from upgrade import expect_waiting

ORDERED = ["110000:ORDERED", "460000:ORDERED"]
# Each payment in yuan, before the stop and since, as it follows from the files in `in`.
TO_PERSONS = {
    "typed": [5950],  # 70% of 10,000 - 1,500
    "reserving": [4550],
    "corrected": [39475, 1105],  # The second fund's ratio rose by 10% of 11,050.
    "written-off": [140],  # 70% of 2,000 - 1,800
    "recovered": [280],
    "set-off": [420, 210],  # The reissued invoice is 300 higher.
}
TO_INSTITUTIONS = {HOSPITALS[0]: [930, 150], HOSPITALS[1]: [410], "460000": [330]}
# The recovery, and Hainan's side of the clearing. No order file has them.
INCOMING = [280, 330]


def check_opened(days=0):
    with running(NATION_3_RELEASE, days):
        opened()


def check(days=0):
    with running(NATION_3_RELEASE, days):
        opened()
        before_the_move()
        expect_decision_waiting(f"{story['claims']['corrected']}-C1")
        upgrade_nation()
        assess_make_up_again()
        finish()
        check_end()


def before_the_move():
    packets(at_least=1)
    found = expect_month_waiting(MONTH)
    expect("the clearing that brings money in is approved", found["changed"] == 1, found)
    for batch in ORDERED:
        bank_pays(batch)


def expect_month_waiting(period):
    """Only a claim that brings money back may pass."""
    answer = approve_month("hainan", period)
    rows = answer["rows"]
    paying = [row for row in rows if row["grantedFen"] > 0 and row["status"].lower() == "reviewed"]
    expect(f"{period} has a paying claim that is still only reviewed", paying, rows)
    for row in paying:
        expect_waiting(row["claim"], str(row))
    return answer


def assess_make_up_again():
    """7b7eea7b did not note that 大病 pays this claim."""
    name = f"{story['claims']['corrected']}-C1"
    found = try_decision(name)[1]
    expect("the make-up must name its fund", found.get("code") == "claim.other_funds", found)
    on("beijing", f"claim return {name} --reason 升级 --as review-2 --operator staff:R2")
    correct("corrected")
    review_correction("corrected")


def finish():
    for step in papers, corrections, open_debts, payments, incoming, repeats:
        step()


def check_end(further_fen=None):
    """`further_fen` has the amounts that a later nation pays besides, by account."""
    once(further_fen or {})
    afterwards()
    replay()


@contextmanager
def running(release, days):
    unpack_nation(release, days)
    with postgresql.server([DATABASE]):
        postgresql.restore(DATABASE)
        postgresql.query(DATABASE, renewal())
        start_nodes()
        yield
        stop()


def opened():
    compare("files")
    compare("ledgers")
    start_desks()
    compare("desks")
    compare("opened")
    each(desk_state, BUREAUS)


def desk_state(chain):
    """What the recorded answers do not show of it."""
    staff(chain, story[chain]["change"])
    found = keyed_step(chain)
    expect(
        f"{chain}: a repeated step gets its first answer",
        found == story[chain]["transaction"],
        found,
    )
    found = call(f"{chain}/insurance", IMPORT)[1]
    expect(f"{chain}: an import has its rows", found.get("rows") == IMPORTED, found)
    key = f"--key backups/{chain}.key --passphrase-file backups/passphrase"
    desk_command(f"check --from backups/{chain}-desk {key}")


def papers():
    found = type_paper("typed", "beijing/review-1")
    expect("the second entry of a paper meets the stored one", found == "recorded", found)
    claim_at_counter("typed")
    review_and_decide("typed", "A1")


def corrections():
    for case in "corrected", "recovered":
        name, found = f"{story['claims'][case]}-C1", correct(case)
        expect(f"correcting '{case}' again finds {name}", found.get("correction") == name, found)
        if case == "recovered":
            review_correction(case)
        decide(name)


def open_debts():
    name = story["claims"]["written-off"]
    done("beijing/review-3", f"/v1/claim/{name}/writeOff", {"amountFen": debts("beijing")[name]})
    client(FINANCE).record("invoice", Path("in/reissued.xml").read_bytes())
    claim_at_counter("reissued")
    review_and_decide("reissued", "A1")


def payments():
    claims = story["claims"]
    found = approve_month("hainan", MONTH)
    expect(
        "the reviewed month is approved",
        (found["changed"], found["refused"]) == (2, 0),
        found,
    )
    # The bank of these checks reads only the format `text`, which has no profile.
    for chain in BUREAUS:
        done(f"{chain}/admin", "/v1/bankProfiles/bank", {})
    batches = {
        "110000:REST": [claims["typed"], claims["reserving"], f"{claims['corrected']}-C1"],
        "460000:REST": [claims["reissued"], *month_claims("hainan", HOSPITALS[0])],
    }
    for batch, names in batches.items():
        order_batch(batch, names)
        bank_pays(batch)


def incoming():
    batch = "460000:BACK"
    pick(batch, [f"{story['claims']['recovered']}-C1", *month_claims("hainan", "110000")])
    review_batch(batch)
    found = done("hainan/treasurer", f"/v1/fund/{batch}/orderFile", {"account": ACCOUNT})
    expect("incoming money makes no order file", "file" not in found, found)
    for number in 1, 2:
        on("hainan", f"fund report {batch} --payment BACK-{number} --result paid")


def repeats():
    """None of these may move money again."""
    for region, other in ("110000", "460000"), ("460000", HOSPITALS[1]):
        chain = chain_of(region)
        for batch in f"{region}:PAID", f"{region}:ORDERED":
            client(f"{chain}/bank").routes.fund_answer(
                batch, bank_file(batch, "answer").read_bytes()
            )
        terms = {"bank": "bank", "account": ACCOUNT, "claims": month_claims(chain, other)}
        found = call(f"{chain}/treasurer", f"/v1/fund/{region}:AGAIN/pick", terms)
        expect(f"{chain}: a paid claim enters no further batch", found[0] in (409, 422), found)
    for region, step in ("110000", "clear"), ("460000", "clear"), ("460000", "claim"):
        found = done(f"{chain_of(region)}/insurance", f"{MONTH}/{step}", {"place": region})
        expect(f"{region} has nothing more to {step}", found["changed"] == 0, found)
    for case in "corrected", "recovered":
        found = correct(case)
        expect(f"'{case}' has no difference left", not found.get("correction"), found)
    for case in "corrected", "reserving":
        found = bring_again(case)
        expect(f"the paper of '{case}' is not claimed again", found == "claim.in_claim", found)


def once(further_fen):
    settle()
    due = {application(case)["payee"]["account"]: sums for case, sums in TO_PERSONS.items()}
    due |= {ACCOUNTS[code]: sums for code, sums in TO_INSTITUTIONS.items()}
    owed = Counter((account, 100 * yuan) for account in due for yuan in due[account])
    owed.update((account, fen) for account in further_fen for fen in further_fen[account])
    paid = paid_by_bank()
    expect(
        "the bank paid each payee once, and nobody else",
        paid == owed,
        f"too much: {paid - owed}, too little: {owed - paid}",
    )
    moved = sorted([fen for _, fen in owed] + [-100 * yuan for yuan in INCOMING])
    found = sorted((one["facts"]["amountFen"], one["status"]) for one in of_both_bureaus("payment"))
    expect("the ledgers have these payments", found == [(fen, "PAID") for fen in moved], found)
    found = of_both_bureaus("budget")
    expect("no budget has money reserved", not any(one["reservedFen"] for one in found), found)
    found = {one["status"] for one in of_both_bureaus("claim")}
    expect("no claim is open", found == {"PAID", "RECOVERED"}, found)
    for chain in BUREAUS:
        expect(f"{chain} has no debt left", not (found := debts(chain)), found)
    for who, case, yuan in (
        (BEIJING, "typed", 5950),
        (BEIJING, "reserving", 4550),
        (BEIJING, "corrected", 40580),
        (FINANCE, "reissued", 630),
    ):
        found = client(who).show("invoice", application(case)["invoices"][0]).value["postings"]
        posted = sum(posting["amountFen"] for posting in found)
        expect(f"{yuan} yuan are posted for '{case}'", posted == 100 * yuan, found)


def of_both_bureaus(kind):
    pages = [done(f"{chain}/treasurer", f"/v1/{kind}?limit=1000") for chain in BUREAUS]
    return [hit["value"] for page in pages for hit in page["records"]]


def afterwards():
    claims = story["claims"]
    for chain, old, new in ("hainan", "set-off", "reissued"), ("beijing", "corrected", "typed"):
        who = f"{chain}/insurance"
        is_heard = eventually(lambda: claims[new] in str(webhook.events), PATIENCE)
        expect(f"{chain}: the webhook hears of the new claim", is_heard, len(webhook.events))
        found = [e for e in webhook.events if e["key"] == claims[old] and e["sequence"] == 0]
        expect(f"{chain}: the webhook goes on where it was", not found, found)
        stored = todo_ids(recorded("desks")[f"desk {who} /v1/todos"]["answer"])
        have_ended = eventually(lambda: not stored & todo_ids(done(who, "/v1/todos")), PATIENCE)
        expect(f"{chain}: the stored to-dos have ended", stored and have_ended, stored)
    javascript_reads(claims["reserving"])


def todo_ids(answer):
    return {todo["id"] for todo in answer["todos"]}
