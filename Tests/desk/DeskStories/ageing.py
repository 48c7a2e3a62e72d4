"""Gives the chains of a nation a past: decisions, other keys, and records that concern nobody."""

import base64
import json
import urllib.request

import nation as nations
from waiting import eventually
from world import HTTP, run

FILLER = "filler"
# The code of invoices that Hainan's chain records itself.
CODE = "47060125"
BATCH = 1_024
RECORDS_AT_ONCE = 128 * BATCH


def manifest():
    """The shipped nation with a further member on each chain, whom the decisions are about."""
    whole = nations.manifest()
    for chain in whole["chains"]:
        participants = chain["participants"]
        organisation = participants["organisations"][-1]["id"]
        is_filled = chain["name"] == "hainan"
        participants["members"].append(
            {"id": FILLER, "organisation": organisation, "roles": ["issuer"] if is_filled else []}
            | {"region": "", "indexKey": is_filled}
        )
        if is_filled:
            participants["registers"] += [
                {"prefix": prefix, "organisation": organisation} for prefix in ("BENCH", CODE)
            ]
    return whole


class Chain:
    def __init__(self, nation, name):
        self.nation, self.name = nation, name
        self.members = nations.chain(nation.manifest, name)["participants"]["members"]
        self.home = nation.folder / name / "node-0"
        self.url = (
            f"http://127.0.0.1:{json.loads((self.home / 'node.json').read_text())['apiPort']}"
        )

    def yilian(self, *arguments):
        return self.nation.yilian(self.name, *arguments)

    def ask(self, path):
        with HTTP.open(self.url + path, timeout=60) as answer:
            return json.load(answer)

    @property
    def epoch(self):
        return int(self.ask("/v1/status").get("epoch", 0))

    def links(self, form="application/json"):
        request = urllib.request.Request(f"{self.url}/v1/epochs", headers={"accept": form})
        with HTTP.open(request, timeout=60) as answer:
            return answer.read()

    def known_epoch(self):
        """The header of a caller who has proven all links."""
        newest = json.loads(self.links()).get("links", [])[-1:]
        blocks = (link["last"]["finalization"]["block"] for link in newest)
        return {"yilian-known-epoch": base64.b64decode(block).hex() for block in blocks}

    def decide(self, *change, options=()):
        epoch = self.epoch
        governors = [one["id"] for one in self.members if "governor" in one["roles"]]
        self.yilian("governance", "propose", f"p{epoch}", *change, *options, "--as", governors[0])
        for governor in governors:
            self.yilian("governance", "vote", f"p{epoch}", "yes", *options, "--as", governor)
        eventually(lambda: self.epoch > epoch)

    def replace_validator_key(self):
        key = self.nation.files / f"{self.name}-{self.epoch}.key"
        secret = ["--passphrase-file", self.home / "node.passphrase"]
        suite = self.ask("/v1/status")["suite"]
        run("yilian", "key", "create", "node-0", "--suite", suite, "--out", key, *secret)
        self.decide("--replace-validator-key", "node-0", key, options=["--force"])
        self.nation.kill(f"{self.name}/node-0")
        run("yilian", "node", "key", "--home", self.home, "--key", key, *secret, "--never-voted")
        self.nation.start()

    def replace_keys(self, times):
        """Gives the number of decisions that it took."""
        start = self.epoch
        for _ in range(times):
            self.replace_validator_key()
            if any(member.get("indexKey") for member in self.members):
                self.decide("--replace-index-key")
        return self.epoch - start

    def age(self, decisions):
        """Takes at least so many decisions."""
        end = self.epoch + decisions
        while self.epoch < end:
            self.decide("--suspend-member", FILLER)
            self.decide("--reinstate-member", FILLER)

    def fill(self, records):
        """Records at least so many invoices, each of another person."""
        for done in range(0, records, RECORDS_AT_ONCE):
            count = min(RECORDS_AT_ONCE, records - done) + BATCH - 1
            load = ["--singles", 1, "--clients", 1, "--payload", 64, "--batched", count]
            self.yilian("bench", *load, "--as", FILLER)
