public import LedgerModel
package import LightVerifier
public import Wire

extension RemoteLedger {
  /// A node's proven answer about a position of the operation log. The caller checks the position.
  package func logRecord(at position: UInt64) async throws(LedgerClientFault)
    -> (facts: [ProvenFact], bundle: WireProofBundle)
  {
    let start = queryStart
    var bundle = try await asking { () async throws(ClientFault) in
      try await prover.logRecord(at: position)
    }
    let facts = try checked(&bundle, since: start).facts
    return (facts, bundle)
  }

  /// The event at a position of the operation log, with its proof.
  /// - Throws: `notProven` if the node shows a receipt, or another position.
  public func event(
    at position: UInt64
  ) async throws(LedgerClientFault) -> (event: AssetEvent, bundle: WireProofBundle) {
    let (facts, bundle) = try await logRecord(at: position)
    guard facts.count == 1, case .event(let event, position) = facts[0] else {
      throw .notProven(.otherAnswer(expected: "event \(position)", found: "something else"))
    }
    return (event, bundle)
  }

  /// The same for several positions, side by side. Those that the member may not see are left out.
  package func events(at positions: [UInt64]) async throws(LedgerClientFault)
    -> [(position: UInt64, event: AssetEvent, bundle: WireProofBundle)]
  {
    typealias Found = (position: UInt64, event: AssetEvent, bundle: WireProofBundle)
    return try await each(of: positions) {
      (ledger, position) async throws(LedgerClientFault) -> Found? in
      do throws(LedgerClientFault) {
        let (event, bundle) = try await ledger.event(at: position)
        return (position, event, bundle)
      } catch {
        guard error.isNotPermitted else { throw error }
        return nil
      }
    }.compactMap(\.self)
  }
}
