internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

struct AccountCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "account",
    abstract: "Keeps accounts of persons and units: identity, lists, enrolments, rights (数字账户).",
    subcommands: [
      OpenAccount.self, ImportRecords<Accounts>.self, ShowAccount.self, ShowAccountTrail.self,
      CheckIdentity.self, TagAccount.self, SetStanding.self, ConfirmStanding.self,
      EndStanding.self, MoveEnrolment.self, ShareStanding.self, CloseAccount.self,
      ListStandings.self, AnnulRecord<Accounts>.self,
    ])
}

/// Options of every command about an account.
struct AccountOptions: ParsableArguments {
  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  /// Calls a method with the account's name.
  func call(
    _ method: String, done: Words, _ arguments: (_ account: String) throws -> any Message
  ) async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let name = try await owner.name(for: identity, on: ledger)
      try await options.run(
        ledger.prepare(AccountContract.name, method, try arguments(name)), by: identity, on: ledger,
        done: done)
    }
  }
}

struct OpenAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open", abstract: "Opens the account of a person or unit (开户).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The place of enrolment (参保地); of a unit, its own.")
  var place: String
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance = ""

  func run() async throws {
    try await account.call("open", done: "opened the account") { name in
      AccountOpen.with {
        $0.draft.name = name
        $0.facts.type = account.owner.unit == nil ? .idCard : .unitCode
        $0.facts.place = place
        $0.facts.insurance = insurance
      }
    }
  }
}

struct CloseAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "close", abstract: "Closes an account in which nothing is open (注销).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's trail. It is kept for ever: name nobody.")
  var reason = ""

  func run() async throws {
    try await withLedger(account.connection) { ledger in
      let identity = try account.connection.identity(default: Accounts.recorder)
      let name = try await account.owner.name(for: identity, on: ledger)
      let asset = AssetID(namespace: AccountContract.name, key: name)
      var call = RecordStep()
      call.record = name
      call.version = try await ledger.existingRecord(asset).record.head.version
      call.reason = reason
      try await account.options.run(
        ledger.prepare(AccountContract.name, "close", call), by: identity, on: ledger,
        done: "closed the account")
    }
  }
}

/// Shows an account with everything that authorities say of its owner.
struct ShowAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows an account, proven: standings, lists, the latest identity check.",
    discussion: "What it does not show is not so: that somebody is on no black list, for example.")

  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let name = try await owner.name(for: identity, on: ledger)
      let (record, header) = try await ledger.existingRecord(Accounts.asset(name))
      let outline = try Outline(record, json ? .json : .people, without: ["head"])
      if json { return try Terminal.json(outline) }
      Terminal.print("account", "\(name)")
      for line in OutlineText.lines(outline, indent: 0) { Terminal.print("\(line)") }
      Terminal.print("proven", ProvenState(header).words)
    }
  }
}

struct ShowAccountTrail: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "trail",
    abstract: "Shows the history of an account, proven; can save the proof.")

  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let name = try await owner.name(for: identity, on: ledger)
      try await trail.show(
        AssetID(namespace: AccountContract.name, key: name), called: "account", on: ledger)
    }
  }
}

/// Records what came of checking who somebody is.
struct CheckIdentity: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check", abstract: "Records an identity check with its outcome (身份核验).")

  @OptionGroup var account: AccountOptions
  @Option(help: "By what: face, carrier, sms, idCard or insuranceCode.")
  var means: String
  @Option(help: "What came of it: failed, recognised or verified.")
  var outcome: String
  @Option(help: "Who checked.")
  var provider: String
  @Option(name: .customLong("for"), help: "The authorisation that it is for.")
  var purpose = ""

  func run() async throws {
    let means = try choice(means, "--means", of: AccountIdentityCheck.Means.allCases)
    let outcome = try choice(outcome, "--outcome", of: AccountIdentityCheck.Outcome.allCases)
    try await account.call("checkIdentity", done: "recorded the check: \(self.outcome)") { name in
      AccountCheckIdentity.with {
        $0.record = name
        $0.check.means = means
        $0.check.outcome = outcome
        $0.check.provider = provider
        $0.check.purpose = purpose
      }
    }
  }
}

struct TagAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "tag",
    abstract: "Lets a phone number or an insured person's code lead to the account (归户标识).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The phone number.")
  var phone: String?
  @Option(help: "The insured person's code (参保人编码).")
  var insuredCode: String?
  @Flag(help: "It leads there no longer.")
  var end = false

  func validate() throws {
    guard (phone == nil) != (insuredCode == nil) else {
      throw ValidationError("Name one with --phone or --insured-code.")
    }
  }

  func run() async throws {
    try await withLedger(account.connection) { ledger in
      let identity = try account.connection.identity(default: Accounts.recorder)
      let index = try await ledger.blindIndex(for: identity)
      var call = AccountChangeTag()
      call.record = try await account.owner.name(for: identity, on: ledger)
      call.tag.kind = phone == nil ? .insuredCode : .phone
      call.tag.tag = (phone.map(index.phone) ?? index.insuredPerson(insuredCode ?? "")).hex
      try await account.options.run(
        ledger.prepare(AccountContract.name, end ? "endTag" : "addTag", call), by: identity,
        on: ledger, done: end ? "ended the tag" : "added the tag")
    }
  }
}
