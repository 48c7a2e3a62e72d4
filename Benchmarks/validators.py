"""A chain whose validators each run on a machine of wiring.py, with their clients beside them."""

import itertools
import json
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

from wiring import Failure, Machine, last_line, machines, output, spawn

SAMPLE_NUMBER = "5827368515"
FIXTURES = Path(__file__).resolve().parent.parent / "Tests/Fixtures/invoices"
SAMPLE = FIXTURES / f"0002-blue-46060225-{SAMPLE_NUMBER}.xml"
NUMBERS = itertools.count(3_000_000_000)
START_SECONDS = 60
# Bytes that all nodes together send in a second, below which no batch is under way.
QUIET = 30_000


def within(seconds: float, condition: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


class Node:
    def __init__(self, stack: ExitStack, home: Path, programs: Path, machine: Machine) -> None:
        self.stack = stack
        self.home = home
        self.name = home.name
        self.chain = home.parent
        self.programs = programs
        self.machine = machine
        self.settings = json.loads((home / "node.json").read_text())
        self.data = home / self.settings["data"]
        self.url = f"http://127.0.0.1:{self.settings['apiPort']}"

    def configure(self, addresses: dict[str, str]) -> None:
        self.settings["linkHost"] = addresses[self.name]
        for peer in self.settings["peers"]:
            peer["host"] = addresses[peer["name"]]
        (self.home / "node.json").write_text(json.dumps(self.settings))

    def start(self) -> None:
        command = self.machine.inside(self.programs / "yilian-node", "run", "--home", self.home)
        with (self.home / "node.log").open("a") as log:
            self.process = spawn(self.stack, command, stdout=log, stderr=log)

    def stop(self) -> None:
        self.process.terminate()
        if not within(START_SECONDS, lambda: self.process.poll() is not None):
            raise Failure(f"{self.name} does not stop")

    def status(self) -> dict[str, Any]:
        """Empty while the node does not answer. The node leaves out numbers that are zero."""
        if self.process.poll() is not None:
            reason = last_line((self.home / "node.log").read_text(errors="replace"))
            raise Failure(f"{self.name} ended with code {self.process.returncode}: {reason}")
        curl = ["curl", "--fail", "--silent", "--noproxy", "*", f"{self.url}/v1/status"]
        try:
            return json.loads(output("curl", self.machine.inside(*curl), 5))
        except Failure:
            return {}

    def number(self, field: str) -> int:
        return int(self.status().get(field, 0))

    def height(self) -> int:
        return self.number("executed_height")

    def is_ready(self, validators: int) -> bool:
        """A new chain refuses a client's first question until it has a block."""
        return self.number("reachable") == validators and self.height() > 0

    def voted_view(self, other: "Node") -> int:
        peers = self.status().get("peers", [])
        views = {peer.get("name"): peer.get("voted_view", 0) for peer in peers}
        return int(views.get(other.name, 0))

    def disk_bytes(self) -> int:
        # du complains of files that vanish under it, and counts the others.
        done = subprocess.run(["du", "-sB1", self.data], capture_output=True, text=True)
        return int(done.stdout.split()[0]) if done.stdout else 0

    def client(self, seconds: float, *arguments: object) -> str:
        command = self.machine.inside(self.programs / "yilian", *arguments)
        return output(f"yilian {arguments[0]}", command, seconds)

    def history_bytes(self, seconds: float) -> int:
        """The size of a new backup, which holds each block with its batches once."""
        with tempfile.TemporaryDirectory(dir=self.chain.parent) as folder:
            key = Path(folder, "backup.key")
            backup = Path(folder, "backup")
            passphrase = ["--passphrase-file", self.chain / "passphrase"]
            self.client(seconds, "key", "create", "backup", "--out", key, *passphrase)
            places = ["--home", self.home, "--to", backup, "--key", key]
            self.client(seconds, "node", "backup", "--new", *places)
            return sum(file.stat().st_size for file in backup.rglob("*") if file.is_file())

    def write_invoices(self, count: int) -> Path:
        folder = Path(tempfile.mkdtemp(dir=self.chain.parent))
        text = SAMPLE.read_text(encoding="utf-8")
        for number in itertools.islice(NUMBERS, count):
            invoice = text.replace(SAMPLE_NUMBER, str(number))
            (folder / f"{number}.xml").write_text(invoice, encoding="utf-8")
        return folder

    def import_folder(self, folder: Path, seconds: float) -> None:
        """Fails unless the client has proof that every invoice is recorded."""
        chain = ["--node", self.url, "--genesis", self.chain / "genesis.json"]
        key = ["--key", self.chain / "keys/finance.key"]
        passphrase = ["--passphrase-file", self.chain / "passphrase"]
        self.client(seconds, "invoice", "import", folder, *chain, *key, *passphrase)

    def record(self, count: int, seconds: float) -> None:
        self.import_folder(self.write_invoices(count), seconds)


def sent(nodes: list[Node]) -> int:
    return sum(node.machine.sent() for node in nodes)


def are_quiet(nodes: list[Node]) -> bool:
    before = sent(nodes)
    time.sleep(1)
    return sent(nodes) - before < QUIET


def settles(nodes: list[Node], seconds: float) -> bool:
    """Waits until all have executed what any has now, and nothing more is under way."""
    height = max(node.height() for node in nodes)
    return within(
        seconds, lambda: all(node.height() >= height for node in nodes) and are_quiet(nodes)
    )


def start_all(nodes: list[Node]) -> None:
    addresses = {node.name: node.machine.address for node in nodes}
    for node in nodes:
        node.configure(addresses)
        node.start()
    if not within(START_SECONDS, lambda: all(node.is_ready(len(nodes)) for node in nodes)):
        raise Failure("the nodes do not link and make their first block")
    nodes[0].record(1, START_SECONDS)
    if not settles(nodes, START_SECONDS):
        raise Failure("the nodes do not settle after the first record")


@contextmanager
def running(programs: list[Path], founder: Path) -> Iterator[list[Node]]:
    """One validator for each folder of programs. The founder's programs write the genesis."""
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="yilian-lines-")))
        places = stack.enter_context(machines(len(programs), folder))
        chain = folder / "chain"
        create = ["network", "create", "--dir", str(chain), "--nodes", str(len(programs))]
        output("yilian network", [str(founder / "yilian"), *create, "--desks", "none"])
        nodes = [
            Node(stack, chain / f"node-{number}", programs[number], machine)
            for number, machine in enumerate(places)
        ]
        start_all(nodes)
        yield nodes
