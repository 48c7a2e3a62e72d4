import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import Synchronization
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// The records of one treatment find each other although the index key was replaced between them.
@Suite(.judged) struct NewIndexKeyTests {
  private let visit = Visit(1)

  @Test("A reissued invoice inherits the first one's postings", arguments: 0..<3)
  func reissued(order: Int) async throws {
    let nation = try await Nation(rules: Nation.everywhere(3)) {
      $0.chains[2].participants?.members[0].roles.append(InvoiceContract.reimburser)
    }
    func post(_ fen: Int64, on visit: Visit) async -> String? {
      let (unit, name) = (nation["finance"]["finance"], visit.invoice.key.split(separator: ":"))
      let invoice = (String(name[0]), String(name[1]))
      return await code {
        try await unit.submit(unit.act(.post(fen: fen, posting: "V1"), on: invoice, over: nil))
      }
    }
    try await nation.record(invoice: visit.invoiceFile())
    #expect(await post(Visit.totalFen, on: visit) == nil)
    let (red, second) = (try visit.redFile(), try visit.reissued.invoiceFile())
    for file in [[nil, red, second], [red, nil, second], [nil, second, red]][order] {
      if let file {
        try await nation.record(invoice: file)
      } else {
        try await nation.replaceIndexKey(on: "finance")
      }
    }
    #expect(await post(1, on: visit.reissued) == "invoice.same_treatment")
  }

  @Test("A settlement and an invoice that name nothing are linked", arguments: [true, false])
  func unnamed(isSettledFirst: Bool) async throws {
    let office = try await Office()
    let nation = office.nation
    try await nation.publish()
    if isSettledFirst { try await nation.settle(visit, namesInvoice: false) }
    if !isSettledFirst { try await office.issue(visit.invoiceFile()) }
    try await nation.replaceIndexKey(on: "hainan")
    if !isSettledFirst { try await nation.settle(visit, namesInvoice: false) }
    if isSettledFirst { try await office.issue(visit.invoiceFile()) }
    #expect(try nation.pair(visit).invoice == visit.invoice.key)
    try await office.pay(office.approve(nation.apply(visit, in: "hainan")))
    #expect(office.paid(to: visit.account) == Visit.benefitFen - Visit.shareFen)
  }

  @Test("The person's other treatments get the new key")
  func otherTreatment() async throws {
    let office = try await Office()
    try await office.issue(visit.invoiceFile())
    try await office.nation.settle(visit, namesInvoice: false)
    try await office.nation.replaceIndexKey(on: "hainan")
    var next = Visit(2)
    next.person = visit.person
    try await office.issue(next.invoiceFile())
    try await office.nation.settle(next, namesInvoice: false)
    let values = try await office.chain["insurance"].visible([next.invoice, next.settlement]).values
    #expect(values.map { $0.subjects?.subjects.first?.tag.first } == [1, 1])
  }

  @Test("A suspension under the former key stops a claim", arguments: [true, false])
  func suspended(isAssessedFirst: Bool) async throws {
    let office = try await withFormerAccount()
    try await office.record(visit)
    if !isAssessedFirst { try await change(Self.suspension, in: office.chain["insurance"]) }
    let claim = try await office.nation.apply(visit, in: "hainan")
    guard isAssessedFirst else {
      let codes = office.nation.desk("hainan/insurance").todos.compactMap(\.failure?.code)
      return #expect(codes == ["claim.suspended"])
    }
    try await office.bureau.review(claim)
    try await change(Self.suspension, in: office.chain["insurance"])
    #expect(await code { try await office.bureau.decide(claim) } == "claim.suspended")
  }

  @Test(
    "A suspension under the former key stops an imported claim", arguments: ["person", "payee"])
  func suspendedOnImport(part: String) async throws {
    let (office, other) = (try await withFormerAccount(), Visit(2))
    try await change(Self.suspension, in: office.chain["insurance"])
    try await office.record(other)
    var line: [String: Any] = ["name": "460000:T1", "person": other.person]
    line["facts"] = part == "person" ? Self.special : Self.facts(of: other)
    line[part] = visit.person
    try await office.bureau.importClaim(line, updates: false)
    #expect(await code { try await office.bureau.assessAsAsked("460000:T1") } == "claim.suspended")
  }

  @Test("A suspension under the new key stops a claim from before")
  func suspendedUnderNewKey() async throws {
    let (office, name) = (try await Office(), "460000:T1")
    try await office.bureau.importClaim(
      ["name": name, "person": visit.person, "facts": Self.special], updates: false)
    try await office.nation.replaceIndexKey(on: "hainan")
    for change in [.open(region: "460000", insurance: "310"), Self.suspension] {
      try await self.change(change, in: office.chain["insurance"])
    }
    #expect(await code { try await office.bureau.assessAsAsked(name) } == "claim.suspended")
  }

  @Test("A later suspension stops the order of a claim under the other key")
  func suspendedAfterApproval() async throws {
    let office = try await withFormerAccount()
    try await office.bureau.pick([office.approve(visit)])
    try await change(Self.suspension(from: Self.afterCare), in: office.chain["insurance"])
    let refusal = await code { try await office.finishBatches() }
    #expect(refusal?.hasPrefix("fund.payee_suspended") == true && office.bureau.lines.isEmpty)
  }

  @Test("The same for a suspension that names only its account, as from a page or a table")
  func suspendedByTag() async throws {
    let office = try await withFormerAccount()
    try await office.bureau.pick([office.approve(visit)])
    let registrar = office.chain["insurance"]
    let account = try await registrar.account(of: .person(visit.person))
    try await registrar.submit(
      AccountMethods.setStanding {
        ($0.record, $0.standing.kind, $0.standing.number) = (account, .suspension, "Z1")
        ($0.standing.place, $0.standing.fromDate) = ("460000", Self.afterCare)
      })
    try await office.nation.settle()
    let refusal = await code { try await office.finishBatches() }
    #expect(refusal?.hasPrefix("fund.payee_suspended") == true && office.bureau.lines.isEmpty)
  }

  @Test("A handler who is no registrar is told the claims that a suspension does not reach")
  func suspendedByHandler() async throws {
    let office = try await withFormerAccount()
    let claim = try await office.approve(visit)
    let notes = Mutex<[String]>([])
    var handler = office.chain["review-1"]
    handler.notify = { words in notes.withLock { $0.append("\(words)") } }
    _ = try await handler.change(accountOf: .person(visit.person), Self.suspension)
    #expect(notes.withLock { $0.count { $0.contains(claim) } } == 1)
  }

  @Test("A claim that was paid under the former key is recovered")
  func recovered() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.nation.replaceIndexKey(on: "hainan")
    try await office.bureau.recover(20_000, of: office.claim, from: visit.person, as: "460000:Z1")
    try await office.nation.settle()
    #expect(try office.bureau.claim("460000:Z1")?.status == .approved)
  }

  @Test("An imported claim takes the key of its invoice")
  func imported() async throws {
    let (office, name) = (try await Office(), "460000:L1")
    try await office.record(visit)
    try await office.nation.replaceIndexKey(on: "hainan")
    try await office.bureau.importClaim(
      ["name": name, "person": visit.person, "facts": Self.facts(of: visit)], updates: false)
    let values = try await office.chain["insurance"].visible([Claims.asset(name)]).values
    #expect(values.map { $0.subjects?.subjects.first?.tag.first } == [0])
  }

  @Test("A claim on invoices of two keys is stopped before anything is posted")
  func twoKeys() async throws {
    let office = try await Office()
    var next = Visit(2)
    next.person = visit.person
    try await office.nation.publish()
    try await office.record(visit)
    try await office.nation.replaceIndexKey(on: "hainan")
    try await office.record(next)
    try await office.nation.apply(
      visit, in: "hainan", with: ["invoices": [visit.invoice.key, next.invoice.key]])
    let remedies = office.nation.desk("hainan/insurance").todos.compactMap(\.failure?.remedy)
    #expect(remedies.count { $0.hasSuffix("claim it separately") } == 1)
  }

  private static var special: [String: Any] {
    [
      "business": "SPECIAL", "agency": "bureau", "insurance": "310", "date": 20_251_109,
      "askedFen": 100, "basis": "task/460000:T1",
    ]
  }

  private static func facts(of visit: Visit) -> [String: Any] {
    [
      "business": "SCATTERED", "agency": "bureau", "insurance": "310", "date": 20_251_109,
      "totalFen": Visit.totalFen, "invoices": [visit.invoice.key],
    ]
  }

  private static let suspension = suspension(from: 20_250_101)
  /// A suspension from this day on concerns the payee, and not the claim's day of care.
  private static let afterCare: UInt32 = 20_250_901

  private static func suspension(from day: UInt32) -> AccountChange {
    .set(
      (.suspension, "S1"), region: "460000", from: day, until: 0, scope: "", institution: "",
      isChosen: false)
  }

  private func change(_ change: AccountChange, in session: Session) async throws {
    try await session.submit(session.change(accountOf: .person(visit.person), change))
  }

  private func withFormerAccount() async throws -> Office {
    let office = try await Office()
    try await office.nation.publish()
    try await change(.open(region: "460000", insurance: "310"), in: office.chain["insurance"])
    try await office.nation.replaceIndexKey(on: "hainan")
    return office
  }
}

extension Nation {
  fileprivate func replaceIndexKey(on name: String) async throws {
    try await changeIndexKey(of: name)
    try await settle()
  }
}
