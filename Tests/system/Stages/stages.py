"""The stages of scripts/test, and the share of the machine that each takes."""

import os
import sys

from scheduler import Stage

CORES = len(os.sched_getaffinity(0))
# A test that starts programs mostly waits for blocks, so a core has room for two.
LIMITS = {"slots": 2 * CORES, "background": CORES}
NETWORK = {"slots": 1}
# The chains of a nation with their routers and desks: about 20 processes. They all work at once,
# so on two cores only background stages run beside them.
NATION = {"slots": 4}
SECONDS_PER_STAGE = 7200

CONNECTING = r"^(Gateway|LedgerClient|NodeAPI|Projection|Transport)Tests\."
END_TO_END = r"^EndToEndTests\."
FLOWS = r"^FlowsTests\."
OF_RULES = r"^(Execution|Relay|Workflows)Tests\."
# These tests, or the programs that they run, would miss their deadlines in the background.
DEADLINES = r"\.(Print|SeveralInvoices|HostileFile|ThreadLane|PeerConnection)Tests"
SLOW = (
    r"^SimulatorTests\.|\.(Mutation|Variation|Recognition|AlteredByte|Checkpoint|FaultyNation)Tests"
    r"|\.(History|ArrivalOrder|BulkForm|PagedIndex|PlainXML|Migration|BaseTable|FrozenRules)Tests"
)
# These choose their versions themselves, or have no chain.
OF_ALL_RULES = r"\.(FrozenRules|BulkForm|Coding|Decoding)Tests"
OF_MONEY_AND_CONSENT = (
    r"^ExecutionTests\.(Consent|\w+SystemStories|Rival|Pair|MoneyHistory|Refusal|Privacy|Provider"
    r"|RareMethod|Use|(Settlement|Decision|Account)Tests)"
)
RELEASED_NATIONS = ["nation", "rules-nation", "demo-nation"]


def isolated(*command):
    limit = ["timeout", "--foreground", "--signal=KILL", SECONDS_PER_STAGE]
    return [*limit, "Tests/system/Released/isolated", "env", *command]


def as_root(command):
    return command if os.geteuid() == 0 else ["sudo", "env", f"PATH={os.environ['PATH']}", *command]


def background(name, *command):
    """A stage that only computes. It gets the time that the others leave."""
    return Stage(name, ["nice", "-n", 19, *isolated(*command)], {"background": 1})


def swift_tests(programs, only=None, skip=()):
    """`swift test` locks the build folder, so that two could not run at once."""
    return [
        *(programs / "yilianPackageTests.xctest", "--testing-library", "swift-testing"),
        *(["--filter", only] if only else []),
        *(word for pattern in skip for word in ("--skip", pattern)),
    ]


def source_checks(layers_after=None):
    unittest = [sys.executable, "-B", "-m", "unittest", "discover", "--start-directory"]
    return [
        Stage("lint", ["scripts/lint"]),
        Stage("layers", [".ci/layers"], after=layers_after),
        Stage("layer-rules", [*unittest, "Tests/system/Layers"]),
        Stage("stage-rules", [*unittest, "Tests/system/Stages"]),
    ]


def fast(programs):
    unit = swift_tests(programs, skip=[CONNECTING, END_TO_END, DEADLINES, SLOW])
    return [
        Stage("build", ["scripts/build-tests"]),
        # SwiftPM locks .build both to build in it and to describe the package.
        *source_checks(layers_after="build"),
        Stage("unit", unit, after="build"),
    ]


def preparation():
    """These may install packages, so they have the machine's network."""
    build = Stage("build", ["scripts/build-tests", "--ci"])
    return [build, Stage("tools", ["scripts/setup-tools"]), *source_checks()]


def tests(programs, kind, newest_rules, packages):
    """The queue. `kind` chooses the limits of the counts, and `packages` is a new folder."""
    live_counts = as_root(isolated("Benchmarks/live-counts", programs, "--hold", kind))
    return [
        # Alone, because other load changes how often threads sleep.
        Stage("live-counts", live_counts, dict.fromkeys(LIMITS, sys.maxsize)),
        *with_programs(programs, packages),
        *computing(programs, kind, newest_rules),
    ]


def with_programs(programs, packages):
    """Nations first, and apart from the others: the kernel gives each of their processes as much
    time as all other stages get together.
    """

    def suite(name, script, *arguments, takes=NETWORK):
        return Stage(name, isolated(f"scripts/test-{script}", programs, *arguments), takes)

    def serial(name, only, skip=()):
        return Stage(name, isolated(*swift_tests(programs, only, skip), "--no-parallel"), NETWORK)

    def released(name, *arguments, takes):
        return Stage(name, as_root(isolated("scripts/test-released", programs, *arguments)), takes)

    first, second = (f"{END_TO_END}EndToEnd/[{letters}]" for letters in ("A-F", "G-M"))
    unit = swift_tests(programs, skip=[CONNECTING, END_TO_END, DEADLINES, FLOWS, OF_RULES])
    package = isolated("scripts/package", "--programs", programs, "--out", packages, "--fast")
    return [
        Stage("packaging", package, {"background": 1}),
        suite("flows", "flows", takes=NATION),
        *(released(f"released-{part}", part, takes=NATION) for part in RELEASED_NATIONS),
        suite("bureau", "workbench", "--pattern", "*_day.py", takes=NATION),
        # The only test with the machine's network: pip fetches the Python client's dependencies.
        Stage("packages", ["scripts/test-packages", packages], NATION, after="packaging"),
        # It takes all slots, so that no later stage runs beside a nation.
        suite("manual", "manual", takes={"slots": sys.maxsize}),
        Stage("unit", ["nice", "-n", 19, *isolated(*unit)], NETWORK),
        # The longest of these starts first.
        suite("desk", "desk"),
        serial("end-to-end-1", first),
        serial("end-to-end-2", second),
        serial("end-to-end-3", END_TO_END, skip=[first, second]),
        # It makes its own namespaces, in which it boots containers.
        Stage("operations", ["scripts/test-operations", packages], NETWORK, after="packaging"),
        suite("workbench", "workbench"),
        # It mostly waits, so as the last stage it would leave the cores idle.
        serial("connections", CONNECTING),
        # It runs three parts at once.
        released("released", "--skip", *RELEASED_NATIONS, takes={"slots": 2}),
        suite("monitoring", "monitoring"),
        suite("clients", "clients"),
        suite("buckets", "buckets"),
        suite("devices", "devices"),
        serial("deadlines", DEADLINES),
    ]


def computing(programs, kind, newest_rules):
    def in_memory(name, setting, tests):
        """These allocate all the time, and start none of the programs."""
        return background(name, "LD_PRELOAD=libjemalloc.so.2", setting, *tests)

    yield in_memory("memory-nation", "YILIAN_SEEDS=1-20", swift_tests(programs, FLOWS))
    for version in range(1, newest_rules):
        # The histories would play version 2 in the place of version 1.
        repeated = [r"\.HistoryTests"] if version == 1 else []
        of_rules = swift_tests(programs, OF_RULES, skip=[DEADLINES, OF_ALL_RULES, *repeated])
        yield in_memory(f"rules-{version}", f"YILIAN_TEST_RULES={version}", of_rules)
    of_newest = swift_tests(programs, OF_RULES, skip=[DEADLINES])
    yield in_memory(f"rules-{newest_rules}", f"YILIAN_TEST_RULES={newest_rules}", of_newest)
    guarded = swift_tests(programs, OF_MONEY_AND_CONSENT)
    yield in_memory("safeguards", "YILIAN_TEST_SAFEGUARDS=all", guarded)
    counts = ["Benchmarks/counts", programs, "--hold", kind]
    # An unoptimised build is too slow to fill ten million assets in.
    if kind != "debug":
        yield background("large-counts", *counts, "--fill", 10_000_000)
    yield background("counts", *counts)
