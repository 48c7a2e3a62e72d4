import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

/// One member can neither stop a channel nor use up what others need of it.
struct FairChannelTests {
  @Test("What nobody can open holds up a channel for ten minutes, not until its timeout")
  func withheld() throws {
    let story = try Crossing()
    try story.givenSent("N1", timeoutMs: story.here.timeMs + 604_800_000)
    try story.givenSent("N2")
    let early = try Crossing.sync(story.here, to: story.there)
    let refused = try story.there.submit("router", story.skip(1, early))
    #expect(Expected(refused)?.code == "relay.not_late")

    for chain in [story.there, story.here] {
      try chain.run(at: chain.timeMs + RelayContract.Limit.withheldMs)
    }
    try story.here.run()
    let later = try Crossing.sync(story.here, to: story.there)
    try story.there.given("router", story.skip(1, later))

    #expect(try story.there.received(1)?.outcome.failure == .content)
    #expect(try story.there.submit("router", story.receive(2, later)).isDone)
    let answer = try Crossing.sync(story.there, to: story.here)
    try story.here.given("router", story.acknowledge(1, answer))
    #expect(try story.here.sent(1)?.state == .compensated)
  }

  @Test("Who fills the window leaves room for others")
  func window() throws {
    let story = try Crossing()
    for number in 1...4 { try story.givenSent("N\(number)") }
    let fifth = try story.here.submit("sender", story.send("N5"))
    #expect(Expected(fifth)?.code == "relay.window_full")

    var packet = story.packet("N6")
    packet.sender = "insurer"
    let other = try story.here.submit(
      "insurer", story.send("N6") { $0.packet.sender = "insurer" })

    #expect(other.isDone, "\(other)")
  }

  @Test("A document is its first sender's: others neither revoke it nor use up its versions")
  func documents() throws {
    let story = try Exchange()
    func outcome(_ type: String, version: UInt64, by member: String) throws -> String {
      let document = RelayDocument.with { ($0.key, $0.version) = ("patient-77", version) }
      try story.givenSent(
        story.packet(type, document, by: member, from: story.finance), from: story.finance)
      try story.settle(from: story.finance)
      let sent = try story.finance.sent(story.finance.channel().sent)
      return String(decoding: sent?.outcome.result ?? Data(), as: UTF8.self)
    }
    #expect(try outcome("authorisation.put", version: 1, by: "sender") == "")

    #expect(
      try outcome("authorisation.revoke", version: 2, by: "insurer") == "message.other_origin")
    #expect(try outcome("authorisation.put", version: .max, by: "sender") == "message.far_version")
    #expect(try outcome("authorisation.put", version: 2, by: "sender") == "")
  }

  @Test("Invoices are asked for on a ground that was decided on, and no number ends the asking")
  func requests() throws {
    let story = try Exchange()
    func outcome(_ number: UInt64, by member: String) throws -> String {
      let request = InvoiceRequest.with { ($0.number, $0.most) = (number, 5) }
      try story.givenSent(
        story.packet(
          "invoice.request", request, by: member, from: story.province, hasContent: false),
        from: story.province)
      try story.settle(from: story.province)
      let sent = try story.province.sent(story.province.channel().sent)
      return String(decoding: sent?.outcome.result ?? Data(), as: UTF8.self)
    }

    #expect(try outcome(1, by: "insurer") == "message.no_ground")
    #expect(try outcome(.max, by: "fund") == "")
    #expect(try outcome(1, by: "fund") == "")
  }

  @Test("Who does not own an invoice shares it only with those whom the terms name")
  func shares() throws {
    let story = try Exchange()
    try story.givenRecorded("1", on: story.finance)
    var share = InvoiceShare()
    share.facts = Exchange.facts("1")
    let packet = story.packet(
      "invoice.share", share, by: "hospital", from: story.finance, to: "insurer")
    #expect(
      Expected(try story.send(packet, from: story.finance))?.code == "message.no_ground")
    let own = story.packet(
      "invoice.share", share, by: "patient", from: story.finance, to: "insurer")
    #expect(try story.send(own, from: story.finance).isDone)
  }

  @Test("A shared invoice says what its origin does with it, also that it is reversed")
  func use() throws {
    let story = try Exchange()
    try story.givenRecorded("1", on: story.finance)
    try story.finance.given("fund", Exchange.post("1", 4_000, "V1"))
    try story.givenSent(story.share("1"), from: story.finance)
    try story.settle(from: story.finance)
    #expect(try story.province.invoice("1")?.use.postedFen == 4_000)

    var unpost = InvoiceUnpost()
    (unpost.code, unpost.number, unpost.postingID) = (Exchange.code, "1", "V1")
    try story.finance.given("fund", Exchange.call("unpost", unpost))
    try story.givenRecorded("2", reversing: "1", on: story.finance)
    let status = InvoiceUpdate.with {
      ($0.code, $0.number, $0.version) = (Exchange.code, "1", 4)
    }
    try story.givenSent(
      story.packet(
        "invoice.status", status, by: "hospital", from: story.finance, hasContent: false),
      from: story.finance)
    try story.settle(from: story.finance)

    let copy = try #require(try story.province.invoice("1"))
    #expect(copy.status == .reversed && copy.relatedNumber == "2" && copy.use.postedFen == 0)
    // The red one itself finds its blue one reversed by it.
    try story.givenSent(story.share("2", reversing: "1"), from: story.finance)
    try story.settle(from: story.finance)
    #expect(try story.province.invoice("2")?.isRed == true)
  }
}
