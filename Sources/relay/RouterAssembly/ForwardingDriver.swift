internal import BuiltinContracts
internal import Clocks
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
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
  /// Pages of the log that a lane reads before the next one has its turn.
  private static let pagesAtOnce: Int = 4
  private static let closedCause: String = "the channel is closed"

  /// A lane whose place is confirmed in this run.
  private struct Progress {
    var queue: ForwardingQueue<LogChange>
    /// As the store has it.
    var place: LogPlace
    /// When a place that has only passed other events is to be stored.
    var storeMs: UInt64?
    /// The channel over which a failing change's copy came, by the change's position.
    var origins: [UInt64: String] = [:]

    var hasRoom: Bool { queue.room > 0 }

    /// Whether the log has more to read, or to count.
    func isBehind(_ logSize: UInt64) -> Bool {
      (hasRoom ? queue.unread : queue.uncounted) < logSize
    }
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
  private var terms: WireChannelRecord = WireChannelRecord()
  /// Whether all failing changes are due in the next round.
  private var isRetrying: Bool = false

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

  /// Tries every failing change again.
  func retry() { isRetrying = true }

  /// Each record that the other chain lacks, with its oldest failed change, or else its oldest.
  /// After them stands the number of changes that are not read yet.
  var waiting: [WaitingWork] {
    let changes = progress.values.flatMap(\.queue.waiting)
      .sorted { $0.change.position < $1.change.position }
    let failedFirst = changes.filter { $0.cause != nil } + changes.filter { $0.cause == nil }
    var listed: Set<AssetID> = []
    let unlisted = progress.values.reduce(0) { $0 + $1.queue.backlog - $1.queue.count }
    let rest = WaitingWork(terms.closed ? .closed : .underWay, on: channel, count: unlisted)
    let distinct = failedFirst.filter { listed.insert($0.change.assets[0]).inserted }
    let records = distinct.map { change, cause in
      let kind: WaitingWork.Kind = terms.closed ? .closed : cause == nil ? .underWay : .failed
      return WaitingWork(
        kind, on: channel, record: "\(change.assets[0])", cause: kind == .failed ? cause : nil,
        sinceMs: change.timeMs)
    }
    return records + (unlisted > 0 ? [rest] : [])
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
    let lanes = try await lanes()
    if exchange(&isRetrying, with: false) {
      for name in progress.keys { progress[name]?.queue.wake { _ in true } }
    }
    for lane in lanes {
      do {
        let count = try await advance(lane)
        let isBehind = progress[lane.name]?.isBehind(logSize) ?? false
        isBusy = isBusy || isBehind || count == lane.roundCount
        hasWorked = hasWorked || count > 0
      } catch {
        failure = error
      }
    }
    report()
    if hasWorked { reportHeld() }
    if let failure { throw failure }
    return isBusy ? .worked : hasWorked ? .notBefore(ms: clock.steadyMs() + Self.restMs) : .idle
  }

  /// Records behind a closed channel are counted, but they are neither failing nor late.
  private func report() {
    let queues = progress.values.map(\.queue)
    let open = terms.closed ? [] : queues
    let failing = open.reduce(0) { $0 + $1.failing }
    watch.setForwarding(
      channel, waiting: queues.reduce(0) { $0 + $1.backlog }, failing: failing,
      oldestMs: open.compactMap(\.oldest?.timeMs).min(),
      underWayMs: open.compactMap(\.oldestUnderWay?.timeMs).min(),
      reason: failing > 0 ? lastFailure : nil)
  }

  /// Notes the failing copies for the chains that sent them.
  private func reportHeld() {
    var held: [String: NeighbourNews.Held] = [:]
    var counted: Set<AssetID> = []
    for own in progress.sorted(by: { $0.key < $1.key }).map(\.value) where !own.origins.isEmpty {
      for (change, cause) in own.queue.waiting {
        guard let origin = own.origins[change.position], let cause,
          counted.insert(change.assets[0]).inserted
        else { continue }
        if held[origin] == nil {
          held[origin] = .init(count: 0, example: "\(change.assets[0]) on \(channel): \(cause)")
        }
        held[origin]?.count += 1
      }
    }
    watch.neighbours.hold(held, on: channel)
  }

  private func lanes() async throws -> [Forwarder.Lane] {
    let ledger = sharer.chain.ledger
    let epoch = ledger.followed?.epoch
    if let seen, seen.epoch == epoch, epoch != nil || seen.logSize == logSize { return seen.lanes }
    let forwarder = try await Forwarder(
      over: channel, on: ledger, as: sharer.chain.identity, policy: sharer.policy,
      nowMs: clock.nowMs)
    if forwarder.terms != terms { retry() }
    terms = forwarder.terms
    let lanes = sharer.lanes(of: forwarder)
    for name in Set(progress.keys).subtracting(lanes.map(\.name)) {
      progress[name] = nil
      log.forget(name)
      reportHeld()
    }
    seen = (epoch, logSize, lanes)
    return lanes
  }

  /// - Returns: The number of changes that it has handled.
  private func advance(_ lane: Forwarder.Lane) async throws -> Int {
    var own = if let known = progress[lane.name] { known } else { try await confirm(lane) }
    defer { progress[lane.name] = own }
    // A round has the same requests for few changes as for many.
    let fullCount = own.queue.count + lane.roundCount
    for _ in 0..<Self.pagesAtOnce where own.isBehind(logSize) {
      if !own.hasRoom {
        own.queue = try await countingOn(own.queue, of: lane)
      } else if own.queue.count < fullCount {
        own.queue = try await readingOn(own.queue, of: lane)
      }
    }
    let due = own.queue.takeDue(atMs: clock.steadyMs(), most: lane.roundCount)
    var failed: [LogChange] = []
    for (change, outcome) in zip(due, due.isEmpty ? [] : try await lane.handle(due)) {
      if note(outcome, of: change, in: &own.queue) { failed.append(change) }
      if outcome == .done { own.origins[change.position] = nil }
    }
    own.origins.merge(await origins(of: failed.filter { own.origins[$0.position] == nil })) { $1 }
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

  /// Takes the log's next page. A failing change is due again once its record is acknowledged.
  private func readingOn(_ queue: ForwardingQueue<LogChange>, of lane: Forwarder.Lane) async throws
    -> ForwardingQueue<LogChange>
  {
    let hasFailing = queue.failing > 0
    let page = try await log.page(
      PageRequest(for: lane.name, from: queue.unread) { event in
        lane.concerns(event) || hasFailing && event.operation == "acknowledge"
      })
    let concerning = page.events.filter { lane.concerns($0.event) }
    let own = EventPage(concerning, next: page.next, mark: page.mark)
    let (changes, next) = lane.changes(in: own, most: queue.room)
    let acknowledgements = page.events.filter { $0.event.operation == "acknowledge" }
    let acknowledged = Set(acknowledgements.map(\.event.asset))
    var queue = queue
    if !acknowledged.isEmpty { queue.wake { acknowledged.contains($0.assets[0]) } }
    queue.add(changes.map { ($0.position, $0) }, next: next)
    return queue
  }

  /// Counts the changes of a page that the queue has no room for.
  private func countingOn(_ queue: ForwardingQueue<LogChange>, of lane: Forwarder.Lane) async throws
    -> ForwardingQueue<LogChange>
  {
    let counter = "\(lane.name) backlog"
    defer { log.forget(counter) }
    let page = try await log.page(
      PageRequest(for: counter, from: queue.uncounted, where: lane.concerns))
    var queue = queue
    queue.note(further: lane.changes(in: page, most: .max).changes.count, next: page.next)
    return queue
  }

  /// - Returns: Whether the change rests now.
  private func note(
    _ outcome: Forwarder.Outcome, of change: LogChange, in queue: inout ForwardingQueue<LogChange>
  ) -> Bool {
    switch outcome {
    case .done:
      queue.finish(change.position)
      guard let tracer = Tracer.shared else { return false }
      tracer.record(
        TraceSpan(
          "forward", of: change.transaction, startNs: tracer.pastNs(change.timeMs),
          attributes: ["yilian.channel": channel]))
      return false
    case _ where terms.closed:
      queue.fail(change.position, atMs: clock.steadyMs(), because: Self.closedCause)
      return true
    case .waiting: return false
    case .failed(let reason):
      lastFailure = "\(change.assets[0]): \(reason)"
      queue.fail(change.position, atMs: clock.steadyMs(), because: reason)
      logger.warning(
        "forwarding failed, retrying",
        metadata: ["record": "\(change.assets[0])", "reason": "\(reason)"])
      return true
    }
  }

  /// The channels over which these changes' records came, by position; empty for an own record.
  private func origins(of changes: [LogChange]) async -> [UInt64: String] {
    // It is only for the senders' operators, and is asked again after the next failure.
    let values = (try? await sharer.chain.ledger.allValues(of: changes.map { $0.assets[0] })) ?? []
    let channels = values.map { $0.flatMap { Records.head(of: $0.value) }?.origin.channel ?? "" }
    return Dictionary(zip(changes.map(\.position), channels)) { $1 }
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
