internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

struct PublicationCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "publication",
    abstract: "Publishes and looks up policies, catalogues, codes and rules (目录与政策).",
    subcommands: [Publish.self, SetPublicationItems.self, LookUpCode.self, DivideInvoice.self]
      + [SetThreshold.self, SetBenefit.self, PublishShares.self, PrintStyle.self, WritePolicy.self]
      + [ProposeValue.self] + Publications.commands,
    defaultSubcommand: StepRecord<Publications>.self)
}

/// Publishes something, or its next version.
struct Publish: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "publish",
    abstract: "Publishes a policy, a catalogue or the like, or a new version of it.",
    discussion: """
      Rules and plans need the approval of another member: 'yilian publication approve NAME'. They \
      do not change after that. Each change to a policy, a catalogue or codes needs that approval \
      too.
      """)

  @OptionGroup var name: RecordName<Publications>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: """
    What is published: a benefit policy, a catalogue of covered items, a print style, a rule \
    with thresholds, a hospital's own codes, or a plan for payment by points. Write policy, \
    catalogue, style, rule, codes or plan.
    """)
  var sort: String
  @Option(help: "The title (标题).")
  var title: String
  @Option(help: "The number of the document (文号).")
  var document = ""
  @Option(help: "The first day on which it holds, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day, yyyymmdd. (default: no end)")
  var until: UInt32 = 0
  @Option(help: "The document itself; everybody can read it.")
  var file: [String] = []
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    let sort = try choice(sort, "--sort", of: PublicationFacts.Sort.allCases)
    let documents = try file.map {
      try Files.read(URL(filePath: $0), atMost: Limits.attachmentBytes)
    }
    try checkStyle(sort, documents)
    try await connection.act(as: Publications.recorder) {
      let plan = try await $0.publish(
        name.record, .init(sort, title: title, document: document, from: from, until: until),
        documents: documents, by: staff.person ?? "")
      try await options.change(name.record, by: plan, in: $0, done: "published \(name.record)")
    }
  }
}

/// Sets what the codes of a publication mean, from catalogues of any size.
struct SetPublicationItems: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "items",
    abstract:
      "Sets the codes of a publication from catalogues (1301 to 1319), or a policy's table.",
    discussion: """
      If a code repeats, its newest version counts. A code has one meaning on each day: a new one \
      ends the one before it. Repeating is safe. 'publication template policy' writes a policy's \
      table.
      Benefits, mappings and thresholds are lines of JSON in a file FILE.jsonl, such as \
      {"code": "310", "term": {"fromDate": 20260101, "benefit": {"tiers": [{"ratioBp": 8000}]}}}.
      """)

  @OptionGroup var name: RecordName<Publications>
  @Argument(help: "Catalogues: files, workbooks, ZIP archives or folders.")
  var paths: [String]
  @OptionGroup var connection: ConnectionOptions
  @Option(
    help: "The effective date of entries that give none, yyyymmdd. (default: the publication's)")
  var from: UInt32?
  @Option(help: "The person's first share of class B, in percent, for entries that give none.")
  var classB: UInt32?
  @Option(name: .customLong("class"), help: "The class of entries that give none: A, B or C.")
  var grade: String?
  @Option(help: "Takes only the rows of one group=, region=, limit-type= or share-type=.")
  var only: [String] = []
  @OptionGroup var table: TableOptions
  @OptionGroup var staff: StaffOption

  func validate() throws {
    if let classB, classB > 100 { throw ValidationError("--class-b is \(classB): use 0 to 100.") }
  }

  func run(on ledger: RemoteLedger) async throws {
    let identity = try connection.identity(default: Publications.recorder)
    guard let value = try await ledger.value(of: name.asset).fact?.value else {
      throw Failure.refused(
        "there is no publication \(name.record): create it first with 'yilian publication publish'")
    }
    let first = from ?? PublicationState(stored: value)?.facts.fromDate ?? 0
    guard let first = CalendarDate(number: first) else {
      throw Failure.usage("--from is \(first): write the day as yyyymmdd")
    }
    var catalogue = CatalogueImport(
      into: name.record, from: first, classBPercent: classB, on: ledger, by: identity)
    catalogue.progress = { Terminal.progress("\($0) codes") }
    catalogue.noted = { Terminal.error("note: \($0)") }
    catalogue.grade = grade
    catalogue.choice = try RowChoice(only)
    catalogue.person = staff.person
    let count = try await catalogue.run(FileList(paths, choices: table.choices()))
    Terminal.progress("")
    Terminal.print("\(name.record) holds the \(count) imported entries")
    if let note = try await ledger.approvalNote(for: name.record) { Terminal.print(note) }
  }
}

extension CallOptions {
  /// Changes a publication, and says if the change waits for approval.
  func change(_ name: String, by plan: Plan, in session: Session, done: Words) async throws {
    try await run(plan, in: session, done: done)
    guard !rehearse, let note = try await session.ledger.approvalNote(for: name) else { return }
    if json { Terminal.error(note) } else { Terminal.print(note) }
  }
}

extension Publications: ImportedDomain {}
