"""SM2 keys in a device of GM/T 0018: the real programs on the test library sdf.c."""

import json
import os
import pathlib
import subprocess
import tempfile
import time
import unittest

HERE = pathlib.Path(__file__).resolve().parent
PROGRAMS = pathlib.Path(os.environ["YILIAN_PROGRAMS"]).resolve()
INVOICE = next((HERE.parents[1] / "Fixtures/invoices").glob("0000-*"))
# The switches of each library, and the administrator's options for it.
MODULES = {
    "usual": ([], "decrypt=6"),
    "older": (["-DFIELD=32", "-DFIVE_ARGUMENTS"], "decrypt=5 fields=32"),
    "narrow": (["-DFIELD=32", "-DSTANDARD_ORDER"], "decrypt=6 fields=32 order=standard"),
    "signing": (["-DNO_DECRYPTION"], "decrypt=6"),
    "misdescribed": (["-DFIELD=32"], "decrypt=6"),
    "other": ([], "decrypt=6 algorithm=0x00020400"),
    "undescribed": ([], ""),
}


class Device(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        libraries = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory()))
        lines = []
        for name, (switches, options) in MODULES.items():
            build = ["cc", "-Wall", "-Werror", "-shared", "-fPIC", *switches, HERE / "sdf.c"]
            subprocess.run([*build, "-o", libraries / name, "-lcrypto"], check=True)
            lines.append(f"{name} {libraries / name} {options}\n")
        (libraries / "sdf.conf").write_text("".join(lines))
        cls.environment = os.environ | {"YILIAN_SDF_CONF": libraries / "sdf.conf"}

    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "pin").write_text("12345678\n")

    def yilian(self, line, status=0):
        done = subprocess.run(
            [PROGRAMS / "yilian", "--lang", "en", *line.split()],
            cwd=self.folder,
            env=self.environment,
            capture_output=True,
            text=True,
            timeout=180,
        )
        self.assertEqual(done.returncode, status, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def create(self, name, module="usual", index=1, pin="pin", status=0):
        device = f"--device sdf:module={module};index={index} --passphrase-file {pin}"
        return self.yilian(f"key create {name} --out {name}.key {device}", status)

    def test_all_layouts_give_the_same_working_keys(self):
        shown = []
        for module in ("usual", "older", "narrow"):
            self.create(module, module)
            self.yilian(f"key check {module}.key --passphrase-file pin")
            shown.append(json.loads(self.yilian(f"key show {module}.key --json")) | {"name": ""})
        self.assertEqual(shown, [shown[0]] * 3)

    def test_an_unfit_library_or_pin_is_named_and_no_file_is_written(self):
        causes = {
            "signing": "lacks SDF_InternalDecrypt_ECC",
            "misdescribed": "check 'fields'",
            "other": "does not open what is wrapped to its key",
            "undescribed": "decrypt=5 or decrypt=6",
            "unknown": "has no module 'unknown'",
        }
        for module, cause in causes.items():
            self.assertIn(cause, self.create("x", module, status=1))
        (self.folder / "wrong").write_text("87654321\n")
        self.assertIn("PIN", self.create("x", pin="wrong", status=1))
        self.assertEqual((self.folder / "wrong-pins").read_text(), "x")
        self.assertFalse((self.folder / "x.key").exists())

    def test_a_lost_device_is_named_and_no_key_is_said_to_be_destroyed(self):
        self.create("x")
        former = "x.key --passphrase-file pin --unregistered"
        for command in (f"key archive {former}", f"key destroy {former} --confirm x"):
            said = self.yilian(command, 1)
            self.assertTrue("vendor's tool" in said and "destroyed" not in said, said)
        self.yilian("key check x.key --passphrase-file pin")
        (self.folder / "lost").touch()
        self.assertIn(
            "SDF_OpenDevice failed", self.yilian("key check x.key --passphrase-file pin", 1)
        )

    def test_a_validator_and_a_member_make_blocks_record_and_read(self):
        self.yilian("network create --dir net --nodes 1 --desks none --base-port 27400")
        self.addCleanup(self.yilian, "network stop --dir net")
        keys = " ".join(map(str, self.folder.glob("net/**/*.key")))
        self.yilian(
            f"key change-passphrase {keys} --passphrase-file net/passphrase --new-passphrase-file pin"
        )
        (self.folder / "net/passphrase").write_text("12345678\n")
        self.yilian("network start --dir net")
        self.yilian("key rotate finance --device sdf:module=usual;index=2 --dir net")
        self.create("node-0", "older")
        change = "--replace-validator-key node-0 node-0.key --force --dir net"
        self.yilian(f"governance propose device {change} --as finance-governor")
        for name in ("finance", "insurance", "insurer"):
            self.yilian(f"governance vote device yes --force --dir net --as {name}-governor")
        end = time.monotonic() + 90
        while "another key" not in self.status():
            self.assertLess(time.monotonic(), end, self.status())
            time.sleep(0.2)
        self.yilian("network stop --dir net")
        self.yilian(
            "node key --home net/node-0 --key node-0.key --passphrase-file pin --never-voted"
        )
        self.yilian("network start --dir net")
        self.assertIn("1 recorded", self.yilian(f"invoice import {INVOICE} --dir net --as finance"))
        code, number = INVOICE.stem.split("-")[2:4]
        self.yilian(f"invoice show {code}:{number} --dir net --as finance --original opened.xml")
        self.assertEqual((self.folder / "opened.xml").read_bytes(), INVOICE.read_bytes())

    def status(self):
        command = [
            PROGRAMS / "yilian",
            "--lang",
            "en",
            "network",
            "status",
            "--why",
            "--dir",
            "net",
        ]
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True).stdout
