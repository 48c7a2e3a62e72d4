import BuiltinContracts
import LedgerModel
import TestSupport
import Testing
import Wire

/// Sealed documents of every kind.
struct DocumentTests {
  static let puts = [
    "posting.feedback", "voucher.report", "standing.share",
    "reimbursement.apply", "payment.order", "payment.result", "authorisation.put",
  ]
  static let decided = ["standing.share", "payment.order", "authorisation.put"]
  static let queries = ["voucher.query", "policy.query", "catalogue.query"]

  private let story: Exchange

  init() throws {
    story = try Exchange(rules: 1)
    try story.finance.givenRules(TestRules.version)
  }

  /// Only version 1 sends the decided types freely, so their sender keeps it. Any version receives.
  private func givenSender(of type: String) throws {
    if !Self.decided.contains(type) { try story.province.givenRules(TestRules.version) }
  }

  private func packet(
    _ type: String, _ version: UInt64 = 1, hasContent: Bool = true, lasting: UInt64 = 3_600_000,
    _ change: (inout RelayDocument) -> Void = { _ in }
  ) -> RelayPacket {
    var document = RelayDocument()
    document.key = "460000:2026"
    document.version = version
    change(&document)
    return story.packet(
      type, document, by: "sender", from: story.province, to: "clerk", hasContent: hasContent,
      lasting: lasting)
  }

  private func received(_ kind: String) throws -> RelayReceivedDocument? {
    try story.finance.value(
      of: AssetID(namespace: "document.received", key: "\(kind):460000:2026"),
      as: RelayReceivedDocument.self)
  }

  private func kind(_ type: String) -> String {
    type.hasPrefix("authorisation.") ? "authorisation" : type
  }

  @Test(
    "A document or query is received under its key, and a newer version takes its place",
    arguments: puts + queries)
  func newer(type: String) throws {
    try givenSender(of: type)
    let packets = [packet(type, 1), packet(type, 3) { $0.answers = "460000:2026:1@00000000" }]
    for packet in packets { try story.givenSent(packet, from: story.province) }

    try story.settle(from: story.province)

    for packet in packets { #expect(try story.province.message(packet)?.status == .delivered) }
    let received = try #require(try received(kind(type)))
    #expect(received.version == 3)
    #expect(received.sequence == 2)
    #expect(received.commitment == packets[1].commitment)
    #expect(received.recipient == "clerk")
    #expect(received.answers == "460000:2026:1@00000000")
  }

  @Test("From version 2 on, a plain sender sends no decided type", arguments: decided)
  func undecided(type: String) throws {
    try story.province.givenRules(TestRules.version)
    let code = Expected(try story.send(packet(type), from: story.province))?.code
    #expect(code == (TestRules.version == 1 ? nil : "contract.not_permitted"))
  }

  @Test("An older version is undelivered and says why", arguments: puts + queries)
  func older(type: String) throws {
    try givenSender(of: type)
    try story.givenSent(packet(type, 3), from: story.province)
    let late = packet(type, 2)
    try story.givenSent(late, from: story.province)

    try story.settle(from: story.province)

    let sent = try #require(try story.province.message(late))
    // From version 2 on, a query replaces nothing.
    if TestRules.version > 1, Self.queries.contains(type) {
      #expect(sent.status == .delivered)
      #expect(try received(type)?.version == 2)
      return
    }
    #expect(sent.status == .undelivered)
    #expect(String(decoding: sent.result, as: UTF8.self) == "message.older_version")
    #expect(try received(kind(type))?.version == 3)
  }

  @Test("A document that does not arrive in time is undelivered", arguments: puts + queries)
  func timedOut(type: String) throws {
    try givenSender(of: type)
    let packet = packet(type, lasting: 60_000)
    try story.givenSent(packet, from: story.province)

    try story.timeOut(from: story.province)

    #expect(try story.province.message(packet)?.status == .undelivered)
    #expect(try story.province.message(packet)?.failure == .timedOut)
  }

  @Test("Documents have content, queries need none", arguments: puts + queries)
  func content(type: String) throws {
    try givenSender(of: type)
    let receipt = try story.send(packet(type, hasContent: false), from: story.province)
    if Self.puts.contains(type) {
      #expect(
        Expected(receipt) == Expected(code("no_content", "message"), "packet.schema", "0"))
    } else {
      #expect(receipt.isDone)
    }
  }

  @Test("A document is revoked by a newer version, once, and can then be put anew")
  func revocation() throws {
    func outcome(_ packet: RelayPacket) throws -> String {
      try story.givenSent(packet, from: story.province)
      try story.settle(from: story.province)
      let sent = try #require(try story.province.message(packet))
      return String(decoding: sent.result, as: UTF8.self)
    }
    let revoke = { packet("authorisation.revoke", $0, hasContent: false) }
    #expect(try outcome(revoke(1)) == "message.unknown_document")
    #expect(try outcome(packet("authorisation.put", 2)) == "")
    #expect(try outcome(revoke(2)) == "message.older_version")
    #expect(try received("authorisation")?.revoked == false)
    #expect(try outcome(revoke(3)) == "")
    #expect(try received("authorisation")?.revoked == true)
    #expect(try outcome(revoke(4)) == "message.unknown_document")
    #expect(try outcome(packet("authorisation.put", 5)) == "")
    #expect(try received("authorisation")?.revoked == false)
  }

  @Test("A document is malformed without a key or a version")
  func malformed() throws {
    try givenSender(of: "voucher.report")
    func refused(_ change: (inout RelayDocument) -> Void) throws -> Expected? {
      Expected(
        try story.send(packet("voucher.report", 1, change), from: story.province))
    }
    let malformed = code("malformed", "relay")
    #expect(try refused { $0.key = "" } == Expected(malformed, "packet.body.key", ""))
    #expect(try refused { $0.version = 0 } == Expected(malformed, "packet.body.version", "0"))
    #expect(
      try refused { $0.answers = "a b" } == Expected(malformed, "packet.body.answers", "a b"))
  }
}
