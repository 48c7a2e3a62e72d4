internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording

/// The stand-in provider of a manifest, as a process of this machine.
struct StandInProcess {
  /// The stand-in's row in the status of a network.
  struct Status: Encodable {
    var name: String
    var url: String
    var up: Bool

    var words: Words {
      up
        ? "provider \(name) is up at \(url): it is a mock, and checks nobody"
        : "provider \(name) is down at \(url): it is a mock, and checks nobody"
    }
  }

  private let home: StandInHome
  private let process: HomeProcess
  private var name: String { home.url.lastPathComponent }

  init(_ home: StandInHome) {
    self.home = home
    process = HomeProcess(home: home.url, program: .provider)
  }

  func launchUnlessRunning() throws { try process.launchUnlessRunning(name) }

  func waitUntilUp() async throws {
    await process.wait { (try? await self.status().up) ?? false }
    let status = try await self.status()
    guard status.up else { throw process.notStarted(name) }
    Terminal.print(status.words)
  }

  func stop() async throws {
    let wasRunning = try await process.stop(name)
    Terminal.print(wasRunning ? "\(name) stopped" : "\(name) was not running")
  }

  func status() async throws -> Status {
    let url = StandInHome.address(port: try home.port())
    guard process.recorded != nil else { return Status(name: name, url: url, up: false) }
    let connection = try NodeConnection(url: url, timeout: .seconds(2))
    let isUp = await connection.isHealthy()
    await connection.close()
    return Status(name: name, url: url, up: isUp)
  }
}
