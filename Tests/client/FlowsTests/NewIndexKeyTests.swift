import BuiltinContracts
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import MemoryNation
@testable import Workflows

/// The records of one treatment find each other although the index key was replaced between them.
@Suite struct NewIndexKeyTests {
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
}

extension Nation {
  fileprivate func replaceIndexKey(on name: String) async throws {
    let keeper = self[name][name == "finance" ? "finance" : "insurance"]
    try await self[name].decide([keeper.ledger.newIndexKey(after: [], by: keeper.identity)])
    try await settle()
  }
}
