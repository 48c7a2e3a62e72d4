internal import Clocks
internal import Cryptography
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
package import Wire
internal import Wording

/// The decisions by which a province joins a nation, as one chain makes them from a card.
package struct CardLinks {
  /// The channel to the card's chain; `nil` if that is reached through the hub.
  package let channel: String?
  private let links: ManifestLinks
  private let chains: [String: LinkedChain]

  /// The id of a province's channel to the hub.
  /// - Throws: If the card is not a hub's, or the hub has another chain for the province.
  package static func channel(of own: Genesis, toHubOf card: ChainCard) throws -> String {
    guard let behind = card.behind, card.chain.id != own.lineageID.hex else {
      throw Objection.usage("\(card.name) is no hub: ask the hub for its connection profile")
    }
    let region = ChainCard(own, routers: []).chain.region
    let rival = (behind + [card.chain]).first { chain in
      let hasSameRegion = region != nil && chain.region == region
      return chain.id != own.lineageID.hex && (chain.name == own.name || hasSameRegion)
    }
    if let rival {
      throw Objection("the network has \(rival.name) with this name or region code already")
    }
    return "\(own.name)-\(card.name)"
  }

  /// The links that the new province makes from the hub's card.
  package init(joining hub: ChainCard, on ledger: RemoteLedger, nowMs: UInt64) async throws {
    let own = ledger.genesis
    channel = try Self.channel(of: own, toHubOf: hub)
    let others = (hub.behind ?? []).filter { $0.id != own.lineageID.hex }
    let region = try Self.region(of: await ChainCard.of(ledger, routers: []).chain)
    var chains = Dictionary(others.map { ($0.name, $0.linked) }) { first, _ in first }
    chains[hub.name] = try hub.trusted(atMs: nowMs)
    self.chains = chains
    links = try await ManifestLinks(
      hub: hub.name, around: [own.name] + others.map(\.name),
      Profile.channel(
        from: own.name, region: region, to: hub.name, others: others.compactMap(\.region).sorted()),
      to: hub, on: ledger,
      providers: hub.providers.map { try WireProvider(serializedBytes: [UInt8](hex: $0) ?? []) })
  }

  /// The links that the hub or another chain makes from the new province's card.
  /// - Parameter named: The channel to the hub, if no register names it yet.
  package init(
    admitting card: ChainCard, on ledger: RemoteLedger, through named: String?, nowMs: UInt64
  ) async throws {
    let ownName = ledger.genesis.name
    let registers = try await ledger.registers().registers
    let region = try Self.region(of: card.chain)
    guard card.name != ownName, card.chain.id != ledger.genesis.lineageID.hex else {
      throw Objection.usage(
        "this is a profile of \(ownName) itself: its governors use 'network join'")
    }
    if let range = card.chain.ranges.first(where: { !$0.prefix.hasPrefix(region.prefix(2)) }) {
      throw Objection(
        "\(card.name) records \(range.kind) '\(range.prefix)…', outside its region \(region): "
          + "link it by hand, with 'yilian chain link'")
    }
    if registers.isHub {
      let terms = Profile.channel(from: card.name, region: region, to: ownName, others: [])
      channel = terms.id
      chains = [card.name: try card.trusted(atMs: nowMs)]
      links = try await ManifestLinks(
        hub: ownName, around: [card.name], terms, to: card, on: ledger)
      return
    }
    try ledger.checkMayAdmit(card.genesis())
    let hubChannels = Set(registers.records.filter(\.namesHub).map(\.through))
    guard let hubChannel = named ?? (hubChannels.count == 1 ? hubChannels.first : nil),
      let id = Digest(try await ledger.existingTerms(hubChannel).remoteChain.octets),
      let hub = try await ledger.trustedChain(id).record?.name
    else { throw Objection.usage("name this chain's channel to the hub with --through") }
    let isProvince = try await ChainCard.of(ledger, routers: []).chain.region != nil
    let rules = Profile.settlementRules(of: ownName, for: isProvince ? [region] : [])
    channel = nil
    chains = [card.name: card.chain.linked, hub: LinkedChain(id: id, ranges: Registers())]
    links = try await ManifestLinks(
      hub: hub, around: [ownName, card.name],
      ChainsManifest.Channel(id: hubChannel, chains: [ownName, hub], adding: rules), to: nil,
      on: ledger)
  }

  /// The links that a province or its government's chain (政务链) makes from the other one's card.
  /// - Parameter recipient: The member of the government's chain who gets the archives.
  package init(
    sharingArchivesWith card: ChainCard, to recipient: String, on ledger: RemoteLedger,
    nowMs: UInt64
  ) async throws {
    let own = try await ChainCard.of(ledger, routers: [])
    // A direct channel would take the place of the hub's, also for money.
    let isBehindHub = try await ledger.registers().registers.records.contains {
      $0.namesHub && $0.chain.octets.hex == card.chain.id
    }
    let isGovernment = own.chain.region == nil
    guard isGovernment != (card.chain.region == nil), own.name != card.name,
      own.behind == nil, card.behind == nil, !isBehindHub
    else {
      throw Objection.usage(
        "--archives links a province with a chain outside its national network, and "
          + "\(own.name) and \(card.name) are no such pair: check the connection profile")
    }
    let (province, government) = isGovernment ? (card, own) : (own, card)
    if isGovernment { _ = try await ledger.member(recipient) }
    let terms = Profile.archiveChannel(
      from: province.name, to: government.name, recipient: recipient)
    var other = try card.trusted(atMs: nowMs)
    // Nothing but archives crosses, and only in one direction.
    other.ranges = isGovernment ? card.chain.keeping("archive").linked.ranges : Registers()
    channel = terms.id
    chains = [card.name: other]
    links = try await ManifestLinks(hub: nil, around: terms.chains, terms, to: card, on: ledger)
  }

  /// - Returns: The decision that waits for votes; `nil` if all is in force.
  package func decide(
    in decision: JointDecision, by governors: (RemoteLedger) async throws -> [Governor],
    show: (WireChange) -> Void
  ) async throws -> DecisionView? {
    try await links.decide(
      on: decision.ledger.genesis.name, among: chains, in: decision, by: governors, show: show)
  }

  private static func region(of chain: ChainCard.Chain) throws -> String {
    guard let region = chain.region else {
      throw Objection(
        "\(chain.name) decides no province's claims: link it by hand, with 'yilian chain link'")
    }
    return region
  }
}

extension ChainCard {
  fileprivate func trusted(atMs now: UInt64) throws -> LinkedChain {
    let record = try record()
    var linked = chain.linked
    linked.trust = (
      try genesis(),
      {
        guard now - min(now, record.timeMs) < ChainTrust.standardMs else {
          throw Objection(
            "the profile of \(name) is older than \(ChainTrust.standardDays) days: ask for a new "
              + "one ('yilian network card')")
        }
        return record
      }
    )
    return linked
  }
}

extension ManifestLinks {
  /// - Parameter card: The card of the channel's other end, if the channel is to be opened.
  fileprivate init(
    hub: String?, around others: [String], _ channel: ChainsManifest.Channel, to card: ChainCard?,
    on ledger: RemoteLedger, providers: [WireProvider] = []
  ) async throws {
    let routers = card?.routers ?? []
    let manifest = ChainsManifest(
      hub: hub, around: others, channel: channel,
      routers: routers.map { ($0.name, card?.name ?? "") })
    self.init(manifest: manifest) { named in
      WireRouterRecord.with { record in
        let router = routers.first { $0.name == named.name }
        record.name = named.name
        record.signingKey = ([UInt8](hex: router?.signing ?? "") ?? []).data
        record.sealingKey = ([UInt8](hex: router?.sealing ?? "") ?? []).data
      }
    } providers: { ledger in
      let known = try await ledger.settings().providers
      let lacking = providers.filter { known[$0.name] == nil }
      return lacking.isEmpty ? [] : [WireChange(.setSettings(.with { $0.providers = lacking }))]
    }
    isRequestedNow = true
    carriers = try await ledger.members()
      .filter { $0.roles.contains(ChainsManifest.routerRole) && !$0.isSuspended }
      .prefix(Channel.carriersMax).map(\.id)
  }
}
