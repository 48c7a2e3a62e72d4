public import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// Postings, as they are reported to the place that locks invoices too (I27, I30).

/// What a comparison with a place found.
public struct PlaceComparison: Sendable {
  /// Postings, and ends of postings, that the place was asked about.
  public var compared = 0
  /// Those that the place did not hold as the ledger does. Each was reported again.
  public var repaired: [InvoiceComparedPosting] = []
  /// Postings that the place had acknowledged and now refuses: people must look at them.
  public var disputed: [InvoiceComparedPosting] = []
  /// Those of which the place said nothing in time, or whose report could not be sent.
  public var unanswered = 0
  /// How many the place confirmed.
  public var confirmed: Int = 0
  /// Those that it did not confirm, whether their new reports were answered or not.
  public var differing: [InvoiceComparedPosting] = []
  /// Those that it gave no verdict on: it was silent, or a report is due or under way.
  public var notCompared: [InvoiceComparedPosting] = []
}

extension Forwarder {
  /// Events after which a report may be due.
  private static let postingEvents: Set = [
    "post", "unpost", "reportPayment", "acknowledge", "compensate",
  ]
  /// How long a refused posting waits after its origin did not free it, in milliseconds.
  private static let releasePauseMs: UInt64 = 600_000
  private static let purpose = "报销入账"

  /// Whether the channel leads to a place that takes reports.
  public var takesReports: Bool {
    way.terms.leadsToPlace && way.terms.messageTypes.contains("invoice.post")
  }

  /// Sends the reports that are due. Each answer is an event, and leads to the next report.
  var placeReports: Lane {
    Lane(
      name: [way.terms.id, identity.member, "reports"].joined(separator: " "),
      concerns: {
        $0.asset.namespace == InvoiceContract.name && Self.postingEvents.contains($0.operation)
      },
      handle: { changes in
        let assets = changes.map { $0.assets[0] }
        let invoices = try await invoices(assets)
        let due = invoices.flatMap { invoice in
          invoice.state.dueReports(to: way.terms.place).map { (invoice: invoice, report: $0) }
        }.filter { member.reports(for: $0.report.entry.unit, registers) }
        var outcomes: [AssetID: Outcome] = [:]
        for ((invoice, _), outcome) in zip(due, try await send(due)) {
          outcomes[invoice.asset] = max(outcomes[invoice.asset] ?? .done, outcome)
        }
        return assets.map { outcomes[$0] ?? .done }
      })
  }

  /// An invoice as it is proven now.
  private struct ProvenInvoice {
    let asset: AssetID
    let state: InvoiceState
    let events: UInt64
  }

  /// Those that exist, each once.
  private func invoices(_ assets: [AssetID]) async throws -> [ProvenInvoice] {
    var known: Set<AssetID> = []
    let values = try await ledger.allValues(of: assets.filter { known.insert($0).inserted })
    return try values.compactMap(\.self).map {
      ProvenInvoice(
        asset: $0.asset, state: try ledger.invoiceState($0.value), events: $0.leaf.sequence + 1)
    }
  }

  /// - Returns: For each report, `done` if it was sent.
  private func send(_ due: [(invoice: ProvenInvoice, report: PlaceReport)]) async throws
    -> [Outcome]
  {
    guard !due.isEmpty else { return [] }
    var outcomes = due.map { _ in Outcome.waiting }
    var (calls, places, sent) = ([Transaction.Call](), [Int](), [AssetID: UInt64]())
    for (place, (invoice, report)) in due.prefix(try await room()).enumerated() {
      let body = report.body(version: invoice.events + sent[invoice.asset, default: 0])
      let packet = packet(report.messageType, body, to: way.terms.place, for: Self.purpose)
      let call =
        report.kind == .refusal
        ? try await release(packet, at: invoice.state.head.origin.source)
        : try ledger.prepareSend(packet, content: nil, over: way, by: identity)
      guard let call else { continue }
      sent[invoice.asset, default: 0] += 1
      calls.append(call.call)
      places.append(place)
    }
    guard !calls.isEmpty else { return outcomes }
    for (place, receipt) in zip(places, try await ledger.submit(calls, by: identity)) {
      guard case .refused(let refused) = receipt.outcome else {
        outcomes[place] = .done
        continue
      }
      if !Self.passing.contains(refused.code) {
        outcomes[place] = .failed(reason: "\(LedgerClientFault(refused))")
      }
    }
    return outcomes
  }

  /// Frees a refused posting at its origin, over the channel that the posting took.
  /// - Returns: `nil` if an attempt failed a short time ago.
  private func release(_ unpost: RelayPacket, at origin: [UInt8]) async throws -> PreparedCall? {
    var packet = unpost
    packet.destinationChain = origin.data
    // A posting and its end have the same business key.
    let key = RelayContract.businessKey(of: packet) ?? ""
    guard let post = try await sent("invoice.post", key: key) else { return nil }
    let attempt = try await sent(packet.messageType, key: key)
    guard nowMs() >= (attempt?.sentMs ?? 0) + Self.releasePauseMs else { return nil }
    (packet.channel, packet.recipient) = (post.channel, post.recipient)
    let way = try await ledger.way(over: post.channel)
    packet.timeoutMs = nowMs() + way.terms.maxTimeoutMs / 2
    return try ledger.prepareSend(packet, content: nil, over: way, by: identity)
  }

  private func sent(_ type: String, key: String) async throws -> RelayPacket? {
    guard let use = try await ledger.sentPacket(of: type, key: key) else { return nil }
    let asset = RelayContract.sent(use.channel, use.sequence)
    return try await ledger.message(RelaySentPacket.self, of: asset).message?.packet
  }
}

// The daily comparison.
extension Forwarder {
  /// Packets that are read, and postings that are compared, at once.
  private static let pageCount = 512

  /// Asks the place about each posting that was reported to it since a time, and reports again what
  /// it has lost, let expire or kept too long. Repeating it is harmless.
  /// - Parameters:
  ///   - name: Used once on the channel: at most 24 letters, digits or `-`.
  ///   - patience: For each answer of the place. After the first silence nothing more is asked.
  public func compare(
    sinceMs: UInt64, as name: String, patience: Duration
  ) async throws -> PlaceComparison {
    let reported = try await reported(sinceMs: sinceMs)
    var found = PlaceComparison()
    for start in stride(from: 0, to: reported.count, by: Self.pageCount) {
      let page = Array(reported[start...].prefix(Self.pageCount))
      guard found.unanswered == 0 else {
        found.unanswered += page.count
        found.notCompared += page
        continue
      }
      try await compare(page, as: "\(name)-\(start / Self.pageCount)", patience, into: &found)
    }
    return found
  }

  private func compare(
    _ names: [InvoiceComparedPosting], as name: String, _ patience: Duration,
    into found: inout PlaceComparison
  ) async throws {
    let expected = try await expectations(names)
    // A dispute may be over at the place, whatever it answers here.
    var differing = expected.filter(isDisputed).map(\.report.entry)
    let asked = expected.filter { !isDisputed($0) }.map(\.report.entry)
    found.compared += expected.count
    let known = Set(expected.map { Self.name(of: $0.report.entry) })
    found.notCompared += names.filter { !known.contains(Self.name(of: $0)) }
    for question in InvoiceComparison.asking(about: asked, as: name) {
      guard found.unanswered == 0, let answer = try await ask(question, patience) else {
        found.unanswered += question.entries.count
        found.notCompared += question.entries
        continue
      }
      let unconfirmed = question.differing(by: answer)
      found.confirmed += question.entries.count - unconfirmed.count
      differing += unconfirmed
    }
    found.differing += differing
    let repairs = try await repair(differing, patience)
    found.unanswered += repairs.unanswered
    for repaired in try await expectations(repairs.answered) {
      if isDisputed(repaired) {
        found.disputed.append(repaired.report.entry)
      } else {
        found.repaired.append(repaired.report.entry)
      }
    }
  }

  private static func name(of entry: InvoiceComparedPosting) -> [String] {
    [entry.code, entry.number, entry.unit, entry.postingID]
  }

  /// The place's answer; `nil` if it refuses the question or is silent.
  private func ask(_ question: InvoiceComparison, _ patience: Duration) async throws -> [UInt8]? {
    let packet = packet(InvoiceComparison.messageType, question, to: way.terms.place, for: "日对账")
    try await ledger.submitOne(
      ledger.prepareSend(packet, content: nil, over: way, by: identity), by: identity)
    var fate: RelaySentMessage?
    try await wait(patience) {
      fate = try await fates(of: [packet])[0]
      return fate?.status != .underWay
    }
    return fate?.status == .delivered ? fate?.result.octets : nil
  }

  /// Reports postings again, as the channel's window allows, and waits for the answers.
  private func repair(
    _ entries: [InvoiceComparedPosting], _ patience: Duration
  ) async throws -> (answered: [InvoiceComparedPosting], unanswered: Int) {
    var (unsent, sent) = (entries, [InvoiceComparedPosting]())
    try await wait(patience) {
      let due = try await expectations(unsent)
      let outcomes = try await send(due)
      sent += zip(due, outcomes).filter { $0.1 == .done }.map(\.0.report.entry)
      unsent = zip(due, outcomes).filter { $0.1 != .done }.map(\.0.report.entry)
      return unsent.isEmpty
    }
    var answered: [InvoiceComparedPosting] = []
    try await wait(patience) {
      answered = try await expectations(sent).map(\.report.entry)
      return answered.count == sent.count
    }
    return (answered, unsent.count + sent.count - answered.count)
  }

  private func wait(_ patience: Duration, until isDone: () async throws -> Bool) async throws {
    let end = ContinuousClock.now + patience
    while try await !isDone(), ContinuousClock.now < end {
      try await Task.sleep(for: .milliseconds(200))
    }
  }

  /// The channel's packets are the record of what was reported, so the comparison keeps none.
  private func reported(sinceMs: UInt64) async throws -> [InvoiceComparedPosting] {
    let channel = way.terms.id
    let state = try await ledger.message(RelayChannelState.self, of: RelayContract.channel(channel))
    var last = state.message?.sent ?? 0
    var (names, known) = ([InvoiceComparedPosting](), Set<InvoiceComparedPosting>())
    while last > 0 {
      let first = last - min(last, UInt64(Self.pageCount)) + 1
      let packets = try await ledger.messages(
        RelaySentPacket.self, of: (first...last).map { RelayContract.sent(channel, $0) }
      ).compactMap { $0?.packet }.filter { $0.sentMs >= sinceMs }
      names += packets.compactMap { InvoiceComparedPosting(reportedIn: $0) }
        .filter { member.reports(for: $0.unit, registers) && known.insert($0).inserted }
      last = UInt64(packets.count) > last - first ? first - 1 : 0
    }
    return names
  }

  /// What the place should hold of these postings now, unless a report is due or under way.
  private func expectations(
    _ names: [InvoiceComparedPosting]
  ) async throws -> [(invoice: ProvenInvoice, report: PlaceReport)] {
    let assets = names.map { InvoiceContract.asset(code: $0.code, number: $0.number) }
    let byAsset = Dictionary(try await invoices(assets).map { ($0.asset, $0) }) { one, _ in one }
    return zip(names, assets).compactMap { name, asset in
      guard let invoice = byAsset[asset] else { return nil }
      return invoice.state.expectation(of: name.postingID, by: name.unit, at: way.terms.place)
        .map { (invoice, $0) }
    }
  }

  private func isDisputed(_ one: (invoice: ProvenInvoice, report: PlaceReport)) -> Bool {
    one.invoice.state.isDisputed(one.report.entry.postingID, by: one.report.entry.unit)
  }
}
