"""Key devices that fail, restart and refuse their PIN, under the real programs."""

import itertools
import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest
import urllib.error
import urllib.request

HERE: pathlib.Path = pathlib.Path(__file__).resolve().parent
PROGRAMS: pathlib.Path = pathlib.Path(os.environ["YILIAN_PROGRAMS"]).resolve()
INVOICE: pathlib.Path = next((HERE.parents[1] / "Fixtures/invoices").glob("0000-*"))
NAME: str = ":".join(INVOICE.stem.split("-")[2:4])


class Outages:
    """The keys of the only validator and of finance, which has a desk, are in the device."""

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = os.environ | {"DEVICE": self.folder, "YILIAN_DIR": "net"}
        self.yilian(
            f"network create --dir net --nodes 1 --suite {self.suite} --desks finance"
            " --base-port 27450"
        )
        self.install((self.folder / "net/passphrase").read_text().strip())
        self.addCleanup(self.yilian, "network stop")
        self.yilian("network start")
        self.yilian(f"key rotate finance --device {self.address.format(2)}")
        pin = "--passphrase-file net/passphrase"
        device = f"--suite {self.suite} --device {self.address.format(1)}"
        self.yilian(f"key create node-0 --out node.key {device} {pin}")
        change = "--replace-validator-key node-0 node.key --force"
        self.yilian(f"governance propose device {change} --as finance-governor")
        for name in ("finance", "insurance", "insurer"):
            self.yilian(f"governance vote device yes --force --as {name}-governor")
        self.until(lambda: "another key" in self.attempt("network status --why").stdout)
        self.yilian("network stop")
        self.yilian(f"node key --home net/node-0 --key node.key {pin} --never-voted")
        self.yilian("network start")
        self.yilian(f"invoice import {INVOICE} --as finance")

    def build(self, source, name, *options):
        command = ["cc", "-Wall", "-Werror", "-shared", "-fPIC", HERE / source, *options]
        subprocess.run([*command, "-o", self.folder / name], check=True)
        return self.folder / name

    def attempt(self, line, program="yilian", failing=""):
        return subprocess.run(
            [PROGRAMS / program, "--lang", "en", *line.split()],
            cwd=self.folder,
            env=self.environment | {"FAILING": failing},
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=180,
        )

    def yilian(self, line):
        done = self.attempt(line)
        self.assertEqual(done.returncode, 0, done.stdout)
        return done.stdout

    def until(self, condition):
        end = time.monotonic() + 120
        while not condition():
            self.assertLess(time.monotonic(), end)
            time.sleep(0.2)

    def restart_device(self):
        with (self.folder / "restarts").open("a") as file:
            file.write("x")

    def print_at_desk(self, key):
        home = self.folder / "net/desk-finance"
        port = json.loads((home / "desk.json").read_text())["port"]
        token = (home / "first-token").read_text().strip()
        headers = {"Authorization": f"Bearer {token}", "Idempotency-Key": key}
        url = f"http://127.0.0.1:{port}/v1/invoice/{NAME}/print"
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        try:
            answer = direct.open(urllib.request.Request(url, b"{}", headers), timeout=120)
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            return answer.status, json.load(answer)

    def prints(self):
        events = json.loads(self.yilian(f"invoice trail {NAME} --json"))["events"]
        return sum(event["operation"] == "print" for event in events)

    def failing_each_call(self, line, count):
        failed = self.folder / "failed"
        for first in itertools.count():
            failed.unlink(missing_ok=True)
            done = self.attempt(line, failing=f"{first} {count}")
            if count == 1 or not failed.exists():
                self.assertEqual(done.returncode, 0, f"call {first}: {done.stdout}")
            elif done.returncode != 0:
                self.assertEqual(done.returncode, 3, f"call {first}: {done.stdout}")
                self.assertRegex(done.stdout, f"the key device failed.*{self.cause}")
            yield done
            if not failed.exists():
                return self.assertGreater(first, 5)

    def test_each_call_fails_once_and_then_for_good(self):
        opened, vague = self.folder / "opened.xml", self.folder / "vague"
        vague.touch()
        for count in (1, 1_000_000):
            line = f"invoice show {NAME} --as finance --original {opened}"
            for done in self.failing_each_call(line, count):
                if done.returncode == 0:
                    self.assertEqual(opened.read_bytes(), INVOICE.read_bytes())
                opened.unlink(missing_ok=True)
            expected = self.prints()
            for done in self.failing_each_call(f"invoice print {NAME} --as finance", count):
                # A command that cannot fetch its receipt names the transaction to ask for.
                expected += done.returncode == 0 or "yilian transaction" in done.stdout
                self.assertEqual(self.prints(), expected, done.stdout)
            vague.unlink(missing_ok=True)

    def test_node_and_desk_wait_for_the_device_and_never_repeat_a_refused_pin(self):
        self.restart_device()
        self.until(lambda: self.print_at_desk("restarted")[0] == 200)

        (self.folder / "lost").touch()
        status, problem = self.print_at_desk("lost")
        self.assertEqual((status, problem["code"]), (503, "desk.no_key_device"))
        self.assertRegex(problem["remedy"], self.cause)
        self.until(lambda: "key device works" in self.attempt("network status --why").stdout)
        (self.folder / "lost").unlink()
        self.until(lambda: self.print_at_desk("lost")[0] == 200)
        self.assertEqual(self.prints(), 2)
        log = (self.folder / "net/node-0/node.log").read_text()
        self.assertRegex(log, "(?s)until its key device works.*device works again")

        (self.folder / "changed-pin").touch()
        self.restart_device()
        self.until(lambda: "refused the PIN" in self.attempt("network status --why").stdout)
        for _ in range(3):
            self.until(lambda: "refused the PIN" in self.print_at_desk("refused")[1]["remedy"])
        self.yilian("network stop")
        self.assertEqual((self.folder / "wrong-pins").read_text(), "xx")
        for program, home in (("node", "node-0"), ("desk", "desk-finance")):
            done = self.attempt(f"run --home net/{home}", f"yilian-{program}")
            self.assertIn("may lock after a few more tries", done.stdout)
            unit = HERE.parents[2] / f"packaging/systemd/yilian-{program}@.service"
            self.assertRegex(unit.read_text(), rf"RestartPreventExitStatus=.*\b{done.returncode}\b")
        self.assertEqual((self.folder / "wrong-pins").read_text(), "xxxx")

    def test_a_former_key_whose_device_is_away_is_no_wrong_key(self):
        self.yilian(
            "key create finance --out next.key --passphrase-file net/passphrase"
            f" --suite {self.suite}"
        )
        (self.folder / "next.key").rename(self.folder / "net/keys/finance.next.key")
        self.yilian("key rotate finance")
        line = f"invoice show {NAME} --as finance"
        away = self.attempt(line, failing="0 1000000")
        self.assertEqual(away.returncode, 3, away.stdout)
        late = self.attempt(line, failing="0 2")
        self.assertEqual(late.returncode, 0, late.stdout)


class SDF(Outages, unittest.TestCase):
    suite: str = "sm"
    address: str = "sdf:module=card;index={}"
    cause: str = "SDR_COMMFAIL"

    def install(self, _pin):
        plain = self.build("sdf.c", "plain.so", "-lcrypto")
        faulty = self.build("faulty_sdf.c", "faulty.so", "-Wl,--no-as-needed", plain)
        (self.folder / "sdf.conf").write_text(f"card {faulty} decrypt=6\n")
        self.environment["YILIAN_SDF_CONF"] = self.folder / "sdf.conf"


class PKCS11(Outages, unittest.TestCase):
    suite: str = "nist"
    address: str = "pkcs11:token=yilian"
    cause: str = "the device failed in C_"

    def install(self, pin):
        (self.folder / "tokens").mkdir()
        (self.folder / "hsm.conf").write_text(f"directories.tokendir = {self.folder}/tokens\n")
        self.environment["SOFTHSM2_CONF"] = self.folder / "hsm.conf"
        line = f"softhsm2-util --init-token --free --label yilian --so-pin 87654321 --pin {pin}"
        subprocess.run(line.split(), env=self.environment, check=True, capture_output=True)
        faulty = self.build("faulty_pkcs11.c", "faulty.so", "-I/usr/include/p11-kit-1")
        self.environment["LD_PRELOAD"] = faulty
