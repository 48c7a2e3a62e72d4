"""Starts the nation that 4491669e stopped under version 4 of the rules, and finishes its work.

`nation_4_steps.py` lists that work. `stored_nation_3.py` takes the steps that both nations share.
"""

import stored_nation_3 as earlier
from harness import NATION_4_RELEASE, expect
from nation import call, done, on
from nation_3_steps import BUREAUS
from nation_4_steps import (
    HOSPITAL_ACCOUNT,
    MOVING,
    SEPTEMBER_BATCH,
    STATIONS,
    STAYING,
    YEAR,
    residents,
)
from nation_answers import compare
from nation_steps import ACCOUNT, approve_month, bank_pays, order, review_batch, upgrade_nation
from upgrade import expect_request_waiting

# September's pooled shares of 27,300 yuan less its adjustment of 7,565, and the year's clearing.
TO_HOSPITAL_FEN = [1_973_500, 935_998]


def check_opened(days=0):
    with earlier.running(NATION_4_RELEASE, days):
        opened()


def check(days=0):
    with earlier.running(NATION_4_RELEASE, days):
        opened()
        earlier.before_the_move()
        before_the_move()
        upgrade_nation()
        earlier.finish()
        points()
        move_resident()
        backdated_policy()
        earlier.check_end({HOSPITAL_ACCOUNT: TO_HOSPITAL_FEN})


def opened():
    earlier.opened()
    compare("points")
    found = [residents(station) for station in STATIONS]
    expect("a station waits for the confirmation of its region", found == [[], []], found)
    on("hainan", "account confirm in/units.csv --as review-1 --operator staff:R1")
    found = [residents(station) for station in STATIONS]
    expect("each station finds only its residents", found == [[MOVING, STAYING], []], found)


def before_the_move():
    path = f"/v1/fund/{SEPTEMBER_BATCH}/orderFile"
    answer = call("hainan/treasurer", path, {"account": ACCOUNT})
    expect_request_waiting("the order of an approved batch", answer)
    earlier.expect_month_waiting(YEAR)
    found = on("beijing", "chain upgrade --rehearse --json")
    expect("a chain that has all safeguards needs no upgrade", not found["needsUpgrade"], found)


def points():
    order(SEPTEMBER_BATCH)
    found = approve_month("hainan", YEAR)
    expect("the clearing is approved", (found["changed"], found["refused"]) == (1, 0), found)
    batch = "460000:YEAR"
    on("hainan", f"month pay 2025 {batch} --bank bank --account {ACCOUNT}")
    review_batch(batch)
    order(batch)
    for name in SEPTEMBER_BATCH, batch:
        bank_pays(name)
    for period in "202509", "2025":
        found = on("hainan", f"month claim {period} --place 460100 --operator staff:H1 --json")
        expect(f"{period} has nothing more to claim", found["changed"] == 0, found)


def backdated_policy():
    """The to-do of Beijing's raised policy ends only by a handler's word."""
    for chain in BUREAUS:
        who = f"{chain}/insurance"
        [todo] = [one for one in done(who, "/v1/todos")["todos"] if one["rule"] == "correctYear"]
        on(chain, "claim correct --year 2026 --operator staff:H1")
        done(who, f"/v1/todos/{todo['id']}/decline", {})


def move_resident():
    on("hainan", "account move in/moves.csv --as review-1 --operator staff:R1")
    found = [residents(station) for station in STATIONS]
    expect("the move that waited is completed", found == [[STAYING], [MOVING]], found)
