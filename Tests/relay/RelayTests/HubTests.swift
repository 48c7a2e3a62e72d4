import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

/// Invoices and postings that pass a hub: R34, I33, G13.
struct HubTests {
  private func code(_ receipt: Receipt) -> String? { Expected(receipt)?.code }

  private func postings(_ chain: RelayChain) throws -> [InvoicePosting] {
    try #require(try chain.invoice("1")).postings
  }

  @Test("A posting is settled only once the origin has accepted it, in the province's name")
  func settled() throws {
    let story = try HubChains.holding()
    let province = story.north.province
    let origin = try #require(try province.invoice("1")).head.origin
    #expect(origin.chain.octets == story.finance.id && origin.through.octets == story.hub.id)

    try story.north.answer(to: province)
    #expect(try story.result(of: story.north) == nil)
    #expect(try postings(province).map(\.hasPassage) == [true])

    try story.settle()
    #expect(try story.result(of: story.north) == "")
    #expect(try postings(province).map(\.hasPassage) == [false])
    let posting = try #require(try postings(story.finance).first)
    #expect(posting.chain.octets == province.id)
    #expect([posting.unit, posting.member, posting.postingID] == ["office", "fund", "V"])
    #expect(try postings(story.hub).isEmpty && story.hub.channel("north").open == 0)
  }

  @Test("Two provinces with the same ids are two units, and never exceed the amount")
  func twoProvinces() throws {
    let story = try HubChains.holding()
    try story.givenPosted(6_000, "V", from: story.south)
    try story.settle()
    #expect(try story.result(of: story.south) == "invoice.exceeds_remaining")
    #expect(try postings(story.south.province).isEmpty)

    try story.givenPosted(4_000, "V", from: story.south)
    try story.settle()
    #expect(try postings(story.finance).map(\.amountFen) == [6_000, 4_000])

    let unpost = InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (Exchange.code, "1", "office", "V")
    }
    #expect(try story.send("invoice.unpost", unpost, from: story.south).isDone)
    try story.settle()
    #expect(try postings(story.finance).map(\.chain.octets) == [story.north.province.id])
    #expect(try postings(story.south.province).isEmpty)
  }

  @Test("One province's lock holds against the other, which cannot end it")
  func lock() throws {
    let story = try HubChains()
    try story.givenPassed("1")
    let expiry = story.hub.timeMs + 3_600_000
    let lock = InvoiceRemoteLock.with {
      ($0.code, $0.number, $0.purpose, $0.expiresMs) = (Exchange.code, "1", "claim", expiry)
    }
    let unlock = InvoiceRemoteUnlock.with {
      ($0.code, $0.number, $0.expiresMs) = (Exchange.code, "1", expiry)
    }
    for link in story.provinces { #expect(try story.send("invoice.lock", lock, from: link).isDone) }
    try story.settle()
    #expect(try story.provinces.map(story.result) == ["", "invoice.locked"])

    for (link, result) in [(story.south, "invoice.locked"), (story.north, "")] {
      #expect(try story.finance.invoice("1")?.hold.chain.octets == story.north.province.id)
      #expect(try story.send("invoice.unlock", unlock, from: link).isDone)
      try story.settle()
      #expect(try story.result(of: link) == result)
    }
    #expect(try story.finance.invoice("1")?.hasHold == false)
  }

  @Test("The origin takes a hub's word only for the chains that it is a hub for")
  func otherChain() throws {
    let story = try HubChains(knowsSouth: false)
    try story.givenPassed("1")
    try story.givenPosted(100, "V", from: story.south)
    try story.settle()
    #expect(try story.result(of: story.south) == "contract.other_register")
    #expect(try postings(story.finance).isEmpty && postings(story.south.province).isEmpty)
  }

  @Test("The hub carries nothing for a chain that did not get the invoice from it")
  func notPassed() throws {
    let story = try HubChains()
    try story.givenPassed("1", to: [story.north])
    let unpost = InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (Exchange.code, "1", "office", "V")
    }
    let south = story.south.province
    var packet = story.south.packet(
      "invoice.unpost", unpost, by: "fund", from: south, hasContent: false)
    packet.sequence = 1
    let sent = RelaySentPacket.with { $0.packet = packet }
    try south.given("fund", Forge.put(sent.encoded, in: "relay.sent", "south:1"))
    let state = RelayChannelState.with { $0.sent = 1 }
    try south.given("fund", Forge.put(state.encoded, in: "relay.channel", "south"))
    try south.run()
    try story.south.carry(from: south)

    let outcome = try #require(try story.hub.received(1, over: "south")).outcome
    #expect(String(decoding: outcome.result, as: UTF8.self) == "message.not_shared")
    #expect(try !outcome.open && story.hub.channel("finance").sent == 0)
  }

  @Test("A posting whose second leg times out is taken back, and can be sent again")
  func timeout() throws {
    let story = try HubChains()
    try story.givenPassed("1")
    try story.givenPosted(100, "V", from: story.north, lasting: 120_000)
    try story.upstream.timeOut(from: story.hub)
    try story.settle()
    #expect(try story.result(of: story.north) == "timedOut")
    #expect(try postings(story.north.province).isEmpty && postings(story.finance).isEmpty)

    try story.givenPosted(100, "V", from: story.north)
    try story.settle()
    #expect(try postings(story.finance).count == 1)
  }

  @Test("A posting that the origin accepted counts, however late its answer comes")
  func lateAnswer() throws {
    let story = try HubChains()
    try story.givenPassed("1")
    try story.givenPosted(100, "V", from: story.north, lasting: 120_000)
    try story.upstream.carry(from: story.hub)
    #expect(throws: (any Error).self) { try story.north.timeOut(from: story.north.province) }
    try story.settle()
    #expect(try story.result(of: story.north) == "")
  }

  @Test("A closed channel to the origin fails new postings, and settles those that have arrived")
  func closed() throws {
    let story = try HubChains.holding()
    try story.upstream.carry(from: story.hub)
    var terms = story.terms(story.upstream, on: story.hub)
    terms.closed = true
    try story.hub.decide([WireChange(.setChannel(terms))])
    try story.givenPosted(100, "W", from: story.south)
    try story.settle()
    #expect(try story.provinces.map(story.result) == ["", "relay.channel_closed"])
    #expect(try postings(story.south.province).isEmpty)
  }

  @Test("A province that fills its share of the window leaves room for the other")
  func window() throws {
    let story = try HubChains()
    try story.givenPassed("1")
    for id in ["A", "B", "C", "D"] { try story.givenPosted(100, id, from: story.north) }
    let fifth = HubChains.post(100, "E", unit: "insurance")
    #expect(try story.send("invoice.post", fifth, from: story.north, by: "insurer").isDone)
    try story.north.carry(from: story.north.province)
    try story.givenPosted(100, "A", from: story.south)
    try story.settle()
    #expect(try story.provinces.map(story.result) == ["relay.window_full", ""])
    #expect(try postings(story.finance).count == 5 && postings(story.north.province).count == 4)
  }

  @Test("The origin's status reaches a copy two hops away")
  func status() throws {
    let story = try HubChains.holding()
    try story.givenPassed("2")
    try story.settle()
    try story.upstream.givenRecorded("3", reversing: "2", on: story.finance)
    for link in [story.upstream, story.south] {
      for number in ["1", "2"] { #expect(try story.tell(number, over: link).isDone) }
      try link.settle(from: link.finance)
    }
    #expect(try story.south.province.invoice("1")?.use.postedFen == 6_000)
    #expect(try story.south.province.invoice("2")?.status == .reversed)
  }

  @Test("Only a hub passes on, under a ground, and not what came through a hub")
  func twoHops() throws {
    let story = try HubChains()
    try story.givenPassed("1", to: [story.north])
    let province = story.north.province
    let hub = WireRegister.with { ($0.kind, $0.organisation) = ("hub", "office") }
    try province.decide([WireChange(.setRegister(hub))])
    let third = story.share("1", over: story.north, from: province)
    #expect(code(try story.north.send(third, from: province)) == "invoice.other_origin")

    var packet = story.share("1", over: story.south, from: story.hub)
    packet.recipient = "clerk"
    #expect(code(try story.south.send(packet, from: story.hub)) == "message.no_ground")

    let direct = try Exchange()
    try direct.province.givenRules()
    try direct.givenShared("1")
    let copy = story.share("1", over: direct, from: direct.province)
    #expect(code(try direct.send(copy, from: direct.province)) == "invoice.other_origin")
  }

  @Test("A register's channel leads to its hub, and version 1 of the rules has no such register")
  func registers() throws {
    let story = try HubChains()
    func refusal(_ chain: RelayChain, _ change: WireChange) -> String? {
      #expect(throws: RelayChain.Unexpected.self) { try chain.decide([change]) }
        .flatMap { code($0.receipt) }
    }
    let province = story.north.province
    var change = story.register("invoice", "46", of: story.finance, through: story.south)
    #expect(refusal(province, change) == "governance.unknown")
    change.setRegister.through = "north"
    #expect(refusal(try Exchange(rules: 1).province, change) == "contract.malformed_arguments")
    change.setRegister.hub = story.south.province.id.data
    #expect(refusal(province, change) == "governance.malformed")
  }
}
