internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// One insurance's payments of a month, as the lines of each region's report and form (ST7).
struct FundMonth: Sendable {
  /// The inputs that a report or a form names. Its month and insurance are among its facts.
  struct Inputs: Codable, Equatable, Sendable {
    /// The first month whose late events the statement takes over, or else its own month.
    let since: UInt32
    /// The final reports that did not count those events.
    let reports: [String]
  }

  /// One region's money of the month.
  struct Region: Sendable {
    /// The report's figures, by item.
    fileprivate var spent: [String: FundTally] = [:]
    /// The payment form's figures, by item.
    fileprivate var ordered: [String: FundTally] = [:]
    /// The final reports right before the month.
    fileprivate(set) var before: FinalReports?
    /// Money of funds that are not the insurance's, such as medical aid.
    fileprivate(set) var otherFundsFen: Int64 = 0
    fileprivate(set) var advancedFen: Int64 = 0
    /// Expenditure that came after the month's final report.
    fileprivate(set) var lateFen: Int64 = 0

    /// A region that had a report gets the next one, also if nothing was paid: it takes over.
    func lines(of sort: StatementFacts.Sort) -> [StatementLine] {
      guard sort == .fundReport else {
        return FundMonth.headings.flatMap { heading in
          Self.lines(ordered).filter { $0.item.hasPrefix(heading) }
        }
      }
      return spent.isEmpty && before != nil
        ? [StatementLine("expenditure", fen: 0)] : Self.lines(spent)
    }

    private static func lines(_ tallies: [String: FundTally]) -> [StatementLine] {
      tallies.sorted { $0.key < $1.key }.map { StatementLine($0, fen: $1.fen, count: $1.count) }
    }
  }

  private static let headings: [String] = ["total", "paid", "failed", "bounced"]

  let period: LedgerMonth
  private(set) var regions: [String: Region] = [:]

  init(_ fold: CashFold) async throws {
    period = fold.months.lowerBound
    let before = try await fold.run { payment in
      for claim in payment.counted { spend(claim) }
      for claim in payment.late {
        for part in claim.parts where part.fund.isOfInsurance && !claim.isAdvanced(part) {
          regions[claim.region(of: part), default: Region()].lateFen &+= part.fen
        }
      }
      if payment.facts.day.month == period, payment.facts.amountFen > 0 { order(payment) }
    }
    for (region, reports) in before { regions[region, default: Region()].before = reports }
  }

  func inputs(of sort: StatementFacts.Sort, in region: String) -> Inputs {
    let before = sort == .fundReport ? regions[region]?.before : nil
    let since = before?.since ?? period
    return Inputs(since: since.number, reports: before?.reports.map(\.name) ?? [])
  }

  /// Adds a claim to its regions. Only the money of the insurance's own funds for the province's
  /// own insured is expenditure: the rest is advanced, or belongs to other funds.
  private mutating func spend(_ claim: ClaimMoney) {
    for (code, parts) in Dictionary(grouping: claim.parts, by: claim.region(of:)) {
      var region = regions[code] ?? Region()
      let forOwnInsured = parts.filter { !claim.isAdvanced($0) }
      region.advancedFen &+= parts.filter(claim.isAdvanced).map(\.fen).sum
      region.otherFundsFen &+= forOwnInsured.filter { !$0.fund.isOfInsurance }.map(\.fen).sum
      let spent = forOwnInsured.filter(\.fund.isOfInsurance).map(\.fen)
      if !spent.isEmpty { region.spent[claim.line, default: FundTally()].add(spent.sum) }
      regions[code] = region
    }
  }

  /// Adds a payment to its regions' forms, by fund. A form has no amount below 0, so it leaves out
  /// a fund that gets money back (ST1).
  private mutating func order(_ payment: CashFold.Payment) {
    var shares: [String: [String: Int64]] = [:]
    for claim in payment.claims {
      for part in claim.parts {
        let item = claim.isAdvanced(part) ? "advanced" : "\(part.fund)"
        shares[claim.region(of: part), default: [:]][item, default: 0] &+= part.fen
      }
    }
    let headings =
      switch payment.status {
      case .paid: ["total", "paid"]
      case .bounced: ["total", "paid", "bounced"]
      default: ["total", "failed"]
      }
    for (code, items) in shares {
      for (item, fen) in items where fen > 0 {
        for heading in headings {
          regions[code, default: Region()].ordered["\(heading).\(item)", default: FundTally()]
            .add(fen)
        }
      }
    }
  }
}

extension FundTally {
  fileprivate mutating func add(_ amount: Int64) {
    count += 1
    fen &+= amount
  }
}

extension Session {
  func recalculate(fundMonth statement: DerivedStatement, by person: String?) async throws
    -> Recalculated
  {
    let facts = statement.facts
    let region = statement.name.placeOfRecord
    let period = facts.periodMonth
    let series = try await StatementSeries(
      facts.sort, of: region, period, facts.insurance, on: ledger)
    guard [.fundReport, .paymentForm].contains(facts.sort), statement.name.hasPrefix(series.stem),
      period >= FundReports.months.lowerBound,
      series.inForce.contains(where: { $0.name == statement.name })
    else {
      return .differs("it is withdrawn, or is not named as its sort, month and insurance" as Words)
    }
    if facts.sort == .fundReport, let final = series.firstFinal, final.name != statement.name {
      return .differs("\(final.name) is the final report of its month" as Words)
    }
    let month = try await FundMonth(
      CashFold(
        session: self, insurance: facts.insurance, months: period...period,
        upTo: statement.upTo, region: region, person: person))
    guard try statement.inputs(FundMonth.Inputs.self) == month.inputs(of: facts.sort, in: region)
    else { return .differs("it does not name the final reports before it" as Words) }
    return .lines(month.regions[region]?.lines(of: facts.sort) ?? [])
  }
}
