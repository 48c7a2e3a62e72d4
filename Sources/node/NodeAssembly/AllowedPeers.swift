internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import NodeCore
internal import Synchronization
internal import Transport

/// The keys that the chain registers for nodes, validators and observers, those that the operator
/// names, and those that links between epochs have proven: only these get a link.
final class AllowedPeers: Sendable {
  private struct Keys {
    var registered: [String: PeerKey]
    /// Those that the operator names and this node's ledger has never registered: it may know them
    /// from the chain only once it has caught up. From then on the chain alone decides.
    var named: Set<PeerKey>
    /// Those of earlier epochs: one that is withdrawn may be in a thief's hands. Of the time before
    /// the start, only validators' keys are known.
    var former: Set<PeerKey>
    /// Whom to dial, as the operator says.
    var configured: [PeerAddress]
    /// Peers' proofs of epochs that this node's ledger has yet to reach.
    var introductions: [PeerKey: Introduction] = [:]
    /// The unknown keys that have failed to prove themselves lately.
    var refusals: [PeerKey: (reason: String, sinceMs: UInt64)] = [:]

    func isWithdrawnLater(_ peer: PeerKey) -> Bool {
      introductions.values.contains { $0.withdrawn.contains(PeerID(key: peer.bytes)) }
    }
  }

  /// A ledger whose newest block is younger knows the validators' keys itself.
  private static let currentMs: UInt64 = 30_000
  /// How long a key that has failed to prove itself is not linked again.
  private static let restMs: UInt64 = 10_000

  private let ledger: Ledger
  private let keys: Mutex<Keys>

  init(_ ledger: Ledger, configured: [PeerAddress]) throws(LedgerFault) {
    self.ledger = ledger
    let registered = try Self.keys(of: ledger)
    var former: Set<PeerKey> = []
    for number in 0..<ledger.epoch.number {
      let validators = try ledger.epoch(number)?.validators.validators ?? []
      former.formUnion(validators.map { PeerKey($0.publicKey.encoded) })
    }
    let named = Set(configured.compactMap(\.key)).subtracting(former.union(registered.values))
    keys = Mutex(Keys(registered: registered, named: named, former: former, configured: configured))
  }

  func contains(_ peer: PeerKey) -> Bool {
    isServed(peer) || keys.withLock { $0.introductions[peer] != nil && !$0.isWithdrawnLater(peer) }
  }

  /// Whether this node's own ledger or its operator vouches for a key.
  func isServed(_ peer: PeerKey) -> Bool {
    keys.withLock { keys in
      (keys.named.contains(peer) || keys.registered.values.contains(peer))
        && !keys.isWithdrawnLater(peer)
    }
  }

  /// Whether an unknown key at a dialled address may show its links between epochs (N15).
  func mayProveItself(_ peer: PeerKey, at now: Moment) -> Bool {
    guard now.wallMs >= (ledger.tip?.header.timeMs ?? 0) + Self.currentMs else { return false }
    return keys.withLock { keys in
      let isResting = keys.refusals[peer].map { now.steadyMs < $0.sinceMs + Self.restMs } ?? false
      return !isResting && !keys.former.contains(peer) && !keys.isWithdrawnLater(peer)
    }
  }

  func admit(_ peer: PeerKey, _ introduction: Introduction) {
    keys.withLock { keys in
      keys.refusals[peer] = nil
      guard !keys.former.contains(peer), introduction.epoch > ledger.epoch.number else { return }
      keys.introductions[peer] = introduction
    }
  }

  func refuse(_ peer: PeerKey, because reason: String, at now: Moment) {
    keys.withLock { keys in
      keys.refusals = keys.refusals.filter { now.steadyMs < $0.value.sinceMs + 2 * Self.restMs }
      keys.refusals[peer] = (reason, now.steadyMs)
    }
  }

  /// Why the newest peer with an unknown key was not let in; `nil` if none was refused lately.
  func refusal(at now: Moment) -> String? {
    let newest = keys.withLock { $0.refusals.values.max { $0.sinceMs < $1.sinceMs } }
    return newest.flatMap { now.steadyMs < $0.sinceMs + 2 * Self.restMs ? $0.reason : nil }
  }

  /// Whether the chain registers a key for a node of this name.
  func registers(_ name: String) -> Bool { keys.withLock { $0.registered[name] != nil } }

  /// Whom to dial now, and who must answer: the key that the operator names, unless the chain
  /// registers another under that name. Then the operator's word may be as old as this node's
  /// ledger, and any key that is allowed may answer.
  var addresses: [PeerAddress] {
    let (registered, configured) = keys.withLock { ($0.registered, $0.configured) }
    return configured.map { address in
      var address = address
      if let known = registered[address.name], known != address.key { address.key = nil }
      return address
    }
  }

  /// The configured peers whose keys are known.
  var dialled: Set<PeerID> {
    keys.withLock { keys in
      let known = keys.configured.compactMap { $0.key ?? keys.registered[$0.name] }
      return Set(known.map { PeerID(key: $0.bytes) })
    }
  }

  /// What operators call a peer: its registered name, or else its key.
  func name(of peer: Overview.Peer) -> String {
    guard peer.name.isEmpty else { return peer.name }
    let key = PeerKey(peer.id.key)
    return keys.withLock { $0.registered.first { $0.value == key }?.key } ?? "\(key)"
  }

  /// Takes over the operator's new list. A key that was on the old one gains nothing by that: the
  /// chain may have withdrawn it since.
  func replace(configured: [PeerAddress]) {
    let listed = Set(configured.compactMap(\.key))
    keys.withLock { keys in
      let added = listed.subtracting(keys.former.union(keys.configured.compactMap(\.key)))
      keys.named = keys.named.intersection(listed).union(added).subtracting(keys.registered.values)
      keys.configured = configured
    }
  }

  /// Reads the registry again, because an epoch began.
  func refresh() throws(LedgerFault) {
    let newest = try Self.keys(of: ledger)
    keys.withLock { keys in
      keys.former.formUnion(keys.registered.values)
      keys.registered = newest
      keys.named.subtract(newest.values)
      keys.introductions = keys.introductions.filter { $0.value.epoch > ledger.epoch.number }
    }
  }

  /// The key of each node of the epoch, by the node's name.
  private static func keys(of ledger: Ledger) throws(LedgerFault) -> [String: PeerKey] {
    guard let state = try ledger.asset(Registry.validators) else {
      throw .missing(what: "asset", place: "\(Registry.validators)")
    }
    let record: ValidatorSetRecord
    do {
      record = try ValidatorSetRecord(decoding: state.value, suite: ledger.suite)
    } catch {
      throw .malformed(what: "asset", place: "\(Registry.validators)", reason: "\(error)")
    }
    let nodes = record.validators.validators + record.observers.nodes
    return Dictionary(
      nodes.map { ($0.name, PeerKey($0.publicKey.encoded)) },
      uniquingKeysWith: { first, _ in first })
  }
}
