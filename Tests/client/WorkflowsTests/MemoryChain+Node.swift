import BuiltinContracts
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import Synchronization
import TestLedger
import Wire
import Wording
import Workflows

// The node's side of a chain in memory.
extension MemoryChain {
  /// Sealed content that a member got.
  struct Handout {
    let member: String
    /// A record or a packet.
    let asset: AssetID
  }

  final class Node: Sendable {
    let state: Mutex<State>

    init(_ state: State) { self.state = Mutex(state) }

    func answer(_ target: String, _ body: [UInt8]) throws(ClientFault) -> [UInt8] {
      do {
        return try state.withLock { try $0.answer(target, body).encoded }
      } catch let fault as ClientFault {
        throw fault
      } catch {
        throw .protocolViolation(reason: "\(target): \(error)")
      }
    }
  }

  struct State {
    var chain: TestLedger
    var store: Store
    var calls: [PreparedCall] = []
    var names: [String: [String]] = [:]
    var handouts: [Handout] = []
  }
}

extension MemoryChain.State {
  /// Runs a block with the transaction, and one more, whose header commits to it.
  mutating func execute(_ transaction: Transaction) throws -> [Receipt] {
    if !transaction.attachments.isEmpty {
      let batch = Batch([transaction], suite: chain.world.suite)
      try chain.ledger.prepare(nil, batches: [batch], journal: [], sync: false)
    }
    try chain.run([transaction])
    let result = chain.results[chain.results.count - 1]
    try chain.run([])
    for update in result.updates where update.before == nil {
      names[update.asset.namespace, default: []].append(update.asset.key)
    }
    let receipts = result.transactions.flatMap(\.receipts)
    var attachments = transaction.attachments[...]
    for (call, receipt) in zip(transaction.calls, receipts) {
      let own = Array(attachments.prefix(call.attachments.count))
      attachments = attachments.dropFirst(own.count)
      if receipt.isDone { calls.append(PreparedCall(call: call, attachments: own)) }
    }
    return receipts
  }

  fileprivate mutating func answer(_ target: String, _ body: [UInt8]) throws -> any Message {
    let path = target.prefix { $0 != "?" }.split(separator: "/").dropFirst()
      .compactMap(\.removingPercentEncoding)
    let ledger = chain.ledger
    switch (path[0], path.count) {
    case ("status", 1):
      return WireStatusResponse.with {
        $0.height = chain.height
        $0.rulesKnown = BuiltinContracts.rules.newest
      }
    case ("transactions", 1):
      let transaction = try Transaction(decoding: body, suite: ledger.suite)
      var response = WireSubmitResponse()
      response.transactionID = transaction.id.bytes.data
      response.height = chain.height + 1
      _ = try execute(transaction)
      return response
    case ("transactions", 2):
      guard let place = try Digest(hex: path[1]).flatMap(ledger.receipts) else { break }
      let positions = place.position..<place.position + UInt64(place.count)
      return try WireReceiptsResponse.with {
        let anchor = try ledger.existingAnchor()
        $0.bundle = anchor.bundle(try ledger.proveRecords(positions, at: anchor))
      }
    case ("assets", 1):
      let assets = try WireAssetsRequest(serializedBytes: body).assets
      return try prove(assets.map { AssetID(namespace: $0.namespace, key: $0.key) })
    case ("assets", 3): return try prove([AssetID(namespace: path[1], key: path[2])])
    case ("assets", 4):
      let (asset, anchor) = (AssetID(namespace: path[1], key: path[2]), try ledger.existingAnchor())
      return anchor.bundle([try ledger.proveTrail(asset, at: anchor, showsClosed: true)])
    case ("sealed", 1): return try sealed(body)
    case ("packets", 1): return try packets(body)
    default: break
    }
    throw Objection("a chain in memory does not answer this")
  }

  func prove(_ assets: [AssetID]) throws -> WireProofBundle {
    let anchor = try chain.ledger.existingAnchor()
    return anchor.bundle(
      try assets.map { try chain.ledger.prove($0, at: anchor, showsClosed: true) })
  }
}
