package import BuiltinContracts
package import Documents
package import LedgerClient
internal import LedgerModel
internal import Wording

/// A policy's table for one insurance, as it holds on a day.
struct Policy: Sendable {
  /// PLACE:NUMBER/CODE
  let name: String
  let version: UInt64
  let table: BenefitTable
}

/// The policies of one calculation, each read once.
struct Policies: Sendable {
  private var read: [String: (facts: PublicationFacts?, item: PublicationItemState?)] = [:]

  /// - Parameters:
  ///   - names: Each as PLACE:NUMBER/CODE.
  ///   - versions: These count in place of today's, also if their publications have ended since.
  init(_ names: [String], at versions: [ClaimCalculation.Policy] = [], on ledger: RemoteLedger)
    async throws
  {
    for name in Set(names) {
      let parts = name.split(separator: "/").map(String.init)
      guard parts.count == 2 else { continue }
      let found = try await ledger.codes([RecordNumber.of(parts[1])], of: parts[0])
      guard let state = found.publication else {
        // This refuses with the proof of absence.
        _ = try await ledger.existingRecord(Publications.asset(parts[0]))
        continue
      }
      read[name] = (state.status == .inForce ? state.facts : nil, found.approved[0])
      guard let version = versions.first(where: { $0.name == name })?.version,
        let item = found.approved[0]
      else { continue }
      let earlier =
        try await item.version == version
        ? item : ledger.code(item.code, in: parts[0], state, version: version)
      guard let earlier else {
        throw Objection("this member cannot read version \(version) of \(name): ask an auditor")
      }
      read[name] = (PublicationFacts(), earlier)
    }
  }

  /// `nil` if the publication is not in force, or has no benefit on that day.
  subscript(name: String, on day: UInt32) -> Policy? {
    guard let (facts, item) = read[name], let facts, let item,
      facts.untilDate == 0 || day <= facts.untilDate,
      let table = item.term(on: day).flatMap(BenefitTable.init)
    else { return nil }
    return Policy(name: name, version: item.version, table: table)
  }

  var isYearly: Bool {
    read.values.flatMap { $0.item?.terms ?? [] }.contains { BenefitTable($0)?.isYearly == true }
  }
}

/// One fund's step of a calculation, with the policy's row.
package struct ExplainedStep: Encodable, Sendable {
  package let fund: String
  /// From 1, among the rows of the insurance.
  package let row: Int
  /// The row's conditions and bands, in the words of the table.
  package let conditions: String
  package let bands: String
  package let baseFen: Int64
  package let beforeFen: Int64
  package let deductibleFen: Int64
  package let deductedFen: Int64
  package let bandedFen: Int64
  /// 0 without a cap.
  package let capFen: Int64
  package let usedFen: Int64
  package let dueFen: Int64

  init(_ step: BenefitStep) {
    (fund, row) = ("\(step.row.fund)", step.rowNumber)
    (conditions, bands) = (step.row.conditionWords, step.row.bandWords)
    (baseFen, beforeFen, deductibleFen) = (step.baseFen, step.beforeFen, step.deductibleFen)
    (deductedFen, bandedFen) = (step.deductedFen, step.bandedFen)
    (capFen, usedFen, dueFen) = (step.row.benefit.capFen, step.usedFen, step.dueFen)
  }
}

/// A calculation without a person: the caller gives the conditions and the year's figures.
package struct PolicyQuestion: Sendable {
  private let policy: String
  package var conditions: VisitConditions = VisitConditions()
  /// The year's earlier visits of the same kind of care, as one.
  package var earlierEligibleFen: Int64 = 0
  package var earlierPaid: [Int64] = []

  /// - Parameter policy: PLACE:NUMBER/CODE
  package init(_ policy: String) { self.policy = policy }

  /// Takes conditions in the words of a policy's table, or by their English names.
  package mutating func state(care: String?, grade: String?, groups: [String], place: String?)
    throws
  {
    conditions.care = try care.map(RecordCare.init(typed:)) ?? .unstated
    (conditions.grades, conditions.groups) = (grade.map { [$0] }, groups)
    let places = PublicationRow.Place.allCases.filter { $0 != .anywhere }
    conditions.place = try place.map { word in
      try places.first { $0.label == word } ?? choice(word, "place", of: places)
    }
  }

  package func steps(eligibleFen: Int64, on day: CalendarDate, _ ledger: RemoteLedger) async throws
    -> [ExplainedStep]
  {
    guard let table = try await Policies([policy], on: ledger)[policy, on: day.number]?.table else {
      throw try await ledger.absence(of: policy, on: day)
    }
    let earlier = OtherVisit(
      care: conditions.care, eligibleFen: earlierEligibleFen > 0 ? earlierEligibleFen : nil,
      holds: ClaimAmounts(earlierPaid), isEarlier: true)
    do throws(BenefitGap) {
      return try table.steps(
        for: table.spell(conditions), eligibleFen: eligibleFen, beside: [earlier]
      )
      .map(ExplainedStep.init)
    } catch .noRow {
      throw Objection("no row of \(policy) for the pooled fund matches these conditions")
    } catch {
      throw Objection.usage("\(policy) depends on the condition '\("\(error)")': give it")
    }
  }
}

extension RemoteLedger {
  /// Why a policy has no benefit on a day.
  func absence(of policy: String, on day: CalendarDate) async throws -> Objection {
    if let slash = policy.firstIndex(of: "/") {
      _ = try await publishedTerms(of: [], in: String(policy[..<slash]), on: day)
    }
    return Objection("there is no benefit \(policy) on \(day)")
  }
}

extension RecordCare {
  /// The kind that a person typed, in Chinese or English.
  package init(typed word: String) throws {
    self = try RecordCare(named: word) ?? choice(word, "care", of: Self.stated)
  }
}

extension PublicationRow.Place {
  var label: String {
    Schema.label(
      of: Schema.name(ofStatus: "\(self)"), in: "\(PublicationRow.protoMessageName).Place")
  }
}

extension PublicationRow {
  var conditionWords: String {
    ([fund.label] + care.map(\.label) + [grade, group, place == .anywhere ? "" : place.label])
      .filter { !$0.isEmpty }.joined(separator: " ")
  }

  /// Such as `85%, 90% > 30000.00`.
  fileprivate var bandWords: String {
    benefit.tiers.map { $0.percent + ($0.aboveFen == 0 ? "" : " > \(Fen(rawValue: $0.aboveFen))") }
      .joined(separator: ", ")
  }
}

extension PublicationTier {
  var percent: String { ratioBp.percent }
}

extension UInt32 {
  /// A share in 0.01 % as people write it.
  var percent: String {
    "\(Fen(rawValue: Int64(self)))".replacing(/\.?0+$/, with: "") + "%"
  }
}
