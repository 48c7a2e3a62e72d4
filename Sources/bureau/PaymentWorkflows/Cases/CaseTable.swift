package import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

/// The sealed rows of a statement: a grouper's results, or an audit's findings (PT4).
struct CaseTable: Codable, Equatable, Sendable {
  struct Stay: Codable, Equatable, Sendable {
    var settlements: [String]
    var group: String
    var days: Int?
    /// 病例系数 and 核定点数, which people have chosen.
    var factor: Figure?
    var points: Figure?
    /// 就诊ID: the rows that have the same one are one stay.
    var visit: String?
    /// The rows of its stay in another year, as the import found them (`SplitStays`).
    var others: [Stay]?

    var copies: [Stay] { others ?? [] }

    var withoutCopies: Stay {
      var row = self
      row.others = nil
      return row
    }
  }

  struct Finding: Codable, Equatable, Sendable {
    /// A newer finding replaces the one with the same key.
    struct Key: Hashable, Sendable {
      let settlement: String
      let fund: String
      let line: String?
      /// `nil` for a finding on one fee line, which that line identifies.
      let rule: String?
    }

    let settlement: String
    let rule: String
    /// As `RecordFund` spells it.
    let fund: String
    let fen: Int64
    let line: String?

    var knownFund: RecordFund? { RecordFund.allCases.first { "\($0)" == fund } }
    var key: Key {
      Key(settlement: settlement, fund: fund, line: line, rule: line == nil ? rule : nil)
    }
  }

  static let schema: UInt32 = 45
  /// The group of a stay that gets no points.
  static let byItem: String = "按项目"

  var stays: [Stay] = []
  var findings: [Finding] = []
  /// The plans that had its groups at the import.
  var plans: [String] = []

  /// The statement's open lines. They name no group, because a group reveals an illness.
  var lines: [StatementLine] {
    guard stays.isEmpty else { return [StatementLine("stays", fen: 0, count: UInt64(stays.count))] }
    return Dictionary(grouping: findings, by: \.rule.asItem).sorted { $0.key < $1.key }.map {
      StatementLine($0, fen: $1.map(\.fen).sum, count: UInt64($1.count))
    }
  }
}

extension CaseTable {
  /// - Returns: `nil` unless the content is a case table that has the statement's open lines.
  init?(_ content: [UInt8], of facts: StatementFacts) {
    guard let table = CaseTable(unchecked: content),
      facts.sort == .list ? table.findings.isEmpty : table.stays.isEmpty,
      table.findings.allSatisfy({ 0...Records.Limit.amountFen ~= $0.fen }),
      table.stays.allSatisfy({ Set($0.settlements).count == $0.settlements.count }),
      table.stays.flatMap(\.copies).flatMap(\.settlements).allSatisfy(\.isRecordName),
      table.plans.allSatisfy(\.isRecordName), table.settlements.allSatisfy(\.isRecordName),
      table.lines == facts.lines
    else { return nil }
    self = table
  }

  init?(unchecked content: [UInt8]) {
    guard let table = try? JSONDecoder().decode(Self.self, from: Data(content)) else { return nil }
    self = table
  }

  var settlements: [String] { stays.flatMap(\.settlements) + findings.map(\.settlement) }

  /// The rows, as the hospital reads them before it answers.
  var outline: Outline {
    typealias Column = CaseColumn
    func row(_ cells: [(key: String, column: TableColumn, text: String?)]) -> Outline {
      Outline(
        cells.compactMap { key, column, text in
          text.map { Outline.Entry(key: key, label: column.label, value: .text($0)) }
        })
    }
    let grouped = stays.map { stay in
      row([
        ("settlements", Column.settlement, stay.settlements.joined(separator: " ")),
        ("group", Column.group, stay.group), ("days", Column.days, stay.days.map { "\($0)" }),
        ("factor", Column.factor, stay.factor.map { "\($0)" }),
        ("points", Column.points, stay.points.map { "\($0)" }),
        ("visit", Column.visit, stay.visit),
        ("others", Column.otherYear, stay.others?.flatMap(\.settlements).joined(separator: " ")),
      ])
    }
    let found = findings.map { finding in
      row([
        ("settlement", Column.settlement, finding.settlement), ("rule", Column.rule, finding.rule),
        ("fund", Column.fund, finding.knownFund?.label ?? finding.fund),
        ("deduction", Column.deduction, "\(Fen(rawValue: finding.fen))"),
        ("line", Column.line, finding.line),
      ])
    }
    return Outline([Outline.Entry(key: "rows", label: "明细", value: .list(grouped + found))])
  }
}

extension [CaseTable.Stay] {
  /// Joins the rows of each 就诊ID. The newest row has the stay's group, and the days add up.
  var joiningVisits: [CaseTable.Stay] {
    var stays: [CaseTable.Stay] = []
    var places: [String: Int] = [:]
    for row in self {
      guard let place = row.visit.flatMap({ places[$0] }) else {
        if let visit = row.visit { places[visit] = stays.count }
        stays.append(row)
        continue
      }
      let earlier = stays[place]
      stays[place].settlements += row.settlements
      stays[place].group = row.group
      stays[place].days = row.days.map { $0 + (earlier.days ?? 0) } ?? earlier.days
      stays[place].factor = row.factor ?? earlier.factor
      stays[place].points = row.points ?? earlier.points
      stays[place].others = row.others ?? earlier.others
    }
    return stays
  }
}

/// An institution's year in one insurance.
package struct YearParty: Hashable, Comparable, Encodable, Sendable {
  package let institution: String
  package let insurance: String
  package let year: UInt32

  /// Its December of the pooled fund.
  var month: ClaimFacts {
    ClaimFacts(month: LedgerMonth.december(of: year).number, of: institution, insurance, .pooled)
  }

  package static func < (left: Self, right: Self) -> Bool {
    (left.institution, left.insurance, left.year) < (right.institution, right.insurance, right.year)
  }
}

extension ClaimFacts {
  var party: YearParty {
    YearParty(institution: institution, insurance: insurance, year: periodMonth.year)
  }
}

extension StatementFacts {
  var party: YearParty {
    YearParty(institution: recipient, insurance: insurance, year: periodMonth.year)
  }
}

/// The records that are calculated for an institution, by the first letters of their numbers.
enum CaseRecord: String {
  case groups = "BZ"
  case findings = "JH"
  case adjustment = "TZ"
  /// A year's statement, and its claim.
  case clearing = "NQ"

  /// - Parameter name: `REGION:SORT[.FUND]-PERIOD-…-NUMBER`.
  init?(naming name: String) {
    guard let sort = Self(rawValue: String(name.dropFirst(7).prefix(2))),
      name.dropFirst(9).wholeMatch(of: /(\.[a-z]+)?-\d{4}(\d\d)?-.+-\d{1,9}/) != nil
    else { return nil }
    self = sort
  }

  var isTable: Bool { self == .groups || self == .findings }

  /// The first free name. Two runs choose the same, so the ledger takes only one of their records.
  func name(
    for month: ClaimFacts, in place: String, beside taken: Set<String>, on ledger: RemoteLedger
  ) -> String {
    (1...taken.count + 1).lazy.map { month.name(in: place, rawValue, $0, ledger.suite) }
      .first { !taken.contains($0) } ?? ""
  }
}

extension StatementState {
  package var isCaseTable: Bool {
    [.list, .finding].contains(facts.sort) && head.contents.first?.schema == CaseTable.schema
  }

  /// Whether the statement is final, and another member than its issuer has acted on it.
  var isAgreed: Bool { isFinal && head.hands.count > 1 }

  var isPending: Bool { status == .issued || status == .disputed }
}

extension String {
  /// A record's name as a statement's item.
  var asItem: String { replacing(":", with: "-") }

  /// Whether it has the form `REGION:NUMBER`: six digits, a colon and a record's number.
  var isRecordName: Bool {
    utf8.count > 7 && utf8.prefix(6).allSatisfy { 48...57 ~= $0 } && utf8.dropFirst(6).first == 58
      && Records.isNumber(String(dropFirst(7)))
  }
}
