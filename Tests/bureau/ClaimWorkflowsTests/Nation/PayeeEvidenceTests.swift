import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// The second person checks a payee against evidence that the handler cannot write.
@Suite(.judged) struct PayeeEvidenceTests {
  private static let stranger = ["name": Visit.patientName, "account": "9900000000000666"]
  private static let relative = ["name": "周敏", "account": "9900000000000777"]
  private static let atCounter = "460000:C1"

  private let visit = Visit(1)

  @Test("No table confirms a patient's account")
  func table() async throws {
    let nation = try await Nation()
    try await nation.publish(in: ["beijing"])
    try await nation.record(invoice: visit.invoiceFile())
    let claim = try await nation.apply(visit)
    let table = "受理单号,收款人,收款账号\n\(claim),\(Visit.patientName),\(visit.account)\n"
    try await nation["beijing"]["review-1"].namePayees(
      PayeeEntry.all(in: Array(table.utf8), region: nil), .of("review-1"))
    #expect(try nation.claim(claim).payee.confirmedBy.isEmpty)
  }

  @Test("Nor does a table confirm the account of a person's claim without invoices")
  func allowance() async throws {
    let (nation, name) = (try await Nation(), "460000:J1")
    let facts: [String: Any] = [
      "business": "ALLOWANCE", "agency": "bureau", "insurance": "310", "date": 20_251_009,
      "askedFen": 900_000, "basis": "filing/460000:F1",
    ]
    try await Bureau(nation["hainan"])
      .importClaim(["name": name, "person": visit.person, "facts": facts], updates: false)
    let table = Array("受理单号,收款人,收款账号\n\(name),王五,9900000000000666\n".utf8)
    for member in ["insurance", "review-1"] {
      try await nation["hainan"][member]
        .namePayees(PayeeEntry.all(in: table, region: nil), .of(member))
    }
    let payee = try nation.claim(name, on: "hainan").payee
    #expect(payee.enteredBy == "insurance" && payee.confirmedBy.isEmpty)
  }

  @Test("A handler who shuts the reviewers out of the invoice gets no review")
  func shutOut() async throws {
    let nation = try await nation()
    try await make(paying: Self.relative, checkedBy: nil, nation)
    let handler = nation["hainan"]["insurance"]
    try await handler.submit(handler.removeReader("review-1", from: visit.invoice))
    #expect(await code { try await pass(Self.relative, nation) } == "claim.not_opened")
    #expect(try nation.claim(Self.atCounter, on: "hainan").status == .assessed)
  }

  @Test("A masked name fits only a holder with its other letters, and is no comparison")
  func masked() async throws {
    let nation = try await Nation()
    try await nation.publish()
    try await nation.record(invoice: visit.invoiceFile().replacing(Visit.patientName, with: "周*"))
    try await nation.settle()
    let other = ["name": "王五", "account": "9900000000000666"]
    try await make(paying: other, checkedBy: nil, nation)
    #expect(try await objection { try await pass(other, nation) }.hasPrefix("claim.no_relation"))
    try await enter(Self.relative, Self.atCounter, nation)
    try await pass(Self.relative, nation)
    #expect(try await marks(nation) == [.changedPayee, .uncomparedHolder])
  }

  @Test("An institution's month is marked if its last one went to another account")
  func otherMonth() async throws {
    let office = try await Office()
    office.nation.expectedFindings = [.otherPayee]
    var found: [[BatchReview.Mark]] = []
    for month in 7...9 {
      var visit = Visit(month, isSettled: true)
      try await office.record(visit, day: "2025-0\(month)-07")
      let (bureau, name) = (office.bureau, "460000:M\(month)")
      try await bureau.claimMonth(of: visit, 202_500 + UInt32(month), as: name)
      try await bureau.assessAsAsked(name)
      if month == 9 { visit.hospital = "H46010000666" }
      try await bureau.reviewMonth(name, of: visit)
      try await bureau.approve(name)
      let batch = try await bureau.pick([name])
      try await office.nation.settle()
      let review = try await office.chain["review-1"].inspect(batch: batch, for: "初审", by: nil)
      found.append(review.lines.flatMap(\.marks))
      try await office.finishBatches()
    }
    #expect(found == [[], [], [.changedPayee]])
  }

  @Test("A returned claim is not redirected", arguments: [2, 3] as [UInt64])
  func afterReturn(rules: UInt64) async throws {
    let nation = try await nation(rules: rules)
    let name = try await nation.apply(visit, in: "hainan")
    let before = try nation.claim(name, on: "hainan")
    #expect(try await reviewer(name, nation).inspect().payee?.account == visit.account)
    var forged = try visit.application(in: "hainan", with: ["payee": Self.stranger])
    forged.check = try await Application(json: content(of: name, nation)).check

    try await Bureau(nation["hainan"]).step("return", Claims.asset(name), as: "review-1")
    try await write("update", name, forged, like: before, nation)
    let after = try nation.claim(name, on: "hainan")
    #expect((after.payee == before.payee) == (rules == 3))
    #expect((after.head.contents.first == before.head.contents.first) == (rules == 3))
    try await enter(Self.stranger, name, nation)
    try await nation.counter(name, in: "hainan", as: "insurance")
      .assess(granting: (Visit.benefitFen, nil), basedOn: nil)

    try await expectTyping(name, nation)
    let caution = try await nation["hainan"]["review-1"]
      .caution(on: Claims.asset(name), content(of: name, nation))
    #expect((caution == nil) == (rules == 3))
  }

  @Test("The handler's own checked application is no evidence for a patient's claim")
  func otherApplicant() async throws {
    let nation = try await nation()
    let honest = try await nation.claim(nation.apply(visit, in: "hainan"), on: "hainan")
    var handler = visit
    handler.person = Visit(2).person
    let own = try nation.checked(handler.application(in: "hainan", with: ["payee": Self.stranger]))
    try await write("submit", Self.atCounter, own, like: honest, nation)
    try await enter(Self.stranger, Self.atCounter, nation)
    try await nation.counter(Self.atCounter, in: "hainan", as: "insurance")
      .assess(granting: (Visit.benefitFen, nil), basedOn: nil)
    try await expectTyping(Self.atCounter, nation)
  }

  @Test("No reviewer is shown the payee that was typed at the counter", arguments: [nil, "sms"])
  func counter(means: String?) async throws {
    let nation = try await nation()
    try await make(paying: Self.stranger, checkedBy: means, nation)
    try await expectTyping(Self.atCounter, nation)
    let sealed = try await content(of: Self.atCounter, nation)
    #expect(!String(decoding: sealed, as: UTF8.self).contains("9900000000000666"))
    #expect(Application.region(in: sealed) == "460100")

    // The patient's own account is paid, and the batch says that it changed.
    let own = ["name": Visit.patientName, "account": visit.account]
    try await enter(own, Self.atCounter, nation)
    try await pass(own, nation)
    #expect(try await marks(nation) == [.changedPayee])
    // No step can be left out, so this is the lowest version at which a batch must look for that.
    #expect(try nation.claim(Self.atCounter, on: "hainan").head.version == 8)
  }

  @Test("A proxy needs the patient's act", arguments: [nil, "sms"])
  func proxy(means: String?) async throws {
    let nation = try await nation()
    let byCarrier = await code {
      try await make(paying: Self.relative, checkedBy: "carrier", nation)
    }
    #expect(byCarrier == "application.no_check")
    try await make(paying: Self.relative, checkedBy: means, nation)
    let reason = try await objection { try await pass(Self.relative, as: .proxy, nation) }
    #expect(reason.hasPrefix("claim.no_proxy") == (means != "sms"))
    if means == "sms" { #expect(try await marks(nation) == [.otherHolder]) }
  }

  @Test("The patient's act covers one holder and account")
  func otherProxy() async throws {
    let nation = try await nation()
    try await make(paying: Self.relative, checkedBy: "sms", nation)
    let other = ["name": "周敏", "account": "9900000000000666"]
    try await enter(other, Self.atCounter, nation)
    let reason = try await objection { try await pass(other, as: .proxy, nation) }
    #expect(reason.hasPrefix("claim.no_proxy"))
  }

  @Test("Another holder is paid only on the second person's word", arguments: [false, true])
  func guardian(isStated: Bool) async throws {
    let nation = try await nation()
    try await make(paying: Self.relative, checkedBy: nil, nation)
    let unstated = try await objection { try await pass(Self.relative, nation) }
    #expect(unstated.hasPrefix("claim.no_relation"))
    if !isStated {
      // Neither a table nor the command confirms it without a relation.
      let (second, typed) = (nation["hainan"]["review-1"], try entry(Self.relative, Self.atCounter))
      try await second.namePayees([typed], .of("review-1"))
      let plain = try await objection {
        _ = try await second.namePayee(typed, .of("review-1"), replaces: false)
      }
      let payee = try nation.claim(Self.atCounter, on: "hainan")
      #expect(plain.hasPrefix("claim.no_relation") && payee.payee.confirmedBy.isEmpty)
      // A client of the reviewer's own does, and none is added afterwards.
      try await second.submit(
        ClaimMethods.namePayee {
          Decision.of("review-1").fill(&$0, Self.atCounter, payee.head)
          $0.commitment = payee.payee.commitment
        })
      let late = try await objection { try await pass(Self.relative, as: .guardian, nation) }
      #expect(late.hasPrefix("claim.no_relation"))
    }
    try await pass(Self.relative, as: isStated ? .guardian : nil, nation)
    let reason = try await objection {
      let found = try await marks(nation)
      #expect(found == [.otherHolder])
    }
    #expect(isStated ? reason.isEmpty : reason.hasPrefix("fund.other_payee"))
  }

  @Test("An application in whose check the patient took no part shows its reviewer no payee")
  func carrier() async throws {
    let nation = try await nation(rules: 2)
    let application = try nation.checked(visit.application(in: "hainan"), by: "carrier")
    try await nation.send(application.sortedJSON(), asApplication: application.number, to: "hainan")
    try await nation.settle()
    let papers = try await reviewer(nation.claimName(of: application), nation).inspect()
    #expect(papers.payee == nil && papers.calculation != nil)
  }

  @Test("A clerk does not use the patient's code for another account", arguments: [false, true])
  func otherAccountInSMS(showsPayee: Bool) async throws {
    let nation = try await nation()
    var application = try visit.application(in: "hainan", with: ["payee": Self.stranger])
    var terms = nation["national"]["insurance"].newTerms()
    terms.application = application.digest.hex
    let own = ShownPayee(name: Visit.patientName, account: visit.account)
    let check = try Provider.verify(
      visit.person, terms, atMs: nation.time.nowMs, showing: showsPayee ? own : nil)
    application.check = ApplicationCheck(outcome: check.outcome, salt: check.request.salt)
    try await nation.send(application.sortedJSON(), asApplication: application.number, to: "hainan")
    try await nation.settle()
    try await expectTyping(nation.claimName(of: application), nation)
  }

  @Test("A handler who links a patient's invoice to himself is no patient")
  func ownLink() async throws {
    let nation = try await nation()
    var taken = Visit(2)
    try await nation.record(
      invoice: taken.invoiceFile().replacing(taken.person, with: "110101********1023"))
    try await nation.settle()
    taken.person = Visit(3).person
    try await nation.enrol(taken.person)
    let handler = nation["hainan"]["insurance"]
    try await handler.submit(
      handler.attribute(
        invoice: taken.invoice, parser: InvoiceParser(), person: taken.person, for: "归户", by: nil))
    let name = try await nation.apply(taken, in: "hainan", with: ["payee": Self.stranger])
    try await expectTyping(name, nation)

    let second = nation["hainan"]["review-1"]
    #expect(try await second.caution(on: Claims.asset(name), content(of: name, nation)) != nil)
    let proxy = try await objection {
      try await second.checkProxy(entry(Self.stranger, name), by: nil)
    }
    #expect(proxy.hasPrefix("claim.no_proxy"))
  }

  private func nation(rules: UInt64 = TestRules.version) async throws -> Nation {
    let nation = try await Nation(rules: Nation.everywhere(rules))
    try await nation.publish()
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    return nation
  }

  private func reviewer(_ name: String, _ nation: Nation) -> Counter {
    nation.counter(name, in: "hainan", as: "review-1")
  }

  private func content(of name: String, _ nation: Nation) async throws -> [UInt8] {
    let (session, asset) = (nation["hainan"]["review-1"], Claims.asset(name))
    return try await session.content(of: asset, under: session.open([asset], for: "初审", by: nil))
  }

  /// The handler's own client seals an application into the patient's claim.
  private func write(
    _ method: String, _ name: String, _ application: Application, like claim: ClaimState,
    _ nation: Nation
  ) async throws {
    let handler = nation["hainan"]["insurance"]
    var call = ClaimSubmit()
    call.draft.name = name
    call.facts = claim.facts
    call.facts.clearAssessment()
    if let known = try Bureau(nation["hainan"]).claim(name) {
      call.draft.version = known.head.version
    } else {
      let index = try await handler.ledger.blindIndex(for: handler.identity)
      call.draft.subjects = RecordSubjects(index.person(visit.person))
      call.draft.subjects.elements = Data(application.digest.bytes)
    }
    let prepared = try await handler.ledger.prepare(
      method, of: Claims.name, call, sealing: [PlainContent(schema: 60, application.sortedJSON())],
      owner: handler.member(), by: handler.identity)
    try await handler.submit(Plan(prepared))
  }

  private func make(paying payee: [String: String], checkedBy means: String?, _ nation: Nation)
    async throws
  {
    var application = try visit.application(in: "hainan", with: ["payee": payee])
    if let means { application = try nation.checked(application, by: means) }
    try await nation.counter(Self.atCounter, in: "hainan", as: "insurance")
      .submit(application, granting: (Visit.benefitFen, nil))
  }

  private func entry(_ payee: [String: String], _ name: String) throws -> PayeeEntry {
    try PayeeEntry(claim: name, name: payee["name"] ?? "", account: payee["account"] ?? "")
  }

  private func enter(_ payee: [String: String], _ name: String, _ nation: Nation) async throws {
    let handler = nation["hainan"]["insurance"]
    try await handler.submit(
      handler.namePayee(entry(payee, name), .of("insurance"), replaces: true).plan)
  }

  private func pass(_ payee: [String: String], as relation: PayeeRelation? = nil, _ nation: Nation)
    async throws
  {
    var typed = try entry(payee, Self.atCounter)
    typed.relation = relation
    try await reviewer(Self.atCounter, nation).review(confirming: typed, reason: nil, basedOn: nil)
  }

  /// The screen has no payee, and the one in the patient's papers is not the handler's.
  private func expectTyping(_ name: String, _ nation: Nation) async throws {
    let papers = try await reviewer(name, nation).inspect()
    #expect(papers.payee == nil && papers.calculation != nil)
    let typed = try PayeeEntry(claim: name, name: Visit.patientName, account: visit.account)
    let reason = try await objection {
      try await reviewer(name, nation).review(confirming: typed, reason: nil, basedOn: nil)
    }
    #expect(reason.hasPrefix("claim.other_payee"))
  }

  /// Approves the counter's claim, and gives the marks of its row in a batch.
  private func marks(_ nation: Nation) async throws -> [BatchReview.Mark] {
    let bureau = Bureau(nation["hainan"])
    try await bureau.decide(Self.atCounter)
    try await nation.settle()
    let batch = try await bureau.pick([Self.atCounter])
    try await nation.settle()
    let review = try await bureau.chain["review-1"].inspect(batch: batch, for: "初审", by: nil)
    return review.lines.flatMap(\.marks)
  }

  private func objection(_ work: () async throws -> Void) async throws -> String {
    do { try await work() } catch let objection as Objection { return objection.description }
    return ""
  }
}
