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
  private static let pause: Duration = .milliseconds(500)
  private static let pauseAfterFailureMs: UInt64 = 2_000

  private let channel: String
  private let sharer: SharingDriver.Sharer
  private let log: any LogSource
  private let store: any PlaceStore
  private let clock: ProgramClock
  private let watch: RouterWatch
  private let logger: Logger
  /// By the name of their lane.
  private var queues: [String: ForwardingQueue<LogChange>] = [:]
  /// By the name of their lane: what the store holds.
  private var places: [String: LogPlace] = [:]
  /// The channel as it was when the log had this size.
  private var seen: (logSize: UInt64, forwarder: Forwarder)?
  private var isStalled: Bool = false

  init(
    channel: String, sharer: SharingDriver.Sharer, log: any LogSource, store: any PlaceStore,
    clock: ProgramClock, watch: RouterWatch, logger: Logger
  ) {
    self.channel = channel
    self.sharer = sharer
    self.log = log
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
      case .idle: try? await clock.sleep(Self.pause)
      case .notBefore(let ms): try? await clock.sleep(.milliseconds(ms - min(ms, clock.steadyMs())))
      }
    }
  }

  /// Gives each lane one turn.
  func step() async -> StepResult {
    do {
      let isBusy = try await round()
      if isStalled { logger.info("forwarding resumed") }
      isStalled = false
      return isBusy ? .worked : .idle
    } catch {
      if !isStalled, !Task.isCancelled {
        logger.warning("forwarding stalled", metadata: ["reason": "\(wordsForOperators(error))"])
      }
      (isStalled, seen) = (true, nil)
      sharer.chain.moveOn()
      return .notBefore(ms: clock.steadyMs() + Self.pauseAfterFailureMs)
    }
  }

  /// - Returns: Whether more is to be done at once.
  private func round() async throws -> Bool {
    let ledger = sharer.chain.ledger
    let logSize = try await ledger.status().logSize
    let hasChanged = seen?.logSize != logSize
    // After a failure the chain may have been restored to below what the router has seen.
    if seen == nil, !places.isEmpty { _ = try await log.mark(covering: 0) }
    if hasChanged {
      let forwarder = try await Forwarder(
        over: channel, on: ledger, as: sharer.chain.identity, policy: sharer.policy,
        nowMs: clock.nowMs)
      seen = (logSize, forwarder)
    }
    guard let lanes = (seen?.forwarder).map(sharer.lanes) else { return false }
    queues = queues.filter { name, _ in lanes.contains { $0.name == name } }
    places = places.filter { name, _ in lanes.contains { $0.name == name } }
    var (isBusy, failure): (Bool, (any Error)?) = (false, nil)
    for lane in lanes {
      do {
        if hasChanged || places[lane.name]?.marks.last?.logSize != logSize {
          try await confirm(lane)
        }
        if try await advance(lane) { isBusy = true }
      } catch {
        failure = error
      }
    }
    watch.setForwarding(
      channel, waiting: queues.values.reduce(0) { $0 + $1.count },
      failing: queues.values.reduce(0) { $0 + $1.failing })
    if let failure { throw failure }
    return isBusy
  }

  private func advance(_ lane: Forwarder.Lane) async throws -> Bool {
    guard let place = places[lane.name], var mark = place.marks.last else { return false }
    var queue = queues[lane.name] ?? ForwardingQueue(from: place.position)
    defer { queues[lane.name] = queue }
    let (before, room) = (queue.resumption, ForwardingQueue<LogChange>.capacity - queue.count)
    if room > 0, queue.unread < mark.logSize {
      let unread = place.advanced(to: queue.unread, under: mark)
      let page = try await log.page(
        PageRequest(for: lane.name, from: unread, calls: room, where: lane.concerns))
      let (changes, next) = lane.changes(in: page, most: room)
      mark = page.mark
      queue.add(changes.map { ($0.position, $0) }, next: next)
    }
    let due = queue.takeDue(atMs: clock.steadyMs(), most: lane.roundCount)
    for (change, outcome) in zip(due, due.isEmpty ? [] : try await lane.handle(due)) {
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
        queue.fail(change.position, atMs: clock.steadyMs())
        logger.warning(
          "forwarding failed, retrying",
          metadata: ["record": "\(change.assets[0])", "reason": "\(reason)"])
      }
    }
    if queue.resumption != before {
      await keep(place.advanced(to: queue.resumption, under: mark), of: lane)
    }
    return due.count == lane.roundCount
  }

  /// Compares a lane's place with the chain. After a restore it begins with the log again: a record
  /// may be there whose packet is lost.
  private func confirm(_ lane: Forwarder.Lane) async throws {
    let former =
      if let place = places[lane.name] { place } else { try await store.place(of: lane.name) }
    var (place, newest, wentBack) = try await log.confirm(former)
    if wentBack {
      logger.warning("the ledger has lost records: forwarding from the log's beginning")
      place = LogPlace().advanced(to: 0, under: newest)
      queues[lane.name] = nil
    }
    places[lane.name] = place
    if place != former { await keep(place, of: lane) }
  }

  private func keep(_ place: LogPlace, of lane: Forwarder.Lane) async {
    places[lane.name] = place
    // A disk that fails costs a longer search after the next start, and nothing else.
    try? await store.store(place, of: lane.name)
  }
}
