internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// A batch's claims whose last review is older than the chain's move. That review lacked checks, so
/// they pass the gate again before they are paid.
///
/// - Source: docs/spec/35-claims.md, rule CL29.
struct EarlierApprovals {
  private static let code: String = "fund.earlier_approval"
  private static let namedMax: Int = 5
  private static let unopenedCodes: [String?] = [
    BenefitCause.otherPayer.name, BenefitCause.notOpened.name,
  ]

  private let session: Session
  private let batch: WholeBatch
  private let movedMs: UInt64
  private let claims: Named<ClaimState>

  /// - Returns: `nil` if the batch has no such claim.
  init?(inBatch name: String, in session: Session) async throws {
    guard let movedMs = try await session.ledger.timeOfMove() else { return nil }
    let batch = try await WholeBatch(name, on: session.ledger)
    // The bank has a missing order already, and its batch only puts it on record.
    guard !batch.ordered.isEmpty,
      try await session.comparison().missingOrder(like: batch.state, named: name) == nil
    else { return nil }
    let paid = batch.ordered.flatMap(\.state.facts.claims).map(Claims.asset)
    let reviewsMs = try await session.ledger.each(of: paid) { ledger, claim in
      try await ledger.timeOfLastReview(of: claim)
    }
    let earlier = zip(paid, reviewsMs).filter { $1 <= movedMs }.map(\.0)
    guard !earlier.isEmpty else { return nil }
    self.session = session
    self.batch = batch
    self.movedMs = movedMs
    claims = try await session.ledger.read(ClaimState.self, earlier)
  }

  /// The check of the batch's last reviewer, who opens the invoices.
  func checkReview(by person: String?) async throws {
    try await check(in: session, by: person, asTreasurer: false)
  }

  /// The check of the treasurer, who tries the invoices only if no reviewer has since the move.
  func checkOrder(by person: String?) async throws {
    let reviewMs = try await session.ledger.timeOfLastReview(of: Funds.asset(batch.name))
    let isReviewed = reviewMs > movedMs
    do {
      try await check(
        in: isReviewed ? session.rehearsing() : session, by: person, asTreasurer: true)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      guard isReviewed else { throw olderBatch }
    }
  }

  private var olderBatch: LedgerClientFault {
    .refused(
      code: Self.code, field: "batch", value: batch.name,
      remedy: "the batch is older than the chain's upgrade, and cannot be checked again: end it "
        + "with 'fund revoke', and put its claims into a new batch")
  }

  private func check(in session: Session, by person: String?, asTreasurer: Bool) async throws {
    // Version 1 did not tie a batch's table to its claims' payees, and later ones needed no table.
    guard batch.state.custody.tied, !batch.state.head.contents.isEmpty else { throw olderBatch }
    var stopped: [String] = []
    for part in claims.chunks(of: Plan.claimsAtOnce) where stopped.count < Self.namedMax {
      let refusals = try await ClaimGate.refusals(ofApproved: part, by: person, in: session)
      let selfReviews = try await session.ledger.each(of: part.map(\.0)) {
        try await $0.selfReview(of: $1)
      }
      for ((name, claim), selfReview) in zip(part, selfReviews) {
        guard let cause = refusals[name] ?? claim.gapInPayee(named: name) ?? selfReview else {
          continue
        }
        // A treasurer can rarely open the invoices. The reviewers of a new batch can.
        let code = (cause as? LedgerClientFault)?.refusalCode
        if asTreasurer, Self.unopenedCodes.contains(code) { throw olderBatch }
        stopped.append("\(name) (\(cause))")
      }
    }
    guard !stopped.isEmpty else { return }
    throw LedgerClientFault.refused(
      code: Self.code, field: "claims", value: stopped.prefix(Self.namedMax).joined(separator: " "),
      remedy: "these claims were approved before the chain's upgrade, and do not pass today's "
        + "checks: remove the cause and repeat this step. Otherwise use 'fund stop' for their "
        + "payments, and 'claim annulReview'; a claim that is due is then made again")
  }
}

extension ClaimState {
  /// The refusal of a payee that today's contract would not have taken; `nil` if there is none.
  fileprivate func gapInPayee(named name: String) -> LedgerClientFault? {
    guard grantedFen > 0 else { return nil }
    do throws(Refusal) {
      try checkPayable(named: name, underPayees: true, isPaid: true)
    } catch {
      return LedgerClientFault(Receipt.Refused(error))
    }
    guard isConfirmedByMaker else { return nil }
    return .foreseen("record.same_member", "payee.confirmed_by", payee.confirmedBy)
  }
}

extension RemoteLedger {
  /// When the chain last got a protocol version or a safeguard that it needs; `nil` if it has had
  /// them all from its beginning, and 0 if the move is in history that no node has.
  fileprivate func timeOfMove() async throws -> UInt64? {
    guard try await value(of: ChainSettings.asset).fact?.leaf.sequence ?? 0 > 0 else { return nil }
    let move = try await newestEvent(of: ChainSettings.asset) { event in
      guard let change = WireAppliedChange(stored: event.details)?.change.setSettings else {
        return false
      }
      return 1...ChainSettings.safeRulesVersion ~= change.rulesVersion || !change.safeguards.isEmpty
    }
    return move?.timeMs ?? (genesis.settings.needsUpgrade ? 0 : nil)
  }

  /// The refusal of a claim that one of its makers reviewed. Version 1 of the rules allowed that
  /// for a claim that had been returned (CL10).
  fileprivate func selfReview(of claim: String) async throws -> LedgerClientFault? {
    guard genesis.settings.rulesVersion == 1,
      let events = try await unlessLost({ try await events(of: Claims.asset(claim), since: 0) })
    else { return nil }
    let makers = events.makersOfClaim
    let sinceAssessment = events.reversed().prefix { $0.operation != "assess" }
    let review = sinceAssessment.first {
      ClaimStep.reviews.map(\.rawValue).contains($0.operation) && makers.contains($0.actor)
    }
    return review.map { .foreseen("record.same_member", "member", $0.actor) }
  }

  /// The time of the last review of a claim or batch; 0 if its trail has none.
  fileprivate func timeOfLastReview(of record: AssetID) async throws -> UInt64 {
    let steps = ClaimStep.lastReviews.map(\.rawValue)
    return try await newestEvent(of: record) { steps.contains($0.operation) }?.timeMs ?? 0
  }

  /// The newest matching event of an asset. The search reads no more of the trail than it must, and
  /// ends at history that no node has.
  private func newestEvent(of asset: AssetID, where matches: (AssetEvent) -> Bool) async throws
    -> AssetEvent?
  {
    var read = 0
    var further = 4
    while further > 0 {
      let limit = read + further
      guard
        let events = try await unlessLost({ try await trail(of: asset, most: limit).fact?.events })
      else {
        further /= 2
        continue
      }
      if let event = events.last(where: matches) { return event }
      guard let oldest = events.first, oldest.sequence > 0 else { break }
      read = events.count
    }
    return nil
  }
}
