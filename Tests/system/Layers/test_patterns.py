"""Sees scripts/count-patterns find its patterns, and refuse a changed count in a small checkout."""

import runpy
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

SCRIPT = Path(__file__).resolve().parents[3] / "scripts/count-patterns"
MATCHES = runpy.run_path(str(SCRIPT))["matches"]
TUPLES = "tuple assignments"
VERSIONS = "version comparisons"
PAIR = "(a, b) = (1, 2)\n"


class PatternTests(unittest.TestCase):
    def expect(self, expected, sources, is_swift=True):
        for source in sources:
            with self.subTest(source):
                self.assertEqual(MATCHES(source, is_swift), expected)

    def test_tuple_assignments(self):
        sources = ["(a, b) = (x, y)", "let (a, b) = (f(x, y), [1, 2])", '(a, b) = ("(", ",")']
        sources += ["var (a, b): (Int, Int) = (1, 2)", "case .x: (a, b) = try (f(), y)"]
        sources += ["X.with { ($0.a, $0[1]) = (x, y) }", "let (\n a, b\n) =\n (\n x, // ,\n y,\n)"]
        self.expect([(1, TUPLES)], sources)
        self.expect([(1, TUPLES)], ["const [a, b] = [x, ']'];"], is_swift=False)

    def test_other_uses_of_tuples(self):
        sources = ["let (a, b) = pair()", "(a, b) = (b, a)", "(a, b) = (x ?? y)", "p = (x, y)"]
        sources += ["let p: (Int, Int) = (1, 2)", "(a, b) == (x, y)", "if case .f(a, b) = (x, y)"]
        sources += ["func f(p: (Int, Int) = (1, 2))", "// (a, b) = (x, y)", '"(a, b) = (x, y)"']
        self.expect([], sources)
        self.expect([], ["[a, b] = [b, a]", "const [a, b] = [x, y].map(f)"], is_swift=False)

    def test_version_comparisons(self):
        sources = ["scope.rules > 1", "settings.rulesVersion >= 3", "TestRules.version == 1"]
        sources += ["try await rulesVersion() > 1", "2 <= scope.rules", "2...3 ~= rules"]
        self.expect([(1, VERSIONS)], sources)
        self.expect([(1, VERSIONS)], ["us.rulesVersion === 2", "`${rules > 1}`"], is_swift=False)

    def test_other_comparisons(self):
        sources = ["rules >= change.since", "head.version > 1", "rules.count > 1", "rules = 1"]
        self.expect([], [*sources, "1 < rules.count", "// rules > 1"])

    def test_lines_are_counted_through_comments_and_strings(self):
        self.expect([(5, TUPLES)], [f'/*\n*/ """\n{PAIR}"""\n{PAIR}'])


class CountTests(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["git", "init", "--quiet", self.root], check=True)
        self.write(".ci/lint-counts.tsv", f"Sources/node\t{TUPLES}\t2\n")
        self.write("Sources/node/A.swift", PAIR * 2)
        self.write("Sources/node/Generated/B.swift", PAIR)
        (self.root / "scripts").mkdir()
        shutil.copy(SCRIPT, self.root / "scripts")

    def write(self, name, text):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def output(self, status, *arguments):
        command = ["scripts/count-patterns", *arguments]
        result = subprocess.run(command, cwd=self.root, capture_output=True, text=True)
        self.assertEqual(result.returncode, status, result.stderr)
        return result.stdout

    def test_a_rise_does_not_hide_behind_a_fall(self):
        self.assertEqual(self.output(0), "")
        self.write("Sources/node/A.swift", PAIR)
        self.write("Tests/node/A.swift", f"\n{PAIR}")
        self.output(0, "--lower")
        self.assertEqual(
            self.output(1),
            f"Tests/node/A.swift:2: {PAIR}Tests/node has 1 {TUPLES}, and .ci/lint-counts.tsv "
            "allows 0: assign one value in each statement\n",
        )

    def test_a_fall_is_recorded_and_never_undone(self):
        self.write("Sources/node/A.swift", PAIR)
        self.assertIn("run scripts/lint --refresh", self.output(1))
        self.output(0, "--lower")
        self.output(0)
        self.write("Sources/node/A.swift", PAIR * 2)
        self.output(0, "--lower")
        self.assertIn("allows 1", self.output(1))

    def test_the_list_has_the_matches_under_a_path(self):
        self.write("contracts/a/A.swift", "rules > 1")
        self.assertEqual(
            self.output(0, "--list", "contracts/a"),
            f"contracts/a/A.swift:1: rules > 1\ncontracts: 1 {VERSIONS}\n",
        )
        self.output(2, "--list", "nowhere")
