internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import RouterCore
internal import Telemetry
internal import Wire

/// Follows the own chain's log and forwards over one channel what its terms release.
///
/// The chain knows what was sent. The positions that are kept in the router's home only save a
/// search from the beginning.
/// - Source: docs/spec/21-routers.md, "Forwarding".
actor ForwardingDriver {
  /// How often changes that wait are looked at.
  private static let pause: Duration = .milliseconds(500)
  /// Without a rest after work, each block of a busy chain would cost a transaction.
  private static let restMs: UInt64 = 100
  private static let pauseAfterFailureMs: UInt64 = 2_000

  /// A lane whose place is confirmed in this run.
  private struct Progress {
    var queue: ForwardingQueue<LogChange>
    /// As the store has it.
    var place: LogPlace
    /// When a place that has only passed other events is to be stored.
    var storeMs: UInt64?

    var hasRoom: Bool { queue.room > 0 }
  }

  private let channel: String
  private let sharer: SharingDriver.Sharer
  private let store: any PlaceStore
  private let clock: ProgramClock
  private let watch: RouterWatch
  private let logger: Logger
  private var log: MemberLog
  /// By the name of their lane.
  private var progress: [String: Progress] = [:]
  /// The lanes of the channel's terms. They hold for their epoch, or without one for their log.
  private var seen: (epoch: FollowedState.Epoch?, logSize: UInt64, lanes: [Forwarder.Lane])?
  /// The end of the log in the last round.
  private var logSize: UInt64 = 0
  private var isStalled: Bool = false
  /// Why a change failed last.
  private var lastFailure: String?

  init(
    channel: String, sharer: SharingDriver.Sharer, store: any PlaceStore, clock: ProgramClock,
    watch: RouterWatch, logger: Logger
  ) {
    self.channel = channel
    self.sharer = sharer
    log = sharer.chain.following.log
    self.store = store
    self.clock = clock
    self.watch = watch
    var logger = logger
    logger[metadataKey: "channel"] = "\(channel)"
    self.logger = logger
  }

  func run() async {
    while !Task.isCancelled {
      switch await step() {
      case .worked: break
      case .idle:
        let waits = progress.values.contains { $0.queue.count > 0 || $0.storeMs != nil }
        await log.wait(for: logSize, atMost: waits ? Self.pause : nil)
      case .notBefore(let ms): try? await clock.sleep(.milliseconds(ms - min(ms, clock.steadyMs())))
      }
    }
  }

  /// Gives each lane one turn.
  func step() async -> StepResult {
    do {
      let result = try await round()
      if isStalled { logger.info("forwarding resumed") }
      isStalled = false
      watch.note(.forwarding, of: channel, stalledBy: nil)
      return result
    } catch is RunEnded {
      return .worked
    } catch {
      if !isStalled, !Task.isCancelled {
        logger.warning("forwarding stalled", metadata: ["reason": "\(wordsForOperators(error))"])
      }
      (isStalled, seen) = (true, nil)
      watch.note(.forwarding, of: channel, stalledBy: wordsForOperators(error))
      sharer.chain.moveOn()
      return .notBefore(ms: clock.steadyMs() + Self.pauseAfterFailureMs)
    }
  }

  private func round() async throws -> StepResult {
    if log.hasEnded { (log, progress, seen) = (sharer.chain.following.log, [:], nil) }
    logSize = try await log.mark(covering: 0).logSize
    var (isBusy, hasWorked, failure): (Bool, Bool, (any Error)?) = (false, false, nil)
    for lane in try await lanes() {
      do {
        let count = try await advance(lane)
        let isBehind = progress[lane.name].map { $0.hasRoom && $0.queue.unread < logSize } ?? false
        isBusy = isBusy || isBehind || count == lane.roundCount
        hasWorked = hasWorked || count > 0
      } catch {
        failure = error
      }
    }
    let queues = progress.values.map(\.queue)
    let failing = queues.reduce(0) { $0 + $1.failing }
    watch.setForwarding(
      channel, waiting: queues.reduce(0) { $0 + $1.count }, failing: failing,
      oldestMs: queues.compactMap(\.oldest?.timeMs).min(), reason: failing > 0 ? lastFailure : nil)
    if let failure { throw failure }
    return isBusy ? .worked : hasWorked ? .notBefore(ms: clock.steadyMs() + Self.restMs) : .idle
  }

  private func lanes() async throws -> [Forwarder.Lane] {
    let ledger = sharer.chain.ledger
    let epoch = ledger.followed?.epoch
    if let seen, seen.epoch == epoch, epoch != nil || seen.logSize == logSize { return seen.lanes }
    let lanes = sharer.lanes(
      of: try await Forwarder(
        over: channel, on: ledger, as: sharer.chain.identity, policy: sharer.policy,
        nowMs: clock.nowMs))
    for name in Set(progress.keys).subtracting(lanes.map(\.name)) {
      progress[name] = nil
      log.forget(name)
    }
    seen = (epoch, logSize, lanes)
    return lanes
  }

  /// - Returns: The number of changes that it has handled.
  private func advance(_ lane: Forwarder.Lane) async throws -> Int {
    var own = if let known = progress[lane.name] { known } else { try await confirm(lane) }
    defer { progress[lane.name] = own }
    if own.hasRoom, own.queue.unread < logSize {
      let page = try await log.page(
        PageRequest(for: lane.name, from: own.queue.unread, where: lane.concerns))
      let (changes, next) = lane.changes(in: page, most: own.queue.room)
      own.queue.add(changes.map { ($0.position, $0) }, next: next)
    }
    let due = own.queue.takeDue(atMs: clock.steadyMs(), most: lane.roundCount)
    for (change, outcome) in zip(due, due.isEmpty ? [] : try await lane.handle(due)) {
      note(outcome, of: change, in: &own.queue)
    }
    guard own.queue.resumption != own.place.position else { return due.count }
    let storeMs = own.storeMs ?? clock.steadyMs() + LogPlace.lagMs
    own.storeMs = storeMs
    guard !due.isEmpty || clock.steadyMs() >= storeMs else { return 0 }
    // The mark covers the states in which changes were found to be delivered.
    let mark = try await log.mark(
      covering: max(own.queue.resumption, sharer.chain.ledger.provenLogSize))
    (own.place, own.storeMs) = (own.place.advanced(to: own.queue.resumption, under: mark), nil)
    await keep(own.place, of: lane)
    return due.count
  }

  private func note(
    _ outcome: Forwarder.Outcome, of change: LogChange, in queue: inout ForwardingQueue<LogChange>
  ) {
    switch outcome {
    case .done:
      queue.finish(change.position)
      guard let tracer = Tracer.shared else { break }
      tracer.record(
        TraceSpan(
          "forward", of: change.transaction, startNs: tracer.pastNs(change.timeMs),
          attributes: ["yilian.channel": channel]))
    case .waiting: break
    case .failed(let reason):
      lastFailure = "\(change.assets[0]): \(reason)"
      queue.fail(change.position, atMs: clock.steadyMs())
      logger.warning(
        "forwarding failed, retrying",
        metadata: ["record": "\(change.assets[0])", "reason": "\(reason)"])
    }
  }

  /// Compares a lane's place with the chain. After a restore it begins with the log again: a record
  /// may be there whose packet is lost.
  private func confirm(_ lane: Forwarder.Lane) async throws -> Progress {
    let former = try await store.place(of: lane.name)
    var (place, newest, wentBack) = try await log.confirm(former)
    if wentBack {
      logger.warning("the ledger has lost records: forwarding from the log's beginning")
      place = LogPlace().advanced(to: 0, under: newest)
    }
    if place != former { await keep(place, of: lane) }
    return Progress(queue: ForwardingQueue(from: place.position), place: place)
  }

  private func keep(_ place: LogPlace, of lane: Forwarder.Lane) async {
    // A disk that fails costs a longer search after the next start, and nothing else.
    try? await store.store(place, of: lane.name)
  }
}
