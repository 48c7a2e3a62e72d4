"""Every test and page belongs to the default or to a slow stage. This asks the built test program
for its tests, and judges by the commands of the stages.
"""

import ast
import os
import re
import subprocess
import sys
import unittest
from fnmatch import fnmatchcase
from itertools import pairwise
from pathlib import Path

import rotation
import selection
import stages

PROGRAMS = Path(os.environ["YILIAN_PROGRAMS"])
TIERS = stages.Tiers(PROGRAMS, "ci", rotation.Rotation.read().seeds)
DEFAULT = stages.source_checks() + TIERS.default()
ALL = DEFAULT + TIERS.slow()


def values(words, *options):
    return [value.strip("'") for word, value in pairwise(words) if word in options]


def files(pattern):
    return [name for name in rotation.files() if fnmatchcase(name, pattern)]


def words_of(stage):
    """Its command, after the code of the script that it calls."""
    words = list(map(str, stage.command))
    code = "".join(Path(word).read_text() for word in words if word.startswith("scripts/test-"))
    return re.sub(r"(?m)^#.*", "", code).split() + words


class Swift(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        program = [PROGRAMS / "yilianPackageTests.xctest", "--testing-library", "swift-testing"]
        cls.tests = subprocess.check_output([*program, "--list-tests"], text=True).splitlines()

    def run_by(self, some):
        for stage in some:
            skipped = re.compile("|".join(values(stage.command, "--skip")) or "^$")
            for only in values(stage.command, "--filter"):
                yield from (t for t in self.tests if re.search(only, t) and not skipped.search(t))

    def test_each_test_has_exactly_one_stage_under_the_newest_rules(self):
        usual = [stage for stage in ALL if "YILIAN_" not in " ".join(map(str, stage.command))]
        self.assertCountEqual(self.run_by(usual), self.tests)

    def test_the_default_has_tests_of_every_module(self):
        folders = {folder.name for folder in Path("Tests").glob("*/*Tests")}
        self.assertEqual(folders - {test.split(".")[0] for test in self.run_by(DEFAULT)}, set())

    def test_no_file_of_tests_is_outside_the_test_program(self):
        folders = {test.split(".")[0] for test in self.tests}
        outside = [file for file in map(Path, files("*.swift")) if folders.isdisjoint(file.parts)]
        self.assertEqual([file for file in outside if "@Test" in file.read_text("utf-8")], [])

    def test_every_listed_name_chooses_a_test(self):
        lists = [*selection.SWIFT.values(), selection.OF_ALL_RULES, selection.OF_SAFEGUARDS]
        stale = [one for one in sum(lists, []) if not any(t.startswith(one) for t in self.tests)]
        self.assertEqual(stale, [])

    def test_the_fast_run_has_flows_without_faults(self):
        suites = {test.split("/")[0] for test in self.run_by(TIERS.fast())}
        self.assertIn("FlowsTests.HonestNationTests", suites)
        self.assertNotIn("FlowsTests.FaultyNationTests", suites)


class Others(unittest.TestCase):
    commands = [words_of(stage) for stage in ALL]

    def discovers(self, words, file, name):
        pattern = ["test*.py", *values(words, "--pattern")][-1]
        wanted = [word.removeprefix("-k") for word in words if word.startswith("-k")] or ["*"]
        return (
            str(file.parent) in values(words, "-s", "--start-directory")
            and fnmatchcase(file.name, pattern)
            and any(fnmatchcase(f"{file.stem}.{name}.test", one) for one in wanted)
        )

    def test_each_class_of_python_tests_has_a_stage(self):
        found = [
            (file, node.name)
            for file in map(Path, files("*.py"))
            if re.search(r"^ +def test", text := file.read_text("utf-8"), re.MULTILINE)
            for node in ast.parse(text).body
            if isinstance(node, ast.ClassDef)
        ]
        self.assertIn((Path("Tests/desk/Workbench/first_day.py"), "FirstDay"), found)
        left = [one for one in found if not any(self.discovers(c, *one) for c in self.commands)]
        self.assertEqual(left, [])

    def test_no_test_has_a_form_that_no_stage_discovers(self):
        loose = [
            file
            for file in files("*.py")
            if re.search(r"(?m)^def test_", Path(file).read_text("utf-8"))
        ]
        self.assertEqual(loose + files("*.test.*js"), [])

    def test_each_page_with_commands_has_a_stage(self):
        words = [word for command in self.commands for word in command if word.endswith(".md")]
        # A script may name several pages in braces.
        named = subprocess.check_output(["bash", "-c", f"echo {' '.join(words)}"], text=True)
        shown = [page for page in files("*.md") if "```console" in Path(page).read_text("utf-8")]
        english = [page for page in shown if not re.search(r"\bzh\b", page)]
        apart = [selection.pages.OF_FIRST_DAY, selection.pages.OF_CONTAINER]
        self.assertCountEqual([*apart, *named.split()], english)

    def test_each_check_of_the_releases_has_exactly_one_stage(self):
        sys.path.append("Tests/system/Released")
        from run import PARTS

        played = [
            part
            for stage in ALL
            if "scripts/test-released" in stage.command
            for part in PARTS
            if (part in stage.command) != ("--skip" in stage.command)
        ]
        self.assertCountEqual(played, PARTS)
