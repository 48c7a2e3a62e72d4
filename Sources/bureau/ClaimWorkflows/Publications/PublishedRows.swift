internal import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

/// The approved rows of a publication, for each of their periods. Each cell has only its new value.
package struct PublishedRows: Encodable, Sendable {
  private static let codesMax: Int = 200
  private static let rowsMax: Int = 2_000

  package let rows: [ChangedRow]
  /// Whether there may be further rows. Asking for their code finds them.
  package let partial: Bool

  /// - Parameter code: Only this one. Otherwise a policy's insurances, and the codes changed last.
  package init(of name: String, code: String? = nil, on ledger: RemoteLedger) async throws {
    let asset = Publications.asset(name)
    let state = try await ledger.existing(PublicationState.self, asset)
    var codes = Set([code].compactMap { $0.map { RecordNumber.of($0) } })
    let isPolicy = state.facts.sort == .policy
    if code == nil {
      let events = try await ledger.trail(of: asset, most: 1).fact?.events ?? []
      codes.formUnion(
        events.compactMap { PublicationChange($0) }.flatMap(\.codes).suffix(Self.codesMax))
      if isPolicy { codes.formUnion(PolicyTable.insurances) }
    }
    let all = try await ledger.codes(codes.sorted(), of: name).approved.compactMap(\.self)
      .flatMap { ChangedRow.rows(from: PublicationItemState(), to: $0) }
    rows = Array(all.prefix(Self.rowsMax))
    // Earlier rules and copies keep no list of a publication's codes.
    partial = code == nil && !isPolicy || all.count > rows.count
  }
}
