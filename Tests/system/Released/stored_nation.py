"""Starts the nation that 36038563 stopped with work under way, and finishes that work.

The nodes are asked alone, then the desks, and only then do the routers start.
"""

import base64
import os
import shutil
import threading
import time
from pathlib import Path

import webhook
from answers import differences, is_past, recorded
from archive import unpack
from harness import NATION_RELEASE, eventually, expect, must, output, read_json, web
from nation import (
    BEIJING,
    CHAINS,
    FINANCE,
    HAINAN,
    NATIONAL,
    PATIENCE,
    age_in_days,
    application,
    call,
    done,
    each,
    log_in,
    port_of,
    start_desks,
    start_nodes,
    stop,
    story,
    token,
    until,
)
from nation_answers import LOOSE, ask, compare
from nation_payments import applications, claims, enrolments, once, payments
from nation_steps import (
    bank_pays,
    consent,
    expect_decision_waiting,
    progress,
    settle,
    take,
    try_approval,
    upgrade_nation,
)
from stored_chains import check_client, settlement
from upgrade import expect_request_waiting

JAVASCRIPT_CALLER = """
import { readFileSync } from 'node:fs';
import { Verifier } from './callers/javascript/index.js';
import { Desk } from './callers/javascript/desk.js';
import { suites } from './callers/javascript/node.js';
const [port, token, claim] = process.argv.slice(1);
const verifier = await Verifier.trust(readFileSync('nation/beijing/genesis.json'), suites);
const desk = new Desk(`http://127.0.0.1:${port}`, token, verifier);
const trail = await desk.trail('claim', claim);
console.log(trail.complete, trail.value.status, (await desk.routes.claimShow(claim)).value.status);
"""


def check_opened(days=0):
    open_nation(days)
    stop()


def check(days=0):
    open_nation(days)
    packets()
    before_the_move()
    upgrade_nation()
    for step in consents, applications, enrolments, payments, once:
        step()
    decline_first_requests()
    afterwards()
    replay()
    stop()


def before_the_move():
    expect_decision_waiting(claims["reviewed"])
    take("review-2", "fund", "110000:BATCHED", "recheck", "REVIEWED")
    expect_request_waiting("the last review of a batch", try_approval("110000:BATCHED"))
    expect_request_waiting("a key under a consent", open_under("granted"))
    bank_pays("110000:ORDERED")


def open_nation(days):
    unpack_nation(NATION_RELEASE, days)
    claims.update(story["claims"])
    compare("files")
    ledgers()
    desks()


def unpack_nation(release, days):
    if days:
        set_clock_ahead(days)
    unpack("nation", release)
    story.update(read_json("story.json"))
    threading.Thread(target=webhook.serve_signed, daemon=True).start()
    print(f"the archive is {age_in_days():.0f} days old", flush=True)


def set_clock_ahead(days):
    source, library = Path(__file__).with_name("clock-ahead.c"), Path("clock-ahead.so").resolve()
    compiler = shutil.which("cc") or "clang"
    output(compiler, "-shared", "-fPIC", f"-DAHEAD={days * 86400}", "-o", library, source)
    # PostgreSQL loads it as another user.
    library.parent.chmod(0o711)
    os.environ["LD_PRELOAD"] = str(library)
    time.time = lambda now=time.time: now() + days * 86400


def ledgers():
    """One of the hub's validators is restored from a backup, one has an archive, one was killed."""
    shutil.rmtree("nation/national/node-1/data")
    must(
        "node restore --home nation/national/node-1 --from backups/national "
        "--key backups/national.key --passphrase-file backups/passphrase"
    )
    start_nodes()
    line = f"invoice trail {application('paid')['invoices'][0].replace(':', ' ')}"
    old = recorded("ledgers")[f"{line} --as insurance --json --dir nation/national"]["answer"]
    height = 0
    for n in range(4):
        port = read_json(f"nation/national/node-{n}/node.json")["apiPort"]
        status = until(
            f"the hub's node-{n} has caught up",
            lambda: web(port, "/v1/status")[1],
            lambda s: int(s["height"]) >= height,
        )
        height = int(status["height"])
        expect(
            f"the hub's node-{n} has a new block",
            eventually(
                lambda: abs(int(web(port, "/v1/status")[1]["time_ms"]) / 1000 - time.time()) < 300,
                PATIENCE,
            ),
            status,
        )
        expect(
            f"the hub's node-{n} holds every block",
            status.get("held_from") == "1" and (n != 2 or "archived_to" in status),
            status,
        )
        new = ask(
            f"{line} --json --node http://127.0.0.1:{port} "
            "--genesis nation/national/genesis.json "
            "--key nation/national/keys/insurance.key "
            "--passphrase-file nation/national/passphrase"
        )
        expect(
            f"the hub's node-{n} has the trail",
            not (found := list(differences(old, new.get("answer"), anchors=LOOSE))),
            found,
        )
    compare("ledgers")


def desks():
    start_desks()
    compare("desks")
    compare("opened")
    staff("beijing", story["change"])
    found = call(
        FINANCE,
        f"/v1/invoice/{application('refused')['invoices'][0]}/print",
        {},
        {"Idempotency-Key": "print-1"},
    )[1]
    expect(
        "a repeated step gets its first answer",
        found.get("transaction") == story["print"],
        found.get("code", "another transaction"),
    )


def staff(chain, change):
    expect("a dismissed person cannot log in", (found := log_in(f"{chain}/LEFT"))[0] == 401, found)
    expect("half a password is none", (found := log_in(f"{chain}/WAITS"))[0] == 401, found)
    expect(
        "a reviewer is still no manager",
        (found := call(f"{chain}/A1", "/v1/rules", {"linkLate": False}))[0] == 403,
        found,
    )
    status, found = call(f"{chain}/manager", "/v1/staff/WAITS/confirm", {"id": change})
    password = Path(f"logins/{chain}/WAITS.password").read_text() + found.get("password", "")
    # A later release may let a change of staff lapse.
    is_lapsed = status == 409 and age_in_days() > 1
    expect(
        "the second manager confirms the change that waited",
        is_lapsed or log_in(f"{chain}/WAITS", password)[0] == 200,
        found,
    )


def open_under(consent_name):
    path = f"/v1/invoice/{application('paid')['invoices'][0]}/open"
    body = {"purpose": "理赔", "authorisation": story["consents"][consent_name]}
    return call("beijing/insurer", path, body)


def consents():
    def opens(name):
        answer = open_under(name)[1]
        return Path("in/paid.xml").read_bytes() in [
            base64.b64decode(file["content"]) for file in answer.get("files", [])
        ]

    expect("a revoked consent opens nothing", not opens("revoked"))
    expect("an unanswered request opens nothing", not opens("requested"))
    if age_in_days() < 364:
        expect("the stored consent opens the invoice", opens("granted"))
        consent(story["consents"]["requested"])
        expect("the request that waited opens it after the patient's yes", opens("requested"))


def packets(at_least=8):
    must("network start --dir nation")
    waiting = [
        (packet, query[query.index("--as") :])
        for query, old in recorded("ledgers").items()
        if query.startswith("packet list")
        for packet in old["answer"]["sent"]
        if packet["state"] == "under way"
    ]
    expect("packets were under way", len(waiting) >= at_least, len(waiting))
    for packet, options in waiting:
        was_late = is_past(packet["timeout"])
        found = until(
            f"{packet['packet']} is settled", lambda: settlement(packet["packet"], options)
        )
        wanted = {
            "compensated" if is_late else "acknowledged"
            for is_late in (was_late, is_past(packet["timeout"]))
        }
        expect(f"{packet['packet']} is {' or '.join(wanted)}", found in wanted, found)


def decline_first_requests():
    """An application that was sent again with a new check leaves its first request waiting."""
    for who in NATIONAL, FINANCE:
        todos = done(who, "/v1/todos")["todos"]
        is_lapsed = {todo["problem"]["code"] for todo in todos} == {"application.no_check"}
        expect(f"{who} has only requests whose checks do not count", is_lapsed, todos)
        for todo in todos:
            done(who, f"/v1/todos/{todo['id']}/decline", {})
    settle()
    found = progress("held")
    expect("the application stays paid", found["status"] == "paid", found)


def afterwards():
    invoice = application("sent")["invoices"][0]
    expect(
        "the subscription goes on where it was",
        eventually(lambda: call(HAINAN, f"/v1/invoice/{invoice}")[0] == 200, PATIENCE),
    )
    expect(
        "the webhook hears of the new claim, signed",
        eventually(lambda: claims["new"] in str(webhook.events), PATIENCE),
        len(webhook.events),
    )
    expect(
        "the webhook goes on where it was",
        not any(e["key"] == claims["paid"] and e["sequence"] == 0 for e in webhook.events),
        "it began anew",
    )
    for who in BEIJING, NATIONAL, FINANCE:
        old = {todo["id"] for todo in recorded("desks")[f"desk {who} /v1/todos"]["answer"]["todos"]}
        expect(
            f"the stored to-dos of {who} have ended",
            eventually(
                lambda: not old & {todo["id"] for todo in done(who, "/v1/todos")["todos"]}, PATIENCE
            ),
            old,
        )
    expect(
        "the double claim is still a to-do",
        eventually(lambda: claims["double"] in str(done(HAINAN, "/v1/todos")), PATIENCE),
    )
    javascript_reads(claims["approved"])


def javascript_reads(paid_claim):
    words = [
        "node",
        "--input-type=module",
        "-e",
        JAVASCRIPT_CALLER,
        str(port_of(BEIJING)),
        token(BEIJING),
        paid_claim,
    ]
    check_client("JavaScript", words, "true PAID PAID")


def replay():
    """Continues each stored backup, and executes all its blocks again to the same bytes."""

    def one(chain):
        key = f"--key backups/{chain}.key"
        height = web(read_json(f"nation/{chain}/node-0/node.json")["apiPort"], "/v1/status")[1][
            "height"
        ]
        must(f"node backup --home nation/{chain}/node-0 --to backups/{chain} {key}")
        must(
            f"node check --from backups/{chain} --genesis nation/{chain}/genesis.json {key} "
            f"--passphrase-file backups/passphrase --at-least {int(height) - 1}"
        )

    each(one, CHAINS)
