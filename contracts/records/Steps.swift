internal import LedgerModel
internal import Wire

// J9 to J13. How records begin, change and end: kinds declare their statuses and who may do what.

extension RecordKind {
  /// J9. Who speaks for a record's name records it, once.
  /// - Parameters:
  ///   - role: Of which the caller needs to be.
  ///   - again: Ended records of these statuses may begin anew.
  ///   - beginning: The status in which a record begins, if that depends on its facts.
  ///   - check: Whether the facts are well formed.
  func put<Call: Recording>(
    _ arguments: Call.Type, named method: String = "put", by role: String,
    to status: State.Status, again statuses: [State.Status] = [],
    beginning: (@Sendable (State.Facts) -> State.Status)? = nil,
    check: @escaping @Sendable (State.Facts) throws(Refusal) -> Void
  ) -> Method where Call.Facts == State.Facts {
    Method(
      method, roles: [role], arguments: Call.self,
      transition: Transition(
        from: statuses.map { "\($0)" }, to: "\(status)", needsAnother: false),
      touches: { call in
        [asset(call.draft.name), Member.asset(call.draft.owner)]
          + lists(of: call.draft.subjects, call.facts)
      },
      perform: { (call, scope) throws(Refusal) in
        let asset = asset(call.draft.name)
        try scope.checkDraft(call.draft, newRecord(call.facts), of: self)
        try check(call.facts)
        try call.draft.subjects.check("draft.subjects")
        let known = scope.value(of: asset, as: State.self)
        if let known, known.status != .annulled, !statuses.contains(known.status) {
          throw known.isThere(as: call)
        }
        var record = newRecord(call.facts)
        record.status = beginning?(call.facts) ?? status
        // The right record goes on where an annulled one ended.
        record.head.version = known?.head.version ?? 0
        record.head.after = record.head.version
        record.head.destinations = known?.head.destinations ?? []
        try scope.fill(&record.head, from: call.draft, isPublic: isPublic)
        var subjects = call.draft.subjects
        if !subjects.subjects.isEmpty { subjects.by = scope.caller.id }
        try scope.write(
          record, of: self, at: asset, method, details: call.withoutSubjects, subjects: subjects)
      })
  }

  /// J10. A new version replaces facts and contents. Whom the record concerns stays, and so does
  /// its status. Earlier versions are in the trail.
  func update<Call: Recording>(
    _ arguments: Call.Type, by role: String, in statuses: [State.Status],
    if condition: @escaping @Sendable (State, State.Facts) throws(Refusal) -> Void = { _, _ in },
    check: @escaping @Sendable (State.Facts) throws(Refusal) -> Void
  ) -> Method where Call.Facts == State.Facts {
    Method(
      "update", roles: [role], arguments: Call.self,
      touches: { call in [asset(call.draft.name), Member.asset(call.draft.owner)] },
      derives: { call, state in
        let known = state(asset(call.draft.name))
        return lists(of: known) + lists(of: known.subjects, call.facts)
      },
      perform: { (call, scope) throws(Refusal) in
        try scope.checkDraft(call.draft, newRecord(call.facts), of: self)
        try check(call.facts)
        var (asset, record) = try scope.record(call.draft.name, of: self)
        try condition(record, call.facts)
        let owner = call.draft.owner.isEmpty ? scope.caller.id : call.draft.owner
        if statuses.contains(record.status), record.head.owner == owner, record.isSame(as: call),
          call.draft.subjects == RecordSubjects()
        {
          throw Refusal(Records.duplicate, field: "draft.name", value: call.draft.name)
        }
        try record.check(version: call.draft.version, field: "draft.version", in: statuses)
        guard call.draft.subjects == RecordSubjects() else {
          throw Refusal(
            Records.otherSubject, field: "draft.subjects",
            value: "\(call.draft.subjects.subjects.count) subjects")
        }
        record.facts = call.facts
        try scope.fill(&record.head, from: call.draft, isPublic: isPublic)
        try scope.write(record, of: self, at: asset, "update", details: call)
      })
  }

  /// J11. A step changes a record's status, and nothing else unless the kind says so.
  /// - Parameters:
  ///   - needsAnother: Whether another member must take it than those who worked on the record.
  ///   - besides: Further assets that `effect` reads or changes.
  ///   - effect: Refuses, or does what the step means beside the status.
  func step(
    _ step: String, by role: String, _ statuses: [State.Status], to status: State.Status,
    needsAnother: Bool = false, besides: @escaping @Sendable (State) -> [AssetID] = { _ in [] },
    effect: @escaping @Sendable (inout State, inout CallScope) throws(Refusal) -> Void = { _, _ in }
  ) -> Method {
    Method(
      step, roles: [role], arguments: RecordStep.self,
      transition: Transition(
        from: statuses.map { "\($0)" }, to: "\(status)", needsAnother: needsAnother),
      touches: { call in [asset(call.record)] },
      derives: { call, state in
        let known = state(asset(call.record))
        return lists(of: known) + (record(in: known).map(besides) ?? [])
      },
      perform: { (call, scope) throws(Refusal) in
        try call.check()
        // First: others learn nothing of the record.
        if case .number = naming { try scope.checkRegister(name, call.record, field: "record") }
        var (asset, record) = try scope.record(call.record, of: self)
        if case .tag(let place) = naming {
          try scope.checkRegister(name, place(record), field: "record")
        }
        let caller = scope.caller.id
        if record.status == status, record.head.version == call.version &+ 1,
          record.head.hands.last == caller
        {
          throw Refusal(Records.duplicate, field: "record", value: call.record)
        }
        try record.check(version: call.version, field: "version", in: statuses)
        guard !needsAnother || !record.head.hands.contains(caller) else {
          throw Refusal(Records.sameMember, field: "member", value: caller)
        }
        try effect(&record, &scope)
        record.status = status
        record.head.pass(through: caller)
        try scope.write(record, of: self, at: asset, step, details: call)
      })
  }

  /// J12. A governor carries out a joint decision: a wrong record counts no longer, and its name is
  /// free for the right one.
  /// - Parameter effect: Refuses while others rest on the record, or frees what it holds.
  func annul(
    besides: @escaping @Sendable (State) -> [AssetID] = { _ in [] },
    effect: (@Sendable (_ name: String, inout State, inout CallScope) throws(Refusal) -> Void)? =
      nil
  ) -> Method {
    Method(
      Annulment.method, roles: [Governance.governor], arguments: RecordAnnul.self,
      touches: { call in
        let asset = asset(call.record)
        return [asset, Annulment.asset(of: asset)]
      },
      derives: { call, state in
        let known = state(asset(call.record))
        return lists(of: known) + (record(in: known).map(besides) ?? [])
      },
      perform: { (call, scope) throws(Refusal) in
        var (asset, record) = try scope.record(call.record, of: self)
        // A copy ends at its origin.
        guard !record.head.hasOrigin else {
          throw Refusal(.otherRegister, field: "record", value: call.record)
        }
        try effect?(call.record, &record, &scope)
        try scope.useAnnulment(of: asset)
        record.status = .annulled
        record.head.pass(through: scope.caller.id)
        try scope.write(record, of: self, at: asset, Annulment.method, details: call)
      })
  }
}

extension CallScope {
  /// J9. The name is of its form, and the caller's organisation gives it, for its region.
  fileprivate func checkDraft<State: Recorded>(
    _ draft: RecordDraft, _ record: State, of kind: RecordKind<State>
  ) throws(Refusal) {
    if !draft.operator.isEmpty { try draft.operator.checkText("draft.operator") }
    if case .tag(let place) = kind.naming {
      try draft.name.checkTag("draft.name")
      try place(record).checkPlace("facts.place")
      try checkRegister(kind.name, place(record), field: "facts.place")
      return try checkRegion(place(record), field: "facts.place")
    }
    try draft.name.checkRecordName("draft.name")
    try checkRegister(kind.name, draft.name, field: "draft.name")
    try checkRegion(draft.name.place, field: "draft.name")
  }

  /// The head of a new version: who owns it, what is sealed in it, and who made it.
  fileprivate func fill(
    _ head: inout RecordHead, from draft: RecordDraft, isPublic: Bool
  ) throws(Refusal) {
    try setContents(of: &head, from: draft, isPublic: isPublic)
    head.hands = []
    head.pass(through: caller.id)
  }

  /// Those who could read the former contents have no key for the new ones: the owner lets them
  /// read again.
  func setContents(
    of head: inout RecordHead, from draft: RecordDraft, isPublic: Bool
  ) throws(Refusal) {
    let owner = draft.owner.isEmpty ? caller : try member(draft.owner, field: "draft.owner")
    if isPublic {
      try checkOpen(draft.contents, field: "draft.contents")
    } else {
      try check(draft.contents, owner: owner, field: "draft.contents")
    }
    head.owner = owner.id
    head.contents = isPublic ? draft.contents : draft.contents.map { $0.sealed(by: caller) }
    head.readers = []
  }
}

extension RecordHead {
  /// Another version, by this member.
  mutating func pass(through member: String) {
    version += 1
    hands.removeAll { $0 == member }
    hands.append(member)
  }
}

extension Recorded {
  /// J11. Nobody decides on what has changed since, nor out of turn.
  fileprivate func check(
    version: UInt32, field: String, in statuses: [Status]
  ) throws(Refusal) {
    guard statuses.contains(status) else {
      throw Refusal(Records.wrongStatus, field: "status", value: "\(status)")
    }
    guard version == head.version else {
      throw Refusal(Records.newerVersion, field: field, value: "\(version), it is \(head.version)")
    }
  }

  /// Whether the call says what the record has. Commitments are deterministic for one submitter, so
  /// equal contents are recognised sealed.
  fileprivate func isSame<Call: Recording>(as call: Call) -> Bool {
    facts.encoded == call.facts.encoded
      && head.contents.map(\.fingerprint) == call.draft.contents.map(\.fingerprint)
  }

  /// J7.
  fileprivate func isThere<Call: Recording>(as call: Call) -> Refusal {
    Refusal(
      isSame(as: call) ? Records.duplicate : Records.conflict, field: "draft.name",
      value: call.draft.name)
  }
}

extension RecordContent {
  /// Equal for equal contents of one submitter. Open ones have no commitment.
  fileprivate var fingerprint: [UInt8] { (commitment.isEmpty ? attachment : commitment).octets }
}

extension Recording {
  /// What the trail keeps of it: tags are for few.
  fileprivate var withoutSubjects: Self {
    var call = self
    call.draft.clearSubjects()
    return call
  }
}

extension RecordStep {
  fileprivate func check() throws(Refusal) {
    if !self.operator.isEmpty { try self.operator.checkText("operator") }
    if !reason.isEmpty { try reason.checkText("reason", atMost: Records.Limit.reasonBytes) }
  }
}
