import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// The province retires finance, whose invoice it has.
struct RetirementTests {
  private let exchange: Exchange
  private var province: RelayChain { exchange.province }

  init() throws {
    exchange = try Exchange(rules: RuleChange.retiredChains.since)
    try exchange.givenShared("1")
  }

  private func terms() throws -> WireChannelRecord {
    try #require(
      try province.value(of: Channel.asset(exchange.channel), as: WireChannelRecord.self))
  }

  private func close() throws {
    var terms = try terms()
    terms.closed = true
    try province.decide([WireChange(.setChannel(terms))])
  }

  private var retirement: WireChange {
    .with {
      $0.retireChain.chain = exchange.finance.id.data
      $0.retireChain.channels = [exchange.channel]
    }
  }

  private func refusal(of change: WireChange) throws -> String? {
    do {
      try province.decide([change])
      return nil
    } catch let unexpected as RelayChain.Unexpected {
      return Expected(unexpected.receipt)?.code
    }
  }

  @Test("A chain stays while a packet to it is under way")
  func underWay() throws {
    let notice = RelayNotice.with { $0.matter = "m" }
    var packet = exchange.packet("notice", notice, by: "sender", from: province)
    packet.businessKey = "k"
    try exchange.givenSent(packet, from: province)
    try close()
    #expect(try refusal(of: retirement) == Refusal.Code.channelInUse.name)
    try exchange.settle(from: province)
    #expect(try refusal(of: retirement) == nil)
    #expect(try refusal(of: retirement) == Refusal.Code.noChange.name)
  }

  @Test("A new chain gets none of its ranges, and an old invoice that it offers has no effect")
  func newChain() throws {
    let asset = InvoiceContract.asset(code: Exchange.code, number: "1")
    let before = try province.value(of: asset, as: InvoiceState.self)
    try close()
    try province.decide([retirement])
    let newcomer = try RelayChain(
      "national", .intl, number: 3, rules: RuleChange.retiredChains.since)
    let link = Exchange(newcomer, province, over: "new", like: try Crossing())
    for (chain, other) in [(newcomer, province), (province, newcomer)] {
      var terms = try terms()
      terms.id = link.channel
      terms.closed = false
      terms.localChain = chain.id.data
      terms.remoteChain = other.id.data
      terms.remoteRouters = [
        try other === province
          ? Crossing.router("router-p", number: 2) : Crossing.router("router-n", number: 3)
      ]
      try chain.decide([WireChange(.trustChain(other.record())), WireChange(.setChannel(terms))])
    }
    let range = WireChange.with {
      $0.setRegister.kind = "invoice"
      $0.setRegister.chain = newcomer.id.data
    }
    #expect(try refusal(of: range) == Refusal.Code.otherOrigin.name)
    try link.givenRecorded("1", on: newcomer)
    try link.givenSent(link.share("1"), from: newcomer)
    try link.settle(from: newcomer)
    #expect(try newcomer.sent(1, over: link.channel)?.state == .compensated)
    #expect(try before != nil && province.value(of: asset, as: InvoiceState.self) == before)
  }

  @Test("Trusting it again, as for its successor, lets its channel open")
  func readmitted() throws {
    let reopening = WireChange(.setChannel(try terms()))
    try close()
    try province.decide([retirement])
    #expect(try refusal(of: reopening) == Refusal.Code.retiredChain.name)
    try province.decide([WireChange(.trustChain(exchange.finance.record(revision: 2)))])
    #expect(try refusal(of: reopening) == nil)
  }
}
