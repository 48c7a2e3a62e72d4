internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

// Checks that a desk user may take in an application.
extension Permit {
  /// The counter makes a new claim as 零星报销, and takes only the applicant's own invoices.
  package func check(_ application: Application, asClaim name: String) async throws {
    var business = ClaimFacts.Business.scattered
    if let claim = try await visible(Claims.asset(name)).flatMap({ ClaimState(stored: $0.value) }) {
      try await check(claim: name)
      business = claim.facts.business
    }
    let scope = try scope(business.rawValue)
    let tags = try await ownTags(of: .person(application.applicant.identityNumber))
    try await check(accounts: tags.map(\.hex), scope)
    try await check(records: application.settlements.map(Settlements.asset), mayBeNew: true, scope)
  }
}
