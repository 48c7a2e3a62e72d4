internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Wording

struct AuthorisationCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "authorisation",
    abstract: "Asks for, registers and uses consents to read records (统一授权).",
    subcommands: [
      RequestAuthorisation.self, AcceptAuthorisation.self, RefuseAuthorisation.self,
      RevokeAuthorisation.self, ReadUnderAuthorisation.self, ServeAuthorisations.self,
      ShowAuthorisation.self, ListReadings.self,
    ])
}

/// An organisation asks to read a person's records.
struct RequestAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "request", abstract: "Asks a person for the right to read records (申请).",
    discussion: """
      Prints a number, which the person gives the registrar of their account: by it they see who \
      asks for what. Nothing can be read before they consent.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Option(parsing: .upToNextOption, help: "Kinds of records: invoice, settlement, archive.")
  var kinds: [String]
  @Option(help: "Only this record, as KIND/NAME. Repeat it for others.")
  var record: [String] = []
  @Option(help: "The first day of the records, yyyymmdd.")
  var from: UInt32
  @Option(help: "The last day of the records, yyyymmdd. (default: no end)")
  var to: UInt32 = 0
  @Option(help: "What they are for (用途).")
  var purpose: String
  @Option(help: "Days for which the right is asked, at most 366.")
  var days: UInt64 = 30
  @Option(help: "How often it may be used. (default: any number of times)")
  var uses: UInt32 = 0
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      let request = AuthorisationRequest.with {
        $0.name = randomBytes(16).hex
        $0.facts.kinds = kinds
        $0.facts.records = record
        $0.facts.fromDate = from
        $0.facts.untilDate = to
        $0.facts.purpose = purpose
        $0.facts.expiresMs = timeMs(inSeconds: min(days, 366) * 86_400)
        $0.facts.uses = uses
      }
      var asked = request
      asked.facts.grantee = try await ledger.member(identity.member).organisation
      try await perform(
        ledger.prepare(AuthorisationContract.name, "request", asked), by: identity, on: ledger,
        done: "asked: authorisation \(asked.name)", json: json)
    }
  }
}

/// The registrar of a person's account registers the consent.
struct AcceptAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept", abstract: "Registers a person's consent (同意).",
    discussion: """
      Check who the person is first, for this authorisation: 'yilian account check --for NUMBER'. \
      The consent names the person's records of the kinds and days that were asked for.
      """)

  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: AccountOptions.recorder)
      let asset = AuthorisationContract.asset(number)
      guard let value = try await ledger.value(of: asset).fact,
        let state = try? AuthorisationState(strict: value.value, limit: Limits.valueBytes)
      else { throw Failure.refused("there is no authorisation \(number)") }
      let accept = AuthorisationAccept.with { $0.name = number }
      var call = accept
      call.account = try await owner.name(for: identity, on: ledger)
      if state.facts.records.isEmpty {
        call.records = try await records(for: state.facts, identity, on: ledger)
        guard !call.records.isEmpty else {
          throw Failure.refused("the person has no such records")
        }
      }
      try await perform(
        ledger.prepare(AuthorisationContract.name, "accept", call), by: identity, on: ledger,
        done: "granted \(number)", json: json)
      if !json { for record in call.records { Terminal.print("\(record)") } }
    }
  }

  /// What the person has of the kinds and days, from proven lists.
  private func records(
    for facts: AuthorisationFacts, _ identity: Identity, on ledger: RemoteLedger
  ) async throws -> [String] {
    let tags = try await ledger.blindIndexes(for: identity).map(owner.tag)
    let last =
      facts.untilDate == 0 ? UInt32(TimeText.iso(nowMs()).prefix(4)) ?? 0 : facts.untilDate / 10_000
    var records: [String] = []
    for kind in facts.kinds {
      for year in stride(from: facts.fromDate / 10_000, through: last, by: 1) {
        let listed = try await ledger.records(of: kind, in: year, concerning: tags)
        records += listed.records.filter { value in
          let date = BuiltinContracts.assets(in: kind)?.date(of: value.value) ?? 0
          return date >= facts.fromDate && (facts.untilDate == 0 || date <= facts.untilDate)
        }.map { "\($0.asset)" }
      }
    }
    return Array(records.prefix(AuthorisationContract.Limit.records))
  }
}

struct RefuseAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "refuse", abstract: "Registers that a person does not consent (拒绝).")

  @OptionGroup var end: EndOfAuthorisation

  func run() async throws { try await end.run("refuse", done: "refused \(end.number)") }
}

struct RevokeAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke",
    abstract: "Takes a consent back: nothing more is read from then on (撤销).")

  @OptionGroup var end: EndOfAuthorisation

  func run() async throws { try await end.run("revoke", done: "revoked \(end.number)") }
}

struct EndOfAuthorisation: ParsableArguments {
  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name nobody.")
  var reason = ""
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run(_ method: String, done: Words) async throws {
    try await withLedger(connection) { ledger in
      let call = AuthorisationRefuse.with { ($0.name, $0.reason) = (number, reason) }
      try await perform(
        ledger.prepare(AuthorisationContract.name, method, call),
        by: connection.identity(default: AccountOptions.recorder), on: ledger, done: done,
        json: json)
    }
  }
}

/// Shows what an authorisation allows, and how often it was used.
struct ShowAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Shows an authorisation, proven: who may read what, until when.")

  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let answer = try await ledger.value(of: AuthorisationContract.asset(number))
      guard let value = answer.fact else {
        throw Failure.refused("there is no authorisation \(number)")
      }
      let state = try AuthorisationState(strict: value.value, limit: Limits.valueBytes)
      let outline = try Outline(state, json ? .json : .people)
      if json { return try Terminal.json(outline) }
      for line in OutlineText.lines(outline, indent: 0) { Terminal.print("\(line)") }
      Terminal.print("proven", ProvenState(answer.header).words)
    }
  }
}
