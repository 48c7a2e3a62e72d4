import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import TestLedger
import TestSupport
import Wire

/// 31 provinces that compete for the same invoices, hour by hour, and one platform between them.
///
/// The books of what was paid are kept here, apart from the ledgers that they judge.
struct Country {
  /// How the platform and the way to it fail, in percent of the occasions.
  struct Faults {
    /// The bridge gets no answer in an hour. Documents wait, and may be late in the end.
    var outages = 0
    /// A document takes effect and its answer is lost, so it comes again.
    var lostAnswers = 0
    /// A document takes effect once more, hours after later ones.
    var repeats = 0
    /// The platform says yes and does nothing, or says no and locks.
    var lies = 0
    /// Of the new invoices, so many have their locks and payments forgotten some time later.
    var losses = 0
    /// Of the new invoices, so many are presented to a unit without a chain some time later.
    var outsiders = 0

    static let all = Self(
      outages: 45, lostAnswers: 10, repeats: 10, lies: 8, losses: 40, outsiders: 30)
  }

  /// A fund's reimbursement that has neither been paid nor given up.
  private struct Application {
    let province: Province
    let bill: Int
    let id: String
    let fen: Int64
    /// The fund pays when this hour has come and the posting is settled.
    let dueHour: Int
    let isWithdrawn: Bool
  }

  private enum Mishap {
    case loss(bill: String)
    case outsider(bill: String, fen: Int64)
    case repetition(RelayPacket, from: Province)
  }

  static let provinceCount = 31
  /// Hours in which applications come.
  private static let busyHours = 96

  let provinces: [Province]
  private(set) var platform = ReimbursementPlatform()
  private(set) var bills: [(facts: InvoiceFacts, origin: Province, holders: [Province])] = []
  /// What funds paid, by the index of the bill.
  private(set) var paidFen: [Int: Int64] = [:]
  /// Payments that left before the platform had said yes to their posting.
  private(set) var paidWithoutConsent = 0
  /// How often each thing happened.
  private(set) var counts: [String: Int] = [:]

  private var faults: Faults
  private let mayPay: (InvoiceState, InvoicePosting) -> Bool
  private var random: SeededGenerator
  private var hour = 0
  private var origins: [AssetID: Province] = [:]
  private var applications: [Application] = []
  private var consents: Set<String> = []
  private var mishaps: [Int: [Mishap]] = [:]
  /// Packets between provinces in the order of sending, with their outcome once they have arrived.
  private var crossing: [(packet: RelayPacket, from: Province, outcome: RelayAcknowledgement?)] = []
  /// By the code of the province: its bridge's outbox, the invoices that had an event, and the
  /// postings that it ever reported.
  private var outboxes: [String: [RelayPacket]] = [:]
  private var changed: [String: [AssetID]] = [:]
  private var reported: [String: [InvoiceComparedPosting]] = [:]

  init(
    seed: UInt64, faults: Faults,
    mayPay: @escaping (InvoiceState, InvoicePosting) -> Bool = { $0.isSettled($1) }
  ) throws {
    provinces = try (0..<Self.provinceCount).map { try Province($0) }
    (self.faults, self.mayPay, random) = (faults, mayPay, SeededGenerator(seed: seed))
  }

  /// Takes applications for four days. Then faults end, and comparisons repair the rest.
  mutating func run(applications count: Int) throws {
    for busy in 0..<Self.busyHours {
      let (start, end) = (count * busy / Self.busyHours, count * (busy + 1) / Self.busyHours)
      for number in start..<end { try apply(number) }
      try passHour()
    }
    for _ in 0..<72 { try passHour() }
    (faults, mishaps) = (Faults(), [:])
    for _ in 0..<72 { try passHour() }
    counts["unfinished"] = applications.count + crossing.count + outboxes.values.joined().count
  }

  private var nowMs: UInt64 { Province.startMs + UInt64(hour) * Province.hourMs }

  private mutating func note(_ what: String) { counts[what, default: 0] += 1 }

  private mutating func passHour() throws {
    hour += 1
    for province in provinces { province.nowMs = nowMs }
    for mishap in mishaps.removeValue(forKey: hour) ?? [] { try suffer(mishap) }
    try carry()
    for province in provinces.shuffled(using: &random) {
      try report(from: province)
      if hour % 24 == 12 { try compare(province) }
      try bridge(province)
    }
    applications = try applications.filter { try !finish($0) }
  }
}

// Funds.
extension Country {
  /// Three applications for each invoice on average: most at once, some days later.
  private mutating func apply(_ number: Int) throws {
    if number.isMultiple(of: 3) { issue() }
    let bill = max(0, bills.count - 1 - random.number(0..<(random.chance(20) ? bills.count : 4)))
    let (facts, origin, holders) = bills[bill]
    let province = random.chance(15) ? origin : provinces[random.number(0..<provinces.count)]
    if !holders.contains(where: { $0 === province }) { bills[bill].holders.append(province) }
    origin.share(facts, with: province)
    let fen = random.chance(50) ? Province.amountFen : Int64(random.number(1..<7_000))
    note("applications")
    do {
      let packet = try province.post(facts, "R\(number)", fen, origin: origin)
      dispatch(packet, about: facts.asset, from: province)
    } catch let refusal as Refusal where refusal.code.name.hasPrefix("invoice.") {
      return note("lost at the origin")
    }
    applications.append(
      Application(
        province: province, bill: bill, id: "R\(number)", fen: fen,
        dueHour: hour + random.number(0..<72), isWithdrawn: random.chance(10)))
  }

  private mutating func issue() {
    let origin = provinces[random.number(0..<provinces.count)]
    let facts = origin.record("\(bills.count)")
    bills.append((facts, origin, [origin]))
    origins[facts.asset] = origin
    platform.collect(facts)
    if random.chance(faults.losses) { plan(.loss(bill: facts.asset.key)) }
    guard random.chance(faults.outsiders) else { return }
    let outsider = Mishap.outsider(bill: facts.asset.key, fen: Int64(random.number(1..<10_000)))
    if random.chance(50) { mishaps[hour + 1, default: []].append(outsider) } else { plan(outsider) }
  }

  /// - Returns: Whether the application has ended.
  private mutating func finish(_ application: Application) throws -> Bool {
    guard hour >= application.dueHour else { return false }
    let (province, (facts, origin, _)) = (application.province, bills[application.bill])
    let invoice = try province.invoice(facts.asset)
    guard let posting = invoice.postings.first(where: { $0.postingID == application.id }) else {
      return true
    }
    if application.isWithdrawn || posting.place.status == .disputed {
      guard !posting.hasPassage else { return false }
      note("revocations")
      let packet = try province.unpost(facts, application.id, origin: origin)
      dispatch(packet, about: facts.asset, from: province)
      return false
    }
    guard mayPay(invoice, posting) else { return false }
    note("payments")
    paidFen[application.bill, default: 0] += application.fen
    guard consents.contains(application.id) else {
      paidWithoutConsent += 1
      return true
    }
    try province.reportPayment(facts, application.id, application.fen)
    dispatch(nil, about: facts.asset, from: province)
    return true
  }
}

// Routers.
extension Country {
  private mutating func dispatch(_ packet: RelayPacket?, about asset: AssetID, from: Province) {
    guard let packet else { return changed[from.code, default: []].append(asset) }
    guard packet.channel == Province.place else { return crossing.append((packet, from, nil)) }
    outboxes[from.code, default: []].append(packet)
  }

  /// Packets of a channel arrive in their order; outcomes come back in any.
  private mutating func carry() throws {
    var held: Set<[String]> = []
    for (packet, source, outcome) in exchange(&crossing, with: []) {
      guard let asset = RelayContract.origin(named: packet), let origin = origins[asset] else {
        continue
      }
      if let outcome, random.chance(70) {
        try source.acknowledge(packet, outcome)
        if outcome.failure == .effect { note("lost at the origin") }
        if outcome.failure == .timedOut { note("timeouts") }
        dispatch(nil, about: asset, from: source)
      } else if outcome != nil {
        crossing.append((packet, source, outcome))
      } else if held.contains([source.code, origin.code]) || random.chance(50) {
        held.insert([source.code, origin.code])
        crossing.append((packet, source, nil))
      } else {
        crossing.append((packet, source, try origin.receive(packet)))
      }
    }
  }

  private mutating func report(from province: Province) throws {
    for asset in changed.removeValue(forKey: province.code) ?? [] {
      for report in try province.invoice(asset).dueReports(to: Province.place) {
        try send(report, from: province)
      }
    }
  }

  private mutating func send(_ report: PlaceReport, from province: Province) throws {
    let asset = InvoiceContract.asset(code: report.entry.code, number: report.entry.number)
    guard let origin = origins[asset] else { return }
    let packet = try province.send(report, origin: origin)
    if report.kind == .refusal { note("freed at the origin") }
    if let name = InvoiceComparedPosting(reportedIn: packet),
      reported[province.code]?.contains(name) != true
    {
      reported[province.code, default: []].append(name)
    }
    dispatch(packet, about: asset, from: province)
  }

  private func expectation(
    _ name: InvoiceComparedPosting, on province: Province
  ) throws -> (report: PlaceReport, isDisputed: Bool)? {
    let invoice = try province.invoice(InvoiceContract.asset(code: name.code, number: name.number))
    return invoice.expectation(of: name.postingID, by: name.unit, at: Province.place)
      .map { ($0, invoice.isDisputed(name.postingID, by: name.unit)) }
  }

  private mutating func compare(_ province: Province) throws {
    var entries: [InvoiceComparedPosting] = []
    for name in reported[province.code] ?? [] {
      guard let (report, isDisputed) = try expectation(name, on: province) else { continue }
      if isDisputed { try send(report, from: province) } else { entries.append(report.entry) }
    }
    for question in InvoiceComparison.asking(about: entries, as: "h\(hour)") {
      outboxes[province.code, default: []].append(
        try province.send(InvoiceComparison.messageType, question))
    }
  }
}

// The platform.
extension Country {
  private mutating func plan(_ mishap: Mishap) {
    mishaps[hour + random.number(1..<60), default: []].append(mishap)
  }

  private mutating func suffer(_ mishap: Mishap) throws {
    switch mishap {
    case .loss(let bill):
      platform.forget(bill)
      // The worst moment for an outsider: the platform takes what was paid for free.
      if random.chance(faults.outsiders) { try suffer(.outsider(bill: bill, fen: 6_000)) }
    case .outsider(let bill, let fen):
      if platform.payOutsider(bill, fen, atMs: nowMs) { note("outsiders") }
    case .repetition(let packet, let province): _ = try take(packet, from: province)
    }
  }

  private mutating func take(
    _ packet: RelayPacket, from province: Province
  ) throws -> ReimbursementPlatform.Answer {
    try platform.take(packet.messageType, packet.body.octets, from: province.code, atMs: nowMs)
  }

  /// Delivers one document after the other, each until it has an answer.
  private mutating func bridge(_ province: Province) throws {
    guard !random.chance(faults.outages) else { return }
    while let packet = outboxes[province.code]?.first, let answer = try answer(packet, province) {
      outboxes[province.code]?.removeFirst()
      switch answer {
      case .done(let result): try province.settle(packet, .none, result)
      case .refused(let code):
        note(code)
        try province.settle(packet, .effect, Array(code.utf8))
      }
      try follow(packet, answer, on: province)
    }
  }

  /// - Returns: `nil` if the answer is lost.
  private mutating func answer(
    _ packet: RelayPacket, _ province: Province
  ) throws -> ReimbursementPlatform.Answer? {
    guard nowMs < packet.timeoutMs else { return .refused("gateway.late") }
    if random.chance(faults.repeats) { plan(.repetition(packet, from: province)) }
    if random.chance(faults.lies) {
      guard random.chance(50) else { return .done() }
      _ = try take(packet, from: province)
      return .refused("platform.error")
    }
    let answer = try take(packet, from: province)
    return random.chance(faults.lostAnswers) ? nil : answer
  }

  private mutating func follow(
    _ packet: RelayPacket, _ answer: ReimbursementPlatform.Answer, on province: Province
  ) throws {
    if let name = InvoiceComparedPosting(reportedIn: packet) {
      if answer == .done(), packet.messageType == "invoice.post" { consents.insert(name.postingID) }
      let asset = InvoiceContract.asset(code: name.code, number: name.number)
      return dispatch(nil, about: asset, from: province)
    }
    guard case .done(let bits) = answer else { return }
    for entry in try InvoiceComparison(serializedBytes: packet.body).differing(by: bits) {
      guard let (report, _) = try expectation(entry, on: province) else { continue }
      note("repairs")
      try send(report, from: province)
    }
  }
}
