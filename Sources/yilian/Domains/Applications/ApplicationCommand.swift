internal import ArgumentParser
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Applications for reimbursement, on the chain where people make them.
struct ApplicationCommand: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "application",
    abstract: "Sends applications for reimbursement (异地报销申请), and shows their progress.",
    discussion: """
      An application is JSON: {"number": "YD-1", "applicant": {"name": …, "identityNumber": …}, \
      "region": "110100", "insurance": "310", "invoices": ["CODE:NUMBER"], "settlements": \
      ["REGION:NUMBER"], "payee": {"name": …, "account": …}, "check": …}. In the place of \
      "check", "verify": {"means": "sms", "phone": …, "challenge": …, "code": …} has the desk's \
      provider check the applicant. 'yilian account check --means sms' sends the code.
      """,
    subcommands: [SendApplication.self, ShowApplication.self, DigestApplication.self])
}

/// Sends an application to its province.
struct SendApplication: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "send",
    abstract: "Sends an application to its province. Sending it again is harmless.")

  @Argument(help: "The application, as JSON.")
  var file: String
  @OptionGroup var connection: ConnectionOptions
  @Option(
    help: """
      The channel to the province. (default: the one that the member's API server in --dir uses)
      """)
  var channel: String?
  @Option(help: "The recipient, a member of the other chain (with --channel).")
  var to: String?
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { Claims.recorder }

  func validate() throws {
    guard (channel == nil) == (to == nil) else {
      throw ValidationError("--channel and --to must be given together.")
    }
  }

  func run(in session: Session) async throws {
    let order = try ApplicationOrder(
      json: Files.read(URL(filePath: file), atMost: Files.dataBytesMax))
    let home = connection.dir.map { NetworkFolder($0).home(of: "desk-\(session.identity.member)") }
    let desk = try home.flatMap { home in
      FileManager.default.fileExists(atPath: home.path) ? try DeskConfiguration(home: home) : nil
    }
    var ways = desk?.rules.neighbours ?? []
    if let channel, let to { ways = [Crossing(over: channel, to: to)] }
    guard !ways.isEmpty else {
      throw Failure.usage("name the channel with --channel, and the recipient there with --to")
    }
    let outbox = try await ApplicationOutbox(in: session, over: ways)
    var provider: IdentityProvider?
    if let home, let access = desk?.provider { provider = try IdentityProvider(access, home: home) }
    let result: Result<ApplicationProgress, any Error>
    do {
      result = .success(
        try await outbox.send(order) {
          guard let provider else {
            throw Failure.usage("the member's desk in --dir names no provider: give a 'check'")
          }
          return provider
        }.progress)
    } catch {
      result = .failure(error)
    }
    await provider?.close()
    try result.get().show(asJSON: json)
  }
}

/// Shows where an application is.
struct ShowApplication: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "show", abstract: "Shows the progress of an application, up to its payment.")

  @Argument(help: "The number that the member's organisation gave it.")
  var number: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { Claims.recorder }

  func run(in session: Session) async throws {
    guard let progress = try await ApplicationOutbox(in: session, over: []).progress(of: number)
    else { throw Failure.refused("this organisation has sent no application \(number)") }
    try progress.show(asJSON: json)
  }
}

/// Computes the digest to which a check is bound.
struct DigestApplication: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "digest",
    abstract: "Checks an application's format, and prints the digest that its check must name.")

  @Argument(help: "The application, as JSON.")
  var file: String

  func run() throws {
    let order = try ApplicationOrder(
      json: Files.read(URL(filePath: file), atMost: Files.dataBytesMax))
    Terminal.print("\(order.application.digest.hex)")
  }
}

extension ApplicationProgress {
  fileprivate func show(asJSON: Bool) throws {
    guard !asJSON else { return try Terminal.json(self) }
    var rows: [[Words]] = [["application", "\(number)"], ["status", "\(status)"]]
    rows.append(["claim", "\(claim)"])
    if let packet { rows.append(["packet", "\(packet)"]) }
    if let grantedFen { rows.append(["granted", "\(Fen(rawValue: grantedFen)) yuan"]) }
    if let cause {
      rows.append(["cause", "\(cause.code): \(Words(remedy: cause.remedy, of: cause.code))"])
    }
    Terminal.print(table: rows)
  }
}
