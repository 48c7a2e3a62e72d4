internal import Cryptography
internal import Foundation
internal import GatewayKit
internal import LedgerClient
internal import Logging
internal import NetworkLayout
internal import RocksStorage
internal import RouterCore
internal import Storage
internal import Synchronization
internal import Wire
internal import YilianGateway

/// A bridge between the router's chain and one system without a chain, with its outbox on disk.
///
/// Whatever happens to it leaves the router's other work as it is.
final class SystemBridge: Sendable {
  /// The other end.
  struct System: Sendable {
    let gateway: any Gateway
    let url: String
    var limits: LaneLimits = LaneLimits()
    let close: @Sendable () async -> Void

    var name: String { gateway.name }
    var settingAside: (any SettingAside)? { gateway as? any SettingAside }
  }

  let channel: String
  let system: System
  private let chain: YilianGateway
  private let ledger: RemoteLedger
  private let folder: URL
  private let disk: DiskCalls = DiskCalls()
  private let logger: Logger
  private let state = Mutex(State())

  private struct State {
    var bridge: Bridge?
    var started = ContinuousClock.now
    /// Why the outbox cannot be used, or who is waited for, and since when.
    var outbox: Waiting?
    var hang: Waiting?
    var places: [Bridge.Way: Waiting] = [:]
    /// The documents that are set aside, and have their line in the log.
    var logged: Set<WireGatewayDocumentId> = []
    /// The system, as the channel's terms name it.
    var origin: RouterReport.Origin?
    /// When the system last answered, by the steady clock.
    var heardMs: UInt64?
    /// When its documents last had a free way to the chain.
    var flowingMs: UInt64?
  }

  /// Something that is waited for.
  struct Waiting: Hashable, Sendable {
    let reason: String
    /// Milliseconds since 1970.
    let sinceMs: UInt64
  }

  /// - Parameter folder: Of the outbox; made if it is not there.
  init(
    channel: String, chain: YilianGateway, ledger: RemoteLedger, system: System, folder: URL,
    logger: Logger
  ) {
    self.channel = channel
    self.chain = chain
    self.ledger = ledger
    self.system = system
    self.folder = folder
    self.logger = logger
  }

  /// Carries documents until the task is cancelled.
  func run() async {
    await withTaskGroup(of: Void.self) { group in
      group.addTask { [self] in await carry() }
      group.addTask { [self] in await findOrigin() }
      group.addTask { [self] in
        while (try? await Task.sleep(for: Self.watchInterval)) != nil { watch() }
      }
    }
    await system.close()
  }

  private static let watchInterval = Duration.milliseconds(500)
  private static let diskPatience: Duration = .seconds(20)
  /// Before an outbox that failed is opened again: somebody has to make room, or to look. One that
  /// held for as long is good again.
  private static let outboxPause = Duration.seconds(10)

  private func carry() async {
    while !Task.isCancelled {
      do {
        let store = try await disk.run { [folder] in try Self.open(folder, tables: Outbox.tables) }
        for tail in store.tornTails {
          logger.warning("\(TornTail.notice)", metadata: ["kept in": "\(tail.copy)"])
        }
        let gate = OrderGate(system.gateway, askingFirst: chain)
        let bridge = Bridge(chain, gate, store: store, disk: disk, limits: system.limits)
        state.withLock { state in
          state.bridge = bridge
          state.started = .now
        }
        logger.info("bridge starts", metadata: ["channel": "\(channel)", "to": "\(system.name)"])
        try await bridge.run()
      } catch is CancellationError {
      } catch {
        let reason = "\(error)"
        state.withLock { state in
          state.bridge = nil
          // It stands since the first of the attempts that failed.
          state.outbox = Waiting(
            reason: reason, sinceMs: state.outbox?.sinceMs ?? RouterClock.now().wallMs)
        }
        logger.error(
          "bridge stopped, retrying", metadata: ["channel": "\(channel)", "reason": "\(reason)"])
        try? await Task.sleep(for: Self.outboxPause)
      }
      // The store is closed before it is opened anew.
      state.withLock { $0.bridge = nil }
    }
  }

  /// A channel's other end never changes, so the terms are read once.
  private func findOrigin() async {
    repeat {
      guard let terms = try? await ledger.terms(channel).terms else { continue }
      let origin = RouterReport.Origin(
        chain: terms.remoteChain.octets.hex, name: terms.place, ageMs: nil)
      return state.withLock { $0.origin = origin }
    } while (try? await Task.sleep(for: .seconds(2))) != nil
  }

  private func noteNews(of bridge: Bridge) {
    guard let back = bridge.status(of: .back), back.sourceAnswered, back.sourceFault == nil else {
      return
    }
    let now = RouterClock.now().steadyMs
    state.withLock { state in
      state.heardMs = now
      if back.targetFault == nil, state.hang == nil, state.outbox == nil { state.flowingMs = now }
    }
  }

  static func open(_ folder: URL, tables: [Table]) throws -> RocksStore {
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    var options = RocksOptions()
    options.blockCacheBytes = 8 << 20
    options.writeBufferBytes = 16 << 20
    options.writeAheadLogBytes = 64 << 20
    options.reservedDiskBytes = 256 << 20
    return try RocksStore(path: folder.path, tables: tables, options: options)
  }

  /// Takes note of what is waited for, and tells whoever reads the log.
  private func watch() {
    let running = state.withLock { state in
      // On a full disk it can be opened each time, and fails when it writes.
      if state.bridge != nil, state.started.duration(to: .now) >= Self.outboxPause {
        state.outbox = nil
      }
      return state.bridge
    }
    watchDisk()
    logSetAside()
    guard let bridge = running else { return }
    noteNews(of: bridge)
    for way in Bridge.Way.allCases {
      let fault = bridge.status(of: way).flatMap { status in
        status.sourceFault.map { told($0, of: way == .forth ? .chain : .system) }
          ?? status.targetFault.map { told($0, of: way == .forth ? .system : .chain) }
      }
      let (before, now) = state.withLock { state in
        let before = state.places[way]
        if before?.reason != fault {
          // A place that is away for different reasons is away since the first.
          state.places[way] = fault.map {
            Waiting(reason: $0, sinceMs: before?.sinceMs ?? RouterClock.now().wallMs)
          }
        }
        return (before, state.places[way])
      }
      if before == nil, let now {
        logger.warning(
          "waiting for external system",
          metadata: ["channel": "\(channel)", "reason": "\(now.reason)"])
      } else if before != nil, now == nil {
        logger.info("external system reachable", metadata: ["channel": "\(channel)"])
      }
    }
  }

  /// Set while the outbox's disk does not answer.
  var hang: String? { state.withLock(\.hang).map { "\(channel): \($0.reason)" } }

  private func watchDisk() {
    let hangs = disk.longestWait > Self.diskPatience
    guard hangs != (hang != nil) else { return }
    let reason = "the outbox does not answer: check the disk of \(folder.path)"
    let waiting = Waiting(reason: reason, sinceMs: RouterClock.now().wallMs)
    state.withLock { $0.hang = hangs ? waiting : nil }
    guard hangs else { return logger.notice("the outbox answers again") }
    logger.error("bridge hangs", metadata: ["channel": "\(channel)", "reason": "\(reason)"])
  }

  private func logSetAside() {
    guard let troubles = system.settingAside?.troubles else { return }
    let all = troubles.records + troubles.calls
    let logged = state.withLock { exchange(&$0.logged, with: Set(all.map(\.id))) }
    for aside in all where !logged.contains(aside.id) {
      logger.warning(
        "document set aside", metadata: ["channel": "\(channel)", "reason": "\(Self.words(aside))"])
    }
  }

  /// The two ends.
  private enum Place {
    case chain, system
  }

  private func told(_ fault: GatewayFault, of place: Place) -> String {
    switch (place, fault) {
    case (.chain, _): "\(chain.name): \(fault)"
    case (.system, .unreachable), (.system, .timedOut):
      "\(system.name) at \(system.url): \(fault): start its server, "
        + "or correct url in router.json"
    case (.system, _): "\(system.name) at \(system.url): \(fault)"
    }
  }

  func source(of way: Bridge.Way) -> String {
    switch way {
    case .forth: chain.name
    case .back: system.name
    }
  }

  func target(of way: Bridge.Way) -> String {
    switch way {
    case .forth: system.name
    case .back: chain.name
    }
  }
}

// What operators are told.
extension SystemBridge {
  /// Newest failures that a report has.
  private static let failuresTold = 20

  /// How the bridge stands.
  func report() async -> RouterReport.Gateway {
    let state = state.withLock { $0 }
    let troubles = system.settingAside?.troubles
    var lanes: [RouterReport.Lane] = []
    for way in Bridge.Way.allCases {
      let status = state.bridge?.status(of: way)
      // A report never queues behind a disk that hangs.
      let isSlow = disk.longestWait > .seconds(1)
      let failures =
        isSlow ? [] : (try? await disk.run { try state.bridge?.failures(of: way) }) ?? []
      let waiting = state.hang ?? state.outbox ?? state.places[way]
      let aside = (way == .forth ? troubles?.calls : troubles?.records) ?? []
      var lane = RouterReport.Lane(from: source(of: way), to: target(of: way))
      lane.carried = status?.pulled
      lane.waiting = status?.waiting
      lane.pending = status?.pending
      lane.underWay = status?.underWay
      lane.failures = status?.failures
      lane.newestFailures = failures.suffix(Self.failuresTold).map(Self.words)
      lane.codes = Dictionary(failures.map { ($0.code.description, 1) }, uniquingKeysWith: +)
      lane.reached = status?.sourceAnswered ?? false
      lane.why = waiting?.reason
      lane.sinceMs = waiting?.sinceMs
      lane.setAside = aside.count
      lane.oldestSetAside = aside.prefix(Self.failuresTold).map(Self.words)
      lanes.append(lane)
    }
    var report = RouterReport.Gateway(channel, system: system.name, lanes: lanes)
    report.unusableNodes = troubles?.nodes ?? []
    report.news = news(atMs: RouterClock.now().steadyMs)
    return report
  }

  /// `nil` until the channel's terms were read.
  func news(atMs now: UInt64) -> RouterReport.News? {
    state.withLock { state in
      func age(_ thenMs: UInt64) -> UInt64 { now - min(now, thenMs) }
      var origin = state.origin
      origin?.ageMs = state.flowingMs.map(age)
      return origin.map { RouterReport.News($0, heardAgoMs: state.heardMs.map(age)) }
    }
  }

  /// Each lane that stands or has documents under way, and each document that is set aside.
  func waiting() async -> [WaitingWork] {
    let lanes = await report().lanes.filter { $0.why != nil || $0.underWay ?? 0 > 0 }.map {
      WaitingWork(
        $0.why == nil ? .unsettled : .stalled, on: channel, count: $0.underWay ?? 0, cause: $0.why,
        sinceMs: $0.sinceMs)
    }
    guard let troubles = system.settingAside?.troubles else { return lanes }
    return lanes
      + (troubles.records + troubles.calls).map {
        WaitingWork(
          .setAside, on: channel, record: "\($0.id.origin)/\($0.id.key)", cause: $0.cause,
          sinceMs: $0.sinceMs)
      }
  }

  private static func words(_ aside: WireGatewaySetAside) -> String {
    "\(aside.id.origin)/\(aside.id.key): \(aside.cause)"
  }

  private static func words(_ failure: GatewayFailure) -> String {
    switch failure.stage {
    case .delivery: "\(failure.id): refused where it went: \(failure.code)"
    case .settlement: "\(failure.id): its outcome was not accepted: \(failure.code)"
    }
  }
}
