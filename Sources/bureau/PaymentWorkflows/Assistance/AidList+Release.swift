internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// A list of persons leaves the bureau only after a reviewer has named its recipient too. The
// reviewer's opening says so in the list's trail, and only the owner can then add readers (ST6).

extension Session {
  /// Takes the member's part: a reviewer releases the list, and its owner shares it.
  func advance(list name: String, by person: String?) async throws -> AidCheck.ListStage {
    let state = try await ledger.existing(StatementState.self, Statements.asset(name))
    let isShared = try await isReadByRecipient(state)
    let isReleased = try await isReleased(name, state)
    if state.head.owner == identity.member {
      let recipient = isReleased ? state.facts.recipient : nil
      try await share(statements: [name], with: recipient, and: [AccountContract.reviewer])
      return isReleased || isShared ? .shared : .issued
    }
    guard !isReleased, !isShared else { return isShared ? .shared : .released }
    try await member(as: AccountContract.reviewer)
    try await checkIsNotIssuer(of: name, state.head, person ?? "")
    _ = try await open([Statements.asset(name)], for: Self.release(of: state), by: person)
    return .released
  }

  /// Refuses a reader of a list of persons who is no colleague, and no member of the recipient to
  /// whom a reviewer has released it.
  func checkReader(_ reader: String, ofList name: String) async throws {
    guard let state = try await ledger.record(Statements.asset(name)).record as? StatementState,
      state.facts.sort == .list, state.isDerived
    else { return }
    let organisation = try await ledger.member(reader).organisation
    guard try await organisation != member().organisation else { return }
    let standing = try await ledger.standing()
    let recipient = standing.organisation(addressedAs: state.facts.recipient)
    if standing.registers.speaks(organisation, for: recipient), try await isReleased(name, state) {
      return
    }
    throw Objection(
      "statement.not_released: no reviewer has released \(name) to \(organisation): issue a list "
        + "to it with 'account aid --list', and have a reviewer repeat that command")
  }

  /// Whether a member outside the owner's organisation can read a list.
  func isReadByRecipient(_ list: StatementState) async throws -> Bool {
    let members = try await ledger.members()
    let own = members.first { $0.id == list.head.owner }?.organisation
    return members.contains {
      $0.organisation != own && !list.head.contents(readableBy: $0.id).isEmpty
    }
  }

  private func isReleased(_ name: String, _ list: StatementState) async throws -> Bool {
    let owner = try await ledger.member(list.head.owner)
    let reviewers = try await ledger.members(
      with: AccountContract.reviewer, for: owner.organisation, ledger.standing()
    ).map(\.id).filter { $0 != owner.id }
    return try await ledger.events(of: Statements.asset(name), since: 0).contains { event in
      event.operation == "use" && reviewers.contains(event.actor)
        && AuthorisationReason(stored: event.details)?.purpose == Self.release(of: list)
    }
  }

  private static func release(of list: StatementState) -> String {
    "名单发往 \(list.facts.recipient)"
  }
}
