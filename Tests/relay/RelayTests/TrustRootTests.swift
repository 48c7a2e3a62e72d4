import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@Suite("Decisions on a foreign chain")
struct TrustRootTests {
  private let chain: RelayChain
  private var terms = WireChannelRecord()

  init() throws {
    chain = try RelayChain("province", .intl, number: 1, validators: 1, registers: [])
    (terms.id, terms.localChain, terms.messageTypes) = ("fabric", chain.id.data, ["notice"])
    (terms.window, terms.maxTimeoutMs) = (Crossing.window, Crossing.maxTimeoutMs)
    terms.lead(to: "fabric", through: "router", suite: chain.suite)
    terms.trustRoot = Array("{}".utf8).data
  }

  private func refusal(_ kinds: WireChange.OneOf_Kind...) -> String? {
    let changes = kinds.map { WireChange($0) }
    return #expect(throws: RelayChain.Unexpected.self) { try chain.decide(changes) }
      .flatMap { Expected($0.receipt)?.code }
  }

  @Test("Version 1 of the rules has no trust root")
  func firstRules() {
    #expect(refusal(.setChannel(terms)) == "contract.malformed_arguments")
  }

  @Test("A foreign chain gets its first range in the decision that sets its trust root")
  func ranges() throws {
    try chain.decide([WireChange(.setSettings(.with { $0.rulesVersion = 2 }))])
    let range = WireRegister.with {
      ($0.kind, $0.prefix, $0.chain) = ("invoice", "46", terms.remoteChain)
    }
    var unproven = terms
    unproven.trustRoot.removeAll()
    #expect(refusal(.setRegister(range)) == "governance.unknown")
    #expect(refusal(.setChannel(unproven), .setRegister(range)) == "governance.unknown")
    try chain.decide([WireChange(.setChannel(terms)), WireChange(.setRegister(range))])
    #expect(try chain.value(of: Registers.asset, as: WireRegisters.self)?.registers == [range])
    var acknowledged = range
    acknowledged.place = "fabric"
    try chain.decide([WireChange(.setRegister(acknowledged))])
    let decided = try chain.value(of: Registers.asset, as: WireRegisters.self)
    #expect(decided?.registers == [acknowledged])
  }
}
