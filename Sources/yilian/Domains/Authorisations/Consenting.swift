internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

/// What an authorisation allows.
struct ScopeOptions: ParsableArguments {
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
  @Option(help: "Where the person consents (渠道): counter, widget, qrCode, app or terminal.")
  var outlet: String?

  func facts(for grantee: String) throws -> AuthorisationFacts {
    try AuthorisationFacts.with {
      ($0.grantee, $0.kinds, $0.records, $0.purpose) = (grantee, kinds, record, purpose)
      ($0.fromDate, $0.untilDate, $0.uses) = (from, to, uses)
      $0.expiresMs = timeMs(inSeconds: min(days, 366) * 86_400)
      $0.outlet = try choice(
        outlet ?? "counter", "--outlet", of: AuthorisationFacts.Outlet.allCases)
    }
  }
}

/// The registrar gives a person a code to show.
struct IssueCode: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "code", abstract: "Prints a one-time code that a person shows to a unit (授权码).",
    discussion: """
      The unit asks with it within five minutes: 'yilian authorisation request --code CODE'. Only \
      this person can then consent, and the code alone opens nothing.
      """)

  @OptionGroup var owner: AccountOwner
  @OptionGroup var connection: ConnectionOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let account = try await owner.name(for: identity, on: ledger)
      Terminal.print("\(try await ledger.issueCode(for: account, by: identity))")
    }
  }
}

/// An organisation asks to read the records of a person, or of a custodian.
struct RequestAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "request", abstract: "Asks a person for the right to read records (申请).",
    discussion: """
      Prints a number, which the person gives the registrar of their account: by it they see who \
      asks for what. Nothing can be read before they consent.
      """)

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var scope: ScopeOptions
  @Option(help: "The one-time code that the person showed.")
  var code: String?
  @Option(help: "Ask this organisation for its members' records, instead of a person (保管单位).")
  var custodian = ""
  @Option(help: "Approvals at the custodian before its consent, 0 to 4 (审批级数).")
  var levels: UInt32 = 0
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity()
      var request = AuthorisationRequest.with { $0.name = randomBytes(16).hex }
      request.facts = try await scope.facts(for: ledger.member(identity.member).organisation)
      (request.facts.custodian, request.facts.levels) = (custodian, levels)
      if let code {
        guard let digest = ledger.digest(ofCode: code) else {
          throw Failure.usage("--code is not of this chain: its codes begin \(ledger.codePrefix)")
        }
        request.facts.code = digest.bytes.data
        if scope.outlet == nil { request.facts.outlet = .qrCode }
      }
      try await begin(
        request.name, ledger.prepare(AuthorisationContract.name, "request", request), by: identity,
        on: ledger, done: "asked: authorisation \(request.name)", json: json)
    }
  }
}

/// The registrar of a person's account registers the consent, or a custodian gives its own.
struct AcceptAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept", abstract: "Registers a person's consent (同意).",
    discussion: """
      Check who the person is first, for this authorisation: 'yilian account check --for NUMBER'. \
      The consent names the person's records of the kinds and days that were asked for.
      A reviewer of a custodian names no person.
      """)

  @Argument(help: "The authorisation's number.")
  var number: String
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The unit's code.")
  var unit: String?
  @OptionGroup var naming: NamingOption
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      let facts = try await ledger.authorisation(number).state.facts
      var call = AuthorisationAccept.with { $0.name = number }
      if facts.custodian.isEmpty {
        var owner = AccountOwner()
        (owner.person, owner.unit) = (person, unit)
        guard (person == nil) != (unit == nil) else {
          throw Failure.usage("Name either the person with --person or the unit with --unit.")
        }
        call.account = try await owner.name(for: identity, on: ledger)
        call.records = try await naming.records(of: owner, for: facts, identity, on: ledger)
      }
      try await options.run(
        ledger.prepare(AuthorisationContract.name, "accept", call), by: identity, on: ledger,
        done: "granted \(number)")
      if !options.json { for record in call.records { Terminal.print("\(record)") } }
    }
  }
}

/// A person consents to a reader who did not ask on the ledger.
struct GrantAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grant",
    abstract: "Registers a verified identity check and a consent without a request (授权).")

  @OptionGroup var owner: AccountOwner
  @Option(help: "The organisation that may read (授权单位).")
  var grantee: String
  @OptionGroup var scope: ScopeOptions
  @OptionGroup var naming: NamingOption
  @Option(help: "By what: face, carrier, sms, idCard or insuranceCode.")
  var means: String
  @Option(help: "Who checked.")
  var provider: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    let means = try choice(means, "--means", of: AccountIdentityCheck.Means.allCases)
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Accounts.recorder)
      var grant = AuthorisationGrant.with { $0.name = randomBytes(16).hex }
      grant.account = try await owner.name(for: identity, on: ledger)
      let facts = try scope.facts(for: grantee)
      grant.facts = facts
      grant.facts.records += try await naming.records(of: owner, for: facts, identity, on: ledger)
      let check = AccountCheckIdentity.with {
        ($0.record, $0.check.purpose) = (grant.account, grant.name)
        ($0.check.means, $0.check.outcome, $0.check.provider) = (means, .verified, provider)
      }
      _ = try await submit(
        ledger.prepare(Accounts.name, "checkIdentity", check), by: identity, on: ledger)
      try await begin(
        grant.name, ledger.prepare(AuthorisationContract.name, "grant", grant), by: identity,
        on: ledger, done: "granted \(grant.name)", json: json)
    }
  }
}

/// Whether a consent names the records that it covers, so that the reader learns which there are.
struct NamingOption: ParsableArguments {
  @Flag(help: "Name no records: the consent covers later ones too, whose names the reader knows.")
  var unnamed = false

  /// What the person has of the kinds and days, from proven lists; none if the facts name some.
  fileprivate func records(
    of owner: AccountOwner, for facts: AuthorisationFacts, _ identity: Identity,
    on ledger: RemoteLedger
  ) async throws -> [String] {
    guard !unnamed, facts.records.isEmpty else { return [] }
    let records = try await ledger.records(
      coveredBy: facts, concerning: owner.tags(for: identity, on: ledger),
      untilYear: today().number / 10_000)
    guard 1...AuthorisationContract.Limit.records ~= records.count else {
      throw Failure.refused(
        "the person has \(records.count) such records, and a consent names 1 to 64: ask for other "
          + "days, or use --unnamed")
    }
    return records
  }
}

/// Submits the call that begins an authorisation. Programs get its number as well.
private func begin(
  _ number: String, _ call: PreparedCall, by identity: Identity, on ledger: RemoteLedger,
  done: Words, json: Bool
) async throws {
  guard json else {
    return try await perform(call, by: identity, on: ledger, done: done, json: false)
  }
  struct Begun: Encodable {
    var authorisation: String
    var receipt: ReceiptOutcome
  }
  let receipt = try await submit(call, by: identity, on: ledger)
  try Terminal.json(Begun(authorisation: number, receipt: ReceiptOutcome(receipt)))
}
