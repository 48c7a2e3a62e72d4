internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel

/// The grantee and purpose that an SMS shows beside its code. The provider says so in the id of its
/// outcome, so a registrar cannot spend another code on a consent for its own organisation.
package struct ShownConsent: Codable, Sendable {
  let grantee: String
  let purpose: String

  package init(grantee: String, purpose: String) {
    self.grantee = grantee
    self.purpose = purpose
  }
}

extension Session {
  /// The terms that a requested consent's SMS shows; `nil` if no consent is named.
  package func shownConsent(_ number: String) async throws -> ShownConsent? {
    guard !number.isEmpty else { return nil }
    let facts = try await ledger.authorisation(number).state.facts
    return ShownConsent(grantee: facts.grantee, purpose: facts.purpose)
  }
}
