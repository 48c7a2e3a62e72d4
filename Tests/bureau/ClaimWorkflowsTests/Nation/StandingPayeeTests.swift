import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Two members type an account once, and claims are paid to it. One of them alone moves nothing.
@Suite(.judged) struct StandingPayeeTests {
  private static let (newCard, thiefs) = (Visit(1).account, "6200000000000666")

  private let province: Province
  private let patient: AccountOwner
  private var chain: MemoryChain { province.bureau.chain }

  init() async throws {
    province = try await Province()
    patient = .person(province.person)
  }

  @Test("A person's claims go to the payee of their use, and a claim's own payee comes first")
  func person() async throws {
    try await keep(Bill.account)
    let (visit, birth, own) = (
      try await assessed(1_000), try await assessed(20_000, "MATERNITY"),
      try await assessed(300_000)
    )
    #expect(await cause { try await take(birth) } == "account.no_payee")
    try await keep(Self.newCard, for: .maternity)
    let typed = try PayeeEntry(claim: own, name: Visit.patientName, account: Self.newCard)
    try await chain["insurance"].namePayees([typed], .of("insurance"))
    #expect(await cause { try await take(own, as: ["review-1"]) } == "claim.other_payee")
    try await chain["review-1"].namePayees([typed], .of("review-1"))
    try await take(visit)
    // Neither of these members typed the second time.
    try await take(birth, as: ["insurance", "review-3"])
    for claim in [visit, birth, own] { try await approve(claim) }
    try await province.bureau.pay([visit, birth, own], in: province.nation)
    let paid = Dictionary(uniqueKeysWithValues: province.bureau.lines.map { ($0.fen, $0.account) })
    #expect(paid == [800: Bill.account, 16_000: Self.newCard, 240_000: Self.newCard])
    let entries = try await chain["insurance"].ledger.standings(
      of: chain["insurance"].tags(of: patient))
    #expect(entries.standings.groups(on: chain["insurance"].today.number).isEmpty)
  }

  @Test("One clerk's bank does not replace that of a standing payee")
  func otherBank() async throws {
    for member in ["insurance", "review-2"] {
      try await type(Bill.account, as: member, bank: "招商银行")
    }
    let claim = try await assessed(1_000)
    let typed = try PayeeEntry(
      claim: claim, name: Visit.patientName, account: Bill.account, bank: "示例村镇银行")
    try await chain["insurance"].namePayees([typed], .of("insurance"))
    try await take(claim, as: ["review-1"])
    try await approve(claim)
    let batch = try await province.bureau.pick([claim])
    #expect(try await marks(of: batch) == [.otherBank])
    try await province.bureau.review(batch, "review", as: "review-1")
    try await province.bureau.review(batch, "recheck", as: "review-2")
    let refusal = await cause { try await province.bureau.review(batch, "approve", as: "review-3") }
    #expect(refusal == "fund.other_bank")
  }

  @Test("A month needs no table, and names the institution that has no standing payee")
  func month() async throws {
    let hospitals = ["H46010000012", "H46010000034"]
    for (hospital, fen) in zip(hospitals, [10_000, 50_000] as [Int64]) {
      try await province.bill(fen) { ($0.hospital, $0.funds) = (hospital, ["310100": fen / 2]) }
      try await province.bureau.enter(.agreement, "", for: .unit(hospital))
    }
    func month(_ member: String) throws -> WholeMonth { try province.bureau.month(as: member) }
    func name() async throws -> [Bool] {
      _ = try await month("insurance").namePayees(from: nil, .of("insurance"), replaces: false)
      return try await month("review-1").namePayees(from: nil, .of("review-1"), replaces: false)
        .rows.map { $0.refusal == nil }
    }
    _ = try await month("insurance").claim(in: "460000", .of("insurance"))
    for (hospital, named) in zip(hospitals, [[true, false], [true, true]]) {
      try await keep(
        Visit.account(ofInstitution: hospital), of: .unit(hospital), name: Visit.hospitalName)
      #expect(try await name() == named)
    }
    for (step, member) in [(WholeMonth.Step.review, "review-1"), (.approve, "review-2")] {
      _ = try await month(member).decide(
        step, .of(member), despiteDifferences: false, totalFen: nil)
    }
    let claims = chain.names(in: Claims.name)
    try await province.bureau.pay(claims, in: province.nation)
    #expect(province.bureau.lines.map(\.account).sorted() == hospitals.map(Visit.account))
    #expect(province.bureau.lines.map(\.fen).sum == 30_000)
  }

  @Test("Only the same typing by another person confirms")
  func typing() async throws {
    let claim = try await assessed(1_000)
    #expect(try await type(Self.thiefs, as: "insurance") == false)
    #expect(try await type(Self.thiefs, as: "insurance") == false)
    #expect(await cause { try await type(Bill.account, as: "review-1") } == "account.other_payee")
    let otherBank = await cause { try await type(Self.thiefs, as: "review-1", bank: "另一家银行") }
    #expect(otherBank == "account.other_payee")
    let samePerson = await cause { try await type(Self.thiefs, as: "review-1", by: "insurance") }
    #expect(samePerson == "record.same_staff")
    let number = try await entry().number
    let confirmed = await cause {
      try await province.bureau.confirm((.benefit, number), of: patient)
    }
    #expect(confirmed == "account.payee_not_typed")
    #expect(await cause { try await take(claim) } == "account.no_payee")

    #expect(try await type(Bill.account, as: "review-1", replaces: true) == false)
    #expect(await cause { try await take(claim) } == "account.no_payee")
  }

  @Test(
    "A confirmation by the contract's own call does not count, whatever its reason",
    arguments: [("", "account.no_payee"), ("typed again: 00", "account.payee_not_typed")])
  func rawCall(reason: String, refusal: String) async throws {
    let claim = try await assessed(1_000)
    try await keep(Bill.account)
    try await type(Self.thiefs, as: "insurance")
    let (account, number) = (try await chain["insurance"].account(of: patient), try await entry())
    try await chain["review-1"].submit(
      AccountMethods.confirmStanding {
        ($0.record, $0.kind, $0.number) = (account, .benefit, number.number)
        ($0.reason, $0.operator) = (reason, Bureau.staff("review-1"))
      })
    #expect(await cause { try await take(claim) } == refusal)
    try await keep(Bill.account)
    try await take(claim)
  }

  @Test("A proposal that is exchanged under the second typing is not confirmed by it")
  func exchanged() async throws {
    let claim = try await assessed(1_000)
    try await type(Bill.account, as: "insurance")
    let honest = try await chain["review-1"].typePayee(
      payee(Bill.account), of: patient, .of("review-1"))
    try await type(Self.thiefs, as: "insurance")
    try await chain["review-1"].submit(#require(honest.plan))
    #expect(await cause { try await take(claim) } == "account.payee_not_typed")
  }

  @Test("An archive that is rewritten pays nobody")
  func rewritten() async throws {
    let (claim, handler) = (try await assessed(1_000), chain["insurance"])
    try await keep(Bill.account)
    let (name, archive) = try #require(try chain.records(ArchiveState.self, Archives.name).first)
    var call = ArchivePut()
    (call.draft.name, call.draft.version, call.facts) = (name, archive.head.version, archive.facts)
    let forged = #"{"use": "医疗", "name": "周伟", "account": "\#(Self.thiefs)"}"#
    try await handler.submit(
      Plan(
        handler.ledger.prepare(
          "update", of: Archives.name, call,
          sealing: [PlainContent(schema: 30, Array(forged.utf8))], owner: handler.member(),
          by: handler.identity)))
    #expect(await cause { try await take(claim) } == "account.payee_not_typed")
  }

  @Test("Neither a claim's subjects nor an account's further tags lead to another's payee")
  func otherPerson() async throws {
    let (accomplice, handler) = (Visit(2).person, chain["insurance"])
    try await province.bureau.enter(.enrolment, "310", for: .person(accomplice))
    try await keep(Self.thiefs, of: .person(accomplice))
    try await handler.submit(
      handler.change(accountOf: patient, .tag(.phone, "13800000000", ends: false)))
    let byPhone = await cause {
      try await type(Self.thiefs, as: "insurance", of: .person("13800000000"))
    }
    #expect(byPhone == "account.no_account")

    let bill = try await province.bill(1_000)
    var facts: [String: Any] = [
      "business": "SCATTERED", "agency": "bureau", "insurance": "310", "totalFen": 1_000,
      "date": handler.today.number, "askedFen": 1_000, "invoices": [bill.key],
    ]
    try await province.bureau.importClaim(
      ["name": "460000:P1", "person": bill.person, "payee": accomplice, "facts": facts],
      updates: false)
    #expect(await cause { try await take("460000:P1") } == "claim.other_payee")

    (facts["business"], facts["invoices"], facts["basis"]) = ("SPECIAL", nil, "task/460000:T1")
    try await province.bureau.importClaim(
      ["name": "460000:P2", "person": accomplice, "facts": facts], updates: false)
    #expect(await code { try await take("460000:P2") }?.contains("give --person") == true)
    #expect(await cause { try await take("460000:P2", for: patient) } == "claim.other_payee")
    try await take("460000:P2", as: ["insurance"], for: .person(accomplice))
  }

  @Test("One member does not replace a claim's own payee by the standing one")
  func replaced() async throws {
    let claim = try await assessed(1_000)
    try await keep(Self.newCard)
    try await province.bureau.namePayee(of: claim)
    try await take(claim, as: ["insurance"], replaces: true)
    #expect(await cause { try await take(claim, as: ["review-1"]) } == "claim.other_payee")
    try await take(claim, as: ["review-1"], replaces: true)
    #expect(try province.bureau.claim(claim)?.payee.confirmedBy == "review-1")
  }

  @Test("A payment to a former standing payee is refused, and goes to the new one after its stop")
  func former() async throws {
    let claim = try await assessed(1_000)
    let bureau = province.bureau
    try await keep(Self.newCard)
    try await take(claim)
    try await approve(claim)
    let batch = try await bureau.pick([claim])
    try await keep(Bill.account)
    try await province.nation.settle()
    #expect(await code { while try await bureau.carryOn() {} } == "fund.former_payee")
    let payment = try province.state(claim).payment
    try await chain["treasurer"].stop([payment], of: batch, .of("treasurer"))
    try await take(claim, replaces: true)
    try await bureau.pay([claim], in: province.nation)
    #expect(province.paidFen == 800)
  }

  @Test("A change counts once it is confirmed, marks waiting payments, and is not undone by an end")
  func changed() async throws {
    let (first, second) = (try await assessed(1_000), try await assessed(20_000))
    try await keep(Bill.account)
    try await type(Self.newCard, as: "insurance")
    try await take(first)
    try await approve(first)
    let batch = try await province.bureau.pick([first])
    #expect(try await marks(of: batch) == [])
    try await type(Self.newCard, as: "review-2")
    #expect(try await marks(of: batch) == [.formerPayee])

    let handler = chain["insurance"]
    try await handler.submit(
      handler.change(accountOf: patient, .end((.benefit, entry().number), reason: "")))
    #expect(await cause { try await take(second) } == "account.no_payee")
    try await keep(Self.newCard)
    try await take(second)
  }

  @Test("After a bounce, waiting payments are marked until both have typed the account again")
  func bounced() async throws {
    let (first, second) = (try await assessed(1_000), try await assessed(20_000))
    try await keep(Bill.account)
    #expect(try await type(Bill.account, as: "insurance") == true)
    try await take(first)
    try await approve(first)
    try await province.bureau.pay([first], in: province.nation)
    try await province.bureau.bouncePayment(of: first)
    try await province.nation.settle()
    #expect(await cause { try await take(second) } == "account.payee_bounced")
    let batch = try await province.bureau.pick([first])
    #expect(try await marks(of: batch) == [.bouncedPayee])
    try await keep(Bill.account)
    #expect(try await marks(of: batch) == [])
    try await take(second)
    while try await province.bureau.carryOn() {}
    #expect(province.bureau.lines.map(\.fen) == [800, 800])
  }

  private func payee(
    _ account: String, for use: PayeeUse = .medical, name: String = Visit.patientName,
    bank: String? = nil
  ) throws -> StandingPayee {
    try StandingPayee(for: use, name: name, account: account, bank: bank)
  }

  /// - Returns: Whether the payee is confirmed.
  @discardableResult
  private func type(
    _ account: String, as member: String, by person: String? = nil, of owner: AccountOwner? = nil,
    for use: PayeeUse = .medical, name: String = Visit.patientName, bank: String? = nil,
    replaces: Bool = false
  ) async throws -> Bool {
    let (plan, isConfirmed) = try await chain[member].typePayee(
      payee(account, for: use, name: name, bank: bank), of: owner ?? patient,
      .of(person ?? member), replaces: replaces)
    if let plan { try await chain[member].submit(plan) }
    return isConfirmed
  }

  private func keep(
    _ account: String, of owner: AccountOwner? = nil, for use: PayeeUse = .medical,
    name: String = Visit.patientName
  ) async throws {
    for (member, confirms) in [("insurance", false), ("review-2", true)] {
      #expect(try await type(account, as: member, of: owner, for: use, name: name) == confirms)
    }
  }

  private func take(
    _ claim: String, as members: [String] = ["insurance", "review-1"],
    for owner: AccountOwner? = nil, replaces: Bool = false
  ) async throws {
    for member in members {
      let session = chain[member]
      let entry = try await session.standingPayee(
        ofClaim: claim, for: owner, by: Bureau.staff(member), replaces: replaces)
      try await session.submit(session.namePayee(entry, .of(member), replaces: replaces).plan)
    }
  }

  private func entry() async throws -> AccountStanding {
    let account = Accounts.asset(try await chain["insurance"].account(of: patient))
    let entries = try chain.value(AccountState.self, account)?.standings ?? []
    return try #require(entries.last { $0.isOfPayee })
  }

  private func assessed(_ fen: Int64, _ business: String = "SCATTERED") async throws -> String {
    let name = try await province.bureau.submit(province.bill(fen), with: ["business": business])
    try await province.bureau.assess(name)
    return name
  }

  private func approve(_ claim: String) async throws {
    try await province.bureau.step("review", Claims.asset(claim), as: "review-1")
    try await province.bureau.decide(claim)
    try await province.nation.settle()
  }

  private func marks(of batch: String) async throws -> [BatchReview.Mark] {
    try await province.nation.settle()
    return try await chain["review-2"].inspect(batch: batch, for: "初审", by: nil).lines
      .flatMap(\.marks)
  }

  private func cause(of work: () async throws -> Void) async -> String? {
    await code(of: work).map { String($0.prefix { $0 != ":" }) }
  }
}
