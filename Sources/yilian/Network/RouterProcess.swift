internal import Foundation
internal import LedgerClient
internal import NetworkLayout

/// A router of a folder of several chains as a process of this machine.
struct RouterProcess {
  let name: String
  private let home: URL
  private let process: HomeProcess

  init(_ name: String, in folder: ChainsFolder) {
    self.init(name, home: folder.home(ofRouter: name))
  }

  /// The routers of a folder that was made from `bureau.json`.
  static func ofBureau(in folder: NetworkFolder) throws -> [RouterProcess] {
    guard folder.hasBureau, FileManager.default.fileExists(atPath: folder.genesis.path) else {
      return []
    }
    return try ChainHomes(folder).routers.map { RouterProcess($1.name, home: $0) }
  }

  private init(_ name: String, home: URL) {
    self.name = name
    self.home = home
    process = HomeProcess(home: home, program: .router)
  }

  /// What the router is told at start.
  func configuration() throws -> RouterConfiguration { try RouterConfiguration(home: home) }

  /// Starts the router unless it runs.
  func launchUnlessRunning() throws { try process.launchUnlessRunning(name) }

  /// Stops the router.
  /// - Returns: Whether it ran.
  func stop() async throws -> Bool { try await process.stop(name) }

  /// Returns when the router says that it works.
  /// - Returns: Where it tells how it does.
  func waitUntilUp() async throws -> String {
    let url = try configuration().statusURL
    let connection = try NodeConnection(healthAt: url, timeout: .seconds(2))
    var isUp = false
    await process.wait {
      isUp = await connection.isHealthy()
      return isUp
    }
    await connection.close()
    guard isUp else { throw process.notStarted(name) }
    return url
  }
}
