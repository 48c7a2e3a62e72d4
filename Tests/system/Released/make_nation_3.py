"""Makes nation.tar.xz of 7b7eea7b: a stopped nation with work under way, and its answers.

An archive is written once, by the programs of its release. `nation_3_steps.py` lists the work.

usage: isolated python3 make_nation_3.py FOLDER-WITH-THE-PROGRAMS NEW-ARCHIVE
"""

import base64
import os
import re
import secrets
import shutil
import signal
import sys
import tempfile
import threading
import time
from pathlib import Path

import postgresql
import webhook
from harness import (
    NATION_3_RELEASE,
    ROOT,
    edit_json,
    must,
    output,
    program,
    read_json,
    use_programs,
)
from nation import (
    BEIJING,
    CHAINS,
    FINANCE,
    HAINAN,
    NATIONAL,
    application,
    desk_command,
    done,
    each,
    launched,
    on,
    start_nodes,
    stop,
    story,
    until,
)
from nation_3_inputs import PAPERS, REVERSED, SETTLED, visit_of, write, write_all
from nation_3_steps import (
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
from nation_answers import ask
from nation_steps import bank_pays, chain_of, ends, reaches, settle

REGIONS = {"hainan": "460000", "beijing": "110000"}
PROFILE = {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"}

claims = story.setdefault("claims", {})


def write_inputs(commit):
    for folder in "in", "answers", "proofs", "bank", "backups", "callers":
        Path(folder).mkdir()
    with tempfile.NamedTemporaryFile() as file:
        output("git", "-C", ROOT, "archive", "-o", file.name, f"{commit}:clients")
        output("tar", "-xf", file.name, "-C", "callers", "python", "javascript")
    write("in/nation.json", output("git", "-C", ROOT, "show", f"{commit}:network/nation.json"))
    # The packets of flows then wait for 183 days.
    channels = [one | {"maxTimeoutHours": 8784} for one in read_json("in/nation.json")["channels"]]
    edit_json("in/nation.json", channels=channels)
    write_all()


def create():
    must("network create --manifest in/nation.json --dir nation --base-port 22100")
    home = Path("nation/beijing/desk-insurance")
    for post in ".", *read_json(home / "desk.json")["posts"]:
        edit_json(home / post / "desk.json", postgresql=postgresql.CONNECTION.format(DATABASE))
    hook = {
        "url": f"http://127.0.0.1:{webhook.SIGNED_PORT}/events",
        "secret": f"whsec_{base64.b64encode(webhook.KEY).decode()}",
        "kinds": ["claim"],
    }
    for chain in BUREAUS:
        edit_json(f"nation/{chain}/desk-insurance/desk.json", webhooks=[hook])


def keep_logins():
    for home in Path("nation").glob("*/desk-*"):
        kept, name = Path("logins", home.parent.name), home.name.removeprefix("desk-")
        kept.mkdir(parents=True, exist_ok=True)
        if (home / "first-token").exists():
            shutil.copy(home / "first-token", kept / f"{name}.token")
        else:
            shutil.copy(home / "first-password", kept / f"{name}.password")
        if (home / "second-password").exists():
            shutil.copy(home / "first-password", kept / "admin.password")
            shutil.copy(home / "second-password", kept / "manager.password")


def start():
    must("network start --dir nation")
    for channel in read_json("in/nation.json")["channels"]:
        for chain, other in channel["chains"], channel["chains"][::-1]:
            port = read_json(f"nation/{other}/node-0/node.json")["apiPort"]
            peer = f"--chain nation/{other}/genesis.json --chain-node http://127.0.0.1:{port}"
            on(chain, f"chain link {peer} --again --trusting-days 366")


def begin_backups():
    """Early, because a backup is encrypted and does not shrink. The check continues them."""
    Path("backups/passphrase").touch(0o600)
    write("backups/passphrase", secrets.token_hex(16))
    for chain in read_json("in/nation.json")["chains"]:
        name, key = chain["name"], f"backups/{chain['name']}.key"
        must(
            f"key create backup --suite {chain['suite']} --out {key} "
            "--passphrase-file backups/passphrase"
        )
        must(f"node backup --new --home nation/{name}/node-0 --to backups/{name} --key {key}")


def publish_and_enrol():
    for chain, region in REGIONS.items():
        for name, sort in (f"{region}:ML", "catalogue"), (f"{region}:DY", "policy"):
            on(chain, f"publication publish {name} --sort {sort} --title 示例 --from 20250101")
            on(chain, f"publication items {name} in/{sort}.csv")
    for case in PAPERS | REVERSED:
        visit = visit_of(case)
        chain, place = chain_of(visit["region"]), f"--place {visit['region']}"
        entry = f"enrolment CB-{case} --person {visit['person']}"
        on(chain, f"account open --person {visit['person']} {place}")
        on(chain, f"account set {entry} {place} --scope 310 --from 20250101")
        on(chain, f"account confirm {entry} --as review-1")


def hand_in():
    on("finance", "invoice import " + " ".join(f"in/{case}.xml" for case in REVERSED | SETTLED))
    on("hainan", "settlement import " + " ".join(f"in/{case}.json" for case in SETTLED))
    check = {"means": "carrier", "phone": visit_of("written-off")["phone"]}
    remote = application("written-off") | {"number": "YD-1", "verify": check}
    claims["written-off"] = done(NATIONAL, "/v1/applications", remote)["claim"]
    for who in BEIJING, "beijing/review-1":
        type_paper("corrected", who)
    each(claim_at_counter, ["corrected", "recovered", "set-off"])


def pay():
    each(review_and_decide, claims)
    for region in REGIONS.values():
        order_batch(f"{region}:PAID", [name for name in claims.values() if name[:2] == region[:2]])
        bank_pays(f"{region}:PAID")
    for case in "corrected", "recovered":
        reaches("claim", claims[case], "PAID")
        bring_again(case)


def correction():
    on("beijing", "publication items 110000:DY in/higher-policy.csv")
    correct("corrected")
    review_correction("corrected")


def reverse_invoices():
    on("finance", "invoice import " + " ".join(f"in/{case}.red.xml" for case in REVERSED))
    owed = until(
        "three debts are open",
        lambda: debts("hainan") | debts("beijing"),
        lambda found: len(found) == 3,
    )
    name = claims["written-off"]
    done(BEIJING, f"/v1/claim/{name}/writeOff", {"amountFen": owed[name]})
    correct("recovered")


def month_and_clearing():
    until("all pairs agree", lambda: done(HAINAN, MONTH)["pairs"], lambda p: p["agree"] == 3)
    done(HAINAN, f"{MONTH}/claim", {"place": "460000"})
    for chain, region in REGIONS.items():
        done(f"{chain}/insurance", f"{MONTH}/clear", {"place": region})
        for login in "insurance", "review-1":
            done(f"{chain}/{login}", f"{MONTH}/payees", Path("in/payees.csv").read_bytes())
        done(f"{chain}/review-1", f"{MONTH}/review", {})
    for chain, payee in ("hainan", HOSPITALS[1]), ("beijing", "460000"):
        done(f"{chain}/review-2", f"{MONTH}/approve", {"institutions": [payee]})
        order_batch(f"{REGIONS[chain]}:ORDERED", month_claims(chain, payee))


def desk_states():
    """What only a desk knows, once in each kind of database."""
    for chain in BUREAUS:
        admin, home = f"{chain}/admin", f"--home nation/{chain}/desk-insurance"
        story[chain] = {"transaction": keyed_step(chain), "change": appoint_staff(chain)}
        for name in "reader", "removed":
            token = desk_command(f"operator add {name} --roles reader --program {home}")
            write(f"logins/{chain}/{name}.token", token)
        desk_command(f"operator remove removed {home}")
        done(admin, "/v1/rules", {"registrars": ["bureau"]})
        done(admin, "/v1/bankProfiles/bank", {"profile": PROFILE})
        done(f"{chain}/insurance", IMPORT, {"summary": {"files": 1}, "rows": IMPORTED})
        desk_command(f"backup --new {home} --to backups/{chain}-desk --key backups/{chain}.key")


def appoint_staff(chain):
    """Returns the change that waits for the second manager."""
    admin, person = f"{chain}/admin", {"name": "示例员工", "posts": ["review-1"]}
    for login in "A1", "LEFT", "WAITS":
        path = f"/v1/staff/{login}"
        password = done(admin, path, person)["password"]
        [change] = [one["id"] for one in done(admin, "/v1/staff")["changes"]]
        if login != "WAITS":
            password += done(f"{chain}/manager", f"{path}/confirm", {"id": change})["password"]
        write(f"logins/{chain}/{login}.password", password)
    done(admin, "/v1/staff/LEFT/dismiss", {})
    return change


def papers_without_routers():
    settle()
    for file in Path("nation/routers").glob("*/router.pid"):
        os.kill(int(file.read_text()), signal.SIGTERM)
        until("the router has ended", lambda: not file.exists())
    type_paper("typed", BEIJING)
    for who in BEIJING, "beijing/review-1":
        type_paper("reserving", who)
    claim_at_counter("reserving")
    review_and_decide("reserving")
    status = "channel status beijing-national --json"
    until("the reservation waits", lambda: on("beijing", status)["unsettled"])
    story["madeAt"] = int(time.time())


def record(group, queries):
    kept = dict(zip(queries, each(ask, queries)))
    for query, found in kept.items():
        said = found.pop("said", "")
        if found.get("exit") or found.get("status", 200) != 200:
            print(f"recorded as refused: {query}: {said or found}")
    write(f"answers/{group}.json", kept)


def keys(who, kind):
    return sorted(hit["key"] for hit in done(who, f"/v1/{kind}?limit=1000")["records"])


def invoice_of(case):
    return application(case)["invoices"][0]


def record_desks():
    record(
        "opened",
        [
            f"open {FINANCE} invoice {invoice_of('set-off')}",
            f"open {BEIJING} invoice {invoice_of('corrected')}",
            f"open {BEIJING} claim {claims['written-off']}",
            f"open {HAINAN} claim {claims['set-off']}",
            *(f"open {who} settlement {keys(who, 'settlement')[0]}" for who in (BEIJING, HAINAN)),
            *(f"open {chain}/bank fund {region}:ORDERED" for chain, region in REGIONS.items()),
        ],
    )
    asked = {
        FINANCE: ["invoice?limit=1000", f"invoice/{invoice_of('set-off')}/trail"],
        NATIONAL: ["claim?limit=1000", "applications/YD-1"],
    }
    for chain, region in REGIONS.items():
        who, kinds = f"{chain}/insurance", "invoice settlement publication account claim".split()
        own = [name for name in claims.values() if chain_of(name) == chain]
        asked[who] = [
            *(f"{kind}?limit=1000" for kind in kinds),
            *(f"claim/{name}/{part}" for name in own for part in ("trail", "calculation")),
            *("rules", "todos", "debts", "bankProfiles", MONTH.removeprefix("/v1/")),
            f"reports/rows?month={done(who, '/v1/reports')['month']}&figure=stopped",
        ]
        asked[f"{chain}/treasurer"] = [
            *(f"{kind}?limit=1000" for kind in ("fund", "payment", "budget")),
            *("rules", f"fund/{region}:ORDERED/trail"),
        ]
        asked[f"{chain}/admin"] = ["staff"]
        asked[f"{chain}/reader"] = [f"publication/{region}:DY", "staff"]
        asked[f"{chain}/removed"] = ["publication"]
    record("desks", [f"desk {who} /v1/{path}" for who in asked for path in asked[who]])


def record_ledgers():
    stop()
    start_nodes()
    make_up = f"{claims['corrected']}-C1"
    on("beijing", f"claim trail {make_up} --bundle proofs/beijing.bundle")
    on("hainan", f"claim trail {claims['set-off']} --bundle proofs/hainan.bundle")
    on("finance", f"invoice trail {invoice_of('set-off')} --bundle proofs/finance.bundle")
    lines = {
        "beijing": [
            f"claim show {make_up} --facts",
            f"invoice show {invoice_of('reserving')} --facts",
            f"account year --person {visit_of('corrected')['person']} --year 2026",
            "fund show 110000:ORDERED --facts",
        ],
        "hainan": [f"claim show {claims['recovered']}-C1 --facts", "claim debts"],
        "finance": [f"invoice show {invoice_of('written-off')} --facts"],
        "national": ["governance settings"],
    }
    for chain, channel in ends():
        lines[chain].append(f"packet list {channel} --as governor")
    record(
        "ledgers",
        [f"{line} --json --dir nation/{chain}" for chain in CHAINS for line in lines[chain]],
    )
    # The first node, Beijing's, is killed.
    for node in launched[1:]:
        node.terminate()
        node.wait()
    stop()


def record_files():
    proofs = sorted(Path("proofs").iterdir())
    record("files", [f"verify {f} --genesis nation/{f.stem}/genesis.json --json" for f in proofs])
    write("story.json", story)
    postgresql.dump(DATABASE)


def pack(archive):
    # Logs name this machine's paths. The store's numbered .log files are data.
    folders = [os.fsencode(path) for path in (Path.cwd(), ROOT, program("yilian").parent)]
    for file in list(Path().rglob("*")):
        if re.fullmatch(r"[a-z]+\.(log|pid)|LOG(\.old.*)?|.*\.pyc", file.name):
            file.unlink()
        elif file.is_file() and any(folder in file.read_bytes() for folder in folders):
            raise RuntimeError(f"{file} names a folder of this machine")
    anonymous = ["--owner=0", "--group=0", "--numeric-owner"]
    output("tar", "--sort=name", "--sparse", *anonymous, "-cJf", archive, *sorted(os.listdir()))


WITH_ROUTERS = [
    create,
    keep_logins,
    start,
    begin_backups,
    publish_and_enrol,
    hand_in,
    pay,
    correction,
    reverse_invoices,
    month_and_clearing,
    desk_states,
]
RECORDING = [record_desks, record_ledgers, record_files]


def make(commit, steps):
    """Takes the steps in an empty folder, and packs that."""
    use_programs(sys.argv[1])
    archive = Path(sys.argv[2]).resolve()
    if archive.exists():
        sys.exit(f"{archive} exists: an archive is never written again")
    if not is_built_from(commit):
        sys.exit(f"these are not the programs of {commit}")
    threading.Thread(target=webhook.serve_signed, daemon=True).start()
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        write_inputs(commit)
        with postgresql.server([DATABASE]):
            for step in steps:
                print(step.__name__, flush=True)
                step()
        pack(archive)


def is_built_from(commit):
    """Another commit serves if it has the same sources."""
    built = re.search(r"commit (\w+)", must("--version"))[1]
    sources = ["Sources", "contracts", "Package.swift"]
    return not output("git", "-C", ROOT, "diff", "--name-only", built, commit, "--", *sources)


if __name__ == "__main__":
    make(NATION_3_RELEASE.name, [*WITH_ROUTERS, papers_without_routers, *RECORDING])
