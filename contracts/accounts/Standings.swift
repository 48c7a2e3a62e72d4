internal import LedgerModel
internal import Wire

// A4, A5. What authorities say of persons and units: enrolments, filings, lists, rights.

extension AccountContract {
  /// Who is on the black and the white lists.
  public static let listed = "account.listed"

  /// A4. A standing begins, or changes. Some wait for another member's confirmation.
  static let setStanding = Method(
    "setStanding", roles: [handler], arguments: AccountSetStanding.self,
    touches: { call in [accounts.asset(call.record)] + lists(of: call.standing) },
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.openAccount(call.record)
      try call.standing.check()
      try scope.checkSpeaker(for: call.standing)
      var next = call.standing
      next.by = scope.caller.id
      next.status = next.kind.needsAnother ? .proposed : .inForce
      let place = account.place(next.kind, next.number)
      if let known = place.map({ account.standings[$0] }) {
        // What another authority said stays.
        try scope.checkSpeaker(for: known)
        guard known.status == .proposed || known.status == .inForce && !next.kind.needsAnother
        else { throw Refusal(Records.conflict, field: "standing.number", value: next.number) }
        guard known != next else {
          throw Refusal(Records.duplicate, field: "standing.number", value: next.number)
        }
      }
      if next.status == .inForce { try account.admit(next) }
      if let place { account.standings.remove(at: place) }
      account.standings.append(next)
      account.forget(on: scope.today)
      // Each authority has its own room: nobody fills an account for the others.
      let own = account.standings.count {
        $0.kind == next.kind && $0.status != .ended && (try? scope.checkRegister(of: $0)) != nil
      }
      guard own <= Limit.standings else {
        throw Refusal(standingsFull, field: "standing.kind", value: "\(next.kind)")
      }
      try scope.write(account, of: accounts, at: asset, "setStanding", details: call)
      if next.status == .inForce { try scope.list(next, of: call.record, by: 1) }
    })

  /// A4. Another member than the one who proposed it.
  static let confirmStanding = Method(
    "confirmStanding", roles: [reviewer], arguments: AccountStandingStep.self,
    transition: Transition(from: ["proposed"], to: "inForce", needsAnother: true),
    touches: { call in [accounts.asset(call.record)] }, derives: lists,
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.openAccount(call.record)
      let place = try account.place(of: call, .proposed)
      let standing = account.standings[place]
      try scope.checkSpeaker(for: standing)
      guard standing.by != scope.caller.id else {
        throw Refusal(Records.sameMember, field: "member", value: standing.by)
      }
      try account.admit(standing)
      account.standings[place].status = .inForce
      try scope.write(account, of: accounts, at: asset, "confirmStanding", details: call)
      try scope.list(standing, of: call.record, by: 1)
    })

  /// A4. What ended stays in the value for a year, and in the trail for ever.
  static let endStanding = Method(
    "endStanding", roles: [handler], arguments: AccountStandingStep.self,
    touches: { call in [accounts.asset(call.record)] }, derives: lists,
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.openAccount(call.record)
      let place = try account.place(of: call, .proposed, .inForce)
      let standing = account.standings[place]
      try scope.checkSpeaker(for: standing)
      account.standings[place].end(on: scope.today)
      try scope.write(account, of: accounts, at: asset, "endStanding", details: call)
      if standing.status == .inForce { try scope.list(standing, of: call.record, by: -1) }
    })

  /// A5. One step ends the enrolment here and begins the one that the new place proposed: nobody is
  /// enrolled twice, or nowhere.
  static let moveEnrolment = Method(
    "moveEnrolment", roles: [handler], arguments: AccountStandingStep.self,
    touches: { call in [accounts.asset(call.record)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, account) = try scope.openAccount(call.record)
      guard let next = account.place(.enrolment, call.number),
        account.standings[next].status == .proposed
      else { throw Refusal(notProposed, field: "number", value: call.number) }
      let insurance = account.standings[next].scope
      guard
        let old = account.standings.firstIndex(where: {
          $0.kind == .enrolment && $0.status == .inForce && $0.scope == insurance
        })
      else { throw Refusal(unknownStanding, field: "number", value: "enrolment in \(insurance)") }
      try scope.checkSpeaker(for: account.standings[old])
      guard account.standings[next].by != scope.caller.id else {
        throw Refusal(Records.sameMember, field: "member", value: scope.caller.id)
      }
      account.standings[old].end(on: account.standings[next].fromDate.dayBefore)
      account.standings[next].status = .inForce
      account.facts.place = account.standings[next].place
      account.facts.insurance = insurance
      try scope.write(account, of: accounts, at: asset, "moveEnrolment", details: call)
    })

  /// Who is on a list, of those that have one: `account.listed/KIND:PLACE`.
  static func lists(of standing: AccountStanding) -> [AssetID] {
    guard standing.kind.isList else { return [] }
    return [AssetID(namespace: listed, key: standing.register)]
  }

  @Sendable private static func lists(
    _ call: AccountStandingStep, _ state: (AssetID) -> AssetValue?
  ) -> [AssetID] {
    guard let account = accounts.record(in: state(accounts.asset(call.record))),
      let place = account.place(call.kind, call.number)
    else { return [] }
    return lists(of: account.standings[place])
  }
}

extension AccountStanding.Kind {
  /// Whether another member confirms it.
  public var needsAnother: Bool { [.enrolment, .benefit, .black, .white].contains(self) }

  /// Whether there is a list of all who have it.
  fileprivate var isList: Bool { self == .black || self == .white }

  /// Whether only units have it.
  fileprivate var isOfUnits: Bool {
    [.agreement, .station, .licence, .right].contains(self)
  }
}

extension AccountStanding {
  /// Who speaks for standings of this kind and place.
  fileprivate var register: String { "\(kind):\(place)" }

  func check() throws(Refusal) {
    if case .UNRECOGNIZED(let number) = kind {
      throw Refusal(Records.malformed, field: "standing.kind", value: "\(number)")
    }
    try number.checkElement("standing.number", atMost: Records.Limit.numberBytes)
    try place.checkPlace("standing.place")
    if !institution.isEmpty { try institution.checkElement("standing.institution") }
    if !scope.isEmpty { try scope.checkText("standing.scope") }
    try fromDate.checkPeriod(until: untilDate, "standing")
    guard status == .proposed, by.isEmpty else {
      throw Refusal(Records.malformed, field: "standing.status", value: "\(status) \(by)")
    }
  }

  fileprivate mutating func end(on day: UInt32) {
    status = .ended
    if untilDate == 0 || untilDate > day { untilDate = max(day, fromDate) }
  }
}

extension AccountState {
  func place(_ kind: AccountStanding.Kind, _ number: String) -> Int? {
    standings.firstIndex { $0.kind == kind && $0.number == number }
  }

  fileprivate func place(
    of call: AccountStandingStep, _ statuses: AccountStanding.Status...
  ) throws(Refusal) -> Int {
    guard let place = place(call.kind, call.number), statuses.contains(standings[place].status)
    else {
      throw Refusal(
        AccountContract.unknownStanding, field: "number", value: "\(call.kind) \(call.number)")
    }
    return place
  }

  /// A5. Whether the standing may be in force beside the others.
  fileprivate mutating func admit(_ next: AccountStanding) throws(Refusal) {
    let isUnit = facts.type == .unitCode
    guard !next.kind.isOfUnits || isUnit else {
      throw Refusal(Records.malformed, field: "standing.kind", value: "\(next.kind) of a person")
    }
    let inForce = standings.filter { $0.status == .inForce }
    switch next.kind {
    case .enrolment:
      if let other = inForce.first(where: { $0.kind == .enrolment && $0.scope == next.scope }) {
        throw Refusal(AccountContract.enrolled, field: "standing.scope", value: other.scope)
      }
    case .institution:
      let isOfMonth = { (other: AccountStanding) in
        other.kind == .institution && other.scope == next.scope && other.status != .proposed
          && other.fromDate / 100 == next.fromDate / 100
          // The same choice may be corrected.
          && (other.number != next.number || other.institution != next.institution)
      }
      if let other = standings.first(where: isOfMonth) {
        throw Refusal(
          AccountContract.changedThisMonth, field: "standing.scope", value: "\(other.fromDate)")
      }
    case .black, .white:
      if let other = inForce.first(where: { $0.kind.isList && $0.kind != next.kind }) {
        throw Refusal(AccountContract.otherList, field: "standing.kind", value: "\(other.kind)")
      }
    case .aid where next.chosen:
      for index in standings.indices where standings[index].kind == .aid {
        standings[index].chosen = false
      }
    default: break
    }
  }

  /// What ended over a year ago, or before many others, is in the trail only.
  mutating func forget(on day: UInt32) {
    standings.removeAll { $0.status == .ended && $0.untilDate + 10_000 < day }
    let ended = standings.indices.filter { standings[$0].status == .ended }
    for place in ended.dropLast(AccountContract.Limit.ended).reversed() {
      standings.remove(at: place)
    }
  }
}

extension CallScope {
  /// A4. Registers say who sets which standing where: no hospital blacklists a patient.
  func checkSpeaker(for standing: AccountStanding) throws(Refusal) {
    try checkRegister(of: standing)
    try checkRegion(standing.place, field: "standing.place")
  }

  fileprivate func checkRegister(of standing: AccountStanding) throws(Refusal) {
    // A register of the kind comes before that of the place, which is for all other kinds.
    let ofKind = self.standing.registers.register(AccountContract.standing, for: standing.register)
    let ofPlace = self.standing.registers.register(AccountContract.standing, for: standing.place)
    let isOfPlace = ofKind?.prefix.isEmpty != false && ofPlace?.prefix.isEmpty == false
    try checkRegister(
      AccountContract.standing, isOfPlace ? standing.place : standing.register,
      field: "standing.place")
  }

  /// Adds an account to its list, or takes it out.
  mutating func list(
    _ standing: AccountStanding, of account: String, by change: Int
  ) throws(Refusal) {
    guard standing.kind.isList else { return }
    let list = AssetID(namespace: AccountContract.listed, key: standing.register)
    var totals = value(of: list, as: RecordTotals.self) ?? RecordTotals()
    totals.records = change > 0 ? totals.records + 1 : totals.records - min(1, totals.records)
    var listed = RecordListed()
    listed.record = account
    try append(to: list, change > 0 ? "list" : "unlist", value: totals, details: listed)
  }
}
