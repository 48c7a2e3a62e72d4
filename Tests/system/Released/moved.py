"""A network's folder that is copied elsewhere goes on, by the steps that its start prints."""

import re
import shutil
from pathlib import Path

import answers
import archive
from harness import ROOT, expect, must, output, program, read_json, yilian
from successors import OF_THE_CHAIN, cut_log, refused, take_place

INVOICE = "46060225 7766385917"


def copied():
    must("network create --dir net --nodes 4 --desks none --base-port 20100")
    must("node archive --home net/node-0 --to net/archive")
    options = (
        "--genesis net/genesis.json --key net/keys/finance.key --passphrase-file net/passphrase"
    )
    output(
        program("yilian-desk"),
        *f"create --home net/desk --node http://127.0.0.1:20100 {options}".split(),
    )
    paths = (
        read_json("net/node-0/node.json")["archive"]["folder"],
        read_json("net/desk/desk.json")["key"],
    )
    expect(
        "paths within the folder are relative",
        paths == ("../archive", "../keys/finance.key"),
        paths,
    )
    must("network start --dir net")
    must(f"invoice import {ROOT}/Tests/Fixtures/invoices --dir net")
    must("network stop --dir net")
    shutil.copytree("net", "copy")
    for node in range(4):
        cut_log(f"net/node-{node}")
    refused("chain succeed --dir net --out next", "older than its newest vote")
    shutil.rmtree("net")
    said = yilian("network start --dir copy").stderr
    steps = re.findall(r"^yilian (node resume .*)", said, re.MULTILINE)
    expect("it says why it stands, and what to do", "was copied" in said and len(steps) == 3, said)
    must("network stop --dir copy")
    for step in steps:
        must(step)
    must("network start --dir copy")
    must(f"invoice print {INVOICE} --dir copy --as finance")


def succeeded():
    """Store format 1, with every kind of record, an archive, desks and replaced keys."""
    archive.unpack("chains")
    take_place("province", "--node node-2")
    must("network start --dir province")
    answers.compare("province", OF_THE_CHAIN)
    answers.compare("province-opened", OF_THE_CHAIN)
    take_place("intl")
    must("network start --dir intl")
    answers.compare("intl", OF_THE_CHAIN)
    answers.compare("intl-opened", OF_THE_CHAIN)
    Path("intl/keys/insurer.former-1.key").rename("former.key")
    refused(f"invoice show {INVOICE} --dir intl --as insurer", "--former-key")
    must(f"invoice show {INVOICE} --dir intl --as insurer --former-key former.key")
