internal import Cryptography
internal import LedgerModel
internal import Wire

// CL10. A member who submitted, updated or assessed a record never reviews it, and no two steps of
// the review have the same staff number.

/// A record that keeps who worked on it.
protocol Worked: Recorded {
  var workers: [ClaimWorker] { get set }
  /// How many of the last hands were reviewers'.
  var reviewCount: Int { get }
}

/// A method's effect on a record's workers.
enum Duty: Sendable {
  case makes, reviews
  /// Sends it back: the reviews begin anew.
  case returns
}

extension Method {
  /// The method with its caller among the record's workers.
  /// - Parameter names: The record and the operator of a call.
  func worked<Call: WireMessage & Sendable, State: Worked>(
    on kind: RecordKind<State>, _ duty: Duty,
    names: @escaping @Sendable (Call) -> (record: String, operator: String)
  ) -> Method {
    amended(in: 2, Call.self) { (call, scope, former) throws(Refusal) in
      let (name, person) = names(call)
      let before = scope.value(of: kind.asset(name), as: State.self)
      try former(&scope)
      var workers = before.flatMap { $0.isAnnulled ? nil : $0.knownWorkers } ?? []
      let earlier = workers
      try workers.admit(scope.caller.id, person, duty)
      if duty == .reviews { try scope.checkSecond(person, afterWorkers: earlier) }
      try scope.revise(kind.asset(name)) { (record: inout State) in record.workers = workers }
    }
  }

  /// The same for a plain step.
  func worked<State: Worked>(on kind: RecordKind<State>, _ duty: Duty) -> Method {
    worked(on: kind, duty) { (call: RecordStep) in (call.record, call.operator) }
  }
}

extension CallScope {
  /// J19, for the workers of a claim or batch.
  func checkSecond(_ name: String, afterWorkers workers: [ClaimWorker]) throws(Refusal) {
    try checkSecond(name, after: workers.compactMap { person($0.staff) }, ClaimContract.sameStaff)
  }
}

extension Worked {
  /// A record of version 1 has only its hands.
  var knownWorkers: [ClaimWorker] {
    guard workers.isEmpty else { return workers }
    return head.hands.dropLast(reviewCount).map { ClaimWorker($0, "", reviews: false) }
  }
}

extension ClaimWorker {
  /// How an operator begins that is a staff number which a manager assigned.
  public static let staffPrefix: String = "staff:"

  fileprivate init(_ member: String, _ person: String, reviews: Bool) {
    self.init()
    self.member = member
    staff = person.utf8.starts(with: Self.staffPrefix.utf8) ? person : ""
    self.reviews = reviews
  }
}

extension [ClaimWorker] {
  /// Staff numbers of one member on one record.
  private static var staffMax: Int { 16 }

  mutating func admit(_ member: String, _ person: String, _ duty: Duty) throws(Refusal) {
    guard duty != .returns else { return removeAll(where: \.reviews) }
    let worker = ClaimWorker(member, person, reviews: duty == .reviews)
    if worker.reviews {
      guard !contains(where: { $0.member == member }) else {
        throw Refusal(Records.sameMember, field: "member", value: member)
      }
      try checkOtherStaff(person)
    }
    guard !contains(where: { $0.encoded == worker.encoded }) else { return }
    guard count(where: { $0.member == member }) < Self.staffMax else {
      throw Refusal(.tooLarge, field: "workers", value: "\(Self.staffMax) of \(member)")
    }
    append(worker)
  }

  /// Refuses a staff number that worked on the record, under whichever member.
  func checkOtherStaff(_ person: String) throws(Refusal) {
    guard person.isEmpty || !contains(where: { $0.staff.utf8.elementsEqual(person.utf8) }) else {
      throw Refusal(ClaimContract.sameStaff, field: "operator", value: person)
    }
  }
}
