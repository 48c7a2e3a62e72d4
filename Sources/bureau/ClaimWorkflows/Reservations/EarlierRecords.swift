internal import BuiltinContracts
package import ChainWorkflows
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// Other chains compare a bill only with the papers and shares that were reported to them, so a
// chain reports those that it recorded under earlier rules (I46).

extension Session {
  /// Sends the reports that this chain's papers and shares lack, as the flow `postings` does after
  /// a move. It also repeats those that an older neighbour did not take. Repeating is safe.
  /// - Parameter named: Ways that go before those which the ledger shows.
  /// - Returns: The number of packets. A paper's next origin is told only after the answer.
  @discardableResult
  package func reportEarlierRecords(over named: [Crossing] = []) async throws -> Int {
    try await ledger.requireUpgraded()
    try await requireKeeper()
    try await member(as: InvoiceContract.reimburser)
    try await member(as: RelayContract.sender)
    let ways = try await named + usedWays()
    let reports = BillReports(in: self, over: ways, insists: true)
    try await route(over: ways)
    var count = 0
    try await EarlierRecords(in: self).read(before: ledger.status().logSize) { page in
      let unpaired = page.settlements.filter { !$1.hasPair }
      try await reserve(unpaired.map { ($0.name, "") })
      try await reports.list(page.settlements.map { Settlements.asset($0.name) })
      let shares = try await dueReservations(of: page.settlements.map(\.name), over: ways)
      for (channel, due) in Dictionary(grouping: shares.filter { !$0.isRefused }, by: \.channel) {
        count += try await send(due.compactMap(\.plan), over: channel).count { $0 == nil }
      }
      let plans = try await each(of: page.papers) { session, paper in
        try await BillReports(in: session, over: ways, insists: true).earlierPlan(for: paper)
      }
      let packets = Dictionary(grouping: plans.compactMap(\.self)) { $0.packet?.channel ?? "" }
      for (channel, due) in packets {
        count += try await send(due, over: channel).count { $0 == nil }
      }
      return true
    }
    return count
  }

  /// The refusal of a moved chain's first order while a report is due that could be sent. A report
  /// that is under way, or that a neighbour has not taken, holds up no order.
  package func unreportedEarlierRecords(_ standing: Standing) async throws -> LedgerClientFault? {
    guard ledger.beganEarlier,
      let channels = try await unlessLost({ try await ledger.channelsToChains() })
    else { return nil }
    // A channel gets its types when its other chain has moved, and reports are due from then on.
    let decided = [ChainSettings.asset] + channels.map { Channel.asset($0.id) }
    let positions = try await ledger.allValues(of: decided).compactMap { $0?.leaf.position }
    guard let upgradePosition = positions.max(), try await !hasOrdered(after: upgradePosition)
    else { return nil }
    try await requireKeeper()
    let earlier = EarlierRecords(in: self)
    var unreported: [String] = []
    try await earlier.read(before: upgradePosition) { page in
      unreported += try await earlier.unreported(papers: page.papers, standing, channels)
      unreported += try await earlier.unreported(shares: page.settlements, standing, channels)
      return unreported.isEmpty
    }
    guard !unreported.isEmpty else { return nil }
    return .refused(
      code: "fund.not_reported", field: "records",
      value: unreported.prefix(EarlierRecords.namedMax).joined(separator: " "),
      remedy: "other chains do not know these papers and shares from before the upgrade: wait for "
        + "the desk's flow 'postings', or have a handler run 'yilian claim report-earlier'. If "
        + "that sends nothing, order this batch as a treasurer with the role sender")
  }

  /// Whether a batch that pays money was ordered after a position of the log.
  private func hasOrdered(after start: UInt64) async throws -> Bool {
    let end = try await ledger.status().logSize
    var position = try await ledger.firstHeldPosition(in: start..<max(start, end))
    while position < end {
      let page = try await ledger.events(in: position..<end, matching: [Funds.name], most: .max)
      let ordered = page.events.filter { $0.event.operation == "order" }.map(\.event.asset)
      let batches = try await visible(ordered).values.compactMap { FundState(stored: $0.value) }
      if batches.contains(where: { $0.waiting.fen + $0.paid.fen > 0 }) { return true }
      position = page.next
    }
    return false
  }

  /// For each neighbour, the way that a desk has named, or else that of the newest packet.
  private func usedWays() async throws -> [Crossing] {
    let channels = try await unlessLost { try await ledger.channelsToChains() } ?? []
    let routes = try await ledger.read(
      SettlementRoute.self, channels.map { SettlementContract.route(to: $0.remoteChain.octets) })
    let states = try await ledger.messages(
      RelayChannelState.self, of: channels.map { RelayContract.channel($0.id) })
    let newest = zip(channels, states).map { RelayContract.sent($0.id, $1?.sent ?? 0) }
    let packets = try await visible(newest).values.compactMap { RelaySentPacket(stored: $0.value) }
      .filter { $0.outcome.failure != .unknownRecipient }.map(\.packet)
    return routes.map { Crossing(over: $1.channel, to: $1.recipient, for: "同步") }
      + packets.map { Crossing(over: $0.channel, to: $0.recipient, for: "同步") }
  }
}

extension RemoteLedger {
  /// Whether the chain may have records from before version 4 of the rules.
  var beganEarlier: Bool { !genesis.settings.has(.billEntries) || genesis.predecessor != nil }
}

/// Finds a chain's own papers and settlements in its log, one page at a time.
private struct EarlierRecords {
  struct Page {
    let papers: [InvoiceState]
    /// The settlements in force.
    let settlements: Named<SettlementState>
  }

  /// The limit on the records that a refusal names.
  static let namedMax: Int = 20

  private let session: Session

  init(in session: Session) { self.session = session }

  /// - Parameter take: Returns whether it wants the next page.
  func read(before end: UInt64, take: (Page) async throws -> Bool) async throws {
    let ledger = session.ledger
    let terms: Set = [Settlements.name, InvoiceContract.paperEntries]
    var position = try await ledger.firstHeldPosition(in: 0..<end)
    while position < end {
      let logPage = try await ledger.events(in: position..<end, matching: terms, most: .max)
      let events = logPage.events.map(\.event)
      let typed = events.filter { $0.operation == "enterPaper" }
        .compactMap { InvoiceEnterPaper(stored: $0.details)?.name }
      let papers = try await ledger.read(InvoiceState.self, typed.map(Invoices.asset))
      let settlements = try await ledger.read(
        SettlementState.self, events.filter { $0.operation == "put" }.map(\.asset))
      let page = Page(
        papers: papers.map(\.value).filter { !$0.isAnnulled },
        settlements: settlements.filter { $1.isInForce && !$1.head.hasOrigin })
      guard try await take(page) else { return }
      position = logPage.next
    }
  }

  /// The posted papers whose first report to a neighbour is due.
  func unreported(papers: [InvoiceState], _ standing: Standing, _ channels: [WireChannelRecord])
    async throws -> [String]
  {
    let posted = papers.filter { !$0.postings.isEmpty }
    let entries = try await session.ledger.messages(
      InvoicePaperState.self, of: posted.map { InvoiceContract.paper($0.asset.key) })
    let neighbours = channels.filter(\.carriesBills).map(\.remoteChain.octets)
    return zip(posted, entries).filter { paper, entry in
      guard let entry, entry.refusal.isEmpty else { return false }
      return paper.dueReports(after: entry, standing.registers, isRepaid: false)
        .contains { $0.report.after == 0 && neighbours.contains($0.neighbour) }
    }.map { paper, _ in "\(paper.asset)" }
  }

  /// The settlements that were never compared, or whose reservation is due and was never sent.
  func unreported(
    shares: Named<SettlementState>, _ standing: Standing, _ channels: [WireChannelRecord]
  ) async throws -> [String] {
    let neighbours = channels.filter(\.carriesReservations).map(\.remoteChain.octets)
    let unknown = shares.filter { name, settlement in
      let pair = settlement.pair
      guard settlement.hasPair else { return true }
      guard !pair.numberReserved, !pair.olderOrigin, !settlement.isHeld,
        let due = settlement.dueReservation(
          named: name, after: SettlementReservationState(), standing)
      else { return false }
      return neighbours.contains(standing.registers.neighbour(towards: due))
    }
    // Only a sender sees a reservation that is under way, or that was refused.
    let sent = try await session.visible(
      unknown.map { SettlementContract.reservation(of: $0.name) })
    let asked = Set(sent.values.map(\.asset.key))
    return unknown.map(\.name).filter { !asked.contains($0) }.map { "\(Settlements.asset($0))" }
  }
}
