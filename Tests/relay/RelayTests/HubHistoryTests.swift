import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// Random histories of two provinces that lock and post the same invoices through a hub, while
/// routers are slow, packets time out, windows fill and the hub's channel closes.
struct HubHistoryTests {
  @Test(
    "No invoice is overpaid, and all chains agree in the end",
    arguments: 1...4 as ClosedRange<UInt64>)
  func invariants(seed: UInt64) throws {
    var history = try HubHistory(seed: seed)
    #expect(try history.run(steps: 120) == [])
    let outcomes = try history.outcomes()
    #expect(outcomes.contains(.none) && outcomes.contains(.effect), "\(outcomes)")
  }

  @Test("The same checks find a hub that answers without the origin")
  func canary() throws {
    var history = try HubHistory(seed: 1, hubAnswersItself: true)
    #expect(try history.run(steps: 120).contains(.settledWithoutOrigin))
  }
}

private struct HubHistory {
  enum Breach { case overpaid, settledWithoutOrigin, postedAtHub, heldWithoutPacket, disagreeing }

  private static let numbers = ["1", "2"]
  private static let senders = [("fund", "office"), ("insurer", "insurance")]

  private let story: HubChains
  private let hubAnswersItself: Bool
  private var dice: SeededGenerator
  private var isClosed = false

  init(seed: UInt64, hubAnswersItself: Bool = false) throws {
    story = try HubChains()
    self.hubAnswersItself = hubAnswersItself
    dice = SeededGenerator(seed: seed)
    for number in Self.numbers { try story.givenPassed(number) }
  }

  /// - Returns: The breaches after the first step that has any.
  mutating func run(steps: Int) throws -> [Breach] {
    for _ in 0..<steps {
      try alignClocks()
      try step()
      let found = try breaches()
      guard found.isEmpty else { return found }
    }
    try drain()
    return try breaches() + (isAgreed() ? [] : [.disagreeing])
  }

  func outcomes() throws -> Set<RelayFailure> {
    let sent = try story.provinces.flatMap { try packets(of: $0.province, over: $0) }
    return Set(sent.map(\.outcome.failure))
  }

  private mutating func pick<Value>(_ values: [Value]) -> Value {
    values[Int.random(in: values.indices, using: &dice)]
  }

  private mutating func step() throws {
    let link = pick(story.provinces)
    switch Int.random(in: 0..<40, using: &dice) {
    case 0..<15: try act(in: link)
    case 15..<22: try carry(link)
    case 22..<27: try story.upstream.carry(from: story.hub)
    case 27..<31: try story.upstream.answer(to: story.hub)
    case 31..<35: try link.answer(to: link.province)
    case 35..<37: try timeOut(pick(story.links))
    case 37:
      let post = Exchange.post(pick(Self.numbers), 1_500, pick(["F1", "F2"]))
      try story.finance.submit("fund", post)
      try story.finance.run()
    case 38: try close(!isClosed && pick([true, false]))
    default: try alignClocks(ahead: 200_000)
    }
  }

  /// Both provinces draw from the same few names, so that their packets collide.
  private mutating func act(in link: Exchange) throws {
    let (number, (sender, unit)) = (pick(Self.numbers), pick(Self.senders))
    let lasting: UInt64 = pick([60_000, 3_600_000, 3_600_000])
    let invoice = try link.province.invoice(number) ?? InvoiceState()
    var id = "V\(Int.random(in: 0..<6, using: &dice))"
    let (type, body): (String, any Message)
    switch Int.random(in: 0..<10, using: &dice) {
    case 0..<6:
      let fen: Int64 = pick([1_000, 4_000, 7_000])
      (type, body) = ("invoice.post", HubChains.post(fen, id, on: number, unit: unit))
    case 6..<8:
      id = invoice.postings.first { $0.unit == unit }?.postingID ?? id
      type = "invoice.unpost"
      body = InvoiceRemoteUnpost.with {
        ($0.code, $0.number, $0.unit, $0.postingID) = (Exchange.code, number, unit, id)
      }
      // The end of a posting that does not count here is only told.
      guard invoice.postings.contains(where: { $0.unit == unit }) else { return }
    case 8:
      let expiry = (story.hub.timeMs / 200_000 + 2) * 200_000
      type = "invoice.lock"
      body = InvoiceRemoteLock.with {
        ($0.code, $0.number, $0.purpose, $0.expiresMs) = (Exchange.code, number, "claim", expiry)
      }
    default:
      type = "invoice.unlock"
      body = InvoiceRemoteUnlock.with {
        ($0.code, $0.number, $0.expiresMs) = (Exchange.code, number, invoice.hold.expiresMs)
      }
    }
    _ = try story.send(type, body, from: link, by: sender, lasting: lasting)
  }

  private func carry(_ link: Exchange) throws {
    try link.carry(from: link.province)
    guard hubAnswersItself else { return }
    for sent in try packets(of: link.province, over: link)
    where try story.hub.received(sent.packet.sequence, over: link.channel)?.outcome.open == true {
      let accepted = RelayReceivedPacket.with { $0.packet = sent.packet }
      let key = "\(link.channel):\(sent.packet.sequence)"
      try story.hub.given("fund", Forge.put(accepted.encoded, in: "relay.received", key))
    }
    try story.hub.run()
  }

  /// Times out the packets towards the origin that did not arrive in time.
  private func timeOut(_ link: Exchange) throws {
    for sent in try packets(of: link.province, over: link)
    where try sent.state == .sent && sent.packet.timeoutMs <= link.finance.timeMs
      && link.finance.received(sent.packet.sequence, over: link.channel) == nil
    {
      try link.timeOut(from: link.province, sequence: sent.packet.sequence)
    }
  }

  private mutating func close(_ closed: Bool) throws {
    guard closed != isClosed else { return }
    var terms = story.terms(story.upstream, on: story.hub)
    terms.closed = closed
    try story.hub.decide([WireChange(.setChannel(terms))])
    try story.hub.run()
    isClosed = closed
  }

  private func alignClocks(ahead: UInt64 = 0) throws {
    let now = (story.chains.map(\.timeMs).max() ?? 0) + ahead
    for chain in story.chains where chain.timeMs + 30_000 < now { try chain.run(at: now) }
  }

  private mutating func drain() throws {
    try close(false)
    try story.settle()
    // A packet may have been skipped in the second before its timeout.
    try alignClocks(ahead: 200_000)
    for link in story.links { try timeOut(link) }
    try story.settle()
  }

  private func packets(of chain: RelayChain, over link: Exchange) throws -> [RelaySentPacket] {
    try (0..<chain.channel(link.channel).sent).compactMap {
      try chain.sent($0 + 1, over: link.channel)
    }
  }

  /// The postings of a province's units, as a chain has them.
  private func postings(_ number: String, of link: Exchange, on chain: RelayChain) throws
    -> [(name: String, posting: InvoicePosting)]
  {
    let id = chain === link.province ? [] : link.province.id
    return try (chain.invoice(number)?.postings ?? []).filter { $0.chain.octets == id }.map {
      ("\($0.unit) \($0.postingID) \($0.amountFen)", $0)
    }
  }

  private func breaches() throws -> [Breach] {
    var found: [Breach] = []
    for number in Self.numbers {
      let origin = try story.finance.invoice(number) ?? InvoiceState()
      var payable = origin.postings.filter(\.chain.isEmpty).reduce(0) { $0 + $1.amountFen }
      for link in story.provinces {
        let accepted = try postings(number, of: link, on: story.finance).map(\.name)
        for (name, posting) in try postings(number, of: link, on: link.province)
        where !posting.hasPassage {
          payable += posting.amountFen
          if !accepted.contains(name) { found.append(.settledWithoutOrigin) }
        }
      }
      if max(payable, origin.postedFen) > origin.facts.amountFen { found.append(.overpaid) }
      if try story.hub.invoice(number)?.postings.isEmpty != true { found.append(.postedAtHub) }
    }
    let held = try story.provinces.reduce(0) { try $0 + story.hub.channel($1.channel).open }
    if try held != story.hub.channel("finance").unsettled { found.append(.heldWithoutPacket) }
    return found
  }

  private func isAgreed() throws -> Bool {
    try story.provinces.allSatisfy { link in
      try link.province.channel(link.channel).unsettled == 0
        && Self.numbers.allSatisfy { number in
          try Set(postings(number, of: link, on: link.province).map(\.name))
            == Set(postings(number, of: link, on: story.finance).map(\.name))
        }
    }
  }
}
