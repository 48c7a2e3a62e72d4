import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import ChainWorkflows
@testable import MemoryNation

/// Beijing leaves the nation.
@Suite(.judged) struct LeavingTests {
  private static let channel = "beijing-national"

  @Test("The ranges of a chain whose records never crossed are freed, behind the hub only after it")
  func unused() async throws {
    let nation = try await Nation(rules: Nation.everywhere(RuleChange.retiredChains.since))
    try await nation.settle()
    let refusal = try await Nation.refusal { _ = try await retire(on: "national", in: nation) }
    #expect(refusal?.contains("channel close \(Self.channel)") == true)
    try await close(nation)
    let early = try await Nation.refusal { _ = try await retire(on: "hainan", in: nation) }
    #expect(early?.contains("must retire it first") == true)
    #expect(try await retire(on: "national", in: nation).isEmpty)
    #expect(try await retire(on: "hainan", in: nation).isEmpty)
    let card = try await ChainCard.of(nation["national"].ledger, routers: [])
    #expect(card.behind?.map(\.name).sorted() == ["finance", "hainan"])
  }

  @Test("Once a settlement has crossed, no new chain gets a range, and no vote frees one")
  func used() async throws {
    let nation = try await Nation(rules: Nation.everywhere(RuleChange.retiredChains.since))
    try await nation.record(
      settlement: Visit(1).settlementFile(insuredIn: "beijing", namesInvoice: false))
    try await nation.settle()
    try await close(nation)
    let hub = nation["national"]
    let ranges = try await retire(on: "national", in: nation)
    #expect(Set(ranges.map(\.kind)).isSuperset(of: ["claim", "settlement"]))
    #expect(try await retire(on: "hainan", in: nation).isEmpty == false)
    for var range in ranges {
      range.chain = nation["hainan"].ledger.genesis.lineageID.bytes.data
      let refusal = try await Nation.refusal { try hub.decide([WireChange(.setRegister(range))]) }
      #expect(refusal == "governance.other_origin")
    }
    let freeing = WireChange.with {
      $0.retireChain.chain = nation["beijing"].ledger.genesis.lineageID.bytes.data
      $0.retireChain.channels = [Self.channel]
      $0.retireChain.freesRanges = true
    }
    await #expect(throws: Objection.self) {
      try await hub["governor"].ledger.checkRetirements(among: [freeing])
    }
  }

  @Test("A later direct channel does not hide what has crossed through the hub")
  func formerHub() async throws {
    let nation = try await Nation(rules: Nation.everywhere(RuleChange.retiredChains.since))
    let (hainan, beijing) = (nation["hainan"], nation["beijing"].ledger.genesis)
    var trust = WireChainRecord(first: beijing)
    trust.revision = 1
    trust.trustingMs = ChainTrust.standardMs
    let direct = try await hainan.ledger.registers().registers
      .following(beijing.registers, of: beijing, on: hainan.ledger.genesis)
    try hainan.decide(
      [WireChange(.trustChain(trust))] + direct.map { WireChange(.setRegister($0)) })
    #expect(try await hainan.ledger.registers().registers.path(to: beijing.lineageID.bytes) == nil)
    #expect(try await retire(on: "hainan", in: nation).isEmpty == false)
  }

  private func close(_ nation: Nation) async throws {
    var terms = try await nation["national"].ledger.existingTerms(Self.channel)
    terms.closed = true
    try nation["national"].decide([WireChange(.setChannel(terms))])
  }

  /// - Returns: The ranges that Beijing keeps there.
  private func retire(on name: String, in nation: Nation) async throws -> [WireRegister] {
    let (chain, id) = (nation[name], nation["beijing"].ledger.genesis.lineageID.bytes)
    var clock = chain.clock
    clock.sleep = { _ in try chain.enactDecisions() }
    let governors = chain.governors.map { one in Governor(member: one) { chain[one.id].identity } }
    _ = try await JointDecision(on: chain["governor"].ledger, clock: clock) { _ in }
      .retire(id, hub: nation["national"].ledger, hours: 1, by: governors) { _ in }
    let registers = try await chain.ledger.registers().registers
    #expect(registers.isRetired(id))
    return registers.records.filter { $0.chain.octets == id }
  }
}
