import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

/// Three chains whose members handle money at random: mostly as they should, often out of turn, in
/// another's place, with wrong figures, or once more. The first chain records the invoices, and all
/// three reimburse them, each through two rival agencies.
final class MoneyHistory {
  /// An organisation with the place of its names. Each of its members has every role.
  struct Agency {
    let organisation: String
    let place: String
    let members: [Member]
  }

  let chains: [BareChain]
  /// To and from the first chain, for each of the others.
  let channels: [(out: BareChannel, back: BareChannel)]
  let agencies: [Agency]
  var random: SeededGenerator
  private(set) var naive: [NaiveMoney]
  private var past: [(chain: Int, member: Member, request: Request)] = []
  private var numbers = 0
  /// Calls that were made, and those that were carried out, by their names.
  private(set) var operations = 0
  private(set) var done: [String: Int] = [:]

  static let invoices = (1...8).map(String.init)
  /// Where the numbers of a chain's records begin.
  static let letters = ["A", "B", "C"]

  init(seed: UInt64, like template: TestChain) throws {
    random = SeededGenerator(seed: seed)
    let chains = try (0..<3).map { try BareChain(template, number: $0) }
    let router = try template.member("patient")
    self.chains = chains
    naive = chains.map { _ in NaiveMoney() }
    channels = chains.dropFirst().map {
      (
        BareChannel(from: chains[0], to: $0, router: router),
        BareChannel(from: $0, to: chains[0], router: router)
      )
    }
    agencies = [
      try Self.agency("fund", "460100", first: "handler", on: chains),
      try Self.agency("employer", "520000", first: "usurper", on: chains),
    ]
    for (chain, letter) in zip(chains, Self.letters).dropFirst() {
      let origin = chains[0].id.bytes
      try chain.decide([
        .names("invoice", "", "", chain: origin),
        .names("settlement", "460100:S", "", chain: origin),
      ])
      try chains[0].decide([.names("claim", "460100:\(letter)", "", chain: chain.id.bytes)])
    }
    try recordInvoices()
  }

  static func agency(
    _ organisation: String, _ place: String, first: String, on chains: [BareChain]
  ) throws -> Agency {
    let roles = ["handler", "reviewer", "treasurer", "reimburser"]
    let members = try ([first] + (2...6).map { "\(organisation)-\($0)" }).map { id in
      var wire = try ((try? chains[0].chain.member(id)) ?? chains[0].chain.member("handler")).wire
      (wire.id, wire.organisation, wire.roles) = (id, organisation, roles)
      wire.wrappedIndexKey = [UInt8](repeating: 0x44, count: 80).data
      return try Member(wire)
    }
    for chain in chains { chain.register(members) }
    return Agency(organisation: organisation, place: place, members: members)
  }

  static func member(_ id: String, of organisation: String, _ roles: [String]) throws -> Member {
    Member(
      id: id, organisation: organisation, roles: roles, region: try Region(code: "", field: ""),
      signingKey: [], sealingKey: [], wrappedIndexKey: [1])
  }

  func member(_ id: String) throws -> Member { try chains[0].chain.member(id) }

  func any<Element>(of elements: [Element]) -> Element? { elements.randomElement(using: &random) }

  func newNumber(on chain: Int, in agency: Agency) -> String {
    numbers += 1
    return "\(agency.place):\(Self.letters[chain])\(numbers)"
  }

  /// Odd invoices have a settlement, which only every other one is linked to.
  private func recordInvoices() throws {
    let (origin, hospital, centre) = (chains[0], try member("hospital"), try member("centre"))
    for (place, number) in Self.invoices.enumerated() {
      let calls = origin.chain
      let isSettled = place.isMultiple(of: 2)
      try call(on: 0, hospital, isSettled ? calls.settledBlue(number) : calls.blue(number))
      if isSettled { try call(on: 0, centre, calls.settle(number)) }
      if place.isMultiple(of: 4) { try call(on: 0, centre, calls.link(number, with: number)) }
      for (index, channel) in channels.enumerated() {
        let share = try InvoiceShare.with { $0.facts = try origin.chain.invoice(number).facts }
        let owner = try Self.member("patient", of: "people", [])
        channel.out.send("invoice.share", share, by: owner, sealed: true)
        if isSettled { forward(settlement: number, over: channel.out, by: centre) }
        try channel.out.drain()
        for asset in [TestChain.asset(number), TestChain.settlement(number)] {
          let attribute = RecordAttribute.with {
            ($0.record, $0.subjects) = (asset.key, TestChain.subjects)
          }
          try call(
            on: index + 1, agencies[0].members[0],
            calls.call(asset.namespace, "attribute", attribute))
        }
      }
    }
  }

  func forward(settlement number: String, over channel: BareChannel, by centre: Member) {
    let version = chains[0].chain.version("settlement", "S\(number)")
    let body = RecordForwarded.with {
      ($0.record, $0.version) = (TestChain.settlement(number).key, version)
      $0.copy = version == 1 ? 1 : 0
    }
    channel.send("settlement.share", body, by: centre, sealed: version == 1)
  }

  /// Makes a call, and checks everything if it is carried out.
  @discardableResult
  func call(on index: Int, _ member: Member, _ request: Request) throws -> Bool {
    operations += 1
    past.append((index, member, request))
    guard chains[index].call(member, request) == nil else { return false }
    done["\(request.contract).\(request.method)", default: 0] += 1
    if let objection = try naive[index].note(request, by: member.id, on: chains[index].chain) {
      throw MoneyInvariants.Broken(description: objection)
    }
    try naive[index].noteStops(on: chains[index])
    try check(index)
    return true
  }

  func check(_ index: Int) throws {
    try MoneyInvariants(of: chains[index], origin: chains[0], naive[index]).check()
  }

  /// Somebody does something.
  func step() throws {
    let (index, agency) = (random.number(0..<3), agencies[random.chance(75) ? 0 : 1])
    switch random.number(0..<100) {
    case 0..<9: try submitClaim(on: index, agency)
    case 9..<45: try advanceClaim(on: index, agency)
    case 45..<49: try generateBatch(on: index, agency)
    case 49..<72: try advanceBatch(on: index, agency)
    case 72..<76: try handleStatement(on: index)
    case 76..<79: try changeRecords(on: index, agency)
    case 79..<88: try carry()
    case 88..<96: try misbehave(on: index, agency)
    default:
      guard let (chain, member, request) = any(of: past.suffix(200)) else { return }
      try call(on: chain, member, request)
    }
  }

  /// A packet arrives, is lost, or is answered.
  private func carry() throws {
    guard let channel = any(of: channels.flatMap { [$0.out, $0.back] }.filter { !$0.isIdle })
    else { return }
    operations += 1
    if random.chance(70) { channel.deliver(inTime: random.chance(85)) }
    if random.chance(70) { try channel.answer(random.number(0..<8)) }
    for index in chains.indices { try check(index) }
  }

  /// Any step of any record, by anybody, maybe on an older version.
  private func misbehave(on index: Int, _ agency: Agency) throws {
    guard let kind = any(of: ["claim", "claim", "fund", "statement"]),
      let name = any(of: chains[index].names[kind] ?? []),
      let contract = BuiltinContracts.all.first(where: { $0.name == kind }),
      let method = any(of: contract.methods.filter { $0.arguments == RecordStep.self }),
      let member = any(of: agency.members)
    else { return }
    let calls = chains[index].chain
    let version = calls.version(kind, name) - (random.chance(20) ? 1 : 0)
    try call(on: index, member, calls.step(kind, method.name, name, version: version))
  }

  /// Postings are made and revoked, invoices reversed, settlements recorded and ended.
  private func changeRecords(on index: Int, _ agency: Agency) throws {
    guard let number = any(of: Self.invoices) else { return }
    let (calls, centre) = (chains[index].chain, try member("centre"))
    switch random.number(0..<20) {
    case 0..<9:
      guard let posting = any(of: try calls.invoice(number).postings) else { return }
      try unpost(number, id: posting.postingID, on: index, by: agency.members[0])
    case 9..<11:
      try post(number, Int64(random.number(1..<1_500)), id: "V\(operations)", on: index, agency)
    case 11: try call(on: 0, member("hospital"), calls.red("R\(number)", of: number))
    case 12..<14:
      try call(on: 0, centre, chains[0].chain.take("settlement", "refund", "S\(number)"))
      for channel in channels { forward(settlement: number, over: channel.out, by: centre) }
    case 14..<18:
      try call(on: index, centre, calls.settle("") { $0.draft.name = "460100:T\(operations)" })
    default:
      guard let name = any(of: chains[index].names["settlement"] ?? []) else { return }
      try call(on: index, centre, calls.take("settlement", "revoke", name))
    }
  }

  func post(_ number: String, _ fen: Int64, id: String, on index: Int, _ agency: Agency) throws {
    guard index > 0 else {
      try call(on: 0, agency.members[0], chains[0].chain.post(number, fen, id: id))
      return
    }
    let post = InvoiceRemotePost.with {
      ($0.code, $0.number, $0.amountFen) = (TestChain.code, number, fen)
      ($0.unit, $0.postingID) = (agency.organisation, id)
    }
    operations += 1
    channels[index - 1].back.send("invoice.post", post, by: agency.members[0])
  }

  private func unpost(_ number: String, id: String, on index: Int, by member: Member) throws {
    guard index > 0, random.chance(80) else {
      try call(on: index, member, chains[index].chain.unpost(number, id: id))
      return
    }
    let unpost = InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (
        TestChain.code, number, member.organisation, id
      )
    }
    operations += 1
    channels[index - 1].back.send("invoice.unpost", unpost, by: member)
  }

  private func handleStatement(on index: Int) throws {
    let (chain, agency) = (chains[index], agencies[0])
    let open = chain.all("statement", StatementState.self).filter {
      [.issued, .disputed].contains($0.state.status)
    }
    guard let (name, _) = any(of: open) else {
      let fen = Int64(random.number(1..<20_000))
      let issue = chain.chain.issue(
        newNumber(on: index, in: agency), random.chance(50) ? .finding : .grouping, ["due": fen])
      try call(on: index, agency.members[0], issue)
      return
    }
    chain.wait(TestChain.day)
    let step = any(of: ["confirm", "confirm", "confirm", "dispute", "uphold"]) ?? ""
    try call(
      on: index, step == "uphold" ? agency.members[1] : member("hospital"),
      chain.chain.take("statement", step, name, reason: "wrong"))
  }
}
