internal import LedgerModel
internal import Wire

// A4. An entry that needed a second member changes (修改) only with a second member. It stays in
// force as it is until then, so a person is never off the black list in between.

extension AccountContract {
  /// Setting an entry that is in force proposes its change. Setting it as it is withdraws that.
  static let setOrChangeStanding: Method = setStanding.amended(in: 2, AccountSetStanding.self) {
    (call, scope, former) throws(Refusal) in
    let (account, next) = (try scope.openAccount(call.record).1, call.standing)
    guard next.kind.needsAnother, next.kind != .enrolment,
      let known = account.standing(next.kind, next.number), known.status == .inForce
    else { return try former(&scope) }
    try scope.propose(call, changing: known)
  }

  /// An entry decides claims for its days also after its end, so its days can be corrected.
  static let setOrCorrectStanding: Method = setOrChangeStanding.amended(
    in: RuleChange.benefits.since, AccountSetStanding.self
  ) { (call, scope, former) throws(Refusal) in
    var (asset, account) = try scope.openAccount(call.record)
    let next = call.standing
    guard let known = account.standing(next.kind, next.number), known.status != .proposed else {
      return try former(&scope)
    }
    // Callers know an entry that is there already by its conflict.
    let isChange =
      !next.hasTerms(of: known)
      || account.changes.contains { $0.kind == next.kind && $0.number == next.number }
    if isChange, next.kind == .enrolment || next.kind == .benefit, next.scope == known.scope,
      known.status == .inForce || next.isOver(on: scope.today)
    {
      return try scope.propose(call, changing: known)
    }
    if known.status == .ended, next.kind == .suspension || next.kind.choosesRow {
      try scope.checkSpeaker(for: known)
      account.standings.removeAll { $0 == known }
      try scope.append(to: asset, "correct", value: account, details: RecordListed(call.record))
    }
    try former(&scope)
  }

  static let confirmStandingOrChange: Method = confirmStanding.amended(
    in: 2, AccountStandingStep.self
  ) { (call, scope, former) throws(Refusal) in
    var (asset, account) = try scope.openAccount(call.record)
    guard var change = account.takeChange(call.kind, call.number),
      let place = account.place(call.kind, call.number)
    else { return try former(&scope) }
    try scope.checkSpeaker(for: change)
    guard change.by != scope.caller.id else {
      throw Refusal(Records.sameMember, field: "member", value: change.by)
    }
    change.status = account.standings[place].status
    guard change.status == .inForce || change.isOver(on: scope.today) else {
      throw Refusal(Records.conflict, field: "number", value: call.number)
    }
    account.standings[place] = change
    try scope.write(account, of: accounts, at: asset, "confirmStanding", details: call)
  }

  /// An entry that chooses a policy's row holds at once. Only its trail shows a confirmation.
  static let confirmAnyStanding: Method = confirmStandingOrChange.amended(
    in: RuleChange.benefits.since, AccountStandingStep.self
  ) { (call, scope, former) throws(Refusal) in
    let (asset, account) = try scope.openAccount(call.record)
    guard call.kind.choosesRow, let known = account.standing(call.kind, call.number) else {
      return try former(&scope)
    }
    try scope.checkSpeaker(for: known)
    guard known.by != scope.caller.id else {
      throw Refusal(Records.sameMember, field: "member", value: scope.caller.id)
    }
    try scope.write(account, of: accounts, at: asset, "confirmStanding", details: call)
  }

  static let endStandingAndChange: Method = endStanding.amended(in: 2, AccountStandingStep.self) {
    (call, scope, former) throws(Refusal) in
    try former(&scope)
    try scope.revise(accounts.asset(call.record)) { (account: inout AccountState) in
      _ = account.takeChange(call.kind, call.number)
    }
  }

  static let otherPlace: Refusal.Code = Refusal.Code(
    "account.other_place",
    "a change keeps the entry's region code: end the entry, and set one with another number")
}

extension AccountStanding.Kind {
  /// Whether one member's entry of this kind can change a claim's amount.
  package var choosesRow: Bool { [.aid, .filing, .licence].contains(self) }
}

extension CallScope {
  fileprivate mutating func propose(_ call: AccountSetStanding, changing known: AccountStanding)
    throws(Refusal)
  {
    var (asset, account) = try openAccount(call.record)
    var next = call.standing
    try next.check()
    try checkSpeaker(for: known)
    guard next.place == known.place else {
      throw Refusal(AccountContract.otherPlace, field: "standing.place", value: next.place)
    }
    let pending = account.takeChange(next.kind, next.number)
    next.by = caller.id
    let isWithdrawal = next.hasTerms(of: known)
    guard isWithdrawal ? pending != nil : pending != next else {
      throw Refusal(Records.duplicate, field: "standing.number", value: next.number)
    }
    if !isWithdrawal { account.changes.append(next) }
    try write(account, of: AccountContract.accounts, at: asset, "setStanding", details: call)
  }
}

extension AccountStanding {
  fileprivate func isOver(on day: UInt32) -> Bool { untilDate != 0 && untilDate <= day }

  /// Whether it says the same, whoever set it.
  fileprivate func hasTerms(of other: AccountStanding) -> Bool {
    var own = self
    own.status = other.status
    own.by = other.by
    return own == other
  }
}

extension AccountState {
  fileprivate func standing(_ kind: AccountStanding.Kind, _ number: String) -> AccountStanding? {
    place(kind, number).map { standings[$0] }
  }

  fileprivate mutating func takeChange(
    _ kind: AccountStanding.Kind, _ number: String
  ) -> AccountStanding? {
    changes.firstIndex { $0.kind == kind && $0.number == number }.map { changes.remove(at: $0) }
  }
}
