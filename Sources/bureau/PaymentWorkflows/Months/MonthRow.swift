internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
package import Wording

/// One institution's month in one insurance and fund: its sums, its claims, and its pairs (票实核对).
package struct MonthRow: Sendable {
  /// A settlement that a reviewer should look at.
  package struct Finding: Encodable, Sendable {
    package enum Verdict: String, Encodable, CaseIterable, Sendable {
      case unknownAtOrigin = "UNKNOWN_AT_ORIGIN"
      case differs = "DIFFERS"
      case notCompared = "NOT_COMPARED"
      case outsideAgreement = "OUTSIDE_AGREEMENT"
    }

    package let verdict: Verdict
    package let settlement: String
    /// Empty if the settlement names none.
    package let invoice: String
    package let pooledFen: Int64
    package let reason: Words
  }

  /// A settlement in force that the month's claims do not pay.
  package struct LeftOut: Encodable, Sendable {
    package let settlement: String
    package let pooledFen: Int64
    package let reason: Words
  }

  enum PayeeNeed: String, Encodable { case entry, confirmation }

  /// The most settlements of each list that a row names.
  static let listedMax: Int = 1_000
  /// The most findings of each verdict on pairs that a row names. It counts all.
  static let findingsMax: Int = 20

  var month: InstitutionMonth
  /// The figures of an adjustment or a clearing, whose `month` has no sums.
  var calculated: CalculatedRow?
  /// Why the row that shares its payment is not ready.
  var partnerWait: Words?
  /// The institution's name in its settlements; empty for a province.
  var institutionName: String = ""
  /// The monthly claims, the oldest first.
  var claims: Named<ClaimState> = []
  /// The ledger's entry of the months for which the institution owes.
  var debts: ClaimDebtor?
  /// For a province, whose debts no month sets off: another month that was claimed too high.
  var owedMonth: InstitutionMonth?
  /// An approved RECOVERY of a month whose debt the claim takes back.
  var recovery: String?
  package private(set) var pairs: ComparisonCounts = ComparisonCounts()
  /// Settlements whose fund share the invoice's own chain does not know.
  package private(set) var unknownAtOrigin: Int = 0
  /// Settlements in the claim whose days no agreement of the institution covers.
  package private(set) var outsideAgreement: Int = 0
  package private(set) var findings: [Finding] = []
  /// Whether the command took a step with its claim.
  package internal(set) var isChanged: Bool = false
  /// Why the command left its claim as it was, or made none.
  package internal(set) var refusal: Words?
  /// The gate's warnings about the step with its claim.
  var warnings: [StepWarning] = []

  /// How many settlements in the claim have a share that is not reserved, and the first one's name.
  private var unreserved: (count: Int, first: String)?
  /// Why a share in the claim might be paid twice.
  var doubt: Words?
  /// Its settlements that have the person and day of another, and a total within a yuan.
  var twins: [TwinPair] = []
  /// The pairs among them that the handler could not tell apart.
  package internal(set) var doubts: [[String]] = []
  /// The reason that its assessment keeps for them.
  var reason: String?
  /// The balance of the claims that the command has put into a batch.
  var batchedFen: Int64?

  /// Whether another fund's row counts its settlements and pairs.
  package private(set) var isFurther: Bool = false
  /// The funds' shares of its settlements, by the region of the insured.
  var settled: [RecordFund: RegionSums] = [:]
  /// The lines that its open claim is due; `nil` if they are not known.
  var regions: [ClaimRegion]?
  /// The amount that its claim is granted in a cleared year.
  var clearedFen: Int64?
  /// Whether the month is fully claimed, but its settlements belong to other regions now. A claim
  /// of 0 fen then corrects the regions' shares.
  var hasMoved: Bool = false
  /// Money of settlements whose messages do not say which funds paid it. No month pays it.
  package internal(set) var undividedFen: Int64 = 0
  /// Between provinces: what the other side's claims ask; `nil` if none has arrived.
  package internal(set) var otherSideFen: Int64?
  /// Between provinces: why a visitor's share might be paid although it should be held back.
  var careWait: CareWait?
  /// Whether it is the row of a province of care that leaves out every unreserved share.
  var holdsShares: Bool = false
  /// Between provinces: the first settlements of this side.
  package internal(set) var listed: [String] = []

  package private(set) var leftOut: [LeftOut] = []
  package private(set) var leftOutCount: Int = 0
  /// The settlements that its lists count, as far as they were read.
  var readCount: Int = 0
  /// The month's late settlements, if its year is cleared.
  private(set) var cleared: ClearedMonth?
  /// Why its claim would take back money that no month paid.
  var neverPaid: (reason: Words, isOverridable: Bool)?

  init(_ month: InstitutionMonth) { self.month = month }

  /// The row of another fund, which the same pairs hold up.
  func of(_ other: InstitutionMonth, isFurther: Bool) -> MonthRow {
    var row = self
    row.month = other
    row.isFurther = isFurther
    return row
  }

  /// The fund's name; `nil` for the pooled fund.
  package var fund: String? { month.facts.fund == .pooled ? nil : "\(month.facts.fund)" }
  package var fundLabel: String { month.facts.fund.label }
  package var isBetween: Bool { month.facts.business == .between }
  /// Between provinces: what this side's claims ask, the open one too.
  package var ownSideFen: Int64 { month.claimedFen &+ (open?.value.facts.askedFen ?? 0) }
  /// Whether the two provinces' claims do not add up to zero.
  package var differsFromOtherSide: Bool { otherSideFen.map { $0 &+ ownSideFen != 0 } ?? false }

  package var institution: String { month.institution }
  package var insurance: String { month.insurance }
  /// The month as yyyymm, or a clearing's year. A province's changed month is earlier than its
  /// report's.
  package var period: UInt32 {
    calculated?.record == .clearing ? month.facts.periodMonth.year : month.period
  }
  /// Whether a sum over all rows counts its pairs. Visitors' pairs are in their institutions' rows.
  var countsPairs: Bool { !isFurther && month.facts.paysMonth }
  /// The name of the claim that waits for a step, or else of the newest.
  package var claimName: String? { claim?.name }
  package var status: String? { claim?.value.statusName }
  /// The claim's granted amount, or its requested one before it is assessed.
  package var fen: Int64 {
    if let batchedFen { return batchedFen }
    guard let claim = claim?.value else { return 0 }
    return claim.facts.hasAssessment ? claim.grantedFen : claim.facts.askedFen
  }
  /// The debts of other months that its claim sets off.
  package var setOffFen: Int64 { claim?.value.setOffs.fen ?? 0 }

  var needsClaim: Bool { unclaimedFen != 0 || hasMoved }

  /// The amount that a claim is granted before set-offs: what it asks, unless its year is cleared.
  func dueFen(of claim: ClaimState) -> Int64 { clearedFen ?? claim.facts.askedFen }

  /// The amount that a new claim would ask.
  package var unclaimedFen: Int64 {
    calculated.map { $0.due?.facts.askedFen ?? 0 } ?? month.unclaimedFen
  }
  /// Whether settlements or debts changed after the open claim was made, which bars its approval.
  package var isStale: Bool {
    guard let claim = open?.value else { return false }
    if let calculated { return calculated.isStale }
    let dueSetOffs = debts?.setOffs(in: month.period, due: claim.coveredFen) ?? []
    let isAssessed = [.assessed, .reviewed].contains(claim.status)
    let hasOtherSetOffs = isAssessed && claim.setOffs != dueSetOffs
    return claim.facts.askedFen != month.unclaimedFen || hasOtherSetOffs || hasOtherRegions
  }

  /// Whether the open claim divides its grant among other regions than its settlements do.
  var hasOtherRegions: Bool {
    guard let claim = open?.value, [.assessed, .reviewed].contains(claim.status), let regions
    else { return false }
    return !claim.regions.isEmpty && claim.regions != regions
  }

  /// Why the claim waits for an earlier month; `nil` if it does not.
  var unclaimedDebt: Words? { unclaimedFen > 0 ? otherDebt : nil }

  var otherDebt: Words? {
    guard let owedMonth else { return nil }
    return "the institution owes \(Fen(rawValue: -owedMonth.unclaimedFen)) yuan for "
      + "\(owedMonth.period): claim that month again, and approve that claim first"
  }

  /// Why the claim might take the same money back twice; `nil` if it cannot.
  var repeatedRecovery: Words? {
    guard let recovery else { return nil }
    return "\(recovery) has already asked money of the owed month back: if it was for the ended "
      + "settlements, annul it, or repay it by a MAKE_UP that has only a basis. Then, or if both "
      + "are due, run 'month approve --despite-differences'"
  }

  /// Whether settlements wait for a claim that is not made yet.
  package var isShort: Bool { open == nil && unclaimedFen != 0 }
  /// The findings that are counted and not named.
  package var unlisted: Int {
    pairs.differ + pairs.notCompared + unknownAtOrigin
      - findings.count { $0.verdict != .outsideAgreement }
  }

  var claim: (name: String, value: ClaimState)? { open ?? claims.last }

  /// The claim that is not decided yet; of several, one that has the month's figures.
  var open: (name: String, value: ClaimState)? {
    let all = claims.filter(\.value.isOpen)
    return all.first { $1.facts.askedFen == month.unclaimedFen } ?? all.first
  }

  /// Why the claim cannot be approved yet; `nil` if all chains know the fund's shares.
  var unreservedShareWait: Words? {
    guard doubt == nil, let (count, first) = unreserved else { return doubt }
    return "the invoices' own chain does not know the fund's share of \(count) "
      + "settlements, such as \(first): wait for its answer, or run 'settlement upload'; "
      + "if neither helps, two people waive or release it with 'settlement decide'. If a chain on "
      + "the way needs 'yilian chain upgrade', run 'claim report-earlier' after that"
  }

  mutating func leaveOut(_ settlement: KeptSettlement, explaining reason: Words) {
    leftOutCount += 1
    guard leftOut.count < Self.listedMax else { return }
    let fen = settlement.state.facts.pooledFen
    leftOut.append(LeftOut(settlement: settlement.name, pooledFen: fen, reason: reason))
  }

  /// Leaves out the late settlements of a cleared month.
  mutating func take(_ cleared: ClearedMonth?) {
    self.cleared = cleared
    neverPaid = cleared?.objection(isSetOff: false)
    let reason: Words = "its year is cleared, so only a CLEARING pays its pooled share"
    for settlement in cleared?.late ?? [] { leaveOut(settlement, explaining: reason) }
  }

  /// Counts a settlement in force.
  /// - Parameter reserves: The chain's rules reserve shares at the invoices' origins.
  mutating func add(_ pair: SettlementPairing, reserves: Bool) {
    let differing = pair.differing
    if !differing.isEmpty {
      pairs.differ += 1
      let labels = SettlementFacts.labels(of: differing).listed
      let reason: Words =
        pair.settlement.isHeld ? "held back: \(labels)" : "in the claim: \(labels)"
      note(.differs, pair, number: pairs.differ, words: reason)
    } else if pair.invoice == nil {
      pairs.notCompared += 1
      note(
        .notCompared, pair, number: pairs.notCompared,
        words: pair.invoiceName.isEmpty
          ? "no invoice is known for it" : "its invoice is not on this chain")
    } else {
      pairs.agree += 1
    }
    guard reserves, !pair.settlement.isHeld, pair.isUnknownAtOrigin else { return }
    unknownAtOrigin += 1
    let wait = pair.settlement.wait(named: pair.name)
    // Under version 3 of the rules a province's claim counts a share that waits.
    if wait == nil || isBetween {
      unreserved = ((unreserved?.count ?? 0) + 1, unreserved?.first ?? pair.name)
    }
    let reason: Words = "the invoice's own chain has not reserved the fund's share"
    note(
      .unknownAtOrigin, pair, number: unknownAtOrigin,
      words: wait ?? reason)
  }

  mutating func mark(outsideAgreement finding: Finding) {
    outsideAgreement += 1
    if outsideAgreement <= Self.listedMax { findings.append(finding) }
  }

  private mutating func note(
    _ verdict: Finding.Verdict, _ pair: SettlementPairing, number: Int, words: Words
  ) {
    guard number <= Self.findingsMax else { return }
    findings.append(
      Finding(
        verdict: verdict, settlement: pair.name, invoice: pair.invoiceName,
        pooledFen: pair.settlement.facts.pooledFen, reason: words))
  }
}

extension MonthRow: Encodable {
  private enum Key: String, CodingKey {
    case institution, insurance, settlements, pooledFen, heldFen, unclaimedFen, claim, status
    case askedFen, grantedFen, approved, stale, pairs, unknownAtOrigin, findings, changed, refusal
    case fund, dueFen, undividedFen, careRegion, homeRegion, otherSideFen, listed, warnings
    case period, leftOut, leftOutCount, institutionName, payeeLacks, readyFen, obstacle
    case sort, statement, notes, outsideAgreement, doubts
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: Key.self)
    try fields.encode(institution, forKey: .institution)
    try fields.encode(institutionName, forKey: .institutionName)
    try fields.encode(insurance, forKey: .insurance)
    try fields.encode(period, forKey: .period)
    // A sum over all rows counts each settlement once, and only in its institution's month.
    let counts = !isFurther && !isBetween
    try fields.encode(counts ? month.count : 0, forKey: .settlements)
    try fields.encode(counts ? month.fen("pooledFen") : 0, forKey: .pooledFen)
    try fields.encode(counts ? month.heldFen("pooledFen") : 0, forKey: .heldFen)
    try fields.encode(Schema.name(ofStatus: "\(month.facts.fund)"), forKey: .fund)
    try fields.encode(month.dueFen, forKey: .dueFen)
    try fields.encode(isFurther ? 0 : undividedFen, forKey: .undividedFen)
    if isBetween {
      try fields.encode(month.facts.careRegion, forKey: .careRegion)
      try fields.encode(month.facts.homeRegion, forKey: .homeRegion)
      try fields.encodeIfPresent(otherSideFen, forKey: .otherSideFen)
      try fields.encode(isFurther ? [] : listed, forKey: .listed)
    }
    try fields.encode(unclaimedFen, forKey: .unclaimedFen)
    if let (name, claim) = claim {
      try fields.encode(name, forKey: .claim)
      try fields.encode(Schema.name(ofStatus: claim.statusName), forKey: .status)
      try fields.encode(claim.facts.askedFen, forKey: .askedFen)
      try fields.encode(claim.grantedFen, forKey: .grantedFen)
    }
    let approved = claims.filter { $1.status == .approved }
    try fields.encode(approved.map(\.name), forKey: .approved)
    let needs = (approved.map(\.value) + [open?.value].compactMap(\.self)).compactMap(payeeNeed)
    try fields.encodeIfPresent(needs.first, forKey: .payeeLacks)
    if let obstacleToPayment {
      try fields.encode(obstacleToPayment, forKey: .obstacle)
    } else if !approved.isEmpty {
      try fields.encode(approved.map(\.value.grantedFen).sum, forKey: .readyFen)
    }
    try fields.encode(isStale, forKey: .stale)
    try fields.encode(countsPairs ? pairs : ComparisonCounts(), forKey: .pairs)
    try fields.encode(countsPairs ? unknownAtOrigin : 0, forKey: .unknownAtOrigin)
    try fields.encode(outsideAgreement, forKey: .outsideAgreement)
    try fields.encode(isFurther ? [] : findings, forKey: .findings)
    try fields.encode(isFurther ? [] : leftOut, forKey: .leftOut)
    try fields.encode(isFurther ? 0 : leftOutCount, forKey: .leftOutCount)
    try fields.encode(isChanged, forKey: .changed)
    try fields.encodeIfPresent(refusal, forKey: .refusal)
    try fields.encodeIfPresent(sort, forKey: .sort)
    try fields.encodeIfPresent(calculated?.statement, forKey: .statement)
    if !notes.isEmpty { try fields.encode(notes, forKey: .notes) }
    if !doubts.isEmpty { try fields.encode(doubts, forKey: .doubts) }
    if !warnings.isEmpty { try fields.encode(warnings, forKey: .warnings) }
  }
}

/// The rows of a month, with their counts.
package struct MonthReport: Encodable, Sendable {
  package let period: UInt32
  package let rows: [MonthRow]
  /// Claims with which the command took a step, and their amount.
  package let changed: Int
  package let changedFen: Int64
  package let refused: Int
  package let pairs: ComparisonCounts
  package let unknownAtOrigin: Int
  /// For a step that reads a table: its columns, and what was left out.
  var notes: [Words]?

  init(_ period: UInt32, _ rows: [MonthRow]) {
    self.period = period
    self.rows = rows.joiningAdjustments
    changed = rows.count(where: \.isChanged)
    changedFen = rows.filter(\.isChanged).reduce(0) { $0 &+ $1.fen }
    refused = rows.count { $0.refusal != nil }
    let counting = rows.filter(\.countsPairs)
    pairs = ComparisonCounts(
      agree: counting.reduce(0) { $0 + $1.pairs.agree },
      differ: counting.reduce(0) { $0 + $1.pairs.differ },
      notCompared: counting.reduce(0) { $0 + $1.pairs.notCompared })
    unknownAtOrigin = counting.reduce(0) { $0 + $1.unknownAtOrigin }
  }

  /// The rows' claims by their status, in the order of the steps.
  package var tallies: [(status: String, count: Int, fen: Int64)] {
    ClaimState.Status.allCases.compactMap { status in
      let inStatus = rows.filter { $0.claim?.value.status == status }
      return inStatus.first?.status.map {
        ($0, inStatus.count, inStatus.reduce(0) { $0 &+ $1.fen })
      }
    }
  }
}

extension RemoteLedger {
  /// An approved RECOVERY of a month whose debt a row's claim takes back. The ledger cannot tell
  /// whether it was for the same settlements, unless it has a basis of its own.
  func recovery(repeatedBy row: MonthRow) async throws -> String? {
    let period = row.month.period
    let due = row.unclaimedFen
    let owedPeriods =
      due < 0 ? [period] : row.debts?.setOffs(in: period, due: due).map(\.period) ?? []
    for (name, month) in try await grantedClaims(of: row.month.debtor, in: owedPeriods)
    where month.recovery.approvedFen > 0 {
      let names = try await events(of: Claims.asset(name), since: 0)
        .filter { $0.operation == "recovery" }
        .map { try RecordListed(strict: $0.details, limit: Limits.valueBytes).record }
      let claims = try await read(ClaimState.self, names.map(Claims.asset))
      if let withoutBasis = claims.first(where: { $1.isGranted && $1.facts.basis.isEmpty }) {
        return withoutBasis.name
      }
    }
    return nil
  }
}
