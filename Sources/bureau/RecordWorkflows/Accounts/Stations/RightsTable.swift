package import BuiltinContracts
package import ChainWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// The matters of each role on each channel (事项权限表): the first document of a region's RULE
/// `REGION:RIGHTS-N`. An approved rule does not change, so each new table has the next number.
package struct RightsTable: Sendable {
  /// The persons for whom a matter may be handled (范围).
  enum Reach: String, CaseIterable, Sendable {
    case unit = "本单位"
    case region = "本区划"
    case all = "全部"
  }

  private struct Row: Sendable {
    let roles: [String]
    let channels: [String]
    let matters: [StationMatter]
    let reach: Reach
  }

  private static let role: TableColumn = TableColumn("角色", "role")
  private static let channel: TableColumn = TableColumn("渠道", "channel")
  private static let matter: TableColumn = TableColumn("事项", "matter")
  private static let reach: TableColumn = TableColumn("范围", "scope")
  private static let rowsMax: Int = 4_096
  /// The most tables that one region can have.
  private static let numberMax: Int = 1_024
  private static let numbersAtOnce: Int = 8

  package static let sought: SoughtTable = SoughtTable(
    [role, channel, matter, reach], needing: [role, channel, matter, reach])

  private var rows: [Row] = []
  package private(set) var notes: [Note] = []

  package init(_ source: ByteSource) throws {
    let others = [Self.channel, Self.matter, Self.reach]
    guard let table = try HeadedTable.one(in: source, with: Self.role, beside: others) else {
      if let fault = try Self.sought.lack(in: source) { throw fault }
      throw Objection.usage("the first document is no table with the columns 角色, 渠道, 事项 and 范围")
    }
    try table.need(others)
    var tableRows = try table.rows()
    while let row = try tableRows.next() {
      guard rows.count < Self.rowsMax else {
        throw Objection.usage("a table of rights has at most \(Self.rowsMax) rows: join some")
      }
      func list(_ column: TableColumn) throws -> [String] {
        let texts = try row.list(column)
        return try row.need(column, texts.isEmpty ? nil : texts)
      }
      let reaches = Reach.allCases.map { (names: [$0.rawValue], value: $0) }
      let reach = try row.need(Self.reach, row.choice(Self.reach, of: reaches))
      let matters = try list(Self.matter).map { try Self.matter($0, reach, in: row) }
      try rows.append(
        Row(roles: list(Self.role), channels: list(Self.channel), matters: matters, reach: reach))
    }
    notes = table.notes + tableRows.notes
  }

  func rights(of roles: [String], on channel: String) -> [StationMatter: Set<Reach>] {
    var rights: [StationMatter: Set<Reach>] = [:]
    for row in rows
    where row.channels.contains(channel) && row.roles.contains(where: roles.contains) {
      for matter in row.matters { rights[matter, default: []].insert(row.reach) }
    }
    return rights
  }

  private static func matter(_ text: String, _ reach: Reach, in row: HeadedRow) throws
    -> StationMatter
  {
    let parts = text.split(maxSplits: 1) { "/／".contains($0) }.map(String.init)
    var parsed = StationMatter(operation: parts.first ?? "")
    guard let subject = StationMatter.subjects[parsed.operation] else {
      throw row.unknown(text, in: matter, accepted: "a route that stations can have: findPerson, …")
    }
    if case .everybody = subject, reach != .all {
      throw row.unknown(text, in: matter, accepted: "it in a row with the scope 全部")
    }
    let kinds = parsed.kinds
    let kindName = parts.dropFirst().first?.uppercased()
    parsed.kind = kinds.first { [$0.label, $0.name].contains(kindName) }?.number
    guard kinds.isEmpty ? kindName == nil : parsed.kind != nil else {
      let spellings = kinds.map { "\(parsed.operation)/\($0.label)" }.joined(separator: ", ")
      throw row.unknown(text, in: matter, accepted: kinds.isEmpty ? parsed.operation : spellings)
    }
    return parsed
  }
}

extension RightsTable {
  /// The table of the region, or else of its city, or else of its province.
  static func inForce(in region: String, _ session: Session) async throws -> RightsTable? {
    let regions = [region, region.prefix(4) + "00", region.prefix(2) + "0000"]
    let newestTables = try await session.each(of: regions) { try await newest(of: $1, $0) }
    // An older or wider table may give more, so none takes the place of one that has ended.
    guard let (name, rule) = newestTables.compactMap(\.self).first, rule.status == .inForce,
      rule.facts.untilDate == 0 || session.today.number <= rule.facts.untilDate,
      let file = try await session.ledger.documents(of: Publications.asset(name), rule.head).first
    else { return nil }
    return try RightsTable(ByteSource(file, choices: TableChoices()))
  }

  /// Refuses a publication with the name of a table of rights that no desk could use.
  package static func check(
    _ name: String, _ facts: PublicationFacts, _ documents: [[UInt8]], in session: Session
  ) async throws {
    guard let match = name.wholeMatch(of: #/([0-9]{6}):RIGHTS-([0-9]+)/#) else { return }
    let region = String(match.1)
    let number = Int(match.2) ?? 0
    guard facts.sort == .rule, 1...numberMax ~= number, name == Self.name(number, of: region) else {
      throw Objection.usage(
        "a table of rights has the sort rule and a number from 1 to \(numberMax)")
    }
    let table = try RightsTable(ByteSource(documents.first ?? [], choices: TableChoices()))
    for note in table.notes { session.notify(Words(note: note)) }
    let former = Self.name(number - 1, of: region)
    guard number > 1, try await session.ledger.record(Publications.asset(former)).record == nil
    else {
      return
    }
    throw Objection("there is no \(former): number the tables of rights without a gap")
  }

  private static func name(_ number: Int, of region: String) -> String {
    "\(region):RIGHTS-\(number)"
  }

  /// The region's last table that was approved, and whose first day has come.
  private static func newest(of region: String, _ session: Session) async throws
    -> (name: String, value: PublicationState)?
  {
    var all: Named<PublicationState> = []
    for first in stride(from: 1, to: numberMax, by: numbersAtOnce) where all.count == first - 1 {
      let assets = (first..<first + numbersAtOnce).map { Publications.asset(name($0, of: region)) }
      all += try await session.ledger.read(PublicationState.self, assets)
    }
    for (name, rule) in all.reversed()
    where rule.facts.sort == .rule && rule.facts.fromDate <= session.today.number {
      if rule.status == .inForce { return (name, rule) }
      let events = try await session.ledger.events(of: Publications.asset(name), since: 0)
      if events.contains(where: { $0.operation == "approve" }) { return (name, rule) }
    }
    return nil
  }
}
