"""The network of the stories: one validator, three desks, and the sample records."""

import functools
import json
import os
import random
import subprocess
import time
from pathlib import Path
from urllib.request import ProxyHandler, Request, build_opener

import ports
from waiting import eventually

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


def start_with_samples(home, nodes):
    yilian("network", "create", "--nodes", str(nodes), "--suite", "sm",
           "--base-port", str(free_base()), home=home)
    file = desk_home("finance", home) / "desk.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"contacts": CONTACTS}))
    yilian("network", "start", home=home)
    yilian("invoice", "import", FIXTURES / "invoices", home=home)
    yilian("settlement", "import", FIXTURES / "settlements", home=home)
    yilian("archive", "import", FIXTURES / "files/archive-package.xml",
           "--place", "460000", "--about", PERSON, "--checked", home=home)
    # Lists come from the desk's projection, which follows the ledger.
    eventually(lambda: ask("insurance", "/v1/archive", home=home)["records"])


@functools.cache
def start():
    start_with_samples(HOME, nodes=1)


def ask(member, path, body=None, home=HOME):
    """As a program of the member."""
    token = (desk_home(member, home) / "first-token").read_text().strip()
    request = Request(address(member, home) + path, body and json.dumps(body).encode(),
                      {"Authorization": f"Bearer {token}"})
    return json.load(build_opener(ProxyHandler({})).open(request, timeout=60))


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


def desk_home(member, home=HOME):
    return CHAINS / "hainan/desk-insurance" if member == "province" else home / f"desk-{member}"


def address(member, home=HOME):
    port = json.loads((desk_home(member, home) / "desk.json").read_text())["port"]
    return f"http://127.0.0.1:{port}"


def password(member, home=HOME):
    return (desk_home(member, home) / "first-password").read_text().strip()
