internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import TestLedger
internal import Wire

extension Simulation {
  /// K3 and K1 on what the ledgers hold in the end, read record by record.
  func checkLedgers() throws {
    for node in nodes {
      guard let reason = node.disk.indexFaults.first else { continue }
      checker.fault("K6: node \(node.number) built its index anew: \(reason)")
    }
    var calls: [Digest: Int] = [:]
    for submission in clients.submissions {
      calls[submission.transaction.id] = submission.transaction.calls.count
    }
    let provable = self.provable
    var first: (node: Int, log: [LogRecord])?
    // Who holds everything comes first; others are compared from where they begin.
    let whole = nodes.filter { $0.isHonest && $0.ledger?.recordsHeldFrom == 0 }
    let others = nodes.filter { $0.isHonest && $0.ledger?.recordsHeldFrom ?? 0 > 0 }
    for node in whole + others {
      guard let ledger = node.ledger else { continue }
      let held = ledger.recordsHeldFrom
      guard held == 0 || first != nil else { continue }
      let before = Array((first?.log ?? []).prefix(Int(held)))
      let log = try before + ledger.records(held..<ledger.executed.logSize)
      var receipts: [Digest: Int] = [:]
      for case .receipt(let bytes) in log {
        receipts[try Receipt(decoding: bytes).transactionID, default: 0] += 1
      }
      checker.finished(
        node: node.number, height: ledger.executed.height, receipts: receipts, calls: calls)
      try checkRules(log, node)
      let reported = try log.compactMap(proof)
      proofs = max(proofs, reported.count)
      checker.finished(node: node.number, reported: reported, provable: provable)
      // Heights may differ: some follow a little behind.
      if let first, zip(first.log, log).contains(where: { $0 != $1 }) {
        checker.fault("K1: the logs of nodes \(first.node) and \(node.number) differ")
      }
      first = first ?? (node.number, log)
    }
  }

  /// K8 on the events of a ledger: which operation a note has says which rules executed it.
  private func checkRules(_ log: [LogRecord], _ node: SimulatedNode) throws {
    notes = [:]
    var raisedAt = UInt64.max
    for case .event(let bytes) in log {
      let event = try AssetEvent(decoding: bytes)
      if event.asset == ChainSettings.asset, event.height > 0 { raisedAt = event.height }
      guard event.asset.namespace == Notes.namespace else { continue }
      let version: UInt64 = event.height > raisedAt ? 2 : 1
      notes[version, default: 0] += 1
      if event.operation != (version == 2 ? "write" : "put") {
        checker.fault("K8: node \(node.number) wrote \(event.operation) at \(event.height)")
      }
    }
  }

  /// K10.
  func checkObservers() {
    let boundMs = UInt64(options.maxFaulty + 2) * options.networkDelayMs + options.executionMs
    guard options.isCalm, observersLateMs > boundMs else { return }
    checker.fault("K10: an observer was \(observersLateMs) ms late, more than \(boundMs) ms")
  }

  /// The lie that a record of the log proves, if it does; never an honest key's (K4).
  private func proof(_ record: LogRecord) throws -> Checker.Lie? {
    guard case .event(let bytes) = record else { return nil }
    let event = try AssetEvent(decoding: bytes)
    guard event.asset == Governance.evidence else { return nil }
    let proof = try WireEquivocation(strict: event.details, limit: Limits.valueBytes)
    let accused = PeerID(key: proof.signingKey.octets)
    if nodes.contains(where: { $0.id == accused && $0.isHonest }) {
      checker.fault("K4: the ledger accuses \(accused) of two votes")
    }
    return Checker.Lie(epoch: proof.first.epoch, validator: proof.validator)
  }

  /// Lies of the running epoch that must be proven in the end.
  private var provable: [Checker.Lie] {
    let epoch = nodes.filter(\.isHonest).compactMap { $0.ledger?.epoch.number }.max() ?? 0
    let lives = nodes.filter(\.isRunning).map { ($0.number, $0.life) }
    return checker.provable(epoch: epoch, lives: Dictionary(uniqueKeysWithValues: lives))
  }

  /// Those that some honest ledger has no proof of yet.
  func missingProofs() throws -> [Checker.Lie] {
    let lies = provable
    guard !lies.isEmpty else { return [] }
    var missing: Set<Checker.Lie> = []
    for node in nodes where node.isHonest {
      guard let ledger = node.ledger else { continue }
      let proven = try ledger.asset(Governance.evidence).map { state in
        try WireEvidence(strict: state.value, limit: Limits.valueBytes).equivocations.map {
          Checker.Lie(epoch: $0.first.epoch, validator: $0.validator)
        }
      }
      missing.formUnion(Set(lies).subtracting(proven ?? []))
    }
    return lies.filter(missing.contains)
  }
}
