package import BuiltinContracts
package import LedgerModel

extension RemoteLedger {
  /// Records of one transaction: a block has room for the assets that they bring.
  private static let hitsAtOnce: Int = 1_024

  /// Says on a chain of version 2 that a search of their texts showed records to an operator. Those
  /// whose trail says so for today are left out.
  package func record(
    hits records: [AssetID], because reason: AuthorisationReason, by identity: Identity,
    timeMs: UInt64
  ) async throws(LedgerClientFault) {
    let known = try await messages(
      AuthorisationHitState.self,
      of: records.map { AuthorisationContract.asset(ofHits: $0, by: identity.member) })
    var rest = zip(records, known).filter { $1?.has(reason.operator, atMs: timeMs) != true }
      .map { "\($0.0)" }[...]
    while !rest.isEmpty {
      let names = Array(rest.prefix(Self.hitsAtOnce))
      rest = rest.dropFirst(names.count)
      let most = AuthorisationContract.Limit.records
      let calls = stride(from: 0, to: names.count, by: most).map { start in
        var call = AuthorisationHit()
        call.member = identity.member
        call.records = Array(names[start...].prefix(most))
        call.reason = reason
        return prepare(AuthorisationContract.name, "hit", call).call
      }
      for case .refused(let refused) in try await submit(calls, by: identity).map(\.outcome)
      where BuiltinContracts.code(refused.code)?.isDoneAlready != true {
        throw LedgerClientFault(refused)
      }
    }
  }
}
