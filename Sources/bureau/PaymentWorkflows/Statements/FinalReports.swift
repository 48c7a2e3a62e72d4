internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// The derived statements of one sort, region, month and insurance, numbered from 1.
struct StatementSeries: Sendable {
  private static let numbersMax: Int = 999

  /// The statements' name without the number.
  let stem: String
  /// The statements that are neither withdrawn nor annulled, the oldest first.
  private(set) var inForce: Named<StatementState> = []
  private(set) var hasAnnulled: Bool = false
  private var count: Int = 0

  init(
    _ sort: StatementFacts.Sort, of region: String, _ period: LedgerMonth, _ insurance: String,
    on ledger: RemoteLedger
  ) async throws {
    stem = Self.stem(sort, region, period, insurance)
    while count < Self.numbersMax,
      let state = try await StatementState(
        stored: ledger.value(of: Statements.asset(next)).fact?.value)
    {
      hasAnnulled = hasAnnulled || state.isAnnulled
      if state.isDerived, !state.isAnnulled, state.status != .withdrawn {
        inForce.append((next, state))
      }
      count += 1
    }
  }

  static func stem(
    _ sort: StatementFacts.Sort, _ region: String, _ period: LedgerMonth, _ insurance: String
  ) -> String {
    "\(region):\(sort == .fundReport ? "SZ" : "ZF")-\(period)-\(insurance)-"
  }

  /// The first free name.
  var next: String { "\(stem)\(count + 1)" }
  var firstFinal: (name: String, value: StatementState)? { inForce.first { $1.isFinal } }
}

extension StatementState {
  /// Whether it has a name that `statement report` gives.
  func isOfSeries(named name: String) -> Bool {
    let stem = StatementSeries.stem(
      facts.sort, name.placeOfRecord, facts.periodMonth, facts.insurance)
    return [.fundReport, .paymentForm].contains(facts.sort) && name.hasPrefix(stem)
      && Int(name.dropFirst(stem.count)) != nil
  }
}

/// A region's final reports of the months right before one. Each takes no event after its height.
struct FinalReports: Sendable {
  /// The reports, the newest first. Each stands for the months from `since` up to the one before
  /// its successor.
  fileprivate(set) var reports: [(name: String, since: LedgerMonth, upTo: LedgerCut)] = []

  var cuts: [LedgerCut] { reports.map(\.upTo) }
  /// The first month whose late events the reports pass on.
  var since: LedgerMonth? { reports.last?.since }

  /// Whether an event of a month came too late for the report that stands for that month.
  func passOn(_ event: AssetEvent, of month: LedgerMonth, on ledger: RemoteLedger) -> Bool {
    reports.first { $0.since <= month }?.upTo.has(event, on: ledger) == false
  }
}

extension CashFold {
  /// Goes back from a month for as long as each month had a final report at the fold's height. A
  /// report that took over the late events of earlier months stands for those too.
  func finalReports(of regions: [String], before month: LedgerMonth, from first: LedgerMonth)
    async throws
    -> [String: FinalReports]
  {
    var byRegion: [String: FinalReports] = [:]
    var waiting = regions.map { (region: $0, period: month.previous) }
    while !waiting.isEmpty {
      let reports = try await session.each(of: waiting) { session, wanted in
        try await finalReport(of: wanted.region, wanted.period, on: session.ledger)
      }
      let periods = Dictionary(waiting.map { ($0, $1) }) { first, _ in first }
      waiting = []
      for report in try await session.open(derived: reports.compactMap(\.self), by: person) {
        let region = report.name.placeOfRecord
        let stated = LedgerMonth(try report.inputs(FundMonth.Inputs.self).since)
        let since = max(first, min(stated, periods[region] ?? first))
        byRegion[region, default: FinalReports()].reports.append((report.name, since, report.upTo))
        if since > first { waiting.append((region, since.previous)) }
      }
    }
    return byRegion
  }

  private func finalReport(of region: String, _ period: LedgerMonth, on ledger: RemoteLedger)
    async throws -> (name: String, value: StatementState)?
  {
    let series = try await StatementSeries(.fundReport, of: region, period, insurance, on: ledger)
    guard let report = series.firstFinal else { return nil }
    let agreed = try await ledger.events(of: Statements.asset(report.name), since: 0)
      .last { ["confirm", "uphold"].contains($0.operation) }
    return agreed.map { upTo.has($0, on: ledger) } == true ? report : nil
  }
}
