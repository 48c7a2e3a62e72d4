import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import NetworkLayout
import SwiftProtobuf
import Synchronization
import TestLedger
import TestSupport
import Wire
import Wording
import Workflows

/// The chain of `genesis/fund.json` in memory: real contracts, blocks and proofs, and no socket.
///
/// It answers every caller everything. The tests of the node cover the rights to read.
final class MemoryChain: Sendable {
  private struct State {
    var chain: TestLedger
    var attachments: [Digest: [UInt8]] = [:]
  }

  private let state: Mutex<State>
  private let identities: [String: Identity]

  /// - Parameter rules: The version of the rules with which the chain begins.
  init(rules: UInt64 = 1, safeguards: [Safeguard] = []) throws {
    let suite = SuiteID.intl.suite
    let participants = try Participants(file: Checkout.root.appending(path: "genesis/fund.json"))
    let indexKey = SecretBytes(randomByteCount: 32)
    var identities: [String: Identity] = [:]
    let world = try TestWorld { genesis in
      // 10 October 2025.
      genesis.timeMs = 1_760_061_600_000
      genesis.settings = ChainSettings.standard.wire
      genesis.settings.rulesVersion = rules
      genesis.settings.safeguards = safeguards.map(\.rawValue)
      genesis.organisations = participants.organisations.map(\.wire)
      genesis.registers = participants.startingRegisters.map(\.wire)
      genesis.members = try participants.members.map { member in
        let (signing, sealing) = (try suite.generateSigningKey(), try suite.generateSealingKey())
        identities[member.id] = Identity(member: member.id, signing: signing, sealing: sealing)
        var record = member.record(
          signing: signing.publicKey.encoded, sealing: sealing.publicKey.encoded)
        if member.indexKey {
          record.wrappedIndexKey = try suite.wrap(indexKey, to: sealing.publicKey).data
        }
        return record
      }
    }
    var chain = try TestLedger(world, contracts: BuiltinContracts.all)
    try chain.run([])
    self.identities = identities
    state = Mutex(State(chain: chain))
  }

  /// The time of the newest block. Sleeping makes a block, which takes a second.
  var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.nowMs = { self.state.withLock { $0.chain.ledger.tip?.header.timeMs ?? 0 } }
    clock.steadyMs = clock.nowMs
    clock.sleep = { _ in _ = try self.state.withLock { try $0.chain.run([]) } }
    return clock
  }

  var height: UInt64 { state.withLock { $0.chain.height } }

  var ledger: RemoteLedger {
    let connection = NodeConnection { (path, body) throws(ClientFault) in
      do {
        return try self.state.withLock { try Self.answer(path, body ?? [], &$0).encoded }
      } catch {
        throw .protocolViolation(reason: "\(path): \(error)")
      }
    }
    return RemoteLedger(connection: connection, genesis: state.withLock { $0.chain.world.genesis })
  }

  /// The session of a member.
  subscript(member: String) -> Session {
    guard let identity = identities[member] else { preconditionFailure("no member \(member)") }
    return Session(ledger, as: identity, clock: clock)
  }

  private static func answer(_ target: String, _ body: [UInt8], _ state: inout State) throws
    -> any Message
  {
    let path = target.prefix { $0 != "?" }.split(separator: "/").dropFirst()
      .compactMap(\.removingPercentEncoding)
    let ledger = state.chain.ledger
    guard let anchor = try ledger.anchor() else { throw Objection("there is no header") }
    func prove(_ namespace: String, _ key: String) throws -> WireProofItem {
      try ledger.prove(AssetID(namespace: namespace, key: key), at: anchor, showsClosed: true)
    }
    switch (path[0], path.count) {
    case ("status", 1):
      return WireStatusResponse.with {
        $0.height = state.chain.height
        $0.rulesKnown = BuiltinContracts.rules.newest
      }
    case ("transactions", 1): return try execute(body, &state)
    case ("transactions", 2):
      guard let place = try Digest(hex: path[1]).flatMap(ledger.receipts) else { break }
      let positions = place.position..<place.position + UInt64(place.count)
      return try WireReceiptsResponse.with {
        $0.bundle = anchor.bundle(try ledger.proveRecords(positions, at: anchor))
      }
    case ("assets", 1):
      let assets = try WireAssetsRequest(serializedBytes: body).assets
      return anchor.bundle(try assets.map { try prove($0.namespace, $0.key) })
    case ("assets", 3): return anchor.bundle([try prove(path[1], path[2])])
    case ("assets", 4):
      let asset = AssetID(namespace: path[1], key: path[2])
      return anchor.bundle([try ledger.proveTrail(asset, at: anchor, showsClosed: true)])
    case ("sealed", 1):
      let query = try WireQueryBody(serializedBytes: WireSignedQuery(serializedBytes: body).body)
      let value = try ledger.asset(AssetID(namespace: query.namespace, key: query.key))?.value
      let first = value.flatMap { Records.head(of: $0) }?.contents.first?.attachment
      guard
        let digest = Digest((query.attachment.isEmpty ? first ?? Data() : query.attachment).octets)
      else { break }
      var response = WireSealedResponse()
      response.bundle = anchor.bundle([try prove(query.namespace, query.key)])
      response.ciphertext = (state.attachments[digest] ?? []).data
      return response
    default: break
    }
    throw Objection("a chain in memory does not answer this")
  }

  /// Runs a block with the transaction, and one more, whose header commits to it.
  private static func execute(_ bytes: [UInt8], _ state: inout State) throws -> WireSubmitResponse {
    let suite = state.chain.world.suite
    let transaction = try Transaction(decoding: bytes, suite: suite)
    for attachment in transaction.attachments {
      state.attachments[suite.hash(.attachment, attachment)] = attachment
    }
    var response = WireSubmitResponse()
    response.transactionID = transaction.id.bytes.data
    response.height = try state.chain.run([transaction]).header.height
    try state.chain.run([])
    return response
  }
}
