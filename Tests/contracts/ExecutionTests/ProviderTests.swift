import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// A provider whose key follows from a seed. Its suite is not that of the test chain.
private struct TestProvider {
  let key: PrivateKey

  init(seed: UInt8 = 1, _ id: SuiteID = .sm) throws {
    key = try id.suite.privateKey(
      SecretBytes(copying: [UInt8](repeating: seed, count: 32)), use: .signing)
  }

  var record: WireProvider {
    .with {
      $0.name = "police"
      $0.suite = key.publicKey.suite.name
      $0.signingKey = key.publicKey.encoded.data
    }
  }

  func sign(_ check: inout AccountSignedCheck) throws {
    let text = check.signedText
    check.signature = try key.publicKey.suite.suite.sign(text.span, with: key).bytes.data
  }
}

extension WireChange {
  fileprivate static func providers(_ records: [WireProvider]) -> WireChange {
    WireChange(.setSettings(.with { $0.providers = records }))
  }
}

extension TestChain {
  fileprivate static let checkID = String(repeating: "1", count: 32)

  /// The patient has an account, and the chain has the provider and the safeguard `registrars`.
  fileprivate mutating func givenProvider(_ id: SuiteID = .sm) throws {
    try given("desk", openAccount(0x11))
    try givenRules()
    var change = WireChange.providers([try TestProvider(id).record])
    change.setSettings.safeguards = ["registrars"]
    try givenDecision("provider", change)
    try endEpoch()
  }

  /// The person was verified for the fund's consent: under `registrars` by a provider, otherwise
  /// at the counter.
  mutating func givenVerified(_ person: UInt8 = 0x11) throws {
    guard has(.registrars) else {
      return try given("desk", checkIdentity(person, .verified, for: Self.consent))
    }
    try givenDecision("provider", .providers([try TestProvider().record]))
    try endEpoch()
    try given("desk", signedCheck { $0.account = Self.tag(person) })
  }

  /// The chain turns the safeguard `patients` on.
  fileprivate mutating func givenPatients(liveFace: Bool = false) throws {
    try givenRules(3)
    var change = WireChange.providers([try TestProvider().record])
    change.setSettings.providers[0].liveFace = liveFace
    change.setSettings.safeguards = ["patients"]
    try givenDecision("patients", change)
    try endEpoch()
  }

  fileprivate mutating func givenWithdrawn() throws {
    try givenDecision("withdrawn", .providers([.with { $0.name = "police" }]))
    try endEpoch()
  }

  /// The provider verified the patient for the fund's consent.
  fileprivate func signedCheck(
    by provider: TestProvider? = nil, _ change: (inout AccountSignedCheck) -> Void = { _ in },
    afterSigning: (inout AccountRecordCheck) -> Void = { _ in }
  ) throws -> Request {
    var call = AccountRecordCheck.with {
      $0.check.provider = "police"
      $0.check.id = Self.checkID
      $0.check.chain = genesis.chainID.hex
      $0.check.means = .sms
      $0.check.outcome = .verified
      $0.check.timeMs = timeMs
      $0.check.person = Self.tag(0x77)
      $0.check.account = Self.tag(0x11)
      $0.check.grantee = "fund"
      $0.check.purpose = "理赔"
      $0.check.authorisation = Self.consent
    }
    change(&call.check)
    try (provider ?? TestProvider()).sign(&call.check)
    afterSigning(&call)
    return Request(contract: AccountContract.name, method: "recordCheck", arguments: call.encoded)
  }

  fileprivate mutating func refusal(of request: Request, by member: String = "desk") throws
    -> String?
  {
    try submit(member, request).first?.refused?.code
  }

  fileprivate func consentState() throws -> AuthorisationState {
    try AuthorisationState(
      serializedBytes: try #require(asset(AuthorisationContract.asset(Self.consent))).value)
  }
}

/// Identity checks that a provider signed.
struct ProviderTests {
  @Test(
    "With a signed check a registrar grants to its own organisation", arguments: SuiteID.allCases)
  func signed(suite: SuiteID) throws {
    var chain = try TestChain()
    try chain.givenProvider(suite)
    #expect(try chain.refusal(of: chain.grant()) == "authorisation.own_organisation")
    try chain.given("desk", chain.signedCheck(by: TestProvider(suite)))
    try chain.given("desk", chain.grant())
    let state = try chain.consentState()
    #expect(state.provider == "police" && !state.standIn)
    #expect(chain.asset(AccountContract.asset(ofCheck: state.check)) != nil)
  }

  @Test(
    "Under the safeguard, a consent rests on an SMS or on a live face check",
    arguments: [AccountIdentityCheck.Means.sms, .face, .carrier, .idCard], [false, true])
  func patientsAct(means: AccountIdentityCheck.Means, liveFace: Bool) throws {
    var chain = try TestChain(safeguards: [])
    try chain.givenProvider()
    try chain.givenPatients(liveFace: liveFace)
    try chain.given("desk", chain.signedCheck { $0.means = means })
    let counts = means == .sms || means == .face && liveFace
    #expect(
      try chain.refusal(of: chain.grant()) == (counts ? nil : "authorisation.not_patients_act"))
  }

  @Test("A consent on a carrier's check counts until the chain turns the safeguard on")
  func earlierConsent() throws {
    var chain = try TestChain(safeguards: [])
    try chain.givenProvider()
    try chain.given("desk", chain.signedCheck { $0.means = .carrier })
    try chain.given("desk", chain.grant())
    let call = AuthorisationUse.with {
      ($0.name, $0.authorisation) = (TestChain.checkID, TestChain.consent)
      ($0.records, $0.reason.purpose, $0.reason.operator) = (["invoice/1:1"], "理赔", "A1")
    }
    let use = Request(contract: AuthorisationContract.name, method: "use", arguments: call.encoded)
    #expect(try chain.refusal(of: use) == "authorisation.outside_scope")
    try chain.givenPatients()
    #expect(try chain.refusal(of: use) == "authorisation.not_patients_act")
  }

  @Test("A unit consents at the counter, but not for a person's record", arguments: [true, false])
  func unit(isOfUnit: Bool) throws {
    var chain = try TestChain(rules: TestRules.atLeast(2), safeguards: [])
    try chain.given("desk", chain.openAccount(0x11, type: .unitCode))
    try chain.givenPatients()
    try chain.given(
      "hospital", chain.blue("1") { $0.subjects.subjects[0].part = isOfUnit ? .unit : .person })
    try chain.givenVerified()
    try chain.given("desk", chain.grant())
    let code = try chain.refusal(of: chain.useConsent(["1"]), by: "fund")
    #expect(code == (isOfUnit ? nil : "authorisation.not_patients_act"))
  }

  @Test("A failure is kept, and allows no consent")
  func failure() throws {
    var chain = try TestChain()
    try chain.givenProvider()
    try chain.given("desk", chain.signedCheck { $0.outcome = .failed })
    #expect(try chain.operations(TestChain.account(0x11)) == ["open", "recordCheck"])
    #expect(try chain.refusal(of: chain.grant()) == "authorisation.unverified")
  }

  @Test("A typed check does not inherit the signature of the check before it")
  func counter() throws {
    // Under `patients`, a typed check allows no consent at all.
    var chain = try TestChain(safeguards: [])
    try chain.givenProvider()
    try chain.given("desk", chain.signedCheck { $0.outcome = .failed })
    try chain.given("desk", chain.checkIdentity(0x11, .verified, for: TestChain.consent))
    #expect(try chain.refusal(of: chain.grant()) == "authorisation.own_organisation")
    try chain.given("hospital", chain.ask { $0.grantee = "hospital-1" })
    try chain.given("desk", chain.accept())
    #expect(try chain.consentState().provider.isEmpty)
  }

  @Test("No field of an outcome can be changed after it was signed")
  func changed() throws {
    var chain = try TestChain()
    try chain.givenProvider()
    let changes: [(inout AccountSignedCheck) -> Void] = [
      { $0.standIn = true }, { $0.id = TestChain.consent }, { $0.chain = TestChain.tag(1) },
      { $0.means = .face }, { $0.outcome = .failed }, { $0.timeMs += 1 },
      { $0.person = TestChain.tag(1) }, { $0.account = TestChain.tag(0x12) },
      { $0.grantee = "employer" }, { $0.purpose = "其他" }, { $0.authorisation = "" },
    ]
    for change in changes {
      let request = try chain.signedCheck(afterSigning: { change(&$0.check) })
      #expect(try chain.refusal(of: request) == "account.check_not_signed")
    }
  }

  @Test("The ten minutes run from the provider's time, not from the recording", arguments: [0, 1])
  func tenMinutes(lateMs: UInt64) throws {
    var chain = try TestChain()
    try chain.givenProvider()
    let check = try chain.signedCheck()
    let end = chain.timeMs + 600_000
    chain.timeMs += 540_000
    try chain.given("desk", check)
    chain.timeMs = end + lateMs
    #expect(try chain.refusal(of: chain.grant()) == (lateMs > 0 ? "account.check_expired" : nil))
  }

  @Test("A stand-in counts on a trial, and its consents say so")
  func trial() throws {
    var chain = try TestChain(rules: TestRules.atLeast(2)) { $0.settings.trial = true }
    try chain.givenProvider()
    try chain.given("desk", chain.signedCheck { $0.standIn = true })
    try chain.given("desk", chain.grant())
    #expect(try chain.consentState().standIn)
  }

  @Test("A sender records the check of an applicant, and none of an account")
  func applicant() throws {
    var chain = try TestChain {
      $0.members.append(.with { ($0.id, $0.organisation, $0.roles) = ("out", "fund", ["sender"]) })
    }
    try chain.givenProvider()
    let ofApplication = try chain.signedCheck {
      ($0.account, $0.authorisation, $0.application) = ("", "", TestChain.tag(9))
    }
    #expect(try chain.refusal(of: ofApplication, by: "out") == nil)
    #expect(try chain.refusal(of: chain.signedCheck(), by: "out") == Refusal.Code.notPermitted.name)
    #expect(try chain.operations(TestChain.account(0x11)) == ["open"])
  }

  @Test("Version 1 knows neither providers nor their checks")
  func firstVersion() throws {
    var chain = try TestChain(rules: 1)
    #expect(try chain.refusal(of: chain.signedCheck()) == Refusal.Code.unknownMethod.name)
    let proposal = chain.propose("p", [.providers([try TestProvider().record])])
    #expect(try chain.refusal(of: proposal, by: "g-fund") == Refusal.Code.malformedArguments.name)
  }

  @Test("No decision makes a trial, takes a malformed key, or withdraws a stranger")
  func decisions() throws {
    var chain = try TestChain()
    try chain.givenProvider()
    var other = try TestProvider().record
    other.suite = "intl"
    let many = try (1...16).map { number in
      var record = try TestProvider().record
      record.name = "p\(number)"
      return record
    }
    for change in [
      WireChange(.setSettings(.with { $0.trial = true })), .providers([other]), .providers(many),
      .providers([.with { $0.name = "stranger" }]),
    ] {
      let code = try chain.refusal(of: chain.propose("p", [change]), by: "g-fund")
      #expect(code == Refusal.Code.malformedChange.name)
    }
  }
}

extension RefusalCase {
  private static let start = TestChain.start

  /// The registrar hands in an outcome.
  private static func outcome(
    _ title: String, _ code: Refusal.Code, _ field: String, _ value: String,
    _ change: @escaping @Sendable (inout AccountSignedCheck) -> Void
  ) -> RefusalCase {
    RefusalCase(
      title, code, field: field, value: value, by: "desk", given: { try $0.givenProvider() },
      when: { try $0.signedCheck(change) })
  }

  /// The registrar has recorded an outcome, and grants.
  private static func consent(
    _ title: String, _ code: Refusal.Code, _ field: String, _ value: String,
    _ change: @escaping @Sendable (inout AccountSignedCheck) -> Void
  ) -> RefusalCase {
    RefusalCase(
      title, code, field: field, value: value, by: "desk",
      given: {
        try $0.givenProvider()
        try $0.given("desk", $0.signedCheck(change))
      }, when: { try $0.grant() })
  }

  static let providers: [RefusalCase] = [
    outcome(
      "A provider is registered", AccountContract.unknownProvider, "check.provider", "other"
    ) { $0.provider = "other" },
    outcome(
      "A stand-in counts only on a trial", AccountContract.standIn, "check.provider", "police"
    ) { $0.standIn = true },
    outcome(
      "An outcome counts on its own chain", AccountContract.otherCheck, "check.chain",
      TestChain.tag(1)
    ) { $0.chain = TestChain.tag(1) },
    outcome(
      "An old outcome is not recorded", AccountContract.staleCheck, "check.time_ms",
      "\(start - 600_001)"
    ) { $0.timeMs = start - 600_001 },
    outcome(
      "An outcome of the future is not recorded", AccountContract.staleCheck, "check.time_ms",
      "\(UInt64.max)"
    ) { $0.timeMs = .max },
    outcome("No field of an outcome has two lines", Records.malformed, "check.purpose", "3 bytes") {
      $0.purpose = "a\nb"
    },
    outcome(
      "An outcome is not about both an account and an application", Records.malformed,
      "check.application", TestChain.tag(9)
    ) { $0.application = TestChain.tag(9) },
    RefusalCase(
      "An outcome is signed with the registered key", AccountContract.forgedCheck,
      field: "check.signature", value: "police", by: "desk", given: { try $0.givenProvider() },
      when: { try $0.signedCheck(by: TestProvider(seed: 2)) }),
    RefusalCase(
      "An outcome counts once, however often it is signed", AccountContract.usedCheck,
      field: "check.id", value: TestChain.checkID, by: "desk-2",
      given: {
        try $0.givenProvider()
        try $0.given("desk", $0.signedCheck { $0.timeMs = start })
      }, when: { try $0.signedCheck { $0.timeMs = start } }),
    consent(
      "An outcome counts for its grantee", AccountContract.otherCheck, "check.grantee", "employer"
    ) { $0.grantee = "employer" },
    consent("An outcome counts for its purpose", AccountContract.otherCheck, "check.purpose", "登录")
    {
      $0.purpose = "登录"
    },
    consent(
      "An outcome counts for its authorisation", AuthorisationContract.ownOrganisation,
      "facts.grantee", "fund"
    ) { $0.authorisation = TestChain.checkID },
    RefusalCase(
      "An outcome counts for its person", AuthorisationContract.ownOrganisation,
      field: "facts.grantee", value: "fund", by: "desk",
      given: {
        try $0.given("desk", $0.openAccount(0x12))
        try $0.givenProvider()
        try $0.given("desk", $0.signedCheck { $0.account = TestChain.tag(0x12) })
      }, when: { try $0.grant() }),
    RefusalCase(
      "A registrar's word is not the patient's act", AuthorisationContract.notPatientsAct,
      field: "check.means", value: "at the counter", by: "desk",
      given: {
        $0 = try TestChain(safeguards: [])
        try $0.given("desk", $0.openAccount(0x11))
        try $0.givenPatients()
        try $0.givenVerified()
      }, when: { try $0.grant() }),
    RefusalCase(
      "The recorded outcome of a withdrawn provider allows no consent",
      AccountContract.unknownProvider, field: "check.provider", value: "police", by: "desk",
      given: {
        try $0.givenProvider()
        try $0.given("desk", $0.signedCheck())
        try $0.givenWithdrawn()
      }, when: { try $0.grant() }),
  ]
}
