internal import Cryptography
internal import LedgerModel
internal import Wire

// U5, U6. A person or unit consents, and takes that back.

extension AuthorisationContract {
  /// U5. Any member asks for its organisation. A request reserves nothing.
  static let request = Method(
    "request", arguments: AuthorisationRequest.self,
    transition: Transition(from: [], to: "requested", needsAnother: false),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      try call.name.checkRandomName("name")
      try call.facts.check(by: scope.caller, atMs: scope.timeMs)
      let asset = asset(call.name)
      if let known = scope.value(of: asset, as: AuthorisationState.self) {
        let isSame = known.by == scope.caller.id && known.facts.encoded == call.facts.encoded
        throw Refusal(
          isSame ? Records.duplicate : Records.conflict, field: "name", value: call.name)
      }
      var state = AuthorisationState()
      state.facts = call.facts
      state.by = scope.caller.id
      try scope.append(to: asset, "request", value: state, details: call.facts)
    })

  /// U5. The registrar of a person's account has just checked who they are, and registers their
  /// consent.
  static let accept = Method(
    "accept", roles: [AccountContract.registrar], arguments: AuthorisationAccept.self,
    transition: Transition(from: ["requested"], to: "granted", needsAnother: false),
    touches: { call in
      [asset(call.name), AccountContract.accounts.asset(call.account)]
    },
    derives: { call, state in
      list(of: call.account, state(asset(call.name)))
    },
    perform: { (call, scope) throws(Refusal) in
      var state = try scope.authorisation(call.name, .requested)
      let account = try scope.ownAccount(call.account).1
      let check = account.check
      guard check.outcome == .verified, check.purpose == call.name,
        scope.timeMs - min(scope.timeMs, check.timeMs) <= Limit.identityMs
      else { throw Refusal(unverified, field: "account", value: call.account) }
      guard scope.timeMs < state.facts.expiresMs else {
        throw Refusal(expired, field: "expires_ms", value: "\(state.facts.expiresMs)")
      }
      if !call.records.isEmpty {
        guard state.facts.records.isEmpty else {
          throw Refusal(Records.malformed, field: "records", value: "\(call.records.count)")
        }
        state.facts.records = call.records
        try state.facts.checkRecords()
      }
      state.status = .granted
      state.registrar = scope.caller.organisation
      state.grantedMs = scope.timeMs
      var grantor = RecordSubjects()
      var subject = RecordSubject()
      subject.tag = ([UInt8](hex: call.account) ?? []).data
      grantor.subjects = [subject]
      grantor.by = scope.caller.id
      // The person's tag is for few: the details do not have it.
      try scope.append(
        to: asset(call.name), "accept", value: state, closed: grantor, details: state.facts)
      for list in list(of: call.account, state) {
        var totals = scope.value(of: list, as: RecordTotals.self) ?? RecordTotals()
        totals.records += 1
        var listed = RecordListed()
        listed.record = call.name
        try scope.append(to: list, "accept", value: totals, details: listed)
      }
    })

  /// U5. The person says no, or nobody knows who they are.
  static let refuse = Method(
    "refuse", roles: [AccountContract.registrar], arguments: AuthorisationRefuse.self,
    transition: Transition(from: ["requested"], to: "refused", needsAnother: false),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      if !call.reason.isEmpty { try call.reason.checkText("reason") }
      var state = try scope.authorisation(call.name, .requested)
      state.status = .refused
      state.registrar = scope.caller.organisation
      try scope.append(to: asset(call.name), "refuse", value: state, details: call)
    })

  /// U6. From this block on nobody uses it, and nodes hand out nothing for it.
  static let revoke = Method(
    "revoke", arguments: AuthorisationRefuse.self,
    transition: Transition(from: ["requested", "granted"], to: "revoked", needsAnother: false),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      if !call.reason.isEmpty { try call.reason.checkText("reason") }
      var state = try scope.authorisation(call.name, .requested, .granted)
      let organisation = scope.caller.organisation
      guard
        organisation == state.facts.grantee
          || organisation == state.registrar
            && scope.caller.roles.contains(AccountContract.registrar)
      else { throw Refusal(Records.notOwner, field: "member", value: scope.caller.id) }
      state.status = .revoked
      try scope.append(to: asset(call.name), "revoke", value: state, details: call)
    })

  /// The authorisations of a person, by the year in which they end.
  private static func list(of account: String, _ state: AssetState?) -> [AssetID] {
    state.flatMap { try? AuthorisationState(strict: $0.value, limit: Limits.valueBytes) }
      .map { list(of: account, $0) } ?? []
  }

  private static func list(of account: String, _ state: AuthorisationState) -> [AssetID] {
    [UInt8](hex: account).map { tag in
      [Records.list(of: name, tag: tag, year: UInt32(dayAtMs: state.facts.expiresMs) / 10_000)]
    } ?? []
  }
}

extension CallScope {
  func authorisation(
    _ name: String, _ statuses: AuthorisationState.Status...
  ) throws(Refusal) -> AuthorisationState {
    let asset = AuthorisationContract.asset(name)
    guard let state = value(of: asset, as: AuthorisationState.self) else {
      throw Refusal(Records.notFound, field: "name", value: name)
    }
    guard statuses.contains(state.status) else {
      throw Refusal(Records.wrongStatus, field: "status", value: "\(state.status)")
    }
    return state
  }
}

extension AuthorisationFacts {
  /// U5. What is asked for is bounded in kind, time and number.
  fileprivate func check(by asker: Member, atMs time: UInt64) throws(Refusal) {
    guard grantee == asker.organisation else {
      throw Refusal(Records.malformed, field: "facts.grantee", value: grantee)
    }
    let known = kinds.allSatisfy { BuiltinContracts.assets(in: $0)?.hasContents ?? false }
    guard 1...8 ~= kinds.count, known else {
      throw Refusal(
        Records.malformed, field: "facts.kinds", value: kinds.joined(separator: ", "))
    }
    try checkRecords()
    try fromDate.checkPeriod(until: untilDate, "facts")
    try purpose.checkText("facts.purpose")
    guard expiresMs > time, expiresMs - time <= AuthorisationContract.Limit.termMs else {
      throw Refusal(Records.malformed, field: "facts.expires_ms", value: "\(expiresMs)")
    }
  }

  fileprivate func checkRecords() throws(Refusal) {
    let isKnown = { (record: String) in
      AssetID(named: record).map { kinds.contains($0.namespace) } ?? false
    }
    guard records.count <= AuthorisationContract.Limit.records, records.allSatisfy(isKnown) else {
      throw Refusal(Records.malformed, field: "facts.records", value: "\(records.count)")
    }
  }
}
