package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import Wire
internal import Wording

// The grant is posted on the invoices under the claim's name, before the claim is approved.

extension Session {
  /// The limit on how often one claim is posted again on an invoice of another chain.
  private static let postingRoundsMax: Int = 32

  /// Posts what is granted and not posted yet (入账).
  /// - Parameter submit: Submits the posting of one share, and reports it.
  /// - Returns: Whether anything was left to post.
  /// - Throws: After the others are posted, if the crossing does not lead to an invoice's chain.
  package func post(
    claim name: String, over crossing: Crossing?, submit: (Plan, ClaimShare) async throws -> Void
  ) async throws -> Bool {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard claim.isGranted || [.assessed, .reviewed].contains(claim.status) else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", claim.statusName)
    }
    let shares = try await unposted(claim, named: name)
    guard !shares.isEmpty else {
      if try await report(claim, over: crossing) { return true }
      let waits = try await paperWaits(of: name, among: ledger.invoices(of: claim))
      if let wait = waits.first(where: { $0.cause != .unreported }) { throw wait.refusal }
      return false
    }
    let earlierRefusal = try await olderOrigin(among: shares.map(\.invoice))
    let reservations = try await reservations(
      ofPapers: shares.map(\.invoice), over: [crossing].compactMap(\.self), insists: true)
    for plan in reservations ?? [] { try await self.submit(plan) }
    guard reservations == nil else {
      if let earlierRefusal { throw earlierRefusal }
      throw Objection("a paper's number is being reserved: repeat this once the answer has come")
    }
    if !claim.isGranted { try await checkComparable(shares.map(\.invoice)) }
    var chain: Data?
    if let crossing { chain = try await ledger.existingTerms(crossing.channel).remoteChain }
    var others: [String] = []
    for share in shares {
      let head = share.invoice.head
      if head.hasOrigin, head.origin.source != chain?.octets {
        others.append(share.invoiceName)
      } else {
        try await submit(post(share, of: name, over: head.hasOrigin ? crossing : nil), share)
      }
    }
    if shares.contains(where: \.invoice.hasTyped) { _ = try await report(claim, over: crossing) }
    guard others.isEmpty else {
      throw Objection.usage(
        "another chain recorded \(others.joined(separator: ", ")): repeat this with --channel "
          + "and --to for that chain")
    }
    return true
  }

  /// Reports the postings on a claim's papers to their origin.
  /// - Returns: Whether a report was due.
  private func report(_ claim: ClaimState, over crossing: Crossing?) async throws -> Bool {
    let reports = BillReports(in: self, over: [crossing].compactMap(\.self), insists: true)
    let plans = try await reports.plans(comparing: ledger.invoices(of: claim))
    for plan in plans { try await submit(plan) }
    return !plans.isEmpty
  }

  /// The refusal for the first of these papers whose last reservation met an older chain.
  private func olderOrigin(among invoices: [InvoiceState]) async throws -> LedgerClientFault? {
    let waiting = invoices.filter { $0.hasTyped && !$0.typed.reserved }
    let entries = try await ledger.read(
      InvoicePaperState.self, waiting.map { InvoiceContract.paper($0.asset.key) })
    guard let (name, entry) = entries.first(where: { !$1.refusal.isEmpty }) else { return nil }
    return try await olderOrigin(of: name, after: entry)
  }

  /// The plan that posts one share on its invoice, over the crossing if one is given.
  package func post(_ share: ClaimShare, of claim: String, over crossing: Crossing?) async throws
    -> Plan
  {
    let invoice = (share.invoice.facts.code, share.invoice.facts.number)
    try await verify(share.invoice, for: "claim/\(claim)")
    try await ledger.checkReserved(share)
    var id = claim
    if let crossing {
      id = try await postingID(of: claim, on: invoice, over: crossing)
    }
    return try await act(.post(fen: share.fen, posting: id), on: invoice, over: crossing)
  }

  /// The first posting id under which no posting was revoked at the origin. Two desks find the same
  /// id, so the chain lets only one of their packets through (CL15).
  private func postingID(of claim: String, on invoice: InvoiceNumber, over crossing: Crossing)
    async throws -> String
  {
    for round in 1...Self.postingRoundsMax {
      let id = ClaimContract.postingID(of: claim, round: round)
      let revocation = try await act(.unpost(posting: id), on: invoice, over: crossing).packet
      guard let revocation, try await ledger.isSent(revocation) else { return id }
    }
    throw Objection(
      "\(claim) was posted and revoked \(Self.postingRoundsMax) times: refuse it, and submit a "
        + "new claim")
  }
}

extension Plan {
  /// The refusal after which a plan is renewed.
  package static let staleCode: String = ClaimContract.yearMoved.name
}

extension RemoteLedger {
  /// The invoices that a claim names, which must be there.
  package func invoices(of claim: ClaimState) async throws -> [InvoiceState] {
    var invoices: [InvoiceState] = []
    for name in claim.facts.invoices {
      let asset = AssetID(namespace: InvoiceContract.name, key: name)
      invoices.append(try await existing(InvoiceState.self, asset))
    }
    return invoices
  }
}

extension Session {
  /// Divides what is granted and not posted among the invoices that have no posting of the claim.
  package func unposted(_ claim: ClaimState, named name: String) async throws -> [ClaimShare] {
    try await shares(of: claim, named: name, among: ledger.invoices(of: claim))
  }
}

extension ClaimState {
  /// Divides the grant that is not posted yet within the invoices' rooms.
  ///
  /// Each invoice without a posting gets the share that the assessment gave it. If a posting
  /// differs from the assessment, the remainder is divided in proportion to the rooms instead.
  func shares(named name: String, within rooms: [InvoiceRoom]) throws -> [ClaimShare] {
    let needed = postedInvoices
    let rooms = rooms.filter { needed.contains($0.invoice.asset.key) }
    guard !rooms.isEmpty else { return [] }
    let invoices = rooms.map(\.invoice)
    let unposted = rooms.filter { $0.invoice.postedFen(for: name) == 0 }
    let assessed = Dictionary(zip(facts.invoices, sharesFen)) { first, _ in first }
    // Postings by hand may divide the grant in another way than the assessment.
    let isAsAssessed = invoices.allSatisfy { invoice in
      assessed[invoice.asset.key].map { [0, $0].contains(invoice.postedFen(for: name)) } ?? false
    }
    let assessedShares = isAsAssessed ? unposted.map { assessed[$0.invoice.asset.key] ?? 0 } : []
    let posted = invoices.reduce(0) { $0 + $1.postedFen(for: name) }
    var left = coveredFen - posted
    var room = unposted.reduce(0) { $0 + $1.postableFen }
    guard Int64(unposted.count) <= left, left <= room, unposted.allSatisfy({ $0.postableFen > 0 }),
      zip(assessedShares, unposted).allSatisfy({ fen, room in fen <= room.postableFen })
    else {
      throw Objection(
        "claim.not_posted: \(Fen(rawValue: coveredFen)) yuan are granted, "
          + "\(Fen(rawValue: posted)) posted and \(Fen(rawValue: room)) left, and each invoice "
          + "needs a share: assess the claim again, or revoke a posting with 'invoice unpost'")
    }
    guard !isAsAssessed else {
      return zip(unposted.map(\.invoice), assessedShares).map(ClaimShare.init)
    }
    return unposted.enumerated().map { index, next in
      // Rounding up leaves the others no more than they have room for; each keeps at least a fen.
      let proportionalFen =
        (Int128(left) * Int128(next.postableFen) + Int128(room) - 1) / Int128(room)
      let fen = min(Int64(proportionalFen), left - Int64(unposted.count - index - 1))
      left -= fen
      room -= next.postableFen
      return ClaimShare(invoice: next.invoice, fen: fen)
    }
  }
}
