"""Starts what `make_desks.py` stored, compares the recorded answers, and goes on working."""

import base64
import subprocess
import time
from pathlib import Path
from urllib.parse import quote

import postgresql
from answers import ask, compare, differences, recorded
from archive import unpack
from desk_network import (
    DATABASES,
    FROM_OBSERVER,
    INVOICE,
    OBSERVER,
    PATIENT,
    archive_package,
    desk,
    status_of,
    todos,
)
from harness import eventually, expect, must, program, read_json, start, yilian

# A use that its owner has not answered lapses after a day, and its to-do entry is dropped.
USE_SECONDS = 86400


def check():
    unpack("desks")
    observer_alone()
    with postgresql.server(DATABASES):
        for database in DATABASES:
            postgresql.restore(database)
        start("province")
        compare("province")
        stored_todos()
        link_todos()
        feedback_todo()
        projections_go_on()
        must("network stop --dir province")


def original():
    return next(Path("in/invoices").glob("0011-*")).read_bytes()


def observer_alone():
    """No validator runs, so the observer answers from its own data."""
    command = [program("yilian-node"), "run", "--home", "province/observer"]
    with open("province/observer/node.log", "w") as log:
        observer = subprocess.Popen(command, stderr=log)
    status = eventually(lambda: status_of(OBSERVER))
    expect("the observer holds every block", status.get("held_from") == "1", status)
    [(query, old)] = recorded("observer").items()
    # Its newest header is as old as the archive.
    found = list(differences(old, ask(f"{query} --max-age {int(time.time())}")))
    expect("the observer proves the stored trail", not found, found)
    observer.terminate()
    expect("the observer stops cleanly", observer.wait() == 0, observer.returncode)


def stored_todos():
    finance, insurer = (old["answer"]["todos"] for old in recorded("province-todos").values())
    for member, old, rule in [("finance", finance, "linkLate"), ("insurer", insurer, "feedback")]:
        expect_todos(member, rule, [todo for todo in old if todo["rule"] == rule])

    [use] = [todo for todo in finance if todo["rule"] == "answerUses"]
    seconds_left = use["sinceMs"] / 1000 + USE_SECONDS - time.time()
    if seconds_left > 600:
        expect_todos("finance", "answerUses", [use])
        desk("finance", f"/v1/todos/{use['id']}/perform", {})
        again = {"Idempotency-Key": "use-1"}
        opened = desk("insurer", f"/v1/invoice/{INVOICE}/open", read_json("use.json"), again)
        content = base64.b64decode(opened["files"][0]["content"])
        expect("the use that waited opens the invoice", content == original())
    elif seconds_left < 0:
        # The desk deletes only a file that it has read.
        file = Path("province/desk-finance/todos", use["id"])
        expect("the lapsed use is dropped", eventually(lambda: not file.exists()), file)


def expect_todos(member, rule, old):
    # A remedy is a sentence for people, and a retry writes it again.
    for todo in old:
        todo.get("problem", {}).pop("remedy", None)
    found = list(differences(old, todos(member, rule)))
    expect(f"the to-do entries of {rule} are as they were", old and not found, found)


def link_todos():
    def link_after(decision, todo):
        desk("finance", f"/v1/todos/{todo['id']}/{decision}", {})
        return desk("finance", f"/v1/invoice/{todo['records'][0]['key']}")["value"].get("link")

    first, second = todos("finance", "linkLate")
    link = link_after("perform", first) or {}
    expect("a performed entry links", link.get("settlement") == first["records"][1]["key"], link)
    link = link_after("decline", second)
    expect("a declined entry does not link", link is None, link)
    left = todos("finance", "linkLate")
    expect("decided entries are gone", not left, left)


def feedback_todo():
    [stored] = todos("insurer", "feedback")
    desk("insurer", f"/v1/todos/{stored['id']}/decline", {})
    file = Path("province/desk-insurer/todos", stored["id"])
    expect("declined feedback is deleted", not file.exists(), file)


def projections_go_on():
    def keys(answer):
        return [record["key"] for record in answer["records"]]

    def found_by(text):
        return keys(desk("insurance", "/v1/archive", headers={"Yilian-Text": quote(text)}))

    def rows():
        return len(postgresql.query("finance", "SELECT key FROM invoice_rows"))

    before = rows()
    [key] = keys(desk("finance", "/v1/invoice", original().replace(b"7766385917", b"7766385918")))
    is_found = eventually(lambda: key in keys(desk("finance", "/v1/invoice")))
    expect("a new invoice is found", is_found)
    expect("its row is in PostgreSQL", rows() == before + 1, f"{before} rows, then {rows()}")
    package = archive_package(14, "转诊证明")
    new = keys(desk("insurance", "/v1/archive?place=460000", package, {"Yilian-About": PATIENT}))
    expect("a new archive is found by its text", eventually(lambda: found_by("转诊证明") == new))
    found = found_by("虚构人子")
    expect("stored and new texts are found together", len(found) == 3, found)

    show = f"invoice show {key.replace(':', ' ')} --facts {FROM_OBSERVER}"
    expect("the observer proves the new invoice", eventually(lambda: not yilian(show).returncode))
