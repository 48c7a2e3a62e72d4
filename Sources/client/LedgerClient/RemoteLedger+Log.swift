public import LedgerModel
internal import LightVerifier
public import Wire

extension RemoteLedger {
  /// The event at a position of the operation log, with its proof.
  /// - Throws: `notProven` if the node shows a receipt, or another position.
  public func event(
    at position: UInt64
  ) async throws(LedgerClientFault) -> (event: AssetEvent, bundle: WireProofBundle) {
    let seen = seenState
    var bundle = try await asking { () async throws(ClientFault) in
      try await prover.logRecord(at: position)
    }
    let facts = try checked(&bundle, since: seen).facts
    guard facts.count == 1, case .event(let event, position) = facts[0] else {
      throw .notProven(.otherAnswer(expected: "event \(position)", found: "something else"))
    }
    return (event, bundle)
  }
}
