"""The network in desks.tar.xz: one validator, one observer, and three desks."""

from pathlib import Path

from answers import secret
from harness import read_json, web

VALIDATOR = 20100
OBSERVER = 20110
# The members whose desks keep their projection in PostgreSQL, each in a database of that name.
DATABASES = ["finance", "insurance"]
INVOICE = "46060225:7766385917"
PATIENT = "460107202101105065"
FROM_OBSERVER = (
    f"--node http://127.0.0.1:{OBSERVER} --genesis province/genesis.json "
    "--key province/keys/finance.key --passphrase-file province/passphrase"
)


def port_of(member):
    return read_json(f"province/desk-{member}/desk.json")["port"]


def desk(member, path, body=None, headers=None):
    """The answer of a member's desk. The part ends if the desk refuses."""
    token = secret(f"desk-{member}/first-token")
    status, answer = web(port_of(member), path, token, body, headers)
    if status != 200:
        raise RuntimeError(f"the desk of {member} answers {path} with {status}: {answer}")
    return answer


def todos(member, rule):
    return [todo for todo in desk(member, "/v1/todos")["todos"] if todo["rule"] == rule]


def status_of(port):
    """A node's status; empty while it does not listen."""
    try:
        return web(port, "/v1/status")[1]
    except OSError:
        return {}


def height_of(port):
    return int(status_of(port).get("height", 0))


def archive_package(number, title):
    package = Path("in/archive-package.xml").read_text()
    return package.replace(">12<", f">{number}<").replace("住院结算凭证", title).encode()
