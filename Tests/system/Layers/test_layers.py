"""Sees .ci/layers refuse each crossed border, in a small package that is otherwise in order."""

import contextlib
import runpy
import tempfile
import unittest
from pathlib import Path

LAYERS = runpy.run_path(str(Path(__file__).resolve().parents[3] / ".ci/layers"))
FOLDERS = """
    foundation/Wire ledger/Merkle contracts/BuiltinContracts runtime/Console runtime/HTTPServer
    node/NodeAPI node/NodeCore documents/Documents client/LedgerClient client/ChainWorkflows
    relay/RouterAssembly bureau/Workflows bureau/Flows desk/Desk yilian
""".split()
WORKFLOW = "Sources/bureau/Workflows/A.swift"
DESK = "Sources/desk/Desk/A.swift"
COMMAND = "Sources/yilian/A.swift"
RELAY = "contracts/relay/A.swift"
EXTENSIONS = {
    "contracts/claims/Debts.swift": """
extension Scope: Checked {}

extension Scope {
  package var debts: Int { 0 }
  var owed: Int { 0 }
  fileprivate var hidden: Int { 0 }
  init?(stored bytes: [UInt8]) {}
  mutating func check<Value>(
    debt: Value
  ) {
    let local = 0
  }
}
"""
}


def faults(files=None, uses=None, folders=FOLDERS, exceptions=()):
    """The faults of a package with these files, and these dependencies of its targets."""
    paths = {Path(folder).name: f"Sources/{folder}" for folder in folders}
    files = {
        "Package.swift": "\n".join(f'.target(name: "{name}")' for name in paths),
        "contracts/claims/Claim.swift": "public struct Claim {}",
        **(files or {}),
    }
    targets = {
        name: {
            "path": path,
            "type": "executable" if name == "yilian" else "library",
            "target_dependencies": (uses or {}).get(name, []),
            "sources": [f.removeprefix(f"{path}/") for f in files if f.startswith(f"{path}/")],
        }
        for name, path in paths.items()
    }
    with tempfile.TemporaryDirectory() as root, contextlib.chdir(root):
        for name, text in files.items():
            Path(name).parent.mkdir(parents=True, exist_ok=True)
            Path(name).write_text(text)
        return LAYERS["all_faults"](targets, set(exceptions))


class LayersTests(unittest.TestCase):
    def refused(self, words, **package):
        with self.subTest(**package):
            self.assertIn(words, "\n".join(faults(**package)))

    def accepted(self, **package):
        with self.subTest(**package):
            self.assertEqual(faults(**package), [])

    def test_areas_use_only_earlier_areas(self):
        names = "Wire Merkle BuiltinContracts Console NodeAPI Documents ChainWorkflows".split()
        names += ["Workflows", "Desk", "yilian"]
        for lower, upper in zip(names, names[1:]):
            self.accepted(uses={upper: [lower]})
            self.refused("which is above it", uses={lower: [upper]})
            # Changing the order of Package.swift does not help.
            self.refused("of a later area", uses={lower: [upper]}, folders=FOLDERS[::-1])

    def test_only_the_gate_reviews_a_claim(self):
        for code in [
            'step("review", with: Claims.asset(name))',
            'step("review", with: ClaimContract.asset(name))',
            "step(ClaimStep.approve.rawValue, with: Claims.asset(name))",
            'Plan("claim", "complete", call)',
        ]:
            self.refused("pass the gate", files={WORKFLOW: code})
            self.accepted(files={"Sources/bureau/PaymentWorkflows/Gate/ClaimGate.swift": code})
        self.accepted(files={WORKFLOW: 'step("return", with: Claims.asset(name))'})

    def test_every_target_is_in_an_area(self):
        self.refused("Stray is in no area", folders=[*FOLDERS, "Stray"])

    def test_foundation_imports_nothing_above_it(self):
        files = {"Sources/foundation/Wire/A.swift": "internal import Merkle"}
        self.refused("Wire may not import Merkle", files=files)

    def test_the_router_and_the_bureau_use_nothing_of_each_other(self):
        self.accepted(uses={"RouterAssembly": ["ChainWorkflows"], "yilian": ["RouterAssembly"]})
        for name in ["Workflows", "Desk"]:
            self.refused("which is above it", uses={"RouterAssembly": [name]})
            self.refused("RouterAssembly of the relay", uses={name: ["RouterAssembly"]})

    def test_node_does_not_use_documents(self):
        self.refused("NodeCore depends on Documents", uses={"NodeCore": ["Documents"]})

    def test_desk_and_router_use_nothing_of_the_node(self):
        for name in ["Desk", "RouterAssembly"]:
            self.accepted(uses={name: ["HTTPServer"]})
            self.refused(f"{name} depends on NodeAPI of the node", uses={name: ["NodeAPI"]})
            indirect = {name: ["LedgerClient"], "LedgerClient": ["NodeCore"]}
            self.refused(f"{name} depends on NodeCore of the node", uses=indirect)

    def test_only_programs_and_console_parse_arguments(self):
        code = "package import ArgumentParser"
        self.accepted(files={COMMAND: code, "Sources/runtime/Console/A.swift": code})
        for file in [WORKFLOW, DESK]:
            self.refused("may not import ArgumentParser", files={file: code})

    def test_flows_get_their_clock_files_and_database_handed_in(self):
        flow = "Sources/bureau/Flows/A.swift"
        self.accepted(files={flow: "try await clock.sleep(pause)"})
        for code in ["Task.sleep(for: pause)", "ContinuousClock.now", "FileManager.default"]:
            self.accepted(files={DESK: code})
            self.refused("use its FlowContext", files={flow: code})
        for name in ["HTTPServer", "Projection"]:
            files, uses = {flow: f"internal import {name}"}, {"Flows": ["HTTPServer"]}
            self.refused(f"Flows may not import {name}", files=files, uses=uses)

    def test_only_the_client_extends_remote_ledger(self):
        code = "import Foundation\nprivate extension RemoteLedger {}"
        self.accepted(files={WORKFLOW: code})
        for file in [COMMAND, DESK, "Sources/relay/RouterAssembly/A.swift"]:
            self.refused(f"{file}:2: only Sources/client and the bureau", files={file: code})

    def test_workflows_read_no_clock(self):
        self.accepted(files={WORKFLOW: "Date(timeIntervalSince1970: 0) // not Date()"})
        self.accepted(files={COMMAND: "Date()"})
        for code in ["Date()", "Date.now", "ContinuousClock.now", "SystemClock()", r'"\(Date())"']:
            self.refused("reads no clock", files={WORKFLOW: code})
            self.refused("reads no clock", files={"Sources/client/ChainWorkflows/A.swift": code})

    def test_workflows_import_no_server_or_console(self):
        uses = {"Workflows": ["Console", "HTTPServer"]}
        for name in ["Console", "HTTPServer", "Hummingbird"]:
            self.refused(f"may not import {name}", files={WORKFLOW: f"import {name}"}, uses=uses)

    def test_front_ends_build_no_contract_call(self):
        calls = ['ledger.prepare("post", call)', "desk.ledger\n  .prepare(\n  name: name)"]
        calls += ["remote.prepare(Funds.name, step, call)", "Transaction.Call(contract: name)"]
        load = ["Sources/yilian/Bench/A.swift", "Sources/yilian/Domains/LadderWorkload.swift"]
        for code in calls:
            self.accepted(files={file: code for file in [WORKFLOW, *load]})
            for file in [COMMAND, DESK, "Sources/desk/Desk/Workload.swift"]:
                self.refused("builds no contract call", files={file: code})
        self.accepted(files={COMMAND: "workflow.prepare(\n  in: session) as [Transaction.Call]"})

    def test_desk_uses_no_reflection(self):
        for code in ["Mirror(reflecting: options)", "Options._dumpHelp()"]:
            self.refused("no reflection", files={DESK: code})

    def test_only_one_module_makes_http_clients(self):
        makers = ["HTTPClient(configuration: own)", "HTTPClient.shared", "URLSession.shared"]
        for code in [*makers, "let client: HTTPClient = .init()"]:
            self.accepted(files={"Sources/runtime/OutboundHTTP/A.swift": code})
            for file in [WORKFLOW, DESK, COMMAND]:
                self.refused("use WebClient", files={file: code})
        self.accepted(files={DESK: "HTTPClientRequest(url: url)"})

    def test_only_domain_folders_name_a_domain(self):
        for folder in ["bureau/Workflows", "bureau/Flows", "desk/Desk/Domains"]:
            self.accepted(files={f"Sources/{folder}/A.swift": "Claim()"})
        for folder in ["client/ChainWorkflows", "client/ChainWorkflows/Records", "desk/Desk/Money"]:
            self.refused("Claim is of a domain", files={f"Sources/{folder}/A.swift": "Claim()"})

    def test_a_type_of_a_domain_is_seen_with_any_modifiers(self):
        for declaration in ["public nonisolated struct Debt {}", "package enum Debt {}"]:
            files = {"contracts/claims/Generated/claims.pb.swift": declaration, RELAY: "Debt()"}
            self.refused(f"{RELAY}: Debt is of a domain", files=files)

    def test_a_front_end_builds_no_plan(self):
        for code in ["DebtMethods.writeOff { $0.record = name }", 'Plan(debts, "writeOff", call)']:
            self.refused("builds no contract call", files={DESK: code})
            self.accepted(files={WORKFLOW: code})

    def test_generic_code_uses_no_extension_member_of_a_domain(self):
        uses = {"scope.owed": "owed", r"map(\.debts)": "debts", "Scope(stored: x)": "init(stored:)"}
        uses |= {"scope.check(\n  debt: x)": "check(debt:)", "extension Scope {\n  owed\n}": "owed"}
        for code, name in uses.items():
            self.refused(f"{RELAY}: {name} is of a domain", files={**EXTENSIONS, RELAY: code})
            for file in ["contracts/funds/A.swift", "contracts/A.swift"]:
                self.accepted(files={**EXTENSIONS, file: code})
        self.refused("debts is of a domain", files={**EXTENSIONS, DESK: "scope.debts"})
        self.accepted(files={**EXTENSIONS, "Sources/desk/Desk/Domains/A.swift": "scope.debts"})

    def test_other_things_may_have_the_name_of_such_a_member(self):
        codes = ["scope.hidden", "scope.local", "scope.check(packet: x)", "f(owed: 1) // .owed"]
        for code in [*codes, "map { owed in owed }"]:
            self.accepted(files={**EXTENSIONS, RELAY: code})
        self.accepted(files={**EXTENSIONS, DESK: "other.owed"})
        files = {**EXTENSIONS, RELAY: "other.owed"}
        self.accepted(files={**files, "Sources/ledger/Merkle/A.swift": "var owed = 0"})
        self.refused("owed is of a domain", files={**files, DESK: "var owed = 0"})

    def test_an_exception_covers_one_file_and_must_be_needed(self):
        exceptions = [("A.swift", "debts")]
        self.accepted(files={**EXTENSIONS, DESK: "scope.debts"}, exceptions=exceptions)
        files = {**EXTENSIONS, "Sources/desk/Desk/B.swift": "scope.debts"}
        for words in ["B.swift: debts is of a domain", "remove it from KNOWN_USES"]:
            self.refused(words, files=files, exceptions=exceptions)
