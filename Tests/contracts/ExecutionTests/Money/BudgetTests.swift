import BuiltinContracts
import Testing

struct BudgetTests {
  @Test(
    "A batch may spend the budgets of the quarters up to its own, and not a fen more",
    arguments: [
      (20_260_101, 100), (20_260_331, 100), (20_260_401, 300), (20_260_630, 300),
      (20_260_701, 600), (20_260_930, 600), (20_261_001, 1_000), (20_261_231, 1_000),
    ] as [(UInt32, Int64)])
  func quarters(day: UInt32, allowedFen: Int64) throws {
    for fen in [allowedFen, allowedFen + 1] {
      var chain = try TestChain.money()
      let budget = chain.setBudget("allocation", 1_000) { $0.quarterFen = [100, 200, 300, 400] }
      try chain.given("treasurer", budget)
      try chain.givenApproved(chain.claim("1", .allocation, fen))
      try chain.given("treasurer", chain.generate("B", count: 1, fen) { $0.date = day })
      try chain.given("treasurer", chain.add(["1"], to: "B"))
      try chain.advance("B", to: .approved)
      let expected: [String] = fen > allowedFen ? ["allocation"] : []
      #expect(try chain.batch("B").warnings.overBudget == expected)
    }
  }
}
