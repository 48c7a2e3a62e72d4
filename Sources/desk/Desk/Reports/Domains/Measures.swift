internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Projection
internal import Workflows

/// The things that reports count, by the names that tallies have for them.
enum Measure {
  /// An approved claim.
  static let claim: String = "claim"
  /// The part of an approved claim that one of several regions cost. Only that grouping counts it.
  static let claimPart: String = "claimPart"
  /// A posting that is no part of a claim of this chain.
  static let posting: String = "posting"
  /// A posting under the name of a claim. It counts only for those who do not see the claim.
  static let claimPosting: String = "claimPosting"

  /// The groupings, in the order of an entry's groups.
  static let groups: [String] = ["institution", "insurance", "region", "clerk"]
  /// The group of a claim whose invoices differ in it.
  static let several: String = "*"

  /// The region of a claim whose parts have the regions.
  static let divided: String = "**"

  /// The statuses in which a claim waits for somebody.
  static let stages: [String] = [
    "SUBMITTED", "ACCEPTED", "ASSESSED", "REVIEWED", "APPROVED", "PAYING",
  ]

  /// A claim that is in a stage now. It has no month, and its seconds say since when.
  static func waiting(_ stage: String) -> String { "waiting:\(stage)" }

  /// A claim that has left a stage. Its seconds say how long it was there.
  static func passed(_ stage: String) -> String { "passed:\(stage)" }

  static func day(atMs time: UInt64) -> Int64 { Int64(CalendarDate(atMs: time).number) }
}

/// The ledger's values from which one page of the log is tallied.
struct TalliedValues: Sendable {
  /// The stage into which an operation takes a claim; `nil` if it waits no longer.
  static let stageAfter: [String: String?] = [
    "submit": "SUBMITTED", "update": "SUBMITTED", "return": "SUBMITTED",
    "accept": "ACCEPTED", "assess": "ASSESSED",
    "review": "REVIEWED", "approve": "APPROVED", "complete": "APPROVED", "unpaid": "APPROVED",
    "paying": "PAYING", "paid": nil, "refuse": nil, "withdraw": nil, "annulReview": nil,
    "annul": nil,
  ]
  private static let annulments: Set<String> = ["annulReview", "annul"]

  /// Each by its key.
  var invoices: [String: InvoiceState] = [:]
  var settlements: [String: SettlementFacts] = [:]
  var claims: [String: ClaimState] = [:]
  /// The operators who made postings at this desk, by transaction.
  var clerks: [String: String] = [:]
  /// The names of the institutions that make claims, by their codes.
  var institutionNames: [String: String] = [:]

  /// The entries of a record after some of its events.
  func entries(of asset: AssetID, before: [Tally.Entry], events: LogEvents) -> [Tally.Entry] {
    if asset.namespace == InvoiceContract.name {
      return invoices[asset.key].map { postings(of: $0, "\(asset)", before, events) } ?? before
    }
    guard let claim = claims[asset.key], !claim.head.hasOrigin else { return before }
    return events.reduce(before) { entries(of: claim, "\(asset)", $0, after: $1.event) }
  }

  /// Institution, insurance and region of an invoice. Only a settlement names the insurance.
  func groups(of invoice: InvoiceState) -> [String] {
    let facts = invoice.facts
    let insurance = invoice.settlement.flatMap { settlements[$0]?.insurance } ?? ""
    let institution = facts.institutionName.isEmpty ? facts.institution : facts.institutionName
    return [institution, insurance, facts.region]
  }

  private func postings(
    of invoice: InvoiceState, _ record: String, _ before: [Tally.Entry], _ events: LogEvents
  ) -> [Tally.Entry] {
    let issuedMs = CalendarDate(number: invoice.facts.issueDate)?.startMs
    return invoice.postings.map { posting in
      let timeMs = Int64(clamping: posting.timeMs)
      // No organisation of this chain has a slash in its name.
      let unit = posting.chain.isEmpty ? posting.unit : "/\(posting.unit)"
      let name = "\(unit) \(posting.postingID)"
      let noted = events.lazy.map(\.event)
        .filter { $0.timeMs == posting.timeMs && $0.actor == posting.member }
        .compactMap { clerks[$0.transactionID.hex] }.first
      let known = before.first { $0.name == name && $0.timeMs == timeMs }?.groups.last
      let isOfClaim = posting.chain.isEmpty && posting.postingID.contains(":")
      return Tally.Entry(
        record: record, name: name, measure: isOfClaim ? Measure.claimPosting : Measure.posting,
        unit: unit, day: Measure.day(atMs: posting.timeMs), timeMs: timeMs, fen: posting.amountFen,
        seconds: max(0, timeMs - (issuedMs ?? timeMs)) / 1_000,
        groups: groups(of: invoice) + [noted ?? known ?? posting.member])
    }
  }

  private func entries(
    of claim: ClaimState, _ record: String, _ before: [Tally.Entry], after event: AssetEvent
  ) -> [Tally.Entry] {
    guard let stage = Self.stageAfter[event.operation] else { return before }
    let timeMs = Int64(clamping: event.timeMs)
    let isAssessed = claim.facts.hasAssessment
    let now = Tally.Entry(
      record: record, name: "\(event.sequence)", measure: "", unit: claim.facts.agency,
      day: Measure.day(atMs: event.timeMs), timeMs: timeMs,
      fen: isAssessed ? claim.grantedFen : claim.facts.askedFen, seconds: 0)
    var entries = before.filter { $0.day != 0 }
    let waited = before.first { $0.day == 0 }
    let left = Measure.stages.first { Measure.waiting($0) == waited?.measure }
    if let waited, let left, left != stage {
      var passed = now
      (passed.measure, passed.seconds) = (Measure.passed(left), (timeMs - waited.timeMs) / 1_000)
      entries.append(passed)
    }
    if let stage {
      var waiting = now
      if let waited, left == stage { waiting.timeMs = waited.timeMs }
      (waiting.measure, waiting.day) = (Measure.waiting(stage), 0)
      waiting.seconds = waiting.timeMs / 1_000
      entries.append(waiting)
    }
    if Self.annulments.contains(event.operation) {
      entries.removeAll { [Measure.claim, Measure.claimPart].contains($0.measure) }
    } else if ClaimStep.approvals.contains(event.operation) {
      var granted = now
      (granted.measure, granted.groups) = (Measure.claim, groups(of: claim))
      entries.append(granted)
      let regions = Dictionary(grouping: claim.regions, by: \.code)
      for (code, lines) in regions.sorted(by: { $0.key < $1.key }) where regions.count > 1 {
        var part = granted
        (part.name, part.measure) = ("\(now.name) \(code)", Measure.claimPart)
        (part.fen, part.groups[2]) = (lines.reduce(0) { $0 + $1.fen }, code)
        entries.append(part)
      }
    }
    return entries
  }

  /// A person's claim names no institution: its invoices do, or else their settlements. A
  /// recovery has those of the claim that it corrects.
  private func groups(of claim: ClaimState) -> [String] {
    func common(_ values: [String]) -> String? {
      let known = Set(values).subtracting([""])
      return known.count > 1 ? Measure.several : known.first
    }
    let treated = (claim.facts.records.isEmpty ? claims[claim.facts.corrects] : nil) ?? claim
    let stated = treated.facts.invoices.compactMap { invoices[$0] }.map(groups)
    let settled = treated.facts.settlements.compactMap { settlements[$0] }
    let institution =
      common(stated.map { $0[0] }) ?? common(settled.map(\.institutionName))
      ?? institutionNames[claim.facts.institution]
    let insured = Set(claim.regions.map(\.code))
    let region =
      insured.count > 1
      ? Measure.divided
      : insured.first ?? common(stated.map { $0[2] }) ?? common(settled.map(\.carePlace))
    let maker = claim.workers.first { !$0.reviews }
    let clerk = maker.map { $0.staff.isEmpty ? $0.member : $0.staff } ?? claim.head.hands.first
    return [
      institution ?? claim.facts.institution, claim.facts.insurance, region ?? "", clerk ?? "",
    ]
  }
}

extension InvoiceState {
  /// The settlement that it was compared with.
  var settlement: String? { [link, copyLink].map(\.settlement).first { !$0.isEmpty } }
}

extension Tally.Scope {
  /// The same with the parts of claims, for sums and rows by region.
  var byRegion: Tally.Scope {
    var scope = self
    if measures.contains(Measure.claim) { scope.measures.append(Measure.claimPart) }
    return scope
  }
}
