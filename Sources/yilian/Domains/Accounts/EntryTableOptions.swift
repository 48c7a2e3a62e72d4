internal import ArgumentParser
internal import Documents
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Options of a command about one account's entry, or about those of many accounts.
struct EntryTableOptions: ParsableArguments {
  @Option(help: "The person's identity number, or a phone number or code that their account has.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions
  @OptionGroup var staff: StaffOption
  @OptionGroup var reading: TableOptions
  @Option(
    help: """
      The version that you checked, as 'account show' prints it. An entry that was set more than \
      once needs it, or else asks in a terminal.
      """)
  var basedOn: UInt32?

  var owner: AccountOwner? { person.map(AccountOwner.person) ?? unit.map(AccountOwner.unit) }

  /// - Parameter hasTable: Whether a table names the owners.
  func validate(hasTable: Bool) throws {
    guard hasTable ? owner != nil : (person == nil) == (unit == nil) else { return }
    throw ValidationError(
      hasTable
        ? "A table names its persons: give neither --person nor --unit."
        : "Name either the person with --person or the unit with --unit.")
  }

  func table(_ file: String) throws -> ByteSource {
    ByteSource(
      try Files.read(URL(filePath: file), atMost: Files.dataBytesMax),
      choices: try reading.choices())
  }

  func run(_ change: AccountChange, of owner: AccountOwner, in session: Session, done: Words)
    async throws
  {
    let step = try await session.change(
      accountOf: owner, change, basedOn: basedOn, by: staff.person)
    let plan = try await session.naming(staff.person, in: step)
    try await options.run(plan, in: session, done: done)
  }

  /// Prints each refused row, and the count of each outcome.
  func run(in session: Session, _ work: (EntryTables) async throws -> EntryTables.Report)
    async throws
  {
    guard basedOn == nil else {
      throw Failure.usage("--based-on is the version of one account: leave it out for many")
    }
    var tables = EntryTables(in: session, by: staff.person)
    tables.rehearses = options.rehearse
    let report: EntryTables.Report
    do { report = try await work(tables) } catch let fault as FileFault {
      throw Failure.refused(fault.reason)
    }
    if options.json { try Terminal.json(report) } else { show(report) }
    let refused = report.rows.count { $0.outcome == .refused }
    guard refused == 0 else { throw Failure.refused("\(refused) were refused: see the reasons") }
  }

  private func show(_ report: EntryTables.Report) {
    for note in report.notes { Terminal.error(note) }
    for row in report.rows {
      guard let fault = row.fault else { continue }
      Terminal.print(
        "refused", "\(row.place.isEmpty ? row.account ?? "" : row.place): \(fault.reason)")
    }
    for outcome in EntryTables.Outcome.allCases {
      let count = report.rows.count { $0.outcome == outcome }
      if count > 0, let words = outcome.words(count) { Terminal.print(words) }
    }
    if report.rows.isEmpty { Terminal.print("nobody is enrolled in this unit") }
    if options.rehearse { Terminal.error("this was a dry run: nothing is submitted") }
  }
}

extension EntryTables.Outcome {
  fileprivate func words(_ count: Int) -> Words? {
    switch self {
    case .proposed: "\(count) proposed: the receiver completes them with the same command"
    case .waiting: "\(count) wait: another member completes them with the same command"
    case .moved: "\(count) moved"
    case .confirmed: "\(count) confirmed"
    case .known: "\(count) already on the ledger"
    case .refused: nil
    }
  }
}
