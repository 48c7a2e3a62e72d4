"""The chains of commit 4ac7929 go on as successors, and so does a later chain without its keys."""

import json
import os
import re
import shutil
import subprocess
import time
from decimal import Decimal
from pathlib import Path

from answers import ANCHORS, differences, is_past
from harness import (
    RELEASES,
    ROOT,
    digest,
    edit_json,
    eventually,
    expect,
    must,
    output,
    program,
    read_json,
    web,
    yilian,
)
from upgrade import upgrade

POSTED, LOCKED, FREE = "46060225 7766385917", "46060125 1435951070", "46060225 9581498847"
# A successor has heights, epochs and digests of its own.
OF_THE_CHAIN = ANCHORS | {"height", "digest", "epoch"}
RENAMED = {"authorise": "addReader", "revoke": "removeReader", "redFlush": "reverse"}
# Of these only the fields must stay, since their values are of the running programs.
STATUSES = ("channel status", "router status", "network status", "packet trace")


def unpack():
    output("tar", "--no-same-owner", "-xpJf", RELEASES / "4ac7929/chains.tar.xz")


def snapshot(folder):
    return {f: (f.stat().st_mtime_ns, f.is_file() and digest(f)) for f in Path(folder).rglob("*")}


def refused(line, words):
    done = yilian(line)
    expect(f"{line} is refused with {words}", done.returncode and words in done.stderr, done)


def succeed(old, new, options=""):
    return re.findall(
        r"chain id (\w{64})", must(f"chain succeed --dir {old} --out {new} {options}")
    )


def take_place(folder, options=""):
    before = snapshot(folder)
    ids = succeed(folder, "next", options)
    expect(f"{folder} is not written", snapshot(folder) == before)
    shutil.rmtree(folder)
    Path("next").rename(folder)
    return ids


def recorded(group):
    # c3bef3d changed how a member of another chain and a schema are written.
    text = re.sub(r" of chain (\w{8})…", r"@\1", Path(f"answers/{group}.jsonl").read_text())
    lines = map(json.loads, text.replace("1 version 1", "1/1").splitlines())
    return {line["command"]: line["answer"] for line in lines}


def compare(group, *beginnings):
    for command, old in recorded(group).items():
        if not command.startswith(beginnings):
            continue
        for event in old["events"] if command.startswith("invoice trail") else []:
            event["operation"] = RENAMED.get(event["operation"], event["operation"])
        found = list(differences(old, must(f"{command} --json"), anchors=OF_THE_CHAIN))
        found = [one for one in found if not command.startswith(STATUSES) or "is gone" in one]
        expect(command, not found, "; ".join(found))


def files_open(options):
    for file in Path("files").glob("00*.xml"):
        must(f"invoice show {' '.join(file.stem.split('-')[2:])} {options} --original opened")
        expect(f"{file} opens with {options}", digest("opened") == digest(file))
        Path("opened").unlink()


def killed_halfway():
    for sign in "folder", "store/CURRENT", "folder/first-state":
        command = [program("yilian"), *"chain succeed --dir province --out next".split()]
        with subprocess.Popen(command) as run:
            while run.poll() is None and not Path(".next.unfinished", sign).exists():
                time.sleep(0.001)
            run.kill()
        # On a busy machine the signal may come after the end.
        if Path("next").exists():
            expect("a folder is whole once it is there", Path("next/node-3/never-voted").exists())
            shutil.rmtree("next")


def cut_log(home):
    log = max(Path(home, "data").glob("*.log"), key=lambda file: file.stat().st_size)
    os.truncate(log, log.stat().st_size // 2)


def odd_folders():
    shutil.copytree("province", "odd")
    cut_log("odd/node-0")
    refused("chain succeed --dir odd --out from-odd --node node-0", "would be lost")
    Path("nowhere").symlink_to("missing")
    refused("chain succeed --dir odd --out nowhere", "exists")
    Path("odd/1.transaction").touch()
    output("chmod", "-R", "a-w", "odd")
    said = must("chain succeed --dir odd --out from-odd --without node-3")
    output("chmod", "-R", "u+w", "odd")
    expect("a waiting transaction is named", "odd/1.transaction" in said, said)
    expect("a copy can be written", Path("from-odd/node-0").stat().st_mode & 0o200)
    expect("a node that leaves has no home", not Path("from-odd/node-3").exists())


def province():
    unpack()
    odd_folders()
    refused("network start --dir province", "yilian chain succeed")
    ids = {tuple(succeed("province", f"by-{n}", f"--node node-{n}")) for n in range(4)}
    killed_halfway()
    ids.add(tuple(take_place("province")))
    expect("all founders get one id, also after a killed run", len(ids) == 1, ids)
    expect("nothing unfinished is left", not list(Path().glob(".*unfinished")))
    must("network start --dir province")
    refused("chain succeed --dir province --out next", "still runs")
    compare("province", "invoice trail", "invoice authenticate", "governance", "verify")
    compare("province", "invoice show")
    files_open("--dir province --as finance")
    readers_and_locks()
    money()
    moves_on()
    audit()
    new_nodes()
    lost_keys()


def readers_and_locks():
    must(f"invoice show {POSTED} --dir province --as insurer")
    refused(f"invoice show {POSTED} --dir province --as auditor", "")
    refused(f"invoice revoke {POSTED} --dir province --as finance --grantee insurer", "restricted")
    must(f"invoice authorise {FREE} --dir province --as finance --grantee insurer")
    must(f"invoice show {FREE} --dir province --as insurer")
    shown = recorded("province")[f"invoice show {LOCKED} --dir province --as finance"]
    if not is_past(shown["lockExpires"]):
        refused(f"invoice lock {LOCKED} --dir province --as insurer --purpose x", "invoice.locked")
        must(f"invoice unlock {LOCKED} --dir province --as insurance")


def money():
    def is_listed(person, number):
        line = f"invoice list --person {person} --year 2025 --dir province --as finance"
        return number in must(line)

    post = "--dir province --as insurer --amount 1.00 --posting X-2"
    expect("a person's list goes on", is_listed("460107202101105065", "7766385917"))
    refused(f"invoice post {FREE} {post}", "invoice.share_unknown")
    again = must(f"invoice import {next(Path('files').glob('0011-*'))} --dir province")
    expect("an old invoice is not recorded again", "1 already" in again, again)
    other = must("invoice supply --dir province --as auditor --json")
    expect("another member learns whose turn it is", other["waiting"] == {"finance": 14}, other)
    supply = "invoice supply --dir province --as finance --json"
    first = json.loads(yilian(supply).stdout)
    expect("the excess is named", first["overpaid"] == {POSTED.replace(" ", ":"): "68.19"}, first)
    expect("an unread file is left", list(first["left"]) == ["99010124:0000000042"], first)
    second = must(f"{supply} --dialect files/made-up.json")
    expect("the excess is named again", second["overpaid"] == first["overpaid"], second)
    expect("all are supplied", (first["supplied"], second["supplied"]) == (13, 1), second)
    expect("a number with x finds its invoice", is_listed("46010719900101005X", "1000000001"))
    refused(f"invoice post {POSTED} {post}", "invoice.posted_in_full")
    must(f"invoice post {FREE} {post}")
    must(f"invoice unpost {POSTED} --dir province --as insurance --posting V-1")
    shown = must(f"invoice show {POSTED} --dir province --json")
    expect("the fund's share counts", shown["remainingYuan"] == "131.81", shown)
    record_new("province")


def moves_on():
    """A successor begins with version 2. What was posted before its move still counts after it."""
    found = must("governance settings --dir province --json")["settings"]["rules_version"]
    expect("the successor has version 2", found == 2, found)
    upgrade("province")
    post = f"invoice post {FREE} --dir province --as insurer --amount 1.00 --posting"
    before = must(f"invoice show {FREE} --dir province --json")["postedYuan"]
    yilian(f"{post} X-2")
    must(f"{post} X-3")
    after = must(f"invoice show {FREE} --dir province --json")["postedYuan"]
    added = Decimal(after) - Decimal(before)
    expect("a repeated posting adds nothing, and a new one counts", added == 1, (before, after))


def record_new(chain):
    files = sorted(ROOT.glob("Tests/Fixtures/invoices/*-blue-*"))[10:]
    said = must(f"invoice import {' '.join(map(str, files))} --dir {chain}")
    expect("new invoices are recorded", f"{len(files)} recorded" in said, said)


def audit():
    must("audit export --from 2026-01-01 --purpose x --out audit --dir province --as auditor")
    must("audit verify audit --genesis province/genesis.json")


def new_nodes():
    """One node begins with a backup alone, and one with the first state and its peers' blocks."""
    key = "--key backup.key --passphrase-file province/passphrase"
    must("key create backup --suite sm --out backup.key --passphrase-file province/passphrase")
    must("node backup --new --home province/node-0 --to backup --key backup.key")
    Path("province/first-state").rename("first-state")
    must("network stop --dir province")
    shutil.rmtree("province/node-0/data")
    must(f"node restore --home province/node-0 --from backup {key}")
    must("network start --dir province")
    at_node = "--genesis province/genesis.json --key province/keys/finance.key "
    at_node += "--passphrase-file province/passphrase --node http://127.0.0.1:"
    files_open(f"{at_node}20100")
    must("network stop --dir province")
    shutil.rmtree("province/node-3/data")
    edit_json("province/node-3/node.json", snapshotDistance=16)
    refused("network start --dir province", "first-state")
    Path("first-state").rename("province/first-state")
    must("network start --dir province")
    printed = eventually(lambda: not yilian(f"invoice print {FREE} {at_node}20103").returncode)
    status = web(20103, "/v1/status")[1]
    expect("an empty node replays every block", printed and status["held_from"] == "1", status)
    must("network stop --dir province")


def lost_keys():
    options = "--without node-3"
    for node in range(3):
        file = Path(f"province/node-{node}/node.key")
        file.unlink()
        must(
            f"key create node-{node} --suite sm --out {file} --passphrase-file province/passphrase"
        )
        options += f" --node-key {file}"
    refused("chain succeed --dir province --out next --node node-1 --height 1", "would be lost")
    old = read_json("province/genesis.json")["predecessor"]
    take_place("province", options)
    new = read_json("province/genesis.json")["predecessor"]
    expect("the line goes on", new["lineage_id"] == old["chain_id"] != new["chain_id"], new)
    must("network start --dir province")
    files_open("--dir province --as finance")
    refused(
        f"invoice post {POSTED} --dir province --as insurer --amount 132 --posting X", "exceeds"
    )
    events = must(f"invoice trail {POSTED} --dir province --json")["events"]
    expect("a trail spans three chains", len({e.get("predecessor") for e in events}) == 3, events)


def state_of(packet):
    def settled():
        state = must(f"packet show {packet} --dir chains/province --json")["state"]
        return state != "sent" and state

    return eventually(settled)


def crosses(line):
    said = must(
        f"{line} --dir chains/province --as insurance --channel province-finance --to finance"
    )
    state = state_of(re.search(r"province-finance:\d+", said)[0])
    expect(line, state == "acknowledged", state)


def chains():
    unpack()
    lock = recorded("chains")[f"invoice show {LOCKED} --dir chains/finance --as finance"]
    is_recent = not is_past(lock["lockExpires"])
    expect("each chain has a successor", len(take_place("chains")) == 3)
    # Routers add to the trails: today an origin tells its copies of each change.
    for chain in "province", "finance", "national":
        must(f"network start --dir chains/{chain}")
    compare("chains", "invoice trail", "packet list", "packet show", "identity")
    compare("chains", "invoice show")
    must("network start --dir chains")
    compare("chains", *STATUSES)
    state = state_of("province-national:2")
    expect(
        "a packet under way ends", state == ("acknowledged" if is_recent else "compensated"), state
    )
    files_open("--dir chains/province --as insurance")
    must(f"invoice show {POSTED} --dir chains/province --as insurer")
    must("invoice supply --dir chains/finance --as finance")
    must("invoice supply --dir chains/province --as insurance")
    if is_recent:
        crosses(f"invoice unlock {LOCKED}")
    crosses(f"invoice post {POSTED} --amount 31.81 --posting V-2")
    one_chain_again()
    upgrade("chains/province", "chains/finance", "chains/national")
    crosses(f"invoice unpost {POSTED} --posting V-1")
    shown = must(f"invoice show {POSTED} --dir chains/finance --json")
    expect("the origin counts the postings of three chains", shown["postedYuan"] == "31.81", shown)
    record_new("chains/finance")
    must("channel open province-finance --release insurance 0 报销 --dir chains/finance")
    crosses("invoice request --from 0 --limit 20")
    arrived = "invoice show 46060125 5318778745 --dir chains/province --as insurance"
    expect("a new invoice is shared", eventually(lambda: not yilian(arrived).returncode))


def one_chain_again():
    """Its neighbours stay as they are."""
    must("network stop --dir chains")
    shutil.copy("chains/finance/genesis.json", "former.json")
    take_place("chains/finance")
    for chain in "province", "finance":
        must(f"network start --dir chains/{chain}")
    link = "chain link --dir chains/province --chain chains/finance/genesis.json"
    refused(f"{link} --again", "--succeeds")
    refused(f"{link} --succeeds chains/national/genesis.json", "--succeeds")
    must(f"{link} --succeeds former.json")
    must("network start --dir chains")
