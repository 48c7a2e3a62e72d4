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

/// A chain in memory: real contracts, blocks and proofs, and no socket.
///
/// It hands out sealed contents by the node's rules, and shows every caller every value. The tests
/// of the node cover the rights to see values.
final class MemoryChain: Sendable {
  let ledger: RemoteLedger
  /// By member, to open what is sealed to it outside a workflow.
  let sealingKeys: [String: PrivateKey]
  private let node: Node
  private let identities: [String: Identity]

  /// The chain of `genesis/fund.json`.
  /// - Parameter rules: The version of the rules with which the chain begins.
  convenience init(rules: UInt64 = 1, safeguards: [Safeguard] = []) throws {
    try self.init("test-chain", of: Self.fund(), rules: rules, safeguards: safeguards)
  }

  /// - Parameter bounds: With small ones, less of the index is computed again for each copy.
  convenience init(
    _ name: String, of participants: Participants, rules: UInt64, safeguards: [Safeguard],
    bounds: IndexBounds = IndexBounds(), providers: [WireProvider] = []
  ) throws {
    let suite = SuiteID.intl.suite
    let indexKey = SecretBytes(randomByteCount: 32)
    var identities: [String: Identity] = [:]
    var sealingKeys: [String: PrivateKey] = [:]
    let world = try TestWorld(name: name) { genesis in
      // 10 October 2025.
      genesis.timeMs = 1_760_061_600_000
      genesis.settings = ChainSettings.standard.wire
      genesis.settings.rulesVersion = rules
      genesis.settings.safeguards = safeguards.map(\.rawValue)
      genesis.settings.providers = providers
      genesis.organisations = participants.organisations.map(\.wire)
      genesis.registers = participants.startingRegisters.map(\.wire)
      genesis.members = try participants.members.map { member in
        let (signing, sealing) = (try suite.generateSigningKey(), try suite.generateSealingKey())
        identities[member.id] = Identity(member: member.id, signing: signing, sealing: sealing)
        sealingKeys[member.id] = sealing
        var record = member.record(
          signing: signing.publicKey.encoded, sealing: sealing.publicKey.encoded)
        if member.indexKey {
          record.wrappedIndexKey = try suite.wrap(indexKey, to: sealing.publicKey).data
        }
        return record
      }
    }
    let store = Store()
    var chain = try TestLedger(world, store: store, bounds: bounds, contracts: BuiltinContracts.all)
    try chain.run([])
    self.init(State(chain: chain, store: store), identities, sealingKeys)
  }

  private init(
    _ state: State, _ identities: [String: Identity], _ sealingKeys: [String: PrivateKey]
  ) {
    let node = Node(state)
    self.node = node
    self.identities = identities
    self.sealingKeys = sealingKeys
    let connection = NodeConnection { (path, body) throws(ClientFault) in
      try node.answer(path, body ?? [])
    }
    ledger = RemoteLedger(connection: connection, genesis: state.chain.world.genesis)
  }

  static func fund() throws -> Participants {
    try Participants(file: Checkout.root.appending(path: "genesis/fund.json"))
  }

  /// A chain with the same past and the same keys, which goes its own way under these rules.
  func copy(rules: RuleBook) throws -> MemoryChain {
    var state = node.state.withLock { $0 }
    state.store = state.store.copy()
    state.chain = try state.chain.reopened(on: state.store, bounds: IndexBounds(), rules: rules)
    return MemoryChain(state, identities, sealingKeys)
  }

  /// The time of the newest block. Sleeping makes a block, which takes a second.
  var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.nowMs = { self.stored.timeMs }
    clock.steadyMs = clock.nowMs
    clock.sleep = { _ in _ = try self.node.state.withLock { try $0.chain.run([]) } }
    return clock
  }

  var height: UInt64 { node.state.withLock { $0.chain.height } }

  /// The session of a member.
  subscript(member: String) -> Session {
    guard let identity = identities[member] else { preconditionFailure("no member \(member)") }
    return Session(ledger, as: identity, clock: clock)
  }

  /// Executes calls of a member, and proves nothing.
  @discardableResult
  func execute(
    _ calls: [Transaction.Call], attachments: [[UInt8]] = [], by member: String
  ) throws -> [Receipt] {
    let transaction = try ledger.sign(
      calls, attachments: attachments, validUntil: height + 1, by: self[member].identity)
    return try node.state.withLock { try $0.execute(transaction) }
  }

  /// All governors decide on changes, which then take effect.
  func decide(_ changes: [WireChange]) throws {
    let governors = ledger.genesis.members.filter { $0.roles.contains(Governance.governor) }
    let proposal = WirePropose.with {
      $0.proposal = "p\(height)"
      $0.changes = changes
      $0.reason = "agreed"
      $0.deadlineMs = stored.timeMs + 3_600_000
    }
    let vote = WireCastVote.with {
      $0.proposal = proposal.proposal
      $0.changes = changes
      $0.approve = true
      $0.opinion = "yes"
    }
    let name = GovernanceContract.name
    let pending = try stored.asset(Governance.pending)?.value
    let call = ledger.prepare(name, "propose", proposal).call
    if let refused = try execute([call], by: governors[0].id).refusal {
      throw LedgerClientFault(refused)
    }
    for governor in governors where try stored.asset(Governance.pending)?.value == pending {
      let call = ledger.prepare(name, "vote", vote).call
      if let refused = try execute([call], by: governor.id).refusal {
        throw LedgerClientFault(refused)
      }
    }
    try node.state.withLock { state in
      try state.chain.enactDecisions()
      try state.chain.run([])
    }
  }
}

// What a test sees without asking a node.
extension MemoryChain {
  var stored: Ledger { node.state.withLock { $0.chain.ledger } }

  /// The calls that were carried out, the oldest first.
  var calls: [PreparedCall] { node.state.withLock(\.calls) }

  /// The keys of a namespace's assets, the oldest first.
  func names(in namespace: String) -> [String] {
    node.state.withLock { $0.names[namespace] ?? [] }
  }

  func value<Value: Message>(_ type: Value.Type, _ asset: AssetID) throws -> Value? {
    try stored.asset(asset).map { try Value(serializedBytes: $0.value) }
  }

  /// The sealed contents that were handed out since this was last asked.
  func takeHandouts() -> [Handout] {
    node.state.withLock { state in
      defer { state.handouts = [] }
      return state.handouts
    }
  }
}

extension Ledger {
  var timeMs: UInt64 { tip?.header.timeMs ?? 0 }

  func existingAnchor() throws -> Anchor {
    guard let anchor = try anchor() else { throw Objection("there is no header") }
    return anchor
  }
}
