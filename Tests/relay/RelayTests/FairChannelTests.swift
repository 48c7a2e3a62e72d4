import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import TestSupport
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

  @Test("What all its carriers gave up is passed over at once, and nothing by the word of one")
  func givenUp() throws {
    let story = try Crossing()
    try story.givenSent("N1")
    var call = RelayGiveUp()
    (call.channel, call.sequence) = (Crossing.channel, 1)
    let giveUp = Exchange.call("giveUp", call, of: RelayContract.name)
    try #require(Crossing.carriers.count > 1)
    for carrier in Crossing.carriers {
      try story.here.given(carrier, giveUp)
      #expect(try !story.here.submit(carrier, giveUp).isDone)
      let proof = try Crossing.sync(story.here, to: story.there)
      let skipped = try story.there.submit("router", story.skip(1, proof))
      #expect(skipped.isDone == (carrier == Crossing.carriers.last))
    }
    #expect(try story.there.received(1)?.outcome.failure == .content)
  }

  @Test("A packet that another chain sent at the end of time stops no node")
  func endOfTime() throws {
    let story = try Crossing()
    var packet = story.packet("N1")
    (packet.sequence, packet.sentMs) = (1, .max)
    try story.here.given("sender", Forge.put(packet, at: 1))
    try story.here.run()
    let proof = try Crossing.sync(story.here, to: story.there)
    #expect(
      Expected(try story.there.submit("router", story.skip(1, proof)))?.code == "relay.not_late")
  }

  @Test("The copy of an annulled invoice ends, and the right invoice takes its place")
  func annulled() throws {
    let story = try Exchange()
    try story.givenShared("1")
    var (annul, status, share) = (RecordAnnul(), InvoiceUpdate(), InvoiceShare())
    annul.record = "\(Exchange.code):1"
    (status.code, status.number, status.version) = (Exchange.code, "1", 2)
    (share.facts, share.again) = (Exchange.facts("1"), 1)
    try story.finance.decide([WireChange(.annulRecord("invoice/\(annul.record)"))])
    try story.finance.given("governor", Exchange.call("annul", annul))
    try story.givenRecorded("1", on: story.finance)
    for (packet, expected) in [
      (
        story.packet(
          "invoice.status", status, by: "sender", from: story.finance, hasContent: false),
        InvoiceState.Status.annulled
      ), (story.packet("invoice.share", share, by: "patient", from: story.finance), .recorded),
    ] {
      try story.givenSent(packet, from: story.finance)
      try story.settle(from: story.finance)
      #expect(try story.province.invoice("1")?.status == expected)
    }
  }

  @Test("A hospital issues nothing in another's name, also within its own range")
  func institution() throws {
    let story = try Exchange()
    for (number, code, holder) in [("1", "hospital-1", "insurance"), ("2", "hospital-2", "office")]
    {
      var register = WireRegister()
      (register.kind, register.prefix, register.organisation) = ("institution", code, holder)
      try story.finance.decide([WireChange(.setRegister(register))])
      // At first the office is a platform, which records for all.
      #expect(((try? story.givenRecorded(number, on: story.finance)) != nil) == (number == "1"))
    }
  }

  @Test("Nobody shares a file that it cannot open, or takes the name of a status to come")
  func squatting() throws {
    let story = try Exchange()
    try story.givenRecorded("1", on: story.finance)
    var (share, status) = (story.share("1"), InvoiceUpdate())
    share.sender = "insurer"
    (status.code, status.number, status.version) = (Exchange.code, "1", 2)
    let early = story.packet(
      "invoice.status", status, by: "insurer", from: story.finance, hasContent: false)
    #expect(Expected(try story.send(share, from: story.finance))?.code == "record.not_reader")
    #expect(Expected(try story.send(early, from: story.finance))?.code == "message.other_facts")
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
    // The receiver is tested. Only version 1 sends these types without a consent on its ledger.
    let story = try Exchange(rules: 1)
    try story.province.givenRules(TestRules.version)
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
