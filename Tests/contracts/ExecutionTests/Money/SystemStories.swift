import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BuiltinContracts

/// The systems around the ledger, each with what it needs of it (docs/compliance/requirements.md).
/// These are those that move money.
struct MoneySystemStories {
  private var chain: TestChain

  init() throws { chain = try .money() }

  @Test("散单识别: a stay of 100 yuan is deducted by the catalogue, re-checked, and posted once")
  mutating func scatteredClaims() throws {
    try chain.given("press", chain.publish("1"))
    try chain.given(
      "press",
      chain.price("X1", 250_000) {
        $0.items[0].term.charge.grade = .b
        $0.items[0].term.charge.firstSelfPaidBp = 1_000
      })
    try chain.givenApprovedPublication()
    try chain.given("hospital", chain.blue("1"))
    // Three units at 30 yuan where 25 are allowed, and 10 yuan outside the catalogue.
    let parts =
      Deduction(of: 9_000, quantity: 30_000, by: try chain.item("X1").term(on: 20_260_105)?.charge)
      + Deduction(of: 1_000, quantity: nil, by: nil)
    let assess = { (chain: TestChain, fen: Int64) in
      try chain.assess("SD", fen) {
        ($0.catalogue, $0.version) = ("460000:1", chain.version("public.publication", "460000:1"))
        ($0.overLimitFen, $0.classBFen) = (parts.overLimitFen, parts.firstSelfPaidFen)
        ($0.uncoveredFen, $0.eligibleFen) = (parts.uncoveredFen, parts.eligibleFen)
      }
    }
    try chain.given("handler", chain.claim("SD", .scattered, 10_000, invoices: ["1"]))
    try chain.given("handler", chain.take("claim", "accept", "SD"))
    #expect(try chain.refusal("handler", assess(chain, 6_751)) == "claim.sums_differ")
    try chain.given("handler", assess(chain, 6_750))

    // The re-check returns it with its figures, and the same reviewer looks at it again.
    try chain.given("first", chain.take("claim", "return", "SD", reason: "比例应为 80%"))
    #expect(try chain.claimed("SD").facts.assessment.classBFen == 750)
    try chain.given("handler", chain.take("claim", "accept", "SD"))
    try chain.given("handler", assess(chain, 5_400))
    try chain.given("first", chain.take("claim", "review", "SD"))
    let receipts = try chain.submit(
      "second", chain.post("1", 5_400, id: "460100:SD"), chain.approve("SD"), allOrNothing: true)

    #expect(receipts.allSatisfy { $0.isDone })
    #expect(try chain.invoice("1").remainingFen == 4_600)
  }

  @Test("统一审核结算: a month is reconciled, paid, re-issued after a failure, and corrected")
  mutating func monthlySettlement() throws {
    for number in ["1", "2", "3"] { try chain.given("centre", chain.settle(number)) }
    let ledger = { (chain: TestChain, inpatient: Int64) in
      chain.issue(
        "Z", .ledger, ["pooledFen.11": 6_000, "pooledFen.21": inpatient], counts: [1, 2])
    }
    try chain.given("handler", ledger(chain, 12_001))
    #expect(try chain.statement("Z").differing == ["pooledFen"])
    try chain.given("handler", ledger(chain, 12_000))
    #expect(try chain.statement("Z").status == .confirmed)

    // Five per cent are held back as a deposit.
    try chain.givenApproved(chain.claim("M", .month, 18_000), granting: 17_100)
    try chain.givenBatch("B", of: ["M"], .ordered)
    try chain.given("bank", chain.report("B", failed: ["M"]))
    try chain.given("treasurer", chain.generate("C", count: 1, 17_100))
    try chain.given("treasurer", chain.add(["M"], to: "C") { $0.replaces = "460100:B-M" })
    try chain.advance("C", to: .ordered)
    try chain.given("bank", chain.report("C", paid: ["M"]))

    // A single case is revoked without approval. The next claim for the month takes it back.
    try chain.given("centre", chain.take("settlement", "revoke", "S2"))
    try chain.givenApproved(chain.claim("M2", .month, -6_000))
    let year = ClaimContract.list(2_026, of: TestChain.hospital, insurance: "310")
    #expect(try chain.totals(year).fen.last == 11_100)
  }

  @Test("基金审核结算中心: budget is reserved and released, and the form agrees with the bank")
  mutating func fundCentre() throws {
    try chain.givenApproved("1", "2", "3")
    try chain.givenBatch("A", of: ["1", "2", "3"], .reviewed)
    #expect(try chain.budget("special").reservedFen == 300)
    try chain.given("second", chain.take("fund", "return", "A", reason: "付款账户有误"))
    #expect(try chain.budget("special").reservedFen == 0)
    try chain.given("second", chain.stop(["1", "2", "3"], in: "A", as: "release"))

    try chain.givenBatch("B", of: ["1", "2", "3"], .ordered)
    try chain.given("bank", chain.report("B", paid: ["1", "2"]))
    #expect(try chain.batch("B").status == .ordered)
    try chain.given("bank", chain.report("B", paid: ["2"], failed: ["3"]))
    try chain.given("bank", chain.correct("2", in: "B", to: .bounced))
    try chain.given("cashier", chain.reconcile("B", paid: (1, 100), unpaid: (2, 200)))
    try chain.givenConfirmed(
      "F", .paymentForm, ["total": 300, "paid": 200, "failed": 100, "bounced": 100],
      counts: [3, 2, 1, 1])

    #expect(
      try ["1", "2", "3"].map { try chain.claimed($0).status } == [.paid, .approved, .approved])
    #expect(try chain.budget("special").paidFen == 100)
  }

  @Test("社保基金财务: warnings mark a batch, one payment is pulled, and the others are paid")
  mutating func fundFinance() throws {
    try chain.given(
      "treasurer",
      chain.setBudget("allocation", 1_000_000) {
        ($0.quarterFen, $0.mostFen) = ([250_000, 250_000, 250_000, 250_000], 200_000)
      })
    try chain.givenApproved(chain.claim("1", .allocation, 200_001, person: 1))
    try chain.givenApproved(chain.claim("2", .allocation, 50_000, person: 2))
    try chain.givenStanding(.suspension, of: 2)
    try chain.givenBatch("B", of: ["1", "2"], .approved)
    let warnings = try chain.batch("B").warnings
    #expect(warnings.overBudget == ["allocation"])
    #expect(warnings.outOfRange == 1 && warnings.suspended == 1)

    let stale = chain.take("fund", "order", "B")
    try chain.given("treasurer", chain.stop(["2"], in: "B"))
    #expect(try chain.refusal("treasurer", stale) == "record.newer_version")
    try chain.advance("B", to: .ordered)
    try chain.given("bank", chain.report("B", paid: ["1"]))
    #expect(try chain.batch("B").warnings.suspended == 0)
    #expect(try chain.claimed("2").status == .approved)

    // Money that another bank sent back is marked by hand, by a second treasurer.
    try chain.given("cashier", chain.correct("1", in: "B", to: .bounced))
    if TestRules.version > 1 {
      // That is only a proposal until the bank confirms it.
      #expect(try chain.budget("allocation").paidFen == 200_001)
      try chain.given("bank", chain.correct("1", in: "B", to: .bounced))
    }
    #expect(try chain.budget("allocation").paidFen == 0)
  }

  @Test("缺口分担: a gap follows from its parts, and the last of three shares takes the odd fen")
  mutating func gapSharing() throws {
    let gap = { (chain: TestChain, own: Int64) in
      chain.issue(
        "G", .gap, to: "people",
        [
          "revenue.premium": 800_000, "revenue.interest": 5_000, "revenue.subsidy": 90_000,
          "expenditure.benefit": 1_000_003, "gap": -105_003, "ownGap": own,
        ])
    }
    #expect(try chain.refusal("handler", gap(chain, -105_003)) == "statement.sums_differ")
    try chain.given("handler", gap(chain, -195_003))

    let share = { (chain: TestChain, city: Int64, county: Int64) in
      chain.issue(
        "S", .gapShare, to: "people",
        [
          "gap": 105_003, "government": 5_000, "share.province": 50_002, "share.city": city,
          "share.county": county,
        ], counts: [0, 0, 5_000, 2_500, 2_500])
    }
    #expect(try chain.refusal("handler", share(chain, 25_001, 25_001)) == "statement.sums_differ")
    try chain.given("handler", share(chain, 25_001, 25_000))
    try chain.given("patient", chain.take("statement", "confirm", "S"))
    try chain.givenApproved(chain.claim("1", .manual, 50_002) { $0.basis = "statement/460100:S" })
    #expect(try chain.statement("S").claims == ["460100:1"])
  }

  @Test("康复价值付费: prepayments of a year are cleared against what the grouping makes due")
  mutating func rehabilitation() throws {
    for month in ["1", "2"] { try chain.givenApproved(chain.claim(month, .prepayment, 40_000)) }
    try chain.givenPaid("1", "2", in: "B")
    try chain.givenConfirmed(
      "G", .grouping, ["brain": 45_000, "spine": 30_000, "value": -2_500], counts: [3, 2])

    try chain.givenApproved(chain.claim("C", .clearing, -7_500) { $0.basis = "statement/460100:G" })
    try chain.givenPaid("C", in: "D")

    let year = ClaimContract.list(2_026, of: TestChain.hospital, insurance: "310")
    #expect(try chain.totals(year).fen.last == 72_500)
    #expect(try chain.payment("D-C").facts.amountFen == -7_500)
  }

  @Test("智能监管: a finding is appealed, lowered, upheld, and netted with the next month")
  mutating func supervision() throws {
    try chain.given("press", chain.publish("R7") { $0.facts.sort = .rule })
    try chain.given("press-2", chain.step("publication", "approve", "460000:R7"))
    try chain.given("handler", chain.issue("F", .finding, ["R7": 4_000], counts: [4]))
    try chain.given("hospital", chain.take("statement", "dispute", "F", reason: "两例为急诊"))
    try chain.given("handler", chain.issue("F", .finding, ["R7": 2_000], counts: [2]))
    try chain.given("hospital", chain.take("statement", "dispute", "F", reason: "仍有异议"))
    try chain.given("first", chain.take("statement", "uphold", "F"))

    let recovery = { (chain: TestChain, number: String) in
      chain.claim(number, .recovery, -2_000, ofHospital: true) { $0.basis = "statement/460100:F" }
    }
    try chain.givenApproved(recovery(chain, "R"))
    try chain.givenReviewed(recovery(chain, "again"))
    #expect(try chain.refusal("second", chain.approve("again")) == "claim.in_claim")
    try chain.given("centre", chain.settle("1"))
    try chain.givenApproved(chain.claim("M", .month, 6_000))
    try chain.given("treasurer", chain.generate("B", count: 1, 4_000))
    try chain.given(
      "treasurer",
      chain.add(["M"], to: "B") { ($0.claims, $0.amountFen) = (["460100:M", "460100:R"], 4_000) })
    #expect(try chain.claimed("R").status == .paying)
  }

  @Test("征缴税务: a collection is agreed with the tax bureau, and a refund is done once it is paid")
  mutating func levying() throws {
    // The organisation `people` stands for the tax bureau.
    try chain.given("handler", chain.issue("T", .collection, to: "people", ["310": 960_000]))
    try chain.given("patient", chain.take("statement", "dispute", "T", reason: "入库 9,592.00 元"))
    try chain.given("handler", chain.issue("T", .collection, to: "people", ["310": 959_200]))
    try chain.given("patient", chain.take("statement", "confirm", "T"))

    let refund = { (chain: TestChain, number: String) in
      chain.claim(number, .refund, 800) { $0.basis = "filing/460100:TF-1" }
    }
    try chain.givenApproved(refund(chain, "1"))
    try chain.given("third", chain.take("claim", "annulReview", "1", reason: "账户有误"))
    try chain.givenApproved(refund(chain, "2"))
    try chain.givenBatch("B", of: ["2"], .ordered)
    #expect(try chain.claimed("2").status == .paying)
    try chain.given("bank", chain.report("B", paid: ["2"]))
    #expect(try chain.claimed("2").status == .paid)
  }

  @Test("DRG: a silent hospital's grouping is upheld, and a past year is cleared a second time")
  mutating func diagnosisGroups() throws {
    try chain.given("press", chain.publish("DRG") { $0.facts.sort = .plan })
    try chain.given("handler", chain.issue("G", .grouping, ["FM19": 90_000], counts: [3]))
    chain.timeMs += 7 * TestChain.day
    try chain.given("first", chain.take("statement", "uphold", "G"))
    try chain.givenApproved(chain.claim("1", .clearing, 90_000) { $0.basis = "statement/460100:G" })

    try chain.givenConfirmed("H", .grouping, ["FM19": 60_000], counts: [2])
    try chain.givenApproved(
      chain.claim("2", .clearing, -30_000) { $0.basis = "statement/460100:H" })

    let annul = chain.take("claim", "annulReview", "1")
    #expect(try chain.refusal("third", annul) == "claim.cleared")
    let year = ClaimContract.list(2_026, of: TestChain.hospital, insurance: "310")
    #expect(try chain.totals(year).fen.last == 60_000)
  }
}

/// The systems that keep accounts, archives and settlements.
struct ServiceSystemStories {
  private var chain: TestChain
  private let person: UInt8 = 0x11

  init() throws {
    chain = try .money()
    try chain.given("desk", chain.openAccount(person))
  }

  @Test("手机视频办: a face is verified, a filing made, and the matter filed with its rating")
  mutating func videoService() throws {
    try chain.given("desk", chain.checkIdentity(person, .failed))
    try chain.given("desk", chain.checkIdentity(person, .verified))
    try chain.given("desk", chain.stand(person, .filing, "BA-1") { $0.scope = "异地长期居住" })
    let matter = { (chain: TestChain, rating: UInt32) in
      try chain.file("1") {
        $0.facts.category = .matter
        ($0.facts.matter.channel, $0.facts.matter.rating) = ("视频办", rating)
      }
    }
    #expect(try chain.refusal("desk", matter(chain, 4)) == "record.malformed")
    try chain.given("desk", matter(chain, 1))

    #expect(
      try chain.operations(TestChain.account(person))
        == ["open", "checkIdentity", "checkIdentity", "setStanding"])
  }

  @Test("综柜与电子档案: an archive is checked and handed over, and its former readers are out")
  mutating func counterArchives() throws {
    try chain.given("desk", chain.file("1"))
    var check = ArchiveCheckCall()
    (check.record, check.check.stage, check.check.authentic) = ("460100:A1", .transfer, true)
    try chain.given("desk", chain.call("archive", "check", check))
    let reader = try RecordAddReader.with {
      ($0.record, $0.member, $0.keys) = ("460100:A1", "fund", [try chain.wrappedKey("fund")])
    }
    try chain.given("desk", chain.call("archive", "addReader", reader))
    try chain.givenConfirmed("H", .handOver, ["A1": 0], counts: [1])

    let transfer = try chain.transfer("1", to: "hospital", under: "H")
    #expect(try chain.refusal("desk-2", transfer) == "record.not_owner")
    try chain.given("desk", transfer)

    let archive: ArchiveState = try chain.value(TestChain.archive("1"))
    let opening = ["hospital", "desk", "fund"].map { archive.head.contents(readableBy: $0).count }
    #expect(opening == [1, 0, 0])
    #expect(try chain.refusal("desk", transfer) == "record.duplicate")
  }

  @Test("遂宁参保: a resident moves between communities in one step, never enrolled twice")
  mutating func residentsMove() throws {
    try chain.givenStanding(.enrolment) { $0.scope = "390" }
    try chain.given(
      "desk",
      chain.stand(person, .enrolment, "2") {
        ($0.scope, $0.place, $0.fromDate) = ("390", "460200", 20_260_301)
      })
    try chain.given("desk-2", chain.standingStep("moveEnrolment", person, .enrolment, "2"))

    let standings = try chain.accountState(person).standings
    #expect(standings.map(\.status) == [.ended, .inForce])
    #expect(standings[0].untilDate == 20_260_228)
  }

  @Test("新昌接口: voiding, refunding and revoking are three ends, and the month agrees after them")
  mutating func countyInterface() throws {
    for number in ["1", "2", "3", "4"] { try chain.given("centre", chain.settle(number)) }
    for (step, number) in [("confirm", "1"), ("void", "2"), ("refund", "3"), ("revoke", "4")] {
      try chain.given("centre", chain.take("settlement", step, "S\(number)"))
    }
    let void = chain.take("settlement", "void", "S1")
    #expect(try chain.refusal("centre", void) == "record.wrong_status")

    // The hospital counts a settlement that has not arrived yet; the same figures agree later.
    let ledger = { (chain: TestChain) in
      chain.issue("Z", .ledger, ["totalFen": 20_000, "cashFen": 2_000], counts: [2, 2]) {
        $0.dueMs = 0
      }
    }
    try chain.given("handler", ledger(chain))
    #expect(try chain.statement("Z").status == .disputed)
    try chain.given("centre", chain.settle("5"))
    let again = ledger(chain)
    try chain.given("handler", again)
    #expect(try chain.refusal("handler", again) == "record.duplicate")
    #expect(try chain.statement("Z").status == .confirmed)
  }

  @Test("济宁基层平台: a station has its agreement and one right by channel, which no person can have")
  mutating func grassrootsStations() throws {
    try chain.given("desk", chain.openAccount(9, type: .unitCode))
    for kind in [AccountStanding.Kind.station, .agreement] {
      try chain.given("desk", chain.stand(9, kind) { $0.untilDate = 20_261_231 })
    }
    let right = { (chain: TestChain, who: UInt8) in
      chain.stand(who, .right) { $0.scope = "参保登记:镇街端" }
    }
    try chain.given("desk", right(chain, 9))
    #expect(try chain.refusal("desk", right(chain, person)) == "record.malformed")
    try chain.given("desk", chain.standingStep("endStanding", 9, .agreement))

    #expect(try chain.accountState(9).standings.map(\.status) == [.inForce, .ended, .inForce])
  }

  @Test("医疗救助: one of two identities counts, and a year's own costs pass the warning line")
  mutating func medicalAid() throws {
    for number in ["1", "2"] {
      try chain.given("desk", chain.stand(person, .aid, number) { $0.chosen = true })
    }
    #expect(try chain.accountState(person).standings.map(\.chosen) == [false, true])
    try chain.given("press", chain.publish("1") { $0.facts.sort = .policy })
    try chain.given("press", chain.price("poverty", 0) { $0.items[0].term.threshold.most = 7_999 })
    try chain.givenApprovedPublication()
    for number in ["1", "2"] { try chain.given("centre", chain.settle(number)) }

    let year = Records.list(
      of: "settlement", tag: [UInt8](repeating: person, count: 32), year: 2_026)
    let line = try #require(try chain.item("poverty").term(on: 20_260_105)).threshold.most
    #expect(try chain.totals(year).fen.last == line + 1)
    try chain.given("handler", chain.issue("L", .list, to: "people", ["warned": 0], counts: [1]))
  }

  @Test("医保公服: a hospital is chosen once a month, and consent ends when it is revoked")
  mutating func publicService() throws {
    let choose = { (chain: TestChain, number: String, day: UInt32) in
      chain.stand(0x11, .institution, number) {
        ($0.institution, $0.fromDate) = ("H\(number)", day)
      }
    }
    try chain.given("desk", choose(chain, "1", 20_260_105))
    #expect(
      try chain.refusal("desk", choose(chain, "2", 20_260_131)) == "account.changed_this_month")
    try chain.given("desk", choose(chain, "2", 20_260_201))

    try chain.given("hospital", chain.blue("1"))
    try chain.given("fund", chain.ask())
    try chain.givenVerified(person)
    try chain.given("desk", chain.accept())
    try chain.given("fund", chain.useConsent(["1"]))
    try chain.given("desk", chain.end("revoke"))
    let again = chain.useConsent(["1"], name: String(repeating: "b", count: 32))
    #expect(try chain.refusal("fund", again) == "authorisation.expired")
  }

  @Test("线上购药: a prescription is dispensed once, and a returned order leaves the pharmacy's day")
  mutating func onlinePharmacy() throws {
    try chain.given("desk", chain.stand(person, .prescription, "RX1"))
    let dispense = chain.standingStep("endStanding", person, .prescription, "RX1")
    try chain.given("desk", dispense)
    #expect(try chain.refusal("desk-2", dispense) == "account.unknown_standing")

    try chain.given("centre", chain.settle("1") { $0.facts.institution = "P4601" })
    let day = SettlementContract.lists(of: "P4601", insurance: "310", in: 202_601)[4]
    #expect(try chain.totals(day).fen.first == 10_000)
    try chain.given("centre", chain.take("settlement", "refund", "S1"))
    #expect(try chain.totals(day).fen.first == 0)
  }

  @Test("运维管控: a change takes the organisations' votes, and the ledger keeps who agreed")
  mutating func operations() throws {
    let change = WireChange.roles("cashier", "reviewer")
    try chain.givenProposal("change-7", change)
    try chain.given("g-fund", chain.vote("change-7", [change]))
    try chain.endEpoch()
    #expect(try chain.registered("cashier")?.roles == ["treasurer"])

    for other in TestChain.organisations where other != "fund" {
      try chain.given("g-\(other)", chain.vote("change-7", [change]))
    }
    try chain.endEpoch()
    #expect(try chain.registered("cashier")?.roles == ["reviewer"])
  }
}
