internal import BuiltinContracts
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Projection
internal import Synchronization
internal import Workflows

// Batches that are ordered, and that their bank has not answered.
extension Desk {
  private static let openOrdersMax: Int = 1_000

  /// Notes how long they wait. After a restore each becomes a to-do.
  /// - Returns: `false` while a restored desk's projection is too far behind for that.
  func checkOrders(as member: Member) async throws -> Bool {
    guard member.roles.contains(FundContract.treasurer) else { return true }
    let (isRestored, logSize) = (
      try await state.read { try $0.holdsOrders() }, try await watch.keepUp()
    )
    if isRestored, try await position() < logSize { return false }
    let names = try await keys(
      of: Funds.name, where: "status", isAmong: ["ORDERED"], limit: Self.openOrdersMax
    ).values.joined()
    var times: [String: UInt64] = [:]
    for name in names {
      if isRestored { try await flows.follow(Job(.askBank, [Funds.asset(name)])) }
      times[name] = findings.withLock { $0.orderedMs[name] }
    }
    let new = names.filter { times[$0] == nil }
    let orders = try await ledger.each(of: new) {
      try await $0.trail(of: Funds.asset($1)).fact?.events.last { $0.operation == "order" }
    }
    for (name, order) in zip(new, orders) { times[name] = order?.timeMs }
    findings.withLock { [times] in $0.orderedMs = times }
    if isRestored { try await state.write { try $0.releaseOrders() } }
    return true
  }

  /// Refuses another file of a batch that a lost desk may have sent, until a person has decided.
  func checkBankWasAsked(about name: String, _ batch: FundState) async throws {
    guard batch.status == .ordered else { return }
    let job = Job(.askBank, [Funds.asset(name)])
    if try await state.read({ try $0.holdsOrders() || $0.row(.todos, job.id) != nil }) {
      throw Obstacle.askBank(about: name)
    }
  }
}
