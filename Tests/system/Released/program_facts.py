"""Facts of the interface that the programs state: commands, contracts, desk routes, metrics."""

import json
import re
import tempfile
from pathlib import Path

from harness import fetch, must, output, web
from schema_facts import REQUIRES, openapi

PORT = 20400


def commands(file):
    described = json.loads(output(file, "--experimental-dump-help"))
    yield from command_facts(described["command"], "command")


def command_facts(command, parent):
    paths = [f"{parent} {name}" for name in [command["commandName"], *command.get("aliases", [])]]
    for path in paths:
        yield path
        if "defaultSubcommand" in command:
            yield f"{path} defaults to {command['defaultSubcommand']}"
        position = 0
        for argument in command.get("arguments", []):
            if argument["kind"] == "positional":
                position += 1
                names = [f"argument {position}"]
            else:
                names = [
                    f"{argument['kind']} {'--' if name['kind'] == 'long' else '-'}{name['name']}"
                    for name in argument["names"]
                ]
            for name in names:
                yield f"{path} {name}"
                yield from (
                    f"{path} {name} takes {value}" for value in argument.get("allValues", [])
                )
                if argument["isRepeating"]:
                    yield f"{path} {name} repeats"
                if "defaultValue" in argument:
                    yield f"{path} {name} defaults to {argument['defaultValue']}"
            if not argument["isOptional"]:
                yield f"{path}{REQUIRES}{names[0]}"
        for inner in command.get("subcommands", []):
            if inner["commandName"] != "help":
                yield from command_facts(inner, path)


def contracts():
    def facts(path, value):
        """Names of methods, assets and codes; not the words that explain them."""
        if isinstance(value, dict):
            name = value.get("name") or value.get("code") or value.get("namespace")
            path = f"{path} {name}" if isinstance(name, str) else path
            yield path
            for key, inner in value.items():
                if key in ("roles", "refusals", "namespaces", "packets"):
                    yield from (f"{path} {key} {one}" for one in inner if isinstance(one, str))
                    nested = [one for one in inner if not isinstance(one, str)]
                    yield from facts(f"{path} {key}", nested)
                elif isinstance(inner, (dict, list)):
                    yield from facts(f"{path} {key}", inner)
        elif isinstance(value, list):
            for inner in value:
                yield from facts(path, inner)

    yield from facts("contract", must("contract show --json"))


def running():
    """What two chains with their routers and a desk say of themselves."""

    def chain(name, desks):
        members = [("issuer", "issuer"), ("router", "router"), ("governor", "governor")]
        return {
            "name": name,
            "suite": "intl",
            "nodes": 1,
            "desks": desks,
            "participants": {
                "organisations": [{"id": "bureau", "name": "bureau", "region": ""}],
                "registers": [],
                "members": [
                    {
                        "id": member,
                        "organisation": "bureau",
                        "roles": [role],
                        "region": "",
                        "indexKey": True,
                    }
                    for member, role in members
                ],
            },
        }

    manifest = {
        "chains": [chain("a", ["issuer"]), chain("b", [])],
        "routers": [{"name": f"{name}-router", "chain": name, "member": "router"} for name in "ab"],
        "channels": [
            {
                "id": "a-b",
                "chains": ["a", "b"],
                "messageTypes": ["notice"],
                "window": 16,
                "maxTimeoutHours": 1,
            }
        ],
    }
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "manifest.json").write_text(json.dumps(manifest))
        net = Path(folder, "net")
        must(f"network create --manifest {folder}/manifest.json --dir {net} --base-port {PORT}")
        must(f"network start --dir {net}")
        token = (net / "a/desk-issuer/first-token").read_text().strip()
        yield from openapi("desk", web(PORT + 500, "/v1/openapi.json", token)[1])
        for program, *request in [
            ("node", PORT, "/metrics"),
            ("router", PORT + 2, "/metrics"),
            ("desk", PORT + 500, "/v1/metrics", token),
        ]:
            page = fetch(*request)[1].decode()
            for name, sort in re.findall(r"^# TYPE (\w+) (\w+)", page, re.MULTILINE):
                yield f"metric of a {program} {name} {sort}"
        must(f"network stop --dir {net}")
