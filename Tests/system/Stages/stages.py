"""The stages of scripts/test in their three tiers, and the share of the machine that each takes."""

import os
import re
import sys
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path

import selection
from scheduler import Stage
from selection import suites

CORES = len(os.sched_getaffinity(0))
# A test that starts programs mostly waits for blocks, so a core has room for two.
LIMITS = {"slots": 2 * CORES, "background": CORES}
NETWORK = {"slots": 1}
NETWORKS = {"slots": 2}
# The chains of a nation with their routers and desks: about 20 processes. They all work at once,
# so on two cores only background stages run beside them.
NATION = {"slots": 4}
BACKGROUND = {"background": 1}
ALONE = dict.fromkeys(LIMITS, sys.maxsize)
SECONDS_PER_STAGE = 7200
IN_MEMORY = ("memory-nation", "contracts", "unit")

NODE = ("Sources/foundation/", "Sources/ledger/", "Sources/node/")
RULES = ("contracts/", "Sources/client/", "Sources/bureau/")
RELAY = ("Sources/relay/",)
DOCUMENTS = ("Sources/documents/",)
DESK = ("Sources/desk/", "clients/")
COMMANDS = ("Sources/yilian/", "Sources/runtime/", "packaging/")
# No slow stage depends on these, unless it watches a part of them.
UNWATCHED = (
    *("docs/", "Benchmarks/", "Tests/Fuzz/", "Tests/desk/", "Tests/runtime/", "Tests/system/"),
    *(".ci/generated", ".ci/lint-"),
)
# CI passes also if it skips these, so only a recorded run says that they passed.
MAY_BE_SKIPPED = ["buckets", "rocksdb"]
# Names that release 7b7eea7b took, and the stages that have their tests.
FORMER_NAMES = {
    "deadlines": ["connections", "large-files"],
    "large-counts": ["counts"],
    "packaging": ["packages"],
    **{
        f"end-to-end-{part}": ["end-to-end", "overload", "node-*", "routers", "commands"]
        for part in (1, 2, 3)
    },
}


def limited(*command):
    return ["timeout", "--foreground", "--signal=KILL", SECONDS_PER_STAGE, *command]


def isolated(*command):
    return limited("Tests/system/Released/isolated", "env", *command)


def as_root(command):
    return command if os.geteuid() == 0 else ["sudo", "env", f"PATH={os.environ['PATH']}", *command]


def background(name, *command):
    """A stage that only computes. It gets the time that the others leave."""
    return Stage(name, ["nice", "-n", 19, *command], BACKGROUND)


def watching(paths, *some):
    return [replace(stage, watches=(*stage.watches, *paths)) for stage in some]


def in_order(some, seconds):
    """The largest first. So nations run apart from other networks, which would starve beside them:
    the kernel gives each of a nation's processes as much time as all other stages get together.

    Of equal networks, the one with the most recorded `seconds` comes first. Started last, it would
    run on alone, and leave the cores idle while it waits for blocks.
    """

    def rank(stage):
        slots = stage.takes.get("slots", 0)
        return slots, seconds.get(stage.name, 0) if slots else 0

    return sorted(some, key=rank, reverse=True)


def unittests(folder, *options):
    return [sys.executable, "-B", "-m", "unittest", "discover", "-s", folder, *options]


def newest_rules():
    source = Path("Tests/support/TestSupport/TestRules.swift").read_text()
    return int(re.search(r"let newest: UInt32 = (\d+)", source)[1])


def preparation():
    """These may install packages, so they have the machine's network."""
    return [
        Stage("build", ["scripts/build-quick", "--tests"], prepares=True),
        Stage("tools", ["scripts/setup-tools", "desk", "workbench"], prepares=True),
    ]


def source_checks(layers_after=None):
    return [
        Stage("lint", ["scripts/lint"]),
        Stage("layers", [".ci/layers"], after=layers_after),
        Stage("layer-rules", unittests("Tests/system/Layers")),
        Stage("stage-rules", unittests("Tests/system/Stages")),
    ]


@dataclass
class Tiers:
    programs: Path
    # Chooses the limits of Benchmarks/live-counts.
    kind: str
    # Gives a range of so many new seeds.
    seeds: Callable

    def fast(self):
        tests = [Stage(name, self.swift(name), after="build") for name in IN_MEMORY]
        build = Stage("build", ["scripts/build-tests"], prepares=True)
        # SwiftPM locks .build both to build in it and to describe the package.
        return [build, *source_checks(layers_after="build"), *tests]

    def default(self):
        guarded = self.swift_tests(selection.OF_SAFEGUARDS)
        return [
            self.suite("first-day", "workbench", "--pattern", "first_day.py", takes=NATION),
            self.released("released", *selection.RELEASED["released"]),
            self.desk("desk"),
            self.with_deadlines("connections"),
            self.with_deadlines("end-to-end"),
            self.manual("manual", "help", "links", takes=NETWORK),
            self.suite("clients", "clients"),
            self.suite("devices", "devices"),
            self.suite("alert-rules", "monitoring", "--pattern", "test_rules.py"),
            *map(self.in_memory, [*IN_MEMORY, "seeds"]),
            self.in_memory("safeguards", "YILIAN_TEST_SAFEGUARDS=all", tests=guarded),
            background("tiers", *unittests("Tests/system/Stages", "--pattern", "check_tiers.py")),
        ]

    def slow(self):
        return [*self.of_nodes(), *self.of_rules(), *self.of_desks(), *self.of_operators()]

    def of_nodes(self):
        own_tests = ("Tests/foundation/", "Tests/ledger/", "Tests/node/")
        end_to_end = "Tests/system/EndToEndTests/"
        counts = "Benchmarks/counts .build/release --hold release"
        counts = f"scripts/build --product yilian-replay && {counts} && {counts} --fill 10000000"
        yield from watching(
            (*NODE, *own_tests),
            self.in_memory("simulations"),
            self.search("simulated-seeds", suites("Simulator", "Seed/run"), 60),
        )
        yield from watching(
            (*NODE, *DOCUMENTS, *own_tests, "Tests/documents/", "Tests/relay/ForeignTests/"),
            self.in_memory("mutations"),
        )
        yield from watching(
            (*NODE, end_to_end),
            # Its tests compare wall times, and need a flood of a certain rate.
            replace(self.with_deadlines("overload"), takes=ALONE),
            self.with_deadlines("node-faults"),
            self.with_deadlines("node-life"),
        )
        yield from watching(
            (*DOCUMENTS, "Tests/documents/"),
            # Each file has a minute, which it would exceed beside a network.
            replace(self.with_deadlines("large-files"), takes={"slots": sys.maxsize}),
        )
        yield from watching(
            (*NODE, *COMMANDS, "Tests/system/Devices/"),
            self.suite("device-faults", "devices", "--pattern", "outages.py", takes=NETWORK),
        )
        store = ("Sources/foundation/RocksStorage/", "Sources/foundation/CRocksDB/")
        # It has the machine's network: micromamba fetches the libraries.
        yield from watching(store, background("rocksdb", "scripts/test-rocksdb"))
        yield from watching((*RELAY, *RULES, end_to_end), self.with_deadlines("routers"))
        yield from watching(
            (*COMMANDS, *RULES, *DOCUMENTS, end_to_end), self.with_deadlines("commands")
        )
        yield from watching(
            (*NODE, "contracts/", "Benchmarks/count"),
            background("counts", *limited("sh", "-c", counts)),
        )
        yield from watching(
            (*NODE, *DOCUMENTS, "Benchmarks/live-counts", "Benchmarks/counting/"),
            self.live_counts("live-counts", self.programs, self.kind),
        )

    def of_rules(self):
        older = self.swift_tests(selection.OF_RULES, selection.OF_ALL_RULES)
        money = self.swift_tests(suites("Execution", "MoneyHistory"))
        seeds = f"YILIAN_SEEDS={self.seeds(20)}"
        yield from watching(
            (*RULES, *RELAY, "Tests/client/", "Tests/bureau/", "Tests/contracts/", "Tests/relay/"),
            *(
                self.in_memory(f"rules-{rules}", f"YILIAN_TEST_RULES={rules}", seeds, tests=older)
                for rules in range(1, newest_rules())
            ),
            self.in_memory("histories"),
            self.in_memory("guarded-money", "YILIAN_TEST_SAFEGUARDS=all", tests=money),
            self.search("history-seeds", suites("PaymentWorkflows", "History/guarded"), 20),
            self.search("hospital-seeds", suites("PaymentWorkflows", "HospitalHistory/slips"), 10),
            *(
                self.in_memory(f"nation-{part}")
                for part in ("variants", "bills", "debts", "authors", "policies", "faults")
            ),
            self.search("nation-seeds", suites("Flows", "FaultyNation/faults"), 20),
        )
        _, *nations = selection.RELEASED.items()
        taken = [part for parts in selection.RELEASED.values() for part in parts]
        yield from watching(
            (*NODE, *RULES, *RELAY, *DESK, "Tests/system/Released/", "Tests/Fixtures/releases/"),
            *(self.released(name, *parts) for name, parts in nations),
            self.released("released-chains", "--skip", *taken, takes=NETWORKS),
        )

    def of_desks(self):
        stories = "Tests/desk/DeskStories/"
        for name in selection.FLOWS:
            chosen = selection.stories(name, selection.FLOWS, "flow_*.py")
            stage = self.suite(name, "flows", *chosen, takes=NATION)
            yield from watching((*RULES, *RELAY, *DESK, stories), stage)
        yield from watching((*DESK, stories), self.desk("desk-stories"), self.desk("desk-faults"))
        proxies = (*DESK, *RELAY, stories, "Sources/runtime/", "packaging/proxies/")
        yield from watching(proxies, self.desk("proxies"))
        yield from watching((*DESK, stories, "docs/guides/desk.md"), self.desk("desk-clients"))
        yield from watching(
            (*DESK, "Tests/desk/Workbench/"),
            # All days but first_day.py, which the default has.
            self.suite("bureau", "workbench", "--pattern", "[!f]*_day.py", takes=NATION),
            self.suite("workbench", "workbench"),
        )

    def of_operators(self):
        yield from watching(
            (*COMMANDS, "Tests/system/Manual/"),
            self.manual("manual-nations", takes=NATION),
            self.manual("manual-guides", takes=NETWORKS),
        )
        # It has the machine's network: pip fetches the Python client's dependencies.
        packages = Stage("packages", ["scripts/test-packages", self.programs], NATION)
        yield from watching((*COMMANDS, *DESK, "Tests/system/Packages/"), packages)
        # It makes its own namespaces, in which it boots containers.
        operations = Stage("operations", ["scripts/test-operations", self.programs], NETWORKS)
        manuals = selection.pages.OF_MACHINES
        yield from watching((*COMMANDS, *manuals, "Tests/system/Operations/"), operations)
        # It has the machine's network: apt fetches the image's packages.
        container = Stage("container", ["scripts/test-container", self.programs], NATION)
        page = selection.pages.OF_CONTAINER
        yield from watching((*COMMANDS, page, "Tests/system/Container/"), container)
        rig = (*NODE, "Sources/runtime/", "Tests/system/Monitoring/")
        yield from watching((*rig, "packaging/monitoring/"), self.suite("monitoring", "monitoring"))
        buckets = self.suite("buckets", "buckets")
        buckets.command[:0] = ["sh", "-c", 'scripts/setup-tools buckets && exec "$@"', "sh"]
        yield from watching((*rig, "Tests/system/Buckets/"), buckets)

    def release(self):
        """These need builds of their own, or are larger forms of other stages' tests."""
        programs = Path(".build/release").absolute()
        demo = isolated(f"YILIAN_PROGRAMS={programs}", "YILIAN_FILES=.", "packaging/demo")
        tests = (f"scripts/test-{name} .build/packages" for name in ("packages", "container"))
        packages = " && ".join(["scripts/package", *tests])
        optimised = [
            self.live_counts("release-counts", programs, "release"),
            Stage("release-demo", [*demo, "--verbose"], NATION),
            Stage("release-packages", ["YILIAN_SLOW=1", "sh", "-c", packages], NATION),
            Stage("upgrade-trial", ["scripts/upgrade-trial", "--new", programs], NATION),
        ]
        model = "swift test --scratch-path .build-model -c release -Xswiftc -enable-testing"
        provinces = self.swift_tests(suites("Flows", "HubCost"))
        return [
            Stage("release-build", ["scripts/build"], ALONE),
            *(replace(stage, after="release-build") for stage in optimised),
            self.in_memory("all-provinces", "YILIAN_ALL_PROVINCES=1", tests=provinces),
            background("model", "env", "YILIAN_MODEL=1", *model.split(), "--filter", "ModelTests"),
            Stage("fuzz", ["scripts/fuzz"], ALONE),
            Stage("benchmarks", ["--chdir=Benchmarks", "swift", "package", "benchmark"], ALONE),
        ]

    def swift_tests(self, only, skip=()):
        """`swift test` locks the build folder, so that two could not run at once."""

        def pattern(beginnings):
            return f"^({'|'.join(map(re.escape, beginnings))})"

        return [
            *(self.programs / "yilianPackageTests.xctest", "--testing-library", "swift-testing"),
            *("--no-parallel", "--filter", pattern(only)),
            *(["--skip", pattern(skip)] if skip else []),
        ]

    def swift(self, name):
        return self.swift_tests(*selection.swift_tests(name))

    def in_memory(self, name, *settings, tests=None):
        """These allocate all the time. But some tests of `unit` run programs under Valgrind."""
        allocator = [] if name == "unit" else ["LD_PRELOAD=libjemalloc.so.2"]
        return background(name, *isolated(*allocator, *settings, *(tests or self.swift(name))))

    def search(self, name, test, count):
        seeds = f"YILIAN_SEEDS={self.seeds(count)}"
        return self.in_memory(name, seeds, tests=self.swift_tests(test))

    def with_deadlines(self, name):
        return Stage(name, isolated(*self.swift(name)), NETWORK)

    def suite(self, name, script, *arguments, takes=NETWORK):
        return Stage(name, isolated(f"scripts/test-{script}", self.programs, *arguments), takes)

    def desk(self, name):
        return self.suite(name, "desk", *selection.stories(name, selection.DESK, "test_*.py"))

    def manual(self, name, *checks, takes):
        pages = selection.pages_of(name)
        return watching(pages, self.suite(name, "manual", *pages, *checks, takes=takes))[0]

    def released(self, name, *arguments, takes=NATION):
        return Stage(name, as_root(self.suite(name, "released", *arguments).command), takes)

    def live_counts(self, name, programs, kind):
        """Alone, because other load changes how often threads sleep."""
        command = isolated("Benchmarks/live-counts", programs, "--hold", kind)
        return Stage(name, as_root(command), ALONE)
