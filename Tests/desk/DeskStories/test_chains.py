"""What desks do by themselves between two chains."""
import base64
import json
import pathlib
import tempfile
import time
import unittest

from waiting import eventually
from world import FIXTURES, ROOT, Desk, base_port, run

CHANNEL = "hainan-government"


def manifest():
    """A province that records invoices too, and the chain that gets its archives and feedback."""
    whole = json.loads((ROOT / "genesis/two-provinces.json").read_text("utf-8"))
    for part in ("chains", "routers"):
        del whole[part][1]
    del whole["channels"][0], whole["routers"][0]["shares"][0]
    whole["chains"][0]["participants"]["members"][0]["roles"] += ["issuer", "reimburser"]
    whole["channels"][0]["messageTypes"] += ["posting.feedback"] + [
        f"invoice.{act}" for act in ("share", "status", "lock", "unlock", "post", "unpost")]
    whole["channels"][0]["grounds"].append({"chain": "hainan", "recipient": "archives", "purpose": "理赔"})
    whole["chains"][1]["participants"]["members"][0]["roles"] += ["reimburser", "sender"]
    whole["chains"][1]["desks"] = ["archives"]
    return json.dumps(whole)


def new_desk(chain, member, port, **rules):
    home = chain / f"desk-{member}"
    node = json.loads((chain / "node-0/node.json").read_text())["apiPort"]
    run("yilian-desk", "create", "--home", home, "--node", f"http://127.0.0.1:{node}", "--port", port,
        "--genesis", chain / "genesis.json", "--key", chain / f"keys/{member}.key",
        "--passphrase-file", chain / "passphrase")
    desk = Desk(home, run("yilian-desk", "operator", "add", "system", "--home", home, "--program",
                          "--roles", "issuer,reimburser,archivist,opener,clerk,sender"))
    desk.configure(lambda settings: settings["rules"].update(rules))
    return desk


class Chains(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        cls.net, port = folder / "net", base_port()
        (folder / "chains.json").write_text(manifest())
        run("yilian", "network", "create", "--manifest", folder / "chains.json", "--dir", cls.net, "--base-port", port)
        cls.addClassCleanup(run, "yilian", "network", "stop", "--dir", cls.net)
        cls.province = new_desk(
            cls.net / "hainan", "insurance", port + 501, feedback={"channel": CHANNEL, "member": "archives"})
        cls.government = Desk(cls.net / "government/desk-archives")
        cls.government.configure(lambda settings: settings["rules"].update(adopt=["archive"]))
        run("yilian", "network", "start", "--dir", cls.net)

    def test_a_forwarded_archive_is_adopted_and_opens_with_the_bytes_it_had(self):
        package = (FIXTURES / "files/archive-package.xml").read_bytes()
        key = self.province.done("/v1/archive?place=460000&checked=true", package)["records"][0]["key"]
        eventually(lambda: any(
            record["value"]["head"]["origin"]["adopted"] for record in self.government.done("/v1/archive")["records"]))
        opened = self.government.done(f"/v1/archive/{key}/open", {"purpose": "归集"})
        self.assertEqual(base64.b64decode(opened["files"][0]["content"]), package)
        eventually(lambda: self.government.done(f"/v1/archive/{key}")["news"].get("ageMs", 10**9) < 180_000)
        self.assertNotIn("news", self.province.done(f"/v1/archive/{key}"))

    def test_a_new_networks_desk_hears_its_router_and_another_says_unknown(self):
        def state(desk):
            return [channel["state"] for channel in desk.done("/v1/channels")["channels"]]

        eventually(lambda: state(self.government) == ["good"])
        eventually(lambda: state(self.province) == ["unknown"])
        self.assertIn("'routers' in desk.json", self.province.done("/v1/channels")["channels"][0]["trouble"])
        listed = json.loads(run("yilian", "channel", "list", "--json", "--dir", self.net / "government", "--as", "archives"))
        self.assertEqual([(one["id"], one["name"], one["state"]) for one in listed["channels"]], [(CHANNEL, "hainan", "good")])

    def test_a_copy_is_locked_and_posted_on_both_chains_by_naming_its_channel(self):
        key = self.province.done("/v1/invoice", next(FIXTURES.glob("invoices/0002-*")).read_bytes())["records"][0]["key"]
        run("yilian", "invoice", "share", *key.split(":"), "--channel", CHANNEL, "--to", "archives",
            "--dir", self.net / "hainan", "--as", "insurance")
        record = f"/v1/invoice/{key}"
        eventually(lambda: self.government.ask(record).status == 200)
        lock = {"purpose": "理赔", "expiresMs": int(time.time() * 1000) + 600_000}
        for step, body, is_done in [
            ("lock", lock, lambda invoice: "hold" in invoice),
            ("unlock", {}, lambda invoice: "hold" not in invoice),
            ("post", {"amountFen": 100, "postingId": "G-1"}, lambda invoice: invoice["postings"]),
            ("unpost", {"postingId": "G-1", "recipient": "insurance"}, lambda invoice: not invoice["postings"]),
        ]:
            # A step waits until the one before it is settled here.
            eventually(lambda: self.government.ask(f"{record}/{step}?rehearse=true", body | {"channel": CHANNEL}).status == 200)
            self.government.done(f"{record}/{step}", body | {"channel": CHANNEL})
            for desk in (self.province, self.government):
                eventually(lambda: is_done(desk.done(record)["value"]))
        self.assertEqual(self.government.ask(record + "/lock", lock | {"recipient": "insurance"}).body["field"], "channel")

    def test_a_posting_and_its_revocation_are_each_told_once_even_if_the_desk_forgets_its_position(self):
        def told(desk=self.government, direction="received"):
            return [packet["value"]["packet"]["sequence"] for packet in desk.done("/v1/packets")[direction]
                    if packet["value"]["packet"]["messageType"] == "posting.feedback"]

        def amounts(count):
            eventually(lambda: len(told()) == count)
            file = self.net / f"told-{count}"
            run("yilian", "packet", "open", f"{CHANNEL}:{max(told())}", "--out", file,
                "--dir", self.net / "government", "--as", "archives")
            return [posting["amountFen"] for posting in json.loads(file.read_text())["postings"]]
        key = self.province.done("/v1/invoice", next(FIXTURES.glob("invoices/0011-*")).read_bytes())["records"][0]["key"]
        self.province.done(f"/v1/invoice/{key}/post", {"amountFen": 500, "postingId": "V-1"})
        self.assertEqual(amounts(1), [500])
        self.province.kill()
        position = "FROM desk_state WHERE kind = 'positions' AND CAST(name AS TEXT) LIKE 'feedback-%'"
        self.assertTrue(self.province.state(f"DELETE {position} RETURNING 1"))
        run("yilian", "network", "start", "--dir", self.net)
        eventually(lambda: self.province.state(f"SELECT 1 {position}"))
        self.province.done(f"/v1/invoice/{key}/unpost", {"postingId": "V-1"})
        self.assertEqual(amounts(2), [])
        path = f"/v1/packets/{CHANNEL}:{min(told())}/open"
        opened = self.government.done(path, {"purpose": "入账核对"})
        [file] = opened["files"]
        self.assertEqual((opened["messageType"], file["type"]), ("posting.feedback", "json"))
        self.assertEqual(json.loads(base64.b64decode(file["content"]))["postings"][0]["amountFen"], 500)
        clerk = self.government.program("clerk", "clerk")
        self.assertEqual(clerk.refusal(path, {"purpose": "入账核对"}), (403, "desk.not_permitted"))
        for key, status in (f"{CHANNEL}:999", 404), (CHANNEL, 400):
            self.assertEqual(self.government.ask(f"/v1/packets/{key}/open", {"purpose": "核对"}).status, status)
        self.assertEqual(sorted(self.province.done("/v1/packets")["chains"].values()), ["government", "hainan"])
