internal import ArgumentParser
internal import Audit
internal import Clocks
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

struct AuditCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "audit",
    abstract: "Exports the log of reads, changes and exports, signed and provable offline (审计).",
    subcommands: [ExportAudit.self, ExportIncident.self, VerifyAudit.self])
}

/// Exports the history of records, a person, a member or a period.
struct ExportAudit: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "export",
    abstract: "Writes a signed export about records, a person, a member or a period.",
    discussion: """
      Without records and without a person it exports the whole log of the period, which needs the \
      role auditor. --member, --from and --until narrow any export.
      """)

  /// Years before this one whose lists are read unless others are named.
  private static let usualYears: UInt32 = 29

  @Argument(help: "The records, as KIND/NAME.")
  var records: [String] = []
  @Option(help: "The person's identity number, or a phone number or code that their account has.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?
  @Option(help: """
    The pseudonym of the person or organisation in hexadecimal, for a member who cannot look it \
    up.
    """)
  var tag: [String] = []
  @Option(help: "The first year of the person's records. (default: 29 years ago)")
  var fromYear: UInt32?
  @Option(help: "The last year of the person's records. (default: in two years)")
  var untilYear: UInt32?
  @Option(help: "The purpose of the export; it is signed with it.")
  var purpose: String
  @OptionGroup var export: ExportOptions

  func validate() throws {
    if let record = records.first(where: { AssetID(writtenAs: $0) == nil }) {
      throw ValidationError("'\(record)' is not a record's name: write KIND/NAME.")
    }
    if let tag = tag.first(where: { [UInt8](hex: $0)?.count != Digest.byteCount }) {
      throw ValidationError("--tag is '\(tag)': use 64 hexadecimal digits.")
    }
    guard [person != nil, unit != nil, !tag.isEmpty].count(where: \.self) <= 1 else {
      throw ValidationError("Name only one of --person, --unit and --tag.")
    }
    guard !records.isEmpty || needsIndexKey || !tag.isEmpty || export.from != nil else {
      throw ValidationError("Name records, a person, or the start of a period with --from.")
    }
  }

  private var needsIndexKey: Bool { person != nil || unit != nil }

  func run() async throws {
    try await export.run(by: needsIndexKey ? Accounts.recorder : ExportOptions.auditor) {
      (question, identity, ledger) in
      question.purpose = purpose
      question.scope.records = try await ledger.names(writtenAs: records)
      question.scope.tags = try await tags(for: identity, on: ledger).map(\.data)
      guard !question.scope.tags.isEmpty else { return }
      // An authorisation is listed by the year in which it ends: up to 366 days from now.
      let year = UInt32(today().year)
      question.scope.kinds = AuditScope.listedKinds
      question.scope.fromYear = fromYear ?? year - Self.usualYears
      question.scope.untilYear = untilYear ?? year + 2
    }
  }

  private func tags(for identity: Identity, on ledger: RemoteLedger) async throws -> [[UInt8]] {
    guard needsIndexKey else { return tag.compactMap { [UInt8](hex: $0) } }
    let owner = person.map(AccountOwner.person) ?? .unit(unit ?? "")
    return try await Session(ledger, as: identity, clock: .system).tags(of: owner).map(\.bytes)
  }
}

/// Exports a period together with what the operator declares about it.
struct ExportIncident: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "incident",
    abstract: "Writes a signed incident file: facts, scope and time line (网络安全事件).",
    discussion: """
      Name the suspected member with --member. The file counts the records and persons affected, \
      and shows refused calls. It needs the role auditor.
      """)

  @Option(help: "A description of the incident, as far as it is known.")
  var summary: String
  @Option(help: "The time of discovery, written as --from is. (default: now)")
  var discovered: Moment?
  @Option(help: "The measures taken so far.")
  var measures = ""
  @OptionGroup var export: ExportOptions

  func validate() throws {
    guard export.from != nil else {
      throw ValidationError("Name the earliest time of the incident with --from.")
    }
  }

  func run() async throws {
    try await export.run(by: ExportOptions.auditor) { question, _, _ in
      question.purpose = "incident"
      question.incident.summary = summary
      question.incident.discoveredMs = discovered?.startMs ?? nowMs()
      question.incident.measures = measures
    }
  }
}

/// Checks an export with nothing but the genesis document.
struct VerifyAudit: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Checks an export offline and shows it; exit code 0 only if all of it is proven.")

  @Argument(help: "The export, as 'yilian audit export' or 'incident' wrote it.")
  var file: String
  @Option(help: "The chain's genesis document.")
  var genesis: String
  @OptionGroup var output: AuditOutput

  func run() throws {
    let genesis = try Genesis(file: URL(filePath: genesis))
    let export = ExportSource(genesis: genesis) { try Files.pieces(of: URL(filePath: file)) }
    try output.show(output.view(of: export), of: export)
  }
}

/// What all exports have in common.
struct ExportOptions: ParsableArguments {
  /// The role that may read the log, and the member who has it in a new network.
  static let auditor = "auditor"

  @Option(name: .customLong("member"), help: "Only this member's actions, and decisions about it.")
  var actor: String?
  @Option(help: "The start: a day in UTC+8 (2026-03-01), or a time (2026-03-01T08:00:00+08:00).")
  var from: Moment?
  @Option(help: "The last day, or the time before which it ends. (default: now)")
  var until: Moment?
  @Option(help: "The file to write. It is confidential: only its owner may read it.")
  var out: String
  @OptionGroup var output: AuditOutput
  @OptionGroup var connection: ConnectionOptions

  func validate() throws {
    guard output.report.map({ URL(filePath: $0).standardized }) != URL(filePath: out).standardized
    else { throw ValidationError("--report would replace the export: name another file.") }
    guard let until, until.endMs <= from?.startMs ?? 0 else { return }
    throw ValidationError("--until must be later than --from.")
  }

  /// Makes the export, verifies it as its reader will, and writes it.
  /// - Parameters:
  ///   - signer: Who asks and signs, unless the options name a member.
  ///   - complete: Adds what only the command knows to the question.
  func run(
    by signer: String, _ complete: (inout AuditBody, Identity, RemoteLedger) async throws -> Void
  ) async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: signer)
      let ledger = ledger.asked(by: Asker(nowMs: nowMs) { identity })
      var question = AuditBody()
      question.signer = identity.member
      question.scope.member = actor ?? ""
      question.scope.fromMs = from?.startMs ?? 0
      question.scope.untilMs = until?.endMs ?? 0
      try await complete(&question, identity, ledger)
      try await check(question, on: ledger)
      let end = Spool(endOf: URL(filePath: out))
      let beginning = try await AuditExporter.export(
        question, from: ledger, genesis: ledger.genesis, spill: end.append,
        sign: { try identity.sign(export: $0, suite: ledger.suite) })
      let export = ExportSource(genesis: ledger.genesis) { end.pieces(after: beginning) }
      let view = try output.view(of: export)
      try end.write(after: beginning)
      // Anything behind the export would make it malformed.
      try end.isStandardOutput ? output.writeReport(of: view) : output.show(view, of: export)
      let size = beginning.count + end.byteCount
      Terminal.error("wrote \(out), \(size) bytes: check it with 'yilian audit verify'")
    }
  }

  private func check(_ question: AuditBody, on ledger: RemoteLedger) async throws {
    // The verifier refuses a misspelt member too, but cannot name the remedy.
    if let actor, actor != Governance.actor { _ = try await ledger.member(actor) }
    guard question.scope.isOfLog,
      try await !ledger.member(question.signer).roles.contains(Self.auditor)
    else { return }
    throw Failure.refused(
      "only a member with the role auditor exports the log, and \(question.signer) lacks it")
  }
}

/// A day of the chain's people, in UTC+8, or a time with its zone.
struct Moment: ExpressibleByArgument {
  let startMs: UInt64
  /// Of a day, the start of the next one.
  let endMs: UInt64

  init?(argument: String) {
    let seconds: ClosedRange<Int>
    if let day = UInt32(argument.replacing("-", with: "")).flatMap(CalendarDate.init(number:)) {
      let start = Int(day.startMs / 1_000)
      seconds = start...start + 86_400
    } else if let time = try? Date(argument, strategy: .iso8601) {
      seconds = Int(time.timeIntervalSince1970)...Int(time.timeIntervalSince1970)
    } else {
      return nil
    }
    guard seconds.lowerBound >= 0 else { return nil }
    (startMs, endMs) = (UInt64(seconds.lowerBound) * 1_000, UInt64(seconds.upperBound) * 1_000)
  }
}
