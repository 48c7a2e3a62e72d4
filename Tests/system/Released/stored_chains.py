"""Starts what `make-chains` stored, compares the recorded answers, and goes on working."""

import json
import os
import shutil
import subprocess
import sys
import threading
import time
from pathlib import Path

import webhook
from answers import ask, compare, differences, is_past, recorded, secret
from archive import unpack
from harness import digest, eventually, expect, must, read_json, run, start, web, yilian
from upgrade import approval

POSTED = "46060225 7766385917"
POSTED_LATE = "46060125 3361672518"
SHARED_LATE = "46060125 1435951070"
NEW_FILE = "in/invoices-gbk/0001-blue-46060225-6355547226.xml"
PASSPHRASE = "--passphrase-file backup.passphrase"
FINANCE_DESK = 20600
INSURANCE_DESK = 20601
CHAINS = {"province": 20200, "finance": 20201, "national": 20202}

PYTHON_CALLER = """
import sys, pathlib, yilian
verifier = yilian.Verifier(open("province/genesis.json", "rb").read())
desk = yilian.Desk("http://127.0.0.1:20600", sys.argv[1], verifier)
[row] = desk.record("invoice", pathlib.Path(sys.argv[2]).read_bytes())
step = desk.step("invoice", row.key, "print", {}, "print-2")
found = desk.search("invoice", {"status": "REVERSED"}).records
print(row.outcome, step.record.value["prints"], len(found) > 0)
"""
JAVASCRIPT_CALLER = """
import { readFileSync } from 'node:fs';
import { Verifier } from './callers/javascript/index.js';
import { Desk } from './callers/javascript/desk.js';
import { suites } from './callers/javascript/node.js';
const verifier = await Verifier.trust(readFileSync('province/genesis.json'), suites);
const desk = new Desk('http://127.0.0.1:20600', process.argv[1], verifier);
const trail = await desk.trail('invoice', '46060225:7766385917');
const absent = await desk.show('invoice', '46060225:0000000000');
console.log(trail.complete, trail.value.facts.amountFen, absent);
"""


def sample(number):
    return next(Path("in/invoices").glob(f"{number}-*"))


def files():
    """Saved proofs, audit exports, backups and key files."""
    unpack("chains")
    compare("files")


def province():
    """Four validators, one of them killed and one with an archive, and two desks."""
    unpack("chains")
    threading.Thread(target=webhook.serve, daemon=True).start()
    # One validator's data is replaced by the backup. The others keep theirs.
    shutil.rmtree("province/node-1/data")
    must(f"node restore --home province/node-1 --from backup-sm --key backup-sm.key {PASSPHRASE}")
    start("province")
    compare("province")
    shares = " ".join(map(str, sorted(Path("shares").iterdir())[::2]))
    must(f"key join {shares} --out joined.key {PASSPHRASE}")
    key = f"--genesis province/genesis.json --key joined.key {PASSPHRASE}"
    check_nodes(key)
    compare("province-opened")
    found = ask(f"invoice show {POSTED} --original @ --node http://127.0.0.1:20102 {key}")
    is_original = found["files"] == [digest(sample("0011"))]
    expect("the key from the shares opens content from the archive", is_original, found)
    check_operators()

    post = f"invoice post {POSTED} --dir province --as insurer --posting X-3"
    done = yilian(f"{post} --amount 11.82")
    is_refused = done.returncode == 1 and "exceeds_remaining" in done.stderr
    expect("the stored postings count", is_refused, done.stderr)
    must(f"{post} --amount 11.81")
    check_batch()
    check_callers()
    must("node backup --home province/node-0 --to backup-sm --key backup-sm.key")


def check_batch():
    """Version 1 of the rules kept a batch's payee table from its reviewers."""
    for step, member in ("review", "review-1"), ("recheck", "review-2"):
        must(
            f"{approval('fund', step, '460000:PC-2', '--dir province')} --as {member} --dir province"
        )
    last = approval("fund", "approve", "460000:PC-2", "--dir province")
    said = yilian(f"{last} --as review-3 --dir province").stderr
    expect("the stored batch gets no last review", "chain.upgrade_needed" in said, said)
    must("fund revoke 460000:PC-2 --reason 升级 --as treasurer --dir province")


def check_nodes(key):
    trail = recorded("province")[f"invoice trail {POSTED} --as finance --json"]
    for port in range(20100, 20104):
        status = web(port, "/v1/status")[1]
        expect(f"the node at {port} holds every block", status.get("held_from") == "1", status)
        if port == 20102:  # The trail's oldest events lie in its archive.
            expect("node-2 has its archive", int(status.get("archived_to", 0)) > 0, status)
        answer = ask(f"invoice trail {POSTED} --json --node http://127.0.0.1:{port} {key}")
        found = list(differences(trail, answer))
        expect(f"the node at {port} has the trail", not found, found)


def check_operators():
    invoice = "/v1/invoice/46060225:7766385917"
    login = {"operator": "A7", "password": secret("A7.password")}
    status, session = web(FINANCE_DESK, "/v1/sessions", body=login)
    expect("A7 logs in", status == 200, session)
    status, found = web(FINANCE_DESK, f"{invoice}/open", session.get("token"), {"purpose": "check"})
    expect("A7 opens an invoice", status == 200 and found["files"], found)
    status, found = web(FINANCE_DESK, "/v1/rules", session.get("token"), {"linkLate": False})
    expect("A7 is no manager", status == 403, found)
    login = {"operator": "admin", "password": secret("desk-insurance/first-password")}
    status, found = web(INSURANCE_DESK, "/v1/sessions", body=login)
    expect("admin logs in", status == 200, found)
    again = {"Idempotency-Key": "print-1"}
    _, found = web(FINANCE_DESK, f"{invoice}/print", secret("billing.token"), b"{}", again)
    first = recorded("print-1")["transaction"]
    expect("a repeated step gets its first answer", found.get("transaction") == first, found)


def check_client(language, command, expected):
    paths = {"PYTHONPATH": "callers/python", "NODE_PATH": "/usr/share/nodejs"}
    done = run(*command, env=os.environ | paths)
    holds = done.returncode == 0 and done.stdout.strip() == expected
    expect(f"the released {language} client", holds, done.stdout + done.stderr[-500:])


def check_clients(token):
    """Programs that use the client libraries of the release."""
    Path("new.xml").write_bytes(sample("0011").read_bytes().replace(b"7766385917", b"7766385918"))
    python = [sys.executable, "-B", "-c", PYTHON_CALLER, token, "new.xml"]
    check_client("Python", python, "recorded 1 True")
    javascript = ["node", "--input-type=module", "-e", JAVASCRIPT_CALLER, "--", token]
    check_client("JavaScript", javascript, "true 29290 null")


def check_callers():
    """The client libraries of the release, and the desk's webhook."""
    check_clients(secret("billing.token"))
    events = webhook.events
    is_told = eventually(lambda: "7766385918" in str(events))
    expect("the webhook hears of the new invoice", is_told, events)
    expect("the webhook goes on where it was", "9581498847" not in str(events), "it began again")


def chains():
    """Three chains, their routers, an external system, and packets that are under way."""
    unpack("chains")
    for chain in CHAINS:
        start(f"chains/{chain}")
    compare("chains")
    compare("chains-opened")
    finish_packets()


def finish_packets():
    """Starts the routers: what was under way is settled, and new packets travel."""
    renew_expired_trust()
    bureau = ["callers/bureau.py", "bureau.key", "bureau.passphrase"]
    bureau += ["chains/province/keys/router.key", "20991"]
    subprocess.Popen([sys.executable, "-B", *bureau], stdout=subprocess.DEVNULL)
    must("network start --dir chains")

    waiting = [
        (packet, query[query.index("--dir") :])
        for query, old in recorded("chains").items()
        if query.startswith("packet list")
        for packet in old["answer"]["sent"]
        if packet["state"] == "under way"
    ]
    expect("four packets were under way", len(waiting) == 4, waiting)
    for packet, options in waiting:
        is_late = is_past(packet["timeout"]) and not packet["packet"].startswith("bureau")
        expect_settled(packet["packet"], options, "compensated" if is_late else "acknowledged")

    is_late = is_past(waiting[0][0]["timeout"])
    posted = must(f"invoice show {POSTED_LATE} --dir chains/finance --facts --json")["postedYuan"]
    wanted = "0.00" if is_late else "50.00"
    expect("the waiting posting counts once, or not at all if late", posted == wanted, posted)
    national = "--dir chains/national --as insurance"
    if not is_late:
        found = ask(f"invoice show {SHARED_LATE} {national} --original @")
        expect("the waiting invoice opens", found["files"] == [digest(sample("0010"))], found)
    must(f"invoice import {NEW_FILE} --dir chains/finance")
    policy = "460000:NEW --sort policy --title new --from 20250101"
    must(f"publication publish {policy} --dir chains/province")
    document = f"--file {NEW_FILE} --business-key new"
    must(f"packet send finance-national {national} --to finance {document}")
    expect_settled("finance-national:2", f"{national} --json", "acknowledged")


def renew_expired_trust():
    """Trust in another chain lasts 366 days at most. So does a packet, which then times out."""
    born = int(read_json("chains/province/genesis.json")["time_ms"]) / 1000
    if time.time() - born <= 364 * 86400:
        return
    for chain in CHAINS:
        for other in CHAINS.keys() - {chain}:
            must(
                f"chain link --dir chains/{chain} --chain chains/{other}/genesis.json --again "
                f"--chain-node http://127.0.0.1:{CHAINS[other]}"
            )


def settlement(packet, options):
    state = json.loads(yilian(f"packet show {packet} {options}").stdout)["state"]
    return state in ("acknowledged", "compensated") and state


def expect_settled(packet, options, wanted):
    found = eventually(lambda: settlement(packet, options))
    expect(f"{packet} is {wanted}", found == wanted, found or "under way")


def intl():
    """One node with replaced keys: from its own data, then as after the loss of all disks."""

    def check():
        start("intl")
        compare("intl")
        compare("intl-opened")
        said = must(f"invoice import {NEW_FILE} --dir intl")
        expect("a new invoice is recorded", "1 recorded" in said, said)
        must("network stop --dir intl")

    unpack("chains")
    shutil.copytree("intl", "intl-copy", ignore=shutil.ignore_patterns("data", "newest-vote"))
    check()
    shutil.rmtree("intl")
    Path("intl-copy").rename("intl")
    backup = f"--from backup-intl --key backup-intl.key {PASSPHRASE}"
    restored = must(f"node restore --home intl/node-0 {backup} --json")
    must(f"node resume --home intl/node-0 --block {restored['block']}")
    check()
