"""The queue of scripts/test, with stand-in commands, and the stages that it is given."""

import io
import re
import tempfile
import unittest
from contextlib import redirect_stdout
from itertools import pairwise
from pathlib import Path

import stages
from main import chosen
from scheduler import Scheduler, Stage, admitted

LIMITS = {"slots": 5, "nations": 2, "background": 2}


def queue(newest_rules=2):
    return stages.tests(Path("programs"), "ci", newest_rules, Path("packages"))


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

    def test_live_counts_run_alone(self):
        first, *others = queue()
        self.assertEqual(names(admitted([first, *others], [], LIMITS)), ["live-counts"])
        self.assertEqual(names(admitted(others, [first], LIMITS)), [])


class Running(unittest.TestCase):
    def setUp(self):
        self.enterContext(redirect_stdout(io.StringIO()))
        self.file = Path(self.enterContext(tempfile.TemporaryDirectory()), "file")
        self.scheduler = Scheduler(LIMITS)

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
        self.assertCountEqual(re.findall(r"^✘ (\w+)", summary, re.M), names(some[:-1]))
        self.assertIn("fails: FAIL: why", summary)
        self.assertNotIn("noise", summary)


class Queue(unittest.TestCase):
    def running(self, test, some):
        def matches(stage, option):
            return [re.search(b, test) for a, b in pairwise(stage.command) if a == option]

        return [
            stage.name
            for stage in some
            if "swift-testing" in stage.command
            and all(matches(stage, "--filter"))
            and not any(matches(stage, "--skip"))
        ]

    def test_each_swift_test_has_its_stages(self):
        of_rules = ["rules-1", "rules-2", "rules-3"]
        for test, wanted in {
            "MerkleTests.TreeTests/a()": ["unit"],
            "RelayTests.RelayTwinTests/a()": of_rules,
            "ExecutionTests.FrozenRulesTests/a()": ["rules-3"],
            "ExecutionTests.MoneySystemStories/a()": [*of_rules, "safeguards"],
            "WorkflowsTests.ThreadLaneTests/a()": ["deadlines"],
            "TransportTests.LinkTests/a()": ["connections"],
            "FlowsTests.FaultyNationTests/a()": ["memory-nation"],
            "EndToEndTests.EndToEnd/Chaos/a()": ["end-to-end-1"],
            "EndToEndTests.EndToEnd/Kills/a()": ["end-to-end-2"],
            "EndToEndTests.EndToEnd/Routers/a()": ["end-to-end-3"],
            "EndToEndTests.ChannelViewTests/a()": ["end-to-end-3"],
        }.items():
            self.assertEqual(self.running(test, queue(newest_rules=3)), wanted, test)

    def test_the_fast_run_has_flows_without_faults(self):
        fast = stages.fast(Path("programs"))
        self.assertEqual(self.running("FlowsTests.NationTests/a()", fast), ["unit"])
        self.assertEqual(self.running("FlowsTests.FaultyNationTests/a()", fast), [])

    def test_every_suite_has_a_stage(self):
        words = {str(word) for stage in queue() for word in stage.command}
        suites = {word for word in words if word.startswith("scripts/test-")}
        self.assertEqual(suites, set(map(str, Path("scripts").glob("test-*"))))

    def test_names_are_unique_and_a_stage_waits_only_for_an_earlier_one(self):
        earlier = [None]
        for stage in stages.preparation() + queue():
            self.assertNotIn(stage.name, earlier)
            self.assertIn(stage.after, earlier)
            earlier.append(stage.name)

    def test_a_chosen_stage_brings_the_stage_that_it_needs(self):
        found = names(chosen(queue(), ["operations", "rules-*"]))
        self.assertEqual(found, ["packaging", "operations", "rules-1", "rules-2"])
