internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// The archives that a command works on: those that are named, or else those of a list.
struct ArchiveNames: ParsableArguments {
  @Argument(help: "The archives, each as REGION:NUMBER. (default: all that the statement names)")
  var record: [String] = []

  mutating func validate() throws {
    record = record.map(Archives.key(printedAs:))
    if let bare = record.first(where: { !$0.contains(":") }) {
      throw ValidationError("'\(bare)' lacks its region code: write REGION:NUMBER.")
    }
  }

  /// One name gets the answer of a single step, and a list gets a report.
  var isSingle: Bool { record.count == 1 }

  func all(orListedIn statement: String?, in session: Session) async throws -> [String] {
    var names = record
    if names.isEmpty {
      guard let statement else {
        throw Failure.usage("name archives, or their list with --statement")
      }
      names = try await session.archives(listedIn: statement)
    }
    var seen: Set<String> = []
    let filed = try await session.each(of: names) {
      try await $0.ledger.filed(Archives.asset($1)).key
    }
    return filed.filter { seen.insert($0).inserted }
  }
}

/// Records what came of checking archives (四性检测).
struct CheckArchive: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "check",
    abstract: "Checks whether archives are authentic, complete, usable and secure (四性检测).",
    discussion: """
      It opens each archive, compares commitments and checksums, looks for each document, counts \
      the pages, and tries to read each file. That it is secure is the caller's word. The outcome \
      is recorded. Exit code 1: an archive failed, or could not be checked.
      """)

  @OptionGroup var names: ArchiveNames
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "Check all archives that this hand-over statement names, as REGION:NUMBER.")
  var statement: String?
  @Option(help: "The folder or ZIP file with the documents that the ledger does not hold.")
  var folder: String?
  @Option(help: "The stage: filing, transfer or preservation.")
  var stage: String = "filing"
  @Option(help: "The codes of the failed items in DA/T 70, such as 1-3.")
  var problem: [String] = []
  @Option(help: "Record this property as failed: authentic, complete, usable or secure.")
  var not: [String] = []
  @Flag(help: "You have checked by hand the files that Yilian cannot read, such as recordings.")
  var viewed: Bool = false
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  var defaultMember: String? { Archives.recorder }

  func run(in acting: Session) async throws {
    let stage = try choice(stage, "--stage", of: ArchiveCheck.Stage.allCases)
    let lacking = try not.map { try choice($0, "--not", of: Archives.qualities) }
    let problems = problem + (viewed ? [ArchiveCheck.viewed] : [])
    let stated = ArchiveCheck(at: stage, lacking: lacking, problems: problems)
    let session = options.rehearse ? acting.rehearsing(.recordsReadings) : acting
    let archives = try await names.all(
      orListedIn: statement.map(Statements.key(printedAs:)), in: session)
    let shelf = try folder.map(ArchiveShelf.init)
    guard names.isSingle else {
      let report = try await session.check(
        archives: archives, stated, on: shelf, by: staff.person, progress: progress(of: archives))
      return try report.show(done: "passed", options)
    }
    let plan = try await session.check(archive: archives[0], stated, on: shelf, by: staff.person)
    for fault in plan.warnings { Terminal.error(fault.text) }
    try await options.run(plan, in: session, done: "checked \(archives[0])")
    guard plan.warnings.isEmpty, stated.hasPassed else {
      throw Failure.refused("\(archives[0]) failed the check")
    }
  }
}

/// Lets the receiver of a hand-over read its archives.
struct OfferArchives: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "offer",
    abstract:
      "Lets the receiver of a hand-over read its archives, so that it can check them first.",
    discussion: "It is 'archive add-reader' for each archive that the statement names.")

  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who will receive them.")
  var to: String
  @Option(help: "The hand-over statement, as REGION:NUMBER.")
  var statement: String
  @OptionGroup var options: CallOptions

  var defaultMember: String? { Archives.recorder }

  func run(in acting: Session) async throws {
    let session = options.rehearse ? acting.rehearsing() : acting
    let archives = try await session.archives(listedIn: Statements.key(printedAs: statement))
    let report = try await session.offer(
      archives: archives, to: to, progress: progress(of: archives))
    try report.show(done: "offered", options)
  }
}

/// Gives archives a new owner (移交).
struct TransferArchive: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "transfer", abstract: "Hands archives over to a member of another organisation.",
    discussion: """
      That organisation first confirms a HAND_OVER statement that names the archives. An archive \
      that failed its newest check is refused. Repeating is safe.
      """)

  @OptionGroup var names: ArchiveNames
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who owns it from now on.")
  var to: String
  @Option(help: "The confirmed statement, as REGION:NUMBER.")
  var statement: String
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  var defaultMember: String? { Archives.recorder }

  func run(in session: Session) async throws {
    let statement = Statements.key(printedAs: statement)
    let archives = try await names.all(orListedIn: statement, in: session)
    guard names.isSingle else {
      let report = try await (options.rehearse ? session.rehearsing() : session).transfer(
        archives: archives, to: to, statement: statement, decision.value,
        progress: progress(of: archives))
      return try report.show(done: "handed over", options)
    }
    let plan = try await session.transfer(
      archive: archives[0], to: to, statement: statement, decision.value)
    try await options.run(plan, in: session, done: "\(to) owns \(archives[0])")
  }
}

private func progress(of archives: [String]) -> Session.ListProgress {
  { Terminal.report(progress: "\($0) of \(archives.count) archives") }
}

extension ArchiveReport {
  /// The bad news comes first. It ends the command with exit code 1.
  fileprivate func show(done: Words, _ options: CallOptions) throws {
    Terminal.progress("")
    let words: KeyValuePairs<Outcome, Words> = [
      .failed: "FAILED", .refused: "refused", .done: done, .known: "done before",
    ]
    let counts = words.filter { $0.key == .done || count($0.key) > 0 }.map { "\(count($0)) \($1)" }
    let summary: Words =
      "\(archives.count) archives: \(Words(finished: counts.joined(separator: ", ")))"
    if options.json {
      try Terminal.json(self)
      Terminal.error(summary)
    } else {
      for (outcome, word) in words {
        for row in archives where row.outcome == outcome {
          Terminal.print(word, "\(row.record)")
          for reason in row.reasons { Terminal.print("", reason) }
        }
      }
      Terminal.print(summary)
    }
    if options.rehearse {
      Terminal.error("this was a dry run: nothing was submitted but any reading of files")
    }
    let bad = count(.failed) + count(.refused)
    guard bad == 0 else { throw Failure.refused("\(bad) failed or were refused: see the reasons") }
  }
}
