import BuiltinContracts
import Clocks
import LedgerClient
import LedgerModel
import Synchronization

@testable import ChainWorkflows
@testable import PaymentWorkflows

// A province goes back to a state before a payment that its bank has made.
extension Play {
  /// Keeps the state to go back to. No neighbour sees a later one, so the channels stay usable.
  func prepareLoss(in matter: Matter) {
    guard matter.losesPayment, matter.deeds.insert("backup").inserted else { return }
    let chain = nation[matter.home]
    chain.backUp()
    olderState = chain.node.backup.withLock { $0 }
    nation.isolated = chain.name
  }

  func losePayment(of matter: Matter) async throws -> Bool {
    guard matter.losesPayment, !paidLines(of: matter).isEmpty, let state = olderState.take()
    else { return false }
    let bureau = bureau(matter.home)
    bureau.chain.node.backup.withLock { $0 = state }
    try await bureau.chain.restore()
    nation.history.append("\(matter.home) loses a payment")
    bureau.loseBatches()
    if try await bureau.chain.ledger.settings().has(.successorChecks) {
      try await comparison(on: bureau.chain).begin()
    }
    bureau.chain.backUp()
    nation.isolated = nil
    nation.pass(seconds: 0)
    return true
  }

  /// The bank states its orders, and the governors end the holds of the channels.
  func compareAfterLoss(at bureau: Bureau) async throws {
    guard !bureau.lostOrders.isEmpty else { return }
    let holds = try await bureau.chain["governor"].comparison()
    if !holds.banks.isEmpty { try await bureau.chain["bank"].compare(orders: bureau.lostOrders) }
    for neighbour in holds.neighbours {
      try await comparison(on: bureau.chain).end(neighbour.hold, because: "no packet was lost")
    }
  }

  private func comparison(on chain: MemoryChain) async throws -> ChainComparison {
    var clock = chain.clock
    clock.sleep = { _ in try chain.enactDecisions() }
    let all = chain.governors.map { one in Governor(member: one) { chain[one.id].identity } }
    return try await ChainComparison(
      JointDecision(on: chain.ledger, clock: clock) { _ in }, by: all, hours: 1)
  }
}
