internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Importing
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wording

/// Lists the records of a person or unit, or of an institution's days, with their sums.
struct ListRecords<Kind: RecordDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "list",
      abstract: "Lists the records of a person, unit or institution, proven to be complete.",
      discussion: """
        Persons and units: --year, by a member who has the chain's index key. Institutions: \
        --insurance and --from, with --to for several days, by who speaks for the institution or \
        has the index key. Records of which nobody has said yet whom they concern are in no list \
        of a person or unit.
        """)
  }

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The unit's code.")
  var unit: String?
  @Option(help: "The year of the records.")
  var year: UInt32?
  @Option(help: "The institution's code.")
  var institution: String?
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String?
  @Option(help: "The first day, yyyymmdd.")
  var from: UInt32?
  @Option(help: "The last day, yyyymmdd. (default: the first)")
  var to: UInt32?
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func validate() throws {
    guard [person, unit, institution].count(where: { $0 != nil }) == 1 else {
      throw ValidationError("Name one with --person, --unit or --institution.")
    }
    for day in [from, to].compactMap(\.self) where CalendarDate(number: day) == nil {
      throw ValidationError("\(day) is no day: write it as yyyymmdd.")
    }
    guard institution == nil ? year != nil : insurance != nil && from != nil else {
      throw ValidationError(
        "Persons and units need --year, institutions --insurance and --from.")
    }
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
      let listed = try await listed(on: ledger)
      guard let header = listed.header else { return }
      let list = lists.first ?? Records.list(of: Kind.name, tag: [], year: 0)
      let sums = BuiltinContracts.assets(in: list.namespace)?.sums ?? []
      var totals = listed.totals
      if totals.fen.isEmpty { totals.fen = sums.map { _ in 0 } }
      let records = listed.records.compactMap { value in
        BuiltinContracts.record(value.value, in: Kind.name).map { (value.asset.key, $0) }
      }
      if json {
        let view = try ListView(records, totals, sums, at: header)
        return try Terminal.json(view)
      }
      try show(records, sums)
      let inYuan = zip(sums, totals.fen).map { sum, fen in
        "\(Self.name(ofSum: sum)) \(Fen(rawValue: fen))"
      }
      Terminal.print(
        sums.isEmpty
          ? "\(totals.records) in force"
          : "\(totals.records) in force, in yuan: \(inYuan.joined(separator: ", "))")
      Terminal.print("complete, proven at \(header.stateInWords)")
    }
  }

  private func listed(on ledger: RemoteLedger) async throws -> ListedRecords {
    guard institution == nil else {
      return try await ledger.records(of: Kind.name, in: lists)
    }
    let identity = try connection.identity(default: Kind.recorder)
    var owner = AccountOwner()
    (owner.person, owner.unit) = (person, unit)
    let tags = try await owner.tags(for: identity, on: ledger)
    return try await ledger.records(of: Kind.name, in: year ?? 0, concerning: tags)
  }

  /// What people call the fact that a list adds up.
  private static func name(ofSum sum: String) -> String {
    let label = Kind.contract.facts.first { $0.name == sum }?.label
    return (Language.current == .chinese ? label : nil)
      ?? OutlineText.words(String(sum.dropLast(3)))
  }

  /// The institution's lists.
  private var lists: [AssetID] {
    guard let institution, let insurance, let first = from.flatMap(CalendarDate.init(number:))
    else { return [] }
    return Kind.dailyLists(
      of: institution, insurance: insurance, from: first,
      to: to.flatMap(CalendarDate.init(number:)) ?? first)
  }

  private func show(_ records: [(name: String, record: any Recorded)], _ sums: [String]) throws {
    var rows: [[Words]] = [
      ["RECORD", "STATUS"]
        + sums.map { "\(Self.name(ofSum: $0).uppercased())" }
    ]
    for (name, record) in records {
      let facts = try Outline(record.facts, .people)
      rows.append(
        ["\(name)", "\(record.statusInWords)"]
          + sums.map { "\(facts[String($0.dropLast(3))]?.words ?? "0.00")" })
    }
    Terminal.print(table: rows)
  }
}

extension RecordDomain {
  /// The lists of an institution, one for each day of at most a year.
  static func dailyLists(
    of institution: String, insurance: String, from: CalendarDate, to: CalendarDate
  ) -> [AssetID] {
    (from.daysSince1970...max(from.daysSince1970, to.daysSince1970)).prefix(366).map { day in
      AssetID(
        namespace: "\(name).institution",
        key: "\(institution):\(insurance):\(CalendarDate(daysSince1970: day).number)")
    }
  }
}

/// A list as programs get it.
private struct ListView: Encodable {
  struct Entry: Encodable {
    var name: String
    var status: String
    var facts: Outline
  }

  var inForce: UInt64
  var sums: [String: Int64]
  var records: [Entry]
  var proven: ProvenState

  init(
    _ records: [(name: String, record: any Recorded)], _ totals: RecordTotals, _ sums: [String],
    at header: BlockHeader
  ) throws {
    inForce = totals.records
    self.sums = Dictionary(zip(sums, totals.fen)) { first, _ in first }
    self.records = try records.map { name, record in
      Entry(name: name, status: record.statusName, facts: try Outline(record.facts, .json))
    }
    proven = ProvenState(header)
  }
}
