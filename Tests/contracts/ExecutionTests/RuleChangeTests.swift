import Cryptography
import Execution
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// The means of changing the rules, tried with a version that no release has.
struct RuleChangeTests {
  private static let next = BuiltinContracts.rules.newest + 1

  /// Its `reason` comes with version 2, and its `operator` with version 3.
  private static let plain = Method(
    "step", arguments: RecordStep.self, touches: { _ in [] },
    perform: { (_, _) throws(Refusal) in })

  private func versions(of method: Method, accepting call: RecordStep) -> [UInt64] {
    (1...4).filter { (try? method.form(in: $0)?.prepare(call.encoded)) != nil }
  }

  @Test("Tests know the newest version, and a change names it")
  func newest() {
    #expect(TestRules.newest == BuiltinContracts.rules.newest)
    #expect(RuleChange.newest == BuiltinContracts.rules.newest)
  }

  @Test("Every version before a field's own refuses it")
  func widened() {
    let second = Self.plain.widened(in: 2) { (call: RecordStep) in !call.reason.isEmpty }
    let amended = second.amended(in: 3, RecordStep.self) { (_, _, _) throws(Refusal) in }
    let stepwise = [second, amended].map {
      $0.widened(in: 3) { (call: RecordStep) in !call.operator.isEmpty }
    }
    let atOnce = Self.plain.widened(upTo: 3) { (call: RecordStep) in
      !call.operator.isEmpty ? 3 : !call.reason.isEmpty ? 2 : 1
    }
    for method in stepwise + [atOnce] {
      #expect(versions(of: method, accepting: RecordStep()) == [1, 2, 3, 4])
      #expect(versions(of: method, accepting: .with { $0.reason = "x" }) == [2, 3, 4])
      #expect(versions(of: method, accepting: .with { $0.operator = "x" }) == [3, 4])
    }
  }

  @Test(
    "Proposals and votes have each later field from its own version on", arguments: TestRules.all)
  func laterFields(rules: UInt64) throws {
    let fields: [(since: UInt64, set: (inout WireChange) -> Void)] = [
      (1, { $0.setSettings.heartbeatMs = 1 }),
      (2, { $0.setSettings.safeguards = ["payees"] }), (2, { $0.setSettings.lifted = ["payees"] }),
      (2, { $0.setSettings.custodians = [.init()] }), (2, { $0.setSettings.providers = [.init()] }),
      (2, { $0.setSettings.trial = true }), (2, { $0.setRegister.through = "hub" }),
      (2, { $0.setRegister.hub = [1].data }), (2, { $0.setChannel.trustRoot = [1].data }),
      (2, { $0.trustChain.successor = [1].data }),
      (3, { $0.setSettings.providers = [.with { $0.liveFace = true }] }),
      (5, { $0.retireChain = WireRetirement() }),
    ]
    var chain = try TestChain(rules: rules)
    for (since, set) in fields {
      let change = WireChange.with(set)
      #expect(change.rulesNeeded == since)
      for request in [chain.propose("p", [change]), chain.vote("p", [change])] {
        let code = try chain.refusal("g-fund", request)
        #expect((code == Refusal.Code.malformedArguments.name) == (rules < since), "\(change)")
      }
    }
  }

  @Test("A branch alone makes a version, which keeps the earlier changes and the bulk forms")
  func branch() throws {
    let book = RuleBook(BuiltinContracts.all.map { $0.branching(upTo: Self.next) })
    #expect(book.newest == Self.next)
    for (rules, isOn) in [(book, true), (book.without(.reservations), false)] {
      var chain = try TestChain.pairs(rules: Self.next)
      chain.executor = BlockExecutor(suite: chain.suite, rules: rules)
      let block = try chain.commit([
        chain.transaction("hospital", [chain.blue("1000000002")]),
        chain.transaction("centre", [chain.settle("2")]),
      ])
      #expect(block.bulkCalls == (isOn ? 2 : 0))
      try chain.given("hospital", chain.blue("1"))
      try chain.given("centre", chain.settle("1", naming: "1"))
      #expect(try chain.invoice("1").hasLink == isOn)
      if !isOn { try chain.given("centre", chain.link("1", with: "1")) }
    }
  }

  @Test("Each version asks for its own bulk form, also after an amendment")
  func bulkForms() {
    let forms = (1...4).map { BulkPutBlue.form(in: $0) }
    let bulk = BulkForm(
      inVersion: { forms[Int($0) - 1] }, name: { _, _ in false }, perform: { _, _, _ in false })
    let method = Self.plain.with(bulk: bulk)
      .amended(in: 3, RecordStep.self, bulk: bulk) { (_, _, _) throws(Refusal) in }
    for (version, form) in zip(UInt64(1)..., forms) {
      #expect(method.form(in: version)?.bulk === form)
    }
  }

  @Test("An amendment that would drop a bulk form, or hide a later form, stops the program")
  func misdeclared() async {
    await #expect(processExitsWith: .failure) {
      _ = RuleChangeTests.plain.with(bulk: BulkPutBlue.form(in: 1))
        .amended(in: 3, RecordStep.self) { (_, _, _) throws(Refusal) in }
    }
    await #expect(processExitsWith: .failure) {
      _ = RuleChangeTests.plain.since(3).amended(in: 2, RecordStep.self) {
        (_, _, _) throws(Refusal) in
      }
    }
  }

  @Test("Clients find a change from its first version on", arguments: RuleChange.allCases)
  func clients(change: RuleChange) {
    var settings = ChainSettings.standard
    settings.rulesVersion = change.since - 1
    #expect(!settings.has(change))
    for version in change.since...Self.next {
      settings.rulesVersion = version
      #expect(settings.has(change))
    }
  }
}
