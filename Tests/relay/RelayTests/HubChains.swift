import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

/// A finance chain and two provinces, each with one channel to a hub. The provinces' members and
/// organisations have the same ids.
final class HubChains {
  let finance: RelayChain
  let hub: RelayChain
  /// Each channel has the chain that is nearer to the invoices' origin as its `finance`.
  let upstream: Exchange
  let north: Exchange
  let south: Exchange
  private let crossing: Crossing

  /// - Parameter knowsSouth: Whether the finance chain takes the hub's word for the south.
  init(knowsSouth: Bool = true) throws {
    crossing = try Crossing(.intl, .intl)
    func chain(_ name: String, _ number: UInt8, _ ranges: [String] = []) throws -> RelayChain {
      let chain = try RelayChain(name, .intl, number: number, validators: 1, registers: ranges)
      try chain.givenRules()
      return chain
    }
    finance = try chain("finance", 1, [""])
    if TestRules.version == 1 { try finance.giveIndexKey(to: "hospital") }
    hub = try chain("national", 2)
    upstream = Exchange(finance, hub, over: "finance", like: crossing)
    north = Exchange(hub, try chain("province", 3), over: "north", like: crossing)
    south = Exchange(hub, try chain("province", 4), over: "south", like: crossing)
    for link in links {
      for chain in [link.finance, link.province] {
        let trust = WireChange(.trustChain(link.other(than: chain).record()))
        try chain.decide([trust, WireChange(.setChannel(terms(link, on: chain)))])
      }
    }
    let own: [WireRegister] = [
      .with { ($0.kind, $0.chain) = ("invoice", finance.id.data) },
      .with { ($0.kind, $0.organisation) = ("hub", "office") },
    ]
    try hub.decide(own.map { WireChange(.setRegister($0)) })
    for link in provinces {
      try link.province.decide([register("invoice", "", of: finance, through: link)])
      guard knowsSouth || link === north else { continue }
      try finance.decide([
        register("chain", link.province.id.hex, of: link.province, through: upstream)
      ])
    }
  }

  /// The hub holds the north's posting of 60 yuan on invoice 1.
  static func holding() throws -> HubChains {
    let story = try HubChains()
    try story.givenPassed("1")
    try story.givenPosted(6_000, "V", from: story.north)
    return story
  }

  var provinces: [Exchange] { [north, south] }
  var links: [Exchange] { [upstream] + provinces }
  var chains: [RelayChain] { [finance, hub] + provinces.map(\.province) }

  func terms(_ link: Exchange, on chain: RelayChain) -> WireChannelRecord {
    var terms = crossing.terms(from: chain, to: link.other(than: chain))
    terms.id = link.channel
    terms.messageTypes = RelayContract.messageTypeNames
    return terms
  }

  func register(_ kind: String, _ prefix: String, of origin: RelayChain, through link: Exchange)
    -> WireChange
  {
    var register = WireRegister()
    register.kind = kind
    register.prefix = prefix
    register.chain = origin.id.data
    register.through = link.channel
    register.hub = hub.id.data
    return WireChange(.setRegister(register))
  }

  func share(_ number: String, over link: Exchange, from chain: RelayChain) -> RelayPacket {
    let share = InvoiceShare.with { $0.facts = Exchange.facts(number) }
    return link.packet("invoice.share", share, by: "patient", from: chain)
  }

  /// An invoice of 100 yuan that the hub got and passed on.
  func givenPassed(_ number: String, to links: [Exchange]? = nil) throws {
    try upstream.givenShared(number)
    for link in links ?? provinces {
      try link.givenSent(share(number, over: link, from: hub), from: hub)
      try link.settle(from: hub)
    }
  }

  /// A province's member sends a packet without content to the hub.
  func send(
    _ type: String, _ body: some Message, from link: Exchange, by sender: String = "fund",
    lasting: UInt64 = 3_600_000
  ) throws -> Receipt {
    let packet = link.packet(
      type, body, by: sender, from: link.province, hasContent: false, lasting: lasting)
    return try link.send(packet, from: link.province)
  }

  static func post(_ fen: Int64, _ id: String, on number: String = "1", unit: String = "office")
    -> InvoiceRemotePost
  {
    .with {
      ($0.code, $0.number, $0.amountFen) = (Exchange.code, number, fen)
      ($0.unit, $0.postingID) = (unit, id)
    }
  }

  /// A posting on invoice 1 that has reached the hub.
  func givenPosted(_ fen: Int64, _ id: String, from link: Exchange, lasting: UInt64 = 3_600_000)
    throws
  {
    let receipt = try send("invoice.post", Self.post(fen, id), from: link, lasting: lasting)
    guard receipt.isDone else { throw RelayChain.Unexpected(receipt: receipt) }
    try link.carry(from: link.province)
  }

  /// A chain tells the invoice's status to the other end of a link.
  func tell(_ number: String, over link: Exchange) throws -> Receipt {
    let (chain, asset) = (link.finance, InvoiceContract.asset(code: Exchange.code, number: number))
    let version = UInt64(try chain.events(asset).count)
    let status = InvoiceUpdate.with {
      ($0.code, $0.number, $0.version) = (Exchange.code, number, version)
    }
    let packet = link.packet(
      "invoice.status", status, by: "patient", from: chain, hasContent: false)
    return try link.send(packet, from: chain)
  }

  /// Carries all packets of the provinces to the origin, and the answers back.
  func settle() throws {
    for link in provinces { try link.carry(from: link.province) }
    try upstream.settle(from: hub)
    for link in provinces { try link.answer(to: link.province) }
  }

  /// The result of a province's newest packet: empty if it had effect, `nil` while it is unsettled.
  func result(of link: Exchange) throws -> String? {
    let sequence = try link.province.channel(link.channel).sent
    guard let sent = try link.province.sent(sequence, over: link.channel), sent.state != .sent
    else { return nil }
    return [.none, .effect].contains(sent.outcome.failure)
      ? String(decoding: sent.outcome.result, as: UTF8.self) : "\(sent.outcome.failure)"
  }
}

extension RelayChain {
  func giveIndexKey(to member: String) throws {
    let keys = try WireMemberKeys.with {
      $0.member = member
      $0.sealingKey = try sealingKey(of: member).publicKey.encoded.data
      $0.wrappedIndexKey = [UInt8](repeating: 1, count: 32 + suite.wrapOverheadByteCount).data
    }
    try decide([WireChange(.replaceMemberKeys(keys))])
  }
}
