internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Listening
internal import NodeAPI
internal import NodeCore
internal import RocksStorage
internal import Synchronization
internal import TransactionPool
internal import Transport
internal import Wire

extension LedgerService {
  /// What keeps this node from getting a transaction ordered.
  var inTheWay: Obstacle? {
    Obstacle(
      isRegistered: isRegistered(), overview: watch.overview,
      cutOffMs: watch.cutOffMs(nowMs: Clock.now().steadyMs), heartbeatMs: admission.heartbeatMs)
  }

  func obstacle() async -> String? {
    let isDamaged = !(watch.overview?.damage.isEmpty ?? true)
    guard inTheWay != nil || failure.error != nil || ledger.tip == nil || isDamaged else {
      return nil
    }
    return why()
  }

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
      clockFault(overview?.clockBehindMs ?? 0), proposedRules.words(atMs: newestMs),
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
        ? "" : "another process uses this node's key, says \(complaining): stop one of them",
      shared.isEmpty ? "" : "several processes use the key of \(shared)",
    ].filter { !$0.isEmpty }.joined(separator: "; ")
  }

  private func doing(count: Int, newestMs: UInt64) -> String {
    if let error = failure.error {
      return error.isFullDevice ? "only reads are served: \(error)" : "stopping: \(error)"
    }
    if !isRegistered() { return notRegistered }
    let ageSeconds = (max(clock(), newestMs) - newestMs) / 1_000
    if let overview = watch.overview {
      if !overview.joining.isEmpty { return overview.joining }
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
      return "no new block for \(seconds) s, though all validators are linked: see what they say"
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
      return "nobody links this node: epoch \(epoch) registers another key for \(name). Give it "
        + "that one with 'yilian node key'"
    }
    // Who has blocks was linked before.
    return ledger.tip == nil
      ? "nobody links this node: epoch \(epoch) does not register it. Propose 'yilian governance "
        + "propose ID --add-observer \(name) KEY', or check its 'peers' in node.json if that is "
        + "decided already"
      : "nobody links this node: epoch \(epoch) no longer registers it. Stop it if it was removed "
        + "on purpose, or propose 'yilian governance propose ID --add-observer \(name) KEY'"
  }

  func metrics() async -> String {
    let status = await status()
    let stages = status.stages
    let counts = watch.counts
    let rows: [(name: String, type: String, help: String, value: UInt64)] = [
      ("height", "gauge", "Newest finalised block.", status.height),
      ("executed_height", "gauge", "Newest executed block.", status.executedHeight),
      ("proven_height", "gauge", "Newest height a header commits to.", status.provenHeight),
      ("held_from_height", "gauge", "Oldest block whose content the node has.", status.heldFrom),
      (
        "archived_height", "gauge", "Newest block whose content is in the archive.",
        status.archivedTo
      ),
      ("log_records", "gauge", "Records in the operation log.", status.logSize),
      ("pool_transactions", "gauge", "Transactions that wait.", status.poolTransactions),
      ("pool_bytes", "gauge", "Bytes that wait.", status.poolBytes),
      ("resident_bytes", "gauge", "Memory in use.", status.residentBytes),
      ("disk_bytes", "gauge", "Bytes of the database.", status.diskBytes),
      (
        "disk_free_bytes", "gauge",
        "Bytes free on its device; below 1 GiB nothing is written.", status.diskFreeBytes
      ),
      ("open_files", "gauge", "Files and connections of the process.", status.openFiles),
      ("open_files_max", "gauge", "How many it may have.", status.openFilesMax),
      ("epoch", "gauge", "Period of office of the validators.", status.epoch),
      (
        "rules_version", "gauge", "Version of the chain's rules that is in force.",
        status.rulesVersion
      ),
      (
        "rules_known", "gauge", "Newest version of the rules that this program has.",
        status.rulesKnown
      ),
      ("view", "gauge", "Current view of the epoch.", status.view),
      ("view_age_milliseconds", "gauge", "Time in the current view.", status.viewAgeMs),
      (
        "validators_reachable", "gauge", "Validators linked, this one counted.",
        UInt64(status.reachable)
      ),
      ("quorum", "gauge", "Votes that make a certificate.", UInt64(status.quorum)),
      ("batches", "gauge", "Batches held and not ordered.", status.batches),
      ("batch_bytes", "gauge", "Their bytes.", status.batchBytes),
      ("evidence_total", "counter", "Lies of validators that were proven.", counts.evidence),
      (
        "invalid_blocks_total", "counter", "Proposed blocks that were not valid.",
        counts.invalidBlocks
      ),
      (
        "catch_up_requests_total", "counter", "Requests for final blocks of peers.",
        counts.catchUps
      ),
      (
        "damaged_blocks_total", "counter", "Stored blocks that were found damaged.",
        counts.damaged
      ),
      (
        "repaired_blocks_total", "counter", "Damaged blocks that were repaired.",
        counts.repaired
      ),
      (
        "uninspected_height", "gauge",
        "The search for damage has still to look at blocks up to this one; 0 if at none.",
        watch.overview?.uninspectedHeight ?? 0
      ),
      (
        "shared_keys", "gauge", "Peers whose key several processes use.",
        UInt64(links.metrics.peers.values.count(where: \.isKeyShared))
      ),
      (
        "own_key_shared", "gauge", "Peers that say another process uses this node's key.",
        UInt64(links.metrics.peers.values.count(where: \.saysOwnKeyIsShared))
      ),
      ("cpu_milliseconds_total", "counter", "CPU time of the process.", status.cpuMs),
      ("records_total", "counter", "Calls executed since the start.", stages.records),
      ("transactions_total", "counter", "Transactions since the start.", stages.transactions),
      ("blocks_total", "counter", "Blocks since the start.", stages.blocks),
    ]
    let times: [(stage: String, nanoseconds: UInt64)] = [
      ("decode", stages.decodeNs), ("verify", stages.verifyNs), ("journal", stages.journalNs),
      ("sign", stages.signNs), ("execute", stages.executeNs), ("merkle", stages.merkleNs),
      ("store", stages.storeNs),
    ]
    var text = ""
    for row in rows {
      text += "# HELP yilian_\(row.name) \(row.help)\n# TYPE yilian_\(row.name) \(row.type)\n"
      text += "yilian_\(row.name) \(row.value)\n"
    }
    let overview = watch.overview
    text += "# HELP yilian_clock_behind_milliseconds Others' clocks less this node's.\n"
    text += "# TYPE yilian_clock_behind_milliseconds gauge\n"
    text += "yilian_clock_behind_milliseconds \(overview?.clockBehindMs ?? 0)\n"
    text += "# HELP yilian_validator_silent_views Views since a validator was heard to vote.\n"
    text += "# TYPE yilian_validator_silent_views gauge\n"
    for peer in overview?.peers ?? [] {
      guard let voted = peer.votedView else { continue }
      let silent = status.view - min(status.view, voted)
      text += "yilian_validator_silent_views{validator=\"\(peer.name)\"} \(silent)\n"
    }
    text += "# HELP yilian_refused_messages_total Messages of peers that were refused.\n"
    text += "# TYPE yilian_refused_messages_total counter\n"
    for (reason, count) in counts.refused.sorted(by: { $0.key < $1.key }) {
      text += "yilian_refused_messages_total{reason=\"\(reason)\"} \(count)\n"
    }
    text += "# HELP yilian_refused_connections_total Connections of links that were refused.\n"
    text += "# TYPE yilian_refused_connections_total counter\n"
    for (reason, count) in links.metrics.refused.sorted(by: { $0.key.rawValue < $1.key.rawValue }) {
      text += "yilian_refused_connections_total{reason=\"\(reason)\"} \(count)\n"
    }
    text += "# HELP yilian_stage_cpu_nanoseconds_total CPU time by stage since the start.\n"
    text += "# TYPE yilian_stage_cpu_nanoseconds_total counter\n"
    for time in times {
      text += "yilian_stage_cpu_nanoseconds_total{stage=\"\(time.stage)\"} \(time.nanoseconds)\n"
    }
    return text
  }
}
