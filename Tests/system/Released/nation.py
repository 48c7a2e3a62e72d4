"""Starts a nation that a release stored, and calls its desks. Paths are those of the archive."""

import importlib
import subprocess
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from pathlib import Path

from answers import without_proofs
from harness import edit_json, fetch, must, output, program, read_json, web, yilian
from waiting import tries

PATIENCE = 180
CHAINS = ["hainan", "beijing", "finance", "national"]
BEIJING = "beijing/insurance"
HAINAN = "hainan/insurance"
FINANCE = "finance/finance"
NATIONAL = "national/insurance"

story = {}
launched = []
making = threading.RLock()


def age_in_days():
    return (time.time() - story["madeAt"]) / 86400


def application(case):
    return read_json(f"in/{case}.json")


def on(chain, line):
    return must(f"{line} --dir nation/{chain}")


def desk_command(line):
    return output(program("yilian-desk"), *line.split())


def until(what, look, is_reached=bool):
    """The first result of `look` that is as wanted. The part ends if none comes."""
    for _ in tries(PATIENCE):
        if is_reached(found := look()):
            return found
    raise RuntimeError(f"waited in vain until {what}: {str(found)[:400]}")


def each(work, things):
    with ThreadPoolExecutor(4) as pool:
        return list(pool.map(work, things))


def remembered(make):
    """As `cache`, but two threads never make the same value."""
    cached = cache(make)

    def get(*arguments):
        with making:
            return cached(*arguments)

    return get


def launch(name, command, home):
    with open(f"{home}/alone.log", "a") as log:
        words = [program(name), command, "--home", home]
        launched.append(subprocess.Popen(words, stdout=log, stderr=log, start_new_session=True))
    return launched[-1]


def start_nodes():
    """Without desks and routers, so that nothing moves."""
    nodes = {
        home: launch("yilian-node", "run", home) for home in sorted(Path("nation").glob("*/node-*"))
    }
    for home, node in nodes.items():

        def is_ready():
            if node.poll() is not None:
                raise RuntimeError(
                    f"{home} does not start: {(home / 'alone.log').read_text()[-400:]}"
                )
            try:
                return fetch(read_json(home / "node.json")["apiPort"], "/readyz")[0] == 200
            except OSError:
                return False

        until(f"{home} is ready", is_ready)


def name_routers():
    """The checklist's step without which batches wait: each desk learns of its chain's routers."""
    routers = [read_json(file) for file in sorted(Path("nation/routers").glob("*/router.json"))]
    for chain in CHAINS:
        own = [one for one in routers if one["name"].startswith(chain)]
        for file in Path("nation", chain).glob("desk-*/desk.json"):
            edit_json(file, routers=[f"http://127.0.0.1:{one['statusPort']}" for one in own])


def start_desks():
    """Without routers, so that packets stay where they are."""
    name_routers()
    launch("yilian-desk", "stand-in", "nation/providers/stand-in")
    each(lambda chain: on(chain, "network start"), CHAINS)


def stop():
    """Programs that only end with their namespace would be missing from the stage's CPU time."""
    for process in launched:
        process.kill()
        process.wait()
    yilian("network stop --dir nation")


def port_of(who):
    """`who` is CHAIN/NAME: the program of that member's desk, or a login in the folder `logins`."""
    chain, name = who.split("/")
    own = Path(f"nation/{chain}/desk-{name}/desk.json")
    return read_json(own if own.exists() else f"nation/{chain}/desk-insurance/desk.json")["port"]


def log_in(who, password=None):
    password = password or Path(f"logins/{who}.password").read_text().strip()
    return web(
        port_of(who), "/v1/sessions", body={"operator": who.split("/")[1], "password": password}
    )


@remembered
def token(who):
    if Path(f"logins/{who}.token").exists():
        return Path(f"logins/{who}.token").read_text().strip()
    status, session = log_in(who)
    if status != 200:
        raise RuntimeError(f"{who} cannot log in: {session}")
    return session["token"]


def call(who, path, body=None, headers=None):
    """A request, repeated as the manual says after 429, 502 and 503."""
    return until(
        f"{path} answers",
        lambda: web(port_of(who), path, token(who), body, headers),
        lambda a: a[0] not in (429, 502, 503),
    )


def done(who, path, body=None, headers=None):
    status, answer = call(who, path, body, headers)
    if status != 200:
        raise RuntimeError(f"{who} {path}: {without_proofs(answer)}")
    return answer


@remembered
def client(who):
    """The Python client of the release, which verifies the proofs."""
    sys.path.insert(0, str(Path("callers/python").resolve()))
    library = importlib.import_module("yilian")
    verifier = library.Verifier(Path(f"nation/{who.split('/')[0]}/genesis.json").read_bytes())
    return library.Desk(f"http://127.0.0.1:{port_of(who)}", token(who), verifier)


def page(path, secret="", body=None):
    port = read_json("nation/beijing/desk-insurance/desk.json")["patientPage"]["port"]
    status, answer = web(port, path, secret, body, {"Content-Type": "application/json"})
    if status != 200:
        raise RuntimeError(f"the patient's page, {path}: {answer}")
    return answer


@remembered
def patient():
    """The login of the applicant of the case `paid`."""
    body = application("paid")
    who = {
        "person": body["applicant"]["identityNumber"],
        "name": body["applicant"]["name"],
        "phone": body["verify"]["phone"],
    }
    return page(
        "/v1/login",
        body=who | {"challenge": page("/v1/codes", body=who)["challenge"], "code": "123456"},
    )
