import Cryptography
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BuiltinContracts

/// The account contract's calls. Persons are numbers, of which tags are made.
extension TestChain {
  static func tag(_ person: UInt8) -> String { [UInt8](repeating: person, count: 32).hex }

  static func account(_ person: UInt8) -> AssetID {
    AssetID(namespace: AccountContract.name, key: tag(person))
  }

  private func request(_ method: String, _ call: some Message) -> Request {
    Request(contract: AccountContract.name, method: method, arguments: call.encoded)
  }

  func openAccount(_ person: UInt8, type: AccountFacts.TypeEnum = .idCard) -> Request {
    var call = AccountOpen()
    call.draft.name = Self.tag(person)
    call.facts.type = type
    call.facts.place = "460100"
    return request("open", call)
  }

  func tag(_ person: UInt8, with other: UInt8, ending: Bool = false) -> Request {
    var call = AccountChangeTag()
    call.record = Self.tag(person)
    call.tag.tag = Self.tag(other)
    return request(ending ? "endTag" : "addTag", call)
  }

  func checkIdentity(
    _ person: UInt8, _ outcome: AccountIdentityCheck.Outcome, for purpose: String = ""
  ) -> Request {
    var call = AccountCheckIdentity()
    call.record = Self.tag(person)
    call.check.outcome = outcome
    call.check.provider = "公安"
    call.check.purpose = purpose
    return request("checkIdentity", call)
  }

  func stand(
    _ person: UInt8, _ kind: AccountStanding.Kind, _ number: String = "1",
    _ change: (inout AccountStanding) -> Void = { _ in }
  ) -> Request {
    var call = AccountSetStanding()
    call.record = Self.tag(person)
    call.standing.kind = kind
    call.standing.number = number
    call.standing.place = "460100"
    call.standing.fromDate = 20_260_101
    change(&call.standing)
    return request("setStanding", call)
  }

  func standingStep(
    _ step: String, _ person: UInt8, _ kind: AccountStanding.Kind, _ number: String = "1"
  ) -> Request {
    var call = AccountStandingStep()
    call.record = Self.tag(person)
    call.kind = kind
    call.number = number
    return request(step, call)
  }

  func accountState(_ person: UInt8) throws -> AccountState {
    try AccountState(
      strict: asset(Self.account(person))?.value ?? [], limit: Limits.valueBytes)
  }
}

/// Accounts: one for each person, with what authorities say of them.
struct AccountTests {
  private func given(_ requests: (TestChain) -> [(String, Request)]) throws -> TestChain {
    var chain = try TestChain()
    try chain.given("desk", chain.openAccount(1))
    for (member, request) in requests(chain) { try chain.given(member, request) }
    return chain
  }

  @Test("A person on the black list is found there until another member ends the entry")
  func blacklist() throws {
    var chain = try given { [("desk", $0.stand(1, .black, "B1"))] }
    let list = AssetID(namespace: "account.listed", key: "black:460100")
    #expect(chain.asset(list) == nil, "it waits for a second member")

    try chain.given("desk-2", chain.standingStep("confirmStanding", 1, .black, "B1"))
    #expect(try chain.totals(list).records == 1)

    try chain.given("desk", chain.standingStep("endStanding", 1, .black, "B1"))
    #expect(try chain.totals(list).records == 0)
    #expect(try chain.operations(list) == ["list", "unlist"])
  }

  @Test("Who moves is enrolled in one place on every day")
  func move() throws {
    let enrol = { (chain: TestChain, number: String, place: String) in
      chain.stand(1, .enrolment, number) { ($0.scope, $0.place) = ("310", place) }
    }
    var chain = try given { chain in
      [
        ("desk", enrol(chain, "E1", "460100")),
        ("desk-2", chain.standingStep("confirmStanding", 1, .enrolment, "E1")),
        ("desk", enrol(chain, "E2", "460200")),
      ]
    }
    let twice = try chain.submit(
      "desk-2", chain.standingStep("confirmStanding", 1, .enrolment, "E2"))
    #expect(twice.map(\.refused?.code) == ["account.enrolled"])

    let move = chain.standingStep("moveEnrolment", 1, .enrolment, "E2")
    #expect(try chain.submit("desk", move).map(\.refused?.code) == ["record.same_member"])
    try chain.given("desk-2", move)

    let account = try chain.accountState(1)
    #expect(account.facts.place == "460200")
    #expect(account.standings.filter { $0.status == .inForce }.map(\.number) == ["E2"])
  }

  @Test("An authority that has used up its room leaves another one its own")
  func room() throws {
    var chain = try given { chain in (1...16).map { ("desk", chain.stand(1, .filing, "F\($0)")) } }
    try chain.given("rival", chain.stand(1, .filing, "G1") { $0.place = "520100" })
  }

  @Test("An authority leaves alone what another one says")
  func otherAuthority() throws {
    var chain = try given { [("desk", $0.stand(1, .filing, "F1"))] }
    let refused = try chain.submit(
      "rival", chain.stand(1, .filing, "F1") { $0.place = "520100" })
    #expect(refused.map(\.refused?.code) == ["contract.other_register"])
    #expect(try chain.accountState(1).standings.map(\.place) == ["460100"])
  }

  @Test("A chosen institution is corrected, and not exchanged within its month")
  func otherInstitution() throws {
    let choose = { (chain: TestChain, institution: String, end: UInt32) in
      chain.stand(1, .institution, "I1") { ($0.institution, $0.untilDate) = (institution, end) }
    }
    var chain = try given { [("desk", choose($0, "hospital-1", 0))] }
    try chain.given("desk", choose(chain, "hospital-1", 20_261_231))
    let refused = try chain.submit("desk", choose(chain, "hospital-2", 0))
    #expect(refused.map(\.refused?.code) == ["account.changed_this_month"])
  }

  @Test("However much began and ended in a year, an account takes more")
  func bounded() throws {
    var chain = try given { _ in [] }
    for number in 0..<80 {
      try chain.given("desk", chain.stand(1, .prescription, "P\(number)"))
      try chain.given("desk", chain.standingStep("endStanding", 1, .prescription, "P\(number)"))
    }
    let numbers = try chain.accountState(1).standings.map(\.number)
    #expect(numbers == (15..<80).map { "P\($0)" })
  }

  @Test("Who gets a recycled phone number gets nobody's account")
  func recycled() throws {
    var chain = try given { [("desk", $0.tag(1, with: 9))] }
    try chain.given("desk", chain.openAccount(2))
    let taken = try chain.submit("desk", chain.tag(2, with: 9))
    #expect(taken.map(\.refused?.code) == ["account.tag_taken"])

    try chain.given("desk", chain.tag(1, with: 9, ending: true))
    try chain.given("desk", chain.tag(2, with: 9))

    #expect(try chain.accountState(1).tags.isEmpty)
    #expect(try chain.accountState(2).tags.map(\.tag) == [TestChain.tag(9)])
  }

  @Test("An account that was closed opens again, and its trail goes on")
  func reopened() throws {
    var chain = try given { [("desk", $0.step("account", "close", TestChain.tag(1)))] }
    try chain.given("desk", chain.openAccount(1))
    #expect(try chain.operations(TestChain.account(1)) == ["open", "close", "open"])
    #expect(try chain.accountState(1).head.version == 3)
  }

  @Test("A failed identity check stays in the trail, and the value has the latest")
  func checks() throws {
    let chain = try given {
      [("desk", $0.checkIdentity(1, .failed)), ("desk", $0.checkIdentity(1, .verified))]
    }
    #expect(try chain.accountState(1).check.outcome == .verified)
    #expect(try chain.operations(TestChain.account(1)).filter { $0 == "checkIdentity" }.count == 2)
  }

  @Test("The day of a block's time is the calendar's, in UTC+8")
  func days() {
    for (time, day) in [
      (0, 19_700_101), (57_599_999, 19_700_101), (57_600_000, 19_700_102),
      (1_709_136_000_000, 20_240_229), (1_709_222_400_000, 20_240_301),
      (1_767_196_800_000, 20_260_101), (4_107_513_600_000, 21_000_301),
    ] as [(UInt64, UInt32)] {
      #expect(UInt32(dayAtMs: time) == day)
    }
    #expect((20_240_301 as UInt32).dayBefore == 20_240_229)
    #expect((20_260_101 as UInt32).dayBefore == 20_251_231)
  }
}

extension RefusalCase {
  private static func open(
    _ requests: @escaping @Sendable (TestChain) -> [Request]
  ) -> @Sendable (inout TestChain) throws -> Void {
    { chain in
      try chain.given("desk", chain.openAccount(1))
      for request in requests(chain) { try chain.given("desk", request) }
    }
  }

  /// Accounts.
  static let accounts: [RefusalCase] = [
    RefusalCase(
      "A registrar opens accounts of its own places", .otherRegister, field: "facts.place",
      value: "110100, which is given to nobody", by: "desk",
      when: { chain in
        var call = AccountOpen()
        call.draft.name = TestChain.tag(1)
        call.facts.place = "110100"
        return Request(contract: "account", method: "open", arguments: call.encoded)
      }),
    RefusalCase(
      "A tag is one account's", AccountContract.tagTaken, field: "tag.tag",
      value: TestChain.tag(9), by: "desk",
      given: open { [$0.openAccount(2), $0.tag(2, with: 9)] }, when: { $0.tag(1, with: 9) }),
    RefusalCase(
      "Nobody fills an account for others", AccountContract.standingsFull, field: "standing.kind",
      value: "filing", by: "desk",
      given: open { chain in (1...16).map { chain.stand(1, .filing, "F\($0)") } },
      when: { $0.stand(1, .filing, "F17") }),
    RefusalCase(
      "Nobody is enrolled twice in one insurance", AccountContract.enrolled,
      field: "standing.scope", value: "310", by: "desk-2",
      given: {
        try open { [$0.stand(1, .enrolment, "E1") { $0.scope = "310" }] }(&$0)
        try $0.given("desk-2", $0.standingStep("confirmStanding", 1, .enrolment, "E1"))
        try $0.given("desk", $0.stand(1, .enrolment, "E2") { $0.scope = "310" })
      }, when: { $0.standingStep("confirmStanding", 1, .enrolment, "E2") }),
    RefusalCase(
      "An institution is chosen once a month", AccountContract.changedThisMonth,
      field: "standing.scope", value: "20260101", by: "desk",
      given: open { [$0.stand(1, .institution, "I1")] },
      when: { $0.stand(1, .institution, "I2") { $0.fromDate = 20_260_131 } }),
    RefusalCase(
      "Nobody is on the black and the white list", AccountContract.otherList,
      field: "standing.kind", value: "black", by: "desk-2",
      given: {
        try open { [$0.stand(1, .black)] }(&$0)
        try $0.given("desk-2", $0.standingStep("confirmStanding", 1, .black))
        try $0.given("desk", $0.stand(1, .white))
      }, when: { $0.standingStep("confirmStanding", 1, .white) }),
    RefusalCase(
      "A prescription is dispensed once", AccountContract.unknownStanding, field: "number",
      value: "prescription P1", by: "desk",
      given: open {
        [$0.stand(1, .prescription, "P1"), $0.standingStep("endStanding", 1, .prescription, "P1")]
      }, when: { $0.standingStep("endStanding", 1, .prescription, "P1") }),
    RefusalCase(
      "Nobody moves before the new place agrees", AccountContract.notProposed, field: "number",
      value: "E2", by: "desk", given: open { _ in [] },
      when: { $0.standingStep("moveEnrolment", 1, .enrolment, "E2") }),
    RefusalCase(
      "What is in force keeps an account open", AccountContract.standingOpen, field: "standing",
      value: "filing F1", by: "desk", given: open { [$0.stand(1, .filing, "F1")] },
      when: { $0.step("account", "close", TestChain.tag(1)) }),
    RefusalCase(
      "A person has no licence", Records.malformed, field: "standing.kind",
      value: "licence of a person", by: "desk", given: open { _ in [] },
      when: { $0.stand(1, .licence) }),
  ]
}
