internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NIOPosix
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
  private static let (pause, pauseAfterFailure) = (Duration.milliseconds(500), Duration.seconds(2))

  private let channel: String
  private let sharer: SharingDriver.Sharer
  private let folder: URL
  private let workers: NIOThreadPool
  private let watch: RouterWatch
  private let logger: Logger
  /// By the name of their lane.
  private var queues: [String: ForwardingQueue<LogChange>] = [:]
  /// By the name of their lane: what its files hold.
  private var places: [String: LogPlace] = [:]
  /// The channel as it was when the log had this size.
  private var seen: (logSize: UInt64, forwarder: Forwarder)?

  init(
    channel: String, sharer: SharingDriver.Sharer, home: URL, workers: NIOThreadPool,
    watch: RouterWatch, logger: Logger
  ) {
    self.channel = channel
    self.sharer = sharer
    folder = home.appending(path: "forwarding")
    self.workers = workers
    self.watch = watch
    var logger = logger
    logger[metadataKey: "channel"] = "\(channel)"
    self.logger = logger
  }

  func run() async {
    var isStalled = false
    while !Task.isCancelled {
      do {
        let isBusy = try await round()
        if isStalled { logger.info("forwarding resumed") }
        isStalled = false
        if !isBusy { try? await Task.sleep(for: Self.pause) }
      } catch {
        if !isStalled, !Task.isCancelled {
          logger.warning("forwarding stalled", metadata: ["reason": "\(wordsForOperators(error))"])
        }
        (isStalled, seen) = (true, nil)
        sharer.chain.moveOn()
        try? await Task.sleep(for: Self.pauseAfterFailure)
      }
    }
  }

  /// - Returns: Whether more is to be done at once.
  private func round() async throws -> Bool {
    let ledger = sharer.chain.ledger
    let logSize = try await ledger.status().logSize
    let hasChanged = seen?.logSize != logSize
    // After a failure the chain may have been restored to below what the router has seen.
    if seen == nil, !places.isEmpty { _ = try await ledger.newestHistory() }
    if hasChanged {
      let forwarder = try await Forwarder(
        over: channel, on: ledger, as: sharer.chain.identity, policy: sharer.policy,
        nowMs: { RouterClock.now().wallMs })
      seen = (logSize, forwarder)
    }
    guard let lanes = (seen?.forwarder).map(sharer.lanes) else { return false }
    queues = queues.filter { name, _ in lanes.contains { $0.name == name } }
    places = places.filter { name, _ in lanes.contains { $0.name == name } }
    var (isBusy, failure): (Bool, (any Error)?) = (false, nil)
    for lane in lanes {
      do {
        if hasChanged || places[lane.name]?.marks.last?.logSize != logSize {
          try await confirm(lane, on: ledger)
        }
        if try await advance(lane, upTo: logSize, on: ledger) { isBusy = true }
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

  private func advance(
    _ lane: Forwarder.Lane, upTo logSize: UInt64, on ledger: RemoteLedger
  ) async throws -> Bool {
    var queue = queues[lane.name] ?? ForwardingQueue(from: places[lane.name]?.position ?? 0)
    defer { queues[lane.name] = queue }
    let (before, room) = (queue.resumption, ForwardingQueue<LogChange>.capacity - queue.count)
    if room > 0, queue.unread < logSize {
      let (changes, next) = try await ledger.changes(
        in: queue.unread..<logSize, most: room, for: lane)
      queue.add(changes.map { ($0.position, $0) }, next: next)
    }
    let due = queue.takeDue(atMs: RouterClock.now().steadyMs, most: lane.roundCount)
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
        queue.fail(change.position, atMs: RouterClock.now().steadyMs)
        logger.warning(
          "forwarding failed, retrying",
          metadata: ["record": "\(change.assets[0])", "reason": "\(reason)"])
      }
    }
    if queue.resumption != before, let place = places[lane.name], let mark = place.marks.last {
      await store(place.advanced(to: queue.resumption, under: mark), of: lane, on: ledger)
    }
    return due.count == lane.roundCount
  }

  /// Compares a lane's place with the chain. After a restore it begins with the log again: a record
  /// may be there whose packet is lost.
  private func confirm(_ lane: Forwarder.Lane, on ledger: RemoteLedger) async throws {
    let (position, history) = files(of: lane, on: ledger)
    let former =
      if let place = places[lane.name] { place } else {
        try await workers.runIfActive {
          let texts = [position, history].map {
            String(decoding: (try? Files.read($0)) ?? [], as: UTF8.self)
          }
          return LogPlace(position: UInt64(texts[0]) ?? 0, history: texts[1])
        }
      }
    var (place, newest, wentBack) = try await former.confirmed(by: ledger)
    if wentBack {
      logger.warning("the ledger has lost records: forwarding from the log's beginning")
      place = LogPlace().advanced(to: 0, under: newest)
      queues[lane.name] = nil
    }
    places[lane.name] = place
    if place != former { await store(place, of: lane, on: ledger) }
  }

  private func store(_ place: LogPlace, of lane: Forwarder.Lane, on ledger: RemoteLedger) async {
    places[lane.name] = place
    let (position, history) = files(of: lane, on: ledger)
    // A disk that fails costs a longer search after the next start, and nothing else.
    try? await workers.runIfActive {
      try Files.write(Array("\(place.position)".utf8), to: position)
      try Files.write(Array(place.history.utf8), to: history)
    }
  }

  private func files(
    of lane: Forwarder.Lane, on ledger: RemoteLedger
  ) -> (position: URL, history: URL) {
    let name = ledger.genesis.lineageID.bytes + Array(lane.name.utf8)
    let file = folder.appending(path: String(ledger.suite.hash(name.span).hex.prefix(32)))
    return (file, file.appendingPathExtension("history"))
  }
}
