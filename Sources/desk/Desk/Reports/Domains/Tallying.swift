internal import BuiltinContracts
internal import Cryptography
internal import Flows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import SwiftProtobuf
internal import Workflows

extension Desk {
  static let tallier: String = "reports"
  /// Frequent operations on invoices that change no posting.
  private static let untallied: Set<String> = ["putBlue", "putDetail", "attribute", "use", "print"]

  /// Keeps the tallies of reports current. Its place is in the database, and goes with them.
  var tallying: Follower {
    Follower(name: Self.tallier, namespaces: [InvoiceContract.name, ClaimContract.name]) { [self] in
      let stored = try await projection.reading { try $0.tallyProgress() }
      return LogPlace(position: stored.position, history: stored.history)
    } rewind: { [projection] _ in
      try await projection.writing { try $0.deleteTallies() }
      return LogPlace()
    } handle: { [self] all, stride in
      let events = all.filter { _, event in
        event.asset.namespace == InvoiceContract.name
          ? !Self.untallied.contains(event.operation)
          : TalliedValues.stageAfter[event.operation] != nil
      }
      let values = try await talliedValues(for: events)
      // Values can be newer than the events that named them.
      let place = try await stride.place(knowing: events.isEmpty ? 0 : ledger.provenLogSize)
      let byRecord = Dictionary(grouping: events) { "\($0.event.asset)" }
      try await projection.writing { projection in
        try projection.tally(
          byRecord.keys.sorted(), from: stride.start.position, next: stride.next,
          history: place.history
        ) { record, before, counted in
          let new = byRecord[record, default: []].filter { $0.position >= counted }
          return new.first.map { values.entries(of: $0.event.asset, before: before, events: new) }
            ?? before
        }
      }
      return place
    }
  }

  /// Keeps who makes a posting: the ledger names only the member. The posting does not wait for
  /// the database, and counts for its member if the note is lost.
  func noteClerk(of transaction: Transaction, by call: Call) {
    let (clerk, name) = (call.user.person, transaction.id.hex)
    Task { [projection] in try? await projection.writing { try $0.note(clerk, under: name) } }
  }

  /// Adds those of the records that the member may see, and the settlements of posted invoices.
  func read(_ assets: [AssetID], into values: inout TalliedValues) async throws {
    var linked: Set<AssetID> = []
    for value in try await followersSession.visible(assets).values {
      let key = value.asset.key
      switch BuiltinContracts.record(value.value, in: value.asset.namespace) {
      case let claim as ClaimState: values.claims[key] = claim
      case let settlement as SettlementState: values.settlements[key] = settlement.facts
      case let invoice as InvoiceState:
        values.invoices[key] = invoice
        guard !invoice.postings.isEmpty, let settlement = invoice.settlement else { continue }
        if values.settlements[settlement] == nil { linked.insert(Settlements.asset(settlement)) }
      default: continue
      }
    }
    if !linked.isEmpty { try await read(Array(linked), into: &values) }
  }

  /// An institution's claim has only its code, and its settlements have its name.
  private func names(ofInstitutions all: [String], knownAt position: UInt64) async throws
    -> [String: String]
  {
    let codes = Set(all).subtracting([""])
    guard !codes.isEmpty else { return [:] }
    // Else a new desk would count claims before it has the rows of their settlements.
    await wait { followers[Self.projector()].position > position }
    let keys = try await projection.reading { projection in
      try codes.flatMap { code in
        let filter = Projection.Filter(
          column: "institution", comparison: .equal, value: .text(code))
        return try projection.search(
          Settlements.name, filters: [filter], text: nil, before: nil, limit: 1)
      }
    }
    let facts = try await followersSession.visible(keys.map { Settlements.asset($0.key) }).values
      .compactMap { SettlementState(stored: $0.value)?.facts }
      .filter { !$0.institutionName.isEmpty }
    return Dictionary(facts.map { ($0.institution, $0.institutionName) }) { first, _ in first }
  }

  private func talliedValues(for events: LogEvents) async throws -> TalliedValues {
    var values = TalliedValues()
    try await read(events.assets, into: &values)
    let approvals = events.filter { ClaimStep.approvals.contains($0.event.operation) }
    let approved = approvals.compactMap { values.claims[$0.event.asset.key]?.facts }
    let corrected = approved.filter { $0.records.isEmpty && !$0.corrects.isEmpty }.map(\.corrects)
    try await read(Set(corrected).map(Claims.asset), into: &values)
    let named = (approved + corrected.compactMap { values.claims[$0]?.facts }).flatMap(\.records)
    try await read(Array(Set(named).subtracting(events.assets)), into: &values)
    values.institutionNames = try await names(
      ofInstitutions: approved.map(\.institution), knownAt: approvals.last?.position ?? 0)
    let own = events.map(\.event).filter {
      values.invoices[$0.asset.key]?.postings.isEmpty == false
    }
    guard !own.isEmpty else { return values }
    values.clerks = try await projection.reading {
      try $0.notes(under: own.map(\.transactionID.hex))
    }
    return values
  }
}
