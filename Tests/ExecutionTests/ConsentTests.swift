import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// The authorisation contract's calls beside `use` of owners and readers.
extension TestChain {
  static let consent = String(repeating: "c", count: 32)

  private func request(_ method: String, _ call: some Message) -> Request {
    Request(contract: AuthorisationContract.name, method: method, arguments: call.encoded)
  }

  /// The fund asks for a person's invoices of 2026.
  func ask(_ change: (inout AuthorisationFacts) -> Void = { _ in }) -> Request {
    var call = AuthorisationRequest()
    call.name = Self.consent
    call.facts.grantee = "fund"
    call.facts.kinds = ["invoice"]
    call.facts.fromDate = 20_260_101
    call.facts.untilDate = 20_261_231
    call.facts.purpose = "理赔"
    call.facts.expiresMs = timeMs + 24 * Self.hour
    change(&call.facts)
    return request("request", call)
  }

  func accept(_ person: UInt8 = 0x11, _ records: [String] = []) -> Request {
    request(
      "accept",
      AuthorisationAccept.with {
        $0.name = Self.consent
        $0.account = Self.tag(person)
        $0.records = records
      })
  }

  func end(_ method: String) -> Request {
    request(method, AuthorisationRefuse.with { $0.name = Self.consent })
  }

  func useConsent(_ numbers: [String], name: String = TestChain.useName) -> Request {
    use(numbers) {
      $0.authorisation = Self.consent
      $0.name = name
    }
  }

  func answer(
    _ numbers: [String], _ change: (inout AuthorisationAnswer) -> Void = { _ in }
  ) throws -> Request {
    var call = AuthorisationAnswer()
    call.name = Self.useName
    for number in numbers {
      var key = AuthorisationKey()
      key.record = "\(Self.asset(number))"
      key.key = try wrappedKey("fund")
      call.keys.append(key)
    }
    change(&call)
    return request("answer", call)
  }

  /// The patient, whose account exists and who was just recognised, consents to what the fund asks.
  mutating func givenConsent(_ change: (inout AuthorisationFacts) -> Void = { _ in }) throws {
    try given("desk", openAccount(0x11))
    try given("fund", ask(change))
    try given("desk", checkIdentity(0x11, .verified, for: Self.consent))
    try given("desk", accept())
  }
}

/// A person decides who reads their records, and sees who did.
struct ConsentTests {
  private func opens(
    _ chain: TestChain, _ number: String, at timeMs: UInt64? = nil
  ) throws -> Bool {
    let record = TestChain.asset(number)
    let use = try #require(chain.asset(AuthorisationContract.asset(ofUse: TestChain.useName)))
    let kind = try #require(BuiltinContracts.assets(in: "authorisation.use"))
    let content = try #require(
      Digest(try chain.invoice(number).head.contents[0].attachment.octets))
    let opening = AssetKind.Opening(
      member: "fund", record: record, content: content, timeMs: timeMs ?? chain.timeMs,
      isReader: false)
    guard kind.opens(use.value, opening) else { return false }
    let ground = try #require(kind.ground(of: use.value))
    let consent = try #require(chain.asset(ground))
    return BuiltinContracts.assets(in: ground.namespace)?.opens(consent.value, opening) ?? false
  }

  @Test("After the person's consent the owner releases a key for one use, until it is revoked")
  func story() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.givenConsent()
    try chain.given("fund", chain.useConsent(["1"]))
    #expect(try !opens(chain, "1"), "the owner has not answered")

    try chain.given("patient", chain.answer(["1"]))

    #expect(try opens(chain, "1"))
    #expect(try !opens(chain, "1", at: chain.timeMs + 24 * TestChain.hour))
    #expect(try chain.operations(TestChain.asset("1")) == ["putBlue", "use"])
    try chain.given("desk", chain.end("revoke"))
    #expect(try !opens(chain, "1"))
    let late = try chain.submit(
      "fund", chain.useConsent(["1"], name: String(repeating: "b", count: 32)))
    #expect(late.map(\.refused?.code) == ["authorisation.expired"])
  }

  @Test("The person's tag is in neither value nor details that the grantee sees")
  func closed() throws {
    var chain = try TestChain()
    try chain.givenConsent()
    let tag = [UInt8](repeating: 0x11, count: 32)
    let state = try #require(chain.asset(AuthorisationContract.asset(TestChain.consent)))
    #expect(!state.value.contains(tag) && state.closed.contains(tag))
    for event in try chain.trail(AuthorisationContract.asset(TestChain.consent)) {
      #expect(!event.encoded.contains(tag))
      #expect(!String(decoding: event.encoded, as: UTF8.self).contains(TestChain.tag(0x11)))
    }
    let list = Records.list(of: "authorisation", tag: tag, year: 2_026)
    #expect(try chain.totals(list).records == 1)
  }

  @Test("An owner that denies releases nothing")
  func denied() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.givenConsent()
    try chain.given("fund", chain.useConsent(["1"]))
    try chain.given("patient", chain.answer([]) { $0.denied = "争议中" })
    #expect(try !opens(chain, "1"))
  }
}

extension RefusalCase {
  private static func consented(
    _ change: @escaping @Sendable (inout AuthorisationFacts) -> Void = { _ in }
  ) -> @Sendable (inout TestChain) throws -> Void {
    { chain in
      try chain.given("hospital", chain.blue("1"))
      try chain.givenConsent(change)
    }
  }

  /// Reading under somebody's authorisation.
  static let consents: [RefusalCase] = [
    RefusalCase(
      "Nobody consents for somebody whom nobody checked", AuthorisationContract.unverified,
      field: "account", value: TestChain.tag(0x11), by: "desk",
      given: {
        try $0.given("desk", $0.openAccount(0x11))
        try $0.given("fund", $0.ask())
        try $0.given("desk", $0.checkIdentity(0x11, .verified, for: "another"))
      }, when: { $0.accept() }),
    RefusalCase(
      "A consent is good for its time", AuthorisationContract.expired, field: "authorisation",
      value: TestChain.consent, by: "fund",
      given: {
        try consented()(&$0)
        $0.timeMs += 25 * TestChain.hour
      }, when: { $0.useConsent(["1"]) }),
    RefusalCase(
      "A consent is used as often as the person allowed", AuthorisationContract.usedUp,
      field: "uses", value: "1", by: "fund",
      given: {
        try consented { $0.uses = 1 }(&$0)
        try $0.given("fund", $0.useConsent(["1"], name: String(repeating: "b", count: 32)))
      }, when: { $0.useConsent(["1"]) }),
    RefusalCase(
      "A consent opens nobody else's records", AuthorisationContract.outsideScope,
      field: "records[0]", value: "invoice/46060226:2", by: "fund",
      given: {
        try consented()(&$0)
        try $0.given(
          "hospital",
          $0.blue("2") { $0.subjects.subjects[0].tag = [UInt8](repeating: 7, count: 32).data })
      }, when: { $0.useConsent(["2"]) }),
    RefusalCase(
      "A consent for one year opens nothing of another", AuthorisationContract.outsideScope,
      field: "records[0]", value: "invoice/46060226:1", by: "fund",
      given: consented { ($0.fromDate, $0.untilDate) = (20_250_101, 20_251_231) },
      when: { $0.useConsent(["1"]) }),
    RefusalCase(
      "A key is released once", AuthorisationContract.notAsked, field: "name",
      value: TestChain.useName, by: "patient",
      given: {
        try consented()(&$0)
        try $0.given("fund", $0.useConsent(["1"]))
        try $0.given("patient", $0.answer(["1"]))
      }, when: { try $0.answer(["1"]) }),
  ]
}
