internal import Backup
internal import BuiltinContracts
package import Cryptography
package import LedgerModel
internal import LedgerStore
internal import Storage
internal import SwiftProtobuf
internal import Wire

/// The chain that continues a stopped one. It follows from that chain and the terms alone, so all
/// founders get the same one.
///
/// - Source: docs/spec/39-successors.md.
package struct Successor {
  /// The choices on which the founders agree.
  package struct Terms {
    /// Of the header to name; `nil` for the last certified one.
    package var height: UInt64?
    /// Each replaces the key of the node of its name, or else becomes a validator.
    package var keys: [PublicIdentity] = []
    /// The names of nodes that leave.
    package var leaving: [String] = []

    package init() {}
  }

  package enum Stage { case blocks, records }
  /// Gets a stage, how much of it is done, and its total.
  package typealias Progress = (Stage, UInt64, UInt64) -> Void

  package let genesis: Genesis
  /// Records of the last blocks, to whose results no header commits yet.
  package let uncommittedRecords: UInt64
  /// `nil` unless the predecessor is a legacy chain.
  package let legacy: LegacyGaps?
  /// Whether it must compare with a bank or a neighbour before money moves.
  package let holdsMoney: Bool

  /// - Parameter scratch: An empty store with the tables of a ledger.
  init(
    of ledger: StoppedLedger, terms: Terms, scratch: any KeyValueStore, file: FirstStateFile,
    progress: Progress
  ) throws {
    let suite = ledger.genesis.suite
    // First, so that a mistake in the terms shows at once.
    let nodes = try terms.nodes(after: try ledger.asset(Registry.validators).value, suite: suite)
    let draft = FirstStateDraft(in: scratch, suite: suite)
    try ledger.eachInheritedContent(draft.add)
    let end = try ProvenEnd(of: ledger, at: terms.height) { block in
      for batch in block.batches { try ledger.contents(ofBatch: batch).forEach(draft.add) }
      progress(.blocks, block.header.height, ledger.height)
    }
    let trails = Trails(draft: draft, end: end.header)
    var conversion = ledger.isLegacy ? LegacyConversion(of: ledger, into: trails) : nil
    var comparison = FirstComparison()
    try History(ledger: ledger, end: end).read { record in
      switch record {
      case .receipt(let receipt): try trails.append(receipt)
      case .event(let event, let value):
        var step = try trails.step(for: event, value: value)
        try conversion?.convert(&step)
        try step.forgetHeightsAndEpochs()
        if !ledger.isLegacy { try comparison.note(step) }
        try trails.append(step)
      }
      progress(.records, draft.logSize, end.newest.logSize)
    }
    legacy = try conversion?.finish()
    holdsMoney = try comparison.finish(in: trails)
    try trails.found(Registry.validators, with: nodes)
    let state = try file.write { try draft.finish($0) }
    genesis = try Self.genesis(after: ledger, end: end, nodes: nodes, firstState: state)
    uncommittedRecords = end.newest.logSize - end.certified.logSize
  }

  private static func genesis(
    after ledger: StoppedLedger, end: ProvenEnd, nodes: WireValidatorSetRecord, firstState: Digest
  ) throws -> Genesis {
    var wire = try WireGenesis(jsonUTF8Bytes: ledger.genesis.document)
    (wire.format, wire.timeMs) = (2, end.header.timeMs)
    (wire.validators, wire.observers) = (nodes.validators, nodes.observers)
    if ledger.isLegacy { wire.clearSettings() }
    wire.predecessor.chainID = ledger.genesis.chainID.bytes.data
    wire.predecessor.lineageID = ledger.genesis.lineageID.bytes.data
    wire.predecessor.height = end.header.height
    wire.predecessor.header = end.header.hash.bytes.data
    wire.predecessor.logSize = end.newest.logSize
    wire.predecessor.firstState = firstState.bytes.data
    return try Genesis(document: Genesis.document(wire))
  }
}

extension Successor.Terms {
  /// The nodes of the successor's first epoch.
  fileprivate func nodes(after stored: [UInt8], suite: any CryptoSuite) throws
    -> WireValidatorSetRecord
  {
    var nodes = try WireValidatorSetRecord(stored: stored)
    nodes.epoch = 0
    try check(among: (nodes.validators + nodes.observers).map(\.name), suite: suite.id)
    nodes.validators.removeAll { leaving.contains($0.name) }
    nodes.observers.removeAll { leaving.contains($0.name) }
    // The order of the founders' options must not matter.
    for key in keys.sorted(by: { $0.name < $1.name }) {
      var node = WireValidatorRecord()
      (node.name, node.signingKey) = (key.name, key.signing.encoded.data)
      if let index = nodes.observers.firstIndex(where: { $0.name == key.name }) {
        nodes.observers[index] = node
      } else if let index = nodes.validators.firstIndex(where: { $0.name == key.name }) {
        nodes.validators[index] = node
      } else {
        nodes.validators.append(node)
      }
    }
    guard !nodes.validators.isEmpty else {
      throw SuccessionFault.refused(
        reason: "--without names every validator: keep one, or add one with --node-key")
    }
    return try ValidatorSetRecord(decoding: nodes.encoded, suite: suite).wire
  }

  private func check(among known: [String], suite: SuiteID) throws(SuccessionFault) {
    if let name = leaving.first(where: { !known.contains($0) }) {
      throw .refused(reason: "--without is '\(name)': use one of \(known.joined(separator: ", "))")
    }
    if let key = keys.first(where: { $0.signing.suite != suite }) {
      throw .refused(
        reason: "the key of \(key.name) is of suite \(key.signing.suite.name): create one with "
          + "'yilian key create --suite \(suite.name)'")
    }
    var seen: Set<String> = []
    if let name = (leaving + keys.map(\.name)).first(where: { !seen.insert($0).inserted }) {
      throw .refused(reason: "\(name) is named twice: give each node one key, or leave it out")
    }
  }
}

extension Step {
  /// Contracts compare these values with the chain's height or epoch, and both begin anew.
  fileprivate mutating func forgetHeightsAndEpochs() throws {
    switch event.namespace {
    case Governance.pending.namespace:
      try change(WirePendingChanges.self) { pending in
        for index in pending.decisions.indices { pending.decisions[index].height = 0 }
      }
    case Governance.evidence.namespace: try change(WireEvidence.self) { $0.equivocations = [] }
    case "account.shared": try change(AccountShared.self) { $0.height = 0 }
    default: break
    }
  }
}
