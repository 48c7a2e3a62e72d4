public import Foundation

/// Several chains, the routers between them and the channels on which they exchange packets: the
/// form of `genesis/three-chains.json` and of a folder's `manifest.json`.
public struct ChainsManifest: Codable, Hashable, Sendable {
  public struct Chain: Codable, Hashable, Sendable {
    public var name: String
    public var suite: String
    /// Validators.
    public var nodes: Int
    public var observers: Int?
    /// Who takes part, here or in a file of their own.
    public var participants: Participants?
    /// Its path, relative to the manifest's folder unless absolute.
    public var participantsFile: String?
    /// Members who get a desk.
    public var desks: [String]?
    /// The version of the rules that it begins with; the newest without this.
    public var rulesVersion: UInt64?
  }

  public struct Router: Codable, Hashable, Sendable {
    public var name: String
    /// Name of the chain beside which it stands.
    public var chain: String
    /// The member of that chain as whom it acts.
    public var member: String
    /// Suite of its links to other routers; `intl` without this.
    public var mechanism: String?
    /// Ports; the ones after those of the nodes without these.
    public var linkPort: Int?
    public var statusPort: Int?
    /// Who answers requests for invoices and forwards records; nobody without this.
    public var shares: [Shares]?
    /// Systems without a chain that it joins with its chain.
    public var gateways: [Gateway]?
  }

  /// A member of a router's chain who shares the invoices that are asked for over a channel.
  public struct Shares: Codable, Hashable, Sendable {
    public var channel: String
    public var member: String
    /// Whether the member shares each invoice that a ground covers, without a request.
    public var subscription: Bool?
  }

  /// A system without a chain, at the other end of a channel that names it as its place.
  public struct Gateway: Codable, Hashable, Sendable {
    public var channel: String
    /// Where the system answers.
    public var url: String
    /// The system's key file, of the chain's suite: its public part. Its path, relative to the
    /// manifest's folder unless absolute; it is copied into the router's home.
    public var systemKey: String?
    /// As in `router.json`. These files stay where they are.
    public var trustRoots: String?
    public var foreign: RouterConfiguration.ForeignAccess?

    /// Makes its paths absolute.
    fileprivate mutating func resolvePaths(in folder: URL) {
      let paths: [WritableKeyPath<Self, String?>] = [\.systemKey, \.trustRoots]
      let further: [WritableKeyPath<RouterConfiguration.ForeignAccess, String?>] = [
        \.certificate, \.key, \.tlsCertificate, \.tlsKey,
      ]
      func absolute(_ path: String) -> String {
        path.hasPrefix("/") ? path : folder.appending(path: path).standardizedFileURL.path
      }
      for path in paths { self[keyPath: path] = self[keyPath: path].map(absolute) }
      guard var access = foreign else { return }
      for path in further { access[keyPath: path] = access[keyPath: path].map(absolute) }
      foreign = access
    }
  }

  /// Whom a chain releases records to.
  public struct Ground: Codable, Hashable, Sendable {
    /// The kind of records that routers forward; without this, invoices that are asked for.
    public var kind: String?
    /// The chain that they leave.
    public var chain: String
    /// A member of the other chain.
    public var recipient: String
    /// The region that they are of; all without this.
    public var region: String?
    public var purpose: String
    /// Whether an invoice leaves only on its payer's application.
    public var onApplication: Bool?
  }

  public struct Channel: Codable, Hashable, Sendable {
    public var id: String
    /// Names of the two chains; of one, if the other end is a place.
    public var chains: [String]
    public var messageTypes: [String]
    public var window: UInt32
    /// Longest time from a packet's block until its timeout.
    public var maxTimeoutHours: UInt64
    /// Suite of content between routers; `intl` without this.
    public var mechanism: String?
    /// On which invoices leave a chain if a member of the other one asks for them; without these
    /// none do.
    public var grounds: [Ground]?
    /// The name of a system without a chain, and the member who speaks for it.
    public var place: String?
    public var gateway: String?
  }

  /// The name of a provider for trials, which checks nobody. All chains and desks use it.
  public var standInProvider: String?
  public var chains: [Chain]
  public var routers: [Router]
  public var channels: [Channel]
  /// Name of the chain that passes records on between its neighbours that have no direct link.
  public var hub: String?

  /// The mechanism of routers and channels that name none.
  public static let mechanism = "intl"
  /// The role of members that routers act as.
  public static let routerRole = "router"
  /// The role of members that send packets.
  public static let senderRole = "sender"
  /// Most chains, routers and channels of one manifest: all of them run on one machine.
  public static let countMax = 16
  /// As terms allow it.
  private static let timeoutHours: ClosedRange<UInt64> = 1...8_784
}

extension ChainsManifest {
  /// Reads a manifest, with the participants that it has in other files.
  public init(file: URL) throws(LayoutFault) {
    self = try Files.decode(Self.self, from: file)
    let folder = file.deletingLastPathComponent()
    for index in chains.indices {
      guard let path = chains[index].participantsFile else { continue }
      guard chains[index].participants == nil else {
        throw .malformed(
          path: file.path,
          reason: "chain \(chains[index].name) has both participants and participantsFile: use one")
      }
      let url = path.hasPrefix("/") ? URL(filePath: path) : folder.appending(path: path)
      chains[index].participants = try Participants(file: url)
      chains[index].participantsFile = nil
    }
    for router in routers.indices {
      for index in (routers[router].gateways ?? []).indices {
        routers[router].gateways?[index].resolvePaths(in: folder)
      }
    }
    if let reason = obstacle { throw .malformed(path: file.path, reason: reason) }
  }

  public func chain(_ name: String) -> Chain? { chains.first { $0.name == name } }

  /// The channels that join two chains.
  package func channels(between chain: String, and other: String) -> [Channel] {
    channels.filter { $0.chains.contains(chain) && $0.other(than: chain) == other }
  }

  /// The first channel from a chain to the hub, if it reaches another chain only that way.
  package func hubChannel(from chain: String, to other: String) -> Channel? {
    guard let hub, chain != other, channels(between: chain, and: other).isEmpty,
      !channels(between: other, and: hub).isEmpty
    else { return nil }
    return channels(between: chain, and: hub).first
  }

  /// Members of a chain who may open content on its way, in the order in which terms name them.
  public func carriers(of chain: String) -> [String] {
    self.chain(chain)?.members(with: Self.routerRole).map(\.id) ?? []
  }

  /// Routers beside a chain that carry a channel's packets.
  public func routers(of chain: String, for channel: Channel) -> [Router] {
    routers.filter { $0.chain == chain && $0.mechanismOrDefault == channel.mechanismOrDefault }
  }

  /// Channels that a router serves.
  public func channels(of router: Router) -> [Channel] {
    channels.filter {
      $0.place == nil && $0.chains.contains(router.chain)
        && $0.mechanismOrDefault == router.mechanismOrDefault
    }
  }

  /// Routers of other chains that share a channel with this one.
  public func peers(of router: Router) -> [Router] {
    let channels = channels(of: router)
    return routers.filter { other in
      channels.contains { channel in
        other.chain != router.chain && channel.chains.contains(other.chain)
          && other.mechanismOrDefault == router.mechanismOrDefault
      }
    }
  }
}

extension ChainsManifest.Chain {
  /// Nodes of both kinds.
  public var nodeCount: Int { nodes + (observers ?? 0) }

  func members(with role: String) -> [Participants.Member] {
    participants?.members.filter { $0.roles.contains(role) } ?? []
  }
}

extension ChainsManifest.Router {
  public var mechanismOrDefault: String { mechanism ?? ChainsManifest.mechanism }
}

extension ChainsManifest.Channel {
  public var mechanismOrDefault: String { mechanism ?? ChainsManifest.mechanism }

  /// The chain at the other end.
  public func other(than chain: String) -> String? { chains.first { $0 != chain } }
}

// What no folder can be made of.
extension ChainsManifest {
  /// What is wrong, and what to do; `nil` if there is nothing.
  var obstacle: String? {
    for (field, count) in [
      ("chains", chains.count), ("routers", routers.count), ("channels", channels.count),
    ] where count > Self.countMax {
      return "\(field) has \(count) entries: at most \(Self.countMax) run on one machine"
    }
    guard !chains.isEmpty else { return "chains is empty: describe at least one" }
    let twice =
      names("chain", chains.map(\.name)) ?? names("router", routers.map(\.name))
      ?? names("channel", channels.map(\.id))
    if let twice { return twice }
    if let standInObstacle { return standInObstacle }
    for chain in chains { if let reason = obstacle(chain) { return reason } }
    for channel in channels { if let reason = obstacle(channel) { return reason } }
    for router in routers { if let reason = obstacle(router) { return reason } }
    if let hub, chain(hub) == nil { return unknown(hub, "field", "hub") }
    return nil
  }

  private func names(_ kind: String, _ names: [String]) -> String? {
    for (index, name) in names.enumerated() {
      guard name.isFolderName else {
        return "\(kind) '\(name)' cannot be a folder's name: use 1 to 64 letters, digits, '-', '_' "
          + "and '.', a letter or digit first"
      }
      if names[..<index].contains(name) { return "\(kind) \(name) is described twice" }
    }
    return nil
  }

  private func obstacle(_ chain: Chain) -> String? {
    guard chain.name != ChainsFolder.routersName else {
      return "chain \(chain.name) has the name of the routers' folder: choose another"
    }
    guard let participants = chain.participants else {
      return "chain \(chain.name) has no participants: describe them, or name participantsFile"
    }
    return participants.obstacle.map { "chain \(chain.name): \($0)" }
  }

  private func obstacle(_ router: Router) -> String? {
    guard let chain = chain(router.chain) else {
      return unknown(router.chain, "router", router.name)
    }
    guard chain.members(with: Self.routerRole).contains(where: { $0.id == router.member }) else {
      return "router \(router.name) has member '\(router.member)': name a member of \(chain.name) "
        + "with the role '\(Self.routerRole)'"
    }
    for (field, ids) in [
      ("shares", (router.shares ?? []).map(\.channel)),
      ("gateways", (router.gateways ?? []).map(\.channel)),
    ] {
      if let twice = ids.first(where: { id in ids.count { $0 == id } > 1 }) {
        return "router \(router.name): \(field) names channel '\(twice)' twice: name it once"
      }
    }
    for shares in router.shares ?? [] {
      let served = channels(of: router).map(\.id) + (router.gateways ?? []).map(\.channel)
      guard served.contains(shares.channel) else {
        return
          "router \(router.name) shares over '\(shares.channel)': name a channel that it serves"
      }
      guard chain.members(with: Self.senderRole).contains(where: { $0.id == shares.member }) else {
        return "router \(router.name) shares as '\(shares.member)': name a member of "
          + "\(chain.name) with the role '\(Self.senderRole)'"
      }
    }
    for gateway in router.gateways ?? [] {
      let channel = channels.first { $0.id == gateway.channel }
      guard channel?.place != nil, channel?.chains == [router.chain] else {
        return "router \(router.name) has a gateway on channel '\(gateway.channel)': name one of "
          + "\(router.chain) that leads to an external system"
      }
      guard (gateway.systemKey == nil) != (gateway.foreign == nil) else {
        return "gateway \(gateway.channel) needs either systemKey or, for a foreign chain, foreign"
      }
    }
    guard !channels(of: router).isEmpty || !(router.gateways ?? []).isEmpty else {
      return "router \(router.name) has nothing to carry: no channel of \(chain.name) has the "
        + "mechanism \(router.mechanismOrDefault)"
    }
    return nil
  }

  private func obstacle(_ channel: Channel) -> String? {
    guard Self.timeoutHours ~= channel.maxTimeoutHours else {
      return "channel \(channel.id) has maxTimeoutHours \(channel.maxTimeoutHours): use "
        + "\(Self.timeoutHours.lowerBound) to \(Self.timeoutHours.upperBound), which is 366 days"
    }
    if channel.place != nil || channel.gateway != nil { return obstacle(toPlace: channel) }
    guard channel.chains.count == 2, channel.chains[0] != channel.chains[1] else {
      return "channel \(channel.id) joins \(channel.chains.joined(separator: ", ")): "
        + "name two chains"
    }
    for name in channel.chains {
      guard chain(name) != nil else { return unknown(name, "channel", channel.id) }
      guard !carriers(of: name).isEmpty else {
        return "channel \(channel.id): chain \(name) has no member with the role "
          + "'\(Self.routerRole)', which would carry its packets"
      }
      let hasRouters = routers.contains { $0.chain == name }
      guard !hasRouters || !routers(of: name, for: channel).isEmpty else {
        return "channel \(channel.id): no router of \(name) has the mechanism "
          + channel.mechanismOrDefault
      }
    }
    return nil
  }

  private func obstacle(toPlace channel: Channel) -> String? {
    guard channel.place != nil, let gateway = channel.gateway, channel.mechanism == nil else {
      return "channel \(channel.id): with 'place', name its gateway, and no mechanism"
    }
    guard channel.chains.count == 1, let name = channel.chains.first else {
      return "channel \(channel.id) joins an external system with "
        + "\(channel.chains.joined(separator: ", ")): name one chain"
    }
    guard let chain = chain(name) else { return unknown(name, "channel", channel.id) }
    guard chain.participants?.members.contains(where: { $0.id == gateway }) ?? false else {
      return "channel \(channel.id) has gateway '\(gateway)': name a member of \(name)"
    }
    return nil
  }

  private func unknown(_ chain: String, _ kind: String, _ name: String) -> String {
    "\(kind) \(name) names chain '\(chain)': use one of "
      + chains.map(\.name).joined(separator: ", ")
  }
}

extension String {
  /// Whether a file or folder of this name is where it is expected, and nowhere else.
  package var isFolderName: Bool {
    func isWord(_ byte: UInt8) -> Bool {
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
        UInt8(ascii: "0")...UInt8(ascii: "9"):
        true
      default: false
      }
    }
    guard let first = utf8.first, isWord(first), utf8.count <= 64 else { return false }
    return utf8.allSatisfy { isWord($0) || "-_.".utf8.contains($0) }
  }
}
