internal import ArgumentParser
internal import Clocks
internal import Connector
internal import Console
internal import Foundation
internal import GatewayKit
internal import Logging
internal import RESTGateway
internal import ServiceLifecycle
internal import UnixSignals

struct ConnectorCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "connector",
    abstract: "Joins a system without a chain, which exchanges only plain JSON or files.",
    subcommands: [CreateConnector.self, RunConnector.self])
}

struct CreateConnector: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "create", abstract: "Makes a connector's folder, with fresh keys.")

  @Argument(help: "The system's name, as the channel's terms have it.")
  var name: String

  @Option(help: "The folder to make.")
  var home: String

  @Option(help: "The chain's genesis document.")
  var genesis: String

  @Option(help: "The gateway member's public keys, from 'yilian key export'.")
  var router: String

  @Option(help: "The address at which the router calls.")
  var host: String = "127.0.0.1"

  @Option(help: "The router's port. The system calls the next one, on this machine.")
  var port: Int = 8_090

  func validate() throws {
    guard 1...65_534 ~= port else { throw ValidationError("--port is \(port): use 1 to 65534.") }
    guard (try? DocumentID(origin: name, key: "1")) != nil else {
      throw ValidationError(
        "NAME is '\(name)': use 1 to 64 ASCII characters without blanks and '/'.")
    }
  }

  func run() throws {
    let folder = ConnectorHome(URL(filePath: home, directoryHint: .isDirectory))
    try folder.create(
      name: name, genesis: URL(filePath: genesis), router: URL(filePath: router), host: host,
      port: port)
    print("created \(home): give \(folder.publicKeys.relativePath) to the router's administrator")
    fflush(nil)
  }
}

struct RunConnector: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "run", abstract: "Runs a connector in the foreground.")

  @Option(help: "The connector's folder.")
  var home: String

  @OptionGroup var log: LogOptions

  func run() async throws {
    let logger = log.start("yilian-connector", nowMs: ProgramClock.system.nowMs)
    let folder = URL(filePath: home, directoryHint: .isDirectory)
    try HomeOwner(ofForeign: folder)?.refuseRoot()
    let connector = try ConnectorService(home: ConnectorHome(folder), logger: logger)
    let rotation = await LogRotation(logger)
    try await ServiceGroup(
      services: [connector, rotation], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger
    ).run()
  }
}

struct CheckSystem: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "check",
    abstract: "Checks that the server at an address keeps the promises of a gateway.",
    discussion: "It delivers up to three notices for real, so use a test system.")

  @Argument(help: "The server's address: http://host:port or https://host:port.")
  var url: String

  @Option(help: "The key file whose public keys the server knows as the router's.")
  var key: String

  @Option(help: "File with the passphrase that opens it.")
  var passphraseFile: String

  @Option(help: "The server's public keys.")
  var systemKey: String

  @Option(help: "A PEM file of the authorities to trust instead of the machine's.")
  var trustRoots: String?

  @Option(help: "The recipient of the notices.")
  var to: String = "probe"

  func run() async throws {
    let keys = try ConnectorHome.keys(
      URL(filePath: key), passphrase: URL(filePath: passphraseFile), peer: URL(filePath: systemKey))
    let system = try RESTGateway(url: url, keys: keys, trustRoots: trustRoots)
    let findings: [GatewayProbe.Finding]
    do {
      findings = try await GatewayProbe(system, recipient: to, nowMs: ProgramClock.system.nowMs())
        .run()
    } catch {
      await system.close()
      throw error
    }
    await system.close()
    for finding in findings {
      let mark = finding.broken != nil ? "BROKEN " : finding.untried != nil ? "untried" : "kept   "
      print(mark, finding.promise + ((finding.broken ?? finding.untried).map { ": \($0)" } ?? ""))
    }
    // The program ends without exit handlers.
    fflush(nil)
    if findings.contains(where: { $0.broken != nil }) { throw ExitCode.failure }
  }
}
