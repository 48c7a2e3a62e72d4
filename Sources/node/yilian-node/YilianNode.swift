internal import ArgumentParser
internal import Console
internal import Foundation
internal import Logging
internal import NetworkLayout
internal import NodeAssembly
internal import ServiceLifecycle
internal import UnixSignals

/// The node program: runs one node in the foreground, until SIGTERM or SIGINT.
@main
struct YilianNode: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "yilian-node", abstract: "Runs one node of a ledger.",
    version: ProgramVersion.text, subcommands: [Run.self, Check.self])

  static func main() async { await runProgram() }
}

struct Run: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Runs the node of a home folder in the foreground.")

  @Option(help: "The node's home: the folder with its node.json.")
  var home: String

  @OptionGroup var log: LogOptions

  func run() async throws {
    let logger = log.start("yilian-node", nowMs: Node.nowMs)
    var rotation = await LogRotation(logger)
    let folder = URL(filePath: home, directoryHint: .isDirectory)
    do {
      try HomeOwner(ofForeign: folder)?.refuseRoot()
      // A node that refuses its data writes nothing, so only the refusal comes first.
      let name = HomeName(home: folder)
      if name.isReplaced { try name.claim() }
      let node = try Node(home: folder, logger: logger) { [log] in log.setLevel($0) }
      try name.claim()
      rotation.reload = { await node.reload() }
      let pidFile = folder.appending(path: "node.pid")
      try Data("\(ProcessInfo.processInfo.processIdentifier)\n".utf8).write(to: pidFile)
      defer { try? FileManager.default.removeItem(at: pidFile) }
      let group = ServiceGroup(
        configuration: ServiceGroupConfiguration(
          services: [.init(service: node), .init(service: rotation)],
          gracefulShutdownSignals: [.sigterm, .sigint],
          logger: logger))
      try await group.run()
    } catch {
      logger.critical("node cannot run", metadata: ["reason": "\(error)"])
      throw error
    }
  }
}

struct Check: ParsableCommand {
  static let configuration = CommandConfiguration(
    abstract: "Checks a node's configuration, key and certificate, also while it runs.")

  @Option(help: "The node's home: the folder with its node.json.")
  var home: String

  func run() throws {
    let folder = URL(filePath: home, directoryHint: .isDirectory)
    try HomeOwner(ofForeign: folder)?.become()
    for note in try Node.check(home: folder) {
      FileHandle.standardError.write(Data("yilian-node: \(note)\n".utf8))
    }
  }
}
