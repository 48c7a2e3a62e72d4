import BuiltinContracts
import NetworkLayout
import Testing

@testable import MemoryNation
@testable import Workflows

/// Finance learns what a province does with its invoices.
@Suite struct SyncTests {
  @Test("Grants reach finance although their packets expired behind a full window")
  func expiredWhileWaiting() async throws {
    let nation = try await Nation { $0.channels[0].window = 2 }
    let (visits, owner) = ((1...3).map { Visit($0) }, nation["hainan"]["insurance"])
    for visit in visits { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.settle()
    nation.router(of: "hainan").isAway = true
    for visit in visits { try await owner.submit(owner.addReader("review-1", to: visit.invoice)) }
    try await nation.settle()
    nation.pass(seconds: 8 * 86_400)
    nation.router(of: "hainan").isAway = false
    try await nation.settle()
    #expect(nation.history.contains { $0.hasSuffix("relay.timeout") })
    for visit in visits {
      let original = try nation["finance"].value(InvoiceState.self, visit.invoice)
      #expect(original?.head.readers.map(\.member) == ["review-1"])
    }
    #expect(nation.desk("hainan/insurance").todos.isEmpty)
  }
}
