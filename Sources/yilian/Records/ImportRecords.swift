internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Wording
internal import Workflows

/// Records what files say, of any size, in signed batches.
struct ImportRecords<Kind: ImportedDomain>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "import",
      abstract: "Imports records from files: standard business formats, tables, or lines of JSON.",
      discussion: """
        A line of JSON is one record: {"name": "REGION:NUMBER", "facts": {…}, "person": "…", \
        "unit": "…", "files": ["…"]}. 'show --json' prints facts in the same form. Bad records are \
        listed with the reason, the others recorded. Repeating is safe. "applicant" and "payee" \
        name further persons. "content": {…} carries JSON in the place of a first file.
        """)
  }

  @Argument(help: "Files, ZIP archives, or folders with everything in them.")
  var paths: [String]
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var flags: Kind.Options
  @Option(help: "The member who owns the records (default: the importing member).")
  var owner: String?
  @Option(
    name: .customLong("operator"),
    help: """
      The user who records them: staff:NUMBER or a counter, not a person's name. The same \
      staff:NUMBER cannot review them.
      """)
  var person: String?
  @Flag(help: "Record new versions of records that are on the ledger with other content.")
  var update = false
  @OptionGroup var options: CallOptions

  func validate() throws {
    guard !update || Kind.contract.method("update") != nil else {
      throw ValidationError(
        "Records of this kind have no new versions: end one and record another.")
    }
  }

  func run() async throws {
    let json = options.json
    var outcome = RecordImport<Kind>.Outcome()
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Kind.recorder)
      let list = try FileList(paths, choices: flags.choices())
      guard !list.files.isEmpty else {
        throw Failure.usage("there is no file in \(paths.joined(separator: ", "))")
      }
      let submitter = try await RecordSubmitter<Kind>(
        ledger, as: identity, owner: owner, person: person ?? "",
        updates: update, rehearsalMs: options.rehearse ? nowMs() : nil)
      var records = RecordImport(submitter)
      if !json { records.show = { Terminal.print($0, $1) } }
      records.tableNoted = { Terminal.error("note: \($0): \($1)") }
      records.progress = { Terminal.progress("\($0)") }
      (records.readsNamedFiles, records.clock) = (true, .system)
      records.checked = Terminal.report(progress:)
      var published: Set<String> = []
      if Kind.name == Publications.name, !options.rehearse {
        records.judged = { _, name, verdict in
          if case .recorded = verdict, let name { published.insert(name) }
        }
      }
      outcome = try await records.run(list, reading: flags.reading)
      for name in published.sorted() {
        if let note = try await ledger.approvalNote(for: name) { Terminal.error(note) }
      }
    }
    if json { try Terminal.json(outcome) }
    let summary: Words =
      "\(outcome.recorded) recorded, \(outcome.known) already on the ledger, "
      + "\(outcome.refused.count) refused"
    json ? Terminal.error(summary) : Terminal.print(summary)
    if options.rehearse { Terminal.error("this was a dry run: nothing was submitted") }
    if outcome.withoutSubjects > 0 {
      Terminal.error(
        .withoutSubjects(
          outcome.withoutSubjects, until: "'yilian \(Kind.name) attribute' links them"))
    }
    guard outcome.recorded + outcome.known + outcome.refused.count > 0 else {
      throw Failure.refused("none of these files is about this kind of record")
    }
    let faults = outcome.flaws.map { flaws -> Words in
      "the files have \(flaws.count) faults: see the reasons"
    }
    guard outcome.refused.isEmpty else {
      if let faults { Terminal.error(faults) }
      throw Failure.refused("\(outcome.refused.count) were refused: see the reasons")
    }
    if let faults { throw Failure.refused(faults) }
  }
}

extension Words {
  /// That records are in no person's list, as who recorded them lacks the chain's index key, and
  /// what ends that.
  static func withoutSubjects(_ count: Int, until remedy: Words) -> Words {
    "\(count) were recorded without a link to a person or unit, which needs the chain's index "
      + "key: no person's list has them until \(remedy)"
  }
}
