internal import BuiltinContracts
internal import Cryptography
package import ForeignChains
internal import Foundation
package import LedgerModel
internal import NetworkLayout
package import Wire
internal import Wording

/// A change of a channel's terms. What is not set stays as it is.
package struct ChannelChange {
  private static let hourMs: UInt64 = 3_600_000
  /// The longest timeout that a new channel allows: a week.
  private static let standardTimeoutHours: UInt64 = 168

  /// The other chain, for a new channel.
  package var chain: Genesis?
  /// An external system, and the member of this chain who speaks for it.
  package var place: String?
  package var gateway: String?
  /// What is trusted of an external system that is a foreign chain.
  package var trustRoot: TrustRoot?
  package var types: [String] = []
  package var window: UInt32?
  package var maxTimeoutHours: UInt64?
  package var mechanism: String?
  package var carriers: [String] = []
  /// Paths of the public keys of the other chain's routers.
  package var remoteRouters: [String] = []
  /// The sharing rules for invoices, and those for other records.
  package var releases: [WireGround]?
  package var forwarded: [WireGround]?
  /// Whether the rules for invoices hold only on an application.
  package var onApplication: Bool?

  package init() {}

  /// The terms of the open channel after this change.
  /// - Parameter before: The terms in force; `nil` for a new channel.
  package func terms(
    _ id: String, _ before: WireChannelRecord?, of genesis: Genesis
  ) throws -> WireChannelRecord {
    var terms = try before ?? new(id, from: genesis)
    terms.closed = false
    if let chain, before != nil {
      guard chain.lineageID.bytes == terms.remoteChain.octets else {
        throw Objection.usage(
          "channel \(id) leads to chain \(terms.remoteChain.octets.hex), not to \(chain.name): "
            + "open one with another id")
      }
    }
    if let trustRoot {
      guard terms.leadsToPlace else {
        throw Objection.usage("--trust-root is for a foreign chain: name it with --place")
      }
      terms.trustRoot = trustRoot.encoded.data
      terms.messageTypes = trustRoot.messageTypes
    }
    if !types.isEmpty { terms.messageTypes = types }
    try setGrounds(&terms)
    if let window { terms.window = window }
    if let maxTimeoutHours {
      guard 1...8_784 ~= maxTimeoutHours else {
        throw Objection.usage(
          "--max-timeout-hours is \(maxTimeoutHours): use 1 to 8784 hours (366 days)")
      }
      terms.maxTimeoutMs = maxTimeoutHours * Self.hourMs
    }
    if terms.leadsToPlace {
      try setGateway(&terms)
      return terms
    }
    if let mechanism { terms.mechanism = mechanism }
    if !carriers.isEmpty { terms.carriers = carriers }
    if !remoteRouters.isEmpty {
      terms.remoteRouters = try remoteRouters.map {
        try WireRouterRecord(keyFile: URL(filePath: $0))
      }
    }
    for router in terms.remoteRouters {
      guard terms.remoteRouters.count(where: { $0.name == router.name }) == 1 else {
        throw Objection.usage(
          "--remote-routers has two keys named \(router.name): give a router's new key a new name")
      }
      try router.check(mechanism: terms.mechanism)
    }
    return terms
  }

  private func setGrounds(_ terms: inout WireChannelRecord) throws {
    if let releases {
      terms.grounds = releases + terms.grounds.filter { $0.kind != RecordKinds.invoice }
    }
    if let forwarded {
      let kept = [RecordKinds.invoice, OnApplication.kind]
      terms.grounds = terms.grounds.filter { kept.contains($0.kind) } + forwarded
    }
    guard releases != nil || onApplication != nil else { return }
    let isConditional = onApplication ?? terms.hasConditions
    terms.grounds = terms.grounds.filter { $0.kind != OnApplication.kind }.flatMap {
      isConditional && $0.kind == RecordKinds.invoice ? [$0, $0.condition] : [$0]
    }
    guard terms.hasConditions == isConditional else {
      throw Objection.usage("--on-application needs a sharing rule for invoices: give --release")
    }
  }

  /// Sets the gateway of a channel to an external system, and refuses the options for chains.
  private func setGateway(_ terms: inout WireChannelRecord) throws {
    let chainOptions: [(name: String, isGiven: Bool)] = [
      ("chain", chain != nil), ("mechanism", mechanism != nil), ("carriers", !carriers.isEmpty),
      ("remote-routers", !remoteRouters.isEmpty),
    ]
    if let option = chainOptions.first(where: \.isGiven) {
      throw Objection.usage(
        "--\(option.name) is for channels to chains: with --place, give only --gateway")
    }
    if let place, place != terms.place {
      throw Objection.usage(
        "channel \(terms.id) leads to \(terms.place), not to \(place): open one with another id")
    }
    if let gateway {
      terms.gateway = gateway
      terms.carriers = [gateway]
    }
  }

  private func new(_ id: String, from genesis: Genesis) throws -> WireChannelRecord {
    var terms = WireChannelRecord()
    terms.id = id
    terms.localChain = genesis.lineageID.bytes.data
    terms.messageTypes = Array(RelayContract.messageTypeNames.prefix(Channel.messageTypesMax))
    terms.window = 1_024
    terms.maxTimeoutMs = Self.standardTimeoutHours * Self.hourMs
    if let place {
      guard let gateway else {
        throw Objection.usage(
          "\(place) has no chain: name the member that acts for it with --gateway MEMBER")
      }
      terms.lead(to: place, through: gateway, suite: genesis.suite)
      return terms
    }
    guard let chain else {
      throw Objection.usage(
        "there is no channel \(id) yet: name the other chain with --chain GENESIS, or an "
          + "external system with --place NAME --gateway MEMBER")
    }
    terms.remoteChain = chain.lineageID.bytes.data
    terms.mechanism = ChainsManifest.mechanism
    terms.carriers =
      genesis.members.filter { $0.roles.contains(RelayContract.router) }.map(\.id)
    return terms
  }
}

extension WireRouterRecord {
  /// A router, from the public part of its key file.
  init(keyFile: URL) throws {
    let keys = try PublicIdentity(file: keyFile)
    self.init()
    name = keys.name
    signingKey = keys.signing.encoded.data
    sealingKey = keys.sealing.encoded.data
  }

  /// - Throws: `Objection` unless the keys are of this suite.
  func check(mechanism: String) throws {
    guard let suite = SuiteID(name: mechanism)?.suite else {
      throw Objection.usage("--mechanism is '\(mechanism)': use sm, intl or nist")
    }
    do {
      _ = try suite.publicKey(signingKey.octets, use: .signing)
      _ = try suite.publicKey(sealingKey.octets, use: .sealing)
    } catch {
      throw Objection.usage(
        "the keys of router \(name) are not of the channel's mechanism \(mechanism): make them "
          + "with 'yilian key create \(name) --suite \(mechanism)'")
    }
  }
}

extension WireGround {
  /// A sharing rule.
  /// - Parameter region: Empty for all regions.
  package init(_ kind: String, to recipient: String, region: String, purpose: String) {
    self.init()
    self.kind = kind
    self.recipient = recipient
    self.region = region
    self.purpose = purpose
  }

  /// The entry that lets this rule hold only on an application.
  var condition: WireGround {
    WireGround(OnApplication.kind, to: recipient, region: region, purpose: purpose)
  }
}
