"""A successor from older data pays nothing until it has compared; one from the newest goes on."""

import re
import shutil
from pathlib import Path

from harness import ROOT, eventually, expect, must, yilian
from successors import POSTED, refused, take_place

AT_PAYER = "--dir net/beijing"
TO_FINANCE = f"{AT_PAYER} --as insurance --channel beijing-finance --to finance"


def holds(options=""):
    return must(f"chain compare {AT_PAYER} {options} --json")["holds"]


def posted():
    return must(f"invoice show {POSTED} --dir net/finance --json")["postedYuan"]


def check():
    must(f"network create --dir net --manifest {ROOT}/genesis/reimbursement.json")
    must("network start --dir net")
    must(f"invoice import {next(ROOT.glob('Tests/Fixtures/invoices/0011-*'))} --dir net/finance")
    must(f"invoice request --from 0 {TO_FINANCE}")
    shown = f"invoice show {POSTED} {AT_PAYER} --as insurance"
    expect("the invoice arrives", eventually(lambda: not yilian(shown).returncode))
    must("network stop --dir net")
    take_place("net/finance")
    shutil.copytree("net/beijing", "older")
    must("network start --dir net")
    must(f"invoice post {POSTED} --amount 1.00 --posting V-1 {TO_FINANCE}")
    expect("an origin that lost nothing takes postings", eventually(lambda: posted() == "1.00"))
    must("network stop --dir net")
    Path("net/beijing").rename("lost")
    must("chain succeed --dir older --out net/beijing")
    after_the_loss()
    resumed()


def after_the_loss():
    refused("network start --dir net", "--despite-loss")
    link = "chain link --chain net/beijing/genesis.json --succeeds lost/genesis.json"
    refused(f"{link} --dir net/finance", "log records")
    for neighbour in "finance", "national":
        must(f"{link} --dir net/{neighbour} --despite-loss")
    said = must("network start --dir net")
    expect("the start names the lost packet", "had sent 1 packets" in said, said)
    left = holds()
    expect(
        "the bank and finance are awaited", left == ["bank:bank", "channel:beijing-finance"], left
    )
    node = re.search(r"http://[\d.:]+", must("network status --dir net/finance"))[0]
    finance = f"--chain net/finance/genesis.json --chain-node {node}"
    refused(f"chain compare {AT_PAYER} {finance}", "--waive")
    must(f"fund compare --no-orders {AT_PAYER}")
    invoice = POSTED.replace(" ", ":")
    left = holds(f"--stop {invoice} --waive channel:beijing-finance")
    expect("only the lost packet's invoice stays held", left == [f"invoice:{invoice}"], left)
    # The neighbour has another packet under the first one's sequence.
    for posting in "V-2", "V-3":
        yilian(f"invoice post {POSTED} --amount 2.00 --posting {posting} {TO_FINANCE}")
    expect("the channel carries packets again", eventually(lambda: posted() == "3.00"), posted())


def resumed():
    """A copy of the folder takes the chain's place, and may be older."""
    must("network stop --dir net")
    Path("net/beijing").rename("original")
    shutil.copytree("original", "net/beijing")
    said = yilian(f"network start {AT_PAYER}").stderr
    must("network stop --dir net")
    for step in re.findall(r"^yilian (node resume .*)", said, re.MULTILINE):
        must(step)
    must(f"network start {AT_PAYER}")
    expect("the start holds money", {"bank:bank", "channel:beijing-national"} <= set(holds()), said)
