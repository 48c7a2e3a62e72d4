internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Listening
internal import NodeCore
internal import RocksStorage
internal import Synchronization
internal import Telemetry
internal import TransactionPool
internal import Transport
internal import Wire

extension LedgerService {
  /// What keeps this node from getting a transaction ordered.
  var inTheWay: Obstacle? {
    Obstacle(
      isRegistered: isRegistered(), watch: watch, nowMs: Clock.now().steadyMs,
      heartbeatMs: admission.heartbeatMs)
  }

  /// Whether clients should be sent here.
  var isReady: Bool {
    let isUnsound = watch.overview.map { !$0.damage.isEmpty || $0.hasWrongClock } ?? false
    return inTheWay == nil && failure.error == nil && ledger.tip != nil && !isUnsound
      && (certificateDaysLeft ?? 0) >= 0
  }

  func obstacle() async -> String? { isReady ? nil : why() }

  func status() async -> WireStatusResponse {
    // A storage fault here shows in every other answer.
    let tip = (try? ledger.certified(atOrBelow: .max))?.header
    let executed = ledger.executed
    var status = WireStatusResponse()
    status.name = ledger.genesis.name
    status.chainID = ledger.genesis.chainID.bytes.data
    status.suite = ledger.suite.id.name
    status.node = name
    status.height = tip?.height ?? 0
    status.executedHeight = executed.height
    status.provenHeight = tip?.executed.height ?? 0
    status.timeMs = tip?.timeMs ?? ledger.genesis.timeMs
    status.view = tip?.view ?? 0
    status.logSize = executed.logSize
    let (count, bytes) = admission.pool.withLock { ($0.count, $0.byteCount) }
    status.poolTransactions = UInt64(count)
    status.poolBytes = UInt64(bytes)
    status.validators = UInt32(ledger.epoch.validators.validators.count)
    status.faultsTolerated = UInt32(ledger.epoch.validators.maxFaulty)
    status.residentBytes = ProcessUsage.residentBytes
    status.cpuMs = ProcessUsage.cpuMs
    status.diskBytes = store.approximateSizeOnDisk
    status.diskFreeBytes = store.freeDiskBytes ?? 0
    status.openFiles = UInt64(OpenFiles.count)
    status.openFilesMax = UInt64(OpenFiles.limit)
    status.version = Node.version
    status.rulesVersion = admission.rules.settings.rulesVersion
    status.rulesKnown = admission.rules.newestKnown
    status.stages = stages.wire
    if let overview = watch.overview { add(overview, to: &status) }
    status.heldFrom = ledger.heldFrom
    status.archivedTo = (try? ledger.archivedPart())?.height ?? 0
    status.why = why()
    return status
  }

  private func add(_ overview: Overview, to status: inout WireStatusResponse) {
    status.epoch = overview.epoch
    status.view = overview.view
    status.viewAgeMs = overview.viewAgeMs
    status.quorum = UInt32(overview.quorum)
    status.reachable = UInt32(overview.reachable)
    status.batches = UInt64(overview.batches)
    status.batchBytes = UInt64(overview.batchBytes)
    status.isValidator = overview.validator != nil
    status.peers = overview.peers.map { peer in
      var state = WirePeerState()
      state.name = peer.name
      state.key = peer.id.key.data
      state.isLinked = peer.isLinked
      state.height = peer.status?.height ?? 0
      state.view = peer.status?.view ?? 0
      state.heardMsAgo = peer.statusAgeMs
      state.clockAheadMs = peer.clockAheadMs ?? 0
      state.votedView = peer.votedView ?? 0
      state.version = peer.version ?? ""
      state.rulesKnown = peer.status?.rulesKnown ?? 0
      return state
    }
  }

  /// What the node is doing, or why it does not advance, and what is wrong with it, in one line.
  func why() -> String {
    let overview = watch.overview
    let count = admission.pool.withLock { $0.count }
    let newestMs = ledger.tip?.header.timeMs ?? ledger.genesis.timeMs
    return [
      doing(count: count, newestMs: newestMs), sharedKeys, overview?.abstention, overview?.damage,
      strangersFault, clockFault(overview?.clockBehindMs ?? 0), timeFault,
      proposedRules.words(atMs: newestMs),
      certificateFault, confinement, missingHistory, mixedVersions,
    ].compactMap { $0 }.filter { !$0.isEmpty }.joined(separator: "; ")
  }

  /// Blocks of a leader whose clock is 10 s ahead are refused; one that is behind refuses others'.
  private func clockFault(_ behindMs: Int64) -> String? {
    let seconds = behindMs.magnitude / 1_000
    guard seconds >= 2 else { return nil }
    return behindMs > 0
      ? "this node's clock is \(seconds) s slow: check its time service (NTP)"
      : "this node's clock is \(seconds) s fast: check its time service (NTP)"
  }

  /// By how much the newest block's time is ahead of this node's clock.
  var chainAheadMs: UInt64 {
    let newestMs = ledger.tip?.header.timeMs ?? 0
    return newestMs - min(newestMs, clock())
  }

  /// That the chain's time is not this node's.
  private var timeFault: String? {
    if chainAheadMs > NodeCore.Bound.clockSkewMs {
      return "the chain's time is \(chainAheadMs / 1_000) s ahead of this node's clock: if this "
        + "clock is right, a validator's was wrong, and the chain's time stands until it is reached"
    }
    guard let heldBackMs = watch.overview?.heldBackMs, heldBackMs > 0 else { return nil }
    return "this node's clock is \(heldBackMs / 1_000) s further than expected: its blocks follow "
      + "within three minutes, unless the clock is set back"
  }

  private var strangersFault: String? {
    guard watch.overview?.isCutOff == true, let reason = allowed.refusal(at: Clock.now()) else {
      return nil
    }
    return "a peer answers with a key that this node does not know, and \(reason): if that is its "
      + "key of today, name it under 'peers' in node.json"
  }

  private var certificateFault: String? {
    guard let days = certificateDaysLeft else { return nil }
    return days < 0
      ? "the certificate has expired: replace it and send SIGHUP"
      : "the certificate expires within \(days + 1) days: replace it and send SIGHUP"
  }

  private var missingHistory: String? {
    let height = ledger.heldFrom
    guard height > 1 else { return nil }
    guard let doing = watch.overview?.history, !doing.isEmpty else {
      return "this node lacks the history before block \(height): restore a backup that has it "
        + "with 'yilian node restore', here or at a peer"
    }
    return "this node lacks the history before block \(height): \(doing)"
  }

  private var mixedVersions: String? {
    let others = otherVersions.joined(separator: ", ")
    let own = "\(Node.version)/\(admission.rules.newestKnown)"
    return others.isEmpty ? nil : "mixed network (version/rules): this node has \(own), \(others)"
  }

  /// Which keys several processes use, in words; empty if none.
  private var sharedKeys: String {
    let peers = links.metrics.peers
    func names(_ isMeant: (LinkMetrics.Peer) -> Bool) -> String {
      peers.filter { isMeant($0.value) }.keys.map { key in
        let name = watch.overview?.peers.first { $0.id.key == key.bytes }?.name ?? ""
        return name.isEmpty ? "\(key)" : name
      }.sorted().joined(separator: ", ")
    }
    let (complaining, shared) = (names(\.saysOwnKeyIsShared), names(\.isKeyShared))
    return [
      complaining.isEmpty
        ? "" : "another process uses this node's key, reports \(complaining): stop one of them",
      shared.isEmpty ? "" : "several processes use the key of \(shared)",
    ].filter { !$0.isEmpty }.joined(separator: "; ")
  }

  private func doing(count: Int, newestMs: UInt64) -> String {
    if let error = failure.error {
      return error.isFullDevice ? "only reads are served: \(error)" : "stopping: \(error)"
    }
    let hangMs = watch.hangMs(nowMs: Clock.now().steadyMs)
    if hangMs > Obstacle.hangMs {
      return "this node has been stuck in one step for \(hangMs / 1_000) s: check that its disk "
        + "answers, and see its log"
    }
    if !isRegistered() { return notRegistered }
    let ageSeconds = (max(clock(), newestMs) - newestMs) / 1_000
    if let overview = watch.overview {
      if !overview.joining.isEmpty { return overview.joining }
      if !overview.missingBlock.isEmpty { return overview.missingBlock }
      if let height = overview.catchingUpTo {
        return "catching up: height \(overview.height) of \(height)"
      }
      let lag = overview.height - min(overview.height, overview.executedHeight)
      if lag > 4 { return "executing: \(lag) final blocks wait" }
      let isSlow = overview.viewAgeMs >= 1_000 || overview.reachable < overview.quorum
      if isSlow, !overview.waitsFor.isEmpty {
        return "view \(overview.view) since \(overview.viewAgeMs / 1_000) s: waits for "
          + overview.waitsFor
      }
      if overview.isCutOff || inTheWay == .chainStands {
        // The time since genesis says nothing of a node that has no block yet.
        return standstill(
          overview, seconds: ledger.tip == nil ? overview.blockAgeMs / 1_000 : ageSeconds)
      }
      // Who does not vote is not idle: what it waits for comes next.
      if count == 0, !overview.abstention.isEmpty { return "" }
    }
    if count > 0, ageSeconds >= 5 {
      return "\(count) transactions wait and no block was made for \(ageSeconds) s"
    }
    return count > 0
      ? "ordering \(count) transactions" : "idle: nothing waits, newest block \(ageSeconds) s ago"
  }

  /// That no new block comes, since when, and whom this node cannot reach.
  private func standstill(_ overview: Overview, seconds: UInt64) -> String {
    let missing = overview.unlinked.joined(separator: ", ")
    if missing.isEmpty {
      return "no new block for \(seconds) s, though all validators are linked: check their status"
    }
    // Nobody tells an observer that it was removed: its links end with that decision.
    return overview.validator == nil && overview.isCutOff
      ? "no new block for \(seconds) s: no link to \(missing). If they run, the chain may have "
        + "removed this node: see 'yilian governance nodes'"
      : "no new block for \(seconds) s: no link to \(missing)"
  }

  /// That nobody links this node, and what to do: it may be new, have an old key, or be removed.
  private var notRegistered: String {
    let epoch = ledger.epoch.number
    if allowed.registers(name) {
      return
        "no peer links to this node: epoch \(epoch) registers another key for \(name). Give it "
        + "that one with 'yilian node key'"
    }
    // Who has blocks was linked before.
    return ledger.tip == nil
      ? "no peer links to this node: epoch \(epoch) does not register it. Propose 'yilian "
        + "governance propose ID --add-observer \(name) KEY', or check its 'peers' in node.json "
        + "and their firewalls if that is decided already"
      : "no peer links to this node: epoch \(epoch) no longer registers it. Stop it if it was "
        + "removed on purpose, or propose 'yilian governance propose ID --add-observer \(name) "
        + "KEY'"
  }
}
