internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// The right by which somebody else than the patient holds the account (代领). The second person
/// states it, and the reason of the confirmation keeps it.
package enum PayeeRelation: String, CaseIterable, Sendable {
  /// The patient named this holder and account, with a code by SMS.
  case proxy
  /// These show their originals to the second person. A carer acts for a patient who cannot.
  case guardian, heir, carer

  /// The beginning of the confirmation's reason.
  var statement: String { "holder: \(rawValue)." }
}

extension RemoteLedger {
  /// The version of a claim in its first payment, if it had one payee and took no step twice.
  private static let plainVersion: UInt32 = 7

  /// The claims that had another payee before their present one.
  func withChangedPayee(among claims: [String: ClaimState]) async throws -> Set<String> {
    let names = claims.filter { $1.hasPayee && $1.head.version > Self.plainVersion }.keys.sorted()
    var changed: Set<String> = []
    for case let value? in try await allValues(of: names.map(ClaimContract.payee)) {
      // Its events are entries and openings. Few claims have a second entry, and need their trail.
      let openings = Records.head(of: value.value)?.openings.map { UInt64($0.count) } ?? []
      guard value.leaf.sequence > openings.reduce(0, +) else { continue }
      let commitments = try await payeeSteps(of: value.asset.key).map(\.commitment)
      if Set(commitments).count > 1 { changed.insert(value.asset.key) }
    }
    return changed
  }

  /// The relation that the second person stated for a claim's present payee.
  func relation(ofPayee claim: ClaimState, named name: String) async throws -> PayeeRelation? {
    guard !claim.payee.confirmedBy.isEmpty, let confirmation = try await payeeSteps(of: name).last
    else { return nil }
    return PayeeRelation.allCases.first { confirmation.reason.hasPrefix($0.statement) }
  }

  /// The entries and confirmations of a claim's payees, the oldest first.
  private func payeeSteps(of name: String) async throws -> [ClaimNamePayee] {
    let events = try await trail(of: Claims.asset(name)).fact?.events ?? []
    return events.filter { $0.operation == ClaimMethods.namePayee.name }
      .compactMap { try? ClaimNamePayee(strict: $0.details, limit: Limits.argumentBytes) }
  }
}
