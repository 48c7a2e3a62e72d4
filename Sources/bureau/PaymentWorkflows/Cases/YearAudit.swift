internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The figures of an institution's year that one person's word, or a changed record, may have made
/// too high (PT10). An objection that an approval has passed is not raised again.
struct YearAudit: Sendable {
  /// A stay that is due more than so many times its bill needs a reviewer's reason.
  private static let billsMax: Int64 = 5
  /// The most days between two rows that may be of one stay.
  private static let daysApartMax: Int = 62
  private static let namedMax: Int = 20

  /// The stays with more bed days than their papers state.
  private(set) var overstays: [Words] = []
  /// The rows that earn points for a visit which an earlier row has.
  private(set) var repeats: [Words] = []
  /// The owners of papers with bed days that the member cannot open, by settlement.
  private(set) var closedPapers: [String: String] = [:]
  /// By fund: the final rows that have ended in the institution's favour.
  private(set) var favours: [RecordFund: [Words]] = [:]
  /// The stays that are due far more than their bills.
  private(set) var outliers: [Words] = []
  private(set) var notes: [Words] = []
  /// The papers that the reviewers must open for the same comparison.
  private(set) var papers: [AssetID] = []

  /// - Parameter isPaidByPoints: The claim pays the stays' points. A month pays only their shares.
  init(
    of year: inout InstitutionYear, isPaidByPoints: Bool, by person: String?, in session: Session
  )
    async throws
  {
    guard year.hasTables else { return }
    var steps = DecidingSteps(on: session.ledger)
    var favoured = try await FavouredRows(in: year, on: session.ledger)
    if favoured.crossesNewYear {
      var books = try await CaseBooks(of: year.party.nextYear.year, by: person, in: session)
      let read = try await books.years(of: [year.party.nextYear], allSettlements: false)
      // Without the next year's rows, the objection stays.
      if case .success(let next) = read.first { favoured.add(next) }
    }
    favours = try await favoured.unanswered(forNextYear: false, &steps)
    guard isPaidByPoints else { return }
    try await compareDays(in: &year, by: person, in: session)
    try await compareVisits(in: year, by: person, in: session)
    try await findOutliers(in: year, &steps)
    noteChoices(in: year)
  }

  /// Everything for the handler, who can mend most of it before the review.
  var all: [Words] {
    overstays + repeats + outliers + RecordFund.allCases.flatMap { favours[$0] ?? [] }
  }

  private mutating func compareDays(
    in year: inout InstitutionYear, by person: String?, in session: Session
  ) async throws {
    let byDay = year.stays.indices.filter { year.stays[$0].weighing?.formula == .days }
    let settlements = byDay.map { index in
      let stay = year.stays[index]
      return (stay.otherYear?.settlements ?? []) + stay.settlements.compactMap { year.named[$0] }
    }
    let stated = try await StayPapers(of: Array(settlements.joined()), by: person, in: session)
    papers = stated.records
    closedPapers = stated.closed
    for (index, settlements) in zip(byDay, settlements) {
      let stay = year.stays[index]
      let most = stated.days(of: settlements)
      year.stays[index].hasUnstatedDays = most == nil
      let days = (stay.days ?? 0) + (stay.otherYear?.row.days ?? 0)
      guard let most, days > most, overstays.count < Self.namedMax else { continue }
      overstays.append(
        "\(stay.settlements[0]) has \(days) bed days in its rows, and its papers state \(most): "
          + "import its row again")
    }
  }

  private mutating func findOutliers(in year: InstitutionYear, _ steps: inout DecidingSteps)
    async throws
  {
    for stay in year.stays where stay.dueFen > Self.billsMax * stay.totalFen {
      let tables = stay.settlements.compactMap(year.rows.table(grouping:)).map(Statements.asset)
      let prices = year.plans.filter { $0.name == stay.plan }
        .flatMap { [$0.name] + $0.values.map(\.name) }.map(Publications.asset)
      let approval = try await steps.lastApproval(in: year, of: .pooled, isCalculated: true)
      guard outliers.count < Self.namedMax, try await steps.last(of: tables + prices) > approval
      else { continue }
      outliers.append(
        "\(stay.settlements[0]) is due \(Fen(rawValue: stay.dueFen)) yuan, which is over five "
          + "times its bill of \(Fen(rawValue: stay.totalFen)): check its row and the value of a "
          + "point")
    }
  }

  private mutating func noteChoices(in year: InstitutionYear) {
    let chosen = year.stays.filter(\.isChosen).map { $0.settlements[0] }
    guard !chosen.isEmpty else { return }
    notes.append(
      "people chose the 病例系数, 核定点数 or 床日 of \(chosen.count) stays of "
        + "\(year.party.institution): \(InstitutionYear.some(of: chosen)). 'month show --stays' "
        + "lists them first")
  }

  /// Opens the settlements of the rows that may be of one stay, since they name its 就诊ID too.
  private mutating func compareVisits(
    in year: InstitutionYear, by person: String?, in session: Session
  ) async throws {
    let pairs = Self.repeatedStays(in: year)
    guard !pairs.isEmpty else { return }
    let settlements = pairs.flatMap { [$0.first, $0.second] }.compactMap { year.named[$0] }
    let visits = try await session.visits(of: settlements, for: "同次住院核对", by: person)
    papers += settlements.map { Settlements.asset($0.name) }
    var unknown: [String] = []
    for (first, second) in pairs {
      guard let number = visits[first]?.number, let other = visits[second]?.number else {
        unknown.append(second)
        continue
      }
      guard number == other, repeats.count < Self.namedMax else { continue }
      repeats.append(
        "\(first) and \(second) are of one visit, and each earns its points: import their rows "
          + "with the column 就诊ID")
    }
    guard !unknown.isEmpty else { return }
    notes.append(
      "\(unknown.count) rows have the patient and group of an earlier one, and no 就诊ID tells them "
        + "apart: \(InstitutionYear.some(of: unknown)). Import them with that column")
  }

  /// The stays that may be a further part of their patient's last one, by their first settlements.
  private static func repeatedStays(in year: InstitutionYear) -> [(first: String, second: String)] {
    let numbered = Set(year.rows.stays.filter { $0.visit != nil }.flatMap(\.settlements))
    let grouped = year.stays.filter { stay in
      stay.weighing.map { $0.formula != .days && $0.points != .zero } ?? false
    }
    let byPatient = Dictionary(grouping: grouped) { year.named[$0.settlements[0]]?.patient }
    return byPatient.filter { $0.key != nil }.values.flatMap { stays in
      let sorted = stays.sorted { ($0.date, $0.settlements[0]) < ($1.date, $1.settlements[0]) }
      return zip(sorted, sorted.dropFirst()).filter { first, second in
        let near = TreatmentDays.around(first.date, before: 0, after: daysApartMax)
        let areNumbered = numbered.isSuperset(of: first.settlements + second.settlements)
        return first.group == second.group && near ~= second.date && !areNumbered
      }.map { (first: $0.settlements[0], second: $1.settlements[0]) }
    }.sorted { $0.second < $1.second }
  }
}
