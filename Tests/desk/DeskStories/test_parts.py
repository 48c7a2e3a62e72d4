"""A bureau's part, when making it was interrupted."""

import json
import pathlib
import subprocess
import tempfile
import unittest

from world import PROGRAMS

BUREAU = {
    "profile": "province",
    "organisation": "hunan",
    "region": "430000",
    "hosts": [{"address": "127.0.0.1"}, {"address": "127.0.0.2"}],
}


class InterruptedPart(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.own = self.folder / "own"
        (self.folder / "bureau.json").write_text(json.dumps(BUREAU))
        self.succeed()
        (self.folder / "hunan.part").unlink()
        (self.own / "own.part").rename(self.own / "own.unfinished")

    def make(self):
        arguments = "found part --from bureau.json --dir own --out hunan.part".split()
        command = [PROGRAMS / "yilian", *arguments]
        return subprocess.run(command, cwd=self.folder, capture_output=True, text=True)

    def succeed(self):
        done = self.make()
        self.assertEqual(done.returncode, 0, done.stderr)

    def test_it_is_made_again_and_a_file_of_the_operator_is_never_deleted(self):
        notes = self.own / "notes.txt"
        notes.write_text("the firewall's ticket")
        refused = self.make()
        self.assertEqual(refused.returncode, 2, refused.stdout)
        self.assertIn("notes.txt", refused.stderr)
        self.assertEqual(notes.read_text(), "the firewall's ticket")

        notes.unlink()
        self.succeed()
        part = (self.folder / "hunan.part").read_bytes()
        self.assertEqual(part, (self.own / "own.part").read_bytes())
        self.assertFalse((self.own / "own.unfinished").exists())
