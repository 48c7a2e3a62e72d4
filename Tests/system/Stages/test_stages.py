"""The queue of scripts/test, with stand-in commands, and the stages that it is given."""

import io
import re
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path

import counting
import stages
from main import chosen
from rotation import Rotation
from scheduler import Scheduler, Stage, admitted

LIMITS = {"slots": 5, "nations": 2, "background": 2}


def queue(**seconds):
    tiers = stages.Tiers(Path("programs"), "ci", Rotation(1, {}).seeds)
    return stages.in_order(tiers.default() + tiers.slow() + tiers.release(), seconds)


def names(some):
    return [stage.name for stage in some]


class Admission(unittest.TestCase):
    def starting(self, ready, running=(), **limits):
        def made(amounts):
            return [Stage(index, [], takes) for index, takes in enumerate(amounts)]

        return names(admitted(made(ready), made(running), LIMITS | limits))

    def test_stages_start_in_order_until_the_slots_are_taken(self):
        self.assertEqual(self.starting([stages.NETWORK] * 9, [{"slots": 2}]), [0, 1, 2])

    def test_a_stage_passes_those_that_wait_for_another_resource(self):
        ready = [{"nations": 1, "slots": 2}] * 4 + [stages.NETWORK]
        self.assertEqual(self.starting(ready, slots=20), [0, 1, 4])
        self.assertEqual(self.starting(ready), [0, 1, 4])

    def test_small_stages_do_not_starve_a_large_one(self):
        ready = [{"slots": 3}, {"slots": 1}, {"background": 1}]
        self.assertEqual(self.starting(ready, [{"slots": 3}]), [2])

    def test_a_stage_larger_than_the_machine_runs(self):
        self.assertEqual(self.starting([{"slots": 3}, {"slots": 1}], slots=2), [0])

    def test_the_longest_network_starts_first_but_after_the_nations(self):
        wanted = ["first-day", "routers", "proxies", "desk", "memory-nation", "simulations"]
        ordered = names(queue(proxies=20, routers=160, simulations=370))
        self.assertEqual([name for name in ordered if name in wanted], wanted)

    def test_the_stages_that_measure_run_alone(self):
        for name in "live-counts", "overload":
            (first,) = chosen(queue(), [name])
            others = [stage for stage in queue() if stage != first]
            self.assertEqual(names(admitted([first, *others], [], LIMITS)), [name])
            self.assertEqual(names(admitted(others, [first], LIMITS)), [])
            for other in others:
                self.assertEqual(names(admitted([first], [other], LIMITS)), [])


class Running(unittest.TestCase):
    def setUp(self):
        self.enterContext(redirect_stdout(io.StringIO()))
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory()), "file")
        self.scheduler = Scheduler(LIMITS, self.file.parent)

    def stage(self, name, script, **more):
        return Stage(name, ["timeout", 60, "sh", "-c", script, self.file], **more)

    def test_stages_run_side_by_side_and_after_those_that_they_need(self):
        waits = self.stage("a", 'until [ -s "$0" ]; do sleep 0.05; done; echo a >>"$0"')
        follows = self.stage("b", 'echo b >>"$0"', after="a")
        self.assertTrue(self.scheduler.run([waits, follows, self.stage("c", 'echo c >>"$0"')]))
        self.assertEqual(self.file.read_text().split(), ["c", "a", "b"])

    def test_a_failure_stops_only_the_stages_that_need_it(self):
        some = [
            self.stage("fails", "echo noise; echo FAIL: why; exit 3", takes={"slots": 5}),
            self.stage("needs", 'touch "$0"', after="fails"),
            self.stage("killed", "kill -9 $$"),
            Stage("missing", [self.file]),
            self.stage("passes", "true", takes={"slots": 1}),
        ]
        self.assertFalse(self.scheduler.run(some))
        self.assertFalse(self.file.exists())
        summary = "\n".join(self.scheduler.summary())
        self.assertEqual(re.findall(r"^✔ (\w+)", summary, re.M), ["passes"])
        self.assertCountEqual(
            re.findall(r"^✘ (\w+)", summary, re.M), ["fails", "killed", "missing"]
        )
        self.assertRegex(summary, r"- needs +skipped: fails did not pass")
        self.assertIn("fails: FAIL: why", summary)
        self.assertNotIn("noise", summary)

    def test_a_stage_that_cannot_run_is_skipped_and_has_not_passed(self):
        self.assertTrue(self.scheduler.run([self.stage("a", "echo SKIPPED: no weed; exit 77")]))
        self.assertFalse(self.scheduler.results["a"].passed)
        self.assertRegex(str(self.scheduler.results["a"]), r"- a +skipped: no weed$")
        self.assertEqual(counting.text(self.scheduler.counts()), "0 passed, 0 failed, 1 skipped")

    def test_a_stage_that_finds_no_test_fails(self):
        self.assertFalse(self.scheduler.run([self.stage("a", "echo Ran 0 tests in 0.0s; echo OK")]))


class Counting(unittest.TestCase):
    def test_each_runner_is_understood(self):
        swift = (
            '➜ Test "A" skipped.\n✘ Test b() failed after 1 s\n✘ Test run with 9 tests failed after'
        )
        for output, ended_well, wanted in [
            (swift, False, "7 passed, 1 failed, 1 skipped"),
            (
                "Ran 1 test in 1s\nRan 4 tests in 2s\nOK (skipped=2)",
                True,
                "3 passed, 0 failed, 2 skipped",
            ),
            ("FAIL: test_a (b.C.test_a)\nRan 4 tests in 2s", False, "3 passed, 1 failed"),
            ("part: 3 checks\n12 passed, 2 failed", False, "12 passed, 2 failed"),
            ("Ran 4 tests in 2s\nOK\nKilled", False, "4 passed, 1 failed"),
            ("✔ lint: mypy", True, "1 passed, 0 failed"),
        ]:
            self.assertEqual(counting.text(counting.tests(output, ended_well)), wanted)


class Queue(unittest.TestCase):
    def test_every_suite_has_a_stage(self):
        words = {str(word) for stage in queue() for word in stage.command}
        suites = {word for word in words if word.startswith("scripts/test-")}
        self.assertEqual(suites, set(map(str, Path("scripts").glob("test-*"))))

    def test_names_are_unique_and_a_stage_waits_only_for_an_earlier_one(self):
        earlier = [None]
        for stage in stages.preparation() + stages.source_checks() + queue():
            self.assertNotIn(stage.name, earlier)
            self.assertIn(stage.after, earlier)
            earlier.append(stage.name)

    def test_a_chosen_stage_brings_the_stage_that_it_needs(self):
        found = names(chosen(queue(), ["release-demo", "rules-[12]"]))
        self.assertEqual(found, ["release-build", "release-demo", "rules-1", "rules-2"])

    def test_the_names_of_a_release_still_choose_stages(self):
        self.assertIn("routers", names(chosen(queue(), ["end-to-end-*"])))
        for name in stages.FORMER_NAMES:
            self.assertTrue(chosen(queue(), [name]))
