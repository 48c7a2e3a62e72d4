"""A network with desks, as a member's programmer meets it: by HTTP and the programs' commands."""
import base64
import collections
import contextlib
import json
import os
import pathlib
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import urllib.error
import urllib.request

import examples
import ports
from waiting import eventually
from yilian import Verifier

ROOT = pathlib.Path(__file__).resolve().parents[3]
FIXTURES = ROOT / "Tests/Fixtures"
PROGRAMS = pathlib.Path(os.environ["YILIAN_PROGRAMS"]).resolve()
Answer = collections.namedtuple("Answer", "status body headers")
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def run(program, *arguments):
    command = [PROGRAMS / program, *map(str, arguments)]
    done = subprocess.run(command, capture_output=True, text=True, timeout=180)
    assert done.returncode == 0, f"{command}: {done.stderr}"
    return done.stdout.strip()


def by(member):
    """The options of a step by the member's one person, whose staff number is the member's name."""
    return "--as", member, "--operator", f"staff:{member}"


def vouch(yilian, kind, step, name, member):
    """A second person looks at a record, and takes a step with the version that they saw."""
    shown = json.loads(yilian(kind, "show", name, "--facts", "--json", "--as", member))
    return yilian(kind, step, name, "--based-on", shown["version"], *by(member))


def base_port():
    return ports.draw((0, 500, 1000), 16)


@contextlib.contextmanager
def postgresql():
    """A server of its own on a socket; gives the connection string."""
    # It refuses to run as root.
    user = {"user": "nobody"} if os.geteuid() == 0 else {}
    programs = max(pathlib.Path("/usr/lib/postgresql").iterdir()) / "bin"
    with tempfile.TemporaryDirectory() as folder:
        def control(program, *arguments):
            subprocess.run([programs / program, "-D", folder, *arguments], check=True, cwd="/",
                           stdout=subprocess.DEVNULL, **user)
        if user:
            shutil.chown(folder, **user)
        control("initdb", "--no-sync", "--no-locale", "-E", "UTF8", "-A", "trust", "-U", "test")
        control("pg_ctl", "start", "-l", f"{folder}/log", "-o", f"-F -h '' -k {folder}")
        try:
            yield f"host={folder} user=test dbname=postgres"
        finally:
            control("pg_ctl", "stop", "-m", "fast")


class Desk:
    def __init__(self, home, token=None):
        self.home = home
        self.token = (home / "first-token").read_text().strip() if token is None else token
        self.url = f"http://127.0.0.1:{json.loads((home / 'desk.json').read_text())['port']}"

    def open(self, path, body=None, method=None, **headers):
        headers = {name.replace("_", "-"): value for name, value in headers.items()}
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        request = urllib.request.Request(
            self.url + path, data, {"authorization": f"Bearer {self.token}", **headers}, method=method)
        try:
            return HTTP.open(request, timeout=120)
        except urllib.error.HTTPError as refusal:
            return refusal

    def ask(self, path, body=None, **headers):
        with self.open(path, body, **headers) as response:
            is_json = "json" in response.headers["content-type"]
            answer = Answer(response.status, json.load(response) if is_json else response.read(), response.headers)
        examples.note(headers.get("method", "GET" if body is None else "POST"), path, body, answer)
        return answer

    def done(self, path, body=None, **headers):
        answer = self.ask(path, body, **headers)
        assert answer.status == 200, f"{path}: {answer.body}"
        return answer.body

    def refusal(self, path, body=None, **headers):
        answer = self.ask(path, body, **headers)
        return answer.status, answer.body.get("code")

    def program(self, name, roles, *options):
        """The same desk for a new operator."""
        other = Desk(self.home, run(
            "yilian-desk", "operator", "add", name, "--home", self.home, "--program", "--roles", roles, *options))
        eventually(lambda: other.ask("/v1/network").status == 200)
        return other

    def colleague(self, name, roles):
        """The same for an operator whose name is a staff number, as second persons need one."""
        return self.program(name, roles, "--staff", name)

    def seen(self, record):
        """The field that names the present version of a record, such as `/v1/claim/460000:C1`."""
        return {"version": self.done(record)["value"]["head"]["version"]}

    def vouch(self, record, step, **fields):
        return self.done(f"{record}/{step}", self.seen(record) | fields)

    def vouch_for_month(self, month, step, **fields):
        """Reviews or approves the claims that wait for it, for the sum that the month shows."""
        status = {"review": "ASSESSED", "approve": "REVIEWED"}[step]
        waiting = [row for row in self.done(month)["rows"] if row.get("status") == status]
        total = sum(row["grantedFen"] for row in waiting)
        return self.done(f"{month}/{step}", {"totalFen": total} | fields)

    def admin(self):
        """The same desk for the person whom `yilian network create` made."""
        login = {"operator": "admin", "password": (self.home / "first-password").read_text().strip()}
        return Desk(self.home, self.done("/v1/sessions", login)["token"])

    def configure(self, change):
        file = self.home / "desk.json"
        settings = json.loads(file.read_text())
        change(settings)
        file.write_text(json.dumps(settings))

    def state(self, statement):
        """Runs SQL on the desk's own state."""
        with contextlib.closing(sqlite3.connect(self.home / "desk.db", 30)) as database, database:
            return database.execute(statement).fetchall()

    def kill(self):
        pid = int((self.home / "desk.pid").read_text())
        os.kill(pid, signal.SIGKILL)
        eventually(lambda: subprocess.run(["flock", "-n", self.home, "true"]).returncode == 0)


class World:
    def __init__(self, *options):
        self.temporary = tempfile.TemporaryDirectory()
        self.folder = pathlib.Path(self.temporary.name, "net")
        self.yilian("network", "create", "--nodes", 1, "--base-port", base_port(), *options)
        self.verifier = Verifier((self.folder / "genesis.json").read_bytes())

    def yilian(self, *arguments):
        return run("yilian", *arguments, "--dir", self.folder)

    def vouch(self, kind, step, name, member):
        return vouch(self.yilian, kind, step, name, member)

    def review_batch(self, name):
        for number, step in enumerate(["review", "recheck", "approve"], 1):
            self.vouch("fund", step, name, f"review-{number}")

    def start(self):
        return self.yilian("network", "start")

    def desk(self, member):
        return Desk(self.folder / f"desk-{member}")

    def proven(self, proof):
        return self.verifier.verify(base64.b64decode(proof))

    def signal_node(self, number):
        os.kill(int((self.folder / "node-0/node.pid").read_text()), number)

    def end(self):
        self.yilian("network", "stop")
        self.temporary.cleanup()
