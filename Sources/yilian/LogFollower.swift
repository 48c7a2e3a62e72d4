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
  private let ledger: RemoteLedger

  /// - Parameter service: A name for its position, of each member and chain one.
  init(
    _ service: String, _ member: String, _ connection: ConnectionOptions, of ledger: RemoteLedger
  ) {
    let name = "\(service)-\(member)-\(ledger.genesis.lineageID.hex.prefix(16))"
    cursor = connection.outbox.map { LogCursor(file: $0.folder.appending(path: name)) }
    self.ledger = ledger
  }

  /// - Parameter round: Does what is to be done from a position of the log on, and says where to go
  ///   on.
  /// - Throws: What does not end by itself: the member lacks a right, or is suspended.
  func run(_ round: @escaping @Sendable (_ position: UInt64) async throws -> UInt64) async throws {
    var place = cursor?.read() ?? LogPlace()
    var position: UInt64 { place.position }
    var isConfirmed = false
    Terminal.print("started at position \(position) of the log")
    try await keepRunning {
      let next = isConfirmed ? try await round(position) : position
      // A signal must not come between finished work and the position after it.
      let (confirmed, newest, wentBack) = try await Task { [place, ledger] in
        try await place.confirmed(by: ledger)
      }.value
      if wentBack {
        Terminal.error("the ledger has lost records since it was read: starting at position 0")
      }
      // The work for a record that is still there may be lost, so all is done again.
      place = wentBack ? LogPlace() : confirmed.advanced(to: next, under: newest)
      isConfirmed = !wentBack
      // Services side by side share the file: a slow one must not set the others back.
      if wentBack || position >= cursor?.read().position ?? 0 { try cursor?.write(place) }
    } failed: { error, pause in
      isConfirmed = false
      if error is LogNotHeld { ledger.leave(ledger.connection) }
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
