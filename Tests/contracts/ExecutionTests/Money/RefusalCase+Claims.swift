import LedgerModel
import SwiftProtobuf
import TestSupport
import Wire

@testable import BuiltinContracts

extension RefusalCase {
  static let claims =
    submittedClaims + approvedClaims + correctingClaims + institutionClaims
    + (TestRules.version > 2 ? calculatedClaims : [])

  /// Earlier rules cannot decode these calls.
  static let calculatedClaims: [RefusalCase] = [
    money(
      "An approval names the patient's lists as they are", ClaimContract.yearMoved, "claim", "2025",
      by: "handler",
      when: { chain in
        var list = ClaimCheckYear.List()
        (list.kind, list.year, list.totals.records) = ("claim", 2_025, 1)
        list.tag = [UInt8](repeating: 0x11, count: 32).data
        return chain.call("claim", "checkYear", ClaimCheckYear.with { $0.lists = [list] })
      }),
    money(
      "A claim is not dated before its year of care", ClaimContract.otherDate, "facts.date",
      "20260201", by: "handler", given: accepted,
      when: { chain in
        var (call, bill) = (ClaimAssess(), ClaimBill())
        let claim = try chain.claimed("1")
        (call.record, call.version) = (TestChain.name("1"), claim.head.version)
        (call.assessment.grantedFen, call.assessment.eligibleFen) = (100, claim.facts.totalFen)
        (bill.careDate, bill.granted.pooledFen) = (20_990_101, 100)
        call.calculation.bills = [bill]
        return chain.call("claim", "assess", call)
      }),
  ]

  private static let submittedClaims: [RefusalCase] = [
    money(
      "Nobody claims in the name of another agency", .otherRegister, "facts.agency", "fund",
      by: "usurper", when: { $0.claim("520000:1", .special, 1) }),
    money(
      "What a person spent is claimed with its invoices", ClaimContract.noBasis, "facts.invoices",
      "none for scattered", by: "handler", when: { $0.claim("1", .scattered, 1) }),
    money(
      "A claim names an invoice once", Records.malformed, "facts.invoices", "46060226:1 twice",
      by: "handler", when: { $0.claim("1", .scattered, 1, invoices: ["1", "1"]) }),
    money(
      "A claim does not bring its own assessment", Records.malformed, "facts.assessment", "5",
      by: "handler", when: { $0.claim("1", .special, 5) { $0.assessment.grantedFen = 5 } }),
    money(
      "Only a recovery asks for less than nothing", Records.malformed, "facts.asked_fen",
      "-1 of special", by: "handler", when: { $0.claim("1", .special, -1) }),
    money(
      "Who is on the black list is not accepted", ClaimContract.listed,
      TestRules.version == 1 ? "person" : "person.listed_in_region", "460100",
      by: "handler",
      given: {
        try $0.givenStanding(.black)
        try $0.given("handler", $0.claim("1", .special, 1))
      }, when: { $0.take("claim", "accept", "1") }),
    money(
      "A suspension follows a person to a further tag", ClaimContract.suspended,
      TestRules.version == 1 ? "person" : "person.suspended_in_region", "460100",
      by: "handler",
      given: {
        try $0.givenStanding(.suspension)
        try $0.given("desk", $0.tag(0x11, with: 0x12))
        try $0.given("handler", $0.claim("1", .special, 1, person: 0x12))
      }, when: { $0.take("claim", "accept", "1") }),
    money(
      "An application is named once it has arrived", ClaimContract.noBasis, "facts.application",
      "A-1", by: "handler",
      given: { try $0.given("handler", $0.claim("1", .special, 1) { $0.application = "A-1" }) },
      when: { $0.take("claim", "accept", "1") }),
    money(
      "The parts of an assessment make the total", ClaimContract.sumsDiffer,
      "assessment.eligible_fen", "the parts make 10001 of 10000", by: "handler", given: accepted,
      when: { try $0.assess("1", 100) { $0.uncoveredFen = 1 } }),
    money(
      "What the fund paid at the hospital is not granted again", ClaimContract.sumsDiffer,
      "assessment.granted_fen", "4001, 4000 are unpaid", by: "handler", given: accepted,
      when: { try $0.assess("1", 4_001) }),
    money(
      "Items make what is granted", ClaimContract.sumsDiffer, "assessment.items",
      "99, 100 are granted", by: "handler", given: accepted,
      when: { try $0.assess("1", 100) { $0.items = [StatementLine("pool", fen: 99)] } }),
    money(
      "Another assessment of an older version is not said to be done", Records.newerVersion,
      "version", "2, it is 3", by: "handler",
      given: {
        try accepted(&$0)
        try $0.given("handler", $0.assess("1", 100))
      },
      when: { chain in
        var call = ClaimAssess()
        (call.record, call.version, call.assessment.grantedFen) = ("460100:1", 2, 200)
        return chain.call("claim", "assess", call)
      }),
  ]

  private static let approvedClaims: [RefusalCase] = [
    money(
      "Nothing is approved that is not posted", ClaimContract.notPosted, "invoice/46060226:1",
      "none", by: "second", given: reviewed, when: { $0.approve("1") }),
    money(
      "A rival's posting under the claim's name is not the agency's", ClaimContract.notPosted,
      "invoice/46060226:1", "none", by: "second",
      given: {
        try reviewed(&$0)
        try $0.given("employer", $0.post("1", 100, id: "460100:1"))
      }, when: { $0.approve("1") }),
    money(
      "Postings make what is granted", ClaimContract.notPosted, "postings", "99, 100 are granted",
      by: "second",
      given: {
        try reviewed(&$0)
        try $0.given("handler", $0.post("1", 99, id: "460100:1"))
      }, when: { $0.approve("1") }),
    money(
      "A claim names the settlement of its invoice", ClaimContract.invoiceDiffers,
      "invoice/46060226:1", "settlement 460100:S1 is not named", by: "second",
      given: {
        try $0.givenSettledInvoice("1")
        try $0.givenReviewed($0.claim("1", .scattered, 100, invoices: ["1"]))
      }, when: { $0.approve("1") }),
    money(
      "An invoice that differs from its settlement is not approved, linked or not",
      ClaimContract.invoiceDiffers, "invoice/46060226:1", "460100:S1: date", by: "second",
      given: {
        try $0.given("hospital", $0.settledBlue("1") { $0.settled.date += 1 })
        try $0.given("centre", $0.settle("1"))
        try $0.givenReviewed($0.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"]))
      }, when: { $0.approve("1") }),
    money(
      "A claim ties up no settlement of other invoices", ClaimContract.invoiceDiffers,
      "settlement/460100:S2", "not of one invoice", by: "second",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.given("centre", $0.settle("2"))
        try $0.givenReviewed($0.claim("1", .scattered, 100, invoices: ["1"], settlements: ["2"]))
        try $0.given("handler", $0.post("1", 100, id: "460100:1"))
      }, when: { $0.approve("1") }),
    money(
      "Nobody is paid for another's invoice", ClaimContract.otherPerson, "invoice", "46060226:1",
      by: "second",
      given: {
        try $0.given("hospital", $0.blue("1"))
        try $0.givenReviewed($0.claim("1", .scattered, 100, invoices: ["1"], person: 7))
      }, when: { $0.approve("1") }),
    money(
      "An invoice serves one claim, however much of it is left", ClaimContract.inClaim,
      "invoice/46060226:1", "460100:1", by: "second",
      given: {
        try approved(&$0)
        try $0.givenReviewed($0.claim("2", .scattered, 100, invoices: ["1"], settlements: ["1"]))
        try $0.given("handler", $0.post("1", 100, id: "460100:2"))
      }, when: { $0.approve("2") }),
    money(
      "A task is paid once", ClaimContract.inClaim, "task/460100:1", "460100:1", by: "second",
      given: {
        try $0.givenApproved("1")
        try $0.givenReviewed($0.claim("2", .special, 100) { $0.basis = "task/460100:1" })
      }, when: { $0.approve("2") }),
    money(
      "An agency takes no basis from another", .otherRegister, "facts.basis",
      "520000:1, of employer", by: "second",
      given: { try $0.givenReviewed($0.claim("2", .special, 1) { $0.basis = "task/520000:1" }) },
      when: { $0.approve("2") }),
    money(
      "Nobody names another payee after the reviews", Records.inUse, "status", "approved",
      by: "everything",
      given: { chain in
        var call = try ClaimSubmit(serializedBytes: chain.claim("1", .special, 1).arguments)
        call.draft.owner = "everything"
        call.draft.contents = [try chain.sealed([1], owner: "everything")]
        var submission = chain.call("claim", "submit", call)
        submission.contents = [[1]]
        try chain.givenApproved(submission)
      },
      when: { chain in
        var call = RecordAttribute()
        (call.record, call.subjects) = ("460100:1", TestChain.subjects)
        call.subjects.subjects[0].part = .payee
        return chain.call("claim", "attribute", call)
      }),
    money(
      "A posting stays while a claim rests on it", Records.inUse, "claim", "460100:1",
      by: "handler", given: approved, when: { $0.unpost("1", id: "460100:1") }),
    money(
      "A settlement stays while a claim rests on it", SettlementContract.claimed, "claim",
      "460100:1", by: "centre", given: approved, when: { $0.take("settlement", "refund", "S1") }
    ).accepted(from: 3) { try $0.claimed("1").debt.causes == ["settlement/460100:S1"] },
    money(
      "A claim that was in a payment keeps its name", Records.inUse, "payment", "460100:B-1",
      by: "g-fund",
      given: {
        try $0.givenApproved("1")
        try $0.givenBatch("B", of: ["1"], .generated)
        try $0.givenAnnulment(of: TestChain.asset("claim", "1"))
      }, when: { $0.annul(TestChain.asset("claim", "1")) }),
  ]

  private static let correctingClaims: [RefusalCase] = [
    money(
      "Only what was paid is corrected", ClaimContract.noBasis, "facts.corrects",
      "460100:1 is approved", by: "second",
      given: {
        try $0.givenApproved("1")
        try $0.givenReviewed($0.recovery("R", of: "1", 10))
      }, when: { $0.approve("R") }),
    money(
      "All recoveries together stay within what was granted", ClaimContract.overRecovered,
      "facts.corrects", "40 of 460100:1", by: "second",
      given: {
        try $0.givenApproved("1")
        try $0.givenPaid("1", in: "B")
        try $0.givenApproved($0.recovery("R1", of: "1", 60))
        try $0.givenReviewed($0.recovery("R2", of: "1", 41))
      }, when: { $0.approve("R2") }),
    money(
      "Nobody pays back what another got", ClaimContract.otherPerson, "facts.corrects", "460100:1",
      by: "second",
      given: {
        try $0.givenApproved("1")
        try $0.givenPaid("1", in: "B")
        try $0.givenReviewed($0.claim("R", .recovery, -1, person: 7) { $0.corrects = "460100:1" })
      }, when: { $0.approve("R") }),
    money(
      "A make-up does not pass by the invoices", ClaimContract.noBasis, "facts.corrects",
      "460100:1", by: "second",
      given: {
        try approved(&$0)
        try $0.givenPaid("1", in: "B")
        try $0.givenReviewed($0.claim("M", .makeUp, 9_999) { $0.corrects = "460100:1" })
      }, when: { $0.approve("M") }),
    money(
      "A finding in dispute is not recovered", ClaimContract.noBasis, "facts.basis",
      "460100:F: finding of hospital-1 in 202601, disputed", by: "second",
      given: { chain in
        try chain.given("handler", chain.issue("F", .finding, ["a": 50]))
        try chain.given("hospital", chain.take("statement", "dispute", "F", reason: "no"))
        try chain.givenReviewed(
          chain.claim("R", .recovery, -50, ofHospital: true) { $0.basis = "statement/460100:F" })
      }, when: { $0.approve("R") }),
    money(
      "No more is recovered than was found", ClaimContract.overRecovered, "facts.basis",
      "50 of 460100:F", by: "second",
      given: { chain in
        try chain.givenConfirmed("F", .finding, ["a": 50])
        try chain.givenReviewed(
          chain.claim("R", .recovery, -51, ofHospital: true) { $0.basis = "statement/460100:F" })
      }, when: { $0.approve("R") }),
  ]

  private static let institutionClaims: [RefusalCase] = [
    money(
      "Only the agency that pays a hospital claims for it", .otherRegister, "facts.institution",
      "hospital-1, of fund", by: "usurper",
      when: { $0.claim("520000:1", .month, 0) { $0.agency = "employer" } }),
    money(
      "A month is claimed as the lists have it", ClaimContract.ledgerDiffers, "facts.asked_fen",
      "6001, 6000 are not claimed", by: "handler",
      given: { try $0.given("centre", $0.settle("1")) }, when: { $0.claim("1", .month, 6_001) }),
    money(
      "Of two claims for one month the second finds nothing left", ClaimContract.ledgerDiffers,
      "facts.asked_fen", "6000, 0 are not claimed", by: "second",
      given: {
        try $0.given("centre", $0.settle("1"))
        try $0.givenReviewed($0.claim("2", .month, 6_000))
        try $0.givenApproved($0.claim("1", .month, 6_000))
      }, when: { $0.approve("2") }),
    money(
      "A month that is claimed already is not granted again as eligible", ClaimContract.sumsDiffer,
      "assessment.granted_fen", "500, 0 are asked", by: "handler",
      given: {
        try $0.given("handler", $0.claim("1", .month, 0) { $0.totalFen = 500 })
        try $0.given("handler", $0.take("claim", "accept", "1"))
      }, when: { try $0.assess("1", 500) { $0.eligibleFen = 500 } }),
    money(
      "A rival plants no settlement in the month of another's hospital", .otherRegister,
      "facts.institution", "hospital-1, which fund pays", by: "rival",
      when: {
        try $0.settle("1") { ($0.draft.name, $0.draft.contents) = ("520000:S1", []) }
      }),
    money(
      "A clearing grants what the year's claims leave", ClaimContract.ledgerDiffers,
      "assessment.granted_fen", "900, 800 are left of 900", by: "second",
      given: { chain in
        try chain.givenApproved(chain.claim("P", .prepayment, 100))
        try chain.givenConfirmed("G", .grouping, ["due": 900])
        try chain.givenReviewed(
          chain.claim("C", .clearing, 900) { $0.basis = "statement/460100:G" })
      }, when: { $0.approve("C") }),
    money(
      "A cleared year takes no prepayment", ClaimContract.cleared, "facts.period", "460100:C",
      by: "handler", given: cleared, when: { $0.claim("Q", .prepayment, 1) }),
    money(
      "What a clearing counted on stays", ClaimContract.cleared, "facts.period", "460100:C",
      by: "third", given: cleared, when: { $0.take("claim", "annulReview", "P") }),
  ]

  private static func claim(on chain: TestChain) -> Request {
    chain.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"])
  }

  @Sendable static func accepted(_ chain: inout TestChain) throws {
    try chain.givenSettledInvoice("1")
    try chain.given("handler", claim(on: chain))
    try chain.given("handler", chain.take("claim", "accept", "1"))
  }

  @Sendable private static func reviewed(_ chain: inout TestChain) throws {
    try chain.givenSettledInvoice("1")
    try chain.givenReviewed(claim(on: chain))
  }

  @Sendable private static func approved(_ chain: inout TestChain) throws {
    try chain.givenSettledInvoice("1")
    try chain.givenApproved(claim(on: chain))
  }

  @Sendable private static func cleared(_ chain: inout TestChain) throws {
    try chain.givenApproved(chain.claim("P", .prepayment, 100))
    try chain.givenConfirmed("G", .grouping, ["due": 900])
    try chain.givenApproved(chain.claim("C", .clearing, 800) { $0.basis = "statement/460100:G" })
  }
}
