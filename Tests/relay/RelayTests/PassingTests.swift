import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

/// Records, documents and filings that pass a hub: J18, Q12, A12. The first chain records Hainan's
/// settlements, and the north takes them through the hub.
struct PassingTests {
  private static let name = "460000:N1"
  private static let asset = AssetID(namespace: "settlement", key: name)
  private static let account = String(repeating: "07", count: 32)

  private let story: HubChains
  private var origin: RelayChain { story.finance }
  private var hub: RelayChain { story.hub }
  private var north: RelayChain { story.north.province }

  init() throws {
    story = try HubChains()
    let roles = WireMemberRoles.with {
      ($0.member, $0.roles) = ("fund", ["sender", "settler", "handler", "registrar"])
    }
    let own = ["settlement", "account"].map { kind in
      WireChange(.setRegister(.with { ($0.kind, $0.organisation) = (kind, "office") }))
    }
    for chain in [origin, north] { try chain.decide([WireChange(.setMemberRoles(roles))] + own) }
    let direct = WireRegister.with {
      ($0.kind, $0.prefix, $0.chain) = ("settlement", "46", origin.id.data)
    }
    try hub.decide([WireChange(.setRegister(direct))])
    try north.decide([
      story.register("settlement", "46", of: origin, through: story.north),
      story.register("settlement", "52", of: story.south.province, through: story.north),
      story.register("chain", origin.id.hex, of: origin, through: story.north),
    ])
    // Every ground that could carry the record somewhere, also back and onwards.
    for (link, chain) in [(story.north, hub), (story.upstream, hub), (story.north, north)] {
      var terms = story.terms(link, on: chain)
      terms.grounds = ["settlement", "result"].map { kind in
        .with { ($0.kind, $0.region, $0.recipient, $0.purpose) = (kind, "110000", "fund", "-") }
      }
      try chain.decide([WireChange(.setChannel(terms))])
    }
  }

  @Test("A copy passes the hub with its origin's facts and digests, and no further")
  func path() throws {
    try givenAtHub()
    #expect(try forward(over: story.north, from: hub) == "")

    let (first, copy) = (try settlement(on: origin), try settlement(on: north))
    #expect(copy.facts == first.facts)
    #expect(copy.head.origin.contents == first.head.contents.map(\.attachment))
    #expect(copy.head.origin.chain.octets == origin.id && copy.head.origin.through.octets == hub.id)
    #expect(try forward(over: story.upstream, from: hub) == "contract.other_register")
    #expect(try forward(over: story.north, from: north) == "contract.other_register")
    #expect(try forward(over: story.south, from: hub) == "message.no_ground")
  }

  @Test("The end of a record follows its copy without a ground, also if its name is used again")
  func annulled() throws {
    try givenAtHub()
    #expect(try forward(over: story.north, from: hub) == "")
    try origin.decide([WireChange(.annulRecord("\(Self.asset)"))])
    let annul = RecordAnnul.with { $0.record = Self.name }
    try origin.given("governor", Exchange.call("annul", annul, of: "settlement"))
    try givenAtHub(enrolledIn: "520100", version: 3)

    #expect(try forward(over: story.north, from: hub, version: 3) == "message.no_ground")
    #expect(try forward(over: story.north, from: hub, version: 2, copy: 0) == "")
    let copy = try settlement(on: north)
    #expect(copy.status == .annulled && copy.facts.enrolmentPlace == "110100")
  }

  @Test("A record is taken only under the origin that its register names")
  func otherOrigin() throws {
    try givenAtHub()
    var told = try settlement(on: hub)
    // Each chain marks its own copy, so no packet carries the mark.
    told.between = false
    func forged(_ name: String, of chain: [UInt8]) throws -> String {
      told.head.origin.chain = chain.data
      let body = RecordForwarded.with { ($0.record, $0.version) = (name, 1) }
      var packet = story.north.packet(
        "settlement.share", body, by: "fund", from: hub, to: "fund", hasContent: false)
      packet.told = told.encoded.data
      return try forge(packet, over: story.north, from: hub)
    }
    #expect(try forged(Self.name, of: story.south.province.id) == "contract.other_register")
    #expect(try forged(Self.name, of: []) == "contract.other_register")
    #expect(try forged("520000:N1", of: origin.id) == "contract.other_register")
    #expect(try forged("110000:N1", of: origin.id) == "contract.other_register")
    #expect(try forged(Self.name, of: origin.id) == "")

    // A province that plays the hub is believed by nobody.
    let body = RecordForwarded.with { ($0.record, $0.version) = (Self.name, 2) }
    var packet = story.north.packet(
      "settlement.share", body, by: "fund", from: north, to: "fund", hasContent: false)
    packet.told = told.encoded.data
    #expect(try forge(packet, over: story.north, from: north) == "contract.other_register")
  }

  @Test("A document passes on its region's ground, by its recipient, in the version that came")
  func documents() throws {
    func send(
      _ key: String, _ policy: String, over link: Exchange, from chain: RelayChain,
      version: UInt64 = 1, by sender: String = "fund"
    ) throws -> String {
      let body = RelayDocument.with { ($0.key, $0.version) = (key, version) }
      var packet = link.packet("payment.result", body, by: sender, from: chain, to: "fund")
      packet.policy = policy
      return try deliver(packet, over: link, from: chain)
    }
    let pass = "hub/pass"
    for (key, policy) in [("A", "region/110100"), ("B", "region/520000"), ("C", "default")] {
      #expect(try send(key, policy, over: story.upstream, from: origin) == "")
    }
    #expect(try send("D", "region/11", over: story.upstream, from: origin) == "record.malformed")
    for (key, code) in [
      ("B", "message.no_ground"), ("C", "message.no_ground"), ("D", "message.no_hub"),
    ] {
      #expect(try send(key, pass, over: story.north, from: hub) == code)
    }
    #expect(try send("A", pass, over: story.upstream, from: hub) == "message.no_ground")
    #expect(try send("A", pass, over: story.north, from: hub, by: "insurer") == "message.no_hub")
    #expect(try send("A", pass, over: story.north, from: hub, version: 2) == "record.newer_version")
    #expect(try send("A", pass, over: story.north, from: hub) == "")

    let held = try north.value(
      of: PassedDocument.result.asset("A"), as: RelayReceivedDocument.self)
    #expect(held?.firstChain.octets == origin.id)
    #expect(try send("A", pass, over: story.north, from: north) == "message.no_hub")
    // The hub's own document does not replace it.
    #expect(
      try send("A", "default", over: story.north, from: hub, version: 2) == "message.other_origin")
  }

  @Test("Two chains may ask a hub the same")
  func queries() throws {
    let body = RelayDocument.with { ($0.key, $0.version) = (Self.name, 1) }
    for link in story.provinces {
      let packet = link.packet("catalogue.query", body, by: "fund", from: link.province)
      #expect(try deliver(packet, over: link, from: link.province) == "")
    }
  }

  @Test("A filing is entered only for the region of the chain that sent it, and never goes back")
  func filings() throws {
    try givenAccount()
    #expect(try adopt(version: 1) == "record.not_arrived")
    #expect(try bringFiling(version: 1, of: story.south.province) == "message.no_hub")
    #expect(try bringFiling(version: 1, of: origin) == "")

    for place in ["520100", "110100"] {
      #expect(try adopt(version: 1) { $0.place = place } == "contract.other_register")
    }
    #expect(try adopt(version: 1) { $0.kind = .black } == "record.malformed")
    #expect(try adopt(version: 1) == "" && adopt(version: 1) == "record.duplicate")

    #expect(try bringFiling(version: 2, of: origin) == "")
    #expect(try adopt(version: 1) == "record.not_arrived")
    #expect(try adopt(version: 2) { $0.number = "BA-2" } == "record.conflict")
    #expect(try adopt(version: 2) { ($0.status, $0.untilDate) = (.ended, 20_260_102) } == "")
    let account = try north.value(
      of: AssetID(namespace: "account", key: Self.account), as: AccountState.self)
    #expect(account?.standings.map(\.status) == [.ended])
  }
}

extension PassingTests {
  private func givenAtHub(enrolledIn place: String = "110100", version: UInt32 = 1) throws {
    let put = SettlementPut.with {
      $0.draft.name = Self.name
      $0.draft.contents = [Exchange.sealed([1], to: "fund", on: origin)]
      ($0.facts.carePlace, $0.facts.enrolmentPlace, $0.facts.date) = ("460000", place, 20_260_105)
      ($0.facts.institution, $0.facts.institutionName, $0.facts.insurance) = ("H1", "医院", "310")
      ($0.facts.totalFen, $0.facts.cashFen) = (500, 500)
    }
    var request = Exchange.call("put", put, of: "settlement")
    request.contents = [[1]]
    try origin.given("fund", request)
    #expect(try forward(over: story.upstream, from: origin, version: version) == "")
  }

  private func settlement(on chain: RelayChain) throws -> SettlementState {
    try #require(try chain.value(of: Self.asset, as: SettlementState.self))
  }

  private func forward(
    over link: Exchange, from chain: RelayChain, version: UInt32 = 1, copy: UInt32 = 1
  ) throws -> String {
    let body = RecordForwarded.with {
      ($0.record, $0.version, $0.copy) = (Self.name, version, copy)
    }
    let packet = link.packet(
      "settlement.share", body, by: "fund", from: chain, to: "fund", hasContent: copy > 0)
    return try deliver(packet, over: link, from: chain)
  }

  /// - Returns: The code with which either chain refuses the packet; empty if it is delivered.
  private func deliver(_ packet: RelayPacket, over link: Exchange, from chain: RelayChain) throws
    -> String
  {
    if case .refused(let refused) = try link.send(packet, from: chain).outcome {
      return refused.code
    }
    try link.settle(from: chain)
    let sent = try #require(try chain.message(packet))
    #expect((sent.status == .delivered) == sent.result.octets.isEmpty)
    return String(decoding: sent.result, as: UTF8.self)
  }

  /// Carries a packet that no contract of this version would send.
  private func forge(_ packet: RelayPacket, over link: Exchange, from chain: RelayChain) throws
    -> String
  {
    var sent = RelaySentPacket.with { $0.packet = packet }
    let sequence = try chain.channel(link.channel).sent + 1
    sent.packet.sequence = sequence
    if packet.schema > 0 { sent.sealed.attachment = [UInt8](repeating: 0x55, count: 32).data }
    var state = try chain.channel(link.channel)
    state.sent = sequence
    try chain.given(
      "fund", Forge.put(sent.encoded, in: "relay.sent", "\(link.channel):\(sequence)"))
    try chain.given("fund", Forge.put(state.encoded, in: "relay.channel", link.channel))
    try chain.run()
    try link.carry(from: chain)
    let outcome = try #require(try link.other(than: chain).received(sequence, over: link.channel))
      .outcome
    #expect([.none, .effect].contains(outcome.failure))
    return String(decoding: outcome.result, as: UTF8.self)
  }

  private func givenAccount() throws {
    try north.giveIndexKey(to: "fund")
    let open = AccountOpen.with { ($0.draft.name, $0.facts.place) = (Self.account, "110000") }
    try north.given("fund", Exchange.call("open", open, of: "account"))
  }

  private func bringFiling(version: UInt64, of chain: RelayChain) throws -> String {
    let body = RelayDocument.with { ($0.key, $0.version) = ("K", version) }
    var packet = story.north.packet("standing.share", body, by: "fund", from: hub, to: "fund")
    packet.policy = "hub/pass"
    packet.told = RelayPassed.with { $0.firstChain = chain.id.data }.encoded.data
    return try forge(packet, over: story.north, from: hub)
  }

  private func adopt(version: UInt64, _ change: (inout AccountStanding) -> Void = { _ in }) throws
    -> String
  {
    var call = AccountAdoptFiling.with {
      ($0.record, $0.key, $0.version) = (Self.account, "K", version)
      ($0.standing.kind, $0.standing.number, $0.standing.place) = (.filing, "BA-1", "460100")
      ($0.standing.fromDate, $0.standing.status) = (20_260_101, .inForce)
    }
    change(&call.standing)
    let receipt = try north.submit("fund", Exchange.call("adoptFiling", call, of: "account"))
    guard case .refused(let refused) = receipt.outcome else { return "" }
    return refused.code
  }
}
