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
HOME = FOLDER / "network/province"
CHAINS = FOLDER / "chains"
CHANNEL = "hainan-government"
FIXTURES = Path(__file__).resolve().parents[2] / "Fixtures"
PERSON = "460107202101105065"
SMS_CODE = "123456"
CONTACTS = {"audit-office": "值班室 0898-5550123"}


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, f"{command}\n{done.stdout}{done.stderr}"
    return done.stdout.strip()


def yilian(*arguments, home=HOME):
    return run(PROGRAMS / "yilian", *arguments, "--dir", home)


def by(member):
    """The options of a step by the member's one person, whose staff number is the member's name."""
    return "--as", member, "--operator", f"staff:{member}"


def vouch(kind, step, name, member, home=HOME):
    """A second person looks at a record, and takes a step with the version that they saw."""
    shown = json.loads(yilian(kind, "show", name, "--facts", "--json", "--as", member, home=home))
    return yilian(kind, step, name, "--based-on", str(shown["version"]), *by(member), home=home)


def review_batch(name, home):
    for number, step in enumerate(("review", "recheck", "approve"), 1):
        vouch("fund", step, name, f"review-{number}", home)


def enrol(person, home, insurance="310"):
    """A registrar enters the enrolment in Haikou, and a reviewer confirms it."""
    file = FOLDER / "enrolment.csv"
    file.write_text(f"身份证号,统筹区,险种,开始日期\n{person},460100,{insurance},2024-01-01\n")
    yilian("account", "import", file, *by("insurance"), home=home)
    yilian("account", "confirm", file, *by("review-1"), home=home)


def free_base():
    # Desks listen 500 above the nodes, patients' pages 750 above, and links 1,000 above.
    return ports.draw((0, 500, 750, 1000), 8)


def create_with_provider(folder, base, participants):
    """One chain in `folder`/province, with three desks and the stand-in provider."""
    chain = {"name": "province", "suite": "sm", "nodes": 1}
    chain["desks"] = ["finance", "insurance", "insurer"]
    chain["participants"] = participants | {"trial": True}
    manifest = {"standInProvider": "stand-in", "chains": [chain], "routers": [], "channels": []}
    file = folder.with_suffix(".json")
    file.write_text(json.dumps(manifest))
    yilian("network", "create", "--manifest", file, "--base-port", str(base), home=folder)


def province():
    return json.loads((FIXTURES / "../../genesis/province.json").read_text("utf-8"))


def start_validators(home):
    yilian("network", "create", "--nodes", "4", "--suite", "sm",
           "--base-port", str(free_base()), home=home)
    file = desk_home("finance", home) / "desk.json"
    file.write_text(json.dumps(json.loads(file.read_text()) | {"contacts": CONTACTS}))
    yilian("network", "start", home=home)
    record_samples(home)


def record_samples(home):
    yilian("invoice", "import", FIXTURES / "invoices", home=home)
    yilian("settlement", "import", FIXTURES / "settlements", home=home)
    yilian("archive", "import", FIXTURES / "files/archive-package.xml",
           "--place", "460000", "--about", PERSON, "--checked", home=home)
    # Lists come from the desk's projection, which follows the ledger.
    eventually(lambda: ask("insurance", "/v1/archive", home=home)["records"])


@functools.cache
def start():
    participants = province()
    # Flows would add their own steps to the histories that the stories read.
    for member in participants["members"]:
        member.pop("flows", None)
    create_with_provider(HOME.parent, free_base(), participants)
    yilian("network", "start", home=HOME.parent)
    record_samples(HOME)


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
    who = person | {"name": "周伟", "phone": "13800000000"}
    sent = ask("insurance", "/v1/identity/codes", who)
    sms = {"means": "sms", "challenge": sent["challenge"], "code": SMS_CODE}
    ask("insurance", "/v1/identity/checks", who | sms | {"authorisation": number})
    ask("insurance", f"/v1/authorisation/{number}/accept",
        person | {"records": [f"invoice/{invoice}"]})
    return number


def start_chains():
    """Two more chains of one node each. The desk `province` belongs to the first."""
    manifest = json.loads((FIXTURES / "../../genesis/two-provinces.json").read_text())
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
    router = json.loads((router_home("hainan") / "router.json").read_text())
    settings["routers"] = [f"http://127.0.0.1:{router['statusPort']}"]
    settings["rules"].update(adopt=["archive"], feedback={"channel": CHANNEL, "member": "archives"})
    (home / "desk.json").write_text(json.dumps(settings))
    yilian("network", "start", home=CHAINS)


def router_home(chain):
    return CHAINS / f"routers/{chain}-router"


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
