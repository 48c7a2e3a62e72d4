internal import LedgerModel
internal import Wire

// A4. An entry that needed a second member changes (修改) only with a second member. It stays in
// force as it is until then, so a person is never off the black list in between.

extension AccountContract {
  /// Setting an entry that is in force proposes its change. Setting it as it is withdraws that.
  static let setOrChangeStanding: Method = setStanding.amended(in: 2, AccountSetStanding.self) {
    (call, scope, former) throws(Refusal) in
    var (asset, account) = try scope.openAccount(call.record)
    var next = call.standing
    guard next.kind.needsAnother, next.kind != .enrolment,
      let known = account.place(next.kind, next.number).map({ account.standings[$0] }),
      known.status == .inForce
    else { return try former(&scope) }
    try next.check()
    try scope.checkSpeaker(for: known)
    guard next.place == known.place else {
      throw Refusal(otherPlace, field: "standing.place", value: next.place)
    }
    let pending = account.takeChange(next.kind, next.number)
    next.by = scope.caller.id
    let isWithdrawal = next.hasTerms(of: known)
    guard isWithdrawal ? pending != nil : pending != next else {
      throw Refusal(Records.duplicate, field: "standing.number", value: next.number)
    }
    if !isWithdrawal { account.changes.append(next) }
    try scope.write(account, of: accounts, at: asset, "setStanding", details: call)
  }

  /// A suspension stops the claims for its days also after its end, so its days can be corrected.
  static let setOrCorrectStanding: Method = setOrChangeStanding.amended(
    in: RuleChange.benefits.since, AccountSetStanding.self
  ) { (call, scope, former) throws(Refusal) in
    var (asset, account) = try scope.openAccount(call.record)
    if call.standing.kind == .suspension,
      let place = account.place(.suspension, call.standing.number),
      account.standings[place].status == .ended
    {
      try scope.checkSpeaker(for: account.standings.remove(at: place))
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
    change.status = .inForce
    account.standings[place] = change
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

extension AccountStanding {
  /// Whether it says the same, whoever set it.
  fileprivate func hasTerms(of other: AccountStanding) -> Bool {
    var own = self
    own.status = other.status
    own.by = other.by
    return own == other
  }
}

extension AccountState {
  fileprivate mutating func takeChange(
    _ kind: AccountStanding.Kind, _ number: String
  ) -> AccountStanding? {
    changes.firstIndex { $0.kind == kind && $0.number == number }.map { changes.remove(at: $0) }
  }
}
