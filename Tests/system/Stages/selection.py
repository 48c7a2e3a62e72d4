"""Divides the tests among the stages.

In each table, a test belongs to the first stage that has a beginning of its name. The empty
beginning takes all that are left. So a new test in memory runs by default, and a new test that
starts programs runs in a slow stage.
"""

import re
import sys
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "Manual"))
import pages  # noqa: E402

TESTS = Path(__file__).resolve().parents[2]


def suites(module, names):
    """Each name is `Suite` or `Suite/test`, without the ending `Tests`."""
    parts = (name.partition("/") for name in names.split())
    return [f"{module}Tests.{suite}Tests/{test and test + '('}" for suite, _, test in parts]


def modules(names):
    return [f"{name}Tests." for name in names.split()]


def nation_suites():
    """The workflows' suites that stand in a folder `Nation`."""
    return [
        f"{file.relative_to(TESTS).parts[1]}.{name}/"
        for file in sorted(TESTS.glob("*/*WorkflowsTests/Nation/**/*.swift"))
        for name in re.findall(r"\bstruct (\w+Tests)\b", file.read_text("utf-8"))
    ]


def end_to_end(names):
    return [f"EndToEndTests.EndToEnd/{name}{'(' if '/' in name else '/'}" for name in names.split()]


SWIFT = {
    "seeds": [
        *suites("Flows", "FaultyNation/faults"),
        *suites("PaymentWorkflows", "History/guarded HospitalHistory/slips"),
        *suites("Simulator", "Seed/run"),
    ],
    "end-to-end": end_to_end("Commands Validators Backups/oneNode ForeignChainStories/story"),
    "overload": end_to_end("Overload PeerWork/flood"),
    "node-faults": end_to_end(
        "BadDisks BadRequests BadStarts Chaos DamagedFiles Kills Lies LossyWires PeerWork SlowPhase"
        " Strangers Hangs"
    ),
    "node-life": end_to_end(
        "Archive Backups BlockCost Evidence Feed KeyRotation Listed LongHistories Membership"
        " MixedVersions OldData Readiness Settings SharedRequests Snapshot UnknownRules Years"
    ),
    "routers": end_to_end(
        "BankPlace ChainGateway Chains ForeignBatches ForeignChainStories Forwarding Identities"
        " Ministry PacketContents PacketOpenings Reimbursement Routers Shares SystemGateways"
    ),
    "commands": ["EndToEndTests.EndToEnd/"],
    "large-files": suites("Documents", "HostileFile/largest Print/large Print/largeKinds"),
    # These tests, or the programs that they run, would miss their deadlines in the background.
    "connections": [
        *modules("Gateway LedgerClient NodeAPI Projection Transport EndToEnd"),
        *suites("Documents", "Print SeveralInvoices HostileFile"),
        *suites("ChainWorkflows", "ThreadLane"),
        *suites("Foreign", "PeerConnection"),
    ],
    "simulations": [
        *modules("Simulator"),
        *suites("Consensus", "Network EpochNetwork Twins Model"),
        *suites("LedgerStore", "Checkpoint BaseTable"),
        *suites("Storage", "RocksDamage/lostEnd"),
    ],
    "mutations": [
        *suites("Documents", "Mutation WorkbookMutation Variation Recognition"),
        *suites("LightVerifier", "AlteredByte"),
        *suites("Foreign", "AlteredByte"),
        *suites("NodeCore", "Mutilation/altered"),
    ],
    "histories": [
        *suites("PaymentWorkflows", "History HospitalHistory"),
        *suites("Execution", "ArrivalOrder MoneyHistory Twin GovernanceTwin FrozenRules/planted"),
        *suites("Relay", "HubHistory IdentityTwin RelayTwin Country RouterWorld"),
    ],
    "nation-faults": suites("Flows", "FaultyNation GuardedNation JudgedCoverage HubCost RarePlot"),
    # The dearest stories, most of which repeat under several versions or orders of events.
    "nation-variants": [
        *suites(
            "ClaimWorkflows",
            "Correction/reissue Correction/typedDeductions Correction/reversedFamily"
            " Correction/order PersonYear/cap",
        ),
        *suites(
            "Flows",
            "LateFact/reissuedAndPaidAfterAll LateFact/reissuedWithSettlement LateFact/sameVisit"
            " LateFact/equalInvoices LateFact/paidAfterAll LateFact/replacement LateFact/refund"
            " LateFact/recoveredMonth LateFact/newNumber Application/citysPair",
        ),
        *suites("PaymentWorkflows", "MonthFund/clearedDebt MonthFund/deposit MonthFund/movedMoney"),
    ],
    # The neighbours of the stories in PromiseTests.
    "nation-bills": [
        *suites("ClaimWorkflows", "BillEntry PaperOrigin LikeBill CrossedFeature PaperReading"),
        *suites("PaymentWorkflows", "PaperMonth"),
        *suites("Flows", "OlderNeighbour"),
    ],
    "nation-debts": [
        *suites("Flows", "BankWord FreedRoom"),
        *suites("ClaimWorkflows", "BouncedCorrection"),
        *suites(
            "PaymentWorkflows",
            "ClearedYear OwedTreatment ProvinceMonth CaseTable PointChange PointBatch",
        ),
    ],
    "nation-authors": suites(
        "ClaimWorkflows", "PayeeAuthor OneHandler WrongLink CopiedPublication PolicyChange"
    ),
    "nation-policies": suites(
        "ClaimWorkflows", "CityYear ClaimFund NewerPolicy OwnCode StayFact UnclearPaper"
    ),
    "memory-nation": [*modules("Flows"), *nation_suites()],
    "contracts": [
        *modules("Execution Relay"),
        *modules("ChainWorkflows RecordWorkflows ClaimWorkflows PaymentWorkflows"),
    ],
    "unit": [""],
}

# The tests that run again under each older version of the rules, or with all safeguards.
OF_RULES = SWIFT["contracts"]
# These choose their versions themselves, or have no chain.
OF_ALL_RULES = [
    *suites("Execution", "FrozenRules BulkForm Coding Decoding"),
    *suites("ChainWorkflows", "ThreadLane PageCache"),
    *suites("ClaimWorkflows", "CityTable PolicyTable"),
    *nation_suites(),
]
OF_SAFEGUARDS = [
    *suites("Execution", "Consent RivalMoney RivalSettlement Pair Refusal Privacy Provider"),
    *suites("Execution", "RareMethod Use Settlement Decision Account"),
    "ExecutionTests.MoneySystemStories/",
    "ExecutionTests.ServiceSystemStories/",
]

# The classes of unittest, as `file.Class.`.
DESK = {
    "desk": [
        *(f"test_desk.{name}." for name in ("Records", "Tour", "Intruders")),
        "test_month.",
        "test_losses.Standby.",
    ],
    "desk-faults": [
        "test_database.",
        "test_following.",
        "test_going_back.",
        "test_homes.",
        "test_links.",
        "test_losses.",
        "test_readiness.",
    ],
    "desk-clients": ["test_clients.", "test_deadlines."],
    "proxies": ["test_proxies."],
    "desk-stories": [""],
}
FLOWS = {"flow-costs": ["flow_costs.", "flow_aged."], "flows": [""]}

WALKTHROUGHS = "Tests/system/Manual/walkthroughs"
PAGES = {
    "manual": [f"{WALKTHROUGHS}/one-invoice.md", "docs/guides/claims.md"],
    "manual-nations": [
        *("docs/start.md", "docs/operating/first-network.md"),
        *(f"{WALKTHROUGHS}/hub.md", f"{WALKTHROUGHS}/application.md"),
    ],
    "manual-guides": [""],
}

# The parts of scripts/test-released. The stage `released-chains` runs all others.
RELEASED = {
    "released": [
        *("opened-nation", "opened-nation-3", "opened-nation-4", "province", "legacy-province"),
        *("desks", "interface", "files", "format", "frozen", "version"),
    ],
    **{f"released-{part}": [part] for part in ("nation", "nation-3", "nation-4")},
}


def stage_of(name, table):
    return next(stage for stage, beginnings in table.items() if name.startswith(tuple(beginnings)))


def swift_tests(stage):
    """The beginnings of the stage's tests, and those among them that an earlier stage takes."""
    own = SWIFT[stage]
    earlier = (one for name in list(SWIFT)[: list(SWIFT).index(stage)] for one in SWIFT[name])
    return own, [one for one in earlier if one.startswith(tuple(own))]


def classes(files):
    for file in sorted(files):
        for name in re.findall(r"^class (\w+)", file.read_text("utf-8"), re.MULTILINE):
            yield f"{file.stem}.{name}."


def stories(stage, table, pattern):
    """The options of unittest that choose the stage's classes among the desk's stories."""
    found = classes(Path("Tests/desk/DeskStories").glob(pattern))
    return [f"-k{name}*" for name in found if stage_of(name, table) == stage]


def pages_of(stage):
    return [page for page in pages.for_one_shell(Path()) if stage_of(page, PAGES) == stage]
