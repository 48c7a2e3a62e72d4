package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
package import Wording

/// The twins among the settlements that an institution's claim pays for the first time (CL31).
///
/// A pair that no message tells apart stops the claim, until one of the two ends or the handler
/// gives a reason. The assessment keeps that reason with a mark of all pairs, so it covers no later
/// one.
package struct TwinDoubts: Sendable {
  /// The reason that a handler gives for a settlement, by its name.
  package typealias Reasons = @Sendable (String) -> String?

  private static let namedMax: Int = 20

  /// The names of each pair, which open facts give to every member alike.
  private var pairs: [[String]] = []
  /// The pairs that this member cannot tell apart.
  package private(set) var doubts: [[String]] = []

  package init() {}

  /// Opens the settlements of the pairs.
  package init(_ twins: [TwinPair], by person: String?, in session: Session) async throws {
    guard !twins.isEmpty else { return }
    var seen: Set<[String]> = []
    let distinct = twins.filter { seen.insert($0.names).inserted }
    let settlements = distinct.flatMap { [$0.own, $0.other] }
    let visits = try await session.visits(of: settlements, for: "重复结算核查", by: person)
    pairs = distinct.map(\.names)
    doubts = distinct.filter { pair in
      guard let own = visits[pair.own.name], let other = visits[pair.other.name] else {
        return true
      }
      return !own.differs(from: other)
    }.map(\.names)
  }

  /// Lets the reviewers read the compared settlements that the member owns.
  package func share(in session: Session) async throws {
    try await session.ledger.letReviewersRead(
      pairs.joined().map(Settlements.asset), by: session.identity, since: 1)
  }

  /// The reason that the claim's assessment keeps.
  /// - Throws: If a doubt has no reason, or the reasons are too long.
  package func reason(_ reasons: Reasons, after remark: String, under index: BlindIndex) throws
    -> String
  {
    guard !doubts.isEmpty else { return remark }
    let given = doubts.map { $0.compactMap(reasons).first { !$0.allSatisfy(\.isWhitespace) } }
    let open = zip(doubts, given).filter { $1 == nil }.map(\.0)
    guard open.isEmpty else {
      throw Objection(
        "\(Self.words(for: open)): revoke the one that is repeated. If they are two treatments, "
          + "give the reason with --distinct", cause: Self.cause)
    }
    var seen: Set<String> = []
    let texts = ([remark] + given.compactMap(\.self)).filter {
      !$0.isEmpty && seen.insert($0).inserted
    }
    let kept = texts.joined(separator: "; ") + mark(under: index)
    guard case let excess = kept.utf8.count - Records.Limit.reasonBytes, excess > 0 else {
      return kept
    }
    throw Objection(
      "the reasons of one claim are \(excess) bytes too long: equal words count once, so give "
        + "several settlements the same", cause: "record.malformed")
  }

  /// The handler's reason for a reviewer, or else why the claim waits.
  /// - Returns: `nil` without a doubt.
  package func answer(in claim: String, _ session: Session) async throws
    -> (words: Words, isGiven: Bool)?
  {
    guard !doubts.isEmpty else { return nil }
    let stored = try await session.ledger.reason(ofAssessment: claim)
    let marks = try await session.ledger.blindIndexes(for: session.identity).map(mark)
    guard let mark = marks.first(where: stored.hasSuffix) else {
      let words: Words =
        "\(Self.words(for: doubts)): return the claim. A handler then revokes the one that is "
        + "repeated, or claims again with a reason in --distinct. That also lets reviewers "
        + "read them"
      return (words, false)
    }
    let reason = String(stored.dropLast(mark.count))
    return ("\(Self.words(for: doubts)). The handler says that they are two: \(reason)", true)
  }

  package static let cause: String = "claim.settled_twice"

  private static func words(for doubts: [[String]]) -> Words {
    let named = doubts.prefix(namedMax).map { $0.joined(separator: " + ") }
    let names = (named + (doubts.count > namedMax ? ["…"] : [])).joined(separator: ", ")
    return "claim.settled_twice: \(doubts.count) pairs of settlements have one person and day, and "
      + "totals within a yuan, and no open message tells them apart (\(names))"
  }

  /// It is blinded, as the trail must not show that two settlements are one person's.
  private func mark(under index: BlindIndex) -> String {
    let lines = [index.payeeBlinding(ofClaim: Self.cause).hex] + pairs.map { "\($0)" }.sorted()
    return "; settlements \(Digest(ofLines: lines).hex.prefix(16))"
  }
}

extension RemoteLedger {
  /// The pairs whose own settlement has money of a month's fund, and came after some claims.
  /// - Parameter claims: The granted claims that have paid the month's earlier settlements.
  package func unpaid(among twins: [TwinPair], in month: InstitutionMonth, after claims: [String])
    async throws -> [TwinPair]
  {
    let paying = twins.filter { $0.own.fen(of: month.facts.fund) != 0 }
    guard !paying.isEmpty, !claims.isEmpty else { return paying }
    let new = try await Set(ClearedMonth.settlements(of: month, after: claims, on: self))
    return paying.filter { new.contains($0.own.name) }
  }

  /// The twins of the settlements that a further monthly claim or clearing would pay.
  /// - Parameter year: A clearing's pooled months, if they are read already.
  package func twins(paidBy facts: ClaimFacts, in year: [InstitutionMonth]? = nil) async throws
    -> [TwinPair]
  {
    guard facts.isMonthly || facts.business == .clearing else { return [] }
    let wanted =
      facts.isMonthly
      ? [facts] : LedgerMonth.all(of: facts.periodMonth.year).map { facts.debtor.month($0.number) }
    var pairs: [TwinPair] = []
    let all = if let year { year } else { try await months(wanted) }
    for month in all where facts.isMonthly || month.awaitsClearing {
      var found: [TwinPair] = []
      for names in try await listed(in: month.days.map(\.list)).chunks(of: Self.assetsAtOnce) {
        found += try await twins(
          of: settlements(named: names).filter { $0.counts(in: month.facts) })
      }
      guard !found.isEmpty else { continue }
      let monthly = try await grantedClaims(of: month.debtor, in: [month.period]).map(\.name)
      let paidBy = facts.isMonthly || month.clearings.isEmpty ? monthly : month.clearings
      pairs += try await unpaid(
        among: facts.isMonthly ? month.payable(among: found) : found, in: month, after: paidBy)
    }
    return pairs
  }
}

extension InstitutionMonth {
  /// Whether it has settlements that no monthly claim has paid, and so a clearing pays.
  package var awaitsClearing: Bool { unclaimedFen != 0 || !lateEntries.isEmpty }

  /// The pairs whose own settlement a monthly claim pays: in a cleared year, only a visitor's.
  package func payable(among twins: [TwinPair]) -> [TwinPair] {
    twins.filter { clearing == nil || $0.own.state.facts.isOfVisitor }
  }
}

extension Session {
  /// The reason with which the assessment of one institution's claim covers its twins.
  /// - Parameter distinct: The handler's reason for all of them.
  func reason(_ distinct: String, after remark: String, forTwinsOf facts: ClaimFacts) async throws
    -> String
  {
    guard !facts.institution.isEmpty, dryRun == nil, try await member().isKeeper else {
      return remark
    }
    let twins = try await TwinDoubts(ledger.twins(paidBy: facts), by: nil, in: self)
    try await twins.share(in: self)
    return try await twins.reason(
      { _ in distinct }, after: remark, under: ledger.blindIndex(for: identity))
  }
}
