"""The chains of network/nation.json, for the stories of flows (flow_*.py)."""

import functools
import json
import os
import pathlib
import signal
import subprocess
import tempfile

import ports
from waiting import eventually
from world import ROOT, Desk, run, vouch


def shipped():
    """With one validator for each chain, because these stories are not about consensus."""
    whole = json.loads((ROOT / "network/nation.json").read_text("utf-8"))
    for each in whole["chains"]:
        each["nodes"] = 1
    return whole


def manifest():
    """With a desk for each post, so that stories can end and restart them one by one."""
    whole = shipped()
    for each in whole["chains"]:
        each["desks"] += [
            one["id"] for one in each["participants"]["members"] if one.pop("desk", None)
        ]
    return whole


def chain(whole, name):
    return next(each for each in whole["chains"] if each["name"] == name)


def member(whole, chain_name, name):
    members = chain(whole, chain_name)["participants"]["members"]
    return next(each for each in members if each["id"] == name)


def base_port():
    """Free for nodes, routers, desks, patients and links, and apart from other stories."""
    return ports.draw((0, 500, 750, 1000), 24)


class Nation:
    """Runs while it is entered.

    `desks` has the members with a desk by chain; without it they are those of the manifest.
    """

    def __init__(self, whole=None, desks=None):
        self.manifest = whole or manifest()
        if desks is not None:
            for each in self.manifest["chains"]:
                each["desks"] = desks.get(each["name"], [])
        self.temporary = tempfile.TemporaryDirectory()
        self.files = pathlib.Path(self.temporary.name)
        self.folder = self.files / "net"

    def __enter__(self):
        file = self.files / "manifest.json"
        file.write_text(json.dumps(self.manifest))
        self.yilian("", "network", "create", "--manifest", file, "--base-port", base_port())
        try:
            self.start()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        self.yilian("", "network", "stop")
        self.temporary.cleanup()

    def yilian(self, chain_name, *arguments):
        return run("yilian", *arguments, "--dir", self.folder / chain_name)

    def approve(self, chain_name, publication):
        """A reviewer puts what a publisher has proposed in force."""
        yilian = functools.partial(self.yilian, chain_name)
        vouch(yilian, "publication", "approve", publication, "review-1")

    def withdraw(self, chain_name, publication):
        self.yilian(chain_name, "publication", "withdraw", publication, "--reason", "停用")
        self.approve(chain_name, publication)

    def start(self):
        """Starts whatever does not run."""
        return self.yilian("", "network", "start")

    def desk(self, chain_name, name):
        return Desk(self.folder / chain_name / f"desk-{name}")

    def homes(self):
        """The homes of all processes, as `kill` takes them."""
        return sorted(
            str(file.parent.relative_to(self.folder)) for file in self.folder.glob("*/*/*.pid")
        )

    def kill(self, home):
        """Ends a process at once, such as `beijing/node-0` or `routers/national-router`."""
        (file,) = (self.folder / home).glob("*.pid")
        os.kill(int(file.read_text()), signal.SIGKILL)
        eventually(lambda: subprocess.run(["flock", "-n", file.parent, "true"]).returncode == 0)
