import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// Every step from every status, of every kind of record that declares its steps.
struct StepTests {
  /// A kind with a record of it.
  struct Kind: CustomTestStringConvertible, Sendable {
    let contract: Contract
    let record: AssetID
    /// Puts a record in place, in this status.
    let given: @Sendable (inout TestChain, _ status: Int) throws -> Void
    let statuses: [Int: String]
    /// Who takes the steps, and who does so if that must be another.
    let members: (String, other: String)
    /// Steps whose own rules need more than a status. Their stories are with their contracts.
    let guarded: [String]

    var testDescription: String { contract.name }

    init<State: Recorded>(
      _ contract: Contract, _ state: State.Type, at record: AssetID,
      by members: (String, other: String), guarded: [String] = [],
      put: @escaping @Sendable (TestChain) throws -> Request
    ) where State.Status: CaseIterable {
      self.contract = contract
      self.record = record
      self.members = members
      self.guarded = guarded
      statuses = Dictionary(
        uniqueKeysWithValues: State.Status.allCases.map { ($0.rawValue, "\($0)") })
      given = { (chain, status) in
        try chain.given(members.0, put(chain))
        if contract.name == "fund" {
          let calls = try chain.preparations(
            of: record.key, teller: "bank", reviewers: [members.other])
          for call in calls { try chain.given(members.0, call) }
        }
        guard let known = chain.asset(record) else { return }
        var state = try State(strict: known.value, limit: Limits.valueBytes)
        state.status = State.Status(rawValue: status) ?? state.status
        chain.state.forge(record.indexKey(chain.suite), value: state.encoded)
      }
    }
  }

  static let kinds = [
    Kind(
      AccountContract.contract, AccountState.self, at: TestChain.account(1),
      by: ("desk", "desk-2")
    ) { $0.openAccount(1) },
    Kind(
      SettlementContract.contract, SettlementState.self, at: TestChain.settlement("1"),
      by: ("centre", "centre-2")
    ) { try $0.settle("1") },
    Kind(
      PublicationContract.contract, PublicationState.self, at: TestChain.publication("1"),
      by: ("press", "press-2"), guarded: ["discard"]
    ) { try $0.publish("1") },
    Kind(
      StatementContract.contract, StatementState.self, at: TestChain.asset("statement", "1"),
      by: ("everything", "everything-2"), guarded: ["uphold"]
    ) { $0.issue("1", .fundReport, to: "fund", ["spent": 1]) },
    Kind(
      ArchiveContract.contract, ArchiveState.self, at: TestChain.archive("1"),
      by: ("desk", "desk-2")
    ) { try $0.file("1") },
    Kind(
      ClaimContract.contract, ClaimState.self, at: TestChain.asset("claim", "1"),
      by: ("everything", "everything-2"), guarded: ["decide", "complete"]
    ) { $0.claim("1", .special, 100) },
    Kind(
      FundContract.contract, FundState.self, at: TestChain.asset("fund", "1"),
      by: ("everything", "everything-2"), guarded: ["accept", "order"]
    ) { try $0.generate("1", count: 1, 100, by: "everything") },
  ]

  private func chain(with method: Method) throws -> TestChain {
    try .money(rules: TestRules.atLeast(method.earlier.first?.rules ?? method.rules))
  }

  @Test("A step is possible exactly in the statuses that it declares", arguments: kinds)
  func steps(kind: Kind) throws {
    for method in kind.contract.methods where method.arguments == RecordStep.self {
      let transition = try #require(method.transition)
      for (status, name) in kind.statuses {
        var chain = try chain(with: method)
        try kind.given(&chain, status)
        let request = chain.step(kind.contract.name, method.name, kind.record.key) {
          $0.reason = "because"
        }
        let caller = transition.needsAnother ? kind.members.other : kind.members.0

        let refused = try chain.submit(caller, request).first?.refused

        let expected =
          name == "annulled"
          ? "record.not_found" : transition.from.contains(name) ? nil : "record.wrong_status"
        if expected == nil, kind.guarded.contains(method.name) {
          #expect(refused?.code.hasPrefix("record.") != true, "\(method.name) of \(name)")
          continue
        }
        #expect(refused?.code == expected, "\(method.name) of a record that is \(name)")
        if expected == nil {
          let value = try #require(chain.asset(kind.record)?.value)
          let state = try #require(BuiltinContracts.record(value, in: kind.record.namespace))
          #expect(state.statusName == transition.to)
          #expect(state.head.version == 2)
        }
      }
    }
  }

  @Test(
    "A step that another must take is refused to whoever worked on the record", arguments: kinds)
  func fourEyes(kind: Kind) throws {
    for method in kind.contract.methods {
      guard let transition = method.transition, transition.needsAnother,
        let status = kind.statuses.first(where: { transition.from.contains($0.value) })?.key
      else { continue }
      var chain = try chain(with: method)
      try kind.given(&chain, status)
      let request = chain.step(kind.contract.name, method.name, kind.record.key)
      let refused = try chain.submit(kind.members.0, request).first?.refused
      #expect(refused?.code == "record.same_member", "\(method.name)")
    }
  }

  @Test("The last version that a number can name is refused, and stops no node", arguments: kinds)
  func lastVersion(kind: Kind) throws {
    for method in kind.contract.methods where method.arguments == RecordStep.self {
      for status in kind.statuses.keys {
        var chain = try chain(with: method)
        try kind.given(&chain, status)
        let request = chain.step(kind.contract.name, method.name, kind.record.key, version: .max)
        #expect(try chain.submit(kind.members.0, request).first?.refused != nil)
      }
    }
  }

  @Test("Every kind that declares steps is tried here")
  func complete() {
    let declaring = BuiltinContracts.all.filter { contract in
      contract.methods.contains { $0.arguments == RecordStep.self }
    }
    #expect(declaring.map(\.name) == Self.kinds.map(\.contract.name))
  }
}
