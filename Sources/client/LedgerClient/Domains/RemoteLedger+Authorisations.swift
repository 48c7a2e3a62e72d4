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
    do throws(LedgerClientFault) {
      try await submitOne(prepare(AuthorisationContract.name, "use", use), by: identity)
      return use.name
    } catch {
      // The last use is good for a day: its owners may have answered only after the reader left.
      guard case .refused("authorisation.used_up", _, _, _) = error,
        let event = try await trail(of: AuthorisationContract.asset(authorisation), most: 1).fact?
          .events.last, event.actor == identity.member,
        let last = try? AuthorisationUse(strict: event.details, limit: Limits.valueBytes),
        last.records == records
      else { throw error }
      return last.name
    }
  }

  /// Releases the keys of this member's records to who asked for them, unless that was done.
  /// - Parameters:
  ///   - use: The asset of a use that names one of its records.
  ///   - registrars: Organisations whose word of a consent counts; all if there is none. Other uses
  ///     are denied.
  /// - Returns: Whether keys were released now.
  public func answer(
    _ use: AssetID, trusting registrars: [String] = [], by identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard let state = try await message(AuthorisationUseState.self, of: use).message,
      state.status == .asked
    else { return false }
    let reader = try await member(state.member)
    var answer = AuthorisationAnswer()
    answer.name = use.key
    guard registrars.isEmpty || registrars.contains(state.registrar) else {
      answer.denied = "registrar"
      try await submitOne(prepare(AuthorisationContract.name, "answer", answer), by: identity)
      return false
    }
    for (record, owner) in zip(state.use.records, state.owners)
    where owner == identity.member && state.keys(of: record) == nil {
      guard let asset = AssetID(named: record),
        let head = try await value(of: asset).fact.flatMap({ Records.head(of: $0.value) }),
        case let contents = head.contents(readableBy: identity.member), !contents.isEmpty
      else { continue }
      do {
        let keys = try contents.prefix(Limits.attachmentsPerCall).map { content in
          let key = try SealedContent.dataKey(
            content.key, of: identity, grantor: content.wrapper, suite: suite)
          return try SealedContent.wrap(key, to: reader, suite: suite)
        }
        var released = AuthorisationKey()
        (released.record, released.key, released.further) = (record, keys[0], Array(keys[1...]))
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
