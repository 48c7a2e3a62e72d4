import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import Testing

/// An invoice of 100 yuan, settlements by which the fund pays 60, a posting, a claim and the
/// month, in every order.
struct ArrivalOrderTests {
  enum Step: CaseIterable { case invoice, settlement, second, posting, claim, month }

  /// Who names whom.
  enum Naming: CaseIterable {
    /// The settlement names the invoice, which states no share.
    case bySettlement
    /// The same, with a zero before the invoice's number.
    case misspelt
    /// The invoice states the settlement's number and share.
    case byInvoice
    /// The invoice states the number, and a smaller share.
    case understated
  }

  private static func orders(_ steps: [Step]) -> [[Step]] {
    guard !steps.isEmpty else { return [[]] }
    return steps.flatMap { first in orders(steps.filter { $0 != first }).map { [first] + $0 } }
  }

  private func take(_ step: Step, _ naming: Naming, on chain: inout TestChain) throws {
    let named = [Naming.bySettlement: "1", .misspelt: "01"][naming]
    switch step {
    case .invoice:
      let stated: Int64 = naming == .understated ? 1_000 : 6_000
      try chain.given(
        "hospital",
        named == nil ? chain.settledBlue("1") { $0.settled.pooledFen = stated } : chain.blue("1"))
    case .settlement:
      try chain.given(
        "centre", named.map { try chain.settle("1", naming: $0) } ?? chain.settle("1"))
    case .second:
      // The same treatment under a second number, or under the same number in another region.
      try chain.given(
        "centre",
        named == nil
          ? chain.settle("1") { $0.draft.name = "460000:S1" } : chain.settle("2", naming: "1"))
    case .posting:
      // Each asks for all that the ledger lets it have.
      let left = (try? chain.invoice("1").remainingFen) ?? 1
      _ = try chain.submit("employer", chain.post("1", max(1, left - 1_000)))
    case .claim:
      guard let invoice = try? chain.invoice("1"), invoice.remainingFen > 0 else { return }
      let linked = invoice.link.settlement
      _ = try chain.attempt(
        chain.claim("C", .scattered, invoice.remainingFen, invoices: ["1"]) {
          $0.settlements = linked.isEmpty ? [] : [linked]
        }, posting: "1")
    case .month:
      try claimMonth("M", on: &chain)
    }
  }

  private func claimed(on chain: TestChain) throws -> Int64 {
    let year: ClaimYear = try chain.value(
      ClaimContract.year(2_026, of: TestChain.hospital, insurance: "310"))
    return year.claimed(in: 202_601)
  }

  /// The contract takes this amount and no other, so approval shows what the month counts.
  private func claimMonth(_ name: String, on chain: inout TestChain) throws {
    let open = try chain.claimableFen() - claimed(on: chain)
    guard open != 0 else { return }
    let more = try chain.refusal("handler", chain.claim(name, .month, open + 6_000))
    try #require(more == "claim.ledger_differs")
    let isApproved = try chain.attempt(chain.claim(name, .month, open))
    try #require(isApproved)
  }

  /// What the month pays and what is posted, once the last change is claimed too.
  private func paid(after order: [Step], _ naming: Naming, from start: TestChain) throws -> Int64 {
    var chain = start
    for step in order { try take(step, naming, on: &chain) }
    try claimMonth("N", on: &chain)
    return try claimed(on: chain) + chain.invoice("1").postedFen
  }

  /// Orders with the same beginning share its blocks.
  private func explore(
    _ left: [Step], after done: [Step], _ naming: Naming, on chain: TestChain
  ) throws -> Int {
    if done.contains(.invoice) {
      let paid = try chain.claimableFen() + chain.invoice("1").postedFen
      #expect(paid <= 10_000, "\(done)")
    }
    guard !left.isEmpty else {
      #expect(try paid(after: [], naming, from: chain) <= 10_000, "\(done)")
      return 1
    }
    return try left.reduce(0) { count, step in
      var next = chain
      try take(step, naming, on: &next)
      return try count + explore(left.filter { $0 != step }, after: done + [step], naming, on: next)
    }
  }

  @Test("The fund's share and all postings stay within the invoice", arguments: Naming.allCases)
  func everyOrder(naming: Naming) throws {
    #expect(try explore(Step.allCases, after: [], naming, on: .pairs()) == 720)
  }

  @Test("An agreeing pair counts in its month, whichever comes first and whatever follows")
  func agreeing() throws {
    for naming in [Naming.bySettlement, .misspelt, .byInvoice] {
      for order in Self.orders([.invoice, .settlement]) {
        let steps = order + [.second, .posting, .claim]
        #expect(try paid(after: steps, naming, from: .pairs()) == 10_000, "\(naming) \(order)")
      }
    }
  }

  @Test("Version 1 pays the fund's share on top of the whole invoice")
  func version1() throws {
    let steps: [Step] = [.settlement, .invoice, .claim, .month]
    #expect(try paid(after: steps, .bySettlement, from: .pairs(rules: 1)) == 16_000)
    #expect(try paid(after: steps, .bySettlement, from: .pairs()) == 10_000)
  }

  @Test("Records of version 1 stay within the invoice once anybody has reserved them")
  func afterSwitch() throws {
    for naming in Naming.allCases {
      for order in Self.orders([.invoice, .settlement, .second, .posting]) {
        var chain = try TestChain.pairs(rules: 1)
        for step in order.prefix(3) { try take(step, naming, on: &chain) }
        try chain.givenRules()
        try take(order[3], naming, on: &chain)
        for name in ["460100:S1", "460100:S2", "460000:S1"] {
          let reserve = SettlementLink.with { $0.record = name }
          _ = try chain.submit("patient", chain.call("settlement", "reserve", reserve))
        }
        _ = try chain.submit("patient", chain.reserve(invoice: "1"))
        #expect(try paid(after: [.claim], naming, from: chain) <= 10_000, "\(naming) \(order)")
      }
    }
  }
}
