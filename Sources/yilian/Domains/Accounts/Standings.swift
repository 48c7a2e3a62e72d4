internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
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
    (try choice(kind, "KIND", of: AccountStanding.Kind.allCases), number)
  }
}

struct SetStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "set",
    abstract:
      "Sets a status entry of a person or unit: an enrolment, a filing, a list entry (登记).",
    discussion: """
      Enrolments, benefits and entries of the black and the white list wait for another member: \
      'yilian account confirm'.
      """)

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The region code of the registering authority: six digits.")
  var place: String
  @Option(help: "The first day, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day, yyyymmdd. (default: no end)")
  var to: UInt32 = 0
  @Option(help: "The entry's scope: an insurance, a right, a list.")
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
      done: "set \(standing.kind) \(standing.number)")
    if entry.kind.needsAnother {
      Terminal.error("it counts once another member runs 'account confirm'")
    }
  }
}

struct ConfirmStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Confirms an entry that another member proposed (复核).")

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name no person.")
  var reason = ""

  func run() async throws {
    try await account.run(
      .confirm(standing.entry(), reason: reason),
      done: "confirmed \(standing.kind) \(standing.number)")
  }
}

struct EndStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "end",
    abstract: "Ends a status entry: a prescription is dispensed, an entry is lifted.")

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name no person.")
  var reason = ""

  func run() async throws {
    try await account.run(
      .end(standing.entry(), reason: reason), done: "ended \(standing.kind) \(standing.number)")
  }
}

struct MoveEnrolment: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "move",
    abstract: "Ends an enrolment and begins the one that the new region proposed (转移).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The number of the proposed enrolment.")
  var to: String

  func run() async throws {
    try await account.run(.move(toEnrolment: to), done: "moved to enrolment \(to)")
  }
}

/// Tells another chain or system of a standing.
struct ShareStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "share",
    abstract: "Reports a status entry to another chain, such as a filing for treatment elsewhere.",
    discussion: "Its recipient reads it with 'yilian packet open', and sets the status entry there."
  )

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

/// Who is on a list of a place.
struct ListStandings: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "listed",
    abstract: "Counts the entries of a region's black or white list, proven to be complete.")

  @Argument(help: "The list: black or white.")
  var list: String
  @Argument(help: "The region code: six digits.")
  var place: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  struct Answer: Encodable {
    var accounts: [String]
    var proven: ProvenState
  }

  func run(on ledger: RemoteLedger) async throws {
    let list = try choice(list, "LIST", of: ["black", "white"])
    let asset = AssetID(namespace: AccountContract.listed, key: "\(list):\(place)")
    let answer = try await ledger.trail(of: asset)
    var entries: [String: Int] = [:]
    for event in answer.fact?.events ?? [] {
      let account = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
      entries[account, default: 0] += event.operation == "list" ? 1 : -1
    }
    // A person with two entries stays on the list when one ends.
    let accounts = entries.filter { $0.value > 0 }.keys.sorted()
    let result = Answer(accounts: accounts, proven: ProvenState(answer.header))
    if json { return try Terminal.json(result) }
    for account in accounts { Terminal.print("\(account)") }
    Terminal.print("accounts on the list: \(accounts.count), complete, \(result.proven.words)")
  }
}
