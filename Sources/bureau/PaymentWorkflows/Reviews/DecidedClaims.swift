internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Clocks
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The work that follows a reviewer's decision: postings stand exactly while a claim is decided or
/// granted. Each step follows from the ledger alone.
///
/// - Source: docs/spec/35-claims.md, "Postings of a decided claim".
package struct DecidedClaim: Sendable {
  /// Revoking, posting and completing each need one reading, and a rival desk may cost one more.
  private static let readingsMax: Int = 6
  /// Refusals that say only that somebody else was quicker.
  private static let overtaken: Set<String> = [
    "relay.business_key_used", "invoice.under_way", "invoice.posting_not_found",
    "record.newer_version", "record.wrong_status", "message.no_decision",
  ]

  private let session: Session
  private let name: String
  /// The ways on which a paper's number can be reserved.
  private let ways: [Crossing]

  package init(_ name: String, in session: Session, over ways: [Crossing] = []) {
    self.ways = ways
    self.session = session
    self.name = name
  }

  /// Whether the claim is the member's to handle, and may need postings or their end.
  package func isDue() async throws -> Bool {
    guard let claim = try await state(), claim.isDecided || claim.needsNoPostings else {
      return false
    }
    let organisation = try await session.member().organisation
    return try await session.ledger.registers().registers.speaks(
      organisation, for: claim.facts.agency)
  }

  /// Takes all steps that need no answer of another chain.
  /// - Parameter insists: Sends again at once what the origin has refused.
  /// - Throws: Why the claim cannot go on.
  package func advance(insists: Bool = false) async throws {
    var refusal: (any Error)?
    for _ in 0..<Self.readingsMax {
      let plans = try await nextSteps(insists: insists)
      guard !plans.isEmpty else { return }
      refusal = nil
      for plan in plans {
        do {
          try await session.submit(plan)
        } catch let fault as LedgerClientFault {
          guard case .refused(let code, _, _, _) = fault, Self.overtaken.contains(code) else {
            throw fault
          }
          refusal = fault
        }
      }
    }
    if let refusal { throw refusal }
  }

  /// The calls that are due; none while an answer is awaited.
  package func nextSteps(insists: Bool = false) async throws -> [Plan] {
    guard let claim = try await state(), claim.isDecided || claim.needsNoPostings else { return [] }
    let names = Set(claim.decision.invoices + claim.facts.invoices).sorted()
    let known = try await session.ledger.read(
      InvoiceState.self, names.map { AssetID(namespace: InvoiceContract.name, key: $0) })
    let postings = known.flatMap { _, invoice in
      invoice.postings(for: name).map { (invoice: invoice, posting: $0) }
    }
    guard !postings.contains(where: \.posting.hasPassage) else { return [] }
    let refusedSince = insists ? .max : claim.decision.timeMs
    if claim.isPaidWithoutGrant,
      try await session.ledger.checked(claim: name)?.isPaidWithoutGrant == true
    {
      // From version 3 of the rules on, the contract restores the postings.
      let isRestored = try await session.ledger.standing().settings.has(.lateFacts)
      guard !isRestored, postings.count < claim.postedInvoices.count else { return [] }
      return try await post(claim, refusedSince: refusedSince)
    }
    let reports = BillReports(in: session, over: ways, insists: insists)
    guard claim.isDecided, claim.keeps(postings) else {
      guard !postings.isEmpty else { return try await reports.plans(for: known.map(\.value)) }
      var plans: [Plan] = []
      for (invoice, posting) in postings {
        plans.append(try await revoke(posting, of: invoice, refusedSince: refusedSince))
      }
      return plans
    }
    if postings.count < claim.postedInvoices.count {
      return try await post(claim, refusedSince: refusedSince)
    }
    for (invoice, posting) in postings where !invoice.isSettled(posting) {
      guard invoice.counts else {
        let code = invoice.status == .reversed ? "invoice.red_flushed" : "claim.invoice_differs"
        throw Self.stopped(code, invoice.asset.key)
      }
      if invoice.hasTyped, posting.transfer == .due {
        return try await reports.plans(for: [invoice])
      }
      guard !invoice.isStoppedByBill(posting) else {
        throw Self.stopped("invoice.exceeds_remaining", invoice.asset.key)
      }
      guard posting.place.status == .refused || posting.transfer == .overpaid else { return [] }
      throw Self.stopped("claim.not_posted", invoice.asset.key)
    }
    let papers = postings.map(\.invoice).filter(\.needsComparison)
    let due = try await reports.plans(comparing: papers)
    guard due.isEmpty, try await !session.ledger.awaitsAnswer(about: papers) else { return due }
    return [try await ClaimGate.plan(.complete, with: claim, named: name, Decision(), in: session)]
  }

  /// The claim whose posting a packet makes or revokes; `nil` for other packets.
  /// - Parameter sent: The value of an asset in namespace `relay.sent`.
  package static func claim(ofPacket sent: [UInt8]) -> AssetID? {
    let limit = Limits.valueBytes
    guard let packet = try? RelaySentPacket(strict: sent, limit: limit).packet else { return nil }
    let id: String? =
      switch packet.messageType {
      case "invoice.post":
        try? InvoiceRemotePost(strict: packet.body.octets, limit: limit).postingID
      case "invoice.unpost":
        try? InvoiceRemoteUnpost(strict: packet.body.octets, limit: limit).postingID
      default: nil
      }
    guard let id, id.contains(":") else { return nil }
    return Claims.asset(ClaimContract.claim(ofPosting: id))
  }

  /// The open claims on the paper that a packet reserves or reports.
  /// - Parameter reviewed: The chain's reviewed claims. A copy that has replaced the paper may have
  ///   no person yet, or another one, so its person's lists may lack them.
  package static func claims(
    ofPaperIn sent: [UInt8], in session: Session, reviewed: () async throws -> [String]
  ) async throws -> [AssetID] {
    guard let packet = RelaySentPacket(stored: sent)?.packet, packet.held == nil,
      [InvoiceContract.paperType, InvoiceContract.reportType].contains(packet.messageType),
      let name = RelayContract.origin(named: packet)?.key
    else { return [] }
    let listed = try await session.claims(naming: name).map(Claims.asset)
    let invoice = try await session.visible([Invoices.asset(name)]).values.first
    guard InvoiceState(stored: invoice?.value)?.head.hasOrigin == true else { return listed }
    let others = try await session.visible(reviewed().map(Claims.asset)).values
      .filter { ClaimState(own: $0.value)?.facts.invoices.contains(name) == true }
    return listed + others.map(\.asset)
  }

  private func state() async throws -> ClaimState? {
    let claim = try await session.ledger.message(ClaimState.self, of: Claims.asset(name)).message
    return claim?.head.hasOrigin == false ? claim : nil
  }

  private func post(_ claim: ClaimState, refusedSince: UInt64) async throws -> [Plan] {
    let invoices = try await session.ledger.invoices(of: claim)
    let unposted = invoices.filter {
      $0.postings(for: name).isEmpty && claim.postedInvoices.contains($0.asset.key)
    }
    if let plans = try await session.reservations(
      ofPapers: unposted, over: ways, insists: refusedSince == .max)
    {
      return plans
    }
    if claim.isDecided { try await session.checkComparable(unposted) }
    if let flushed = unposted.first(where: { $0.status == .reversed }) {
      throw Self.stopped("invoice.red_flushed", flushed.asset.key)
    }
    let linked = invoices.compactMap { $0.uncountedLink?.settlement }
    if let late = linked.first(where: { !claim.facts.settlements.contains($0) }) {
      throw LedgerClientFault.refused(
        code: "claim.invoice_differs", field: "settlement", value: late,
        remedy: "the pooled fund paid a part by this settlement: a reviewer returns the claim, "
          + "and a handler adds the settlement and assesses it again")
    }
    let shares: [ClaimShare]
    do {
      shares = try await session.shares(of: claim, named: name, among: invoices)
    } catch is Objection {
      let counted = try await session.countingFunds(unposted, settledBy: claim.facts.settlements)
      let left = counted.map {
        "\($0.invoice.asset.key) has \(Fen(rawValue: $0.postableFen)) yuan left"
      }
      throw Self.stopped("invoice.exceeds_remaining", left.joined(separator: ", "))
    }
    var plans: [Plan] = []
    for share in shares {
      let plan = try await session.post(
        share, of: name, over: session.crossing(toOriginOf: share.invoice))
      try await checkNotRefused(plan, share.invoice, since: refusedSince)
      plans.append(plan)
    }
    return plans
  }

  private func revoke(_ posting: InvoicePosting, of invoice: InvoiceState, refusedSince: UInt64)
    async throws -> Plan
  {
    let plan = try await session.act(
      .unpost(posting: posting.postingID), on: (invoice.facts.code, invoice.facts.number),
      over: posting.transfer == .none ? session.crossing(toOriginOf: invoice) : nil)
    if let code = try await refusal(of: plan, since: refusedSince) {
      throw LedgerClientFault.refused(
        code: code, field: "invoice", value: invoice.asset.key,
        remedy:
          "the invoice's origin keeps the posting: ask its administrator, then retry this entry")
    }
    return plan
  }

  private func checkNotRefused(_ plan: Plan, _ invoice: InvoiceState, since: UInt64) async throws {
    guard let code = try await refusal(of: plan, since: since) else { return }
    guard code != "invoice.same_treatment" else {
      throw LedgerClientFault.refused(
        code: code, field: "invoice", value: invoice.asset.key,
        remedy: "a settlement without an invoice, or a reversed invoice, may have paid a part: ask "
          + "the institution's province to link or release it, then retry this entry")
    }
    guard code != "invoice.exceeds_remaining" || !invoice.lacksSettlement else {
      throw LedgerClientFault.refused(
        code: code, field: "invoice", value: invoice.asset.key,
        remedy: "its origin has a posting or a fund's share that this chain does not show: ask "
          + "the institution for its settlement. A reviewer returns the claim, and a handler adds "
          + "that settlement or grants less")
    }
    guard code != "packet.business_key" else {
      throw LedgerClientFault.refused(
        code: code, field: "invoice", value: invoice.asset.key,
        remedy: "its origin has this claim's posting, which this chain has lost: refuse the claim. "
          + "If the bank has not paid it, claim the posted amount as SPECIAL with a basis")
    }
    guard code.hasPrefix("relay.") else { throw Self.stopped(code, invoice.asset.key) }
    throw LedgerClientFault.refused(
      code: code, field: "invoice", value: invoice.asset.key,
      remedy: "the hub could not pass the posting on: the desk tries again by itself")
  }

  /// The code with which the origin has lately refused the very packet that a plan sends.
  /// - Parameter since: Earlier packets do not count.
  private func refusal(of plan: Plan, since: UInt64) async throws -> String? {
    guard let packet = plan.packet,
      let sent = try await session.lastPacket(of: packet.messageType, key: packet.businessKey),
      sent.packet.sentMs >= since, sent.packet.body == packet.body
    else { return nil }
    return session.refusal(of: sent)
  }

  private static func stopped(_ code: String, _ invoices: String) -> LedgerClientFault {
    .refused(
      code: code, field: "invoice", value: invoices,
      remedy: "the granted amount cannot be posted: a reviewer returns the claim for a new "
        + "assessment, or refuses it; retry this entry if the cause is gone")
  }
}

extension ClaimState {
  /// Whether the claim has ended without money, has repaid its debt, or has changed since a
  /// decision.
  fileprivate var needsNoPostings: Bool {
    let hasEnded = [.refused, .withdrawn, .annulled].contains(status)
    let hasChangedSinceDecision = hasDecision && !isGranted && !isDecided
    let hasRepaidDebt = status == .recovered && hasDebt
    return hasEnded || hasChangedSinceDecision || hasRepaidDebt
  }

  /// Whether these postings are the granted amount, or a part of it that this decision began.
  fileprivate func keeps(_ postings: [(invoice: InvoiceState, posting: InvoicePosting)]) -> Bool {
    let posted = Set(postings.map(\.invoice.asset.key))
    guard posted.count == postings.count, posted.isSubset(of: postedInvoices) else { return false }
    let unpostedFen = coveredFen - postings.reduce(0) { $0 + $1.posting.amountFen }
    let unpostedCount = postedInvoices.count - posted.count
    guard unpostedCount > 0 else { return unpostedFen == 0 || facts.invoices.isEmpty }
    return unpostedFen >= unpostedCount
      && postings.allSatisfy { $0.posting.timeMs >= decision.timeMs }
  }
}
