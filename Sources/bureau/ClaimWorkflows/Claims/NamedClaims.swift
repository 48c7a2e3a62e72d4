package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

extension Session {
  /// The claims of these names. An unknown one is empty, and the contract refuses its step.
  package func claims(named names: [String]) async throws -> Named<ClaimState> {
    let states = try await ledger.messages(ClaimState.self, of: names.map(Claims.asset))
    return zip(names, states).map { ($0, $1 ?? ClaimState()) }
  }
}

extension Named<ClaimState> {
  /// Each claim's granted amount, or the requested one before its assessment.
  package var amounts: [(name: String, fen: Int64)] {
    map { name, claim in (name, claim.facts.hasAssessment ? claim.grantedFen : claim.facts.askedFen)
    }
  }
}
