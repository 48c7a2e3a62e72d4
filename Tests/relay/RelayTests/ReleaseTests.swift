import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

extension RelayChain {
  /// The chain moves to version 2 of the rules, or a later one.
  fileprivate func givenSecondRules(_ safeguards: [Safeguard] = []) throws {
    try givenRules()
    if !safeguards.isEmpty { try givenOn(safeguards) }
  }

  fileprivate func givenOn(_ safeguards: [Safeguard]) throws {
    try decide([WireChange(.setSettings(.with { $0.safeguards = safeguards.map(\.rawValue) }))])
  }

  fileprivate func open(_ sequence: UInt64, sent: Bool, by member: String) throws -> Receipt {
    let call = RelayOpen.with {
      ($0.channel, $0.sequence, $0.sent) = (Crossing.channel, sequence, sent)
      ($0.purpose, $0.operator) = ("受理", "17")
    }
    return try submit(member, Request(method: "open", arguments: call.encoded))
  }
}

/// On which grounds records leave a chain, and how the opening of packets is recorded. `patient`
/// owns the invoices, and no sharing rule names `insurer`.
struct ReleaseTests {
  private static let consent = String(repeating: "c", count: 32)
  private let story: Exchange

  init() throws {
    story = try Exchange()
    for number in ["1", "2"] { try story.givenRecorded(number, on: story.finance) }
  }

  @Test("An owner shares without a ground only without the safeguard", arguments: [false, true])
  func owner(isOn: Bool) throws {
    try story.finance.givenSecondRules(isOn ? [.grounds] : [])
    #expect(try share("1", to: "insurer") == (isOn ? "message.no_ground" : nil))
    #expect(try share("2", to: "fund") == nil)
    // The other chain has no safeguard, and may have version 1.
    try story.settle(from: story.finance)
    #expect(try story.province.invoice("2")?.head.owner == "fund")
    #expect(try story.province.invoice("1")?.head.owner == (isOn ? nil : "insurer"))
  }

  @Test("A consent in force releases its records, for its purpose and as often as it says")
  func consent() throws {
    try story.finance.givenSecondRules([.grounds])
    let policy = "authorisation/\(Self.consent)"
    #expect(try share("1", to: "insurer", policy) == "authorisation.expired")
    try givenConsent()
    #expect(try share("2", to: "insurer", policy) == "authorisation.outside_scope")
    #expect(try share("1", to: "insurer", policy, for: "营销") == "authorisation.other_purpose")
    #expect(try share("1", to: "insurer", policy) == nil)
    #expect(try share("1", to: "insurer", policy, again: 1) == "authorisation.used_up")
    let trail = try story.finance.operations(AuthorisationContract.asset(Self.consent))
    #expect(trail == ["request", "accept", "use"])
  }

  @Test("An invoice's status goes to a chain that has a copy, or on a ground")
  func status() throws {
    try story.finance.givenSecondRules()
    #expect(try share("1", to: "insurer") == nil)
    #expect(try status("2", version: 0) == nil)
    try story.finance.givenOn([.grounds])
    #expect(try status("1", version: 1) == nil)
    #expect(try status("2", version: 1) == "message.no_ground")
    #expect(try status("2", version: 1, to: "fund") == nil)
  }

  @Test("An owner forwards a record on a ground, and tells its end without one")
  func records() throws {
    try givenSettlement()
    #expect(try forward(copy: 0) == nil)
    try story.finance.givenSecondRules([.grounds])
    #expect(try forward(copy: 1) == "message.no_ground")
    let step = RecordStep.with { ($0.record, $0.version) = ("460000:N1", 1) }
    try story.finance.given("fund", Exchange.call("void", step, of: "settlement"))
    #expect(try forward(version: 2, copy: 0) == nil)
  }

  @Test("A copy names the contents that it lacks until a packet brings them")
  func lacking() throws {
    try givenSettlement()
    let asset = AssetID(namespace: "settlement", key: "460000:N1")
    let original = try #require(try story.finance.value(of: asset, as: SettlementState.self))
    #expect(original.lackedContents.isEmpty)
    for (copy, lacked) in [(0, [original.head.contents[0].attachment.octets]), (1, [])] {
      #expect(try forward(copy: UInt32(copy)) == nil)
      try story.settle(from: story.finance)
      #expect(
        try story.province.value(of: asset, as: SettlementState.self)?.lackedContents == lacked)
    }
  }

  @Test("A recipient's opening is an event beside the packet, which its source still settles")
  func opening() throws {
    let document = RelayDocument.with { ($0.key, $0.version) = ("YD-1", 1) }
    try story.givenSent(
      story.packet("voucher.report", document, by: "sender", from: story.finance, to: "clerk"),
      from: story.finance)
    #expect(try share("1", to: "fund") == nil)
    try story.carry(from: story.finance)
    let province = story.province
    if TestRules.version == 1 {
      let early = try province.open(1, sent: false, by: "clerk")
      #expect(Expected(early)?.code == Refusal.Code.unknownMethod.name)
    }
    try province.givenSecondRules()

    for _ in 1...2 { #expect(try province.open(1, sent: false, by: "clerk").isDone) }
    let asset = RelayContract.openings(Crossing.channel, 1, sent: false)
    #expect(try province.operations(asset) == ["use", "use"])
    let openings = try #require(try province.value(of: asset, as: RelayOpenings.self))
    #expect(openings.opens(for: "clerk", atMs: province.timeMs))
    #expect(!openings.opens(for: "clerk", atMs: province.timeMs + 24 * 3_600_000))
    // Another member's document, and a record's content.
    for sequence in [UInt64(1), 2] {
      let receipt = try province.open(sequence, sent: false, by: "fund")
      #expect(Expected(receipt)?.code == "relay.cannot_open")
    }
    try story.answer(to: story.finance)
    #expect(try story.finance.sent(1, over: Crossing.channel)?.state == .acknowledged)
  }

  @Test("A carrier's right ends when the packet is settled")
  func carrier() throws {
    try story.finance.givenSecondRules()
    #expect(try share("1", to: "fund") == nil)
    #expect(try story.finance.open(1, sent: true, by: "router").isDone)
    try story.settle(from: story.finance)
    #expect(
      Expected(try story.finance.open(1, sent: true, by: "router"))?.code == "relay.cannot_open")
  }
}

// Each call returns the code with which the source refuses the packet; `nil` if it is sent.
extension ReleaseTests {
  private func send(_ packet: RelayPacket) throws -> String? {
    Expected(try story.send(packet, from: story.finance))?.code
  }

  private func share(
    _ number: String, to recipient: String, _ policy: String = "default",
    for purpose: String = "理赔", again: UInt32 = 0
  ) throws -> String? {
    let body = InvoiceShare.with { ($0.facts, $0.again) = (Exchange.facts(number), again) }
    var packet = story.packet(
      "invoice.share", body, by: "patient", from: story.finance, to: recipient)
    (packet.policy, packet.purpose) = (policy, purpose)
    return try send(packet)
  }

  private func status(
    _ number: String, version: UInt64, to recipient: String = "insurer"
  ) throws -> String? {
    let body = InvoiceUpdate.with {
      ($0.code, $0.number, $0.version) = (Exchange.code, number, version)
    }
    return try send(
      story.packet(
        "invoice.status", body, by: "sender", from: story.finance, to: recipient, hasContent: false)
    )
  }

  private func forward(version: UInt32 = 1, copy: UInt32) throws -> String? {
    let body = RecordForwarded.with {
      ($0.record, $0.version, $0.copy) = ("460000:N1", version, copy)
    }
    return try send(
      story.packet(
        "settlement.share", body, by: "fund", from: story.finance, to: "clerk", hasContent: copy > 0
      )
    )
  }

  private func givenRoles(_ roles: [String], of member: String) throws {
    try story.finance.decide([
      WireChange(.setMemberRoles(.with { ($0.member, $0.roles) = (member, roles) }))
    ])
  }

  /// The owner's organisation consents, as a custodian, to one release of invoice 1.
  private func givenConsent() throws {
    try givenRoles(["reviewer"], of: "clerk")
    let request = AuthorisationRequest.with {
      $0.name = Self.consent
      ($0.facts.grantee, $0.facts.custodian, $0.facts.kinds) = ("office", "office", ["invoice"])
      ($0.facts.fromDate, $0.facts.purpose, $0.facts.uses) = (20_260_101, "理赔", 1)
      $0.facts.records = ["invoice/\(Exchange.code):1"]
      $0.facts.expiresMs = story.finance.timeMs + 3_600_000
    }
    try story.finance.given("patient", Exchange.call("request", request, of: "authorisation"))
    let accept = AuthorisationAccept.with { $0.name = Self.consent }
    try story.finance.given("clerk", Exchange.call("accept", accept, of: "authorisation"))
  }

  private func givenSettlement() throws {
    try givenRoles(["sender", "settler"], of: "fund")
    try story.finance.decide([
      WireChange(.setRegister(.with { ($0.kind, $0.organisation) = ("settlement", "office") }))
    ])
    try story.province.decide([
      WireChange(
        .setRegister(.with { ($0.kind, $0.chain) = ("settlement", story.finance.id.data) }))
    ])
    let put = SettlementPut.with {
      $0.draft.name = "460000:N1"
      $0.draft.contents = [Exchange.sealed([1], to: "fund", on: story.finance)]
      ($0.facts.carePlace, $0.facts.enrolmentPlace) = ("460000", "110100")
      ($0.facts.institution, $0.facts.institutionName, $0.facts.insurance) = ("H1", "医院", "310")
      ($0.facts.date, $0.facts.totalFen, $0.facts.cashFen) = (20_260_105, 500, 500)
    }
    var request = Exchange.call("put", put, of: "settlement")
    request.contents = [[1]]
    try story.finance.given("fund", request)
  }
}

extension RelayRefusal {
  static let opening: [RelayRefusal] = [
    RelayRefusal(
      "Only a carrier opens a packet at its source", "cannot_open", "packet",
      "\(Crossing.channel):1"
    ) { story in
      try story.here.givenSecondRules()
      try story.givenSent("N1")
      return try story.here.open(1, sent: true, by: "clerk")
    }
  ]
}
