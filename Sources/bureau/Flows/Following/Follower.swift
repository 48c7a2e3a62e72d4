internal import Clocks
package import LedgerClient
package import LedgerModel
internal import Logging
internal import Workflows

/// Something that the desk does for each event of some kinds: at least once, and in order. Each
/// follower has its own place in the log, so one that fails holds up no other.
package struct Follower: Sendable {
  /// The part of the log that a follower is handling.
  package struct Stride: Sendable {
    package let start: LogPlace
    package let next: UInt64
    fileprivate let log: any LogSource

    /// The place to store after it, or after its beginning.
    /// - Parameter logSize: Of the newest state that the follower has used or made.
    package func place(at position: UInt64? = nil, knowing logSize: UInt64 = 0) async throws
      -> LogPlace
    {
      start.advanced(to: position ?? next, under: try await log.mark(covering: max(next, logSize)))
    }
  }

  /// A change of a follower's state, reported as it happens.
  package enum Report: Sendable {
    case goesBack
    case confirmed(position: UInt64)
    case advanced(position: UInt64)
    case failed(any Error)
  }

  /// Without a rest after a short page, each block of a busy chain would cost a step.
  private static let restMs: UInt64 = 100

  package let name: String
  package let namespaces: Set<String>
  /// Where it ended last time.
  let resume: @Sendable () async throws -> LogPlace
  /// Drops what it has from records that the chain has lost, and says where to resume.
  let rewind: @Sendable (_ kept: LogPlace) async throws -> LogPlace
  /// Handles events, and stores and returns where to resume.
  let handle: @Sendable (LogEvents, Stride) async throws -> LogPlace
  /// `nil` until it is compared with the chain, and again after a failure.
  private var place: LogPlace?
  /// How far it has passed the events of others since then, and when that is to be stored.
  private var passed: (next: UInt64, storeMs: UInt64)?
  /// Whether its stored place may lag. That of a database may not, because searches state it.
  fileprivate var storesLate: Bool = false
  private var backoff: Backoff = Backoff()

  package init(
    name: String, namespaces: Set<String>, resume: @escaping @Sendable () async throws -> LogPlace,
    rewind: @escaping @Sendable (_ kept: LogPlace) async throws -> LogPlace,
    handle: @escaping @Sendable (LogEvents, Stride) async throws -> LogPlace
  ) {
    self.name = name
    self.namespaces = namespaces
    self.resume = resume
    self.rewind = rewind
    self.handle = handle
  }

  /// An idle follower has work again when the log has a record at this position, or at this time.
  package var nextWork: (position: UInt64, atMs: UInt64?) {
    (passed?.next ?? place?.position ?? 0, passed?.storeMs)
  }

  /// Handles one page. After a failure the next step resumes from the stored place.
  /// - Throws: Only if the task is cancelled, or the log's run has ended.
  package mutating func step(
    on log: any LogSource, in context: FlowContext, report: (Report) -> Void
  ) async throws -> StepResult {
    let node = context.ledger.connection
    do {
      let start = if let place { place } else { try await confirm(on: log, context.logger, report) }
      place = start
      let position = nextWork.position
      let page = try await log.page(
        PageRequest(for: name, from: position) { [namespaces] in
          namespaces.contains($0.asset.namespace)
        })
      guard page.next > start.position else { return .idle }
      let nowMs = context.clock.steadyMs()
      let storeMs = passed?.storeMs ?? nowMs + LogPlace.lagMs
      if storesLate, page.events.isEmpty, nowMs < storeMs {
        passed = (page.next, storeMs)
        report(.advanced(position: page.next))
        return page.next > position ? .worked : .idle
      }
      place = try await handle(page.events, Stride(start: start, next: page.next, log: log))
      passed = nil
      backoff = Backoff()
      report(.advanced(position: page.next))
      if storesLate, page.events.isEmpty { return .worked }
      let isShort = page.next - position < EventPage.eventsMax
      return isShort ? .notBefore(ms: context.clock.steadyMs() + Self.restMs) : .worked
    } catch {
      place = nil
      passed = nil
      if Task.isCancelled || error is RunEnded { throw error }
      report(.failed(error))
      if error is LedgerClientFault { context.ledger.leave(node) }
      let pause = backoff.nextSeconds()
      context.logger.warning(
        "following the log failed",
        metadata: ["for": "\(name)", "reason": "\(error)", "retry in s": "\(pause)"])
      return .notBefore(ms: context.clock.steadyMs() + UInt64(pause) * 1_000)
    }
  }

  /// Reads the stored place, and compares it with the chain.
  private func confirm(on log: any LogSource, _ logger: Logger, _ report: (Report) -> Void)
    async throws -> LogPlace
  {
    let stored = try await resume()
    var (place, _, wentBack) = try await log.confirm(stored)
    if wentBack {
      report(.goesBack)
      place = try await rewind(place)
      logger.warning(
        "the ledger has lost records that were followed: going back",
        metadata: ["for": "\(name)", "from": "\(stored.position)", "to": "\(place.position)"])
    }
    // Stored at once: a place without a mark could not show the next restore.
    if place.position > 0, place != stored {
      place = try await handle([], Stride(start: place, next: place.position, log: log))
    }
    report(.confirmed(position: place.position))
    return place
  }
}

extension FlowContext {
  /// The follower of a rule. After a restore it begins with the log again: what it did for a record
  /// that is still there may be lost.
  func follower(
    _ name: String, of namespaces: Set<String>,
    _ handle: @escaping @Sendable (LogEvents) async throws -> Void
  ) -> Follower {
    follower(name, of: namespaces, withLog: { events, _ in try await handle(events) })
  }

  /// The same for a rule that may have to read earlier events again.
  func follower(
    _ name: String, of namespaces: Set<String>,
    withLog handle: @escaping @Sendable (LogEvents, any LogSource) async throws -> Void
  ) -> Follower {
    var follower = Follower(name: name, namespaces: namespaces) {
      try await places.place(of: name)
    } rewind: { _ in
      try await places.store(LogPlace(), of: name)
      return LogPlace()
    } handle: { events, stride in
      if !events.isEmpty { try await handle(events, stride.log) }
      let place = try await stride.place(knowing: events.isEmpty ? 0 : ledger.provenLogSize)
      try await places.store(place, of: name)
      return place
    }
    follower.storesLate = true
    return follower
  }
}

extension LogEvents {
  /// An opening is an event too: a rule that opens a record and fails must not call itself again.
  package var withoutOpenings: Self { filter { $0.event.operation != "use" } }

  /// The assets of the events, each once.
  package var assets: [AssetID] {
    var known: Set<AssetID> = []
    return map(\.event.asset).filter { known.insert($0).inserted }
  }
}
