public import BuiltinContracts
public import Cryptography
public import LedgerModel
internal import LightVerifier
internal import Wire

// Reading under somebody's authorisation: the records' owners release the keys for one use.

extension RemoteLedger {
  /// Asks for records under an authorisation; each record's trail says so.
  /// - Parameter name: Of the use, as for `open`.
  /// - Returns: The use, which the owners of the records answer.
  public func ask(
    for records: [String], under authorisation: String, because reason: AuthorisationReason,
    named name: String? = nil, by identity: Identity
  ) async throws(LedgerClientFault) -> String {
    try await requireUpgraded()
    var use = AuthorisationUse()
    use.name = name ?? randomBytes(16).hex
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
        last.records == records, last.reason == reason
      else { throw error }
      return last.name
    }
  }

  /// Releases the keys of this member's records to who asked for them, unless that was done.
  /// - Parameters:
  ///   - use: The asset of a use that names one of its records.
  ///   - registrars: Organisations whose word of a consent counts. Other uses are denied. If there
  ///     is none, those count that the chain names for the member's organisation.
  /// - Returns: Whether keys were released now.
  public func answer(
    _ use: AssetID, trusting registrars: [String] = [], by identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard let state = try await message(AuthorisationUseState.self, of: use).message,
      state.status == .asked, state.owners.contains(identity.member)
    else { return false }
    try await requireUpgraded()
    let reader = try await member(state.member)
    var answer = AuthorisationAnswer()
    answer.name = use.key
    if let denial = try await denial(of: state, trusting: registrars, as: identity) {
      answer.denied = denial
      try await submitOne(prepare(AuthorisationContract.name, "answer", answer), by: identity)
      return false
    }
    var withheld: LedgerClientFault?
    for (record, owner) in zip(state.use.records, state.owners)
    where owner == identity.member && state.keys(of: record) == nil {
      guard let asset = AssetID(named: record), let value = try await value(of: asset).fact else {
        continue
      }
      var contents: [ReadableContent] = []
      switch try await headsToRelease(of: [value], by: identity)[0] {
      case .success(let head): contents = head.contents(readableBy: identity.member)
      case .failure(let fault): withheld = fault
      }
      guard !contents.isEmpty else { continue }
      do {
        let keys = try contents.prefix(Limits.attachmentsPerCall).map { content in
          let key = try dataKey(of: content, for: identity)
          return try SealedContent.wrap(key, to: reader, suite: suite)
        }
        var released = AuthorisationKey()
        (released.record, released.key, released.further) = (record, keys[0], Array(keys[1...]))
        answer.keys.append(released)
      } catch let fault as LedgerClientFault {
        throw fault
      } catch let fault as CryptographyFault {
        throw .cryptography(fault)
      } catch {
        throw .cryptography(.libraryFailure(operation: "\(error)"))
      }
    }
    if !answer.keys.isEmpty {
      try await submitOne(prepare(AuthorisationContract.name, "answer", answer), by: identity)
    }
    if let withheld { throw withheld }
    return !answer.keys.isEmpty
  }

  /// The part of a consent for which its use gets no keys; `nil` if there is none.
  private func denial(
    of state: AuthorisationUseState, trusting registrars: [String], as identity: Identity
  ) async throws(LedgerClientFault) -> String? {
    let number = state.use.authorisation
    guard try await trusts(state.registrar, among: registrars, as: identity),
      try await !restsOnOtherCheck(number, as: identity)
    else { return "registrar" }
    guard !number.isEmpty else { return nil }
    // U12. Before its upgrade, a chain took a custodian's consent to all that its members own.
    let asset = AuthorisationContract.asset(number)
    let facts = try await message(AuthorisationState.self, of: asset).message?.facts
    return facts?.custodian.isEmpty == false && facts?.records.isEmpty == true ? "records" : nil
  }

  private func trusts(
    _ registrar: String, among own: [String], as identity: Identity
  ) async throws(LedgerClientFault) -> Bool {
    guard own.isEmpty else { return own.contains(registrar) }
    let standing = try await standing()
    let safeguards = standing.settings.safeguards
    return safeguards.registrars(of: try await member(identity.member).organisation).contains {
      standing.registers.speaks(registrar, for: $0)
    }
  }
}

// Consenting: the codes that persons show, and what a consent covers.
extension RemoteLedger {
  /// How one-time codes of this chain begin: `yilian:1:CHAIN:MEMBER:SECRET`.
  public var codePrefix: String { "yilian:1:\(genesis.lineageID.hex.prefix(8)):" }

  /// Registers a one-time code, as the registrar of an account.
  /// - Returns: What the person shows.
  public func issueCode(
    for account: String, by identity: Identity
  ) async throws(LedgerClientFault) -> String {
    let secret = randomBytes(16)
    var call = AuthorisationIssueCode()
    call.name = AuthorisationContract.name(
      ofCode: AuthorisationContract.code(ofSecret: secret).bytes)
    call.account = account
    try await submitOne(prepare(AuthorisationContract.name, "issueCode", call), by: identity)
    return "\(codePrefix)\(identity.member):\(secret.hex)"
  }

  /// What a request names of a code; `nil` if that is not of this chain.
  public func digest(ofCode code: String) -> Digest? {
    guard code.hasPrefix(codePrefix) else { return nil }
    return [UInt8](hex: String(code.suffix(32))).map { AuthorisationContract.code(ofSecret: $0) }
  }

  /// What a person or unit has of the kinds and days of a consent, each as `KIND/NAME`.
  public func records(
    coveredBy facts: AuthorisationFacts, concerning tags: [Digest], untilYear last: UInt32
  ) async throws(LedgerClientFault) -> [String] {
    try await records(
      of: facts.kinds, in: min(facts.fromDate / 10_000, last)...last, concerning: tags
    ).filter { value in
      let kind = value.asset.namespace
      guard let record = BuiltinContracts.record(value.value, in: kind), !record.isAnnulled,
        !record.head.contents.isEmpty,
        let date = BuiltinContracts.assets(in: kind)?.date(of: value.value)
      else { return false }
      return date >= facts.fromDate && (facts.untilDate == 0 || date <= facts.untilDate)
    }.map { "\($0.asset)" }
  }
}
