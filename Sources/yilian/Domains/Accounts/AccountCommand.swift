internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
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
      ListStandings.self, AnnulRecord<Accounts>.self, WriteTemplate<Accounts>.self, CheckAid.self,
      NameAccount.self, ShowYear.self, TypePayee.self,
    ])
}

extension Accounts: ImportedDomain {
  typealias Options = TableImportOptions
}

/// A command about a person. By default, the registrar of accounts acts.
protocol RegistrarCommand: SessionCommand {}

extension RegistrarCommand {
  var defaultMember: String? { Accounts.recorder }
}

/// The owner of an account.
struct OwnerOptions: ParsableArguments {
  @Option(help: "The person's identity number, or a phone number or code that their account has.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?

  func validate() throws {
    guard (person == nil) != (unit == nil) else {
      throw ValidationError("Name either the person with --person or the unit with --unit.")
    }
  }

  var value: AccountOwner { person.map(AccountOwner.person) ?? .unit(unit ?? "") }
}

/// Options of every command about an account.
struct AccountOptions: ParsableArguments {
  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run(_ change: AccountChange, by person: String? = nil, done: Words) async throws {
    try await options.run(connection, as: Accounts.recorder, done: done) {
      try await $0.naming(person, in: $0.change(accountOf: owner.value, change))
    }
  }
}

struct OpenAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "open", abstract: "Opens the account of a person or unit (开户).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The region code of enrolment (参保地); for a unit, its own.")
  var place: String
  @Option(help: "The kind of insurance (险种), such as 310.")
  var insurance = ""
  @Option(help: "The name of the person or organisation. It is stored encrypted.")
  var name: String?

  func run() async throws {
    if let note = account.owner.person?.checkDigitNote { Terminal.error(note) }
    try await account.run(
      .open(region: place, insurance: insurance, name: name), done: "opened the account")
  }
}

struct NameAccount: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "name", abstract: "Seals the name of an account's person or unit, or a new one.")

  @Argument(help: "The name of the person or organisation. It is stored encrypted.")
  var name: String
  @OptionGroup var account: AccountOptions

  func validate() throws {
    guard !name.isEmpty else { throw ValidationError("NAME is empty: give the name.") }
  }

  func run() async throws { try await account.run(.name(name), done: "sealed the name") }
}

struct CloseAccount: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "close", abstract: "Closes an account in which nothing is open (注销).")

  @OptionGroup var account: AccountOptions
  @Option(help: "The reason, for the record's history. It is kept for ever: name no person.")
  var reason = ""

  func run() async throws {
    try await account.run(.close(reason: reason), done: "closed the account")
  }
}

/// Shows an account with everything that authorities say of its owner.
struct ShowAccount: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "show",
    abstract: "Shows an account, proven: status entries, lists, the latest identity check.",
    discussion: "The view is complete: it proves, for example, that a person is on no black list.")

  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false
  @Flag(name: .customLong("name"), help: """
    Also decrypt the owner's name. The account's history records that.
    """)
  var showsName = false

  /// The account's fields, and its version beside them.
  private struct View: Encodable {
    private enum Key: CodingKey { case version }

    let outline: Outline
    let version: UInt64

    func encode(to encoder: any Encoder) throws {
      try outline.encode(to: encoder)
      var fields = encoder.container(keyedBy: Key.self)
      try fields.encode(version, forKey: .version)
    }
  }

  func validate() throws {
    guard !json || !showsName else { throw ValidationError("Give either --json or --name.") }
  }

  func run(in session: Session) async throws {
    let name = try await session.account(of: owner.value)
    // It is read before the entries, so its confirmation takes no change that they lack.
    let version =
      try await session.ledger.value(of: Accounts.asset(name)).fact.map(Accounts.version) ?? 0
    let (record, header) = try await session.ledger.existingRecord(Accounts.asset(name))
    let outline = try Outline(record, json ? .json : .people, without: ["head"])
    if json { return try Terminal.json(View(outline: outline, version: version)) }
    Terminal.print("account", "\(name), version \(version)")
    if showsName {
      let reason = AuthorisationReason("account show", by: session.identity.member)
      let holder = try await session.profiles(of: [name], because: reason)[name]?.name
      Terminal.print("name", holder.map { "\($0)" } ?? "none that this member can open")
    }
    for line in OutlineText.lines(outline, indent: 0) { Terminal.print("\(line)") }
    if let account = record as? AccountState, account.hasCheck {
      Terminal.print("checked", account.checkOrigin)
    }
    if case .refused(let code, let field, let value, let remedy) =
      try await session.unconfirmedStation(in: Accounts.asset(name))
    {
      session.notify("warning: \(Words.refusal(code, field, value, remedy))")
    }
    Terminal.print("proven", ProvenState(header).words)
  }
}

struct ShowAccountTrail: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "trail",
    abstract: "Shows the history of an account, proven; can save the proof.")

  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run(in session: Session) async throws {
    let name = try await session.account(of: owner.value)
    try await trail.show(
      AssetID(namespace: AccountContract.name, key: name), called: "account", on: session.ledger)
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
  @Flag(help: "The phone number or code no longer finds this account.")
  var end = false

  func validate() throws {
    guard (phone == nil) != (insuredCode == nil) else {
      throw ValidationError("Give either --phone or --insured-code.")
    }
  }

  func run() async throws {
    try await account.run(
      .tag(phone == nil ? .insuredCode : .phone, phone ?? insuredCode ?? "", ends: end),
      done: end ? "ended the tag" : "added the tag")
  }
}
