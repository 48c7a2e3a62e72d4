internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import Documents
internal import ForeignChains
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// Shows a record as proven now; with a member, its sealed contents too.
struct ShowRecord<Kind: RecordDomain>: LedgerCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "show",
      abstract: "Shows a record, proven; with --as MEMBER its encrypted contents as well.",
      discussion: """
        Each access to sealed contents is an event in the record's trail, with --purpose and \
        --operator.
        """)
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var opening: OpeningOptions

  @Option(help: "Write the contents to this folder; encrypted ones with --as.")
  var files: String?

  @Flag(help: "Show only the unencrypted fields, and leave the encrypted contents closed.")
  var facts = false

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    var command = self
    command.name = try await name.filed(on: ledger)
    try await command.show(on: ledger)
  }

  private func show(on ledger: RemoteLedger) async throws {
    let (record, header) = try await ledger.existingRecord(name.asset)
    var view = try RecordView(name.record, record, at: header, json ? .json : .people)
    view.news = try await connection.news(of: record.head, on: ledger)
    var refusal: (any Error)?
    if Kind.isPublic {
      if !facts, files != nil {
        // Proposed documents follow those in force.
        var head = record.head
        let proposed = record.proposedContents ?? []
        head.contents += proposed.filter { !record.head.contents.contains($0) }
        try save(await ledger.documents(of: name.asset, head))
      }
    } else if connection.namesMember, !facts, !record.head.contents.isEmpty {
      do {
        let (opened, grade) = try await contents(on: ledger)
        view.provenBy = grade
        let isBatch = Kind.name == Funds.name
        (view.contents, view.table) = isBatch ? ([], opened.first) : (opened, nil)
      } catch  where !error.isOutage {
        refusal = error
      }
    }
    if facts || !(Kind.isPublic || connection.namesMember) { opening.warn(unwritten: [files]) }
    if record is ClaimState, connection.namesMember, !facts {
      view.visits = try await visits(on: ledger)
    }
    if Kind.name == Publications.name, !facts {
      view.proposal = try await ProposedChanges(of: name.record, most: .max, on: ledger)
      if view.proposal == nil {
        view.lastChanges = try await PublicationHistory(of: name.record, on: ledger).newest
      }
    }
    if json { try Terminal.json(view) } else { view.show(Kind.name) }
    if let refusal {
      throw Failure.refused("the sealed content stays closed: \(Failure(refusal).reason)")
    }
  }

  /// A claim's calculation. It opens nothing.
  private func visits(on ledger: RemoteLedger) async throws -> [ExplainedVisit]? {
    let session = Session(ledger, as: try connection.identity(), clock: .system)
    do {
      let result = try await session.explain(claim: name.record)
      for note in result?.notes ?? [] { Terminal.error("note: \("\(note)")") }
      return result?.visits
    } catch {
      Terminal.error("note: it cannot be calculated today: \(Failure(error).reason)")
      return nil
    }
  }

  /// Writes the contents, if a folder was named.
  private func save(_ contents: [[UInt8]]) throws {
    guard let files else { return }
    for (place, bytes) in contents.enumerated() {
      let file = "\(place + 1).\(FileForm.numberedEnding(of: bytes))"
      try Files.write(
        bytes, to: URL(filePath: files).appending(path: file), isSecret: !Kind.isPublic)
    }
  }

  /// Opens everything that the member can.
  private func contents(on ledger: RemoteLedger) async throws -> ([Outline], ForeignGrade?) {
    let identity = try connection.identity()
    let use = try await ledger.open(
      [name.asset], because: opening.reason("\(Kind.name) show", by: identity), by: identity)
    let record = try await ledger.contents(
      of: name.asset, under: use, by: identity, timeMs: nowMs())
    let opened = record.files.map(\.bytes)
    try save(opened)
    let session = Session(ledger, as: identity, clock: .system)
    let main = opened.first ?? []
    if let caution = try await session.caution(on: name.asset, main, by: opening.person.name) {
      Terminal.error("note: \(caution)")
    }
    let outlines = opened.compactMap { Outline(of: $0, in: name.asset, reader: FileReader()) }
    return (outlines, record.foreign?.grade)
  }
}

/// A record as shown to people and programs.
struct RecordView: Encodable {
  var record: String
  var status: String
  private var statusInWords: String
  var version: UInt32
  var facts: Outline
  /// What the kind keeps beside the facts.
  var further: Outline
  /// Whether a statement's figures were calculated from the ledger, or typed. A case table's
  /// are neither.
  var derived: Bool?
  /// The chain that recorded it, if that is another.
  var origin: String?
  /// The hub that passed it on.
  var through: String?
  /// How old the news from that chain may be.
  var news: RouterReport.Origin?
  /// The packet whose contents are not adopted yet.
  var packet: String?
  /// The digests, at its origin, of the contents that a copy lacks.
  var lacks: [String]?
  var owner: String
  var readers: [String]
  var proven: ProvenState
  /// What the member could open.
  var contents: [Outline]?
  /// A batch's payee table, which is not among `contents`.
  var table: Outline?
  /// The signers of a foreign chain's record, if it was opened.
  var provenBy: ForeignGrade?
  /// A claim's calculation, for a member with the index key.
  var visits: [ExplainedVisit]?
  /// A publication's changes that wait for approval, or else its newest changes.
  var proposal: ProposedChanges?
  var lastChanges: [PublicationHistory.Entry]?
  /// The bad news, such as a failed check.
  var alerts: [Words]?
  /// The points that a reader might wrongly assume.
  var notices: [Words]
  /// Each document of the sealed list, and who keeps it.
  var documents: [OpenedRecord.DocumentRow]?
  /// How it differs from the version before it.
  var changes: [Words]?

  init(
    _ name: String, _ record: any Recorded, at header: BlockHeader, _ style: Outline.Style = .json
  ) throws {
    var (record, hidden) = (record, [String]())
    if var batch = record as? FundState, !batch.mixedBusinesses.isEmpty {
      batch.businesses = batch.mixedBusinesses
      if style == .people {
        hidden = ["business"]
        batch.businesses = batch.businesses.map {
          "\($0) \(Schema.label(of: $0, in: "\(ClaimFacts.protoMessageName).Business"))"
        }
      }
      record = batch
    }
    facts = try Outline(record.facts, style, without: .init(hidden))
    further = try Outline(
      record, style,
      without: ["head", "facts", "status", "custody", "workers", "proposal", "approvals"])
    derived = (record as? StatementState).flatMap {
      $0.isCaseTable ? nil : $0.isCalculated(named: name)
    }
    origin = record.head.hasOrigin ? record.head.origin.chain.octets.hex : nil
    through = record.head.origin.through.isEmpty ? nil : record.head.origin.through.octets.hex
    packet = record.head.packet.map { "\($0.channel):\($0.sequence)" }
    lacks = record.lackedContents.isEmpty ? nil : record.lackedContents.map(\.hex)
    alerts = record.alerts.isEmpty ? nil : record.alerts
    notices = record.gaps
    self.record = name
    status = record.statusName
    statusInWords = record.statusInWords
    version = record.head.version
    owner = record.head.owner
    readers = record.head.readers.map(\.member)
    proven = ProvenState(header)
  }

  private enum CodingKeys: CodingKey {
    case record, status, version, facts, further, origin, packet, lacks, owner, readers, proven
    case contents, table, through, provenBy, visits, proposal, lastChanges, derived
    case alerts, documents, changes, news
  }

  func show(_ kind: String) {
    for alert in alerts ?? [] { Terminal.print("WARNING", alert) }
    Terminal.print(table: [
      ["\(kind)", "\(record)"], ["status", "\(statusInWords), version \(version)"],
      ["owner", "\(owner)"],
      ["readers", readers.isEmpty ? "owner only" : "\(readers.joined(separator: ", "))"],
    ])
    for notice in notices { Terminal.print("note", notice) }
    if let derived {
      Terminal.print(derived ? "its figures are derived from the ledger" : "its figures are typed")
    }
    if let origin { Terminal.print("forwarded from chain \(origin)") }
    if let through { Terminal.print("passed on by the hub, chain \(through)") }
    if let news { Terminal.print(news.words) }
    if let packet {
      Terminal.print("its contents came in packet \(packet) and are not adopted yet")
    }
    for digest in lacks ?? [] {
      Terminal.print("content \(digest) has not arrived: ask its owner there to forward it")
    }
    for line in [facts, further].flatMap({ OutlineText.lines($0, indent: 0) }) {
      Terminal.print("\(line)")
    }
    Terminal.explain(visits ?? [])
    for line in proposal?.lines ?? lastChanges?.flatMap(\.lines) ?? [] { Terminal.print(line) }
    Terminal.print("proven", proven.words)
    if let provenBy { Terminal.print("proven by", provenBy.words) }
    if let documents { Terminal.show(documents: documents) }
    for change in changes ?? [] { Terminal.print("changed", change) }
    for outline in table.map({ [$0] }) ?? contents ?? [] {
      Terminal.print("sealed content, opened with this member's own key, commitment checked:")
      for line in OutlineText.lines(outline) { Terminal.print("\(line)") }
    }
  }
}

extension Recorded {
  /// The status in the language of the output.
  var statusInWords: String { Self.inWords(statusName) }

  static func inWords(_ status: String) -> String { Schema.inWords(status, of: protoMessageName) }
}

extension Schema {
  /// A status of this message in the language of the output.
  static func inWords(_ status: String, of message: String) -> String {
    let label = label(ofStatus: status, of: message)
    return Language.current == .chinese && !label.isEmpty ? label : status
  }
}

/// Prints the complete history of a record, verified before it is printed.
struct ShowRecordTrail<Kind: RecordDomain>: LedgerCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "trail",
      abstract: "Shows the history of a record, proven; can save the proof.")
  }

  @OptionGroup var name: RecordName<Kind>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run(on ledger: RemoteLedger) async throws {
    var (asset, changes) = (name.asset, PublicationHistory?.none)
    if Kind.name != Publications.name { asset = try await ledger.filed(asset) }
    if Kind.name == Publications.name {
      // NAME/CODE asks for the changes of one code.
      let parts = name.record.split(separator: "/", maxSplits: 1).map(String.init)
      asset = Kind.asset(parts[0])
      if try await ledger.record(asset).record != nil {
        changes = try await PublicationHistory(
          of: parts[0], code: parts.dropFirst().first, on: ledger)
      }
    }
    try await trail.show(asset, called: "\(asset)", on: ledger, changes: changes)
  }
}
