internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import Storage

// What ends a running node, in words: names instead of indexes, and what people can do.
extension NodeFault {
  /// - Parameter ledger: Knows the names and heights that the error does not.
  init(_ error: any Error, _ ledger: Ledger) {
    switch error {
    case let fault as NodeFault: self = fault
    case let fault as LedgerFault: self = .ledger(fault)
    case let fault as StateFault: self = .core(.state(fault))
    case NodeCoreFault.ledger(let fault): self = .ledger(fault)
    case NodeCoreFault.safetyBreach(let breach): self = .forked(Self.words(breach, ledger))
    case let fault as NodeCoreFault: self = .core(fault)
    default: self = .stopped("\(error)")
    }
  }

  /// Whether there was no room to write, so that what is stored can still be read.
  var isFullDevice: Bool {
    if case .ledger(.storage(.full(reason: _))) = self { true } else { false }
  }

  static func words(_ fault: NodeCoreFault) -> String {
    switch fault {
    case .ledger(let fault): "\(NodeFault.ledger(fault))"
    case .journal(let number, let fault):
      "record \(number) of the consensus journal cannot be read: \(fault). \(replaceData)"
    case .state(.unavailable(let reason)):
      "stored data cannot be read: \(reason). If the next start reports the same: \(replaceData)"
    case .state(let fault): "\(fault)"
    case .signing(let fault): "cannot sign: \(fault)"
    case .safetyBreach(let breach):
      "more validators are Byzantine than the chain tolerates: \(breach)"
    case .diverged(let height, let expected, let found):
      "a quorum reached another state at height \(height) than this node: index root "
        + "\(expected.indexRoot) and log root \(expected.logRoot), here \(found.indexRoot) and "
        + "\(found.logRoot). Compare this program's version with that of the others. If it is the "
        + "same, the data is wrong: \(replaceData)"
    }
  }

  private static func words(_ breach: Replica.SafetyBreach, _ ledger: Ledger) -> String {
    let (first, second): (Certificate?, Certificate) =
      switch breach {
      case .conflictingCertificates(let first, let second): (first, second)
      // What this node holds was finalized by the certificate of its block, if it has one.
      case .abandonedBlock(let tip, let certificate):
        (block(tip.block, ledger)?.finalization, certificate)
      }
    let heights = [first, second].compactMap { $0?.subject.block }
      .compactMap { block($0, ledger)?.header.height }
    let place =
      heights.min().map { "height \($0)" }
      ?? "a height above \(ledger.tip?.header.height ?? 0)"
    let signers = second.signers.filter { first?.signers.contains($0) ?? true }
    let validators = (try? ledger.epoch(second.subject.epoch))?.validators.validators ?? []
    let names = signers.map { validators.indices.contains($0) ? validators[$0].name : "\($0)" }
    return
      "the chain has two histories: \(names.joined(separator: ", ")) signed both, at \(place), "
      + "in view \(second.subject.view) of epoch \(second.subject.epoch). An old copy of their "
      + "data was put back, or they equivocated. Keep the data directories of all validators. "
      + "Let their administrators agree on one history ('yilian network status' shows each node's "
      + "height); nodes that have the other one start again without their data directory"
  }

  /// A block of the newest, or a proposed one.
  private static func block(_ hash: Digest, _ ledger: Ledger) -> StoredBlock? {
    if let proposal = try? ledger.proposal(hash) { return proposal }
    let newest = ledger.tip?.header.height ?? 0
    return (newest - min(newest, Limits.executionLag)...newest).lazy
      .compactMap { (try? ledger.block(at: $0)) ?? nil }.first { $0.header.hash == hash }
  }
}
