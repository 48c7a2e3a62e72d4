internal import LedgerModel
internal import LightVerifier

// A hub has a lane of each sort for each province, and most changes concern one province at most.
// Its lanes first look at values that they share. Only a lane that may have work reads anew.

extension Forwarder {
  /// Whether a lane must handle these changes. A change after them has its own turn.
  /// - Parameters:
  ///   - others: The assets that lanes of other channels will ask for.
  ///   - needsWork: Judges the values of `assets` in some states after the changes.
  func mayConcern(
    _ changes: [LogChange], judging assets: [AssetID], with others: [AssetID] = [],
    _ needsWork: ([ProvenValue?]) -> Bool
  ) async throws -> Bool {
    guard registers.isHub, ledger.followed != nil, let position = changes.map(\.position).max()
    else { return true }
    return needsWork(try await ledger.values(of: assets, after: position, with: others))
  }
}
