package import BuiltinContracts
package import ChainWorkflows
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// Reports this chain's postings on paper invoices to the origins of their bills. A report without
/// postings gives the paper's number back (I41).
package struct BillReports: Sendable {
  private let session: Session
  private let ways: [Crossing]
  /// Whether a report that the origin has refused is sent again at once.
  private let insists: Bool

  package init(in session: Session, over ways: [Crossing], insists: Bool) {
    self.session = session
    self.ways = ways
    self.insists = insists
  }

  /// Sends an invoice's report, if one is due. A claim that waits for the answer sends its own.
  package func send(of asset: AssetID) async throws {
    guard let invoice = InvoiceState(stored: try await session.visible([asset]).values.first?.value)
    else { return }
    let claimAssets = invoice.postings
      .filter { posting in
        if invoice.hasTyped { return posting.transfer == .due }
        return invoice.head.hasOrigin && !posting.claim.isEmpty
      }
      .map { Claims.asset(ClaimContract.claim(ofPosting: $0.postingID)) }
    let claims = try await session.visible(claimAssets).values.compactMap {
      ClaimState(own: $0.value)
    }
    let isRepaid = invoice.counts && claims.contains { !$0.recovery.returned.isEmpty }
    // An e-invoice can be exchanged for paper between its claim's approval and the order (I45).
    let isExchanged =
      invoice.needsComparison && !invoice.hasTyped
      && claims.contains { $0.isGranted && $0.status != .paid }
    let isReportedByClaim = invoice.hasTyped && claims.contains(where: \.isDecided)
    guard !isReportedByClaim,
      invoice.mayReport || isRepaid || isExchanged,
      let plan = try await plan(for: invoice, isRepaid: isRepaid, isExchanged: isExchanged)
    else { return }
    try await session.submit(plan)
  }

  /// At an e-invoice's origin, joins an earlier exchange for paper, and asks the paper's origin for
  /// its number (I44).
  /// - Parameter speaker: The hub's recipient, if none of the ways leads there.
  package func join(paper name: String, speaker: String) async throws {
    let standing = try await session.ledger.standing()
    guard standing.settings.has(.billEntries) else { return }
    let bill = try await session.ledger.entry(ofBill: name)
    if let file = bill.unjoinedFile {
      try await session.submit(session.reserve(settlement: "", invoice: file))
    }
    // A packet that was late, or whose round a restored chain had used before, got no answer.
    let unanswered = ["", InvoiceContract.paperWaits.name, "packet.timedOut", "packet.businessKey"]
    guard let entry = bill.unreservedPaper, !entry.hasPassage,
      insists || unanswered.contains(entry.refusal),
      let origin = standing.registers.reserver(ofPaper: name)
    else { return }
    let hub = standing.registers.records.filter { $0.hub.octets == origin.neighbour }.prefix(1)
      .map { Crossing(over: $0.through, to: speaker) }
    let type = InvoiceContract.paperType
    guard let way = try await session.way(to: origin.neighbour, among: ways + hub, carrying: type)
    else { return }
    var body = InvoicePaperReservation()
    body.name = name
    body.origin = origin.chain.data
    body.round = entry.round + 1
    try await session.submit(session.packet(type, body, over: way))
  }

  /// Lists this chain's settlements without an invoice, so that reported papers meet them (I43).
  package func list(_ settlements: [AssetID]) async throws {
    let registers = try await session.ledger.standing().registers
    let unpaired = try await session.visible(settlements).values.filter { value in
      guard let state = SettlementState(stored: value.value) else { return false }
      return state.isInForce && !state.head.hasOrigin && state.paidInvoice.isEmpty
        && registers.takesPapers(of: state.facts.institution, in: state.facts.carePlace)
    }
    try await session.reserve(unpaired.map { ($0.asset.key, "") })
  }

  /// The reports that are due; none for an invoice whose answer is awaited.
  /// - Throws: The origin's recent refusal of the same report.
  package func plans(for invoices: [InvoiceState]) async throws -> [Plan] {
    var plans: [Plan] = []
    for invoice in invoices where invoice.mayReport {
      if let plan = try await plan(for: invoice) { plans.append(plan) }
    }
    return plans
  }

  /// The reports that are due before a claim's approval. An e-invoice that was exchanged for paper
  /// is reported too, because only that shows whether its origin compares papers (I45).
  package func plans(comparing invoices: [InvoiceState]) async throws -> [Plan] {
    var plans: [Plan] = []
    for invoice in invoices where invoice.mayReport || invoice.needsComparison {
      let isExchanged = invoice.needsComparison && !invoice.hasTyped
      if let plan = try await plan(for: invoice, isExchanged: isExchanged) { plans.append(plan) }
    }
    return plans
  }

  /// The report of an earlier paper; `nil` also if no way leads to its origin (I46).
  package func earlierPlan(for invoice: InvoiceState) async throws -> Plan? {
    do {
      return try await plans(comparing: [invoice]).first
    } catch let fault as LedgerClientFault
      where fault.refusalCode == InvoiceContract.paperWaits.name
    {
      return nil
    }
  }

  private func plan(for invoice: InvoiceState, isRepaid: Bool = false, isExchanged: Bool = false)
    async throws -> Plan?
  {
    let ledger = session.ledger
    let name = invoice.asset.key
    let standing = try await ledger.standing()
    guard standing.settings.has(.billEntries) else { return nil }
    let entry =
      try await ledger.message(InvoicePaperState.self, of: InvoiceContract.paper(name)).message
      ?? InvoicePaperState()
    let reportsRepayment = isRepaid && !entry.origins.contains(where: \.isOlder)
    // The contract takes a copy's report wherever it would take one of a repayment.
    let due = invoice.dueReports(
      after: entry, standing.registers, isRepaid: reportsRepayment || isExchanged)
    guard !due.isEmpty else { return nil }
    // A number that was just reserved stays with its claim.
    if invoice.hasTyped, invoice.postings.isEmpty, !entry.hasReported,
      try await !session.claims(naming: name).isEmpty
    {
      return nil
    }
    let reservingChain = standing.registers.reserver(ofPaper: name)?.chain
    for (report, neighbour) in due {
      if let way = try await way(to: neighbour) {
        return try await plan(report, of: invoice, after: entry, over: way)
      }
      if invoice.hasTyped, report.origin.octets == reservingChain {
        throw try await session.noWay(ofPaper: name)
      }
    }
    return nil
  }

  /// One of the caller's ways, or else the way of this chain's reservations (Z14).
  private func way(to neighbour: [UInt8]) async throws -> Crossing? {
    let type = InvoiceContract.reportType
    let asset = SettlementContract.route(to: neighbour)
    if let way = try await session.way(to: neighbour, among: ways, carrying: type) { return way }
    let routes = try await session.ledger.read(SettlementRoute.self, [asset])
      .map { Crossing(over: $0.value.channel, to: $0.value.recipient) }
    return try await session.way(to: neighbour, among: routes, carrying: type)
  }

  private func plan(
    _ report: InvoiceBillReport, of invoice: InvoiceState, after entry: InvoicePaperState,
    over way: Crossing
  ) async throws -> Plan? {
    var report = report
    report.recipient = way.recipient
    if !insists, !entry.refusal.isEmpty, let sent = try await lastPacket(like: report, over: way),
      let code = session.refusal(of: sent)
    {
      guard invoice.hasTyped || !sent.outcome.metOlderChain else { return nil }
      throw LedgerClientFault.refused(
        code: code, field: "invoice", value: invoice.asset.key,
        remedy: "the bill's origin did not take the posting: the desk tries again by itself. If "
          + "another claim or a fund has paid, a reviewer returns or refuses the claim")
    }
    return try await session.packet(InvoiceContract.reportType, report, over: way)
  }

  /// The packet of the round before, if it carried the same report.
  private func lastPacket(like report: InvoiceBillReport, over way: Crossing) async throws
    -> RelaySentPacket?
  {
    var last = report
    last.round -= 1
    guard let packet = try await session.packet(InvoiceContract.reportType, last, over: way).packet
    else { return nil }
    let sent = try await session.lastPacket(of: packet.messageType, key: packet.businessKey)
    return sent?.packet.body == packet.body ? sent : nil
  }
}

extension InvoiceState {
  /// Whether a report can be due. None can for an ordinary invoice, which then costs no request.
  fileprivate var mayReport: Bool {
    let isOverpaidCopy = head.hasOrigin && postings.contains { $0.transfer == .overpaid }
    return !isAnnulled && (hasTyped || hasBill || isOverpaidCopy)
  }
}

extension RemoteLedger {
  fileprivate func entry(ofBill name: String) async throws -> BillEntry {
    let known = try await values { BillEntry(name, $0).assets }
    return try await BillEntry(name, under: standing().registers) { known[$0] }
  }

  /// At an origin: why a person must tell another chain about a bill; `nil` if nobody must.
  package func untoldFact(ofBill name: String) async throws -> LedgerClientFault? {
    let bill = try await entry(ofBill: name)
    // The paper's to-do speaks for both numbers.
    if bill.unreservedPaper?.givenFor == name { return nil }
    guard
      bill.meetsUnknownAmount || bill.hasUntoldExcess || bill.unjoinedFile != nil
        || bill.alikeShare != nil
    else {
      return nil
    }
    return .refused(
      code: "invoice.paper_met", field: "invoice",
      value: ([name] + bill.claims + [bill.alikeShare].compactMap(\.self)).joined(separator: " "),
      remedy: "a province has this number as a paper, and an e-invoice, an exchange or a fund's "
        + "share has met it: ask the provinces that claim the bill to stop or recover the excess. "
        + "After 'yilian chain upgrade' on each chain of the way, the chains do so. "
        + "Then close this to-do by declining it")
  }

  /// Under version 3, refuses a posting above what remains of a paper: its amount, less its
  /// postings and the funds' share that a newer origin named when it gave the paper's number.
  package func checkReserved(_ share: ClaimShare) async throws {
    let invoice = share.invoice
    guard invoice.typed.reserved, !invoice.hasBill else { return }
    let trail = try await trail(of: InvoiceContract.paper(share.invoiceName)).fact
    let answer = trail?.events.last { $0.operation == "acknowledge" }
    guard let status = InvoiceBillStatus(stored: RelayStep(stored: answer?.details)?.result.octets),
      case let remainingFen = max(0, invoice.facts.amountFen - status.fundFen - invoice.postedFen),
      share.fen > remainingFen
    else { return }
    throw LedgerClientFault.foreseen(
      "invoice.exceeds_remaining", "amount_fen",
      "\(share.fen), \(remainingFen) remain of \(invoice.facts.amountFen)")
  }
}
