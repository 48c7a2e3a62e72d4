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
    chain = try RelayChain("province", .intl, number: 1, validators: 1, registers: [], rules: 1)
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

  @Test("The recipient of a foreign chain's invoice confirms its evidence, or disputes it, once")
  func evidence() throws {
    try chain.givenRules()
    let place = try Place(on: chain)
    var terms = Place.terms(on: chain)
    (terms.trustRoot, terms.messageTypes) = (self.terms.trustRoot, ["invoice.share"])
    let range = WireRegister.with { ($0.kind, $0.chain) = ("invoice", terms.remoteChain) }
    try chain.decide([WireChange(.setChannel(terms)), WireChange(.setRegister(range))])
    let share = InvoiceShare.with { $0.facts = Exchange.facts("1") }
    try chain.given(Place.gateway, place.deposit("invoice.share", share, id: "1"))

    let confirm = InvoiceConfirmEvidence.with {
      ($0.code, $0.number, $0.sequence) = (Exchange.code, "1", 1)
    }
    let dispute = RelayDispute.with {
      ($0.channel, $0.sequence, $0.cause) = (terms.id, 1, "evidence.forged")
    }
    for call in [
      Exchange.call("confirmEvidence", confirm), Exchange.call("dispute", dispute, of: "relay"),
    ] {
      #expect(try !chain.submit("sender", call).isDone)
      try chain.given("clerk", call)
      #expect(try !chain.submit("clerk", call).isDone)
    }
    #expect(try chain.invoice("1")?.evidence.verifiedBy == ["office"])
    #expect(try place.state()?.blamed == 1)
  }

  @Test("A foreign chain gets its first range in the decision that sets its trust root")
  func ranges() throws {
    try chain.givenRules()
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
