"""CI's choice among the real slow stages, with their recorded costs."""

import math
import random
import tempfile
import unittest
from pathlib import Path

import rotation
import stages
from rotation import Rotation, Row

SLOW = stages.Tiers(Path("programs"), "ci", Rotation(1, {}).seeds).slow()
NAMES = [stage.name for stage in SLOW]


class Choice(unittest.TestCase):
    def test_each_stage_gets_its_turn_whatever_changes(self):
        costs = [Rotation.read().row(name).seconds for name in NAMES]
        longest_wait = math.ceil(sum(costs) / rotation.BY_AGE)
        for seed in range(len(NAMES) + 1):
            turns, chance = Rotation.read(), random.Random(seed)
            restless = chance.sample(NAMES, seed)
            last = dict.fromkeys(NAMES, 0)
            for now in range(1, 60):
                digests = {name: str(now) if name in restless else "same" for name in NAMES}
                chosen = turns.choice(digests)
                spent = sum(turns.row(name).seconds for name in chosen)
                self.assertLessEqual(spent, max(rotation.IN_ALL, *costs))
                turns.advance(chosen, digests)
                last |= dict.fromkeys(chosen, now)
                self.assertLess(now - min(last.values()), longest_wait, last)

    def test_a_changed_stage_stays_due_until_it_fits(self):
        costs = {"a": 360, "b": 360, "c": 10, "d": 300, "e": 300}
        turns = Rotation(1, {name: Row(cost, 1, "old") for name, cost in costs.items()})
        digests = dict.fromkeys("abc", "old") | dict.fromkeys("de", "new")
        self.assertEqual(turns.choice(digests), {"a": "its turn", "d": "changed"})
        turns.advance("ad", digests)
        self.assertEqual(turns.choice(digests), {"b": "its turn", "e": "changed"})

    def test_a_long_stage_waits_for_a_round_of_its_own(self):
        costs = {"a": 300, "b": 750, "c": 10}
        turns = Rotation(1, {name: Row(cost, 1, "old") for name, cost in costs.items()})
        digests = dict.fromkeys("abc", "old")
        self.assertEqual(list(turns.choice(digests)), ["a"])
        turns.advance("a", digests)
        self.assertEqual(list(turns.choice(digests)), ["b"])

    def test_a_new_stage_comes_first(self):
        turns = Rotation(5, {"a": Row(360, 1, "old"), "b": Row(360, 1, "old")})
        self.assertEqual(list(turns.choice(dict.fromkeys("abz", "old"))), ["z", "a"])

    def test_each_round_searches_new_seeds(self):
        def seeds(round):
            slow = stages.Tiers(Path("programs"), "ci", Rotation(round, {}).seeds).slow()
            (search,) = (stage for stage in slow if stage.name == "nation-seeds")
            return [word for word in map(str, search.command) if "YILIAN_SEEDS" in word]

        self.assertEqual(seeds(1) + seeds(2), ["YILIAN_SEEDS=21-40", "YILIAN_SEEDS=41-60"])

    def test_the_table_is_read_as_it_was_written_or_refused(self):
        table = Path(self.enterContext(tempfile.TemporaryDirectory()), "stages.tsv")
        turns = Rotation(3, {"a": Row(7, 2, "beef"), "new": Row()})
        turns.write(turns.rows, table)
        self.assertEqual(Rotation.read(table), turns)
        table.write_text(table.read_text() + "<<<<<<< HEAD\n")
        with self.assertRaisesRegex(SystemExit, "at '<<<<<<< HEAD'"):
            Rotation.read(table)


class Watching(unittest.TestCase):
    def due(self, file):
        before, after = (rotation.digests(SLOW, {file: one}, stages.UNWATCHED) for one in "ab")
        return {name for name in NAMES if before[name] != after[name]}

    def test_a_change_makes_the_stages_of_its_subject_due(self):
        for file, due, other in [
            ("Sources/node/Consensus/A.swift", "simulations", "workbench"),
            ("contracts/claims/A.swift", "rules-1", "simulations"),
            ("Sources/documents/Documents/A.swift", "mutations", "routers"),
            ("Tests/desk/Workbench/stories.py", "workbench", "flows"),
            ("docs/operating/install.md", "operations", "manual-guides"),
            ("docs/guides/records.md", "manual-guides", "operations"),
        ]:
            self.assertEqual(self.due(file) & {due, other}, {due}, file)

    def test_any_other_code_makes_all_due_and_prose_none(self):
        for file in "Package.swift", "Sources/new/A.swift", "network/nation.json":
            self.assertEqual(self.due(file), set(NAMES), file)
        for file in "CHANGELOG.md", "contracts/claims/README.md", ".ci/stages.tsv":
            self.assertEqual(self.due(file), set(), file)

    def test_every_watched_path_exists(self):
        files = rotation.files()
        for path in {path for stage in SLOW for path in stage.watches}:
            self.assertTrue(any(file.startswith(path) for file in files), path)
