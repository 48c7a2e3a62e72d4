internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Workflows

/// Something that the desk does for each event of some kinds: at least once, and in order. Each
/// follower has its own place in the log, so one that fails holds up no other.
struct Follower: Sendable {
  typealias Events = [(position: UInt64, event: AssetEvent)]

  /// The state that followers share while the log only grows.
  struct Run: Sendable {
    let number: Int
    let feed: Feed
  }

  /// The part of the log that a follower is handling.
  struct Stride: Sendable {
    let start: LogPlace
    let next: UInt64
    fileprivate let watch: LogWatch
    fileprivate let run: Int

    /// The place to store after it, or after its beginning.
    /// - Parameter logSize: Of the newest state that the follower has used or made.
    func place(at position: UInt64? = nil, knowing logSize: UInt64 = 0) async throws -> LogPlace {
      let mark = try await watch.mark(covering: max(next, logSize), in: run)
      return start.advanced(to: position ?? next, under: mark)
    }
  }

  let name: String
  let namespaces: Set<String>
  /// Where it ended last time.
  let resume: @Sendable () async throws -> LogPlace
  /// Drops what it has from records that the chain has lost, and says where to resume.
  let rewind: @Sendable (_ kept: LogPlace) async throws -> LogPlace
  /// Handles events, and stores and returns where to resume.
  let handle: @Sendable (Events, Stride) async throws -> LogPlace

  func run(on desk: Desk, in run: Run) async {
    desk.followers.begin(name)
    defer {
      run.feed.forget(name)
      desk.followers.end(name)
    }
    var (known, node): (LogPlace?, NodeConnection) = (nil, desk.ledger.connection)
    try? await keepRunning {
      node = desk.ledger.connection
      let start = if let known { known } else { try await confirm(on: desk, in: run) }
      let (events, next) = try await run.feed.page(from: start.position, for: name)
      known = try await handle(
        events.filter { namespaces.contains($0.event.asset.namespace) },
        Stride(start: start, next: next, watch: desk.watch, run: run.number))
      desk.followers.update(name) { $0 = .init(position: next, isConfirmed: true) }
      // Without a rest each block of a busy chain would cost a round.
      if next - start.position < Feed.pageEvents { try await Task.sleep(for: .milliseconds(100)) }
    } failed: { error, pause in
      known = nil
      if error is LogWatch.RunEnded { throw error }
      desk.followers.update(name) { state in
        state.isConfirmed = false
        state.isWanted = false
        state.failures += 1
      }
      if error is LedgerClientFault || error is LogNotHeld { desk.ledger.leave(node) }
      desk.logger.warning(
        "following the log failed",
        metadata: ["for": "\(name)", "reason": "\(error)", "retry in s": "\(pause)"])
    } pausing: { pause in
      let end = ContinuousClock.now + pause
      repeat {
        try await Task.sleep(for: .milliseconds(500))
      } while .now < end && !desk.followers[name].isWanted
    }
  }

  /// Reads the stored place, and compares it with the chain.
  private func confirm(on desk: Desk, in run: Run) async throws -> LogPlace {
    let stored = try await resume()
    var (place, _, wentBack) = try await stored.confirmed(by: desk.ledger)
    // The chain that has just answered must be the one of this run.
    try await desk.watch.look()
    _ = try await desk.watch.mark(covering: 0, in: run.number)
    if wentBack {
      desk.followers.update(name) { $0.position = 0 }
      place = try await rewind(place)
      desk.logger.warning(
        "the ledger has lost records that were followed: going back",
        metadata: ["for": "\(name)", "from": "\(stored.position)", "to": "\(place.position)"])
    }
    // Stored at once: a place without a mark could not show the next restore.
    if place.position > 0, place != stored {
      place = try await handle(
        [], Stride(start: place, next: place.position, watch: desk.watch, run: run.number))
    }
    desk.followers.update(name) { state in
      state.position = place.position
      state.isConfirmed = true
    }
    return place
  }
}

extension Desk {
  /// The namespaces that the projection has rows of.
  static let projected = Kind.all.map(\.assets.namespace) + Packets.both.map(\.namespace)

  /// Runs all followers until the task is cancelled, and again from their places after each run.
  func follow() async {
    let namespaces = Set(Self.projected + Self.domainNamespaces)
    while !Task.isCancelled {
      let number = watch.run
      let feed = Feed { [ledger, watch] position in
        let page = try await ledger.events(from: position, in: namespaces, most: Feed.pageEvents)
        _ = try await watch.mark(covering: page.next, in: number)
        return page
      }
      let run = Follower.Run(number: number, feed: feed)
      await withTaskGroup { tasks in
        tasks.addTask { await self.followRules(in: run) }
        let webhooks = (configuration.webhooks ?? []).map(follower(for:))
        for follower in [projecting, tallying] + webhooks {
          tasks.addTask { await follower.run(on: self, in: run) }
        }
        await wait { watch.run != number }
        tasks.cancelAll()
      }
    }
  }

  /// Looks at the chain every second, until the task is cancelled. Followers may all be waiting.
  func watchLog() async {
    var hasFailed = false
    repeat {
      let logSize = try? await watch.look()
      followers.note(logSize: logSize ?? 0, at: .now, hurries: hasFailed && logSize != nil)
      hasFailed = logSize == nil
    } while (try? await Task.sleep(for: .seconds(1))) != nil
  }

  /// Returns when a condition holds, or the task is cancelled.
  func wait(until condition: () -> Bool) async {
    while !condition(), (try? await Task.sleep(for: .milliseconds(100))) != nil {}
  }

  /// The file of the home with a follower's place; without it, it begins with the log.
  func cursor(of name: String) -> LogCursor {
    LogCursor(file: home.resolving("positions/\(name)-\(ledger.genesis.lineageID.hex.prefix(8))"))
  }

  /// The follower of a rule. After a restore it begins with the log again: what it did for a record
  /// that is still there may be lost.
  func follower(
    _ name: String, of namespaces: Set<String>,
    _ handle: @escaping @Sendable (Follower.Events) async throws -> Void
  ) -> Follower {
    let cursor = cursor(of: name)
    return Follower(name: name, namespaces: namespaces) {
      await ThreadLane.home.run(cursor.read)
    } rewind: { _ in
      try await blocking(on: .home) { try cursor.write(LogPlace()) }
      return LogPlace()
    } handle: { [ledger] events, stride in
      if !events.isEmpty { try await handle(events) }
      let place = try await stride.place(knowing: events.isEmpty ? 0 : ledger.provenLogSize)
      try await blocking(on: .home) { try cursor.write(place) }
      return place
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
