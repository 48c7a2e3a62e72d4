public import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import LightVerifier
internal import Wire

// Reading under somebody's authorisation: the records' owners release the keys for one use.

extension RemoteLedger {
  /// Asks for records under an authorisation; each record's trail says so.
  /// - Returns: The use, which the owners of the records answer.
  public func ask(
    for records: [String], under authorisation: String, because reason: AuthorisationReason,
    by identity: Identity
  ) async throws(LedgerClientFault) -> String {
    var use = AuthorisationUse()
    use.name = randomBytes(16).hex
    use.records = records
    use.reason = reason
    use.authorisation = authorisation
    try await submitOne(prepare(AuthorisationContract.name, "use", use), by: identity)
    return use.name
  }

  /// Releases the keys of this member's records to who asked for them, unless that was done.
  /// - Parameter use: The asset of a use that names one of its records.
  /// - Returns: Whether keys were released now.
  public func answer(_ use: AssetID, by identity: Identity) async throws(LedgerClientFault) -> Bool
  {
    guard let state = try await message(AuthorisationUseState.self, of: use).message,
      state.status == .asked
    else { return false }
    let reader = try await member(state.member)
    var answer = AuthorisationAnswer()
    answer.name = use.key
    for (record, owner) in zip(state.use.records, state.owners)
    where owner == identity.member && state.key(of: record) == nil {
      guard let asset = AssetID(named: record),
        let head = try await value(of: asset).fact.flatMap({ Records.head(of: $0.value) }),
        let content = head.contents(readableBy: identity.member).first
      else { continue }
      do {
        let key = try SealedContent.dataKey(
          content.key, of: identity, grantor: content.wrapper, suite: suite)
        var released = AuthorisationKey()
        released.record = record
        released.key = try SealedContent.wrap(key, to: reader, suite: suite)
        answer.keys.append(released)
      } catch let fault as SealingFault {
        throw .sealing(fault)
      } catch let fault as CryptographyFault {
        throw .cryptography(fault)
      } catch {
        throw .cryptography(.libraryFailure(operation: "\(error)"))
      }
    }
    guard !answer.keys.isEmpty else { return false }
    try await submitOne(prepare(AuthorisationContract.name, "answer", answer), by: identity)
    return true
  }
}
