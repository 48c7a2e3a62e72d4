"""Moves the chains that the release stored to version 2 of the rules, with work under way."""

import shutil
import threading
from contextlib import contextmanager
from pathlib import Path

from answers import secret
from archive import unpack
from harness import ROOT, eventually, expect, must, read_json, start, web, yilian
from stored_chains import (
    CHAINS,
    FINANCE_DESK,
    POSTED,
    check_clients,
    expect_settled,
    finish_packets,
)

SAFEGUARDS = ["payees", "custodians", "registrars", "grounds", "listing"]
LATER_SAFEGUARDS = ["patients", "staff", "enrolments"]
GOVERNORS = [f"{name}-governor" for name in ("finance", "insurance", "insurer", "audit")]


def settings(chain):
    return must(f"governance settings --dir {chain} --json")


def decide(chain, name, changes, governors):
    must(f"governance propose {name} {changes} --dir {chain} --as {governors[0]}")
    for governor in governors:
        must(f"governance vote {name} yes --dir {chain} --as {governor}")
    show = f"governance show {name} --dir {chain} --as {governors[0]} --json"
    expect(f"{name} is applied", eventually(lambda: must(show)["status"] == "applied"), chain)


def move(chain, governors):
    before = settings(chain)["settings"]["rules_version"]
    decide(chain, "rules-2", "--rules-version 2", governors)
    after = settings(chain)["settings"]["rules_version"]
    expect(f"{chain} has moved from version 1 to 2", (before, after) == (1, 2), (before, after))


@contextmanager
def printing():
    """Prints an invoice without a pause. Each print must be acknowledged and in its trail once."""
    invoice = f"/v1/invoice/{POSTED.replace(' ', ':')}"
    token = secret("billing.token")
    answers = []
    is_over = threading.Event()

    def repeat():
        while not is_over.is_set():
            try:
                answers.append(web(FINANCE_DESK, f"{invoice}/print", token, b"{}"))
            except OSError as error:
                answers.append((0, {"error": error}))
                return

    def wait_for_more():
        wanted = len(answers) + 2
        expect("prints go on", eventually(lambda: len(answers) >= wanted), answers[-1:])

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        wait_for_more()
        yield
        wait_for_more()
    finally:
        is_over.set()
        thread.join()
    refused = [answer for status, answer in answers if status != 200]
    expect("no print is refused", not refused, refused)
    sent = [answer.get("transaction") for _, answer in answers]
    events = must(f"invoice trail {POSTED} --dir province --as finance --json")["events"]
    kept = [event["transaction"] for event in events][-len(sent) :]
    expect("the trail has each print once", kept == sent, (kept, sent))


def province():
    """Four validators under load; a claim and a batch stand between two reviews."""

    def step(line):
        return must(f"{line} --dir province")

    def pay(batch, claim, yuan):
        step(f"fund recheck 460000:{batch} --as review-2")
        step(f"fund approve 460000:{batch} --as review-3")
        step(f"fund order 460000:{batch} --account 9900000000000009 --out {batch}.txt")
        head, line = Path(f"{batch}.txt").read_text("gb18030").splitlines()
        expect(f"{batch} pays its payee", f"|9900000000000202|张伟|{yuan}|" in line, line)
        Path("answer.txt").write_text(f"{head}\n{line}|0000|\n", "gb18030")
        step(f"fund report 460000:{batch} answer.txt")
        shown = step(f"claim show 460000:{claim} --facts --json")
        expect(f"{claim} is paid", shown["status"].lower() == "paid", shown)

    unpack("chains")
    start("province")
    step("claim accept 460000:C-6")
    step("claim assess 460000:C-6 --granted 60.00")
    step("claim review 460000:C-6 --as review-1")
    step("fund review 460000:PC-2 --as review-1")
    with printing():
        move("province", GOVERNORS)

    pay("PC-2", "C-3", "30.00")
    step("claim approve 460000:C-6 --as review-2")
    table = "payment,claims,name,account,amount\nJZ-4,C-6,张伟,9900000000000202,60.00\n"
    Path("payees.csv").write_text(table, "utf-8")
    step("fund generate 460000:PC-3 payees.csv --bank bank --date 20251012")
    step("fund accept 460000:PC-3")
    step("fund review 460000:PC-3 --as review-1")
    pay("PC-3", "C-6", "60.00")

    changes = [f"--set {name}=on" for name in SAFEGUARDS]
    changes.append("--set-custodian finance-bureau 1 insurance-bureau")
    decide("province", "safeguards", " ".join(changes), GOVERNORS)
    check_safeguards()
    check_clients(secret("billing.token"))


def check_safeguards(names=SAFEGUARDS, off=()):
    found = settings("province")
    chosen = dict.fromkeys(names, True) | dict.fromkeys(off, False)
    expect("the chosen safeguards are on", found["safeguards"] == chosen, found)
    custodian = {"organisation": "finance-bureau", "levels": 1, "registrars": ["insurance-bureau"]}
    expect("the custodian is named", found["custodians"] == [custodian], found)


def chains():
    """Two of three chains move while packets are under way, and keep all their channels."""
    unpack("chains")
    for chain in CHAINS:
        start(f"chains/{chain}")
    move("chains/province", GOVERNORS[:3])
    move("chains/finance", ["governor"])
    finish_packets()

    finance = "--dir chains/finance --as finance"
    document = "--file in/money/policy.jsonl --business-key after"
    must(f"packet send finance-national {finance} --to insurance {document}")
    sent = must(f"packet list finance-national {finance} --json")["sent"]
    newest = max(int(packet["packet"].split(":")[1]) for packet in sent)
    expect_settled(f"finance-national:{newest}", f"{finance} --json", "acknowledged")

    national = "--dir chains/national"
    report = must(f"compliance report {national} --json")
    known = [*SAFEGUARDS, *LATER_SAFEGUARDS, "authors"]
    found = (report["rulesVersion"], report["safeguardsOff"])
    expect("the third chain still has version 1", found == (1, known), found)
    done = yilian(f"governance propose early --set payees=on {national} --as governor")
    is_explained = done.returncode == 1 and "--rules-version 2" in done.stderr
    expect("it must move before it has safeguards", is_explained, done.stderr)


def new():
    """The release's clients on a chain that begins with the newest rules and all safeguards."""
    unpack("chains")
    shutil.rmtree("province")
    create = f"network create --nodes 1 --participants {ROOT}/genesis/province.json"
    must(f"{create} --dir first --rules-version 1")
    expect("version 1 writes no settings", "settings" not in read_json("first/genesis.json"))
    must(f"{create} --dir province --desks finance --base-port 20100 --all-safeguards")
    start("province")
    check_safeguards(SAFEGUARDS + LATER_SAFEGUARDS, off=["authors"])
    must("invoice import in/invoices --dir province")
    token = secret("desk-finance/first-token")
    eventually(lambda: web(FINANCE_DESK, "/v1/invoice?status=REVERSED", token)[1].get("records"))
    check_clients(token)
