internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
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

  func step(of account: String, because reason: String) throws -> AccountStandingStep {
    let kind = try kindValue()
    return AccountStandingStep.with {
      ($0.record, $0.kind, $0.number, $0.reason) = (account, kind, number, reason)
    }
  }

  func kindValue() throws -> AccountStanding.Kind {
    try choice(kind, "KIND", of: AccountStanding.Kind.allCases)
  }
}

struct SetStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "set",
    abstract:
      "Says something of a person or unit: an enrolment, a filing, an entry of a list (登记).",
    discussion: """
      Enrolments, benefits and entries of the black and the white list wait for another member: \
      'yilian account confirm'.
      """)

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The place whose authority says so: six digits.")
  var place: String
  @Option(help: "The first day, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day, yyyymmdd. (default: no end)")
  var to: UInt32 = 0
  @Option(help: "What it is about: an insurance, a right, a list.")
  var scope = ""
  @Option(help: "The institution that it is about.")
  var institution = ""
  @Flag(help: "Of several, it is the one that counts.")
  var chosen = false

  func run() async throws {
    let kind = try standing.kindValue()
    try await account.call("setStanding", done: "set \(standing.kind) \(standing.number)") { name in
      AccountSetStanding.with {
        $0.record = name
        $0.standing.kind = kind
        $0.standing.number = standing.number
        $0.standing.place = place
        $0.standing.fromDate = from
        $0.standing.untilDate = to
        $0.standing.scope = scope
        $0.standing.institution = institution
        $0.standing.chosen = chosen
      }
    }
    if kind.needsAnother { Terminal.error("it counts once another member runs 'account confirm'") }
  }
}

struct ConfirmStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "confirm",
    abstract: "Confirms what another member proposed (复核).")

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name nobody.")
  var reason = ""

  func run() async throws {
    let done: Words = "confirmed \(standing.kind) \(standing.number)"
    try await account.call("confirmStanding", done: done) {
      try standing.step(of: $0, because: reason)
    }
  }
}

struct EndStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "end",
    abstract: "Ends a standing: a prescription is dispensed, an entry is lifted.")

  @OptionGroup var standing: StandingName
  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name nobody.")
  var reason = ""

  func run() async throws {
    let done: Words = "ended \(standing.kind) \(standing.number)"
    try await account.call("endStanding", done: done) {
      try standing.step(of: $0, because: reason)
    }
  }
}

struct MoveEnrolment: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "move",
    abstract: "Ends an enrolment and begins the one that the new place proposed (转移).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The number of the proposed enrolment.")
  var to: String

  func run() async throws {
    try await account.call("moveEnrolment", done: "moved to enrolment \(to)") { name in
      AccountStandingStep.with { ($0.record, $0.kind, $0.number) = (name, .enrolment, to) }
    }
  }
}

/// Tells another chain or system of a standing.
struct ShareStanding: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "share",
    abstract: "Reports a standing to another chain, such as a filing for treatment elsewhere.",
    discussion: "Its recipient reads it with 'yilian packet open', and sets the standing there.")

  @OptionGroup var standing: StandingName
  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    let kind = try standing.kindValue()
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let name = try await owner.name(for: identity, on: ledger)
      let account = try await ledger.existingRecord(Accounts.asset(name)).record as? AccountState
      guard
        let found = account?.standings.first(where: {
          $0.kind == kind && $0.number == standing.number
        })
      else { throw Failure.refused("the account has no \(standing.kind) \(standing.number)") }
      let key = ledger.suite.hash(Array("\(name):\(kind):\(found.number)".utf8).span)
      try await crossing.send(
        document: owner.document(found), "standing.share", key: String(key.hex.prefix(32)),
        by: identity, on: ledger, json: json)
    }
  }
}

extension AccountOwner {
  /// JSON that names the person or unit beside a value: tags mean nothing on other chains.
  func document(_ value: any Message) throws -> [UInt8] {
    struct Document: Encodable {
      var person: String?
      var unit: String?
      var value: Outline
    }
    let document = Document(person: person, unit: unit, value: try Outline(value, .json))
    return Array(try JSONEncoder().encode(document))
  }
}

/// Who is on a list of a place.
struct ListStandings: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "listed",
    abstract: "Counts who is on the black or the white list of a place, proven to be complete.")

  @Argument(help: "The list: black or white.")
  var list: String
  @Argument(help: "The place: six digits.")
  var place: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  struct Answer: Encodable {
    var accounts: [String]
    var proven: ProvenState
  }

  func run() async throws {
    try await withLedger(connection) { ledger in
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
}
