internal import ArgumentParser
internal import Console
internal import Foundation
internal import Logging
internal import NetworkLayout
internal import RouterAssembly
internal import ServiceLifecycle
internal import UnixSignals

/// The router program: runs one router in the foreground, until SIGTERM or SIGINT.
@main
struct YilianRouter: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "yilian-router",
    abstract: "Relays packets between chains, on behalf of one of them.",
    version: ProgramVersion.text, subcommands: [Run.self, ConnectorCommand.self, CheckSystem.self])

  static func main() async { await runProgram() }
}

struct Run: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Runs the router of a home folder in the foreground.")

  @Option(help: "The router's home: the folder with its router.json.")
  var home: String

  @OptionGroup var log: LogOptions

  func run() async throws {
    let logger = log.start("yilian-router", nowMs: Router.nowMs)
    var rotation = await LogRotation(logger)
    let folder = URL(filePath: home, directoryHint: .isDirectory)
    do {
      try HomeOwner(ofForeign: folder)?.refuseRoot()
      try HomeName(home: folder).claim()
      let router = try ReloadingRouter(home: folder, logger: logger)
      rotation.reload = { await router.reload() }
      let pidFile = folder.appending(path: "router.pid")
      try Data("\(ProcessInfo.processInfo.processIdentifier)\n".utf8).write(to: pidFile)
      defer { try? FileManager.default.removeItem(at: pidFile) }
      let group = ServiceGroup(
        configuration: ServiceGroupConfiguration(
          services: [.init(service: router), .init(service: rotation)],
          gracefulShutdownSignals: [.sigterm, .sigint],
          logger: logger))
      try await group.run()
    } catch {
      logger.critical("router cannot run", metadata: ["reason": "\(error)"])
      throw error
    }
  }
}
