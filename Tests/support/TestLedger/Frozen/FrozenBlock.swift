package import BuiltinContracts
internal import Cryptography
internal import Execution
internal import Foundation
internal import LedgerModel
internal import LedgerStore
internal import Storage
internal import SwiftProtobuf
internal import TestSupport

/// A block with the results that every later program must compute for it.
///
/// `Tests/Fixtures/ledgers/rules-VERSION.jsonl` has one in each line. Chains share their first
/// blocks: a block follows the nearest line above it that has the height before its own.
package struct FrozenBlock: Codable, Hashable, Sendable {
  package var height: UInt64
  var timeMs: UInt64
  /// The genesis document at height 0; otherwise the transactions, without their attachments.
  var input: [Data]
  /// Set for the last block of an epoch.
  var epoch: UInt64?
  var executedHeight: UInt64?
  /// The version of the rules that it ran under.
  package var rules: UInt64 = 0
  /// `contract.method` for each call; a refusal's code and field follow after spaces.
  package var receipts: [String] = []
  /// The type and code of each packet that its type refused. A replay computes it where it is set.
  var refusedPackets: [String]?
  /// The `RuleChange`s for which this block is the example: without one, it has other results.
  package var changes: [String]?
  /// The roots of the index and of the log, which cover every value, event and receipt.
  package var roots: [String] = []

  /// The codes with which calls and packets were refused.
  package var codes: [String] {
    let outcomes: [String] = receipts + (refusedPackets ?? [])
    return outcomes.compactMap { $0.components(separatedBy: " ").dropFirst().first }
  }

  static func file(ofRules version: UInt64) -> URL {
    Checkout.fixtures.appending(path: "ledgers/rules-\(version).jsonl")
  }

  /// The stored chains of a version, each from its genesis.
  package static func chains(ofRules version: UInt64) throws -> [[FrozenBlock]] {
    var (chains, chain): ([[FrozenBlock]], [FrozenBlock]) = ([], [])
    let blocks: [FrozenBlock] = try JSONLines.read(file(ofRules: version))
    for block in blocks {
      if block.height < chain.count { chains.append(chain) }
      chain = chain.prefix(Int(block.height)) + [block]
    }
    return chains + [chain]
  }

  /// Executes a chain on a new ledger.
  /// - Returns: The same blocks, with the results that these rules give.
  package static func replay(_ chain: [FrozenBlock], under book: RuleBook) throws -> [FrozenBlock] {
    let genesis = try Genesis(document: Array(chain.first?.input.first ?? Data()))
    let suite = genesis.suite
    let executor = BlockExecutor(suite: suite, rules: book)
    let ledger = try Ledger(
      store: MemoryStore(), genesis: genesis, genesisState: BlockExecutor.genesisState(genesis))
    let validators = genesis.validators.hash(epoch: 0, suite: suite)
    return try chain.map { stored in
      var block = stored
      block.rules = try executor.settings(ledger).rulesVersion
      if block.height > 0 {
        var result = try executor.execute(
          block.input.map {
            try Transaction(decoding: Array($0), suite: suite, attachmentsIncluded: false)
          }, height: block.height, timeMs: block.timeMs, logSize: ledger.executed.logSize,
          endingEpoch: block.epoch.map {
            EpochEnd(epoch: $0, executedHeight: stored.executedHeight ?? 0)
          }, state: ledger)
        block.receipts = receipts(of: result)
        if stored.refusedPackets != nil { block.refusedPackets = try refusedPackets(of: result) }
        // The roots do not depend on headers, so these stay in one epoch and need no certificates.
        result.nextEpoch = nil
        let header = BlockHeader(
          chainID: genesis.chainID, suite: suite, epoch: 0, height: block.height,
          view: block.height, parent: ledger.tip?.header.hash ?? genesis.chainID,
          timeMs: block.timeMs, batches: [], executed: ledger.executed, validatorSet: validators,
          nextValidatorSet: validators)
        try ledger.commit(result, of: StoredBlock(header: header, batches: []))
      }
      block.roots = [ledger.executed.indexRoot.hex, ledger.executed.logRoot.hex]
      return block
    }
  }

  static func receipts(of result: BlockResult) -> [String] {
    result.transactions.flatMap(\.receipts).map { receipt in
      let method = "\(receipt.contract).\(receipt.method)"
      guard case .refused(let refused) = receipt.outcome else { return method }
      return "\(method) \(refused.code) \(refused.field)"
    }
  }

  static func refusedPackets(of result: BlockResult) throws -> [String] {
    var refused: [String] = []
    for update in result.updates where update.asset.namespace == "relay.received" {
      let received = try RelayReceivedPacket(serializedBytes: update.after.value)
      guard received.outcome.failure == .effect else { continue }
      let code = String(decoding: received.outcome.result, as: UTF8.self)
      refused.append("\(received.packet.messageType) \(code)")
    }
    return refused.sorted()
  }
}

enum JSONLines {
  static func read<Value: Decodable>(_ file: URL) throws -> [Value] {
    try String(contentsOf: file, encoding: .utf8).components(separatedBy: "\n").dropLast().map {
      try JSONDecoder().decode(Value.self, from: Data($0.utf8))
    }
  }

  static func line(_ value: some Encodable) throws -> Data {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(value) + [0x0A]
  }
}
