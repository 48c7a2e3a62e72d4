import BuiltinContracts
import Documents
import Testing

@testable import BureauStories
@testable import MemoryNation

@Suite struct BankFormatTests {
  @Test("No order is made in the format cmb without a bank profile")
  func cmbWithoutProfile() async throws {
    let chain = try MemoryChain()
    try await chain.approveAllowances(1)
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    let height = chain.height
    let reason = try await objection { try await chain.order("B1", format: .cmb) }
    #expect(reason.hasPrefix("fund.no_profile"))
    #expect(chain.height == height)
  }
}
