import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestLedger
import TestSupport
import Testing

/// No reimbursement twice (杜绝重复报销), whatever members of three chains do and routers leave out.
struct MoneyTests {
  private static let numbers = ["1", "2"]
  private static let amount: Int64 = 10_000

  @Test(
    "No history on three chains reimburses more than an invoice's amount",
    arguments: 1...8 as ClosedRange<UInt64>)
  func amount(seed: UInt64) throws {
    var random = SeededGenerator(seed: seed)
    let province = try Exchange()
    let third = try RelayChain("national", .sm, number: 3, validators: 1, registers: [])
    let national = try Exchange(joining: third, to: province, over: "finance-national")
    let finance = province.finance
    for number in Self.numbers { try province.givenRecorded(number, on: finance) }
    // The other invoice is shared at some time, or never.
    for exchange in [province, national] {
      try exchange.givenSent(exchange.share("1"), from: finance)
    }
    var naive = NaiveInvoices(amount: Self.amount)
    try province.settle(from: finance)
    try national.settle(from: finance)

    var postings = 0
    for step in 0..<100 {
      let exchange = random.chance(50) ? province : national
      let number = Self.numbers[random.number(0..<2)]
      let member = random.chance(50) ? "fund" : "insurer"
      let id = "V\(random.number(0..<3))"
      let amount = Int64(random.number(1..<8_000))
      switch random.number(0..<18) {
      case 0:
        _ = try finance.submit(member, Exchange.post(number, amount, id))
        naive.post(number, amount, as: "\(member) \(id)")
      case 1:
        _ = try finance.submit(member, Self.unpost(number, id))
        naive.postings[number]?["\(member) \(id)"] = nil
      // Late, so that there was something to reimburse before.
      case 2 where step > 50:
        _ = try? exchange.givenRecorded("R\(step)", reversing: number, on: finance)
        naive.reverse(number)
      case 2...7:
        _ = try exchange.send(
          Self.post(number, amount, id, by: member, over: exchange), from: exchange.province)
      case 8:
        _ = try exchange.send(
          Self.unpost(number, id, by: member, over: exchange), from: exchange.province)
      case 9:
        // Nobody carries it in time.
        let late = try exchange.send(
          Self.post(number, amount, id, by: member, over: exchange, lasting: 60_000),
          from: exchange.province)
        if late.isDone { try exchange.timeOut(from: exchange.province) }
      case 10...11: try exchange.carry(from: exchange.province)
      case 12...13:
        _ = try exchange.send(exchange.share("2"), from: finance)
        try exchange.settle(from: finance)
      case 14: #expect((try? exchange.givenRecorded(number, on: exchange.province)) == nil)
      case 15: #expect(try !exchange.race(from: exchange.province))
      default: try exchange.settle(from: exchange.province)
      }
      try naive.follow(exchange)
      for number in Self.numbers {
        let origin = try #require(try finance.invoice(number))
        #expect(origin.postedFen == naive.posted(number), "seed \(seed), step \(step)")
        #expect((origin.status == .reversed) == naive.reversed.contains(number))
        postings += try Self.check(
          number, [finance, province.province, national.province], "seed \(seed), step \(step)")
      }
    }
    // Otherwise this would not say much.
    #expect(postings > 40)
  }

  /// - Returns: How many postings count now.
  private static func check(
    _ number: String, _ chains: [RelayChain], _ place: String
  ) throws -> Int {
    let origin = try #require(try chains[0].invoice(number))
    #expect(origin.postedFen <= amount, "\(place)")
    // From version 3 on a reversed invoice keeps its postings, and nothing is paid on them.
    let live = TestRules.current < 3 ? origin.postings : origin.postings.filter(origin.isSettled)
    #expect(origin.status != .reversed || live.isEmpty, "\(place)")
    // What each chain has reimbursed by itself: settled, and not being taken back.
    let money = try chains.flatMap { chain in
      try chain.invoice(number)?.postings.filter { $0.chain.isEmpty && !$0.hasPassage } ?? []
    }
    #expect(money.reduce(0) { $0 + $1.amountFen } <= amount, "\(place)")
    return money.count
  }

  private static func unpost(_ number: String, _ id: String) -> RelayChain.Request {
    var unpost = InvoiceUnpost()
    (unpost.code, unpost.number, unpost.postingID) = (Exchange.code, number, id)
    return Exchange.call("unpost", unpost)
  }

  private static func post(
    _ number: String, _ amount: Int64, _ id: String, by member: String, over exchange: Exchange,
    lasting: UInt64 = 36_000_000
  ) -> RelayPacket {
    var post = InvoiceRemotePost()
    (post.code, post.number, post.amountFen) = (Exchange.code, number, amount)
    (post.unit, post.postingID) = (member == "fund" ? "office" : "insurance", id)
    return exchange.packet(
      "invoice.post", post, by: member, from: exchange.province, to: "clerk", hasContent: false,
      lasting: lasting)
  }

  private static func unpost(
    _ number: String, _ id: String, by member: String, over exchange: Exchange
  ) -> RelayPacket {
    var unpost = InvoiceRemoteUnpost()
    (unpost.code, unpost.number) = (Exchange.code, number)
    (unpost.unit, unpost.postingID) = (member == "fund" ? "office" : "insurance", id)
    return exchange.packet(
      "invoice.unpost", unpost, by: member, from: exchange.province, to: "clerk",
      hasContent: false, lasting: 36_000_000)
  }
}

/// The invoices at their origin, as a clerk with one sheet of paper would keep them.
private struct NaiveInvoices {
  let amount: Int64
  var postings: [String: [String: Int64]] = [:]
  var reversed: Set<String> = []
  /// The newest packet that was read, by channel.
  var read: [String: UInt64] = [:]

  func posted(_ number: String) -> Int64 { postings[number, default: [:]].values.reduce(0, +) }

  mutating func post(_ number: String, _ fen: Int64, as name: String) {
    // Both invoices have one patient, hospital and day, so one replaces the other.
    let taken = reversed.map(posted).reduce(posted(number), +)
    guard !reversed.contains(number), postings[number]?[name] == nil, taken + fen <= amount
    else { return }
    postings[number, default: [:]][name] = fen
  }

  mutating func reverse(_ number: String) {
    if TestRules.current >= 3 || posted(number) == 0 { reversed.insert(number) }
  }

  /// Reads the packets that arrived in time, but not what the contract made of them.
  mutating func follow(_ exchange: Exchange) throws {
    let channel = exchange.channel
    let newest = try exchange.finance.channel(channel).received
    for sequence in stride(from: read[channel, default: 0] + 1, through: newest, by: 1) {
      guard let packet = try exchange.finance.received(sequence, over: channel)?.packet else {
        continue
      }
      if packet.messageType == "invoice.post" {
        let act = try InvoiceRemotePost(serializedBytes: packet.body)
        post(act.number, act.amountFen, as: "\(channel) \(act.unit) \(act.postingID)")
      } else {
        let act = try InvoiceRemoteUnpost(serializedBytes: packet.body)
        postings[act.number]?["\(channel) \(act.unit) \(act.postingID)"] = nil
      }
    }
    read[channel] = newest
  }
}
