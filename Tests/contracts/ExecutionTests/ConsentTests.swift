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

  func accept(_ person: UInt8 = 0x11, _ records: [String] = [], tags: [UInt8] = []) -> Request {
    request(
      "accept",
      AuthorisationAccept.with {
        $0.name = Self.consent
        $0.account = Self.tag(person)
        $0.records = records
        $0.tags = tags.map(Self.tag)
      })
  }

  static let secret = AuthorisationContract.code(ofSecret: [1]).bytes

  func issueCode(_ person: UInt8 = 0x11) -> Request {
    let name = AuthorisationContract.name(ofCode: Self.secret)
    return request(
      "issueCode", AuthorisationIssueCode.with { ($0.name, $0.account) = (name, Self.tag(person)) })
  }

  /// The fund asks with the code that the patient shows.
  mutating func givenAskedByCode() throws {
    try given("desk", openAccount(0x11))
    try given("desk", issueCode())
    try given("fund", ask { $0.code = Self.secret.data })
  }

  /// The hospital asks the fund, where one level approves before the consent.
  mutating func givenAskedOfCustodian() throws {
    try given(
      "hospital",
      ask {
        ($0.grantee, $0.custodian, $0.levels) = ("hospital-1", "fund", 1)
        $0.kinds.append("settlement")
      })
  }

  func grant() throws -> Request {
    var call = try AuthorisationGrant(serializedBytes: ask().arguments)
    call.account = Self.tag(0x11)
    return request("grant", call)
  }

  func end(_ method: String) -> Request {
    request(method, AuthorisationDecision.with { $0.name = Self.consent })
  }

  func useConsent(
    _ numbers: [String], name: String = TestChain.useName, for purpose: String = "理赔"
  ) -> Request {
    use(numbers) {
      $0.authorisation = Self.consent
      $0.name = name
      $0.reason.purpose = purpose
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
    try givenVerified(0x11)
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

  @Test("From version 4 on, a consent takes one tag of each other index key", arguments: [3, 4])
  func otherKeys(rules: UInt64) throws {
    var chain = try TestChain(rules: rules)
    try chain.given("hospital", chain.blue("1"))
    try chain.given("desk", chain.openAccount(0x22))
    try chain.given("fund", chain.ask())
    try chain.givenVerified(0x22)
    let twice = try chain.submit("desk", chain.accept(0x22, tags: [0x11, 0x11])).first?.refused
    #expect(twice?.code == (rules < 4 ? Refusal.Code.malformedArguments.name : "record.malformed"))

    try chain.given("desk", chain.accept(0x22, tags: rules < 4 ? [] : [0x11]))

    let use = try chain.submit("fund", chain.useConsent(["1"])).first?.refused
    #expect(use?.code == (rules < 4 ? "authorisation.outside_scope" : nil))
    let list = Records.list(
      of: "authorisation", tag: Array(repeating: 0x11, count: 32), year: 2_026)
    #expect((chain.asset(list) != nil) == (rules == 4))
  }

  @Test("A code is good for one request")
  func code() throws {
    var chain = try TestChain()
    try chain.givenAskedByCode()
    var again = try AuthorisationRequest(serializedBytes: chain.ask().arguments)
    (again.name, again.facts.code) = (TestChain.useName, TestChain.secret.data)
    let copied = try chain.submit(
      "fund", Request(contract: "authorisation", method: "request", arguments: again.encoded))
    #expect(copied.first?.refused?.code == "authorisation.unknown_code")
    try chain.givenVerified(0x11)
    try chain.given("desk", chain.accept())
  }

  @Test("A custodian consents after its levels, each by another member, and for its own records")
  func custodian() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("centre", chain.settle("1"))
    try chain.givenAskedOfCustodian()
    try chain.given("desk-3", chain.end("approve"))
    #expect(try chain.submit("desk-3", chain.accept()).first?.refused?.code == "record.same_member")
    let named = ["\(TestChain.asset("1"))", "\(TestChain.settlement("1"))"]
    try chain.given("desk-2", chain.accept(0x11, chain.has(.custodians) ? named : []))

    let other = try chain.submit("hospital", chain.useConsent(["1"]))
    #expect(other.first?.refused?.code == "authorisation.outside_scope")
    try chain.given(
      "hospital",
      chain.use([]) {
        $0.reason.purpose = "理赔"
        ($0.authorisation, $0.records) = (TestChain.consent, ["\(TestChain.settlement("1"))"])
      })
  }

  @Test("A consent without a request needs the same identity check")
  func granted() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("desk", chain.openAccount(0x11))
    let code = chain.has(.registrars) ? "own_organisation" : "unverified"
    #expect(try chain.refusal("desk", chain.grant()) == "authorisation.\(code)")
    try chain.givenVerified(0x11)
    try chain.given("desk", chain.grant())
    try chain.given("fund", chain.useConsent(["1"]))
  }

  @Test(
    "A decision is possible exactly in the statuses that it declares",
    arguments: ["approve", "accept", "refuse", "revoke"], AuthorisationState.Status.allCases)
  func decisions(method: String, status: AuthorisationState.Status) throws {
    var chain = try TestChain()
    try chain.givenAskedOfCustodian()
    if method == "accept" { try chain.given("desk-2", chain.end("approve")) }
    let asset = AuthorisationContract.asset(TestChain.consent)
    var state = try AuthorisationState(serializedBytes: #require(chain.asset(asset)).value)
    state.status = status
    chain.state.forge(asset.indexKey(chain.suite), value: state.encoded)
    let declared = try #require(AuthorisationContract.contract.method(method)?.transition)

    let names = method == "accept" && chain.has(.custodians)
    let decision = names ? chain.accept(0x11, ["\(TestChain.asset("1"))"]) : chain.end(method)
    let refused = try chain.submit("desk-3", decision).first?.refused

    #expect(refused?.code == (declared.from.contains("\(status)") ? nil : "record.wrong_status"))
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
      "A code is good for five minutes", AuthorisationContract.unknownCode, field: "facts.code",
      value: AuthorisationContract.name(ofCode: TestChain.secret), by: "fund",
      given: {
        try $0.given("desk", $0.openAccount(0x11))
        try $0.given("desk", $0.issueCode())
        $0.timeMs += 5 * 60_000
      }, when: { $0.ask { $0.code = TestChain.secret.data } }),
    RefusalCase(
      "Nobody consents with another's code", AuthorisationContract.otherPerson, field: "name",
      value: TestChain.consent, by: "desk",
      given: {
        try $0.givenAskedByCode()
        try $0.given("desk", $0.openAccount(0x12))
        try $0.givenVerified(0x12)
      }, when: { $0.accept(0x12) }),
    RefusalCase(
      "No level is left out", AuthorisationContract.levelsMissing, field: "facts.levels",
      value: "0/1", by: "desk-2", given: { try $0.givenAskedOfCustodian() }, when: { $0.accept() }),
    RefusalCase(
      "Nobody consents for another custodian", AuthorisationContract.notGrantor, field: "member",
      value: "desk-2", by: "desk-2",
      given: { try $0.given("fund", $0.ask { ($0.custodian, $0.levels) = ("hospital-1", 1) }) },
      when: { $0.accept() }),
    RefusalCase(
      "Nobody consents for somebody whom nobody checked", AuthorisationContract.unverified,
      field: "name", value: TestChain.consent, by: "desk",
      given: {
        try $0.given("desk", $0.openAccount(0x11))
        try $0.given("employer", $0.ask { $0.grantee = "employer" })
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
