"""The network of the stories: four nodes, three desks, and the sample records."""

import json
import os
import random
import socket
import subprocess
import time
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

PROGRAMS = Path(os.environ["WORKBENCH_PROGRAMS"])
FOLDER = Path(os.environ["WORKBENCH_FOLDER"])
HOME = FOLDER / "network"
FIXTURES = Path(__file__).resolve().parents[1] / "Fixtures"
PERSON = "460107202101105065"


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def yilian(*arguments):
    return run(PROGRAMS / "yilian", *arguments, "--dir", HOME)


def is_free(port):
    with socket.socket() as probe:
        try:
            probe.bind(("127.0.0.1", port))
        except OSError:
            return False
    return True


def start():
    # Desks listen 500 above the nodes, and links 1,000 above.
    offsets = [group + index for group in (0, 500, 1000) for index in range(4)]
    bases = random.sample(range(25000, 25490, 10), 49)
    base = next(base for base in bases if all(is_free(base + offset) for offset in offsets))
    yilian("network", "create", "--nodes", "4", "--suite", "sm", "--base-port", str(base))
    yilian("network", "start")
    yilian("invoice", "import", FIXTURES / "invoices")
    yilian("settlement", "import", FIXTURES / "settlements")
    yilian("archive", "import", FIXTURES / "files/archive-package.xml",
           "--place", "460000", "--about", PERSON, "--checked")
    # Lists come from the desk's projection, which follows the ledger.
    token = (HOME / "desk-insurance/first-token").read_text().strip()
    archives = Request(f"{address('insurance')}/v1/archive",
                       headers={"Authorization": f"Bearer {token}"})
    deadline = time.monotonic() + 120
    while not json.load(build_opener(ProxyHandler({})).open(archives, timeout=60))["records"]:
        assert time.monotonic() < deadline, "the desk does not follow the ledger"
        time.sleep(0.2)


def address(member):
    port = json.loads((HOME / f"desk-{member}/desk.json").read_text())["port"]
    return f"http://127.0.0.1:{port}"


def password(member):
    return (HOME / f"desk-{member}/first-password").read_text().strip()
