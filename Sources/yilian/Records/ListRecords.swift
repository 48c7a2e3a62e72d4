internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wording
internal import Workflows

/// Lists the records of a person or unit, or those in a kind's own lists, with their sums.
struct ListRecords<Kind: RecordDomain>: LedgerCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "list",
      abstract: "Lists the records of a person, unit or institution, proven to be complete.",
      discussion: """
        Persons and units are listed by an index-key holder; other parties also by their \
        representatives. Records not yet linked to a person or unit are in no such list. \
        Without a party, 'claim list' shows the last 366 days of the member's own agency.
        """)
  }

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?
  @Option(help: Self.shown(for: "institution", help: "The institution's code."))
  var institution: String?
  @Option(help: Self.shown(for: "agency", help: "The organisation that decides (经办机构)."))
  var agency: String?
  @Option(help: Self.shown(for: "recipient", help: "The organisation or institution addressed."))
  var recipient: String?
  @Option(help: Self.shown(for: "bank", help: "The bank's organisation."))
  var bank: String?
  @Option(help: Self.shown(for: "batch", help: "The batch, as REGION:NUMBER."))
  var batch: String?
  @Option(help: "The year of the records.")
  var year: UInt32?
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance: String?
  @Option(help: "The first day, yyyymmdd.")
  var from: UInt32?
  @Option(help: "The last day, yyyymmdd. (default: the first)")
  var until: UInt32?
  @Option(help: "Show only the records in this status; the sums stay those of all.")
  var status: String?
  @Flag(help: .json) var json = false

  /// Help shows only the parties that this kind has lists of.
  private static func shown(for party: String, help: String) -> ArgumentHelp {
    ArgumentHelp(
      help, visibility: Kind.partyLists.contains { $0.party == party } ? .default : .private)
  }

  /// The parties that were named, by their options.
  private var named: [String: String] {
    [
      "person": person, "unit": unit, "institution": institution, "agency": agency,
      "recipient": recipient, "bank": bank, "batch": batch,
    ].compactMapValues(\.self)
  }

  private var partyLists: PartyLists? { Kind.partyLists.first { named[$0.party] != nil } }

  /// Whether it lists the claims of the member's own agency, since no party is named.
  private var isOfOwnAgency: Bool {
    named.isEmpty && Kind.partyLists.contains { $0.party == "agency" }
  }

  func validate() throws {
    let parties = ["person", "unit"] + Kind.partyLists.map(\.party)
    let party = isOfOwnAgency ? "agency" : named.keys.first ?? ""
    guard named.count <= 1, parties.contains(party) else {
      throw ValidationError("Name one of \(parties.map { "--\($0)" }.joined(separator: ", ")).")
    }
    for day in [from, until].compactMap(\.self) where CalendarDate(number: day) == nil {
      throw ValidationError("\(day) is not a date: write it as yyyymmdd.")
    }
    let known =
      Kind.contract.assets.first?.value.map { Schema.fields(of: $0.protoMessageName) }?
      .first { $0.name == "status" }?.parts.map { $0.name.lowercased() } ?? []
    if let status, !known.contains(status.lowercased()) {
      throw ValidationError("--status is '\(status)': use \(known.joined(separator: ", ")).")
    }
    let period = partyLists?.period ?? .year
    let missing = [
      "--insurance": partyLists?.isByInsurance == true && insurance == nil,
      "--from": period == .day && from == nil, "--year": period == .year && year == nil,
    ].filter(\.value).keys.sorted()
    guard missing.isEmpty || isOfOwnAgency else {
      throw ValidationError("--\(party) needs \(missing.joined(separator: ", ")).")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    let lists = try await lists(on: ledger)
    let listed = try await listed(in: lists, on: ledger)
    guard let header = listed.header else { return }
    let list = lists.first ?? Records.list(of: Kind.name, tag: [], year: 0)
    var sums = BuiltinContracts.assets(in: list.namespace)?.sums ?? []
    var totals = listed.totals
    // The sums of further funds are in no record's facts, and most lists lack them.
    let ofFacts = Kind.name == Settlements.name ? Settlements.factSums : sums.count
    sums = Array(sums.prefix(max(ofFacts, totals.fen.count)))
    if totals.fen.isEmpty { totals.fen = sums.map { _ in 0 } }
    let records = listed.records.compactMap { value in
      BuiltinContracts.record(value.value, in: Kind.name).map { (value.asset.key, $0) }
    }.filter { status == nil || Schema.name(ofStatus: $1.statusName) == status?.uppercased() }
    if json {
      let view = try ListView(records, totals, sums, at: header)
      return try Terminal.json(view)
    }
    try show(records, Array(sums.prefix(ofFacts)))
    let inYuan = zip(sums, totals.fen).map { sum, fen in
      "\(Self.name(ofSum: sum)) \(Fen(rawValue: fen))"
    }
    Terminal.print(
      sums.isEmpty
        ? "\(totals.records) in force"
        : "\(totals.records) in force, in yuan: \(inYuan.joined(separator: ", "))")
    Terminal.print("complete, proven at \(header.stateInWords)")
  }

  private func listed(in lists: [AssetID], on ledger: RemoteLedger) async throws -> ListedRecords {
    guard lists.isEmpty else { return try await ledger.records(of: Kind.name, in: lists) }
    let session = Session(
      ledger, as: try connection.identity(default: Kind.recorder), clock: .system)
    let tags = try await session.tags(of: person.map(AccountOwner.person) ?? .unit(unit ?? ""))
    return try await ledger.records(of: Kind.name, in: year ?? 0, concerning: tags)
  }

  /// What people call the fact that a list adds up.
  private static func name(ofSum sum: String) -> String {
    let facts = Kind.contract.facts
    let label = (facts + facts.flatMap { Schema.fields(of: $0.type) }).first { $0.name == sum }?
      .label
    return (Language.current == .chinese ? label : nil)
      ?? OutlineText.words(String(sum.dropLast(3)))
  }

  /// The lists of the party; none for a person or unit.
  private func lists(on ledger: RemoteLedger) async throws -> [AssetID] {
    guard !isOfOwnAgency else { return try await ownLists(on: ledger) }
    guard let lists = partyLists, let code = named[lists.party] else { return [] }
    let insurance = lists.isByInsurance ? insurance ?? "" : ""
    switch lists.period {
    case .record: return [try await Kind.list(ofRecord: code, on: ledger)].compactMap(\.self)
    case .year: return [Kind.list(of: lists.party, code, insurance, "\(year ?? 0)")]
    case .day:
      guard let first = from.flatMap(CalendarDate.init(number:)) else { return [] }
      return Kind.dailyLists(
        of: lists.party, code, insurance: insurance, from: first,
        to: until.flatMap(CalendarDate.init(number:)) ?? first)
    }
  }

  /// Without further options, those of the last 366 days in all national insurances.
  private func ownLists(on ledger: RemoteLedger) async throws -> [AssetID] {
    let session = Session(
      ledger, as: try connection.identity(default: Kind.recorder), clock: .system)
    let agency = try await session.member().organisation
    let last = until.flatMap(CalendarDate.init(number:)) ?? session.today
    let first =
      from.flatMap(CalendarDate.init(number:))
      ?? year.flatMap { CalendarDate(number: $0 * 10_000 + 101) }
      ?? CalendarDate(daysSince1970: last.daysSince1970 - 365)
    let end =
      until == nil ? year.flatMap { CalendarDate(number: $0 * 10_000 + 1_231) } ?? last : last
    let insurances = insurance.map { [$0] } ?? Settlement.insurances
    if !json {
      Terminal.print(
        "\(agency), applied for from \(first.number) to \(end.number), in the insurances "
          + "\(insurances.joined(separator: " "))")
    }
    return insurances.flatMap {
      Kind.dailyLists(of: "agency", agency, insurance: $0, from: first, to: end)
    }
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
          + sums.map { "\(facts.figure(String($0.dropLast(3))) ?? "0.00")" })
    }
    Terminal.print(table: rows)
  }
}

extension Outline {
  /// A value of its own, or of one of its groups.
  fileprivate func figure(_ key: String) -> String? {
    self[key]?.words
      ?? entries.lazy.compactMap {
        if case .group(let group) = $0.value { group[key]?.words } else { nil }
      }
      .first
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
