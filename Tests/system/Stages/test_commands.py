"""scripts/test and scripts/demo, in a small copy of the checkout whose compiler is a mock."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from rotation import TABLE, Rotation

COPIED = [
    "scripts",
    ".ci",
    "Tests/system/Stages",
    "Tests/system/Manual",
    "Tests/support/TestSupport",
]


class Commands(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="a b")))
        for folder in COPIED:
            shutil.copytree(folder, self.root / folder)
        for file in "Package.swift", "Sources/a", "contracts/a", "clients/javascript/a":
            self.mock(file, "")
        for file in "scripts/setup", "scripts/setup-tools":
            self.mock(file, "")
        self.mock("scripts/swift-build", 'echo "$*" >>builds; mkdir -p .build/release; seq 900')
        self.mock("packaging/demo", 'echo "$YILIAN_PROGRAMS"')
        self.shell("git init && git add . && git -c user.name=a -c user.email=a@b commit -m a")

    def mock(self, name, script):
        file = self.root / name
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(f"#!/bin/sh\n{script}\n")
        file.chmod(0o755)

    def shell(self, line, status=0):
        environment = {name: text for name, text in os.environ.items() if "YILIAN" not in name}
        done = subprocess.run(
            line,
            shell=True,
            cwd=self.root,
            env=environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.assertEqual(done.returncode, status, f"{line}: {done.stdout}")
        return done.stdout

    def test_a_mistake_is_refused_before_the_build(self):
        mistakes = [
            "--al",
            "flows",
            "--ci --al",
            "--stage lint flws",
            "--record",
            "-c",
            "-c relase",
        ]
        mistakes += ["--filter A -c debug --verbos", "--filter --all", "--filter="]
        for line in [
            *(f"test {one}" for one in mistakes),
            "demo --workbnech",
            "build-quick --test",
        ]:
            self.assertIn(line.split()[-1], self.shell(f"scripts/{line}", status=2))
        self.assertFalse((self.root / "builds").exists())

    def test_demo_and_tests_share_one_quiet_build(self):
        said = self.shell("scripts/demo").splitlines()
        self.assertRegex(said[0], r"about \d+ minutes")
        self.assertLess(len(said), 10)
        self.shell("scripts/test --stage build")
        programs, tests = (self.root / "builds").read_text().splitlines()
        self.assertEqual(programs.replace("--target=Programs", "--build-tests"), tests)

    def test_a_failed_build_shows_its_error_and_skips_the_tests(self):
        self.mock("scripts/swift-build", "echo A.swift: error: why; seq 900; exit 1")
        said = self.shell("scripts/test --stage unit", status=1)
        self.assertRegex(said, r"(?s)error: why.*unit +skipped.*\n0 passed, 1 failed, 1 skipped\n")

    def test_the_demo_takes_the_optimised_programs_only_while_they_are_current(self):
        for before, wanted in [
            ("scripts/build --product yilian-replay", ".build-quick/debug"),
            ("scripts/build", ".build/release"),
            ("rm contracts/a", ".build-quick/debug"),
        ]:
            said = self.shell(f"{before} && scripts/demo")
            self.assertEqual(said.splitlines()[-1], str(self.root / wanted), before)

    def test_only_a_stage_that_passed_is_recorded(self):
        before = Rotation.read().row("packages")
        for code, status in (77, 0), (1, 1), (0, 0):
            self.mock("scripts/test-packages", f"exit {code}")
            self.shell("scripts/test --stage packages --record", status)
            self.assertEqual(Rotation.read(self.root / TABLE).row("packages") != before, code == 0)

    def test_a_round_ends_only_on_a_clean_checkout(self):
        self.shell("scripts/test --advance")
        self.assertIn("has changes", self.shell("scripts/test --advance", status=2))
        self.assertEqual(Rotation.read(self.root / TABLE).round, Rotation.read().round + 1)

    def test_a_stage_that_ci_may_have_skipped_stays_due(self):
        Rotation(1, {}).write([], self.root / TABLE)
        self.shell("git -c user.name=a -c user.email=a@b commit -am a && scripts/test --advance")
        turns = Rotation.read(self.root / TABLE)
        self.assertEqual((turns.row("buckets").round, turns.row("buckets").digest), (2, ""))
        self.assertNotEqual(turns.row("bureau").digest, "")

    def test_ci_refuses_a_round_that_was_never_ended(self):
        commit = "git -c user.name=a -c user.email=a@b commit --allow-empty -m a"
        self.shell(f"for _ in $(seq 61); do {commit}; done")
        self.assertIn("61 commits old", self.shell("scripts/test --ci", status=2))
