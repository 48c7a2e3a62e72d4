import BuiltinContracts
import Cryptography
import Flows
import Foundation
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A flow that repeats an applicant's payee is no second person beside that applicant.
@Suite(.judged) struct PayeeAuthorTests {
  enum Change: CaseIterable { case prepayment, allowance, otherInvoice }

  private let visit = Visit(1)

  @Test(
    "The flow enters no payee for an application that a person changed", arguments: Change.allCases)
  func changed(_ change: Change) async throws {
    let (office, name) = try await returnedApplication(rules: 3)
    try await write("update", name, facts(after: change), in: office)
    try await retry(in: office)
    let claim = try #require(try office.bureau.claim(name))
    #expect(claim.status == .submitted && !claim.hasPayee)
    #expect(causes(in: office) == ["application.changed"])

    try await office.bureau.step("withdraw", Claims.asset(name), as: "insurance")
    try await retry(in: office)
    #expect(causes(in: office).isEmpty)
  }

  @Test("Nor for a claim that a person made under the application's name and digest")
  func madeBefore() async throws {
    let office = try await Office(rules: 4)
    try await office.record(visit)
    let application = try visit.application(in: "hainan")
    let name = try await office.nation.claimName(of: application)
    try await write("submit", name, facts(after: .prepayment), of: application, in: office)
    try await office.nation.apply(visit, in: "hainan")
    #expect(try office.bureau.claim(name)?.hasPayee == false)
    #expect(causes(in: office) == ["application.changed"])
  }

  @Test("Under version 4 an application stays a claim on invoices")
  func kept() async throws {
    let (office, name) = try await returnedApplication(rules: 4)
    for change in Change.allCases {
      let refusal = await code { try await write("update", name, facts(after: change), in: office) }
      #expect(refusal == (change == .otherInvoice ? nil : "claim.no_basis"))
    }
  }

  @Test("A batch pays no former application whose maker confirmed its payee")
  func formerApplication() async throws {
    let (office, name) = try await returnedApplication(rules: 3)
    try await write("update", name, month, in: office)
    try await enterPayee(of: name, as: "insurance", in: office)
    try await enterPayee(of: name, as: "review-1", in: office)
    let refusal = await code { _ = try await marks(ofApproved: name, in: office) }
    #expect(refusal?.hasPrefix("fund.unconfirmed") == true, "\(refusal ?? "reviewed")")
  }

  @Test(
    "A maker confirms no payee under `authors`, and is marked without", arguments: [true, false])
  func maker(isGuarded: Bool) async throws {
    let (office, visit) = (try await Office(rules: isGuarded ? 4 : 3), Visit(1, isSettled: true))
    try await office.record(visit)
    let name = "460000:M1"
    try await write("submit", name, month, in: office)
    try await enterPayee(of: name, as: "insurance", in: office)
    let byMember = await code { try await enterPayee(of: name, as: "review-1", in: office) }
    #expect(byMember == (isGuarded ? "record.same_member" : nil))
    if isGuarded {
      let byPerson = await code {
        try await enterPayee(of: name, as: "review-2", by: "review-1", in: office)
      }
      #expect(byPerson == "claim.same_staff")
      try await enterPayee(of: name, as: "review-2", in: office)
    }
    #expect(
      try await marks(ofApproved: name, in: office) == (isGuarded ? [] : ["confirmedByMaker"]))
  }

  @Test("A member who confirms a payee and then assesses the claim ends that confirmation")
  func laterMaker() async throws {
    let (office, name) = (try await Office(rules: 4), "460000:M1")
    try await office.record(Visit(1, isSettled: true))
    let handler = office.chain["insurance"]
    try await handler.submit(ClaimMethods.submit { ($0.draft.name, $0.facts) = (name, month) })
    for member in ["insurance", "review-1"] {
      try await enterPayee(of: name, as: member, in: office)
    }
    #expect(try office.bureau.claim(name)?.payee.confirmedBy == "review-1")
    for step in ["accept", "assess"] {
      _ = try await office.chain["review-1"].step(step, withClaims: [name], .of("review-1")) {
        Issue.record("\($0) is refused: \($1)")
      }
    }
    #expect(try office.bureau.claim(name)?.payee.confirmedBy == "")
  }

  @Test("A patient's payment is marked if the last one went to another account")
  func recurringPatient() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    var later = Visit(2)
    later.person = visit.person
    try await office.bureau.pick([office.approve(later)])
    #expect(try await marks(ofBatch: "460000:B2", in: office) == ["changedPayee"])
  }

  /// No policy is published, so the flow keeps trying.
  private func returnedApplication(rules: UInt64) async throws -> (Office, String) {
    let office = try await Office(rules: rules)
    for visit in [visit, Visit(2, isSettled: true)] { try await office.record(visit) }
    let name = try await office.nation.apply(visit, in: "hainan")
    try await office.bureau.step("return", Claims.asset(name), as: "review-1")
    return (office, name)
  }

  private var month: ClaimFacts {
    var month = ClaimFacts(month: 202_507, of: visit.hospital, "310", .pooled)
    (month.agency, month.date) = ("bureau", 20_251_109)
    (month.totalFen, month.askedFen) = (Visit.totalFen, Visit.shareFen)
    return month
  }

  private func facts(after change: Change) -> ClaimFacts {
    var facts = ClaimFacts()
    (facts.agency, facts.insurance, facts.date) = ("bureau", "310", 20_251_109)
    (facts.totalFen, facts.askedFen) = (Visit.totalFen, 10_000)
    switch change {
    case .prepayment:
      (facts.business, facts.basis) = (.prepayment, "task/460000:T1")
      (facts.institution, facts.period) = (visit.hospital, 202_507)
    case .allowance: (facts.business, facts.basis) = (.allowance, "filing/460000:F1")
    case .otherInvoice: facts.invoices = [Visit(2).invoice.key]
    }
    return facts
  }

  /// The first reviewer, who is a handler too, submits or updates a claim.
  private func write(
    _ method: String, _ name: String, _ facts: ClaimFacts, of application: Application? = nil,
    in office: Office
  ) async throws {
    let session = office.chain["review-1"]
    var call = ClaimSubmit()
    (call.draft.name, call.draft.owner, call.facts) = (name, "insurance", facts)
    call.draft.operator = Bureau.staff("review-1")
    call.draft.version = try office.bureau.claim(name)?.head.version ?? 0
    if let application {
      let index = try await session.ledger.blindIndex(for: session.identity)
      call.draft.subjects = RecordSubjects(index.person(visit.person))
      call.draft.subjects.elements = Data(application.digest.bytes)
    }
    try await session.submit(Plan(Claims.name, method, call))
  }

  private func enterPayee(
    of name: String, as member: String, by person: String? = nil, in office: Office
  ) async throws {
    let entry = try PayeeEntry(
      claim: name, name: Visit.hospitalName, account: visit.hospitalAccount)
    let session = office.chain[member]
    try await session.submit(session.namePayee(entry, .of(person ?? member), replaces: false).plan)
  }

  private func retry(in office: Office) async throws {
    office.nation.pass(seconds: 600)
    try await office.nation.settle()
  }

  private func causes(in office: Office) -> [String] {
    office.nation.causes(of: visit.applicationNumber(in: "hainan"), at: "hainan/insurance")
  }

  private func marks(ofApproved name: String, in office: Office) async throws -> [String] {
    try await office.bureau.assessAsAsked(name)
    try await office.bureau.step("review", Claims.asset(name), as: "review-3")
    try await office.bureau.approve(name)
    return try await marks(ofBatch: office.bureau.pick([name]), in: office)
  }

  private func marks(ofBatch batch: String, in office: Office) async throws -> [String] {
    try await office.nation.settle()
    return try await office.chain["review-2"].inspect(batch: batch, for: "初审", by: nil).lines
      .flatMap(\.marks).map(\.rawValue)
  }
}
