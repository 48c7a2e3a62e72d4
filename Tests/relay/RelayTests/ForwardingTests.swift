import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// Records of one chain, and their copies on another. `fund` records, `clerk` gets the copies.
struct ForwardingTests {
  private static let name = "460000:N1"
  private static let tag = [UInt8](repeating: 0, count: 31) + [7]
  private static let list = Records.list(of: "settlement", tag: tag, year: 2_026)

  private let story: Exchange
  private var origin: RelayChain { story.finance }
  private var copies: RelayChain { story.province }

  init() throws {
    story = try Exchange()
    let kinds = ["settlement", "archive", "publication", "claim"]
    var terms = try #require(
      try origin.value(of: Channel.asset(Crossing.channel), as: WireChannelRecord.self))
    terms.grounds = zip(kinds, ["110000", "", "", ""]).map { kind, region in
      WireGround.with {
        ($0.kind, $0.region, $0.recipient, $0.purpose) = (kind, region, "clerk", "-")
      }
    }
    let roles = WireMemberRoles.with {
      ($0.member, $0.roles) = ("fund", ["sender", "settler", "archivist", "publisher", "handler"])
    }
    try origin.decide(
      [WireChange(.setChannel(terms)), WireChange(.setMemberRoles(roles))]
        + kinds.map { kind in
          WireChange(.setRegister(.with { ($0.kind, $0.organisation) = (kind, "office") }))
        })
    let keeper = try WireMemberKeys.with {
      $0.member = "clerk"
      $0.sealingKey = try copies.sealingKey(of: "clerk").publicKey.encoded.data
      $0.wrappedIndexKey =
        [UInt8](repeating: 1, count: 32 + copies.suite.wrapOverheadByteCount).data
    }
    try copies.decide(
      [WireChange(.replaceMemberKeys(keeper))]
        + kinds.map { kind in
          WireChange(
            .setRegister(.with { ($0.kind, $0.prefix, $0.chain) = (kind, "46", origin.id.data) }))
        })
  }

  @Test("A copy has the origin's facts, joins its person's list, and leaves it with the refund")
  func follows() throws {
    try settle()
    #expect(try forward() == "")
    #expect(try settlement(on: copies).facts == settlement(on: origin).facts)
    #expect(try adopt(1) == "")
    #expect(try copies.value(of: Self.list, as: RecordTotals.self)?.fen.first == 500)
    let day = AssetID(namespace: "settlement.institution", key: "H1:310:20260105")
    #expect(try origin.operations(day) == ["put"] && copies.operations(day).isEmpty)
    let adopted = try settlement(on: copies).head.contents

    try step("refund")
    #expect(try forward(version: 2, copy: 0) == "")

    #expect(try settlement(on: copies).status == .refunded)
    #expect(try settlement(on: copies).head.contents == adopted)
    #expect(try copies.value(of: Self.list, as: RecordTotals.self)?.fen.first == 0)
  }

  @Test("A copy is noted at its settlement's number, once")
  func compared() throws {
    try copies.givenRules()
    try settle()
    #expect(try forward() == "")
    let call = SettlementCompareCopy.with { $0.record = Self.name }
    let compare = Exchange.call("compareCopy", call, of: "settlement")
    try copies.given("clerk", compare)
    #expect(try Expected(copies.submit("clerk", compare))?.code == "record.duplicate")
  }

  @Test("Only who speaks for a record sends it, and others than its owner need a ground")
  func senders() throws {
    try settle()
    try settle("460000:LOCAL", enrolledIn: "460100")
    #expect(try forward(by: "insurer") == "contract.other_register")
    #expect(try forward(version: 2) == "record.newer_version")
    #expect(try forward(by: "sender") == "record.not_reader")
    #expect(try forward(named: "460000:LOCAL", copy: 0, by: "sender") == "message.no_ground")
    #expect(try forward(copy: 0, by: "sender") == "")
  }

  @Test("A record of a range that is not that chain's fails, and its trail says so")
  func compensated() throws {
    try settle("520000:N1")
    #expect(try forward(named: "520000:N1") == "contract.other_register")
    let asset = AssetID(namespace: "settlement", key: "520000:N1")
    #expect(try origin.operations(asset) == ["put", "send", "compensate"])
    #expect(try copies.operations(asset).isEmpty)
  }

  @Test("The recipient adopts the newest contents, once")
  func adoption() throws {
    try settle()
    #expect(try forward() == "" && forward(copy: 2) == "")
    #expect(try adopt(1) == "record.not_arrived")
    #expect(try adopt(2, by: "insurer") == "record.not_owner")
    #expect(try adopt(2) == "" && adopt(2) == "record.duplicate")
  }

  @Test(
    "The contents of other kinds are adopted too",
    arguments: zip(
      ["archive", "publication", "claim"], ["archive.put", "catalogue.share", "claim.status"]))
  func otherKinds(kind: String, type: String) throws {
    var draft = RecordDraft()
    (draft.name, draft.contents) = (Self.name, [content([1], of: kind, for: "fund", on: origin)])
    var request: RelayChain.Request
    switch kind {
    case "archive":
      let put = ArchivePut.with {
        ($0.draft, $0.facts.category, $0.facts.date) = (draft, .change, 20_260_105)
        ($0.facts.institution, $0.facts.years) = ("医保中心", 30)
      }
      request = Exchange.call("put", put, of: kind)
    case "publication":
      let put = PublicationPut.with {
        ($0.draft, $0.facts.sort) = (draft, .catalogue)
        ($0.facts.title, $0.facts.fromDate) = ("目录", 20_260_101)
      }
      request = Exchange.call("put", put, of: kind)
    default:
      let submit = ClaimSubmit.with {
        ($0.draft, $0.facts.business, $0.facts.agency) = (draft, .remote, "office")
        ($0.facts.insurance, $0.facts.date) = ("310", 20_260_201)
        ($0.facts.askedFen, $0.facts.totalFen) = (100, 10_000)
        $0.facts.invoices = ["\(Exchange.code):1"]
      }
      request = Exchange.call("submit", submit, of: kind)
    }
    request.contents = [[1]]
    try origin.given("fund", request)
    #expect(try forward(type) == "")
    #expect(try adopt(1, kind: kind) == "")
    #expect(try adopt(1, kind: kind) == "record.duplicate")
  }

  @Test("A name that went to another record leaves the first person's list")
  func recordedAgain() throws {
    try settle()
    #expect(try forward() == "" && adopt(1) == "")
    try origin.decide([WireChange(.annulRecord("settlement/\(Self.name)"))])
    let annul = RecordAnnul.with { $0.record = Self.name }
    try origin.given("governor", Exchange.call("annul", annul, of: "settlement"))
    try settle()

    #expect(try forward(version: 3) == "")

    #expect(try copies.value(of: Self.list, as: RecordTotals.self)?.records == 0)
    #expect(try settlement(on: copies).head.packet?.sequence == 2)
  }

  @Test("A copy learns of its end without a ground, and nothing of the record after it")
  func ends() throws {
    try settle()
    #expect(try forward() == "" && adopt(1) == "")
    try origin.decide([WireChange(.annulRecord("settlement/\(Self.name)"))])
    let annul = RecordAnnul.with { $0.record = Self.name }
    try origin.given("governor", Exchange.call("annul", annul, of: "settlement"))
    try settle(enrolledIn: "460100")

    #expect(try forward(version: 3, copy: 0, by: "sender") == "message.no_ground")
    #expect(try forward(version: 2, copy: 0, by: "sender") == "")

    let copy = try settlement(on: copies)
    #expect(copy.status == .annulled && copy.facts.enrolmentPlace == "110100")
    #expect(try copies.value(of: Self.list, as: RecordTotals.self)?.records == 0)
  }

  @Test("A rival who may send does not read a record's facts in its packet")
  func hidden() throws {
    try settle()
    #expect(try forward() == "")
    let asset = RelayContract.sent(Crossing.channel, 1)
    let value = try origin.sent(1)?.encoded
    for member in origin.genesis.members where ["insurer", "fund"].contains(member.id) {
      let question = AssetKind.Question(
        asker: member, asset: asset, value: value, standing: .init())
      #expect(
        BuiltinContracts.assets(in: asset.namespace)?.answers(question) == (member.id == "fund"))
    }
  }

  @Test("A chain that lies gets no record in that `put` would refuse, and none back in time")
  func lies() throws {
    try settle()
    try step("confirm")
    #expect(try forward(version: 2) == "")
    let known = try settlement(on: copies)
    let lies: [(code: String, change: (inout SettlementState) -> Void)] = [
      ("record.malformed", { ($0.facts.totalFen, $0.facts.cashFen) = (.min, .min) }),
      ("settlement.shares_differ", { $0.facts.totalFen += 1 }),
      ("record.malformed", { $0.head.version = .max }),
      ("record.malformed", { $0.status = .UNRECOGNIZED(9) }),
      ("message.older_version", { $0.head.version = 1 }),
    ]
    for (sequence, lie) in zip(UInt64(2)..., lies) {
      var told = known
      told.between = false
      lie.change(&told)
      let body = RecordForwarded.with { ($0.record, $0.version) = (Self.name, 9) }
      var packet = story.packet(
        "settlement.share", body, by: "fund", from: origin, to: "clerk", hasContent: false)
      (packet.sequence, packet.told) = (sequence, told.encoded.data)
      try origin.given("fund", Forge.put(packet, at: sequence))
      try origin.given("fund", Forge.put(RelayChannelState.with { $0.sent = sequence }))
      try origin.run()
      try story.carry(from: origin)
      #expect(try copies.received(sequence)?.outcome.result.octets == Array(lie.code.utf8))
    }
    #expect(try settlement(on: copies) == known)
  }

  @Test("Codes arrive as the origin has them, after their publication")
  func codes() throws {
    let put = PublicationPut.with {
      $0.draft.name = Self.name
      ($0.facts.sort, $0.facts.title, $0.facts.fromDate) = (.catalogue, "目录", 20_260_101)
    }
    try origin.given("fund", Exchange.call("put", put, of: "publication"))
    let asset = PublicationContract.item("X1", of: Self.name)
    for limit in Int64(1)...3 {
      let item = PublicationItem.with {
        ($0.code, $0.term.fromDate) = ("X1", 20_260_101)
        ($0.term.charge.name, $0.term.charge.limit) = ("药", limit)
        // The destination refuses a packet that carries them.
        if limit == 2, TestRules.version > 2 {
          $0.sources.rows = [PublicationSource.with { $0.fromDate = 20_260_101 }]
        }
      }
      let set = PublicationSetItems.with { ($0.record, $0.items) = (Self.name, [item]) }
      try origin.given("fund", Exchange.call("setItems", set, of: "publication"))
      let body = PublicationForwardedItems.with {
        ($0.record, $0.codes, $0.position) = (Self.name, ["X1"], UInt64(limit))
      }
      #expect(try send("catalogue.items", body, by: "insurer") == "contract.other_register")
      if limit == 1 {
        #expect(try send("catalogue.items", body) == "record.not_found")
        #expect(try forward("policy.share", copy: 0) == "relay.malformed")
        #expect(try forward("catalogue.share", copy: 0) == "")
      }
      #expect(try send("catalogue.items", body) == "")
      #expect(try copies.value(of: asset, as: PublicationItemState.self)?.terms == [item.term])
    }
  }
}

extension ForwardingTests {
  private func settle(_ name: String = name, enrolledIn place: String = "110100") throws {
    let put = SettlementPut.with {
      $0.draft.name = name
      $0.draft.contents = [Exchange.sealed([1], to: "fund", on: origin)]
      ($0.facts.carePlace, $0.facts.enrolmentPlace, $0.facts.date) = ("460000", place, 20_260_105)
      ($0.facts.institution, $0.facts.institutionName, $0.facts.insurance) = ("H1", "医院", "310")
      ($0.facts.totalFen, $0.facts.cashFen) = (500, 500)
    }
    var request = Exchange.call("put", put, of: "settlement")
    request.contents = [[1]]
    try origin.given("fund", request)
  }

  /// A publication's content is not sealed.
  private func content(
    _ bytes: [UInt8], of kind: String, for owner: String, on chain: RelayChain
  ) -> RecordContent {
    let sealed = Exchange.sealed(bytes, to: owner, on: chain)
    return kind == "publication" ? .with { $0.attachment = sealed.attachment } : sealed
  }

  private func step(_ step: String) throws {
    let call = RecordStep.with { ($0.record, $0.version) = (Self.name, 1) }
    try origin.given("fund", Exchange.call(step, call, of: "settlement"))
  }

  private func settlement(on chain: RelayChain) throws -> SettlementState {
    let asset = AssetID(namespace: "settlement", key: Self.name)
    return try #require(try chain.value(of: asset, as: SettlementState.self))
  }

  private func forward(
    _ type: String = "settlement.share", named name: String = name, version: UInt32 = 1,
    copy: UInt32 = 1, by sender: String = "fund"
  ) throws -> String {
    let body = RecordForwarded.with { ($0.record, $0.version, $0.copy) = (name, version, copy) }
    return try send(type, body, by: sender, hasContent: copy > 0)
  }

  /// - Returns: The code with which either chain refuses the packet; empty if it is delivered.
  private func send(
    _ type: String, _ body: some Message, by sender: String = "fund", hasContent: Bool = false
  ) throws -> String {
    let packet = story.packet(
      type, body, by: sender, from: origin, to: "clerk", hasContent: hasContent)
    if case .refused(let refused) = try story.send(packet, from: origin).outcome {
      return refused.code
    }
    try story.settle(from: origin)
    let sent = try #require(try origin.message(packet))
    #expect((sent.status == .delivered) == sent.result.octets.isEmpty)
    return String(decoding: sent.result, as: UTF8.self)
  }

  private func adopt(
    _ sequence: UInt64, by member: String = "clerk", kind: String = "settlement"
  ) throws -> String {
    let call = RecordAdopt.with {
      ($0.draft.name, $0.channel, $0.sequence) = (Self.name, Crossing.channel, sequence)
      $0.draft.contents = [content([2], of: kind, for: member, on: copies)]
      $0.draft.subjects.subjects = [.with { $0.tag = Self.tag.data }]
    }
    var request = Exchange.call("adopt", call, of: kind)
    request.contents = [[2]]
    guard case .refused(let refused) = try copies.submit(member, request).outcome else { return "" }
    return refused.code
  }
}
