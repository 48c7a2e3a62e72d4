package import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// One opening of a record's sealed contents.
package struct RecordAccess: Encodable {
  package var time: String
  package var record: String
  package var member: String
  package var purpose: String
  package var `operator`: String
}

extension Session {
  /// A search of a person's records covers this year and so many years before it.
  static let pastYearsSearched: UInt32 = 29

  /// Records on the ledger that the member opens records that it may read.
  /// - Parameter person: A staff number or a desk; `nil` for the member.
  /// - Returns: The use, under which nodes hand out the contents.
  package func open(_ records: [AssetID], for purpose: String, by person: String?) async throws
    -> AssetID
  {
    let reason = AuthorisationReason(purpose, by: person ?? identity.member)
    return try await ledger.open(records, because: reason, by: identity)
  }

  /// The same, where all of one person's looks at these records on one day are one reading.
  package func openForToday(_ records: [AssetID], for purpose: String, by person: String?)
    async throws -> AssetID
  {
    let reader = person ?? identity.member
    // The blinding is secret, so no stranger can use the name up beforehand.
    let secret = try await ledger.blindIndex(for: identity).payeeBlinding(ofClaim: purpose).hex
    let lines = [identity.member, reader, secret, "\(today.number)"] + records.map(\.key)
    return try await ledger.open(
      records, because: AuthorisationReason(purpose, by: reader),
      named: String(Digest(ofLines: lines).hex.prefix(32)), by: identity)
  }

  /// Asks the owners of records for their keys under a consent (调阅), and waits for them.
  /// - Parameter name: The name of the use; asking again under it is the same use.
  /// - Returns: The use, with its status when the wait ended.
  package func ask(
    for records: [String], under consent: String, purpose: String, by person: String?,
    named name: String, waitSeconds: Int
  ) async throws -> (use: AssetID, status: AuthorisationUseState.Status) {
    let reason = AuthorisationReason(purpose, by: person ?? identity.member)
    let use = AuthorisationContract.asset(
      ofUse: try await ledger.ask(
        for: records, under: consent, because: reason, named: name, by: identity))
    let state = try await ledger.wait(seconds: waitSeconds, for: use) {
      (state: AuthorisationUseState) in state.status != .asked
    }
    return (use, state?.status ?? .asked)
  }

  /// Releases the keys of the member's records for one use.
  /// - Parameter deniesStale: Denies a use on the ledger if its consent has expired or changed,
  ///   instead of throwing. No retry cures these, and a rival could fill a to-do list with them.
  /// - Returns: Whether keys were released.
  @discardableResult
  package func answer(_ use: AssetID, trusting registrars: [String], deniesStale: Bool) async throws
    -> Bool
  {
    let reasons = [
      "authorisation.expired": "expired", "authorisation.not_asked": "changed",
      "authorisation.outside_scope": "changed",
    ]
    do throws(LedgerClientFault) {
      return try await ledger.answer(use, trusting: registrars, by: identity)
    } catch {
      guard deniesStale, case .refused(let code, _, _, _) = error, let reason = reasons[code] else {
        throw error
      }
      try await deny(use, because: reason)
      return false
    }
  }

  package func deny(_ use: AssetID, because reason: String) async throws {
    let plan = AuthorisationMethods.answer {
      $0.name = use.key
      $0.denied = reason
    }
    try await submit(plan)
  }

  /// All openings of a person's records of a year, or of the last 30 years, the oldest first.
  package func accesses(of owner: AccountOwner, in year: UInt32?) async throws -> [RecordAccess] {
    let currentYear = thisYear
    let kinds = BuiltinContracts.all.map(\.name).filter {
      BuiltinContracts.assets(in: $0)?.hasContents ?? false
        && BuiltinContracts.assets(in: Records.list(of: $0, tag: [], year: 0).namespace) != nil
    }
    let years = (year ?? currentYear - Self.pastYearsSearched)...(year ?? currentYear)
    var accesses: [RecordAccess] = []
    let records = try await ledger.records(of: kinds, in: years, concerning: tags(of: owner))
    let trails = try await ledger.each(of: records) { try await $0.trail(of: $1.asset).fact }
    for (record, trail) in zip(records, trails) {
      for event in trail?.events ?? [] where event.operation == "use" {
        let reason = try AuthorisationReason(strict: event.details, limit: Limits.valueBytes)
        accesses.append(
          RecordAccess(
            time: isoTime(event.timeMs), record: "\(record.asset)", member: event.actor,
            purpose: reason.purpose, operator: reason.operator))
      }
    }
    return accesses.sorted { ($0.time, $0.record) < ($1.time, $1.record) }
  }
}
