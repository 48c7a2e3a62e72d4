internal import LedgerModel
internal import Wire

// A4, J19. An account keeps the person who proposed an entry, until the entry is decided.

extension AccountSetStanding: LateOperator {}
extension AccountStandingStep: LateOperator {}

extension Method {
  /// `setStanding`, which keeps its person.
  var proposingEntry: Method {
    withOperator(AccountSetStanding.self) { (call, scope) throws(Refusal) in
      try scope.revisePersons(of: call.record, AccountContract.accounts) { persons, scope in
        persons.forget(call.standing.matter)
        scope.add(call.operator, to: &persons, for: call.standing.matter)
      }
      try scope.forgetProposers(of: call.record)
    }
  }

  /// A step that puts a proposed entry in force, which needs another person.
  var confirmingEntry: Method {
    withOperator(AccountStandingStep.self) { (call, scope) throws(Refusal) in
      let proposers = try scope.forgetProposers(of: call.record)
      try scope.checkSecond(call.operator, after: proposers)
    }
  }

  /// `endStanding`, which may end a proposal.
  var endingEntry: Method {
    withOperator(AccountStandingStep.self) { (call, scope) throws(Refusal) in
      try scope.forgetProposers(of: call.record)
    }
  }
}

extension AccountStanding {
  fileprivate var matter: String { "\(kind):\(number)" }
}

extension CallScope {
  /// - Returns: The persons whose entries wait no longer.
  @discardableResult
  fileprivate mutating func forgetProposers(of name: String) throws(Refusal) -> [RecordPerson] {
    let account = try record(name, of: AccountContract.accounts).1
    let waiting = account.standings.filter { $0.status == .proposed } + account.changes
    let kept = Set([RecordPerson.steps] + waiting.map(\.matter))
    try revisePersons(of: name, AccountContract.accounts) { persons, _ in
      persons.removeAll { !kept.contains($0.matter) }
    }
    return account.head.persons.filter { !kept.contains($0.matter) }
  }
}
