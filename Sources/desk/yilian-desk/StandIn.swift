internal import ArgumentParser
internal import Clocks
internal import Console
internal import Desk
internal import Foundation
internal import Logging
internal import NetworkLayout
internal import ServiceLifecycle
internal import UnixSignals

/// Runs a provider of identity checks for trials.
struct StandIn: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "stand-in",
    abstract: "Runs a provider of identity checks for trials. It checks nobody.",
    discussion: """
      It listens on loopback, and its outcomes count only on a chain whose genesis document says \
      that it is a trial. Every check succeeds, unless the name is 'fail', or the code of an SMS \
      is not 123456. The first start makes the home; register its key with 'yilian governance \
      propose --register-provider stand-in HOME/provider.key'.
      """)

  @Option(help: "The provider's home: the folder with its provider.json, or a new one.")
  var home: String
  @Option(help: "The port at which a new home listens. (default: 7690)")
  var port: UInt16?
  @OptionGroup var log: LogOptions

  func run() async throws {
    let home = StandInHome(URL(filePath: home, directoryHint: .isDirectory).absoluteURL)
    guard port != 0 else { throw ValidationError("--port is 0: use 1 to 65535.") }
    if !home.isPresent { try home.create(name: StandInHome.usualName, port: Int(port ?? 7_690)) }
    if let port, try home.port() != port {
      throw ValidationError("--port is only for a new home: change the port in provider.json.")
    }
    let logger = log.start("yilian-desk", nowMs: ProgramClock.system.nowMs)
    let rotation = await LogRotation(logger)
    do {
      guard flock(open(home.url.path, O_RDONLY | O_CLOEXEC), LOCK_EX | LOCK_NB) == 0 else {
        throw LayoutFault.unwritable(path: home.url.path, reason: "another mock runs there")
      }
      let provider = try StandInProvider(home: home, logger: logger, clock: .system)
      let pidFile = home.url.appending(path: "provider.pid")
      try Data("\(getpid())\n".utf8).write(to: pidFile)
      defer { try? FileManager.default.removeItem(at: pidFile) }
      try await ServiceGroup(
        services: [provider, rotation], gracefulShutdownSignals: [.sigterm, .sigint], logger: logger
      ).run()
    } catch {
      logger.critical("stand-in cannot run", metadata: ["reason": "\(error)"])
      throw error
    }
  }
}
