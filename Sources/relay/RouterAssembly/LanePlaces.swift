internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NIOPosix

/// The places of lanes, as files in the folder `forwarding` of a router's home.
struct LanePlaces: PlaceStore {
  let home: URL
  let genesis: Genesis
  let workers: NIOThreadPool

  func place(of lane: String) async throws -> LogPlace {
    try await workers.runIfActive(cursor(of: lane).read)
  }

  func store(_ place: LogPlace, of lane: String) async throws {
    try await workers.runIfActive { try cursor(of: lane).write(place) }
  }

  private func cursor(of lane: String) -> LogCursor {
    let name = genesis.lineageID.bytes + Array(lane.utf8)
    let digest = genesis.suite.hash(name.span)
    return LogCursor(file: home.appending(path: "forwarding/\(digest.hex.prefix(32))"))
  }
}
