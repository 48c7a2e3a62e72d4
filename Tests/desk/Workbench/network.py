"""The network of the stories: four nodes, three desks, and the sample records."""

import functools
import json
import os
import random
import subprocess
import time
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

import ports

PROGRAMS = Path(os.environ["WORKBENCH_PROGRAMS"])
FOLDER = Path(os.environ["WORKBENCH_FOLDER"])
HOME = FOLDER / "network"
CHAINS = FOLDER / "chains"
CHANNEL = "hainan-government"
FIXTURES = Path(__file__).resolve().parents[2] / "Fixtures"
PERSON = "460107202101105065"
CONTACTS = {"audit-office": "值班室 0898-5550123"}


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def yilian(*arguments, home=HOME):
    return run(PROGRAMS / "yilian", *arguments, "--dir", home)


def free_base():
    # Desks listen 500 above the nodes, and links 1,000 above.
    return ports.draw((0, 500, 1000), 8)


@functools.cache
def start():
    base = free_base()
    nodes = os.environ.get("WORKBENCH_NODES", "4")
    yilian("network", "create", "--nodes", nodes, "--suite", "sm", "--base-port", str(base))
    file = desk_home("finance") / "desk.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"contacts": CONTACTS}))
    yilian("network", "start")
    yilian("invoice", "import", FIXTURES / "invoices")
    yilian("settlement", "import", FIXTURES / "settlements")
    yilian("archive", "import", FIXTURES / "files/archive-package.xml",
           "--place", "460000", "--about", PERSON, "--checked")
    # Lists come from the desk's projection, which follows the ledger.
    eventually(lambda: ask("insurance", "/v1/archive")["records"])


def ask(member, path, body=None):
    """As a program of the member."""
    token = (desk_home(member) / "first-token").read_text().strip()
    request = Request(address(member) + path, body and json.dumps(body).encode(),
                      {"Authorization": f"Bearer {token}"})
    return json.load(build_opener(ProxyHandler({})).open(request, timeout=60))


def eventually(condition):
    deadline = time.monotonic() + 120
    while not condition():
        assert time.monotonic() < deadline, "it never came true"
        time.sleep(0.2)


def consent(invoice):
    """The name of the person's consent that the insurer reads an invoice."""
    number, person = random.randbytes(16).hex(), {"person": PERSON}
    facts = {"kinds": ["invoice"], "fromDate": 20250101, "purpose": "意外险理赔", "uses": 1,
             "expiresMs": int(time.time() + 3600) * 1000}
    ask("insurer", f"/v1/authorisation/{number}/request", {"facts": facts})
    account = ask("insurance", "/v1/persons", person)["account"]
    check = {"purpose": number, "means": "FACE", "outcome": "VERIFIED", "provider": "公安"}
    ask("insurance", f"/v1/account/{account}/checkIdentity", {"check": check})
    ask("insurance", f"/v1/authorisation/{number}/accept",
        person | {"records": [f"invoice/{invoice}"]})
    return number


def start_chains():
    """Two more chains of one node each. The desk `province` belongs to the first."""
    manifest = json.loads((FIXTURES / "../../network/two-provinces.json").read_text())
    del manifest["chains"][1], manifest["routers"][1], manifest["channels"][0]
    del manifest["routers"][0]["shares"][0]
    manifest["chains"][1]["participants"]["members"][0]["roles"].append("sender")
    manifest["routers"][1]["shares"] = [{"channel": CHANNEL, "member": "archives"}]
    manifest["channels"][0]["messageTypes"].append("notice")
    (FOLDER / "chains.json").write_text(json.dumps(manifest))
    base, chain = free_base(), CHAINS / "hainan"
    yilian("network", "create", "--manifest", FOLDER / "chains.json", "--base-port", str(base),
           home=CHAINS)
    home, node = desk_home("province"), json.loads((chain / "node-0/node.json").read_text())
    run(PROGRAMS / "yilian-desk", "create", "--home", home, "--port", str(base + 500),
        "--node", f"http://127.0.0.1:{node['apiPort']}", "--genesis", chain / "genesis.json",
        "--key", chain / "keys/insurance.key", "--passphrase-file", chain / "passphrase")
    (home / "first-password").write_text(
        run(PROGRAMS / "yilian-desk", "operator", "add", "admin", "--home", home,
            "--roles", "clerk"))
    settings = json.loads((home / "desk.json").read_text())
    settings["rules"].update(adopt=["archive"], feedback={"channel": CHANNEL, "member": "archives"})
    (home / "desk.json").write_text(json.dumps(settings))
    yilian("network", "start", home=CHAINS)


def send_notice(chain, sender, recipient, purpose):
    yilian("packet", "send", CHANNEL, "--as", sender, "--to", recipient, "--purpose", purpose,
           "--file", FOLDER / "chains.json", "--business-key", purpose, home=CHAINS / chain)


def desk_home(member):
    return CHAINS / "hainan/desk-insurance" if member == "province" else HOME / f"desk-{member}"


def address(member):
    port = json.loads((desk_home(member) / "desk.json").read_text())["port"]
    return f"http://127.0.0.1:{port}"


def password(member):
    return (desk_home(member) / "first-password").read_text().strip()
