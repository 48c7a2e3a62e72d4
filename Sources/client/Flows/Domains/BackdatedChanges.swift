internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A publication has changed for days that may have claims (P9). Comparing a year opens its
  /// invoices, so a handler does that, and then closes the job.
  static let correctYear: Rule = Rule(
    name: "correctYear", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { _, _ in true }, perform: { _, _ in })
}

extension FlowContext {
  /// Leaves a to-do for each publication that these events change for days up to their own.
  func noteBackdatedChanges(among events: LogEvents) async throws {
    let own = events.filter { _, event in
      event.asset == Publications.asset(event.asset.key)
        && ["approve", "setItems"].contains(event.operation)
    }
    for asset in own.assets {
      let events = own.filter { $0.event.asset == asset }
      guard let last = events.last else { continue }
      let day = try await changes(madeBy: events.map(\.event)).map(\.fromDate).firstStatedDay
      try await noteChange(of: asset, from: day, by: last.event, at: last.position)
    }
    let copied = events.filter { _, event in
      event.asset.namespace == PublicationContract.items && event.operation == "receive"
        && event.sequence > 0
    }
    let copies = Dictionary(grouping: copied) {
      $0.event.asset.key.split(separator: ":").prefix(2).joined(separator: ":")
    }
    for (name, events) in copies.sorted(by: { $0.key < $1.key }) {
      guard let last = events.last else { continue }
      let day = try await ledger.firstDay(ofCopy: name, changedBy: events.map(\.event))
      try await noteChange(
        of: Publications.asset(name), from: day, by: last.event, at: last.position)
    }
  }

  private func noteChange(
    of asset: AssetID, from day: UInt32, by event: AssetEvent, at position: UInt64
  ) async throws {
    let today = CalendarDate(atMs: event.timeMs).number
    guard day != 0, day <= today, try await hasGrantedClaims(at: position) else { return }
    let years = Set([day / 10_000, today / 10_000]).sorted().map { "\($0)" }.joined(separator: "–")
    try await leave(
      Job(.correctYear, [asset], details: ["years": years]),
      because: Obstacle(fault: LedgerClientFault(BenefitCause.backdated, "years", years)))
  }

  /// The changes that some events of one publication have put in force.
  private func changes(madeBy events: [AssetEvent]) async throws -> [PublicationChange] {
    var changes: [PublicationChange] = []
    for event in events where event.operation == "approve" {
      changes += try await ledger.changes(of: event.asset.key, approvedAt: event.sequence)
        .map(\.change)
    }
    guard let first = events.first(where: { $0.operation == "setItems" }) else { return changes }
    return try await changes
      + ledger.events(ofPublication: first.asset.key, from: first.sequence)
      .filter { $0.operation == "setItems" }.compactMap { PublicationChange($0) }
  }

  private func hasGrantedClaims(at position: UInt64) async throws -> Bool {
    try await find(including: position) {
      try await $0.keys(
        of: Claims.name, where: "status", isAmong: ["APPROVED", "PAYING", "PAID"], limit: 1)
    }.values.contains { !$0.isEmpty }
  }
}
