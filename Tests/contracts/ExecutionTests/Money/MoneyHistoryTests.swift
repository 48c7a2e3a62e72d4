import BuiltinContracts
import Foundation
import LedgerModel
import Testing
import Wire

/// Random histories of all money operations on three chains (docs/spec/36-funds.md, "Invariants").
struct MoneyHistoryTests {
  /// `YILIAN_MONEY_OPERATIONS=1000000` for a long run.
  private static let operations =
    ProcessInfo.processInfo.environment["YILIAN_MONEY_OPERATIONS"].flatMap { Int($0) } ?? 12_000

  @Test("Whatever honest, careless and rival members do, no money is paid twice, lost or stuck")
  func histories() throws {
    let template = try TestChain.money()
    var (operations, seed, done) = (0, UInt64(0), [String: Int]())
    while operations < Self.operations {
      seed += 1
      let history = try MoneyHistory(seed: seed, like: template)
      #expect(throws: Never.self, "seed \(seed)") {
        for _ in 0..<1_200 { try history.step() }
        try history.windUp(bySuccessors: seed.isMultiple(of: 2))
        try checkCopies(history)
      }
      operations += history.operations
      done.merge(history.done, uniquingKeysWith: +)
      for chain in history.chains {
        for (_, claim) in chain.all("claim", ClaimState.self) {
          done["\(claim.facts.business) \(claim.status)", default: 0] += 1
          if !claim.shared.isEmpty { done["abroad \(claim.status)", default: 0] += 1 }
        }
      }
    }
    print("money: \(operations) operations in \(seed) histories, \(done.sorted { $0 < $1 })")
    // A history that gets nowhere would prove nothing.
    let wanted = [
      "fund.stop", "fund.release", "fund.correct", "fund.reconcile", "fund.return",
      "claim.annulReview", "statement.uphold", "remote recovered", "abroad paid", "month paid",
      "clearing paid", "makeUp paid",
    ]
    #expect(wanted.filter { done[$0] == nil } == [])
  }

  @Test("A contract that forgot a payment would not get past these checks")
  func canary() throws {
    let history = try MoneyHistory(seed: 1, like: .money())
    let chain = history.chains[0]
    var paid: (name: String, state: ClaimState)?
    while paid == nil {
      try history.step()
      paid = chain.all("claim", ClaimState.self).first { $0.state.status == .paid }
    }
    let name = try #require(paid).name
    var claim = try #require(paid).state
    claim.status = .approved
    chain.apply([
      PendingEvent(
        asset: ClaimContract.asset(name), operation: "", value: claim.encoded, details: [],
        actor: "")
    ])
    #expect(throws: MoneyInvariants.Broken.self) { try history.check(0) }
  }

  /// Once packets have arrived, the chain of the applicant has each non-local claim as it is.
  private func checkCopies(_ history: MoneyHistory) throws {
    for (index, chain) in history.chains.enumerated().dropFirst() {
      let claims = chain.all("claim", ClaimState.self).filter { $0.name.hasPrefix("460100") }
      for (name, _) in claims { history.forward(claim: name, from: index) }
      try history.channels[index - 1].back.drain()
      for (name, claim) in claims {
        let copy = history.chains[0].records["claim"]?[name] as? ClaimState
        guard claim.facts.business == .remote else {
          #expect(copy == nil, "\(name)")
          continue
        }
        #expect(copy?.status == claim.status && copy?.facts == claim.facts, "\(name)")
      }
    }
  }
}
