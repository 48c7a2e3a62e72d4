internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Synchronization

/// Something that the desk does for each event of some kinds: at least once, and in order. Each
/// follower has its own position in the log, so one that fails holds up no other.
struct Follower: Sendable {
  typealias Events = [(position: UInt64, event: AssetEvent)]

  private static let pauses = 1...30

  let name: String
  let namespaces: Set<String>
  /// Where it ended last time.
  let resume: @Sendable () async throws -> UInt64
  /// Handles events, and keeps where to go on.
  let handle: @Sendable (Events, _ next: UInt64) async throws -> Void

  func run(on desk: Desk) async {
    var pause = Self.pauses.lowerBound
    while !Task.isCancelled {
      var node = desk.ledger.connection
      do {
        var position = try await resume()
        while !Task.isCancelled {
          node = desk.ledger.connection
          let (events, next) = try await desk.ledger.events(
            from: position, in: namespaces, most: 1_024)
          try await handle(events, next)
          // Without a rest each block of a busy chain would cost a round.
          if next - position < 1_024 { try await Task.sleep(for: .milliseconds(100)) }
          (position, pause) = (next, Self.pauses.lowerBound)
        }
      } catch {
        guard !Task.isCancelled else { return }
        if error is LedgerClientFault { desk.ledger.leave(node) }
        desk.logger.warning(
          "following the log failed",
          metadata: ["for": "\(name)", "reason": "\(error)", "retry in s": "\(pause)"])
        try? await Task.sleep(for: .seconds(pause))
        pause = min(2 * pause, Self.pauses.upperBound)
      }
    }
  }
}

extension Desk {
  var followers: [Follower] {
    [projecting] + adopting + domainFollowers + (configuration.webhooks ?? []).map(follower(for:))
  }

  /// A follower whose position is a file of the home; without it, it begins with the log.
  func follower(
    _ name: String, of namespaces: Set<String>,
    _ handle: @escaping @Sendable (Follower.Events) async throws -> Void
  ) -> Follower {
    let file = home.resolving("positions/\(name)-\(ledger.genesis.chainID.hex.prefix(8))")
    return Follower(name: name, namespaces: namespaces) {
      try await blocking {
        UInt64(String(decoding: (try? Files.read(file)) ?? [], as: UTF8.self)) ?? 0
      }
    } handle: { events, next in
      if !events.isEmpty { try await handle(events) }
      try await blocking { try Files.write(Array("\(next)".utf8), to: file) }
    }
  }

  /// Follows a rule for one asset. One that ended meanwhile, or does not open, is left to people
  /// and holds up no other.
  /// - Throws: What may be over when it is tried again.
  func attempt(_ rule: String, _ asset: AssetID, _ work: () async throws -> Void) async throws {
    do {
      try await work()
      logger.info("followed a rule", metadata: ["rule": "\(rule)", "for": "\(asset)"])
    } catch let fault as LedgerClientFault {
      if case .refused(let code, _, _, _) = fault, code.hasPrefix("transaction.") { throw fault }
      guard fault.isOfOneRecord && !fault.isLie || fault.isNotPermitted else { throw fault }
      logger.warning(
        "left to people", metadata: ["rule": "\(rule)", "for": "\(asset)", "reason": "\(fault)"])
    }
  }

  /// Keeps the projection current. Its position is in the database, and goes with its rows.
  private var projecting: Follower {
    let namespaces = Kind.all.map(\.assets.namespace) + Packets.both.map(\.namespace)
    return Follower(name: "projection", namespaces: Set(namespaces)) { [self] in
      let position = try await blocking { try self.projection.position() }
      health.withLock { $0.projected = position }
      return position
    } handle: { [self] events, next in
      let values = try await visible(events.assets).values
      try await blocking {
        try self.projection.apply(
          values.compactMap { Kind.of($0.asset)?.row($0) ?? Packets.row($0) }, next: next)
      }
      health.withLock { $0.projected = next }
    }
  }
}

extension Follower.Events {
  /// What they are about, each once.
  var assets: [AssetID] {
    var known: Set<AssetID> = []
    return map(\.event.asset).filter { known.insert($0).inserted }
  }
}
