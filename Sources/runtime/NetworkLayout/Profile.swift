/// The members, posts, flows, ranges and sharing rules that an organisation goes live with. They
/// are Beijing's in `network/nation.json`, with a second carrier.
package enum Profile: String, Codable, Sendable {
  /// A provincial insurance bureau.
  case province
  /// The bank that keeps such a bureau's fund.
  case bank

  package init(from decoder: any Decoder) throws {
    let name = try String(from: decoder)
    guard let profile = Profile(rawValue: name) else { throw Unknown(name: name) }
    self = profile
  }

  private struct Unknown: Error, CustomStringConvertible {
    let name: String

    var description: String { "profile is '\(name)': use province or bank" }
  }

  /// The member of a province, and of the hub, who sends and receives for it.
  package static let speaker: String = "insurance"

  private static let messageTypes: [String] = [
    "invoice.share", "invoice.refuse", "invoice.status", "invoice.request", "invoice.check",
    "invoice.lock", "invoice.unlock", "invoice.post", "invoice.unpost", "invoice.authorise",
    "invoice.revoke", "posting.feedback", "settlement.upload", "settlement.revoke",
    "settlement.reserve", "invoice.reserve", "payment.result", "notice", "policy.share",
    "policy.query", "catalogue.share", "catalogue.items", "catalogue.query", "settlement.share",
    "voucher.report", "voucher.query", "standing.share", "reimbursement.apply", "claim.status",
    "settlement.hold", "claim.between", "bill.report", "bill.status",
  ]

  /// The channel between a province and the hub.
  /// - Parameter others: The region codes of the other provinces.
  package static func channel(
    from province: String, region: String, to hub: String, others: [String]
  ) -> ChainsManifest.Channel {
    func rule(_ chain: String, _ kind: String, _ region: String?, _ purpose: String)
      -> ChainsManifest.Ground
    {
      ChainsManifest.Ground(
        kind: kind, chain: chain, recipient: speaker, region: region, purpose: purpose)
    }
    let own =
      [rule(province, "publication", nil, "异地结算")]
      + settlementRules(of: province, for: others) + [rule(province, "claim", nil, "报销进度")]
      + [rule(province, "voucher", nil, "电子结算凭证上报")]
    let passed = [
      ChainsManifest.Ground(chain: hub, recipient: speaker, purpose: "异地报销", onApplication: true),
      rule(hub, "publication", nil, "异地结算"), rule(hub, "voucher", region, "异地报销"),
      rule(hub, "filing", region, "异地就医备案"), rule(hub, "settlement", region, "异地结算"),
      rule(hub, "claim", region, "跨省清算"),
    ]
    return ChainsManifest.Channel(
      id: "\(province)-\(hub)", chains: [province, hub], messageTypes: messageTypes, window: 1_024,
      maxTimeoutHours: 168, grounds: own + passed)
  }

  /// The channel on which a province's archives go to its government's chain (政务链).
  /// - Parameter recipient: The member there who gets them.
  package static func archiveChannel(
    from province: String, to government: String, recipient: String
  )
    -> ChainsManifest.Channel
  {
    let rule = ChainsManifest.Ground(
      kind: "archive", chain: province, recipient: recipient, purpose: "参保档案共享")
    return ChainsManifest.Channel(
      id: "\(province)-\(government)", chains: [province, government],
      messageTypes: ["archive.put", "archive.revoke", "notice"], window: 1_024,
      maxTimeoutHours: 168, grounds: [rule])
  }

  /// The rules by which a province tells others of their insured persons' settlements.
  package static func settlementRules(of province: String, for regions: [String])
    -> [ChainsManifest.Ground]
  {
    regions.map {
      ChainsManifest.Ground(
        kind: "settlement", chain: province, recipient: speaker, region: $0, purpose: "异地结算")
    }
  }

  /// - Parameter channel: The channel to the hub. Without it no member has a desk's settings.
  package func participants(of bureau: BureauFile, over channel: String? = nil) -> Participants {
    var participants = Participants(
      organisations: [
        Participants.Organisation(
          id: bureau.organisation, name: bureau.name ?? bureau.organisation, region: bureau.region)
      ], members: members(of: bureau, over: channel))
    let prefix = String(bureau.region.prefix(2))
    // The bureau speaks for each hospital (H) and pharmacy (P) until a decision names another.
    let ranges = [
      ("claim", prefix), ("statement", prefix), ("agency", ""), ("fund", prefix),
      ("institution", "H\(prefix)"), ("institution", "P\(prefix)"),
    ]
    participants.registers = (self == .province ? ranges : []).map {
      Participants.Register(kind: $0, prefix: $1, organisation: bureau.organisation)
    }
    participants.trial = bureau.trial
    return participants
  }

  private func members(of bureau: BureauFile, over channel: String?) -> [Participants.Member] {
    func member(
      _ id: String, _ roles: [String], indexKey: Bool = false, post title: String? = nil,
      flows: [String]? = nil, partners: [String: String]? = nil
    ) -> Participants.Member {
      var member = Participants.Member(
        id: id, organisation: bureau.organisation, roles: roles, region: bureau.region,
        indexKey: indexKey || title != nil)
      guard let channel else { return member }
      (member.title, member.flows) = (title, flows)
      member.desk = title == nil || id == Self.speaker ? nil : Self.speaker
      member.partners = partners?.mapValues { .init(channel: channel, member: $0) }
      return member
    }
    guard self == .province else {
      return [member("bank", ["bank"]), member("bank-governor", ["governor"])]
    }
    let hub = ["finance": Self.speaker, "national": Self.speaker]
    return [
      member(
        Self.speaker,
        ["reimburser", "settler", "publisher", "registrar", "handler", "archivist", "sender"],
        post: "受理岗",
        flows: [
          "attribute", "compare", "sync", "feedback", "queries", "filings", "postings",
          "applications", "vouchers",
        ], partners: hub),
      member("review-1", ["reviewer", "handler", "publisher", "archivist"], post: "审核一岗"),
      member("review-2", ["reviewer"], post: "审核二岗"),
      member("review-3", ["reviewer"], post: "审核三岗"),
      member(
        "treasurer", ["treasurer", "sender"], post: "基金财务岗", flows: ["batches", "results"],
        partners: hub.merging(["trading": "trading", "centre": "centre"]) { $1 }),
      member("treasurer-2", ["treasurer"], post: "基金对账岗"), member("router", ["router"]),
      member("router-2", ["router"]), member("governor", ["governor", "auditor"]),
    ]
  }
}

extension ChainsManifest {
  /// The part of a nation that one chain knows from cards.
  /// - Parameters:
  ///   - hub: `nil` if the channel is all that links its chains.
  ///   - channel: The one channel whose terms are known.
  ///   - routers: The names of the routers at its other end, with their chain.
  package init(
    hub: String?, around others: [String], channel: Channel,
    routers: [(name: String, chain: String)]
  ) {
    let further = others.filter { !channel.chains.contains($0) }.map {
      Channel(id: "", chains: [$0, hub ?? ""], messageTypes: [], window: 0, maxTimeoutHours: 0)
    }
    self.init(
      chains: ([hub].compactMap(\.self) + others).map { Chain(name: $0, suite: "", nodes: 0) },
      routers: routers.map { Router(name: $0.name, chain: $0.chain, member: "") },
      channels: [channel] + further, hub: hub)
  }
}

extension ChainsManifest.Channel {
  /// A channel that is open already, with the sharing rules that it is to get.
  package init(id: String, chains: [String], adding grounds: [ChainsManifest.Ground]) {
    self.init(
      id: id, chains: chains, messageTypes: [], window: 0, maxTimeoutHours: 0, grounds: grounds)
  }
}

extension DeskConfiguration.Recipient {
  /// The member who receives for a province at the other end of a channel.
  package init(speakerOver channel: String) { self.init(channel: channel, member: Profile.speaker) }
}
