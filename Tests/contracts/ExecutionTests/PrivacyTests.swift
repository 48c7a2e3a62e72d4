import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

extension TestChain {
  /// The chain has exactly these safeguards, and the fund requires so many levels of approval.
  fileprivate mutating func givenPrivacy(_ safeguards: [Safeguard], levels: UInt32 = 2) throws {
    try givenRules()
    let settings = WireSettings.with {
      $0.safeguards = safeguards.map(\.rawValue)
      $0.lifted = self.settings.safeguards.enabled.filter { !safeguards.contains($0) }.map(
        \.rawValue)
      $0.custodians = [.with { ($0.organisation, $0.levels) = ("fund", levels) }]
    }
    try givenDecision("privacy", WireChange(.setSettings(settings)))
    try endEpoch()
  }

  /// The code with which a call is refused; `nil` if it is carried out.
  fileprivate mutating func outcome(_ member: String, _ request: Request) throws -> String? {
    try submit(member, request).first?.refused?.code
  }

  fileprivate func askCustodian(_ custodian: String = "fund", levels: UInt32) -> Request {
    ask { ($0.grantee, $0.custodian, $0.levels) = ("hospital-1", custodian, levels) }
  }

  fileprivate func hit(
    _ numbers: [String], by member: String = "patient", at person: String = "17"
  ) -> Request {
    let call = AuthorisationHit.with {
      $0.member = member
      $0.records = numbers.map { "\(Self.asset($0))" }
      $0.reason = AuthorisationReason("search", by: person)
    }
    return Request(contract: AuthorisationContract.name, method: "hit", arguments: call.encoded)
  }
}

/// What version 2 of the rules and its safeguards ask before content is released.
struct PrivacyTests {
  @Test("Without the safeguard one reviewer consents to all that a custodian owns")
  func oneReviewer() throws {
    var chain = try TestChain()
    try chain.givenPrivacy([])
    try chain.given("hospital", chain.askCustodian(levels: 0))
    #expect(try chain.outcome("desk-2", chain.accept()) == nil)
  }

  @Test("A request from before the safeguard gets the custodian's levels, and reaches its end")
  func underWay() throws {
    var chain = try TestChain(safeguards: []) {
      $0.members.append(
        .with { ($0.id, $0.organisation, $0.roles) = ("desk-4", "fund", ["reviewer"]) })
    }
    try chain.given("hospital", chain.askCustodian(levels: 0))
    try chain.givenPrivacy([.custodians])
    let accept = chain.accept(0x11, ["\(TestChain.asset("1"))"])
    for reviewer in ["desk-2", "desk-3"] {
      #expect(try chain.outcome("desk-4", accept) == "authorisation.levels_missing")
      try chain.given(reviewer, chain.end("approve"))
    }
    #expect(try chain.outcome("desk-4", accept) == nil)
  }

  @Test("A registrar grants to its own organisation only without the safeguard", arguments: both)
  func ownOrganisation(isOn: Bool) throws {
    var chain = try TestChain()
    try chain.given("desk", chain.openAccount(0x11))
    try chain.givenPrivacy(isOn ? [.registrars] : [])
    try chain.given("desk", chain.checkIdentity(0x11, .verified, for: TestChain.consent))
    let code = try chain.outcome("desk", chain.grant())
    #expect(code == (isOn ? "authorisation.own_organisation" : nil))
  }

  @Test("A consent opens for another purpose only without the safeguard", arguments: both)
  func purpose(isOn: Bool) throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.givenConsent()
    try chain.givenPrivacy(isOn ? [.grounds] : [])
    let code = try chain.outcome("fund", chain.useConsent(["1"], for: "复核"))
    #expect(code == (isOn ? "authorisation.other_purpose" : nil))
    let own = chain.use(["1"]) {
      ($0.name, $0.authorisation) = (String(repeating: "d", count: 32), TestChain.consent)
      $0.reason.purpose = "理赔"
    }
    #expect(try chain.outcome("fund", own) == nil)
  }

  @Test("From version 2 on, a member without the index key names no subjects", arguments: both)
  func subjects(isSecond: Bool) throws {
    var chain = try TestChain(rules: 1)
    if isSecond { try chain.givenPrivacy([]) }
    let code = isSecond ? "record.not_keeper" : nil
    #expect(try chain.outcome("centre", chain.settle("1")) == code)
    #expect(try chain.outcome("desk", chain.openAccount(0x11)) == code)
    #expect(try chain.outcome("centre", chain.settle("2") { $0.draft.clearSubjects() }) == nil)
  }

  @Test("A hit is a use once for each operator, record and day, and counts as no opening")
  func hits() throws {
    var chain = try TestChain(rules: 1)
    for number in ["1", "2"] { try chain.given("hospital", chain.blue(number)) }
    #expect(try chain.outcome("patient", chain.hit(["1"])) == Refusal.Code.unknownMethod.name)
    try chain.givenPrivacy([])

    try chain.given("patient", chain.hit(["1"]))
    #expect(try chain.outcome("patient", chain.hit(["1"])) == "record.duplicate")
    try chain.given("patient", chain.hit(["1", "2", "2"]))
    try chain.given("patient", chain.hit(["1"], at: "18"))
    chain.timeMs += 24 * TestChain.hour
    try chain.given("patient", chain.hit(["1"]))

    #expect(try chain.operations(TestChain.asset("1")) == ["putBlue", "use", "use", "use"])
    #expect(try chain.operations(TestChain.asset("2")) == ["putBlue", "use"])
    #expect(try chain.invoice("1").head.openings.isEmpty)
    #expect(try chain.outcome("fund", chain.hit(["1"], by: "fund")) == "authorisation.cannot_open")
    #expect(try chain.outcome("fund", chain.hit(["1"])) == "record.malformed")
  }

  @Test("Invented operators lengthen a trail by 256 events a day at most")
  func manyHits() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.givenPrivacy([])
    let hits = (0...256).map { chain.hit(["1"], at: "\($0)") }
    let receipts = try chain.commit([chain.transaction("patient", hits)]).transactions[0].receipts
    #expect(receipts.compactMap(\.refused?.code) == ["contract.too_large"])
  }

  @Test("A reimburser looks any invoice up, and lists those that it acted on", arguments: both)
  func listing(isOn: Bool) throws {
    var chain = try TestChain()
    for number in ["1", "2"] { try chain.given("hospital", chain.blue(number)) }
    try chain.given("fund-2", chain.post("2", 100))
    try chain.givenPrivacy(isOn ? [.listing] : [])
    let standing = try Standing { chain.asset($0)?.value }
    let kind = try #require(BuiltinContracts.assets(in: "invoice"))
    func shown(to member: String, isUnnamed: Bool) throws -> [String] {
      try ["1", "2"].filter { number in
        let asset = TestChain.asset(number)
        var question = AssetKind.Question(
          asker: try chain.member(member), asset: asset, value: chain.asset(asset)?.value,
          standing: standing)
        question.isUnnamed = isUnnamed
        return kind.answers(question)
      }
    }
    #expect(try shown(to: "fund", isUnnamed: false) == ["1", "2"])
    #expect(try shown(to: "fund", isUnnamed: true) == (isOn ? ["2"] : ["1", "2"]))
    for member in ["patient", "hospital", "employer"] {
      #expect(try shown(to: member, isUnnamed: true) == ["1", "2"], "\(member)")
    }
  }

  @Test("Version 1 knows no later kind of record, and no consent names one", arguments: both)
  func laterKinds(isSecond: Bool) throws {
    var chain = try TestChain(rules: 1)
    if isSecond { try chain.givenPrivacy([]) }
    let payee = ClaimContract.payee(of: "460000:C1")
    let use = chain.use([]) { $0.records = ["\(payee)"] }
    let contracts = BuiltinContracts.rules.contracts(ofVersion: chain.settings.rulesVersion)
    let call = try #require(contracts[use.contract]?.method("use")).prepare(use.arguments)
    #expect(call.derived { _ in nil } == (isSecond ? [payee] : []))
    #expect(try chain.outcome("fund", chain.ask { $0.kinds = ["payee"] }) == "record.malformed")
  }

  private static let both = [false, true]
}

extension RefusalCase {
  static let privacy: [RefusalCase] = [
    RefusalCase(
      "The custodian sets the fewest levels", AuthorisationContract.fewLevels,
      field: "facts.levels", value: "1, the custodian requires 2", by: "hospital",
      given: { try $0.givenPrivacy([.custodians]) }, when: { $0.askCustodian(levels: 1) }),
    RefusalCase(
      "A custodian without an entry requires one level", AuthorisationContract.fewLevels,
      field: "facts.levels", value: "0, the custodian requires 1", by: "hospital",
      given: { try $0.givenPrivacy([.custodians]) },
      when: { $0.askCustodian("employer", levels: 0) }),
    RefusalCase(
      "A custodian's consent names its records", AuthorisationContract.unnamed, field: "records",
      value: "0", by: "desk-2",
      given: {
        try $0.givenPrivacy([.custodians], levels: 1)
        try $0.givenAskedOfCustodian()
        try $0.given("desk-3", $0.end("approve"))
      }, when: { $0.accept() }),
    RefusalCase(
      "The last reviewer chooses no records for its own organisation",
      AuthorisationContract.ownChoice, field: "facts.grantee", value: "fund", by: "desk-2",
      given: {
        try $0.givenPrivacy([.custodians], levels: 1)
        try $0.given("desk", $0.ask { ($0.grantee, $0.custodian, $0.levels) = ("fund", "fund", 1) })
        try $0.given("desk-3", $0.end("approve"))
      }, when: { $0.accept(0x11, ["\(TestChain.asset("1"))"]) }),
    RefusalCase(
      "A registrar accepts no request of its own organisation",
      AuthorisationContract.ownOrganisation, field: "facts.grantee", value: "fund", by: "desk",
      given: {
        try $0.given("desk", $0.openAccount(0x11))
        try $0.given("fund", $0.ask())
        try $0.givenPrivacy([.registrars])
        try $0.given("desk", $0.checkIdentity(0x11, .verified, for: TestChain.consent))
      }, when: { $0.accept() }),
    RefusalCase(
      "A consent is used for its purpose", AuthorisationContract.otherPurpose, field: "purpose",
      value: "复核, the consent is for 理赔", by: "fund",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.givenConsent()
        try $0.givenPrivacy([.grounds])
      }, when: { $0.useConsent(["1"], for: "复核") }),
  ]
}
