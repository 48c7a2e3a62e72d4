import BuiltinContracts
import Documents
import Flows
import LedgerClient
import LedgerModel
import Synchronization
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Bills that nothing tells apart stop a claim, until its handler gives a reason.
@Suite(.judged) struct LikeBillTests {
  private static let creditCode = "12990100100000016E"
  private static let reason = "上午和下午各一次"
  private let province: Province
  private var bureau: Bureau { province.bureau }

  init() async throws { province = try await Province() }

  @Test("An e-invoice follows its paid paper, under another code and rounded")
  func paperFirst() async throws {
    let name = try await bureau.submit(paper(90, fen: 57_800))
    try await assess(name)
    try await province.approve(name)
    let bill = try await province.bill(57_780) { $0.hospital = Self.creditCode }
    #expect(await code { try await assess(bureau.submit(bill)) } == "claim.like_paper")
  }

  @Test("A paper meets a settlement under another code, or another key", arguments: [true, false])
  func paperBesideSettlement(hasNewKey: Bool) async throws {
    let settled = Bill(1, of: province.person, fen: 57_780) {
      ($0.funds, $0.day) = (["310100": 20_000], 20_250_820)
      if !hasNewKey { $0.hospital = "H46010000099" }
    }
    try await province.nation.recordSettlement(of: settled)
    if hasNewKey { try await province.nation.changeIndexKey(of: "hainan") }
    let name = try await bureau.submit(paper(90, fen: 57_780))
    #expect(await code { try await assess(name) } == "claim.like_paper")
  }

  @Test("A duplicate of a claimed or settled e-invoice is stopped", arguments: [true, false])
  func duplicate(isSettled: Bool) async throws {
    let first = try await province.bill(57_780) { if isSettled { $0.funds = ["310100": 20_000] } }
    if !isSettled { try await province.grant(first) }
    let second = try await province.bill(57_780) {
      $0.visit = first.number
      if !isSettled { $0.hospital = Self.creditCode }
    }
    #expect(await code { try await assess(bureau.submit(second)) } == "claim.like_invoice")
  }

  @Test("A reissue under another code sets the first invoice's debt off")
  func reissuedUnderOtherCode() async throws {
    let first = try await province.bill(100_000)
    let paid = try await province.pay(first)
    try await province.nation.record(invoice: first.redFile)
    let second = try await province.bill(100_000) {
      ($0.visit, $0.hospital) = (first.number, Self.creditCode)
    }
    #expect(try await assess(bureau.submit(second)).setOffs.map(\.claim) == [paid])
  }

  @Test("A make-up takes a further invoice, which reviewers read, and no duplicate")
  func makeUp() async throws {
    let first = try await province.bill(100_000)
    let name = try await province.pay(first)
    let further = try await province.bill(30_000) { $0.visit = first.number }
    let made = try await province.correct(name, invoice: further.key).correction ?? ""
    let seen = try await province.nation.counter(made, in: "hainan", as: "review-1").inspect()
    #expect(seen.calculation?.assessment.grantedFen == 24_000 && seen.obstacle == nil)
    #expect(try await province.settleDifference(of: name, invoice: further.key) == 24_000)
    #expect(try readers(of: further).contains("review-1"))
    let again = try await province.bill(30_050) { $0.visit = first.number }
    let refusal = await code { _ = try await province.correct(name, invoice: again.key) }
    #expect(refusal == "claim.like_invoice")
    #expect(bureau.chain.names(in: Claims.name).count == 2)
  }

  @Test("With a reason the amount is calculated, and both reviewers see the reason")
  func reasoned() async throws {
    try await province.grant(province.bill(100_000))
    let name = try await bureau.submit(paper(90, fen: 100_000))
    let result = try await assess(name, because: Self.reason)
    #expect(result.assessment.grantedFen == 80_000 && !result.calculation.typed)
    try await bureau.namePayee(of: name)
    for (step, member) in [("review", "review-1"), ("decide", "review-2")] {
      #expect(try await take(step, name, as: member).contains { $0.contains(Self.reason) })
    }
  }

  @Test(
    "An application waits as a to-do for the counter's reason", arguments: [2, 3, 4] as [UInt64])
  func application(rules: UInt64) async throws {
    let office = try await Office(approving: Visit(1), rules: rules)
    var second = Visit(2)
    second.person = Visit(1).person
    try await office.issue(second.invoiceFile().replacing("<BizCode>YW2</BizCode>", with: ""))
    let name = try await office.nation.apply(second, in: "hainan")
    let desk = office.nation.desk("hainan/insurance")
    #expect(desk.todos.compactMap(\.failure?.code) == ["claim.like_invoice"])

    let counter = office.nation.counter(name, in: "hainan", as: "insurance")
    let papers = try await counter.inspect()
    #expect(papers.obstacle?.refusalCode == "claim.like_invoice")
    #expect(papers.calculation?.assessment.grantedFen == Visit.benefitFen)
    let typed = await code { try await counter.assess(granting: (100, "手工核定"), basedOn: nil) }
    #expect(typed == "claim.like_invoice")
    for reason in ["", " ", Self.reason] {
      var stated = StatedFacts()
      stated.distinct = reason
      let refusal = await code {
        try await Counter(
          counter.intake, claim: name, by: Bureau.staff("insurance"), stating: stated
        )
        .assess(granting: (Visit.benefitFen, nil), basedOn: nil)
      }
      #expect(refusal == (reason == Self.reason ? nil : "claim.like_invoice"))
    }
    let seen = try await office.nation.counter(name, in: "hainan", as: "review-1").inspect()
    #expect(seen.obstacle == nil && !seen.isTyped)
    #expect(seen.calculation?.notes.contains { "\($0)".contains(Self.reason) } == true)
    let rehearsed = try await ClaimGate.plan(
      .review, with: office.nation.claim(name, on: "hainan"), named: name, .of("review-1"),
      in: office.nation["hainan"]["review-1"].rehearsing())
    #expect(rehearsed.skipped.contains("claim.same_visit"))
    #expect(rehearsed.warnings.contains { "\($0.text)".contains(Self.reason) })
    try await office.approve(name)
    office.nation.pass(seconds: 600)
    try await office.nation.settle()
    #expect(desk.todos.isEmpty)
  }

  @Test("Another province gets no duplicate under another code")
  func otherProvince() async throws {
    let office = try await Office(approving: Visit(1))
    var again = Visit(1).reissued
    again.hospital = Self.creditCode
    try await office.issue(again.invoiceFile())
    try await office.nation.apply(again)
    let causes = office.nation.causes(of: again.applicationNumber(in: "beijing"))
    #expect(causes == ["application.paid_elsewhere"])
  }

  @Test("A make-up of equal total goes on with a reason, also under a deductible")
  func equalMakeUp() async throws {
    try await province.nation.publish(rows: ["统筹,310,,,,,每次,100,,,80%"])
    let first = try await province.bill(100_000)
    var correction = try await ClaimCorrection(of: province.pay(first), in: province.handler)
    correction.invoice = try await province.bill(100_000) { $0.visit = first.number }.key
    (correction.assessing.decision, correction.assessing.distinct) = (.of("insurance"), Self.reason)
    let outcome = try await correction.make()
    #expect(outcome.differenceFen == 80_000)
    try await province.approve(#require(outcome.correction))
  }

  @Test("A program's own figures need the reason too")
  func givenFigures() async throws {
    try await province.bill(100_000)
    let name = try await bureau.submit(paper(90, fen: 100_000))
    let (handler, head) = (province.handler, try province.state(name).head)
    for reason in [nil, Self.reason] {
      let plan = ClaimMethods.assess {
        Decision(reason: reason, by: Bureau.staff("insurance")).fill(&$0, name, head)
        ($0.assessment.eligibleFen, $0.assessment.grantedFen) = (100_000, 80_000)
      }
      let refusal = await code {
        try await handler.submit(handler.comparing(assessment: plan, distinct: "", by: nil))
      }
      #expect(refusal == (reason == nil ? "claim.like_paper" : nil))
    }
    try await province.approve(name)
  }

  @Test("A reason covers no rival that comes later")
  func laterRival() async throws {
    try await province.bill(100_000)
    let name = try await bureau.submit(paper(90, fen: 100_000))
    try await assess(name, because: Self.reason, typing: 80_000)
    try await bureau.namePayee(of: name)
    let later = Invoices.asset(try await province.bill(100_000).key)
    try #require(await code { try await take("review", name) } == "claim.not_compared")
    try await province.handler.submit(province.handler.addReader("review-1", to: later))
    try #require(await code { try await take("review", name) } == "claim.like_paper")
    try await assess(name, because: Self.reason, typing: 80_000)
    try await take("review", name)
  }

  @Test("Thirteen equal e-invoices of thirteen days need no reason, in any order")
  func dialysis() async throws {
    var names: [String] = []
    for day in UInt32(1)...13 {
      let bill = try await province.bill(40_000) { ($0.care, $0.day) = ("门诊", 20_250_900 + day) }
      let name = try await bureau.submit(bill)
      try await bureau.assess(name)
      names.append(name)
    }
    for name in names.reversed() { try await province.approve(name) }
    #expect(try names.map { try province.state($0).grantedFen }.sum == 13 * 32_000)
  }

  @Test("Only a submitted assessment lets reviewers read, and only the compared files")
  func reading() async throws {
    let (like, unlike) = (try await province.bill(100_000), try await province.bill(5_000))
    let own = try await paper(90, fen: 100_000)
    var work = AssessClaim(try await bureau.submit(own))
    work.typedFen = 80_000
    work.decision = Decision(reason: Self.reason, by: Bureau.staff("insurance"))
    let plan = try await work.prepare(in: province.handler).plan
    #expect(try [own, like].allSatisfy { try !readers(of: $0).contains("review-2") })
    try await province.handler.submit(plan)
    #expect(try readers(of: like) == ["review-1", "review-2", "review-3"])
    #expect(try readers(of: own).contains("review-2") && readers(of: unlike).isEmpty)
  }

  @Test("A review without the compared files does not pass", arguments: [100_000, 70_000])
  func closedFiles(fen: Int) async throws {
    try await province.grant(province.bill(100_000))
    let name = try await bureau.submit(province.bill(Int64(fen)))
    var work = AssessClaim(name)
    (work.typedFen, work.decision) = (50_000, .of("insurance"))
    var plan = try await work.prepare(in: province.handler).plan
    plan.forReviewers = []
    try await province.handler.submit(plan)
    try await bureau.namePayee(of: name)
    try #require(await code { try await take("review", name) } == "claim.not_compared")
    try await assess(name)
    try await take("review", name)
  }

  @Test(
    "Another owner's equal invoices do not pass unseen",
    arguments: [20_250_810, 20_250_910] as [UInt32])
  func otherOwner(day: UInt32) async throws {
    let bills = try await [province.bill(100_000) { $0.day = day }, province.bill(100_000)]
    try await province.grant(bills[0])
    for bill in bills {
      try await province.handler.submit(
        province.handler.addReader("review-1", to: Invoices.asset(bill.key)))
    }
    let (name, chain) = (try await province.bureau.submit(bills[1]), province.bureau.chain)
    var work = AssessClaim(name)
    (work.typedFen, work.decision) = (50_000, .of("review-1"))
    try await chain["review-1"].submit(work.prepare(in: chain["review-1"]).plan)
    let refusal = await code {
      _ = try await chain["review-2"].checkTreatments(
        of: province.state(name), named: name, by: Bureau.staff("review-2"))
    }
    #expect(refusal == "claim.not_compared")
  }

  @Test("An invoice that states its settlement keeps its key", arguments: [true, false])
  func statedSettlement(isSettledFirst: Bool) async throws {
    let bill = Bill(1, of: province.person, fen: 100_000) { $0.funds = ["310100": 20_000] }
    if isSettledFirst { try await province.nation.recordSettlement(of: bill) }
    if !isSettledFirst { try await province.nation.record(bill, settles: false) }
    try await province.nation.changeIndexKey(of: "hainan")
    if !isSettledFirst { try await province.nation.recordSettlement(of: bill) }
    if isSettledFirst { try await province.nation.record(bill, settles: false) }
    #expect(try await province.grant(bill).fen == 60_000)
  }

  @Test("An invoice takes the key of the settlement that named it, and so does 'attribute'")
  func namedInvoice() async throws {
    let (visit, handler) = (Visit(1), province.handler)
    try await province.nation.settle(visit)
    try await province.nation.changeIndexKey(of: "hainan")
    try await province.nation.record(invoice: visit.invoiceFile())
    try await province.nation.settle()
    let values = try await handler.visible([visit.invoice, visit.settlement]).values
    #expect(values.map { $0.subjects?.subjects.first?.tag.first } == [0, 0])
    let plan = try await handler.attribute(visit.settlement, to: .person(visit.person))
    let call = RecordAttribute(stored: plan.calls[0].arguments)
    #expect(call?.subjects.subjects.first?.tag.first == 0)
  }

  @Test("A stay's further invoice is made up after a change of key")
  func furtherUnderNewKey() async throws {
    let first = try await province.bill(100_000)
    let name = try await province.pay(first)
    try await province.nation.changeIndexKey(of: "hainan")
    let further = try await province.bill(30_000) { $0.visit = first.number }
    #expect(try await province.settleDifference(of: name, invoice: further.key) == 24_000)
  }

  @Test("A paper's code has 8, 10 or 12 characters")
  func codeLength() throws {
    let table = String(decoding: Bill(1, of: province.person, fen: 100).paperTable, as: UTF8.self)
    let accepted = (5...13).filter { length in
      let text = table.replacing("46060125", with: "0460025001119".prefix(length))
      return (try? PaperInvoice.all(in: Array(text.utf8), today: province.handler.today)) != nil
    }
    #expect(accepted == [8, 10, 12])
  }

  private func paper(_ number: Int, fen: Int64) async throws -> Bill {
    let bill = Bill(number, of: province.person, fen: fen)
    let papers = try PaperInvoice.all(in: bill.paperTable, today: province.handler.today)
    for member in ["insurance", "review-1"] {
      _ = try await bureau.chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    return bill
  }

  @discardableResult
  private func assess(_ name: String, because reason: String? = nil, typing fen: Int64? = nil)
    async throws -> AssessedClaim
  {
    try await bureau.assess(name) {
      ($0.costs, $0.typedFen) = (.whole, fen)
      $0.distinct = reason ?? ""
    }
  }

  /// - Returns: The notes that the reviewer sees.
  @discardableResult
  private func take(_ step: String, _ name: String, as member: String = "review-1") async throws
    -> [String]
  {
    let notes = Mutex<[String]>([])
    var session = bureau.chain[member]
    session.notify = { words in notes.withLock { $0.append("\(words)") } }
    try await session.check(
      province.state(name), named: name, before: step, by: Bureau.staff(member))
    try await bureau.step(step, Claims.asset(name), as: member)
    return notes.withLock { $0 }
  }

  private func readers(of bill: Bill) throws -> Set<String> {
    let invoice = try bureau.chain.value(InvoiceState.self, Invoices.asset(bill.key))
    return Set(invoice?.head.readers.map(\.member) ?? [])
  }
}
