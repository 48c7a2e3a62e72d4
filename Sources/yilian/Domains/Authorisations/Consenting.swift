internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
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
  var until: UInt32 = 0
  @Option(help: "The purpose of the access (用途).")
  var purpose: String
  @Option(help: "Days for which the right is asked, at most 366.")
  var days: UInt64 = 30
  @Option(help: "The limit on the number of accesses. (default: unlimited)")
  var uses: UInt32 = 0
  @Option(help: "The channel of consent (渠道): counter, widget, qrCode, app or terminal.")
  var outlet: String?

  func facts(custodian: String = "", levels: UInt32 = 0) throws -> AuthorisationFacts {
    .init(
      kinds: kinds, records: record.map { AssetID(writtenAs: $0)?.description ?? $0 }, from: from,
      until: until, purpose: purpose,
      expiresMs: ProgramClock.system.timeMs(inSeconds: min(days, 366) * 86_400), uses: uses,
      outlet: try choice(outlet ?? "counter", "--outlet", of: AuthorisationFacts.Outlet.allCases),
      custodian: custodian, levels: levels)
  }
}

/// The registrar gives a person a code to show.
struct IssueCode: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "code", abstract: "Prints a one-time code that a person shows to a unit (授权码).",
    discussion: """
      The unit asks with it within five minutes: 'yilian authorisation request --code CODE'. Only \
      this person can then consent, and the code alone opens nothing.
      """)

  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions

  func run(in session: Session) async throws {
    Terminal.print("\(try await session.issueCode(for: owner.value))")
  }
}

/// An organisation asks to read the records of a person, or of a custodian.
struct RequestAuthorisation: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "request", abstract: "Asks a person for the right to read records (申请).",
    discussion: """
      Prints a number, which the person gives the registrar of their account: it shows them the \
      requester and the scope. Nothing can be read before they consent.
      """)

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var staff: StaffOption
  @OptionGroup var scope: ScopeOptions
  @Option(help: "The one-time code that the person showed.")
  var code: String?
  @Option(help: "Ask this organisation for its members' records, instead of a person (保管单位).")
  var custodian = ""
  @Option(
    help: """
      Approvals at the organisation of --custodian before it consents, up to 4; 0 for its \
      minimum (审批级数).
      """)
  var levels: UInt32 = 0
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let (number, ledger) = (randomBytes(16).hex, session.ledger)
    let digest = code.flatMap(ledger.digest(ofCode:))
    guard code == nil || digest != nil else {
      throw Failure.usage("--code is not of this chain: its codes begin \(ledger.codePrefix)")
    }
    let plan = try await session.requestConsent(
      number, scope.facts(custodian: custodian, levels: levels), code: digest,
      namesOutlet: scope.outlet != nil, namesLevels: levels > 0)
    let named = try await session.naming(staff.person, in: plan)
    try await begin(number, named, in: session, done: "asked: authorisation \(number)", json: json)
  }
}

/// The registrar of a person's account registers the consent, or a custodian gives its own.
struct AcceptAuthorisation: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "accept", abstract: "Registers a person's consent (同意).",
    discussion: """
      Check the person's identity first, for this authorisation: 'yilian account check --for \
      NUMBER'. The consent names the person's records of the kinds and days that were asked for.
      A reviewer of a custodian names no person.
      """)

  @Argument(help: "The authorisation's number.")
  var number: String
  @Option(help: "The person's identity number.")
  var person: String?
  @Option(help: "The code of the employer or other organisation (单位编号).")
  var unit: String?
  @Option(help: "Only this record, as KIND/NAME. Repeat it for others.")
  var record: [String] = []
  @OptionGroup var naming: NamingOption
  @OptionGroup var staff: StaffOption
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let facts = try await session.ledger.authorisation(number).state.facts
    let record = try await session.ledger.names(writtenAs: record)
    let (plan, records) = try await naming.explained {
      try await session.acceptConsent(
        number, facts, naming: record.isEmpty ? $0 : .records(record), checksIdentityFirst: false
      ) {
        guard (person == nil) != (unit == nil) else {
          throw Failure.usage("Name either the person with --person or the unit with --unit.")
        }
        return person.map(AccountOwner.person) ?? .unit(unit ?? "")
      }
    }
    try await options.run(
      session.naming(staff.person, in: plan), in: session, done: "granted \(number)")
    if !options.json { for record in records { Terminal.print("\(record)") } }
  }
}

/// A person consents to a reader who did not ask on the ledger.
struct GrantAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "grant",
    abstract: "Registers a verified identity check and a consent without a request (授权).",
    discussion: """
      With --name a provider checks the person, as in 'yilian account check'. With --provider the \
      check is your own word, at the counter, which serves only for a unit's consent.
      """)

  @OptionGroup var owner: OwnerOptions
  @Option(help: "The organisation that may read (授权单位).")
  var grantee: String
  @OptionGroup var scope: ScopeOptions
  @OptionGroup var naming: NamingOption
  @Option(help: """
    The method: face, carrier (the phone company's register), sms, idCard or insuranceCode.
    """)
  var means: String
  @Option(help: "At the counter, the organisation that checked.")
  var provider: String?
  @OptionGroup var service: ProviderOptions
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func validate() throws {
    guard (provider == nil) == service.isGiven else {
      throw ValidationError(
        "Give either --name for a provider's check, or --provider for a check at the counter.")
    }
  }

  func run() async throws {
    guard let provider else { return try await askProvider() }
    let means = try choice(means, "--means", of: AccountIdentityCheck.Means.allCases)
    try await connection.act(as: Accounts.recorder) { session in
      let number = randomBytes(16).hex
      let plan = try await naming.explained {
        try await session.grantConsent(
          number, scope.facts(), of: owner.value, to: grantee, naming: $0, checkedBy: means,
          provider: provider)
      }
      try await begin(number, plan, in: session, done: "granted \(number)", json: json)
    }
  }

  private func askProvider() async throws {
    let evidence = try service.evidence(by: means, of: owner)
    try await connection.act(as: Accounts.recorder) { session in
      if means == "sms", let phone = evidence.phone, evidence.challenge ?? evidence.code == nil {
        let consent = ShownConsent(grantee: grantee, purpose: try scope.facts().purpose)
        let sent = try await service.use(connection, session) {
          try await $0.sendCode(
            to: phone, number: evidence.number, name: evidence.name, for: consent)
        }
        throw Failure.usage(
          "sent a code: repeat this with --challenge \(sent.challenge) --sms-code CODE")
      }
      let number = randomBytes(16).hex
      let (plan, outcome) = try await service.use(connection, session) { provider in
        try await naming.explained {
          try await session.grantConsent(
            number, scope.facts(), to: grantee, naming: $0, on: evidence, at: provider)
        }
      }
      Terminal.error("recorded the check: verified \(outcome.signed.origin), proven")
      try await begin(number, plan, in: session, done: "granted \(number)", json: json)
    }
  }
}

/// Whether a consent names the records that it covers, so that the reader learns which there are.
struct NamingOption: ParsableArguments {
  @Flag(help: "Name no records: the consent covers later ones too, whose names the reader knows.")
  var unnamed = false

  /// Runs a workflow with this naming, and words its objection to the number of records.
  fileprivate func explained<Value>(_ work: (ConsentNaming) async throws -> Value) async throws
    -> Value
  {
    do { return try await work(unnamed ? .records([]) : .covered) } catch let unfit
      as UnfitRecordCount
    {
      throw Failure.refused(
        "the person has \(unfit.count) such records, and a consent names 1 to 64: ask for other "
          + "days, or use --unnamed")
    }
  }
}

/// Submits the call that begins an authorisation. Programs get its number as well.
private func begin(
  _ number: String, _ plan: Plan, in session: Session, done: Words, json: Bool
) async throws {
  guard json else {
    return try await perform(plan, in: session, done: done, json: false)
  }
  struct Begun: Encodable {
    var authorisation: String
    var receipt: ReceiptOutcome
  }
  let receipt = try await session.submit(plan)
  try Terminal.json(Begun(authorisation: number, receipt: ReceiptOutcome(receipt)))
}
