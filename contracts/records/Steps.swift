internal import LedgerModel
internal import Wire

// J9 to J13. How records begin, change and end: kinds declare their statuses and who may do what.

extension RecordKind {
  /// Further assets that an `Effect` reads or changes.
  typealias Besides<Call> = @Sendable (Call, State, AssetLookup) -> [AssetID]
  /// Refuses, or does what a method means beside the record's head and status.
  typealias Effect<Call> = @Sendable (Call, inout State, inout CallScope) throws(Refusal) -> Void

  /// J9. Who speaks for a record's name records it, once.
  /// - Parameters:
  ///   - role: Of which the caller needs to be.
  ///   - again: Ended records of these statuses may begin anew.
  ///   - beginning: The status in which a record begins, if that depends on its facts.
  ///   - besides: Sees facts that nobody has checked yet.
  ///   - check: Whether the facts are well formed.
  func put<Call: Recording>(
    _ arguments: Call.Type, named method: String = "put", by role: String,
    to status: State.Status, again statuses: [State.Status] = [],
    beginning: (@Sendable (State.Facts) -> State.Status)? = nil,
    besides: Besides<Call>? = nil, effect: Effect<Call>? = nil,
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
      derives: besides.map { besides in
        { @Sendable (call: Call, state: AssetLookup) in besides(call, newRecord(call.facts), state)
        }
      },
      perform: { (call, scope) throws(Refusal) in
        let asset = asset(call.draft.name)
        try scope.checkDraft(call.draft, newRecord(call.facts), of: self)
        try check(call.facts)
        try call.draft.subjects.check("draft.subjects")
        try scope.checkMayNameSubjects(in: call.draft, of: self)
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
        try effect?(call, &record, &scope)
        var subjects = call.draft.subjects
        if !subjects.subjects.isEmpty { subjects.by = scope.caller.id }
        let (details, particulars) = call.withoutSubjects.apartFromParticulars
        try scope.write(
          record, of: self, at: asset, method, details: details, subjects: subjects,
          particulars: particulars)
      })
  }

  /// J10. A new version replaces facts and contents. Whom the record concerns stays, and so does
  /// its status. Earlier versions are in the trail.
  /// - Parameter status: Where an update leads, if it is a step as well. It is one even if it says
  ///   the same again.
  func update<Call: Recording>(
    _ arguments: Call.Type, by role: String, in statuses: [State.Status],
    to status: State.Status? = nil,
    if condition: @escaping @Sendable (State, State.Facts) throws(Refusal) -> Void = { _, _ in },
    besides: Besides<Call>? = nil, effect: Effect<Call>? = nil,
    check: @escaping @Sendable (State.Facts) throws(Refusal) -> Void
  ) -> Method where Call.Facts == State.Facts {
    Method(
      "update", roles: [role], arguments: Call.self,
      transition: status.map {
        Transition(from: statuses.map { "\($0)" }, to: "\($0)", needsAnother: false)
      },
      touches: { call in [asset(call.draft.name), Member.asset(call.draft.owner)] },
      derives: { call, state in
        let known = state(asset(call.draft.name))
        return lists(of: known) + lists(of: known.subjects, call.facts)
          + (besides?(call, newRecord(call.facts), state) ?? [])
      },
      perform: { (call, scope) throws(Refusal) in
        try scope.checkDraft(call.draft, newRecord(call.facts), of: self)
        try check(call.facts)
        var (asset, record) = try scope.record(call.draft.name, of: self)
        try condition(record, call.facts)
        let owner = call.draft.owner.isEmpty ? scope.caller.id : call.draft.owner
        let isRepeated =
          record.head.version == call.draft.version &+ 1 && record.head.hands == [scope.caller.id]
        if status == nil ? statuses.contains(record.status) : isRepeated,
          record.head.owner == owner, record.isSame(as: call),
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
        (record.facts, record.status) = (call.facts, status ?? record.status)
        try scope.fill(&record.head, from: call.draft, isPublic: isPublic)
        try effect?(call, &record, &scope)
        try scope.write(record, of: self, at: asset, "update", details: call)
      })
  }

  /// J11. A step that needs nothing but a reason.
  func step(
    _ name: String, by taker: Taker<State>, _ statuses: [State.Status], to status: State.Status,
    needsAnother: Bool = false, besides: Besides<RecordStep>? = nil,
    effect: Effect<RecordStep>? = nil
  ) -> Method {
    step(
      name, RecordStep.self, by: taker, statuses, to: status, needsAnother: needsAnother,
      besides: besides, effect: effect, isTaken: { _, _ in true })
  }

  /// J11. A step changes a record's status, and nothing else unless the kind says so.
  /// - Parameters:
  ///   - needsAnother: Whether another member must take it than those who worked on the record.
  ///   - effect: Sees the record as the step leaves it. The ledger still has it as it was.
  ///   - isTaken: Whether the record has what the call brings, if it is repeated.
  func step<Call: Stepping>(
    _ step: String, _ arguments: Call.Type, by taker: Taker<State>, _ statuses: [State.Status],
    to status: State.Status, needsAnother: Bool = false, besides: Besides<Call>? = nil,
    effect: Effect<Call>?, isTaken: @escaping @Sendable (Call, State) -> Bool
  ) -> Method {
    Method(
      step, roles: taker.roles, arguments: Call.self,
      transition: Transition(
        from: statuses.map { "\($0)" }, to: "\(status)", needsAnother: needsAnother),
      touches: { call in [asset(call.record)] },
      derives: { call, state in
        let known = state(asset(call.record))
        guard let besides, let record = record(in: known) else { return lists(of: known) }
        return lists(of: known) + besides(call, record, state)
      },
      perform: { (call, scope) throws(Refusal) in
        try call.checkReason()
        let caller = scope.caller.id
        if let known = scope.value(of: self.asset(call.record), as: State.self),
          known.status == status,
          known.head.version == call.version &+ 1, known.head.hands.last == caller,
          isTaken(call, known)
        {
          throw Refusal(Records.duplicate, field: "record", value: call.record)
        }
        var (asset, record) = try scope.record(call.record, of: self, for: taker)
        try record.check(version: call.version, field: "version", in: statuses)
        guard !needsAnother || !record.head.hands.contains(caller) else {
          throw Refusal(Records.sameMember, field: "member", value: caller)
        }
        if needsAnother {
          let persons = record.head.persons.of(RecordPerson.steps)
          try scope.checkSecond(call.operator, after: persons, sameStaff)
        }
        record.status = status
        record.head.pass(through: caller)
        scope.add(call.operator, to: &record.head.persons, for: RecordPerson.steps)
        try effect?(call, &record, &scope)
        try scope.write(record, of: self, at: asset, step, details: call)
      })
  }

  /// J12. A governor carries out a joint decision: a wrong record counts no longer, and its name is
  /// free for the right one.
  /// - Parameter effect: Refuses while others rest on the record, or frees what it holds.
  func annul(besides: Besides<RecordAnnul>? = nil, effect: Effect<RecordAnnul>? = nil) -> Method {
    Method(
      Annulment.method, roles: [Governance.governor], arguments: RecordAnnul.self,
      touches: { call in
        let asset = asset(call.record)
        return [asset, Annulment.asset(of: asset)]
      },
      derives: { call, state in
        let known = state(asset(call.record))
        guard let besides, let record = record(in: known) else { return lists(of: known) }
        return lists(of: known) + besides(call, record, state)
      },
      perform: { (call, scope) throws(Refusal) in
        var (asset, record) = try scope.record(call.record, of: self)
        // A copy ends at its origin.
        guard !record.head.hasOrigin else {
          throw Refusal(.otherRegister, field: "record", value: call.record)
        }
        try effect?(call, &record, &scope)
        try scope.useAnnulment(of: asset)
        record.status = .annulled
        record.head.pass(through: scope.caller.id)
        try scope.write(record, of: self, at: asset, Annulment.method, details: call)
      })
  }
}

/// Who takes a step.
enum Taker<State>: Sendable {
  /// A member with this role, of the organisation that speaks for the record's name.
  case role(String)
  /// Any member of the organisation that speaks for a party that the record names.
  case party(@Sendable (State) -> String)
  /// The member who owns the record.
  case owner

  fileprivate var roles: [String] {
    guard case .role(let role) = self else { return [] }
    return [role]
  }
}

extension CallScope {
  /// The record of this name, if the caller may take steps with it.
  func record<State: Recorded>(
    _ name: String, of kind: RecordKind<State>, for taker: Taker<State>
  ) throws(Refusal) -> (AssetID, State) {
    // First: others learn nothing of the record.
    if case .role = taker, case .number = kind.naming {
      try checkRegister(kind.name, name, field: "record")
    }
    let (asset, record) = try record(name, of: kind)
    // A copy follows its origin.
    guard !record.head.hasOrigin else {
      throw Refusal(.otherRegister, field: "record", value: name)
    }
    switch (taker, kind.naming) {
    case (.role, .tag(let place)): try checkRegister(kind.name, place(record), field: "record")
    case (.role, .number): break
    case (.party(let party), _):
      guard standing.speaks(caller.organisation, for: party(record)) else {
        throw Refusal(.otherRegister, field: "record", value: name)
      }
    case (.owner, _): try record.head.checkOwner(caller)
    }
    return (asset, record)
  }

  /// J9. The name is of its form, and the caller's organisation gives it, for its region.
  func checkDraft<State: Recorded>(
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

  /// J9. Only a holder of the index key can tell whose tag it names, also as a record's name.
  fileprivate func checkMayNameSubjects<State: Recorded>(
    in draft: RecordDraft, of kind: RecordKind<State>
  ) throws(Refusal) {
    guard rules > 1, !caller.isKeeper else { return }
    if case .number = kind.naming, draft.subjects == RecordSubjects() { return }
    throw Refusal(Records.notKeeper, field: "member", value: caller.id)
  }

  /// The head of a new version: who owns it, what is sealed in it, and who made it.
  fileprivate func fill(
    _ head: inout RecordHead, from draft: RecordDraft, isPublic: Bool
  ) throws(Refusal) {
    try setContents(of: &head, from: draft, isPublic: isPublic)
    head.clearHands()
    head.pass(through: caller.id)
    add(draft.operator, to: &head.persons, for: RecordPerson.steps)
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
  /// Nobody has worked on the record as it is now.
  mutating func clearHands() {
    hands = []
    persons.forget(RecordPerson.steps)
  }

  /// Another version, by this member.
  mutating func pass(through member: String) {
    version += 1
    hands.removeAll { $0 == member }
    hands.append(member)
  }
}

extension Recorded {
  func checkStatus(in statuses: [Status], field: String = "status") throws(Refusal) {
    guard statuses.contains(status) else {
      throw Refusal(Records.wrongStatus, field: field, value: "\(status)")
    }
  }

  /// J11. Nobody decides on what has changed since, nor out of turn.
  func check(
    version: UInt32, field: String, in statuses: [Status]
  ) throws(Refusal) {
    try checkStatus(in: statuses)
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
  var fingerprint: [UInt8] { (commitment.isEmpty ? attachment : commitment).octets }
}

extension Recording {
  /// What the trail keeps of it: tags are for few.
  fileprivate var withoutSubjects: Self {
    var call = self
    call.draft.clearSubjects()
    return call
  }

  fileprivate var apartFromParticulars: (call: Self, particulars: [UInt8]) {
    guard var call = self as? any Particular else { return (self, []) }
    let particulars = call.takeParticulars()
    return (call as? Self ?? self, particulars)
  }
}

/// Arguments that say who decided, and why. The ledger keeps both for ever.
protocol Reasoned: WireMessage, Sendable {
  var reason: String { get }
  var `operator`: String { get }
}

/// Arguments that name a record.
protocol NamesRecord: Sendable {
  var record: String { get }
}

/// The arguments of a step.
protocol Stepping: Reasoned, NamesRecord {
  /// The record's version on which the decision is based.
  var version: UInt32 { get }
}

extension RecordStep: Stepping {}
extension RecordAnnul: NamesRecord {}

extension Reasoned {
  func checkReason() throws(Refusal) {
    if !self.operator.isEmpty { try self.operator.checkText("operator") }
    if !reason.isEmpty { try reason.checkText("reason", atMost: Records.Limit.reasonBytes) }
  }
}
