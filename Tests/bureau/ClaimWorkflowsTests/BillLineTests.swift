import Documents
import Testing

@testable import ClaimWorkflows

@Suite struct BillLineTests {
  @Test(
    "A bill's charges add up to its total, also if a line has less than a fen",
    arguments: [9_997, 9_998, 9_999, 10_000, 10_001, 10_003] as [Int64])
  func total(fen: Int64) throws {
    let lines = try ["100.00", "0.009"].map { amount in
      BillLine(
        code: amount, name: "", quantity: nil, price: nil,
        amount: try #require(DecimalNumber(amount)))
    }
    let charges = try BillLine.charges(of: lines, making: fen, in: "46060225:1").map(\.amount)
    #expect(charges.map(\.rawValue).reduce(0, +) == fen)
    #expect(charges.allSatisfy { $0 >= .zero })
  }
}
