import BuiltinContracts
import Clocks
import Cryptography
import Foundation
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

@testable import LedgerClient

/// A chain in memory: real contracts, blocks and proofs, and no socket.
///
/// The node's own code decides which values, events and sealed contents a member gets.
final class MemoryChain: Sendable {
  /// The test's own view: it is shown every value.
  let ledger: RemoteLedger
  /// By member, to open what is sealed to it outside a workflow.
  let sealingKeys: [String: PrivateKey]
  let node: Node
  /// Holds the keys of the sessions and carriers that are made while it is set.
  let device: Shared<MemoryDevice?> = Shared(nil)
  /// What its routers report to the members' sessions.
  let news: Shared<any OriginNews> = Shared(SameNews(ageMs: 0))
  private let identities: [String: Identity]

  /// The chain of `genesis/fund.json`.
  /// - Parameters:
  ///   - rules: The version of the rules with which the chain begins.
  ///   - safeguards: By default all that the version has, as on every new chain.
  convenience init(rules: UInt64 = TestRules.version, safeguards: [Safeguard]? = nil) throws {
    try self.init("test-chain", of: Self.fund(), rules: rules, safeguards: safeguards)
  }

  /// - Parameter bounds: With small ones, less of the index is computed again for each copy.
  convenience init(
    _ name: String, of participants: Participants, rules: UInt64 = TestRules.version,
    safeguards: [Safeguard]? = nil,
    bounds: IndexBounds = IndexBounds(), providers: [WireProvider] = [], suite id: SuiteID = .intl,
    time: SharedTime? = nil
  ) throws {
    let suite = id.suite
    func secret(_ use: String) -> [UInt8] {
      suite.hash(.document, Array("\(name) \(use)".utf8)).bytes
    }
    let indexKey = SecretBytes(copying: secret("index"))
    var identities: [String: Identity] = [:]
    var sealingKeys: [String: PrivateKey] = [:]
    let world = try TestWorld(id, name: name) { genesis in
      genesis.timeMs = SharedTime.startMs
      genesis.settings = ChainSettings.standard.wire
      genesis.settings.rulesVersion = rules
      genesis.settings.safeguards = (safeguards ?? Safeguard.all(in: rules)).map(\.rawValue)
      genesis.settings.providers = providers
      genesis.organisations = participants.organisations.map(\.wire)
      genesis.registers = participants.startingRegisters.map(\.wire)
      genesis.members = try participants.members.map { member in
        let signing = try id.constantKey(secret("\(member.id) signs"))
        let sealing = try id.constantKey(secret("\(member.id) seals"), use: .sealing)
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
    if let time { chain.nextTimeMs = { time.pass(ms: 5) } }
    try chain.run([])
    self.init(State(chain: chain, store: store, time: time), identities, sealingKeys)
  }

  private init(
    _ state: State, _ identities: [String: Identity], _ sealingKeys: [String: PrivateKey]
  ) {
    let node = Node(state)
    self.node = node
    self.identities = identities
    self.sealingKeys = sealingKeys
    let connection = NodeConnection { (path, body, member, known) throws(ClientFault) in
      try node.answer(path, body ?? [], for: member, knowing: known)
    }
    ledger = RemoteLedger(connection: connection, genesis: state.chain.world.genesis)
  }

  static func fund() throws -> Participants {
    try Participants(file: Checkout.root.appending(path: "genesis/fund.json"))
  }

  /// A chain with the same past and the same keys, which goes its own way under these rules.
  func copy(rules: RuleBook) throws -> MemoryChain {
    MemoryChain(try node.state.withLock { try $0.reopened(rules: rules) }, identities, sealingKeys)
  }

  /// Keeps the present state for `restore`.
  func backUp() {
    var state = node.state.withLock { $0 }
    state.store = state.store.copy()
    node.backup.withLock { [state] in $0 = state }
  }

  /// Loses all since the last backup, as when every node is restored from it.
  func restore() async throws {
    guard var state = try node.backup.withLock({ try $0?.reopened() }) else { return }
    try state.chain.run([])
    (state.revision, state.handouts, state.outcomes) = (revision + 1, [], [])
    node.state.withLock { [state] in $0 = state }
    _ = try await ledger.newestHistory()
  }

  /// Sleeping makes a block. Without a shared time that takes a second.
  var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.nowMs = { self.node.state.withLock { $0.nowMs } }
    clock.steadyMs = clock.nowMs
    clock.sleep = { _ in _ = try self.node.state.withLock { try $0.chain.run([]) } }
    return clock
  }

  var name: String { ledger.genesis.name }
  /// Rises whenever an asset changes.
  var revision: Int { node.state.withLock { $0.revision } }

  /// Whether its node answers nobody.
  var isAway: Bool {
    get { node.isAway.load(ordering: .relaxed) }
    set { node.isAway.store(newValue, ordering: .relaxed) }
  }

  var height: UInt64 { node.state.withLock { $0.chain.height } }

  /// The session of a member at a terminal, who answers each question with yes.
  subscript(member: String) -> Session {
    guard let plain = identities[member] else { preconditionFailure("no member \(member)") }
    let identity = Identity(
      member: member, signing: held(plain.signing), sealing: held(plain.sealing))
    let asker = Asker(nowMs: clock.nowMs) { identity }
    var session = Session(ledger.asked(by: asker), as: identity, clock: clock)
    session.ask = { _ in true }
    session.news = { [news] in news.value }
    return session
  }

  func held(_ key: PrivateKey) -> PrivateKey { device.value?.holding(key) ?? key }

  /// Executes calls of a member, and proves nothing.
  @discardableResult
  func execute(
    _ calls: [Transaction.Call], attachments: [[UInt8]] = [], by member: String
  ) throws -> [Receipt] {
    let transaction = try ledger.sign(
      calls, attachments: attachments, validUntil: height + 1, by: self[member].identity)
    return try node.state.withLock { try $0.execute(transaction) }
  }

  var governors: [Member] {
    ledger.genesis.members.filter { $0.roles.contains(Governance.governor) }
  }

  /// All governors decide on changes, which then take effect.
  func decide(_ changes: [WireChange]) throws {
    let proposal = WirePropose.with {
      $0.proposal = "p\(height)"
      $0.changes = changes
      $0.reason = "agreed"
      $0.deadlineMs = clock.nowMs() + 3_600_000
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
    try enactDecisions()
  }

  /// Ends the epoch.
  func enactDecisions() throws {
    try node.state.withLock { state in
      state.admission = nil
      state.revision += 1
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

  /// All that the bank has said of each payment, whatever the contract made of it.
  var bankWords: [String: [FundPaymentState.Status]] { node.state.withLock(\.bankWords) }

  /// The keys of a namespace's assets, the oldest first.
  func names(in namespace: String) -> [String] {
    node.state.withLock { $0.names[namespace] ?? [] }
  }

  func value<Value: Message>(_ type: Value.Type, _ asset: AssetID) throws -> Value? {
    try stored.asset(asset).map { try Value(serializedBytes: $0.value) }
  }

  /// The records of a kind, the oldest first.
  func records<State: Message>(_ type: State.Type, _ kind: String) throws
    -> [(name: String, state: State)]
  {
    try names(in: kind).compactMap { name in
      try value(type, AssetID(namespace: kind, key: name)).map { (name, $0) }
    }
  }

  /// The member, method and outcome of each call since this was last asked.
  func takeOutcomes() -> [String] {
    node.state.withLock { state in
      defer { state.outcomes = [] }
      return state.outcomes
    }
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
