import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// Refusals that no other short story puts into a block. `FrozenRulesTests` wants one of each.
struct RareRelayRefusalTests {
  @Test("Postings are compared with a place, not with a chain")
  func notPlace() throws {
    let story = try Exchange()
    var comparison = InvoiceComparison()
    comparison.query = "Q1"
    comparison.entries = [InvoiceComparedPosting.with { $0.postingID = "V1" }]
    let packet = story.packet(
      "invoice.compare", comparison, by: "fund", from: story.finance, hasContent: false)
    #expect(Expected(try story.send(packet, from: story.finance))?.code == "invoice.not_place")
  }

  @Test("No payment is reported before the place has acknowledged the posting")
  func notSettled() throws {
    let story = try Exchange()
    let chain = story.finance
    var range = WireRegister()
    (range.kind, range.prefix) = ("invoice", Exchange.code)
    (range.organisation, range.place) = ("office", "bureau")
    try chain.decide([
      WireChange(.setChannel(Place.terms(on: chain))), WireChange(.setRegister(range)),
    ])
    try story.givenRecorded("1", on: chain)
    try chain.given("fund", Exchange.post("1", 10, "V1"))
    let report = InvoiceReportPayment.with {
      ($0.code, $0.number, $0.postingID) = (Exchange.code, "1", "V1")
      ($0.payment.timeMs, $0.payment.amountFen, $0.payment.transaction) = (chain.timeMs, 10, "T1")
    }
    let receipt = try chain.submit("fund", Exchange.call("reportPayment", report))
    #expect(Expected(receipt)?.code == "invoice.not_settled")
  }

  @Test("A second chain does not upload a settlement under a known id")
  func knownSettlement() throws {
    let first = try Exchange()
    let third = try RelayChain("national", .intl, number: 3, validators: 1, registers: [])
    let second = try Exchange(joining: third, to: first, over: "finance-national")
    var results: [String] = []
    for (story, number) in [(first, "1"), (second, "2")] {
      try story.givenShared(number)
      var upload = SettlementUpload()
      (upload.id, upload.unit, upload.amountFen) = ("S1", "office", 4_000)
      (upload.code, upload.number) = (Exchange.code, number)
      let packet = story.packet(
        "settlement.upload", upload, by: "fund", from: story.province, to: "clerk")
      try story.givenSent(packet, from: story.province)
      try story.carry(from: story.province)
      let received = try #require(try story.finance.received(1, over: story.channel))
      results.append(String(decoding: received.outcome.result, as: UTF8.self))
    }
    #expect(results == ["", "settlement.known"])
  }

  @Test("A unit does not post on a foreign chain's invoice before it has checked the evidence")
  func notVerified() throws {
    let chain = try RelayChain(
      "province", .intl, number: 1, validators: 1, registers: [], rules: TestRules.atLeast(2))
    let place = try Place(on: chain)
    var terms = Place.terms(on: chain)
    terms.trustRoot = Array("{}".utf8).data
    terms.messageTypes = ["invoice.share", "invoice.post"]
    let range = WireRegister.with { ($0.kind, $0.chain) = ("invoice", terms.remoteChain) }
    try chain.decide([WireChange(.setChannel(terms)), WireChange(.setRegister(range))])
    let share = InvoiceShare.with { $0.facts = Exchange.facts("1") }
    try chain.given(Place.gateway, place.deposit("invoice.share", share, id: "1"))
    let post = InvoiceRemotePost.with {
      ($0.code, $0.number, $0.unit) = (Exchange.code, "1", "office")
      ($0.postingID, $0.amountFen) = ("V1", 10)
    }
    var call = RelaySend.with { $0.packet = place.packet("any") }
    Crossing.empty(&call.packet)
    (call.packet.messageType, call.packet.body) = ("invoice.post", post.encoded.data)
    call.packet.sender = "fund"
    call.packet.businessKey = RelayContract.businessKey(of: call.packet) ?? ""
    let receipt = try chain.submit("fund", Exchange.call("send", call, of: "relay"))
    #expect(Expected(receipt)?.code == "invoice.not_verified")
  }
}
