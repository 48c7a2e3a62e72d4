internal import Cryptography
internal import LedgerModel
internal import Wire

// U5, U6, U10. A person, a unit or a custodian consents, and takes that back.

extension AuthorisationContract {
  private static let grantors = [AccountContract.registrar, AccountContract.reviewer]

  /// U5. Any member asks for its organisation. A request reserves nothing.
  static let request = Method(
    "request", arguments: AuthorisationRequest.self,
    transition: Transition(from: [], to: "requested", needsAnother: false),
    touches: { call in [asset(call.name), call.facts.codeAsset].compactMap(\.self) },
    perform: { (call, scope) throws(Refusal) in
      guard call.facts.grantee.utf8.elementsEqual(scope.caller.organisation.utf8) else {
        throw Refusal(Records.malformed, field: "facts.grantee", value: call.facts.grantee)
      }
      var state = try scope.newAuthorisation(call.name, call.facts)
      try scope.checkLevels(of: call.facts)
      var person = RecordSubjects()
      if let code = call.facts.codeAsset {
        state.registrar = try scope.redeem(code, for: call.name)
        person = scope.subjects(of: code)
      }
      try scope.append(
        to: asset(call.name), "request", value: state, closed: person, details: call.facts)
    })

  /// U10. One more level at the custodian, by a reviewer who had no part in it yet.
  static let approve = Method(
    "approve", roles: [AccountContract.reviewer], arguments: AuthorisationDecision.self,
    transition: Transition(from: ["requested"], to: "requested", needsAnother: true),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      var state = try scope.authorisation(decidedBy: call, .requested)
      try scope.checkNextReviewer(of: state)
      state.facts.levels = scope.levels(of: state.facts)
      guard state.approvers.count < state.facts.levels else {
        throw Refusal(Records.duplicate, field: "facts.levels", value: "\(state.facts.levels)")
      }
      state.approvers.append(scope.caller.id)
      try scope.append(to: asset(call.name), "approve", value: state, details: call)
    })

  /// U5, U10. The registrar of a person's account registers their consent, or a custodian gives its
  /// own.
  static let accept = Method(
    "accept", roles: grantors, arguments: AuthorisationAccept.self,
    transition: Transition(from: ["requested"], to: "granted", needsAnother: false),
    touches: { call in [asset(call.name), AccountContract.accounts.asset(call.account)] },
    derives: { call, state in
      state(asset(call.name))
        .flatMap { try? AuthorisationState(strict: $0.value, limit: Limits.valueBytes) }
        .map { $0.facts.lists(of: call.account) + $0.facts.assets(of: call.tags) } ?? []
    },
    perform: { (call, scope) throws(Refusal) in
      var state = try scope.authorisation(call.name, in: [.requested])
      if !call.records.isEmpty {
        guard state.facts.records.isEmpty else {
          throw Refusal(Records.malformed, field: "records", value: "\(call.records.count)")
        }
        try scope.checkChoosesForOthers(state.facts)
        state.facts.records = call.records
        try state.facts.checkRecords()
      }
      try scope.grant(call.name, state, for: call.account, tags: call.tags, "accept")
    })

  /// U5. A person consents to a reader who did not ask on the ledger, as at a counter.
  static let grant = Method(
    "grant", roles: [AccountContract.registrar], arguments: AuthorisationGrant.self,
    transition: Transition(from: [], to: "granted", needsAnother: false),
    touches: { call in
      [asset(call.name), AccountContract.accounts.asset(call.account)]
        + call.facts.lists(of: call.account) + call.facts.assets(of: call.tags)
    },
    perform: { (call, scope) throws(Refusal) in
      guard call.facts.code.isEmpty else {
        throw Refusal(
          Records.malformed, field: "facts.code", value: "\(call.facts.code.count) bytes")
      }
      let state = try scope.newAuthorisation(call.name, call.facts)
      try scope.grant(call.name, state, for: call.account, tags: call.tags, "grant")
    })

  /// U5. The person or the custodian says no.
  static let refuse = Method(
    "refuse", roles: grantors, arguments: AuthorisationDecision.self,
    transition: Transition(from: ["requested"], to: "refused", needsAnother: false),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      var state = try scope.authorisation(decidedBy: call, .requested)
      try scope.checkGrantor(of: state)
      state.status = .refused
      state.registrar = scope.caller.organisation
      try scope.append(to: asset(call.name), "refuse", value: state, details: call)
    })

  /// U6. From this block on nobody uses it, and nodes hand out nothing for it.
  static let revoke = Method(
    "revoke", arguments: AuthorisationDecision.self,
    transition: Transition(from: ["requested", "granted"], to: "revoked", needsAnother: false),
    touches: { call in [asset(call.name)] },
    perform: { (call, scope) throws(Refusal) in
      var state = try scope.authorisation(decidedBy: call, .requested, .granted)
      if scope.caller.organisation != state.facts.grantee { try scope.checkGrantor(of: state) }
      state.status = .revoked
      try scope.append(to: asset(call.name), "revoke", value: state, details: call)
    })
}

extension CallScope {
  fileprivate func newAuthorisation(
    _ name: String, _ facts: AuthorisationFacts
  ) throws(Refusal) -> AuthorisationState {
    try name.checkRandomName("name")
    try facts.check(among: standing.roster, atMs: timeMs)
    if let known = value(of: AuthorisationContract.asset(name), as: AuthorisationState.self) {
      let isSame = known.by == caller.id && known.facts.encoded == facts.encoded
      throw Refusal(isSame ? Records.duplicate : Records.conflict, field: "name", value: name)
    }
    var state = AuthorisationState()
    state.facts = facts
    state.by = caller.id
    return state
  }

  /// Puts an authorisation in force, and on the person's list.
  fileprivate mutating func grant(
    _ name: String, _ asked: AuthorisationState, for account: String, tags: [String],
    _ operation: String
  ) throws(Refusal) {
    var person = RecordSubjects()
    var state = asked
    if asked.facts.custodian.isEmpty {
      try checkGrantor(of: asked)
      let signed = signedCheck(of: account, for: name)
      if signed == nil { try checkRegistrar(of: asked.facts) }
      person = try verified(account, for: name)
      if let signed { try rely(on: signed, for: &state) }
      if try ownAccount(account).1.facts.type != .unitCode { try checkPatientsAct(signed) }
      if has(.consentTags) { person.subjects += try subjects(tags, beside: account) }
    } else {
      try checkNextReviewer(of: asked)
      let levels = levels(of: asked.facts)
      guard asked.approvers.count == levels else {
        throw Refusal(
          AuthorisationContract.levelsMissing, field: "facts.levels",
          value: "\(asked.approvers.count)/\(levels)")
      }
      try checkNamesRecords(asked.facts)
    }
    guard timeMs < asked.facts.expiresMs else {
      throw Refusal(
        AuthorisationContract.expired, field: "expires_ms", value: "\(asked.facts.expiresMs)")
    }
    state.status = .granted
    state.registrar = caller.organisation
    state.grantedMs = timeMs
    // The person's tag is for few: the details do not have it.
    try append(
      to: AuthorisationContract.asset(name), operation, value: state, closed: person,
      details: state.facts)
    for list in person.subjects.flatMap({ state.facts.lists(of: $0.tag.octets.hex) }) {
      var totals = value(of: list, as: RecordTotals.self) ?? RecordTotals()
      totals.records += 1
      var listed = RecordListed()
      listed.record = name
      try append(to: list, operation, value: totals, details: listed)
    }
  }

  /// The holder of an account, whose identity the caller has just checked for this authorisation.
  private func verified(_ account: String, for name: String) throws(Refusal) -> RecordSubjects {
    let check = try ownAccount(account).1.check
    guard check.outcome == .verified, check.purpose == name,
      timeMs - min(timeMs, check.timeMs) <= AuthorisationContract.Limit.identityMs
    else { throw Refusal(AuthorisationContract.unverified, field: "name", value: name) }
    let (person, ofCode) = (grantor(account), subjects(of: AuthorisationContract.asset(name)))
    guard ofCode.subjects.isEmpty || ofCode.isSame(as: person) else {
      throw Refusal(AuthorisationContract.otherPerson, field: "name", value: name)
    }
    return person
  }

  /// U18. One tag for each other index key, but none of a closed or another registrar's account.
  private func subjects(_ tags: [String], beside account: String) throws(Refusal)
    -> [RecordSubject]
  {
    for tag in tags { try tag.checkTag("tags") }
    let generations = Set(([account] + tags).map { $0.prefix(2) })
    guard tags.count <= AuthorisationContract.Limit.tags, generations.count > tags.count else {
      throw Refusal(Records.malformed, field: "tags", value: "\(tags.count)")
    }
    return tags.filter {
      bytes(of: AccountContract.accounts.asset($0)) == nil || (try? ownAccount($0)) != nil
    }.flatMap { grantor($0).subjects }
  }

  /// The holder of an account, as a closed part names them.
  func grantor(_ account: String) -> RecordSubjects {
    var (subject, grantor) = (RecordSubject(), RecordSubjects())
    subject.tag = ([UInt8](hex: account) ?? []).data
    grantor.subjects = [subject]
    grantor.by = caller.id
    return grantor
  }

  /// The caller is a reviewer of the custodian, or the person's registrar. A request without a code
  /// says nothing of the person yet, so any registrar may be theirs.
  fileprivate func checkGrantor(of state: AuthorisationState) throws(Refusal) {
    let (role, organisation) =
      state.facts.custodian.isEmpty
      ? (AccountContract.registrar, state.registrar)
      : (AccountContract.reviewer, state.facts.custodian)
    guard caller.roles.contains(role),
      organisation.isEmpty || standing.registers.speaks(caller.organisation, for: organisation)
    else { throw Refusal(AuthorisationContract.notGrantor, field: "member", value: caller.id) }
  }

  fileprivate func checkNextReviewer(of state: AuthorisationState) throws(Refusal) {
    guard !state.facts.custodian.isEmpty else {
      throw Refusal(AuthorisationContract.notGrantor, field: "member", value: caller.id)
    }
    try checkGrantor(of: state)
    guard state.by != caller.id, !state.approvers.contains(caller.id) else {
      throw Refusal(Records.sameMember, field: "member", value: caller.id)
    }
  }

  fileprivate func authorisation(
    decidedBy decision: AuthorisationDecision, _ statuses: AuthorisationState.Status...
  ) throws(Refusal) -> AuthorisationState {
    if !decision.reason.isEmpty { try decision.reason.checkText("reason") }
    return try authorisation(decision.name, in: statuses)
  }

  func authorisation(
    _ name: String, in statuses: [AuthorisationState.Status]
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
  /// The list of a person's authorisations that end in the same year; none for a custodian.
  fileprivate func lists(of account: String) -> [AssetID] {
    guard custodian.isEmpty, let tag = [UInt8](hex: account), tag.count == Digest.byteCount else {
      return []
    }
    let year = UInt32(dayAtMs: expiresMs) / 10_000
    return [Records.list(of: AuthorisationContract.name, tag: tag, year: year)]
  }

  /// The accounts and lists of a grantor's further tags.
  fileprivate func assets(of tags: [String]) -> [AssetID] {
    tags.prefix(AuthorisationContract.Limit.tags).flatMap {
      [AccountContract.accounts.asset($0)] + lists(of: $0)
    }
  }

  /// U5. What is asked for is bounded in kind, time and number.
  fileprivate func check(among roster: Roster, atMs time: UInt64) throws(Refusal) {
    guard roster.contains(grantee) else {
      throw Refusal(Records.malformed, field: "facts.grantee", value: grantee)
    }
    guard custodian.isEmpty || roster.contains(custodian) && code.isEmpty else {
      throw Refusal(Records.malformed, field: "facts.custodian", value: custodian)
    }
    guard levels <= (custodian.isEmpty ? 0 : AuthorisationContract.Limit.levels) else {
      throw Refusal(Records.malformed, field: "facts.levels", value: "\(levels)")
    }
    // No consent covers the kinds of later versions.
    let known = kinds.allSatisfy {
      BuiltinContracts.assets(in: $0).map { $0.hasContents && $0.since == 1 } ?? false
    }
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
