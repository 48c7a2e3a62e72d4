internal import Cryptography
internal import Dispatch
internal import Foundation
internal import Glibc
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording

/// Follows a chain's log from where it ended last time, for as long as the program runs.
struct LogFollower: Sendable {
  private static let pauses = 1...60

  private let cursor: URL?

  /// - Parameter service: A name for its position, of each member and chain one.
  init(
    _ service: String, _ member: String, _ connection: ConnectionOptions, of ledger: RemoteLedger
  ) {
    cursor = connection.outbox?.folder.appending(
      path: "\(service)-\(member)-\(ledger.genesis.chainID.hex.prefix(16))")
  }

  /// - Parameter round: Does what is to be done from a position of the log on, and says where to go
  ///   on.
  /// - Throws: What does not end by itself: the member lacks a right, or is suspended.
  func run(_ round: @escaping @Sendable (_ position: UInt64) async throws -> UInt64) async throws {
    var position =
      cursor.flatMap { try? Files.read($0) }
      .flatMap { UInt64(String(decoding: $0, as: UTF8.self)) } ?? 0
    Terminal.print("started at position \(position) of the log")
    var pause = Self.pauses.lowerBound
    while !Task.isCancelled {
      do {
        let start = position
        position = try await round(start)
        if let cursor { try Files.write(Array("\(position)".utf8), to: cursor) }
        pause = Self.pauses.lowerBound
      } catch {
        if case LedgerClientFault.refused(let code, _, _, _) = error, code.hasPrefix("registry.") {
          throw error
        }
        guard !Task.isCancelled else { break }
        Terminal.error("\(Failure(error).message): trying again in \(pause) s")
        try? await Task.sleep(for: .seconds(pause))
        pause = min(2 * pause, Self.pauses.upperBound)
      }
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
