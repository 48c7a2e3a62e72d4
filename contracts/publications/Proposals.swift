package import LedgerModel
internal import Wire

// P8. Under the safeguard `authors`, changes gather in one proposal until a second person decides.
// Each code keeps its proposed terms itself, so a decision writes only the publication.

extension PublicationContract {
  /// The operation of an event that adds to a proposal.
  package static let proposing: String = "propose"

  static let noProposal: Refusal.Code = Refusal.Code(
    "publication.no_proposal",
    "no change of the publication waits: 'yilian publication trail' shows the last decision")

  static let approve: Method = deciding("approve", from: .proposed, needsAnother: true) {
    (call, record, scope) throws(Refusal) in
    let caller = scope.caller
    guard record.hasProposal || scope.needsApproval || caller.roles.contains(publisher) else {
      throw Refusal(.notPermitted, field: "roles", value: "\(caller.id) needs \(publisher)")
    }
    if !record.hasProposal, record.status == .inForce || !record.approvals.isEmpty,
      record.head.version == call.version &+ 1, record.head.hands.last == caller.id
    {
      throw Refusal(Records.duplicate, field: "record", value: call.record)
    }
    try record.check(
      version: call.version, field: "version", in: [record.hasProposal ? record.status : .proposed])
    guard !record.head.hands.contains(caller.id) else {
      throw Refusal(Records.sameMember, field: "member", value: caller.id)
    }
    try scope.checkSecond(call.operator, after: record.head.persons.of(RecordPerson.steps))
    guard record.approvals.count < Limit.approvals || record.proposal.withdraws else {
      throw Refusal(.tooLarge, field: "approvals", value: "\(record.approvals.count)")
    }
    if record.hasProposal { record.approvals.append(record.proposal.number) }
    if record.proposal.fromDate != 0, record.proposal.fromDate <= scope.today {
      record.backdatedMs = scope.timeMs
    }
    record = record.draft
    record.status = record.proposal.withdraws ? .withdrawn : .inForce
    record.head.pass(through: caller.id)
    scope.add(call.operator, to: &record.head.persons, for: RecordPerson.steps)
  }

  /// The caller becomes no author, and so may approve the next proposal.
  static let discard: Method = deciding("discard", from: .inForce, needsAnother: false) {
    (call, record, _) throws(Refusal) in
    try record.check(
      version: call.version, field: "version", in: [record.hasProposal ? record.status : .inForce])
    guard record.hasProposal else { throw Refusal(noProposal, field: "record", value: call.record) }
    record.head.version += 1
    if record.status == .inForce { record.head.clearHands() }
  }

  /// A step that ends the open proposal.
  private static func deciding(
    _ step: String, from status: PublicationState.Status, needsAnother: Bool,
    _ effect: @escaping RecordKind<PublicationState>.Effect<RecordStep>
  ) -> Method {
    Method(
      step, roles: [publisher, AccountContract.reviewer], arguments: RecordStep.self,
      transition: Transition(from: ["\(status)"], to: "inForce", needsAnother: needsAnother),
      touches: { call in [publications.asset(call.record)] },
      perform: { (call, scope) throws(Refusal) in
        try call.checkReason()
        var (asset, record) = try scope.record(call.record, of: publications, for: .role(publisher))
        try effect(call, &record, &scope)
        record.clearProposal()
        try scope.write(record, of: publications, at: asset, step, details: call)
      })
  }

  /// A new publication is its own first proposal.
  @Sendable static func proposeNew(
    _ call: PublicationPut, _ record: inout PublicationState, _ scope: inout CallScope
  ) {
    guard record.waits(needsApproval: scope.needsApproval) else { return }
    record.status = .proposed
    scope.openProposal(of: &record, named: call.draft.name)
  }

  @Sendable static func proposeUpdate(
    _ call: PublicationPut, _ scope: inout CallScope, _ update: Method.Former
  ) throws(Refusal) {
    let (name, asset) = (call.draft.name, publications.asset(call.draft.name))
    guard var record = scope.value(of: asset, as: PublicationState.self),
      record.waits(needsApproval: scope.needsApproval)
    else {
      return try update(&scope)
    }
    // The plain update runs on the draft, in a copy of the scope whose events are dropped.
    var trial = scope
    try trial.append(to: asset, proposing, value: record.draft, details: call)
    try update(&trial)
    let head = try trial.record(name, of: publications).1.head
    var change = PublicationChange()
    (change.record, change.operator, change.facts) = (name, call.draft.operator, call.facts)
    change.fromDate = record.facts.firstDay(changedBy: call.facts)
    scope.openProposal(of: &record, named: name)
    record.proposal.facts = call.facts
    (record.proposal.owner, record.proposal.contents) = (head.owner, head.contents)
    try scope.propose(change, to: record.status == .proposed ? record.draft : record)
  }

  @Sendable static func proposeWithdrawal(
    _ call: RecordStep, _ scope: inout CallScope, _ withdraw: Method.Former
  ) throws(Refusal) {
    guard var record = scope.value(of: publications.asset(call.record), as: PublicationState.self),
      record.withdrawalWaits(needsApproval: scope.needsApproval)
    else { return try withdraw(&scope) }
    guard !record.proposal.withdraws else {
      throw Refusal(Records.duplicate, field: "record", value: call.record)
    }
    // The plain withdrawal only checks the call.
    var trial = scope
    try withdraw(&trial)
    var change = PublicationChange()
    (change.record, change.operator, change.reason) = (call.record, call.operator, call.reason)
    (change.withdraws, change.fromDate) = (true, record.facts.fromDate)
    scope.openProposal(of: &record, named: call.record)
    record.proposal.withdraws = true
    try scope.propose(change, to: record)
  }
}

extension CallScope {
  /// Whether a change to a publication opens a proposal.
  var needsApproval: Bool { has(.approvedPublications) && has(.authors) }

  func openProposal(of record: inout PublicationState, named name: String) {
    guard !record.hasProposal else { return }
    record.proposal.number = eventCount(of: PublicationContract.publications.asset(name))
    record.proposal.version = record.head.version
    if record.status == .inForce { record.head.clearHands() }
  }

  /// Adds a change to the open proposal, and the caller to its authors.
  mutating func propose(_ change: PublicationChange, to record: PublicationState) throws(Refusal) {
    var (record, change) = (record, change)
    // No claim rests on a publication that was never in force.
    if record.status == .proposed { change.fromDate = 0 }
    record.proposal.fromDate = [record.proposal.fromDate, change.fromDate].firstStatedDay
    record.head.pass(through: caller.id)
    add(change.operator, to: &record.head.persons, for: RecordPerson.steps)
    try append(
      to: PublicationContract.publications.asset(change.record), PublicationContract.proposing,
      value: record, details: change)
  }
}

extension PublicationState {
  public var hasLaterFields: Bool { hasProposal || !approvals.isEmpty || backdatedMs != 0 }

  public var proposedContents: [RecordContent]? { hasProposal ? draft.head.contents : nil }

  /// The number of the open proposal.
  package var openProposal: UInt64? { hasProposal ? proposal.number : nil }

  /// The publication with the proposed facts and documents.
  package var draft: PublicationState {
    guard proposal.hasFacts else { return self }
    var draft = self
    draft.facts = proposal.facts
    (draft.head.owner, draft.head.contents) = (proposal.owner, proposal.contents)
    return draft
  }

  /// Whether a change needs approval. An open proposal outlasts the safeguard, and a style decides
  /// no money unless it has codes.
  fileprivate func waits(needsApproval: Bool) -> Bool {
    hasProposal || needsApproval && (facts.sort != .style || !approvals.isEmpty)
  }

  package func withdrawalWaits(needsApproval: Bool) -> Bool {
    status == .inForce && facts.sort != .rule && waits(needsApproval: needsApproval)
  }

  /// Whether a version has the values that count. A proposal raises the version, and changes none.
  func isCurrent(_ version: UInt32) -> Bool {
    (hasProposal ? proposal.version : head.version) <= version && version <= head.version
  }
}

extension PublicationItemState {
  /// The code with its last approved terms.
  /// - Parameter number: A further proposal that counts, such as the open one.
  public func approved(in publication: PublicationState, with number: UInt64? = nil) -> Self {
    guard hasProposal else { return self }
    var item = self
    item.clearProposal()
    guard proposal.number == number || publication.approvals.contains(proposal.number) else {
      return item
    }
    (item.terms, item.version) = (proposal.terms, version + 1)
    if proposal.hasSources { item.sources = proposal.sources }
    return item
  }

  /// The stored value after a change of the code; `nil` if nothing changes.
  /// - Parameter number: The change's proposal; `nil` if the change counts at once.
  package func changed(
    by item: PublicationItem, _ field: String, in publication: PublicationState,
    proposal number: UInt64?
  ) throws(Refusal) -> Self? {
    let before = approved(in: publication, with: number)
    var after = before
    try after.set(item, field)
    guard after != before else { return nil }
    after.version += 1
    guard let number else { return after }
    var stored = hasProposal && proposal.number == number ? self : before
    (stored.proposal.number, stored.proposal.terms) = (number, after.terms)
    if after.hasSources { stored.proposal.sources = after.sources }
    return stored
  }

  /// The periods in which the code means something else than another value of it says.
  package func periods(differingFrom other: Self) -> [(from: UInt32, until: UInt32)] {
    let bounds = (terms + other.terms).flatMap { [$0.fromDate, $0.untilDate.dayAfter] }
    let days = Set(bounds).subtracting([0]).sorted()
    return zip(days, days.dropFirst().map(\.dayBefore) + [0])
      .filter { day, _ in term(on: day)?.what != other.term(on: day)?.what }
      .map { (from: $0, until: $1) }
  }
}

extension PublicationFacts {
  /// The first day that only one of the two periods has; 0 if they are equal.
  func firstDay(changedBy other: Self) -> UInt32 {
    guard fromDate == other.fromDate else { return min(fromDate, other.fromDate) }
    return untilDate == other.untilDate ? 0 : [untilDate, other.untilDate].firstStatedDay.dayAfter
  }
}

extension [UInt32] {
  /// The earliest day that is not 0; 0 if there is none.
  package var firstStatedDay: UInt32 { filter { $0 != 0 }.min() ?? 0 }
}

extension UInt32 {
  /// The next day, as yyyymmdd; 0 after 0, which is no end.
  fileprivate var dayAfter: UInt32 {
    [self + 1, self / 100 * 100 + 101, self / 10_000 * 10_000 + 10_101]
      .first(where: \.isCalendarDate) ?? 0
  }
}
