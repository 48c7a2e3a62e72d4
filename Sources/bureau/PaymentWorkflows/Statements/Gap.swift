internal import BuiltinContracts
package import ChainWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

/// A year's gap between a fund's revenue and its expenditure, and its shares (缺口分担).
package struct Gap: Sendable {
  /// The source of the expenditure on benefits.
  package enum Basis: String, CaseIterable, Sendable {
    /// 权责发生制: approved claims, by their period, or by their date if they have none.
    case accrual
    /// 收付实现制: the money that banks moved, as the months' reports count it.
    case cash
    /// The reports alone.
    case reported
  }

  /// How a deficit is divided.
  package struct Sharing: Sendable {
    /// The publication with the ratios.
    let plan: String
    let governmentFen: Int64
    /// The deficit that was there before (基数), and is not shared again.
    let baseFen: Int64
    /// Shares the gap without subsidies and other revenue.
    let isOwn: Bool

    package init(plan: String, governmentFen: Int64, baseFen: Int64, isOwn: Bool) {
      self.plan = plan
      self.governmentFen = governmentFen
      self.baseFen = baseFen
      self.isOwn = isOwn
    }
  }

  /// Claims that are held in memory.
  private static let claimsAtOnce: Int = 4_096

  /// Counts only the insured whose region code begins so. 460100 is the whole city 4601.
  package var region: String = "" {
    didSet { while [4, 6].contains(region.count), region.hasSuffix("00") { region.removeLast(2) } }
  }
  package var sharing: Sharing?

  private let first: CalendarDate
  private let last: CalendarDate
  private let insurance: String
  private let basis: Basis
  private let reports: [String]

  /// - Parameter reports: The final statements with the revenue, and with expenditure that is no
  ///   claim.
  package init(year: Int, insurance: String, basis: Basis, reports: [String]) throws {
    guard 2_000...2_999 ~= year, let first = CalendarDate(year: year - 1, month: 1, day: 1),
      let last = CalendarDate(year: year, month: 12, day: 31)
    else { throw Objection.usage("the year is \(year): give one from 2000 to 2999") }
    guard !reports.isEmpty, Set(reports).count == reports.count else {
      throw Objection.usage("name the statements that report the revenue, each once")
    }
    guard Records.isNumber(insurance) else {
      throw Objection.usage("the insurance is '\(insurance)': give its code, such as 310")
    }
    self.first = first
    self.last = last
    self.insurance = insurance
    self.basis = basis
    self.reports = reports
  }

  private var year: UInt32 { UInt32(last.year) }

  /// Issues the GAP statement, and for a deficit that is shared the GAP_SHARE statement `NAME-FD`:
  /// both or neither.
  /// - Parameter rehearses: Only asks whether the contract would accept them.
  package func issue(
    _ name: String, to recipient: String, due: CalendarDate, updates: Bool, rehearses: Bool,
    by person: String, in session: Session
  ) async throws -> [StatedFigures] {
    guard region.utf8.count <= 6, region.allSatisfy({ "0123456789".contains($0) }) else {
      throw Objection.usage("the region is '\(region)': give up to six digits of its code")
    }
    let claims = try await claimed(by: person, in: session)
    let statements = try await statements(
      named: name, claims.lines, to: recipient, due: due, in: session)
    let plan = try await session.issue(statements, updates: updates, by: person)
    if !rehearses {
      try await session.submit(plan)
    } else if let refused = try await session.rehearse(plan), !refused.isDoneAlready {
      throw LedgerClientFault(refused)
    }
    var figures = statements.map { StatedFigures($0, $1) }
    figures[0].unassignedFen = claims.unassignedFen
    figures[0].advancedFen = claims.advancedFen
    return figures
  }

  /// The gap is the revenue less the expenditure, so a deficit is below 0. The fund's own gap
  /// counts only premiums and interest as revenue.
  private func statements(
    named name: String, _ claims: [StatementLine], to recipient: String, due: CalendarDate,
    in session: Session
  ) async throws -> [(name: String, facts: StatementFacts)] {
    var facts = StatementFacts()
    facts.sort = .gap
    facts.recipient = recipient
    facts.period = LedgerMonth(last).number
    facts.insurance = insurance
    facts.dueMs = due.endMs
    facts.lines = try await reported(in: session) + claims
    facts.lines = Self.merged(facts.lines)
    let spent = facts.lines.filter { $0.isUnder("expenditure") }.fen
    let ownRevenue = facts.lines.filter {
      ["revenue.premium", "revenue.interest"].contains($0.item)
    }.fen
    let gap = facts.lines.filter { $0.isUnder("revenue") }.fen - spent
    facts.lines += [
      StatementLine("gap", fen: gap), StatementLine("ownGap", fen: ownRevenue - spent),
    ]
    guard let sharing else { return [(name, facts)] }
    var shared = facts
    shared.sort = .gapShare
    shared.lines = try await shares(of: sharing.isOwn ? spent - ownRevenue : -gap, sharing, session)
    return [(name, facts)] + (shared.lines.isEmpty ? [] : [("\(name)-FD", shared)])
  }

  /// Takes the base off the deficit, and then the government's part. The plan's ratios divide the
  /// rest.
  private func shares(of deficit: Int64, _ sharing: Sharing, _ session: Session) async throws
    -> [StatementLine]
  {
    let shares = try await GapShares(publishedAs: sharing.plan, on: last, session.ledger)
    let amounts = 0...Records.Limit.amountFen
    guard amounts ~= sharing.baseFen, amounts ~= sharing.governmentFen else {
      throw Objection.usage("give the base and the government's part as amounts from 0 on")
    }
    let fen = deficit - sharing.baseFen
    guard fen > 0 else {
      session.notify("no deficit is left to share")
      return []
    }
    guard sharing.governmentFen <= fen else {
      throw Objection(
        "the government's part is \(Fen(rawValue: sharing.governmentFen)) yuan: give at most the "
          + "deficit of \(Fen(rawValue: fen))")
    }
    return [
      StatementLine("gap", fen: fen), StatementLine("government", fen: sharing.governmentFen),
    ]
      + shares.lines(of: fen - sharing.governmentFen)
  }

  /// The reports' lines. A collection's are premiums, unless they name another revenue.
  private func reported(in session: Session) async throws -> [StatementLine] {
    var lines: [StatementLine] = []
    // By region and month: the report that states the claims' money.
    var spending: [String: (name: String, isDerived: Bool)] = [:]
    for name in reports {
      let report = try await session.ledger.existing(StatementState.self, Statements.asset(name))
      let facts = report.facts
      guard report.isFinal else {
        throw Objection("\(name) is \(report.statusName): wait until it is confirmed or upheld")
      }
      guard [.collection, .fundReport].contains(facts.sort), facts.insurance == insurance,
        facts.periodMonth.year == year
      else {
        throw Objection(
          "\(name) is no collection or fund report of insurance \(insurance) in \(year): "
            + "leave it out")
      }
      if !name.hasPrefix(region) {
        session.notify(
          "warning: \(name) is named under another region than \(region), and counts in full")
      }
      if facts.lines.contains(where: \.isOfClaims),
        let other = spending.updateValue(
          (name, report.isDerived), forKey: "\(name.placeOfRecord) \(facts.period)"),
        other.isDerived || report.isDerived
      {
        throw Objection("\(other.name) and \(name) both state that month's claims: leave one out")
      }
      for var line in facts.lines {
        if !line.isUnder("revenue"), !line.isUnder("expenditure") {
          guard facts.sort == .collection else {
            throw Objection(
              "\(name) has the item '\(line.item)': begin each with 'revenue.' or 'expenditure.'")
          }
          line.item = "revenue.premium"
        }
        guard basis == .reported || !line.isOfClaims else {
          throw Objection(
            "\(name) states '\(line.item)', which the claims would count again: use the basis "
              + "'reported'")
        }
        lines.append(line)
      }
    }
    return lines
  }

  /// The expenditure of the claims that the member's agency granted.
  private struct Claimed {
    /// One line for each business.
    var lines: [StatementLine] = []
    var unassignedFen: Int64 = 0
    var advancedFen: Int64 = 0
  }

  private func claimed(by person: String, in session: Session) async throws -> Claimed {
    var claimed = Claimed()
    guard basis != .reported else { return claimed }
    let ledger = session.ledger
    let agency = try await session.member().organisation
    guard basis == .accrual else {
      try await session.requireKeeper()
      let fold = CashFold(
        session: session, insurance: insurance,
        months: LedgerMonth.january(of: year)...LedgerMonth.december(of: year),
        upTo: try await LedgerCut(nowOn: ledger), person: person.isEmpty ? nil : person)
      try await fold.run { payment in
        for claim in payment.counted where claim.agency == agency { count(claim, into: &claimed) }
      }
      return claimed
    }
    let lists = Claims.dailyLists(
      of: "agency", agency, insurance: insurance, from: first, to: max(last, session.today),
      atMost: .max)
    let names = try await ledger.listed(in: lists).filter { $0.hasPrefix(region.prefix(2)) }
    for names in names.chunks(of: Self.claimsAtOnce) {
      let values = try await ledger.allValues(of: names.map(Claims.asset)).compactMap(\.self)
      let claims: [(value: ProvenValue, state: ClaimState)] = values.compactMap { value in
        ClaimState(own: value.value).map { (value, $0) }
      }
      .filter { _, claim in
        let facts = claim.facts
        let month = facts.period > 0 ? facts.periodMonth : facts.day.month
        return claim.isGranted && facts.insurance == insurance && facts.fund.isOfInsurance
          && month.year == year
      }
      let money = try await session.each(of: claims) { session, claim in
        try await session.money(of: claim.state, claim.value)
      }
      for claim in money { count(claim, into: &claimed) }
    }
    return claimed
  }

  /// Adds the money of the insurance's own funds for the region's insured. Money for visitors, and
  /// money of which only a larger region is known, are summed beside it.
  private func count(_ claim: ClaimMoney, into claimed: inout Claimed) {
    guard claim.province.hasPrefix(region.prefix(2)) else { return }
    let parts = claim.parts.filter(\.fund.isOfInsurance)
    let forOwnInsured = parts.filter { !claim.isAdvanced($0) }
    if region.utf8.count <= 2 {
      claimed.advancedFen &+= parts.map(\.fen).sum &- forOwnInsured.map(\.fen).sum
    }
    claimed.unassignedFen &+=
      forOwnInsured.filter { part in
        region.utf8.count > 2
          ? !part.code.hasPrefix(region) && part.code.regionContains(region)
          : part.code == claim.province
      }.map(\.fen).sum
    let counted = forOwnInsured.filter { $0.code.hasPrefix(region) }
    guard !counted.isEmpty else { return }
    let line = StatementLine(claim.line, fen: counted.map(\.fen).sum, count: 1)
    claimed.lines = Self.merged(claimed.lines + [line])
  }

  /// One line for each item: the revenue first, and each part in the order of its items.
  private static func merged(_ lines: [StatementLine]) -> [StatementLine] {
    let all = Dictionary(grouping: lines, by: \.item).map {
      StatementLine($0, fen: $1.fen, count: $1.counted)
    }.sorted { $0.item < $1.item }
    return all.filter { $0.isUnder("revenue") } + all.filter { !$0.isUnder("revenue") }
  }
}

extension StatementLine {
  fileprivate func isUnder(_ heading: String) -> Bool {
    item == heading || item.hasPrefix("\(heading).")
  }

  /// Whether it is, or may include, expenditure that claims make.
  fileprivate var isOfClaims: Bool {
    item == "expenditure" || isUnder("expenditure.benefit")
      || ClaimFacts.Business.allCases.contains { isUnder($0.expenditure) }
  }
}

/// A statement's figures, for programs.
package struct StatedFigures: Encodable, Sendable {
  package struct Line: Encodable, Sendable {
    package let item: String
    package let count: UInt64
    package let fen: Int64
  }

  package let key: String
  package let sort: String
  package let lines: [Line]
  /// A gap's expenditure that has no smaller region yet. Only the province's gap counts it.
  package var unassignedFen: Int64?
  /// The money for visitors that their provinces have not paid back. It is no expenditure.
  package var advancedFen: Int64?

  init(_ name: String, _ facts: StatementFacts) {
    key = name
    sort = Schema.name(ofStatus: "\(facts.sort)")
    lines = facts.lines.map { Line(item: $0.item, count: $0.count, fen: $0.fen) }
  }
}
