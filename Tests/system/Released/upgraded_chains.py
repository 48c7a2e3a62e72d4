"""Moves the chains that c3bef3d stored under version 1 of the rules, with work under way."""

import threading
from collections import Counter
from contextlib import contextmanager
from pathlib import Path

from answers import secret
from archive import unpack
from harness import eventually, expect, must, start, web
from stored_chains import CHAINS, FINANCE_DESK, POSTED, expect_settled, finish_packets
from successors import refused
from upgrade import approval, expect_command_waiting, upgrade

BATCH = "460000:PC-2"
ACCOUNT = "9900000000000009"
PAYEE = "9900000000000202"
# The payment of the first has failed, the second is in `BATCH`, and the third is only submitted.
WAITING = {"460000:C-2": "20.00", "460000:C-3": "30.00", "460000:C-6": "60.00"}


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


def by(member, line):
    return f"{line} --as {member} --operator staff:{member} --dir province"


def approving(member, kind, step, name):
    return by(member, approval(kind, step, name, "--dir province"))


def province():
    """Four validators under load; a claim and a batch wait for their reviews."""
    unpack("chains")
    start("province")
    before_the_move()
    with printing():
        upgrade("province")
    pay_waiting_claims()


def before_the_move():
    must(by("insurance", "claim accept 460000:C-6"))
    must(by("insurance", "claim assess 460000:C-6 --granted 60.00"))
    must(approving("review-1", "claim", "review", "460000:C-6"))
    expect_command_waiting(approving("review-2", "claim", "approve", "460000:C-6"))


def pay_waiting_claims():
    refused(approving("review-1", "fund", "review", BATCH), "fund revoke")
    must(by("treasurer", f"fund revoke {BATCH} --reason 升级"))
    for claim in WAITING:
        for member in "insurance", "review-1":
            must(by(member, f"claim payee {claim} --name 张伟 --account {PAYEE}"))
        must(approving("review-1", "claim", "confirm-basis", claim))
    must(approving("review-2", "claim", "approve", "460000:C-6"))
    batch = "460000:PC-3"
    terms = f"{' '.join(WAITING)} --bank bank --account {ACCOUNT} --as treasurer --dir province"
    must(f"fund pick {batch} {terms}")
    must(by("treasurer", f"fund accept {batch}"))
    for number, step in enumerate(["review", "recheck", "approve"], 1):
        must(approving(f"review-{number}", "fund", step, batch))
    must(by("treasurer", f"fund order {batch} --account {ACCOUNT} --out order.txt"))
    head, *lines = Path("order.txt").read_text("gb18030").splitlines()
    paid = Counter(tuple(line.split("|")[1:4]) for line in lines)
    owed = Counter((PAYEE, "张伟", yuan) for yuan in WAITING.values())
    expect("the order pays each waiting claim once", paid == owed, lines)
    answer = [head, *(f"{line}|0000|" for line in lines), ""]
    Path("answer.txt").write_text("\n".join(answer), "gb18030")
    must(f"fund report {batch} answer.txt --dir province")
    for claim in WAITING:
        shown = must(f"claim show {claim} --facts --json --dir province")
        expect(f"{claim} is paid", shown["status"].lower() == "paid", shown)
    refused(f"fund pick 460000:PC-4 {terms}", "paid")


def chains():
    """Two of three chains move while packets are under way, and keep all their channels."""
    unpack("chains")
    for chain in CHAINS:
        start(f"chains/{chain}")
    upgrade("chains/province", "chains/finance")
    finish_packets()

    finance = "--dir chains/finance --as finance"
    document = "--file in/money/policy.jsonl --business-key after"
    must(f"packet send finance-national {finance} --to insurance {document}")
    sent = must(f"packet list finance-national {finance} --json")["sent"]
    newest = max(int(packet["packet"].split(":")[1]) for packet in sent)
    expect_settled(f"finance-national:{newest}", f"{finance} --json", "acknowledged")

    report = must("compliance report --dir chains/national --json")
    found = (report["rulesVersion"], len(report["safeguardsOff"]))
    expect("the third chain still has version 1, and no safeguard", found == (1, 9), found)
    upgrade(*(f"chains/{chain}" for chain in CHAINS))
