"""The hub's operator has the hub's own keys, and of a province only its node and its genesis file."""

import datetime
import json
import shutil
import unittest
import urllib.error

import treatments
from flow_hub import attempt
from nation import Nation, chain, shipped
from waiting import eventually
from world import HTTP, base_port, run

CHANNEL = "beijing-national"
CHAINS = ("hainan", "national", "beijing")


def manifest():
    whole = shipped()
    whole["chains"] = [chain(whole, name) for name in CHAINS]
    whole["channels"] = [one for one in whole["channels"] if "finance" not in one["chains"]]
    whole["routers"] = [one for one in whole["routers"] if one["chain"] in CHAINS]
    for router in whole["routers"]:
        router["shares"] = [one for one in router["shares"] if "finance" not in one["channel"]]
    for each in whole["chains"]:
        for member in each["participants"]["members"]:
            for field in ("desk", "flows", "partners", "title"):
                member.pop(field, None)
    return whole


class Neighbours(unittest.TestCase):
    def setUp(self):
        self.nation = self.enterContext(Nation(manifest(), desks={}))
        self.settlements = 0
        # The folders are apart: none lies beside another, or beside the manifest.
        for name in CHAINS:
            shutil.copytree(
                self.nation.folder / name, self.folder(name), ignore=shutil.ignore_patterns("data")
            )

    def folder(self, name):
        return self.nation.files / f"at-{name}" / name

    def on(self, name, *arguments):
        return run("yilian", *arguments, "--dir", self.folder(name))

    def other(self, name):
        port = json.loads((self.folder(name) / "node-0/node.json").read_text())["apiPort"]
        return "--other", f"http://127.0.0.1:{port}", self.genesis(name)

    def genesis(self, name):
        return self.folder(name) / "genesis.json"

    def router(self, name, *arguments):
        home = self.nation.folder / f"routers/{name}-router"
        return run("yilian", "router", *arguments, "--home", home)

    def waiting(self, name):
        return [
            (one["kind"], one["count"])
            for one in json.loads(self.router(name, "waiting", "--json"))
        ]

    def is_ready(self, name):
        file = self.nation.folder / f"routers/{name}-router/router.json"
        url = f"http://127.0.0.1:{json.loads(file.read_text())['statusPort']}/readyz"
        try:
            return HTTP.open(url).status == 200
        except urllib.error.HTTPError:
            return False

    def treat(self, count):
        """Beijing's insured in Hainan. Gives the last settlement's name."""
        for self.settlements in range(self.settlements + 1, self.settlements + count + 1):
            file = self.nation.files / f"S{self.settlements}.json"
            file.write_bytes(treatments.settlement(file.stem, enrolment="110100"))
            self.on("hainan", "settlement", "import", file, "--as", "insurance")
        return f"460100:S{self.settlements}"

    def arrives(self, settlement):
        shown = ("settlement", "show", settlement, "--dir", self.folder("beijing"))
        eventually(lambda: attempt(*shown).returncode == 0, lambda: attempt(*shown).stderr)

    def differences(self):
        """Of both days, if the test runs over midnight."""
        now = datetime.datetime.now(datetime.timezone(datetime.timedelta(hours=8)))
        found = []
        for day in (now - datetime.timedelta(days=1), now):
            options = ("--day", day.date(), "--json", "--dir", self.folder("national"))
            done = attempt("channel", "compare", CHANNEL, *options, *self.other("beijing"))
            compared = json.loads(done.stdout)
            own = compared["sent"]["differences"]
            self.assertEqual(
                done.returncode, 1 if own or compared["notReceivedYet"] else 0, done.stderr
            )
            found += own
        return found

    def test_every_command_that_names_another_chain_works_without_its_keys(self):
        self.arrives(self.treat(1))
        bundle = self.nation.files / "packet.proof"
        for name, other, way in (
            ("national", "beijing", ()),
            ("beijing", "national", ("--received",)),
        ):
            trace = (
                "packet",
                "trace",
                f"{CHANNEL}:1",
                *way,
                "--bundle",
                bundle,
                *self.other(other),
            )
            step = "received" if way else "acknowledged"
            eventually(lambda: step in self.on(name, *trace))  # noqa: B023
            ends = ("--source", self.genesis("national"), "--destination", self.genesis("beijing"))
            self.assertIn(
                f"only members of {other}", run("yilian", "packet", "verify", bundle, *ends)
            )
        hub, province = self.other("national"), self.other("beijing")
        self.assertIn("received", self.on("national", "channel", "status", CHANNEL, *province))
        self.assertIn(
            "already in force", self.on("national", "channel", "open", CHANNEL, *province)
        )
        self.assertIn("protocol version", self.on("national", "chain", "upgrade", *province))
        follow = ("register", "follow", self.genesis("beijing"), *province)
        self.assertIn(
            "already in force", self.on("hainan", *follow, "--through", "hainan-national")
        )
        link = ("chain", "link", "--chain", self.genesis("beijing"), "--chain-node", province[1])
        self.assertIn("already trusted", self.on("national", *link))
        statement, own = self.nation.files / "statement.json", ("--as", "insurance")
        names = ("insurance", "--channel", CHANNEL, "--scope", "invoice.lock", "--out", statement)
        self.on("beijing", "identity", "statement", *names, *own, *hub)
        self.assertIn(
            "recognised", self.on("national", "identity", "recognise", statement, *own, *province)
        )

    def test_records_behind_a_closed_channel_are_listed_and_their_sender_is_told(self):
        self.on("national", "channel", "close", CHANNEL)
        last = self.treat(3)
        eventually(lambda: self.waiting("national") == [("closed", 1)] * 3)
        eventually(lambda: self.waiting("hainan") == [("heldThere", 3)])
        eventually(lambda: self.waiting("beijing") == [("closedThere", 0)])
        self.assertIn(f"channel open {CHANNEL}", self.router("national", "waiting"))
        self.assertIn(f"{CHANNEL}: closed by decision", self.router("national", "status", "--why"))
        self.assertTrue(self.is_ready("national"))
        self.on("national", "channel", "open", CHANNEL)
        self.arrives(last)
        eventually(lambda: not any(self.waiting(name) for name in CHAINS))

    def test_records_that_a_chain_refuses_are_listed_and_named_in_the_days_comparison(self):
        status = ("channel", "status", CHANNEL)
        types = json.loads(self.on("beijing", *status, "--json"))["terms"]["messageTypes"]
        fewer = [name for name in types if name != "settlement.share"]
        self.on("beijing", "channel", "open", CHANNEL, "--types", *fewer)
        last = self.treat(2)
        eventually(lambda: self.waiting("national") == [("failed", 1)] * 2)
        eventually(lambda: self.waiting("hainan") == [("heldThere", 2)])
        eventually(lambda: "has refused" in self.on("national", *status))
        named = {one["businessKey"].split(":")[1] for one in self.differences()}
        self.assertEqual(named, {"S1", "S2"})
        # Only the later version will arrive.
        self.on(
            "hainan", "settlement", "revoke", "460100:S1", "--reason", "冲正", "--as", "insurance"
        )
        self.assertIn("does not take this type", self.router("national", "waiting"))
        self.on("beijing", "channel", "open", CHANNEL, "--types", *types)
        self.router("national", "retry")
        self.arrives(last)
        eventually(lambda: not self.waiting("national") and self.is_ready("national"))
        eventually(lambda: not self.differences(), self.differences)

    def test_a_packet_that_is_under_way_on_a_closed_channel_is_listed(self):
        self.nation.kill("routers/beijing-router")
        notice = ("--file", self.genesis("national"), "--business-key", "N-1", "--as", "insurance")
        self.on("national", "packet", "send", CHANNEL, "--to", "insurance", *notice)
        self.on("national", "channel", "close", CHANNEL)
        eventually(lambda: self.waiting("national") == [("unsettled", 1)])

    def test_a_province_leaves_and_the_hub_is_well(self):
        retire = ("chain", "retire", "--chain", self.genesis("beijing"))
        refused = attempt(*retire, "--dir", self.folder("national"))
        self.assertIn(f"channel {CHANNEL} is open", refused.stderr)
        self.on("national", "channel", "close", CHANNEL)
        self.nation.kill("routers/beijing-router")
        self.nation.kill("beijing/node-0")
        self.assertIn("free its ranges", self.on("national", *retire))
        self.assertIn("free its ranges", self.on("hainan", *retire, *self.other("national")))
        self.assertIn("retired already", self.on("national", *retire))
        self.assertTrue(self.is_ready("national"))
        self.assertEqual(self.waiting("national"), [])

    def test_a_chain_that_is_no_trial_trusts_no_trial(self):
        real = self.nation.files / "real"
        run(
            "yilian",
            "network",
            "create",
            "--nodes",
            1,
            "--base-port",
            base_port(),
            "--desks",
            "none",
            "--dir",
            real,
        )
        run("yilian", "network", "start", "--dir", real)
        self.addCleanup(run, "yilian", "network", "stop", "--dir", real)
        refused = attempt("chain", "link", "--chain", self.genesis("beijing"), "--dir", real)
        self.assertIn("beijing is a trial", refused.stderr)


class Benchmark(unittest.TestCase):
    def test_it_keeps_to_a_senders_share_of_the_window(self):
        whole = manifest()
        for channel in whole["channels"]:
            channel["window"] = 64
        with Nation(whole, desks={}) as nation:
            other = ("--other", nation.folder / "national", "--as", "insurance")
            load = ("--singles", 0, "--content", 0, "--packets", 100)
            report = nation.yilian("beijing", "packet", "bench", CHANNEL, *other, *load)
        self.assertIn("all settled", report)
