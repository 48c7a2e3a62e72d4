internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording
internal import Workflows

struct AuthorisationCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "authorisation",
    abstract: "Asks for, registers and uses consents to read records (统一授权).",
    subcommands: [
      IssueCode.self, RequestAuthorisation.self, ApproveAuthorisation.self,
      AcceptAuthorisation.self, GrantAuthorisation.self, RefuseAuthorisation.self,
      RevokeAuthorisation.self, ReadUnderAuthorisation.self, ServeAuthorisations.self,
      ShowAuthorisation.self, ShowAuthorisationTrail.self, ListAuthorisations.self,
      ListReadings.self, ShareAuthorisation.self,
    ])
}

struct ApproveAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "approve", abstract: "Approves a request at one level of its custodian (审批).")

  @OptionGroup var decision: ConsentDecision

  func run() async throws {
    try await decision.run(AuthorisationMethods.approve, done: "approved \(decision.number)")
  }
}

struct RefuseAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "refuse", abstract: "Registers that a person does not consent (拒绝).")

  @OptionGroup var decision: ConsentDecision

  func run() async throws {
    try await decision.run(AuthorisationMethods.refuse, done: "refused \(decision.number)")
  }
}

struct RevokeAuthorisation: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "revoke",
    abstract: "Takes a consent back: nothing more is read from then on (撤销).")

  @OptionGroup var decision: ConsentDecision

  func run() async throws {
    try await decision.run(AuthorisationMethods.revoke, done: "revoked \(decision.number)")
  }
}

struct ConsentDecision: ParsableArguments {
  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var staff: StaffOption
  @Option(help: "The reason, for the record's history. It is kept for ever: name no person.")
  var reason = ""
  @OptionGroup var options: CallOptions

  func run(_ method: MethodHandle<AuthorisationDecision>, done: Words) async throws {
    try await options.run(connection, as: Accounts.recorder, done: done) {
      try await $0.naming(staff.person, in: $0.decideConsent(number, method, reason: reason))
    }
  }
}

/// Shows what an authorisation allows, and how often it was used.
struct ShowAuthorisation: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Shows an authorisation, proven: its reader, scope and expiry.")

  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let (state, header) = try await ledger.authorisation(number)
    let outline = try Outline(state, json ? .json : .people)
    if json { return try Terminal.json(outline) }
    for line in OutlineText.lines(outline, indent: 0) { Terminal.print("\(line)") }
    if let origin = state.checkOrigin { Terminal.print("checked", origin) }
    Terminal.print("proven", ProvenState(header).words)
  }
}

struct ShowAuthorisationTrail: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "trail", abstract: "Shows the history of a record, proven; can save the proof.")

  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var trail: TrailOptions

  func run() async throws {
    let asset = AuthorisationContract.asset(number)
    try await withLedger(connection) { try await trail.show(asset, called: "\(asset)", on: $0) }
  }
}

/// To whom a person consented.
struct ListAuthorisations: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "list",
    abstract: "Lists a person's consents of the last 30 years, proven to be complete.")

  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let now = today().number / 10_000
    // Lists go by the year in which a consent ends.
    let consents = try await session.ledger.records(
      of: [AuthorisationContract.name], in: (now - 29)...(now + 2),
      concerning: session.tags(of: owner.value)
    ).map { ($0.asset.key, try AuthorisationState(strict: $0.value, limit: Limits.valueBytes)) }
    guard !json else {
      return try Terminal.json(
        Dictionary(uniqueKeysWithValues: consents.map { ($0, try Outline($1, .json)) }))
    }
    var rows: [[Words]] = [
      ["AUTHORISATION", "STATUS", "ORGANISATION", "PURPOSE", "USES", "UNTIL", "CHECKED"]
    ]
    for (number, state) in consents {
      rows.append([
        "\(number)",
        "\(Schema.inWords("\(state.status)", of: AuthorisationState.protoMessageName))",
        "\(state.facts.grantee)", "\(state.facts.purpose)",
        "\(state.used)", "\(isoTime(state.facts.expiresMs))", state.checkOrigin ?? "-",
      ])
    }
    Terminal.print(table: rows)
  }
}

/// Tells the chain that keeps the records of a consent, or of its end.
struct ShareAuthorisation: RegistrarCommand {
  static let configuration = CommandConfiguration(
    commandName: "share", abstract: "Reports a consent or its end to a registrar of another chain.",
    discussion: "Its recipient reads it with 'yilian packet open', and grants the same there.")

  @Argument(help: "The authorisation's number.")
  var number: String
  @OptionGroup var owner: OwnerOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let plan = try await session.shareConsent(number, of: owner.value, over: crossing.needed())
    try await perform(plan, in: session, done: "forwarded \(number)", json: json)
  }
}
