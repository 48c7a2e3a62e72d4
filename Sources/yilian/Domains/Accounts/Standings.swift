internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import Wording
internal import Workflows

/// The two things that name a standing of an account.
struct StandingName: ParsableArguments {
  @Argument(
    help: """
      The kind: enrolment, filing, benefit, medication, institution, aid, prescription, black, \
      white, suspension, agreement, station, licence or right.
      """)
  var kind: String
  @Argument(help: "The number, unique within the kind.")
  var number: String

  func entry() throws -> AccountChange.Entry {
    (try choice(kind.lowercased(), "KIND", of: AccountStanding.Kind.allCases), number)
  }
}

struct SetStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "set",
    abstract:
      "Sets a status entry of a person or unit: an enrolment, a filing, a list entry (登记).",
    discussion: """
      Enrolments, benefits and entries of the black and the white list wait for another member: \
      'yilian account confirm'. Setting one of them again changes it (修改) in the same way: it \
      holds as it was until the change is confirmed.
      """)

  @OptionGroup var standing: StandingName
  @OptionGroup var staff: StaffOption
  @OptionGroup var account: AccountOptions
  @Option(help: "The region code of the registering authority: six digits.")
  var place: String
  @Option(help: "The first day, yyyymmdd.")
  var from: UInt32
  @Option(name: [.customLong("until"), .long], help: "The last day, yyyymmdd. (default: no end)")
  var to: UInt32 = 0
  @Option(help: "The entry's scope: an insurance, a right, a list; a filing's region code of care.")
  var scope = ""
  @Option(help: "The institution that it is about.")
  var institution = ""
  @Flag(help: "Mark it as the one that counts among several.")
  var chosen = false

  func run() async throws {
    let entry = try standing.entry()
    try await account.run(
      .set(
        entry, region: place, from: from, until: to, scope: scope, institution: institution,
        isChosen: chosen),
      by: staff.person, done: "set \(standing.kind) \(standing.number)")
    if entry.kind.needsAnother {
      Terminal.error("it counts once another member runs 'account confirm'")
    }
  }
}

struct ConfirmStanding: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Confirms an entry or a change that another member proposed (复核).",
    discussion: """
      With a table of 'account import', it confirms each entry that waits exactly as its row has it.
      """)

  @Argument(help: "The entry's kind, as in 'account set'; or a table, without a number.")
  var kind: String
  @Argument(help: "The number, unique within the kind.")
  var number: String?
  @OptionGroup var entries: EntryTableOptions
  @Option(help: "The six-digit region code (统筹区) for a table's rows that have none.")
  var place: String?
  @Option(help: "The reason, for the record's history. It is kept for ever: name no person.")
  var reason = ""

  var connection: ConnectionOptions { entries.connection }

  func validate() throws {
    guard number != nil || entries.owner == nil else {
      throw ValidationError("Give the entry's kind and number, or only a table.")
    }
    try entries.validate(hasTable: number == nil)
  }

  func run(in session: Session) async throws {
    guard let number, let owner = entries.owner else {
      return try await entries.run(in: session) {
        try await $0.confirm(entries.table(kind), region: place, reason: reason)
      }
    }
    let entry = (try choice(kind.lowercased(), "KIND", of: AccountStanding.Kind.allCases), number)
    try await entries.run(
      .confirm(entry, reason: reason), of: owner, in: session, done: "confirmed \(kind) \(number)")
  }
}

struct EndStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "end",
    abstract: "Ends a status entry: a prescription is dispensed, an entry is lifted.",
    discussion: "It ends today. For an earlier last day, set the entry again with --to.")

  @OptionGroup var standing: StandingName
  @OptionGroup var staff: StaffOption
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's history. It is kept for ever: name no person.")
  var reason = ""

  func run() async throws {
    let entry = try standing.entry()
    try await account.run(
      .end(entry, reason: reason), by: staff.person,
      done: "ended \(standing.kind) \(standing.number)")
    if entry.kind.choosesRow || [.enrolment, .benefit].contains(entry.kind) {
      Terminal.error("it counts for care until today: for an earlier last day, set it with --to")
    }
  }
}

struct MoveEnrolment: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "move",
    abstract: "Moves enrolments to another region, or between communities (转移).",
    discussion: """
      With --person, it ends an enrolment and begins the one that the new region proposed. A \
      table, or --unit for all of its persons, proposes moves between units; another member \
      completes them with the same command.
      """)

  @Argument(help: "A table with 身份证号, 转出单位, 转入单位 and perhaps 转移日期.")
  var table: String?
  @OptionGroup var entries: EntryTableOptions
  @Option(help: "The number of the proposed enrolment; with --unit, the receiving unit's code.")
  var to: String?
  @Option(help: "With --unit: the first day there, yyyymmdd. (default: the day of the proposal)")
  var from: UInt32?

  var connection: ConnectionOptions { entries.connection }

  func validate() throws {
    try entries.validate(hasTable: table != nil)
    guard (table == nil) != (to == nil) else {
      throw ValidationError("Give either a table or --to.")
    }
    guard let from, entries.unit == nil || CalendarDate(number: from) == nil else { return }
    throw ValidationError("--from goes with --unit, and is a day as yyyymmdd.")
  }

  func run(in session: Session) async throws {
    guard let to, let owner = entries.owner else {
      return try await entries.run(in: session) { try await $0.move(entries.table(table ?? "")) }
    }
    if let unit = entries.unit, try await !session.has(enrolment: to, owner) {
      return try await entries.run(in: session) {
        try await $0.move(
          allOf: unit, to: to, from: from.flatMap { CalendarDate(number: $0) },
          progress: Terminal.report(progress:))
      }
    }
    try await entries.run(
      .move(toEnrolment: to), of: owner, in: session, done: "moved to enrolment \(to)")
  }
}

/// Tells another chain or system of a standing.
struct ShareStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "share",
    abstract: "Reports a status entry to another chain, such as a filing for treatment elsewhere.",
    discussion: """
      Its recipient reads it with 'yilian packet open'. Desks with the flow 'filings' send and \
      enter filings by themselves.
      """)

  @OptionGroup var standing: StandingName
  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  func run() async throws {
    let entry = try standing.entry()
    try await connection.act(as: Accounts.recorder) { session in
      let (key, plan) = try await session.share(entry, of: owner.value, over: crossing.needed())
      try await perform(plan, in: session, done: "forwarded \(key)", json: json)
    }
  }
}
