internal import BucketArchives
internal import Buckets
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import NetworkLayout
internal import NodeCore
internal import Synchronization
internal import Telemetry
internal import TransactionPool
internal import Transport
internal import Wire

// docs/reference/metrics.md lists these metrics, and packaging/monitoring names them: tests
// compare all three.
extension LedgerService {
  private typealias Sample = Exposition.Sample

  func metrics() async -> String {
    let status = await status()
    var page = Exposition()
    page.addProcess(version: status.version)
    addNode(status, to: &page)
    addChain(status, to: &page)
    addWork(status, to: &page)
    addStore(status, to: &page)
    if let overview = watch.overview {
      addConsensus(overview, to: &page)
      addPeers(overview, to: &page)
    }
    addFaultsOfPeers(to: &page)
    watch.requests.add(to: &page)
    return page.text
  }

  private func addNode(_ status: WireStatusResponse, to page: inout Exposition) {
    page.gauge(
      "yilian_node_info", "The node's name and its chain.",
      [Sample(["node": status.node, "chain": status.name], 1)])
    page.gauge("yilian_ready", "1 while /readyz answers 200.", isReady)
    let configuration = watch.configuration
    page.gauge(
      "yilian_configuration_valid", "0 if the newest reload was refused.", configuration.isValid)
    page.gauge(
      "yilian_configuration_restart_needed", "1 if changed fields wait for a restart.",
      configuration.needsRestart)
    page.gauge(
      "yilian_api_confined", "1 if clients are served on loopback only, for lack of TLS.",
      confinement != nil)
    page.addBackup(seconds: configuration.backup?.seconds)
    if let expiry = configuration.certificateExpiry {
      page.gauge(
        "yilian_certificate_expiry_timestamp_seconds", "When the API's certificate expires.", expiry
      )
    }
  }

  private func addChain(_ status: WireStatusResponse, to page: inout Exposition) {
    page.gauge("yilian_height", "Newest finalized block.", status.height)
    page.gauge("yilian_executed_height", "Newest executed block.", status.executedHeight)
    page.gauge("yilian_proven_height", "Newest height a header commits to.", status.provenHeight)
    page.gauge(
      "yilian_block_age_seconds", "Time since the newest block arrived, or since the start.",
      Duration.milliseconds(watch.blockAgeMs(nowMs: Clock.now().steadyMs)))
    page.gauge(
      "yilian_heartbeat_seconds", "Time between two blocks of an idle chain.",
      Duration.milliseconds(admission.heartbeatMs))
    page.gauge(
      "yilian_chain_ahead_seconds", "By how much the newest block's time is ahead of this clock.",
      Duration.milliseconds(chainAheadMs))
    page.gauge("yilian_log_records", "Records in the operation log.", status.logSize)
    page.gauge("yilian_epoch", "The current epoch of the validator set.", status.epoch)
    page.gauge("yilian_validators", "Validators of the epoch.", status.validators)
    page.gauge("yilian_rules_version", "Protocol version in force.", status.rulesVersion)
    page.gauge("yilian_rules_known", "Newest protocol version known.", status.rulesKnown)
  }

  private func addWork(_ status: WireStatusResponse, to page: inout Exposition) {
    page.gauge("yilian_pool_transactions", "Transactions that wait.", status.poolTransactions)
    page.gauge("yilian_pool_bytes", "Bytes of transactions that wait.", status.poolBytes)
    page.gauge(
      "yilian_pool_limit_bytes", "Bytes that may wait.", admission.pool.withLock { $0.limits.bytes }
    )
    page.gauge("yilian_batches", "Batches held and not ordered.", status.batches)
    page.gauge("yilian_batch_bytes", "Bytes of batches held and not ordered.", status.batchBytes)
    let work = status.stages
    page.counter("yilian_records_total", "Calls executed.", work.records)
    page.counter("yilian_transactions_total", "Transactions executed.", work.transactions)
    page.counter("yilian_blocks_total", "Blocks executed.", work.blocks)
    page.counter(
      "yilian_refused_calls_total", "Executed calls that a contract refused.",
      stages.refusedCalls.counts.samples(by: "code"))
    let nanoseconds = [
      "decode": work.decodeNs, "verify": work.verifyNs, "journal": work.journalNs,
      "sign": work.signNs, "execute": work.executeNs, "merkle": work.merkleNs,
      "store": work.storeNs,
    ]
    page.counter(
      "yilian_stage_cpu_seconds_total", "CPU time by stage.",
      nanoseconds.mapValues { Duration.nanoseconds($0) }.samples(by: "stage"))
  }

  private func addStore(_ status: WireStatusResponse, to page: inout Exposition) {
    page.gauge("yilian_disk_bytes", "Bytes of the database.", status.diskBytes)
    page.gauge(
      "yilian_disk_free_bytes", "Bytes free on the database's device; below 1 GiB writing ends.",
      status.diskFreeBytes)
    page.gauge(
      "yilian_index_memory_bytes", "Memory of the index, which grows with the assets.",
      ledger.indexMemoryBytes)
    page.gauge(
      "yilian_held_from_height", "Oldest block whose content is here; above 1, history is missing.",
      status.heldFrom)
    page.gauge(
      "yilian_history_fetched_height", "Newest block of the missing history that is fetched.",
      watch.overview?.fetchedHeight ?? 0)
    page.gauge("yilian_archived_height", "Newest block in the archive.", status.archivedTo)
    page.counter(
      "yilian_bucket_failures_total", "Failed reads and writes of the archive's bucket.",
      inBucket?.failures.count ?? 0)
    let (overview, counts) = (watch.overview, watch.counts)
    page.gauge(
      "yilian_damaged", "1 while stored data is known to be damaged.",
      overview?.damage.isEmpty == false)
    page.counter("yilian_damaged_blocks_total", "Stored blocks found damaged.", counts.damaged)
    page.counter("yilian_repaired_blocks_total", "Damaged blocks repaired.", counts.repaired)
    page.gauge(
      "yilian_uninspected_height", "Newest block that the search for damage has still to read.",
      overview?.uninspectedHeight ?? 0)
  }

  private func addConsensus(_ overview: Overview, to page: inout Exposition) {
    page.gauge("yilian_view", "Current view of the epoch.", overview.view)
    page.gauge(
      "yilian_view_age_seconds", "Time in the current view.",
      Duration.milliseconds(overview.viewAgeMs))
    page.gauge("yilian_quorum", "Votes that make a certificate.", overview.quorum)
    page.gauge(
      "yilian_validators_reachable", "Validators linked, this one counted.", overview.reachable)
    page.gauge(
      "yilian_clock_behind_seconds", "Other validators' clocks less this node's.",
      Duration.milliseconds(overview.clockBehindMs))
    // Observers hear no votes.
    guard let own = overview.validator else { return }
    var (votes, silentViews) = ([own: overview.abstention.isEmpty], [String: UInt64]())
    for peer in overview.peers {
      guard let voted = peer.votedView else { continue }
      let silent = overview.view - min(overview.view, voted)
      silentViews[peer.name] = silent
      votes[peer.name] = peer.isLinked && silent <= Self.silentViewsMax
    }
    page.gauge(
      "yilian_validator_voting", "1 if a validator is linked and has voted lately.",
      votes.samples(by: "validator"))
    page.gauge(
      "yilian_validator_silent_views", "Views since a validator was heard to vote.",
      silentViews.samples(by: "validator"))
  }

  /// Late votes are read only every few views: twice the leaders' patience leaves room for that.
  private static let silentViewsMax: UInt64 = 16

  private func addPeers(_ overview: Overview, to page: inout Exposition) {
    func samples<Value: MetricValue>(_ value: (Overview.Peer) -> Value?) -> [Sample] {
      overview.peers.compactMap { peer in
        value(peer).map { Sample(["peer": allowed.name(of: peer)], $0) }
      }
    }
    page.gauge("yilian_peer_linked", "1 while a peer is linked.", samples { $0.isLinked })
    page.gauge("yilian_peer_height", "Newest block a peer reports.", samples { $0.status?.height })
    page.gauge(
      "yilian_peer_clock_ahead_seconds", "A validator's clock less this node's.",
      samples { $0.clockAheadMs.map { Duration.milliseconds($0) } })
    page.gauge(
      "yilian_peer_rules_known", "Newest protocol version that a peer's program has.",
      samples { $0.status?.rulesKnown })
    page.gauge(
      "yilian_peer_info", "The version that a peer reports.",
      overview.peers.compactMap { peer in
        peer.version.map { Sample(["peer": allowed.name(of: peer), "version": $0], 1) }
      })
    page.gauge(
      "yilian_peers_of_other_version", "Linked peers with another version or other known rules.",
      otherVersions.count)
  }

  private func addFaultsOfPeers(to page: inout Exposition) {
    let (counts, links) = (watch.counts, links.metrics)
    page.counter("yilian_evidence_total", "Proven equivocations by validators.", counts.evidence)
    page.counter("yilian_invalid_blocks_total", "Invalid proposed blocks.", counts.invalidBlocks)
    page.counter("yilian_catch_up_requests_total", "Requests for peers' blocks.", counts.catchUps)
    page.gauge(
      "yilian_shared_keys", "Peers whose key several processes use.",
      links.peers.values.count(where: \.isKeyShared))
    page.gauge(
      "yilian_own_key_shared", "Peers that report another process using this node's key.",
      links.peers.values.count(where: \.saysOwnKeyIsShared))
    page.counter(
      "yilian_refused_messages_total", "Messages of peers that were refused.",
      counts.refused.samples(by: "reason"))
    page.counter(
      "yilian_refused_connections_total", "Connections of links that were refused.",
      links.refused.sorted { $0.key.rawValue < $1.key.rawValue }.map {
        Sample(["reason": "\($0.key)"], $0.value)
      })
  }
}
