internal import Cryptography
internal import LedgerModel
internal import Wire

// U1 to U3, U7. Who opens records says so first. Who only has an authorisation gets the keys from
// the records' owners, for one use.

extension AuthorisationContract {
  /// U1, U2. A member says which records it opens, and why (调阅). Each record's trail has that as
  /// an event.
  static let use: Method = use(in: 3).since(
    3, replacing: use(in: 2).since(2, replacing: use(in: 1)))

  private static func use(in rules: UInt64) -> Method {
    Method(
      "use", arguments: AuthorisationUse.self,
      touches: { call in
        [asset(ofUse: call.name)] + (call.authorisation.isEmpty ? [] : [asset(call.authorisation)])
      },
      // Looked up only when the call's turn comes: a block has room for so many (X9).
      derives: { call, state in
        let records =
          call.records.count <= Limit.records
          ? call.records.compactMap { record($0, in: rules) } : []
        guard !call.authorisation.isEmpty else { return records }
        // A custodian consents for what its own members own.
        let owners = records.compactMap { state($0).flatMap { Records.head(of: $0.value) }?.owner }
        return records + Set(owners).sorted().map(Member.asset)
          + (rules < 3 ? [] : checks(behind: call.authorisation, state))
      },
      perform: { (call, scope) throws(Refusal) in
        try call.check()
        let asset = asset(ofUse: call.name)
        if let known = scope.value(of: asset, as: AuthorisationUseState.self) {
          let isSame = known.member == scope.caller.id && known.use.encoded == call.encoded
          throw Refusal(
            isSame ? Records.duplicate : Records.conflict, field: "name", value: call.name)
        }
        var state = AuthorisationUseState()
        state.use = call
        state.member = scope.caller.id
        state.status = call.authorisation.isEmpty ? .answered : .asked
        state.timeMs = scope.timeMs
        let consent = try call.authorisation.isEmpty ? nil : scope.takeConsent(for: call)
        if consent != nil {
          let records = call.records.compactMap { record($0, in: rules) }
          try scope.checkPatientsAct(behind: call.authorisation, for: records)
        }
        state.registrar = consent?.registrar ?? ""
        var opened: Set<AssetID> = []
        for (index, name) in call.records.enumerated() {
          let field = "records[\(index)]"
          guard let record = record(name, in: rules), opened.insert(record).inserted else {
            throw Refusal(
              record(name, in: rules) == nil ? cannotOpen : Records.malformed, field: field,
              value: record(name, in: rules) == nil ? name : "\(name) twice")
          }
          if let consent {
            let content = try scope.ask(record, consent, details: call.reason, field: field)
            state.contents.append(content.digest.bytes.data)
            state.owners.append(content.owner)
          } else {
            guard let content = try scope.open(record, "use", details: call.reason) else {
              throw Refusal(cannotOpen, field: field, value: name)
            }
            state.contents.append(content.bytes.data)
          }
        }
        try scope.append(to: asset, "use", value: state, details: call)
      })
  }

  /// U7. Owners release the keys of their records to who asked, or deny them.
  static let answer: Method = answer(in: 2).since(2, replacing: answer(in: 1))

  private static func answer(in rules: UInt64) -> Method {
    Method(
      "answer", arguments: AuthorisationAnswer.self,
      touches: { call in [asset(ofUse: call.name)] },
      derives: { call, state in
        guard let use = state(asset(ofUse: call.name)).flatMap({ useState($0.value) }) else {
          return []
        }
        return use.use.records.compactMap { record($0, in: rules) }
          + [asset(use.use.authorisation), Member.asset(use.member)]
          + Set(use.owners).sorted().map(Member.asset)
      },
      perform: { (call, scope) throws(Refusal) in
        let asset = asset(ofUse: call.name)
        guard var state = scope.value(of: asset, as: AuthorisationUseState.self),
          state.owners.contains(scope.caller.id)
        else { throw Refusal(Records.notFound, field: "name", value: call.name) }
        guard state.status == .asked, scope.timeMs - state.timeMs < Limit.useMs else {
          throw Refusal(notAsked, field: "name", value: call.name)
        }
        guard call.denied.isEmpty else {
          try call.denied.checkText("denied")
          state.status = .denied
          return try scope.append(to: asset, "answer", value: state, details: call)
        }
        // What was checked when it was asked for holds now as well.
        let consent = try scope.consent(to: state.use.authorisation)
        let reader = try scope.member(state.member, field: "member")
        for (index, key) in call.keys.enumerated() {
          let field = "keys[\(index)]"
          guard let place = state.use.records.firstIndex(of: key.record),
            state.owners[place] == scope.caller.id, let record = record(key.record, in: rules),
            scope.bytes(of: record).flatMap(Records.head)?.owner == scope.caller.id,
            !state.keys.contains(where: { $0.record == key.record })
          else { throw Refusal(notAsked, field: "\(field).record", value: key.record) }
          let content = try scope.check(record, consent, field: "\(field).record")
          guard content.digest.bytes == state.contents[place].octets else {
            throw Refusal(notAsked, field: "\(field).record", value: key.record)
          }
          guard key.further.count < Limits.attachmentsPerCall else {
            throw Refusal(.tooLarge, field: "\(field).further", value: "\(key.further.count)")
          }
          for key in [key.key] + key.further {
            try scope.check(key, recipient: reader, field: "\(field).key")
          }
          state.keys.append(key)
        }
        if state.keys.count == state.use.records.count {
          state.status = .answered
          state.timeMs = scope.timeMs
        }
        try scope.append(to: asset, "answer", value: state, details: call)
      })
  }

  /// The record of this name, if a version of the rules knows sealed content in it.
  static func record(_ name: String, in rules: UInt64) -> AssetID? {
    guard let record = AssetID(named: name),
      let kind = BuiltinContracts.assets(in: record.namespace), kind.hasContents,
      kind.since <= rules
    else { return nil }
    return record
  }
}

/// An authorisation in force, with whose records it is about.
struct Consent {
  let facts: AuthorisationFacts
  let grantor: RecordSubjects
  let registrar: String
}

extension CallScope {
  fileprivate func consent(to name: String) throws(Refusal) -> Consent {
    let asset = AuthorisationContract.asset(name)
    guard let state = value(of: asset, as: AuthorisationState.self),
      state.isInForce(atMs: timeMs)
    else { throw Refusal(AuthorisationContract.expired, field: "authorisation", value: name) }
    return Consent(facts: state.facts, grantor: subjects(of: asset), registrar: state.registrar)
  }

  /// U2. One use less of an authorisation of the caller's organisation.
  fileprivate mutating func takeConsent(for use: AuthorisationUse) throws(Refusal) -> Consent {
    let consent = try consent(to: use.authorisation)
    var state = try authorisation(use.authorisation, in: [.granted])
    guard state.facts.grantee == caller.organisation else {
      throw Refusal(
        AuthorisationContract.expired, field: "authorisation", value: use.authorisation)
    }
    try checkPurpose(use.reason.purpose, of: state.facts)
    guard state.facts.uses == 0 || state.used < state.facts.uses else {
      throw Refusal(AuthorisationContract.usedUp, field: "uses", value: "\(state.used)")
    }
    state.used += 1
    try append(
      to: AuthorisationContract.asset(use.authorisation), "use", value: state, details: use)
    return consent
  }

  /// R33. One use of a consent, for a record that leaves in a packet.
  mutating func release(
    _ record: AssetID, under authorisation: String, because reason: AuthorisationReason
  ) throws(Refusal) {
    var use = AuthorisationUse()
    use.records = ["\(record)"]
    use.reason = reason
    use.authorisation = authorisation
    let consent = try takeConsent(for: use)
    _ = try check(record, consent, field: "packet.body")
  }

  /// U2. Whether a person consented to a record being read, and its main content.
  fileprivate func check(
    _ record: AssetID, _ consent: Consent, field: String
  ) throws(Refusal) -> (digest: Digest, owner: String) {
    let facts = consent.facts
    let kind = BuiltinContracts.assets(in: record.namespace)
    guard facts.kinds.contains(record.namespace),
      facts.records.isEmpty || facts.records.contains("\(record)"),
      let value = bytes(of: record), let date = kind?.date(of: value),
      facts.fromDate <= date, facts.untilDate == 0 || date <= facts.untilDate,
      let known = BuiltinContracts.record(value, in: record.namespace), !known.isAnnulled,
      case let head = known.head, isGrantors(record, head, consent),
      let content = head.contents.first,
      let digest = Digest(content.attachment.octets)
    else {
      throw Refusal(AuthorisationContract.outsideScope, field: field, value: "\(record)")
    }
    return (digest, head.owner)
  }

  /// Whether the record concerns the person who consented, or a member of the custodian owns it.
  private func isGrantors(_ record: AssetID, _ head: RecordHead, _ consent: Consent) -> Bool {
    guard consent.facts.custodian.isEmpty else {
      return (try? member(head.owner, field: "owner"))?.organisation == consent.facts.custodian
    }
    let tags = consent.grantor.subjects.map(\.tag)
    return subjects(of: record).subjects.contains { tags.contains($0.tag) }
  }

  /// U2. Appends to a record's trail that its content is asked for.
  fileprivate mutating func ask(
    _ record: AssetID, _ consent: Consent, details: AuthorisationReason, field: String
  ) throws(Refusal) -> (digest: Digest, owner: String) {
    let content = try check(record, consent, field: field)
    try countOpening(of: record, "use", details: details)
    return content
  }
}

extension AuthorisationUse {
  /// U1. Everything but the records is well formed.
  fileprivate func check() throws(Refusal) {
    try name.checkRandomName("name")
    guard 1...AuthorisationContract.Limit.records ~= records.count else {
      throw Refusal(Records.malformed, field: "records", value: "\(records.count)")
    }
    try reason.check()
  }
}

extension AuthorisationReason {
  /// U1. Both texts are well formed.
  func check() throws(Refusal) {
    try purpose.checkText("reason.purpose")
    try self.operator.checkText("reason.operator")
  }
}

extension AuthorisationUseState {
  /// U3. Whether it says that the member opens the record as it is now. A record that got another
  /// main content, or whose name went to another record, is opened anew.
  func opens(_ opening: AssetKind.Opening) -> Bool {
    let age = opening.timeMs - min(opening.timeMs, timeMs)
    guard status == .answered, member == opening.member, age < AuthorisationContract.Limit.useMs,
      // An owner's or reader's own right ends with it.
      !use.authorisation.isEmpty || opening.isReader
    else { return false }
    return zip(use.records, contents).contains { record, content in
      AssetID(named: record) == opening.record && content.octets == opening.content.bytes
    }
  }

  /// The keys that a record's owner released, and who that was.
  public func keys(of record: String) -> (keys: [RecordWrappedKey], wrapper: String)? {
    guard let place = use.records.firstIndex(of: record), owners.indices.contains(place),
      let key = keys.first(where: { $0.record == record })
    else { return nil }
    return ([key.key] + key.further, owners[place])
  }
}
