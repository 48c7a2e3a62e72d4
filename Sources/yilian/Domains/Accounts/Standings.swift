internal import ArgumentParser
internal import BuiltinContracts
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

struct ConfirmStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Confirms an entry or a change that another member proposed (复核).")

  @OptionGroup var standing: StandingName
  @OptionGroup var staff: StaffOption
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name no person.")
  var reason = ""

  func run() async throws {
    try await account.run(
      .confirm(standing.entry(), reason: reason),
      by: staff.person, done: "confirmed \(standing.kind) \(standing.number)")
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
  @Option(help: "The reason, for the record's trail. It is kept for ever: name no person.")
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

struct MoveEnrolment: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "move",
    abstract: "Ends an enrolment and begins the one that the new region proposed (转移).")

  @OptionGroup var account: AccountOptions
  @OptionGroup var staff: StaffOption
  @Option(help: "The number of the proposed enrolment.")
  var to: String

  func run() async throws {
    try await account.run(
      .move(toEnrolment: to), by: staff.person, done: "moved to enrolment \(to)")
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
