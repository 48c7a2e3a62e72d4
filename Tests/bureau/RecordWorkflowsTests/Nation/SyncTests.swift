import BuiltinContracts
import NetworkLayout
import Testing

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Finance learns what a province does with its invoices.
@Suite(.judged) struct SyncTests {
  @Test("Grants reach finance although their packets expired behind a full window")
  func expiredWhileWaiting() async throws {
    let nation = try await Nation { $0.channels[0].window = 2 }
    let (visits, owner) = ((1...3).map { Visit($0) }, nation["hainan"]["insurance"])
    for visit in visits { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.settle()
    nation.router(of: "hainan").isAway = true
    for visit in visits { try await owner.submit(owner.addReader("bank", to: visit.invoice)) }
    try await nation.settle()
    nation.pass(seconds: 8 * 86_400)
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(nation.history.contains { $0.hasSuffix("relay.timeout") })
    for visit in visits {
      let original = try nation["finance"].value(InvoiceState.self, visit.invoice)
      #expect(original?.head.readers.map(\.member) == ["bank"])
    }
    #expect(nation.desk("hainan/insurance").todos.isEmpty)
  }

  @Test(
    "Finance hears of the bureau's own readers only if a person tells it, and then of their end")
  func ownReaders() async throws {
    let nation = try await Nation()
    let (invoice, owner) = (Visit(1).invoice, nation["hainan"]["insurance"])
    func readersAtFinance() async throws -> [String]? {
      try await nation.settle()
      return try nation["finance"].value(InvoiceState.self, invoice)?.head.readers.map(\.member)
    }
    try await nation.record(invoice: Visit(1).invoiceFile())
    try await nation.settle()
    for id in ["review-1", "review-2"] { try await owner.submit(owner.addReader(id, to: invoice)) }
    #expect(try await readersAtFinance() == [])
    #expect(nation["hainan"].names(in: "relay.sent").isEmpty)

    let way = Crossing(over: "hainan-finance", to: "finance")
    _ = try await owner.tellGrants(of: "review-1", for: invoice, over: way)
    #expect(try await readersAtFinance() == ["review-1"])
    try await owner.submit(owner.removeReader("review-1", from: invoice))
    #expect(try await readersAtFinance() == [])
  }
}
