internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Synchronization
internal import Workflows

extension Rule {
  /// A publication has changed for days that may have claims (P9). Comparing a year opens its
  /// invoices, so a handler does that, and then closes the job.
  static let correctYear: Rule = Rule(
    name: "correctYear", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { _, _ in true }, perform: { _, _ in })
}

/// The copies whose first codes came after the last approval of a claim, so none rests on them.
/// A copy that is forgotten, as by a restart, only makes a needless to-do.
final class UnusedCopies: Sendable {
  private static let namesMax: Int = 1_024

  private let names: Mutex<Set<String>> = Mutex([])

  /// Takes the log's next event.
  /// - Returns: Whether it is of such a copy.
  func follow(_ event: AssetEvent) -> Bool {
    names.withLock { names in
      switch event.asset.namespace {
      case Claims.name where ClaimStep.approvals.contains(event.operation): names = []
      case PublicationContract.received where event.sequence == 0 && names.count < Self.namesMax:
        names.insert(event.asset.key)
      default: break
      }
      return names.contains(event.asset.key)
    }
  }
}

extension FlowContext {
  /// Leaves a to-do for each publication that these events change for days up to their own.
  func noteBackdatedChanges(among events: LogEvents, except unused: UnusedCopies) async throws {
    let changes = events.filter { _, event in
      !unused.follow(event) && event.asset == Publications.asset(event.asset.key)
        && ["approve", "setItems", PublicationContract.backdating].contains(event.operation)
    }
    for asset in changes.assets {
      let events = changes.filter { $0.event.asset == asset }
      guard let first = events.first, let last = events.last else { continue }
      var days: [UInt32] = []
      for event in try await ledger.events(ofPublication: asset.key, from: first.event.sequence)
      where event.sequence <= last.event.sequence {
        days.append(try await ledger.firstDay(changedBy: event))
        if event.operation == "setItems" { days.append(PublicationChange(event)?.fromDate ?? 0) }
      }
      let firstDay = LedgerDay(days.firstStatedDay)
      try await noteChange(of: asset, from: firstDay, by: last.event, at: last.position)
    }
  }

  private func noteChange(
    of asset: AssetID, from day: LedgerDay, by event: AssetEvent, at position: UInt64
  ) async throws {
    let today = LedgerDay(atMs: event.timeMs)
    guard day.number != 0, day <= today, try await hasGrantedClaims(at: position) else { return }
    let years = Set([day.year, today.year]).sorted().map { "\($0)" }.joined(separator: "–")
    try await leave(
      Job(.correctYear, [asset], details: ["years": years]),
      because: Obstacle(fault: LedgerClientFault(BenefitCause.backdated, "years", years)))
  }

  private func hasGrantedClaims(at position: UInt64) async throws -> Bool {
    try await find(including: position) {
      try await $0.keys(
        of: Claims.name, where: "status", isAmong: ["APPROVED", "PAYING", "PAID"], limit: 1)
    }.values.contains { !$0.isEmpty }
  }
}
