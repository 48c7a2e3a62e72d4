package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// A policy's table for one insurance, as it holds on a day.
struct Policy: Sendable {
  /// The publication and the insurance, as PLACE:NUMBER/CODE.
  let name: String
  let version: UInt64
  let table: BenefitTable
}

/// The policies of one calculation, each read once.
struct Policies: Sendable {
  private var byName: [String: (facts: PublicationFacts?, item: PublicationItemState?)] = [:]

  /// - Parameters:
  ///   - names: Each as PLACE:NUMBER/CODE.
  ///   - versions: The versions that count in place of today's, also if their publications have
  ///     ended since.
  init(_ names: [String], at versions: [ClaimCalculation.Policy] = [], on ledger: RemoteLedger)
    async throws
  {
    for name in Set(names) {
      let parts = name.split(separator: "/").map(String.init)
      guard parts.count == 2 else { continue }
      let publication = parts[0]
      let insurance = RecordNumber.of(parts[1])
      let found = try await ledger.codes([insurance], of: publication)
      guard let state = found.publication else {
        // This refuses with the proof of absence.
        _ = try await ledger.existingRecord(Publications.asset(publication))
        continue
      }
      byName[name] = (state.status == .inForce ? state.facts : nil, found.approved[0])
      guard let version = versions.first(where: { $0.name == name })?.version,
        let item = found.approved[0]
      else { continue }
      let earlier =
        try await item.version == version
        ? item : ledger.code(item.code, in: publication, state, version: version)
      guard let earlier else {
        throw Objection("this member cannot read version \(version) of \(name): ask an auditor")
      }
      byName[name] = (PublicationFacts(), earlier)
    }
  }

  /// Also reads the other policies under which some lines were granted, as they were then.
  mutating func add(policiesOf lines: [PersonYear.Line], on ledger: RemoteLedger) async throws {
    let versions = lines.reversed().filter { byName[$0.policy] == nil }.map { line in
      var used = ClaimCalculation.Policy()
      used.name = line.policy
      used.version = line.policyVersion
      return used
    }
    let further = try await Policies(versions.map(\.name), at: versions, on: ledger)
    byName.merge(further.byName) { known, _ in known }
  }

  /// A policy on a day; `nil` if the publication is not in force, or has no benefit on that day.
  subscript(name: String, on day: UInt32) -> Policy? {
    guard let (facts, item) = byName[name], let facts, let item,
      facts.untilDate == 0 || day <= facts.untilDate,
      let table = item.term(on: day).flatMap(BenefitTable.init)
    else { return nil }
    return Policy(name: name, version: item.version, table: table)
  }

  var isYearly: Bool {
    byName.values.flatMap { $0.item?.terms ?? [] }.contains { BenefitTable($0)?.isYearly == true }
  }
}

/// A calculation without a person: the caller gives the conditions and the year's figures.
package struct PolicyQuestion: Sendable {
  private let policy: String
  package var conditions: VisitConditions = VisitConditions()
  /// The year's earlier visits of the same kind of care, as one visit of an earlier quarter.
  package var earlierEligibleFen: Int64 = 0
  package var earlierPaid: [Int64] = []

  /// - Parameter policy: PLACE:NUMBER/CODE
  package init(_ policy: String) { self.policy = policy }

  /// Takes conditions in the words of a policy's table, or by their English names.
  package mutating func state(care: String?, grade: String?, groups: [String], place: String?)
    throws
  {
    conditions.care = try care.map(RecordCare.init(typed:)) ?? .unstated
    conditions.grades = grade.map { [$0] }
    conditions.groups = groups
    let places = PublicationRow.Place.allCases.filter { $0 != .anywhere }
    let reaches = PublicationRow.Reach.allCases.filter { $0 != .unlimited }
    for word in place?.split(whereSeparator: \.isWhitespace).map(String.init) ?? [] {
      if let reach = reaches.first(where: { [$0.label, "\($0)"].contains(word) }) {
        conditions.reach = reach
      } else {
        conditions.place =
          try places.first { $0.label == word } ?? choice(word, "place", of: places)
      }
    }
    if conditions.place == .local { conditions.reach = .province }
  }

  /// Calculates what each layer pays of a visit's eligible costs, after the year's earlier visits.
  package func steps(
    eligibleFen: Int64, classBFen: Int64 = 0, on day: CalendarDate, _ ledger: RemoteLedger
  ) async throws
    -> [ExplainedStep]
  {
    guard let table = try await Policies([policy], on: ledger)[policy, on: day.number]?.table else {
      throw try await ledger.absence(of: policy, on: day)
    }
    var visit = BenefitVisit(table.spell(conditions), day: day.number, eligibleFen: eligibleFen)
    visit.classBFen = classBFen
    var earlier = BenefitVisit(visit.conditions, eligibleFen: earlierEligibleFen)
    earlier.holds = ClaimAmounts(earlierPaid)
    do throws(BenefitGap) {
      return try table.steps(
        for: visit, beside: [OtherVisit(earlier, isEarlier: earlierEligibleFen > 0)]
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
    guard let slash = policy.firstIndex(of: "/") else {
      return Objection("the policy \(policy) lacks its insurance: add it, as in \(policy)/310")
    }
    _ = try await publishedTerms(of: [], in: String(policy[..<slash]), on: day)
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
  var label: String { PublicationRow.label(of: "\(self)", in: "Place") }
}

extension PublicationRow.Reach {
  var label: String { PublicationRow.label(of: "\(self)", in: "Reach") }
}

extension PublicationRow.Period {
  var label: String { PublicationRow.label(of: "\(self)", in: "Period") }
}

extension PublicationRow {
  /// The words of the column 就医地.
  var placeWords: [String] {
    (reach == .unlimited ? [] : [reach.label]) + (place == .anywhere ? [] : [place.label])
  }

  var conditionWords: String {
    [[layer.label], care.map(\.label), [grade], groups, placeWords].joined()
      .filter { !$0.isEmpty }.joined(separator: " ")
  }

  fileprivate static func label(of name: String, in enumeration: String) -> String {
    Schema.label(of: Schema.name(ofStatus: name), in: "\(protoMessageName).\(enumeration)")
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
