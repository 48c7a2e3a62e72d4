"""Runs the programs under test, calls their HTTP APIs, and counts checks."""

import hashlib
import json
import os
import shlex
import subprocess
import urllib.error
import urllib.request
from pathlib import Path

import waiting

ROOT = Path(__file__).resolve().parents[3]
RELEASES = ROOT / "Tests/Fixtures/releases"
RELEASE = RELEASES / "c3bef3d"
NATION_RELEASE = RELEASES / "36038563"
NATION_3_RELEASE = RELEASES / "7b7eea7b"
NATION_4_RELEASE = RELEASES / "4491669e"
LAST_RELEASE = NATION_4_RELEASE
PROGRAMS = ["yilian", "yilian-node", "yilian-router", "yilian-desk"]
PATIENCE = 60
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))

passed = []
failed = []


def use_programs(folder):
    os.environ["YILIAN_PROGRAMS"] = str(Path(folder).resolve())
    os.environ["YILIAN_LANG"] = "en"


def program(name):
    return Path(os.environ["YILIAN_PROGRAMS"], name)


def run(*words, timeout=3 * PATIENCE, **options):
    return subprocess.run(
        list(map(str, words)),
        capture_output=True,
        text=True,
        timeout=timeout,
        check=False,
        **options,
    )


def output(*words, **options):
    """What a command prints. The part ends if the command fails."""
    done = run(*words, **options)
    if done.returncode:
        said = done.stderr.strip() or done.stdout.strip()
        raise RuntimeError(f"{shlex.join(done.args)}: exit code {done.returncode}: {said[-500:]}")
    return done.stdout


def yilian(line):
    return run(program("yilian"), *shlex.split(line))


def must(line):
    """Runs `yilian` as a check without which the part cannot go on."""
    printed = output(program("yilian"), *shlex.split(line))
    passed.append(line)
    return json.loads(printed) if "--json" in line else printed


def start(network):
    must(f"network start --dir {network}")
    must(f"network status --dir {network} --why")


def expect(what, holds, found=""):
    (passed if holds else failed).append(what)
    if not holds:
        print(f"✘ {what}: {str(found)[:800]}", flush=True)


def eventually(condition, seconds=PATIENCE):
    """The first true value of the condition, or its last one."""
    return waiting.outcome(condition, seconds)


def fetch(port, path, token="", body=None, headers=None):
    """The status and the bytes of an answer. With a body, the request is a POST."""
    headers = (headers or {}) | ({"Authorization": f"Bearer {token}"} if token else {})
    body = json.dumps(body).encode() if isinstance(body, dict) else body
    request = urllib.request.Request(f"http://127.0.0.1:{port}{path}", body, headers)
    try:
        answer = HTTP.open(request, timeout=PATIENCE)
    except urllib.error.HTTPError as error:
        answer = error
    with answer:
        return answer.status, answer.read()


def web(port, path, token="", body=None, headers=None):
    """As `fetch`, for an answer in JSON."""
    status, answer = fetch(port, path, token, body, headers)
    return status, json.loads(answer)


def read_json(file):
    return json.loads(Path(file).read_text())


def edit_json(file, **fields):
    Path(file).write_text(json.dumps(read_json(file) | fields, indent=2))


def digest(file):
    return hashlib.sha256(Path(file).read_bytes()).hexdigest()
