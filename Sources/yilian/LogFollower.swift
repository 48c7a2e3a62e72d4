internal import Cryptography
internal import Dispatch
internal import Foundation
internal import Glibc
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// Follows a chain's log from where it ended last time, for as long as the program runs.
struct LogFollower: Sendable {
  private let cursor: LogCursor?

  /// - Parameter service: A name for its position, of each member and chain one.
  init(
    _ service: String, _ member: String, _ connection: ConnectionOptions, of ledger: RemoteLedger
  ) {
    let name = "\(service)-\(member)-\(ledger.genesis.chainID.hex.prefix(16))"
    cursor = connection.outbox.map { LogCursor(file: $0.folder.appending(path: name)) }
  }

  /// - Parameter round: Does what is to be done from a position of the log on, and says where to go
  ///   on.
  /// - Throws: What does not end by itself: the member lacks a right, or is suspended.
  func run(_ round: @escaping @Sendable (_ position: UInt64) async throws -> UInt64) async throws {
    var position = cursor?.read() ?? 0
    Terminal.print("started at position \(position) of the log")
    try await keepRunning {
      position = try await round(position)
      try cursor?.write(position)
    } failed: { error, pause in
      if case LedgerClientFault.refused(let code, _, _, _) = error, code.hasPrefix("registry.") {
        throw error
      }
      Terminal.error("\(Failure(error).reason): trying again in \(pause) s")
    }
    Terminal.print("stopped at position \(position) of the log")
  }
}

/// Runs a service until it ends, or the process is told to end; told again, it ends at once.
func untilSignalled(_ service: @escaping @Sendable () async throws -> Void) async throws {
  let task = Task(operation: service)
  let sources = [SIGINT, SIGTERM].map { number in
    signal(number, SIG_IGN)
    let source = DispatchSource.makeSignalSource(signal: number, queue: .global())
    source.setEventHandler {
      signal(number, SIG_DFL)
      task.cancel()
    }
    source.resume()
    return source
  }
  defer { for source in sources { source.cancel() } }
  try await task.value
}
