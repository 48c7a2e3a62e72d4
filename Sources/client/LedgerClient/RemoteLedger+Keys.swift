internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// A member, node or router with the keys that the chain has for it now.
public struct KeyHolder: Sendable {
  /// What the keys act as.
  public enum Role: String, Encodable, Sendable {
    case validator, observer, member
    /// A router of another chain, in the terms of a channel.
    case router
  }

  /// The member's id, or the name of the node or router.
  public let name: String
  /// What it acts as.
  public let role: Role
  /// Its public signing key, and then its sealing key unless it is a node.
  public let keys: [[UInt8]]
  /// Whether the member or its organisation is suspended, or the router's channel is closed.
  public internal(set) var isSuspended = false
  /// The end of a member's validity in milliseconds since 1970; `nil` if it has none.
  public internal(set) var validUntilMs: UInt64?
  /// The asset whose trail registers the keys.
  let asset: AssetID
}

extension RemoteLedger {
  /// All nodes and members, and the other chains' routers of these channels, proven.
  public func keyHolders(channels: [String] = []) async throws(LedgerClientFault) -> [KeyHolder] {
    let (nodes, roster) = (try await nodes().record, try await roster())
    var holders =
      nodes.validators.validators.map { KeyHolder($0, .validator) }
      + nodes.observers.nodes.map { KeyHolder($0, .observer) }
    holders += try await members().map { member in
      KeyHolder(
        name: member.id, role: .member, keys: [member.signingKey, member.sealingKey],
        isSuspended: member.isSuspended || roster.isSuspended(member.organisation),
        validUntilMs: member.validUntilMs == 0 ? nil : member.validUntilMs,
        asset: Member.asset(member.id))
    }
    for channel in channels {
      let asset = Channel.asset(channel)
      guard let terms = try await terms(channel).terms else {
        throw .notProven(.otherAnswer(expected: "\(asset)", found: "its absence"))
      }
      holders += terms.remoteRouters.map { router in
        KeyHolder(
          name: router.name, role: .router, keys: router.keys, isSuspended: terms.closed,
          asset: asset)
      }
    }
    return holders
  }

  /// When the older key of each holder was first registered, in milliseconds since 1970, proven. A
  /// key that is registered a second time does not become younger.
  public func registrationTimes(
    of holders: [KeyHolder]
  ) async throws(LedgerClientFault) -> [UInt64] {
    let first = genesis.keys
    let times = try await keys(
      everRegisteredFor: holders.filter { !$0.keys.allSatisfy(first.contains) })
    return holders.map { $0.keys.map { times[$0] ?? genesis.timeMs }.min() ?? genesis.timeMs }
  }

  /// The keys of the genesis document and all that these holders' trails register, proven, each
  /// with its first time in milliseconds since 1970.
  public func keys(
    everRegisteredFor holders: [KeyHolder]
  ) async throws(LedgerClientFault) -> [[UInt8]: UInt64] {
    var times = Dictionary(uniqueKeysWithValues: genesis.keys.map { ($0, genesis.timeMs) })
    var read: Set<AssetID> = []
    let assets = holders.map(\.asset).filter { read.insert($0).inserted }
    let trails = try await each(of: assets) { (ledger, asset) async throws(LedgerClientFault) in
      try await ledger.trail(of: asset).fact?.events ?? []
    }
    for event in trails.joined() {
      // The other events of these trails bring no key.
      let applied = try? WireAppliedChange(strict: event.details, limit: event.details.count)
      times.merge((applied?.change.keys ?? []).map { ($0, event.timeMs) }, uniquingKeysWith: min)
    }
    return times
  }
}

extension Genesis {
  fileprivate var keys: Set<[UInt8]> {
    Set((validators.validators + observers.nodes).map(\.publicKey.encoded))
      .union(members.flatMap { [$0.signingKey, $0.sealingKey] })
  }
}

extension KeyHolder {
  fileprivate init(_ node: Validator, _ role: Role) {
    self.init(
      name: node.name, role: role, keys: [node.publicKey.encoded], asset: Registry.validators)
  }
}

extension WireRouterRecord {
  fileprivate var keys: [[UInt8]] { [signingKey.octets, sealingKey.octets] }
}

extension WireChange {
  /// The public keys that it registers.
  fileprivate var keys: [[UInt8]] {
    switch kind {
    case .addValidator(let node), .replaceValidatorKey(let node), .addObserver(let node):
      [node.signingKey.octets]
    case .addMember(let member): [member.signingKey.octets, member.sealingKey.octets]
    case .replaceMemberKeys(let new): [new.signingKey.octets, new.sealingKey.octets]
    case .setChannel(let terms): terms.remoteRouters.flatMap(\.keys)
    default: []
    }
  }
}
