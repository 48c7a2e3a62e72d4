"""The jobs that users give a bureau after its day (daily.py), through each interface."""

import contextlib
import functools
import io
import itertools
import json
import os
import pathlib
import shutil
import subprocess
import sys
import time
import zipfile
from collections.abc import Callable, Iterator, Sequence

import applicants
from ageing import CODE, FILLER
from daily import INVOICE, PAGES, PATIENT, Command, Day, command
from world import ROOT, Desk

Job = tuple[str, Callable[[], object]]

DRIVERS = ROOT / "Tests/desk/DeskStories/drivers"
# A person with as many invoices as the day has claims.
REGULAR = applicants.person(8_999)
WORKBENCH = {
    "to-dos": "/",
    "a claim": "/claim/460000:L",
    "an invoice": f"/invoice/{INVOICE}",
    "claims": "/claim",
    "invoices": "/invoice",
    "a batch": "/fund/460000:B",
    "a month": "/month/202501",
    "accesses": "/readings",
    "reports": "/reports",
    "the network": "/network",
}
numbers = itertools.count(7_910_000_000)


def invoices(count: int, payer: str | None = None) -> bytes:
    """A ZIP archive of new invoices. Without a payer, each is of another person."""
    archive = io.BytesIO()
    with zipfile.ZipFile(archive, "w") as folder:
        for number in itertools.islice(numbers, count):
            file = applicants.invoice_file(payer or applicants.person(number % 8_000), number)
            folder.writestr(f"{number}.xml", file.replace(applicants.CODE.encode(), CODE.encode()))
    return archive.getvalue()


def commands(day: Day) -> Iterator[Command]:
    """Those that read a history, or the whole ledger."""
    archive = day.files / "regular.zip"
    archive.write_bytes(invoices(day.persons, REGULAR))
    yesterday = time.strftime("%Y-%m-%d", time.gmtime(time.time() - 86_400))
    incident = f"audit incident --member insurance --from {yesterday} --summary test --as governor"
    yield command(f"invoice import {archive} --owner insurance --as {FILLER}", " (many)")
    yield command(f"invoice list --person {REGULAR} --year 2025 --as insurance", " (many)")
    yield command(f"authorisation readings --person {REGULAR} --as insurance")
    yield command(f"audit export --person {REGULAR} --purpose case --out {day.files}/person.audit")
    yield command(f"{incident} --out {day.files}/incident.audit")
    yield command("claim list --agency bureau --insurance 310 --from 20251009 --until 20251009")
    yield command("packet list hainan-finance")
    yield command("packet trace hainan-finance:1")
    yield command("channel status hainan-finance")


def requests(day: Day, desk: Desk, issuer: Desk) -> Iterator[Job]:
    def events() -> None:
        with desk.open("/v1/events?from=0&kind=claim") as stream:
            data = (text for text in stream if text.startswith(b"data:"))
            assert len(list(itertools.islice(data, day.persons))) == day.persons

    def load(path: str) -> None:
        answer = desk.ask(f"/v1{path}", **day.chain.known_epoch())
        assert answer.status == 200, f"{path}: {answer.body}"

    for name, path in PAGES.items():
        yield name, functools.partial(load, path)
    yield "search invoices", functools.partial(load, f"/invoice?limit={min(day.persons, 1_000)}")
    yield "accesses", functools.partial(load, "/changes?operation=use&limit=100")
    yield "export claims", functools.partial(load, "/exports/claim")
    yield "catch up on events", events
    yield "open an invoice", lambda: desk.done(f"/v1/invoice/{INVOICE}/open", {"purpose": "test"})
    yield from counter(day, desk, issuer)
    archive = invoices(day.persons)
    yield "import invoices", lambda: issuer.done("/v1/invoice?owner=insurance", archive)


def counter(day: Day, desk: Desk, issuer: Desk) -> Iterator[Job]:
    """A clerk makes a claim of one invoice."""
    (row,) = issuer.done("/v1/invoice?owner=insurance", invoices(1, PATIENT))["records"]
    body = applicants.application("", PATIENT, [row["key"]], region="460100")
    del body["number"]

    def calculate() -> None:
        answer = desk.done("/v1/claim/460000:K/calculate", body)
        body["grantedFen"] = answer["calculation"]["grantedFen"]

    yield "calculate a claim", calculate
    yield "make a claim", lambda: desk.done("/v1/claim/460000:K/make", body)


class Client:
    """A program that answers each line of JSON with one. A text is the name of an error."""

    def __init__(self, process: "subprocess.Popen[str]") -> None:
        self.process = process

    def call(self, *line: object) -> None:
        assert self.process.stdin and self.process.stdout
        print(json.dumps(line), file=self.process.stdin, flush=True)
        answer = json.loads(self.process.stdout.readline())
        assert not isinstance(answer, str), f"{line[:2]}: {answer}"


@contextlib.contextmanager
def started(words: Sequence[str | pathlib.Path]) -> Iterator[Client]:
    pipe = subprocess.PIPE
    # Printing a search would repeat its proof for each hit, which costs more than the search.
    settings = os.environ | {"ONLY_ERRORS": "1"}
    with subprocess.Popen(words, stdin=pipe, stdout=pipe, env=settings, text=True) as process:
        yield Client(process)


def libraries(folder: pathlib.Path) -> dict[str, list[str | pathlib.Path]]:
    """The commands of the libraries' drivers. Java's is compiled into the folder."""
    path = f"{folder}:/usr/share/java/bcprov.jar:/usr/share/java/gson.jar"
    sources = [*ROOT.glob("clients/java/yilian/*.java"), DRIVERS / "Driver.java"]
    subprocess.run(["javac", "-encoding", "UTF-8", "-cp", path, "-d", folder, *sources], check=True)
    return {
        "Python": [sys.executable, "-B", DRIVERS / "driver.py"],
        "JavaScript": ["env", "NODE_PATH=/usr/share/nodejs", "node", DRIVERS / "driver.mjs"],
        "Java": ["java", "-Dfile.encoding=UTF-8", "-cp", path, "Driver"],
    }


def calls(day: Day, client: Client, desk: Desk, issuer: Desk) -> Iterator[Job]:
    job = functools.partial(functools.partial, client.call)
    client.call("connect", desk.url, desk.token, 300, None)
    yield "a claim", job("trail", "claim", "460000:L")
    yield "open an invoice", job("open", "invoice", INVOICE, {"purpose": "test"})
    yield "search invoices", job("search", "invoice", {"limit": min(day.persons, 1_000)}, None)
    yield "catch up on events", job("follow", {"from": 0, "kind": "claim"}, day.persons)
    client.call("connect", issuer.url, issuer.token, 300, None)
    archive = invoices(day.persons).hex()
    yield "import invoices", job("record", "invoice", archive, {"owner": "insurance"})


def browser(desk: Desk) -> list[str | pathlib.Path]:
    python = ROOT / ".build/workbench-venv/bin/python"
    if not python.exists() or not shutil.which("chromium-headless-shell"):
        sys.exit("there is no browser: run 'scripts/setup --tests' and 'scripts/setup-tools'")
    script = pathlib.Path(__file__).with_name("browser.py")
    return [python, "-B", script, desk.url, desk.home / "first-password"]
