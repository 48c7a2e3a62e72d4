internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

/// The moments of the steps that change an institution's due. Each trail is read once.
struct DecidingSteps {
  private static let operations: Set<String> = [
    "put", "revoke", "refund", "void", "confirm", "uphold", "approve", "withdraw", Annulment.method,
  ]

  private let ledger: RemoteLedger
  private var trails: [AssetID: [AssetEvent]] = [:]

  init(on ledger: RemoteLedger) { self.ledger = ledger }

  /// The last such step with any of these records.
  mutating func last(of records: [AssetID]) async throws -> EventMoment {
    var newest = EventMoment()
    for record in records {
      let steps = try await trail(of: record).filter { Self.operations.contains($0.operation) }
      newest = steps.map(EventMoment.init).reduce(newest, max)
    }
    return newest
  }

  /// The last approval of a month, adjustment or clearing of a fund that still holds.
  /// - Parameter isCalculated: Leaves the months out.
  mutating func lastApproval(in year: InstitutionYear, of fund: RecordFund, isCalculated: Bool)
    async throws -> EventMoment
  {
    let claims = year.granted(in: fund).filter { _, claim in
      claim.facts.isAdjustment || claim.facts.business == .clearing
        || (claim.facts.isMonthly && !isCalculated)
    }
    let names = Set(claims.map(\.name))
    guard !names.isEmpty else { return EventMoment() }
    return try await trail(of: year.party.month.month(of: fund).year).filter {
      $0.operation == "claim" && names.contains(RecordListed(stored: $0.details)?.record ?? "")
    }.map(EventMoment.init).reduce(EventMoment(), max)
  }

  private mutating func trail(of asset: AssetID) async throws -> [AssetEvent] {
    if let known = trails[asset] { return known }
    let events = try await ledger.events(of: asset, since: 0)
    trails[asset] = events
    return events
  }
}
