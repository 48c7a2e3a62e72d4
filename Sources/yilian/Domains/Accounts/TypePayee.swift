internal import ArgumentParser
internal import Wording
internal import Workflows

struct TypePayee: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "payee",
    abstract: "Enters or confirms the standing payee of a person or institution (发放账户维护).",
    discussion: """
      A handler who is an archivist types it from the originals. A reviewer confirms it by typing \
      the same; 'account confirm' does not. A former payee counts until then. 'claim payee' and \
      'month payees' then need no name, account or table.
      """)

  @OptionGroup var owner: PayeeOwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The claims that it is for: medical (医疗) or maternity (生育).")
  var use: String
  @Option(help: "The account holder's name (收款人).")
  var name: String
  @Option(help: "The account's digits (收款账号).")
  var account: String
  @Option(help: "The payee's bank (开户行), if the bank's file needs it.")
  var bank: String?
  @Option(help: "That bank's city (开户地).")
  var city: String?
  @Flag(help: "Replace another member's different typing that waits.")
  var replace: Bool = false
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    guard let owner = owner.value else {
      throw Failure.usage("name the person with --person, or the institution with --unit")
    }
    let payee = try StandingPayee(
      for: PayeeUse(typed: use, as: "--use"), name: name, account: account, bank: bank, city: city)
    try await connection.act(as: Accounts.recorder) { session in
      let (plan, isConfirmed) = try await session.typePayee(
        payee, of: owner, Decision(by: staff.person), replaces: replace)
      let done: Words =
        isConfirmed
        ? "the standing payee is confirmed" : "the standing payee waits for a second member"
      if let plan { return try await options.run(plan, in: session, done: done) }
      guard options.json else { return Terminal.print(done) }
      try Terminal.json(["done": true, "already": true])
    }
  }
}

/// Whose standing payee it is. A phone number or an insured person's code does not count.
struct PayeeOwnerOptions: ParsableArguments {
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The code of the institution or unit.")
  var unit: String?

  func validate() throws {
    guard person == nil || unit == nil else {
      throw ValidationError("Name either the person with --person or the unit with --unit.")
    }
  }

  var value: AccountOwner? { person.map(AccountOwner.person) ?? unit.map(AccountOwner.unit) }
}
