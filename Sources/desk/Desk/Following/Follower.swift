internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import Projection
internal import Synchronization
internal import Workflows

/// Something that the desk does for each event of some kinds: at least once, and in order. Each
/// follower has its own position in the log, so one that fails holds up no other.
struct Follower: Sendable {
  typealias Events = [(position: UInt64, event: AssetEvent)]

  let name: String
  let namespaces: Set<String>
  /// Where it ended last time.
  let resume: @Sendable () async throws -> UInt64
  /// Handles events, and stores where to resume.
  let handle: @Sendable (Events, _ next: UInt64) async throws -> Void

  func run(on desk: Desk) async {
    defer { desk.feed.forget(name) }
    var (known, node): (UInt64?, NodeConnection) = (nil, desk.ledger.connection)
    try? await keepRunning {
      node = desk.ledger.connection
      let position = if let known { known } else { try await resume() }
      let (events, next) = try await desk.feed.page(from: position, for: name)
      try await handle(events.filter { namespaces.contains($0.event.asset.namespace) }, next)
      known = next
      // Without a rest each block of a busy chain would cost a round.
      if next - position < Feed.pageEvents { try await Task.sleep(for: .milliseconds(100)) }
    } failed: { error, pause in
      known = nil
      if error is LedgerClientFault { desk.ledger.leave(node) }
      desk.logger.warning(
        "following the log failed",
        metadata: ["for": "\(name)", "reason": "\(error)", "retry in s": "\(pause)"])
    }
  }
}

extension Desk {
  /// The namespaces that the projection has rows of.
  static let projected = Kind.all.map(\.assets.namespace) + Packets.both.map(\.namespace)

  /// A follower whose position is a file of the home; without it, it begins with the log.
  func follower(
    _ name: String, of namespaces: Set<String>,
    _ handle: @escaping @Sendable (Follower.Events) async throws -> Void
  ) -> Follower {
    let cursor = LogCursor(
      file: home.resolving("positions/\(name)-\(ledger.genesis.chainID.hex.prefix(8))"))
    return Follower(name: name, namespaces: namespaces) {
      await onThread(cursor.read)
    } handle: { events, next in
      if !events.isEmpty { try await handle(events) }
      try await blocking { try cursor.write(next) }
    }
  }

  /// Keeps the projection current. Its position is in the database, and goes with its rows.
  var projecting: Follower {
    Follower(name: "projection", namespaces: Set(Self.projected)) { [self] in
      let position = try await blocking { try self.projection.position() }
      health.withLock { $0.projected = position }
      return position
    } handle: { [self] events, next in
      // In halves, so that the node proves one while the desk checks the other.
      let assets = events.assets
      async let later = visible(Array(assets.dropFirst(assets.count / 2))).values
      let values = try await visible(Array(assets.prefix(assets.count / 2))).values + later
      try await blocking {
        let rows = values.compactMap { Kind.of($0.asset)?.row($0) ?? Packets.row($0) }
        try self.projection.apply(
          rows + events.compactMap { Changes.row($0.event, at: $0.position) }, next: next)
      }
      health.withLock { $0.projected = next }
    }
  }
}

extension Follower.Events {
  /// An opening is an event too: a rule that opens a record and fails must not call itself again.
  var withoutOpenings: Self { filter { $0.event.operation != "use" } }

  /// What they are about, each once.
  var assets: [AssetID] {
    var known: Set<AssetID> = []
    return map(\.event.asset).filter { known.insert($0).inserted }
  }
}
