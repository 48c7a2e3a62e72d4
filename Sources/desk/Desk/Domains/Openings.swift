internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Desk {
  /// Long enough to read a record and save its files, and too short for a second visit.
  private static let readingMs: UInt64 = 30 * 60_000

  /// The use that the call names, if it is this operator's recent reading of the record: its
  /// files, its layout and its print are one reading. Any other call is a reading of its own.
  func continuedUse(of record: AssetID, _ call: Call) async throws -> AssetID {
    if let name = call.fields["use"]?.text, !name.isEmpty {
      try Problem.check(name: name, of: "use")
      let asset = AuthorisationContract.asset(ofUse: name)
      if let (state, ageMs) = try await state(ofUse: asset), ageMs < Self.readingMs,
        state.member == identity.member, state.use.reason.operator == call.user.name,
        state.use.records.contains("\(record)"), try await isInForce(state.use.authorisation)
      {
        return asset
      }
    }
    return try await use(of: record, call)
  }

  private func state(ofUse asset: AssetID) async throws -> (AuthorisationUseState, UInt64)? {
    do {
      let (state, answer) = try await ledger.message(AuthorisationUseState.self, of: asset)
      return state.map { ($0, answer.header.timeMs - min(answer.header.timeMs, $0.timeMs)) }
    } catch {
      guard error.isNotPermitted else { throw error }
      return nil
    }
  }

  /// A consent that was revoked since the opening ends the reading. An own right has no name.
  private func isInForce(_ authorisation: String) async throws -> Bool {
    guard !authorisation.isEmpty else { return true }
    let asset = AssetID(namespace: AuthorisationContract.name, key: authorisation)
    return try await ledger.message(AuthorisationState.self, of: asset).message?.status != .revoked
  }
}
