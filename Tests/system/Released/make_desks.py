"""Makes a release's desks.tar.xz: PostgreSQL projections, to-do entries, and an observer.

An archive is written once, by the programs of its release.

usage: isolated python3 make_desks.py FOLDER-WITH-THE-PROGRAMS NEW-ARCHIVE
"""

import json
import os
import re
import shutil
import sys
import tempfile
import time
from pathlib import Path

import postgresql
from answers import record
from desk_network import (
    DATABASES,
    FROM_OBSERVER,
    INVOICE,
    OBSERVER,
    PATIENT,
    VALIDATOR,
    archive_package,
    desk,
    height_of,
    port_of,
    todos,
)
from harness import ROOT, edit_json, eventually, must, output, read_json, start, use_programs


def yilian(line):
    return must(f"{line} --dir province")


def wait_for(what, condition):
    if not eventually(condition):
        raise RuntimeError(f"timed out waiting for {what}")


def create_network():
    yilian(f"network create --nodes 1 --suite sm --base-port {VALIDATOR}")
    rules = {
        "finance": {"answerUses": False},
        "insurance": {"index": ["archive"]},
        "insurer": {"feedback": {"channel": "unopened", "member": "finance"}},
    }
    for member, changed in rules.items():
        file = f"province/desk-{member}/desk.json"
        edit_json(file, rules=read_json(file)["rules"] | changed)
        if member in DATABASES:
            edit_json(file, postgresql=postgresql.CONNECTION.format(member))
    start("province")


def add_observer():
    passphrase = "--passphrase-file province/passphrase"
    must(f"key create observer --suite sm --out observer.key {passphrase}")
    must(
        f"node create --dir province/observer --genesis province/genesis.json --key observer.key "
        f"{passphrase} --api-port {OBSERVER} --link-port {OBSERVER + 1000} "
        f"--peer node-0=127.0.0.1:{VALIDATOR + 1000}"
    )
    yilian("governance propose observer --add-observer observer observer.key --as finance-governor")
    for organisation in "finance", "insurance", "audit":
        yilian(f"governance vote observer yes --as {organisation}-governor")
    wait_for("the decision", lambda: "no decision waits" in yilian("governance pending"))
    yilian("network start")


def add_records():
    yilian("invoice import in/invoices")
    for number, title in (12, "住院结算凭证"), (13, "出院小结"):
        about = {"Yilian-About": PATIENT}
        desk("insurance", "/v1/archive?place=460000", archive_package(number, title), about)


def add_link_todos():
    """Two settlements from another region than their invoices, which a clerk must link."""
    sample = next(Path("in/settlements").glob("0038-*")).read_bytes()
    key = desk("insurance", "/v1/settlement", sample)["records"][0]["key"]
    facts = desk("insurance", f"/v1/settlement/{key}")["value"]["facts"]
    facts |= {"carePlace": "469001", "enrolmentPlace": "469001", "invoice": ""}
    for invoice in "46060125:0719279514", "46060125:3760390973":
        settled = desk("finance", f"/v1/invoice/{invoice}")["value"]["facts"]["settled"]
        line = {"name": f"469001:{settled['id']}", "facts": facts}
        desk("insurance", "/v1/settlement?name=a.jsonl", line)
    wait_for("two links", lambda: len(todos("finance", "linkLate")) == 2)


def add_feedback_todo():
    """Feedback that failed and is retried, because its channel is not open."""
    desk("insurer", f"/v1/invoice/{INVOICE}/post", {"amountFen": 100, "postingId": "F-1"})
    wait_for("the feedback", lambda: todos("insurer", "feedback"))


def add_use_todo():
    """A use under a consent, which waits for the owner's decision."""
    scope = "--kinds invoice --from 20200101 --purpose 理赔 --days 366"
    consent = re.search("[0-9a-f]{32}", yilian(f"authorisation request {scope} --as insurer"))[0]
    means = "--means face --outcome verified --provider 公安"
    yilian(f"account check --person {PATIENT} {means} --for {consent}")
    yilian(f"authorisation accept {consent} --person {PATIENT}")
    body = {"purpose": "理赔", "authorisation": consent}
    try:
        desk("insurer", f"/v1/invoice/{INVOICE}/open", body, {"Idempotency-Key": "use-1"})
    except RuntimeError as refusal:
        print(f"as it must be, {refusal}")
    wait_for("the use", lambda: todos("finance", "answerUses"))
    Path("use.json").write_text(json.dumps(body))


def record_answers():
    def desk_query(member, path):
        return f"desk {port_of(member)} desk-{member}/first-token {path}"

    wait_for("the observer", lambda: height_of(OBSERVER) == height_of(VALIDATOR))
    time.sleep(3)  # The desks follow the log a moment later.
    Path("answers").mkdir()
    queries = [
        desk_query("finance", "/v1/invoice?limit=1000"),
        desk_query("finance", "/v1/invoice?status=REVERSED"),
        desk_query("finance", "/v1/rules"),
        desk_query("insurance", "/v1/settlement"),
        desk_query("insurance", "/v1/archive Yilian-Text:虚构人子"),
        desk_query("insurance", "/v1/archive Yilian-Text:出院小结"),
        desk_query("insurer", "/v1/rules"),
        "governance nodes --json",
    ]
    record("province", queries)
    record("province-todos", [desk_query(member, "/v1/todos") for member in ("finance", "insurer")])
    invoice = INVOICE.replace(":", " ")
    record("observer", [f"invoice trail {invoice} --json {FROM_OBSERVER}"])


def main(archive):
    if archive.exists():
        sys.exit(f"{archive} exists: an archive is never written again")
    fixtures = ROOT / "Tests/Fixtures"
    for folder in "invoices", "settlements":
        shutil.copytree(fixtures / folder, f"in/{folder}")
    shutil.copy(fixtures / "files/archive-package.xml", "in")
    with postgresql.server(DATABASES):
        create_network()
        add_observer()
        add_records()
        add_link_todos()
        add_feedback_todo()
        add_use_todo()
        record_answers()
        yilian("network stop")
        for database in DATABASES:
            postgresql.dump(database)
    # Logs name this machine's paths.
    logs = [f"--exclude={name}" for name in ("node.log", "desk.log", "LOG", "LOG.old.*")]
    anonymous = ["--owner=0", "--group=0", "--numeric-owner"]
    output("tar", "--sort=name", "--sparse", *anonymous, *logs, "-cJf", archive, *os.listdir())


if __name__ == "__main__":
    use_programs(sys.argv[1])
    new_archive = Path(sys.argv[2]).resolve()
    with tempfile.TemporaryDirectory() as work:
        os.chdir(work)
        main(new_archive)
