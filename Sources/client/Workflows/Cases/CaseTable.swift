internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// The sealed rows of a statement: a grouper's results, or an audit's findings (PT4).
struct CaseTable: Codable, Equatable, Sendable {
  struct Stay: Codable, Equatable, Sendable {
    var settlements: [String]
    let group: String
    let days: Int?
    /// 病例系数 and 核定点数, which people have chosen.
    let factor: Figure?
    let points: Figure?
  }

  struct Finding: Codable, Equatable, Sendable {
    let settlement: String
    let rule: String
    /// As `RecordFund` spells it.
    let fund: String
    let fen: Int64
    let line: String?

    var key: [String] { [settlement, fund] + (line.map { ["line", $0] } ?? ["rule", rule]) }
  }

  static let schema: UInt32 = 45
  /// The group of a stay that gets no points.
  static let byItem: String = "按项目"

  var stays: [Stay] = []
  var findings: [Finding] = []
  /// The plans that had its groups at the import.
  var plans: [String] = []

  /// A group tells an illness, so the open lines name none.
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
      ])
    }
    let found = findings.map { finding in
      let fund = RecordFund.allCases.first { "\($0)" == finding.fund }
      return row([
        ("settlement", Column.settlement, finding.settlement), ("rule", Column.rule, finding.rule),
        ("fund", Column.fund, fund?.label ?? finding.fund),
        ("deduction", Column.deduction, "\(Fen(rawValue: finding.fen))"),
        ("line", Column.line, finding.line),
      ])
    }
    return Outline([Outline.Entry(key: "rows", label: "明细", value: .list(grouped + found))])
  }
}

/// An institution's year in one insurance.
package struct YearParty: Hashable, Comparable, Encodable, Sendable {
  package let institution: String
  package let insurance: String
  package let year: UInt32

  /// Its December of the pooled fund.
  var month: ClaimFacts { ClaimFacts(month: year * 100 + 12, of: institution, insurance, .pooled) }

  package static func < (left: Self, right: Self) -> Bool {
    (left.institution, left.insurance, left.year) < (right.institution, right.insurance, right.year)
  }
}

extension ClaimFacts {
  var party: YearParty {
    YearParty(institution: institution, insurance: insurance, year: period / 100)
  }
}

extension StatementFacts {
  var party: YearParty {
    YearParty(institution: recipient, insurance: insurance, year: period / 100)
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
  var isCaseTable: Bool {
    [.list, .finding].contains(facts.sort) && head.contents.first?.schema == CaseTable.schema
  }

  /// Its issuer's own confirmation is nobody's second word.
  var isAgreed: Bool { isFinal && head.hands.count > 1 }

  var isPending: Bool { status == .issued || status == .disputed }
}

extension String {
  /// A record's name as a statement's item.
  var asItem: String { replacing(":", with: "-") }

  var isRecordName: Bool {
    utf8.count > 7 && utf8.prefix(6).allSatisfy { 48...57 ~= $0 } && utf8.dropFirst(6).first == 58
      && Records.isNumber(String(dropFirst(7)))
  }
}

extension RemoteLedger {
  /// The most years after its own in which a year's statements are looked for.
  private static let yearsLate: Int = 10

  /// The calculated statements to an institution about a year, in the order of their issue. The
  /// lists prove that none is missing.
  func statements(to institution: String, about year: UInt32, today: CalendarDate) async throws
    -> Named<StatementState>
  {
    guard let first = CalendarDate(number: year * 10_000 + 101) else { return [] }
    let lists = Statements.dailyLists(
      of: "recipient", institution, insurance: "", from: first,
      to: CalendarDate(daysSince1970: today.daysSince1970 + 1), atMost: 366 * Self.yearsLate)
    let present = try await zip(lists, bytes(of: lists)).filter { $1 != nil }.map(\.0)
    let trails = try await each(of: present) { try await $0.events(of: $1, since: 0) }
    var issued: [String: [UInt64]] = [:]
    for (place, event) in zip(UInt64(0)..., trails.joined()) {
      let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
      guard CaseRecord(naming: name) != nil else { continue }
      // All events of a chain's predecessor have height 0.
      let order = [event.height, event.timeMs, place]
      if issued[name]?.lexicographicallyPrecedes(order) ?? true { issued[name] = order }
    }
    let names = issued.sorted { $0.value.lexicographicallyPrecedes($1.value) }.map(\.key)
    let registers = try await standing().registers
    return try await read(StatementState.self, names.map(Statements.asset)).filter {
      name, statement in
      statement.facts.recipient == institution && statement.facts.period / 100 == year
        && registers.isPayer(of: institution, for: name, of: Statements.name)
    }
  }
}

extension Session {
  /// Opens those case tables that are sealed to the member.
  /// - Returns: By name; `nil` for a content that is no table.
  func open(tables: Named<StatementState>, by person: String?) async throws -> [String: CaseTable?]
  {
    var opened: [String: CaseTable?] = [:]
    let own = tables.filter { !$1.head.contents(readableBy: identity.member).isEmpty }
    for part in own.chunks(of: AuthorisationContract.Limit.records) {
      let facts = Dictionary(part.map { ($0, $1.facts) }) { $1 }
      let records = part.map { Statements.asset($0.name) }
      let use = try await open(records, for: "病组与稽核核算", by: person)
      try await contents(of: records, under: use) { record, content in
        opened.updateValue(
          facts[record.key].flatMap { CaseTable(content, of: $0) }, forKey: record.key)
      }
    }
    return opened
  }
}

extension RemoteLedger {
  /// Lets the agency's handlers and reviewers, and the institution, read the member's case tables.
  func share(tables: Named<StatementState>, by identity: Identity) async throws {
    let own = tables.filter {
      $1.isCaseTable && $1.head.owner == identity.member && ($1.isFinal || $1.isPending)
    }
    guard !own.isEmpty else { return }
    let (standing, agency) = try await (standing(), member(identity.member).organisation)
    var staff = try await members(with: AccountContract.reviewer, for: agency, standing)
    staff += try await members(with: AccountContract.handler, for: agency, standing)
    let active = try await members().filter { !$0.isSuspended }
    var calls: [Transaction.Call] = []
    for (name, table) in own {
      let register = standing.registers.register("institution", for: table.facts.recipient)
      // An agency that answers for its institutions does so through the staff above.
      let hospital = active.filter { member in
        guard let register, register.chain.isEmpty else { return false }
        return standing.registers.speaks(member.organisation, for: register.organisation)
          && !standing.registers.speaks(member.organisation, for: agency)
      }
      var seen: Set<String> = []
      let missing = (hospital + staff).filter {
        seen.insert($0.id).inserted && table.head.contents(readableBy: $0.id).isEmpty
      }.prefix(max(0, Records.Limit.readers - table.head.readers.count))
      calls += try readers(Array(missing), of: Statements.asset(name), table.head, by: identity).map
      {
        prepare(Statements.name, "addReader", $0).call
      }
    }
    try await add(readers: calls, by: identity)
  }
}
