public import BuiltinContracts
internal import Cryptography
public import LedgerModel
internal import LightVerifier
internal import Wire

// What is sealed in records is opened only after that is on the ledger.

extension RemoteLedger {
  /// Says on the ledger that the member opens records, and why: the trail of each shows it. Nodes
  /// then hand out their contents to the member for a day. What it cannot open is left out.
  /// - Parameters:
  ///   - records: At most `AuthorisationContract.Limit.records`.
  ///   - name: 32 random hexadecimal digits; they are drawn if not given. Repeating a call with the
  ///     same name is no second use.
  /// - Returns: The use, which questions for the contents name.
  public func open(
    _ records: [AssetID], because reason: AuthorisationReason, named name: String? = nil,
    by identity: Identity
  ) async throws(LedgerClientFault) -> AssetID {
    let answer = try await values(of: records)
    var use = AuthorisationUse()
    use.name = name ?? randomBytes(16).hex
    use.reason = reason
    for value in answer.values.compactMap(\.self) {
      let name = "\(value.asset)"
      let contents = Records.head(of: value.value)?.contents(readableBy: identity.member) ?? []
      if !contents.isEmpty, !use.records.contains(name) { use.records.append(name) }
    }
    guard !use.records.isEmpty else {
      guard answer.values.contains(where: { $0 != nil }) else {
        throw .refused(Records.notFound, field: "record", value: records.first?.key ?? "")
      }
      throw .refused(Records.notReader, field: "member", value: identity.member)
    }
    let call = prepare(AuthorisationContract.name, "use", use).call
    let receipts = try await submit([call], at: answer.header.height, by: identity)
    if case .refused(let refused) = receipts.first?.outcome,
      BuiltinContracts.code(refused.code)?.isDoneAlready != true
    {
      throw LedgerClientFault(refused)
    }
    return AuthorisationContract.asset(ofUse: use.name)
  }

  /// The same for records of which some or all are public, and so need no use.
  /// - Parameter desk: Who opens them at the member.
  public func openUnlessPublic(
    _ records: [AssetID], for purpose: String, at desk: String, by identity: Identity
  ) async throws(LedgerClientFault) -> AssetID? {
    let sealed = records.filter { !$0.isPublic }
    guard !sealed.isEmpty else { return nil }
    return try await open(sealed, because: AuthorisationReason(purpose, by: desk), by: identity)
  }

  /// Opens a copy from another chain once more, for the reason of a use that a node has refused.
  /// A desk may adopt the copy at any moment, and no earlier use covers its new content (U3).
  /// - Returns: `nil` unless that is the only fault of the use.
  func renew(
    _ use: AssetID, of record: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> AssetID? {
    guard use == AuthorisationContract.asset(ofUse: use.key),
      let state = try await unlessRefused({
        try await message(AuthorisationUseState.self, of: use).message
      }),
      state.member == identity.member, state.use.authorisation.isEmpty,
      state.use.records.contains("\(record)"),
      timeMs < state.timeMs + AuthorisationContract.Limit.useMs,
      let value = try await value(of: record).fact, try recordHead(value).hasOrigin
    else { return nil }
    return try await open([record], because: state.use.reason, by: identity)
  }
}
