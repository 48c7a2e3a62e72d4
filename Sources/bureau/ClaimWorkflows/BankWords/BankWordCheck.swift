package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// Finds the claims whose treatment, month or basis a later word of the bank stops (FU20).
package struct BankWordCheck {
  /// The record that stops a claim, with the refusal.
  package typealias Stop = (record: AssetID, refusal: LedgerClientFault)

  /// The years before this one in which a claimant's other claims are looked for.
  private static let yearsBack: UInt32 = 3

  private let session: Session
  private let person: String?

  package init(in session: Session, by person: String?) {
    self.session = session
    self.person = person
  }

  /// The stops of some claims, by their names. A list is read only if it has a further claim.
  package func stops(among names: [String]) async throws -> [String: Stop] {
    let values = try await session.ledger.allValues(of: names.map(Claims.asset)).compactMap(\.self)
    let claims = values.compactMap { value in ClaimState(own: value.value).map { (value, $0) } }
    let totalAssets = claims.flatMap { value, claim in
      claim.facts.isMonthly ? [claim.facts.year] : self.lists(of: value, claim)
    }
    let totals = try await session.visible(totalAssets).values
    let sums = Dictionary(totals.map { ($0.asset, $0.value) }) { _, last in last }
    let lists = claims.map { value, claim in
      let facts = claim.facts
      let lists = self.lists(of: value, claim).filter { facts.isMonthly || sums[$0] != nil }
      let count = lists.reduce(0) { $0 + (RecordTotals(stored: sums[$1])?.records ?? 0) }
      let claimedFen = ClaimYear(stored: sums[facts.year])?.claimed(in: facts.period)
      let isAlone =
        facts.isMonthly
        ? [nil, claim.isGranted ? facts.askedFen : 0].contains(claimedFen)
        : count <= (claim.isGranted ? 1 : 0)
      return isAlone ? [] : lists
    }
    let others: [Named<ClaimState>] = try await session.ledger.each(of: lists) { ledger, lists in
      try await ledger.records(of: Claims.name, in: lists)
        .records.compactMap { other in ClaimState(own: other.value).map { (other.asset.key, $0) } }
    }
    var stops: [String: Stop] = [:]
    for ((value, claim), others) in zip(claims, others) {
      stops[value.asset.key] = try await stop(of: claim, named: value.asset.key, among: others)
    }
    return stops
  }

  /// The stop of one claim. Nothing is read unless money has come back, or was set off.
  /// - Parameter others: The claims of its claimant.
  package func stop(of claim: ClaimState, named name: String, among others: Named<ClaimState>)
    async throws -> Stop?
  {
    if let payment = claim.facts.basisPayment, claim.facts.corrects.isEmpty,
      let word = try await BankWord(on: payment, in: session)
    {
      return word.admits(claim, named: name) ? nil : (payment, word.debtRefusal ?? word.refusal)
    }
    if let stop = try await paidTwice(beside: claim, named: name, among: others) { return stop }
    if let stop = try await uncollected(before: claim, named: name, among: others) { return stop }
    let isPaidAgain = claim.isGranted && claim.head.version > RemoteLedger.plainVersion + 1
    let named = [claim.facts.corrects, isPaidAgain ? name : ""] + claim.setOffs.map(\.claim)
    for other in named where !other.isEmpty {
      if let stop = try await stop(of: claim, from: other) { return stop }
    }
    for (key, other) in others where key != name {
      guard other.hasRecovery || other.hasDebt || !other.overpaid.isEmpty else { continue }
      let stop = try await named.contains(key) ? nil : stop(of: claim, from: key)
      // An approval may have counted on a repayment, and set nothing off in its place.
      let keptFen = other.hasRecovery ? max(other.owedFen, other.openToSetOffFen) : 0
      let paysDebtor = keptFen > 0 && claim.isGranted && claim.grantedFen > 0
      guard stop != nil || paysDebtor else { continue }
      let hasNewWord = try await hasWord(on: key, sinceApprovalOf: name)
      guard stop != nil || hasNewWord,
        try await repeats((name, claim.facts), (key, other.facts), isWary: hasNewWord)
      else { continue }
      let asset = Claims.asset(key)
      let yuan = Fen(rawValue: keptFen)
      return stop ?? (asset, .foreseen("claim.other_debt", "\(asset)", "\(yuan)"))
    }
    return nil
  }

  /// A MAKE_UP waits while its payee keeps a second payment of the corrected claim, or of another
  /// correction of that claim.
  private func paidTwice(
    beside claim: ClaimState, named name: String, among others: Named<ClaimState>
  )
    async throws -> Stop?
  {
    guard case let root = claim.facts.corrects, !root.isEmpty, claim.grantedFen > 0 else {
      return nil
    }
    let siblings = others.filter { $0 != name && $1.facts.corrects == root && !$1.overpaid.isEmpty }
    for key in [root] + siblings.map(\.name) {
      guard let other = try await session.visible([Claims.asset(key)]).values.first,
        ClaimState(own: other.value)?.overpaid.isEmpty == false,
        let debtor = try await session.ledger.checked(claim: key), debtor.paidTwiceFen > 0
      else { continue }
      let yuan = Fen(rawValue: debtor.paidTwiceFen)
      return (other.asset, LedgerClientFault(BankWord.repayFirst, "\(other.asset)", "\(yuan)"))
    }
    return nil
  }

  /// A MAKE_UP counts its family's earlier RECOVERY claims as repaid. It is ordered only
  /// after that money, and is calculated again if the RECOVERY has ended.
  private func uncollected(
    before claim: ClaimState, named name: String, among others: Named<ClaimState>
  ) async throws -> Stop? {
    let root = claim.facts.corrects
    guard !root.isEmpty, !claim.facts.invoices.isEmpty, claim.isGranted else { return nil }
    let family = [root] + others.filter { $1.facts.corrects == root }.map(\.name)
    for (key, other) in others where other.grantedFen < 0 && family.contains(other.facts.corrects) {
      let makeUp = Claims.asset(name)
      let asset = Claims.asset(key)
      var isMissing = false
      if other.status == .withdrawn {
        isMissing = try await !session.dueLess(among: session.visible([makeUp]).values).isEmpty
      } else if [.approved, .paying].contains(other.status) {
        let recoveryApproval = try await height(of: Array(ClaimStep.approvals), in: asset) ?? 0
        isMissing =
          try await recoveryApproval <= height(of: Array(ClaimStep.approvals), in: makeUp) ?? .max
      }
      let yuan = Fen(rawValue: -other.grantedFen)
      if isMissing { return (asset, .foreseen("claim.other_debt", "\(asset)", "\(yuan)")) }
    }
    return nil
  }

  /// The height of a record's last event with one of these operations.
  private func height(of operations: [String], in asset: AssetID) async throws -> UInt64? {
    try await session.ledger.trail(of: asset).fact?.events
      .last { operations.contains($0.operation) }?.height
  }

  private func stop(of claim: ClaimState, from other: String) async throws -> Stop? {
    guard let word = try await BankWord.stopping(other, in: session), !word.leaves(claim) else {
      return nil
    }
    return (word.payment, word.refusal)
  }

  /// Whether the bank corrected a claim's payment, and another claim had no last review since.
  private func hasWord(on claim: String, sinceApprovalOf name: String) async throws -> Bool {
    let approved = try await height(
      of: ClaimStep.lastReviews.map(\.rawValue), in: Claims.asset(name))
    for payment in try await BankWord.payments(of: claim, on: session.ledger) {
      let corrected = try await height(of: [FundMethods.correct.name], in: payment)
      if let corrected, corrected >= approved ?? 0 { return true }
    }
    return false
  }

  /// Whether two claims may be for one month, basis or treatment. A treasurer opens no invoice, so
  /// the days of care in the reviewed calculations stand in for the files.
  /// - Parameter isWary: Takes invoices that nothing tells apart for one visit, at any total.
  private func repeats(
    _ own: (name: String, facts: ClaimFacts), _ other: (name: String, facts: ClaimFacts),
    isWary: Bool
  ) async throws -> Bool {
    let facts = own.facts
    let theirs = other.facts
    if facts.isMonthly {
      return theirs.isMonthly && (facts.year, facts.period) == (theirs.year, theirs.period)
    }
    if !facts.basis.isEmpty, facts.basis == theirs.basis { return true }
    if facts.records.contains(where: theirs.records.contains) { return true }
    let records = try await PersonRecords(
      around: facts.invoices, for: "claim/\(own.name)", by: person, in: session)
    return try await records.pairs { theirs.invoices.contains($1.asset.key) ? .visit : nil }
      .contains { pair in
        guard !pair.closed.isEmpty else { return pair.verdict != .different }
        let careDays = [(own.name, pair.own), (other.name, pair.other)].compactMap { claim, side in
          records.bills[claim]?.first {
            $0.invoice == side.invoice.asset.key && $0.source != .issue
          }
        }.map(\.careDate)
        return Set(careDays).count < 2 && (isWary || pair.verdict != .different)
      }
  }

  /// The lists that may have a claim for the same treatment, month or basis.
  private func lists(of value: ProvenValue, _ claim: ClaimState) -> [AssetID] {
    let facts = claim.facts
    guard facts.institution.isEmpty else {
      return [
        ClaimContract.list(
          facts.periodMonth.year, of: facts.institution, insurance: facts.insurance)
      ]
    }
    let tags = Set(
      (value.subjects?.subjects ?? []).map(\.tag.octets) + value.patientTags.map(\.bytes))
    let thisYear = session.thisYear
    return tags.sorted { $0.hex < $1.hex }.flatMap { tag in
      (thisYear - Self.yearsBack...thisYear).map {
        Records.list(of: Claims.name, tag: tag, year: $0)
      }
    }
  }
}
