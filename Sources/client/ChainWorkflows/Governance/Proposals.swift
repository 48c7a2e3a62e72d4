internal import BuiltinContracts
internal import Clocks
package import LedgerClient
package import Wire
internal import Wording

/// The answer to a decision after which the chain would wait for validators that nobody runs.
package enum Standstill: Sendable {
  case refuse
  /// Refuses, and says that `--force` insists.
  case refuseUnlessForced
  case warn
}

extension Session {
  /// Proposes changes of the registry to all organisations.
  package func propose(
    _ id: String, _ changes: [WireChange], because reason: String, hours: UInt64,
    onStandstill: Standstill, show: (WireChange) -> Void
  ) async throws -> Plan {
    try changes.requireNoSafeguardOff()
    try await ledger.checkRules(of: changes)
    try await ledger.checkSafeguards(of: changes)
    try await ledger.checkRetirements(among: changes)
    let changes = try await ledger.skippedVersions(before: changes) + changes
    changes.forEach(show)
    try await check(changes, of: id, onStandstill)
    return try proposal(id, changes, because: reason, hours: hours)
  }

  /// Casts the vote of the member's organisation on exactly the changes of this proposal. A yes is
  /// refused if it would stop the chain, lose its persons or turn a safeguard off.
  /// - Parameter keeper: A member with the index key, who checks a new one; `nil` if there is none.
  package func vote(
    on id: String, _ proposal: WireProposal, approves: Bool, opinion: String,
    onStandstill: Standstill, keeper: () async throws -> Identity?
  ) async throws -> Plan {
    let changes = proposal.changes
    if approves { try await ledger.checkRules(of: changes) }
    if approves, proposal.status == .open {
      try await check(changes, of: id, onStandstill)
      try await ledger.checkRetirements(among: changes)
      if changes.contains(where: { $0.replaceIndexKey.generation > 0 }),
        let keeper = try await keeper()
      {
        if ledger.canCheckIndexKey(of: changes, as: keeper) {
          try await ledger.checkIndexKey(of: changes, for: keeper)
        } else {
          notify("note: the new index key is not checked: \(keeper.member)'s new key is not here")
        }
      }
    }
    return try ballot(id, proposal, approves: approves, opinion)
  }

  package func withdraw(proposal id: String, because reason: String) -> Plan {
    GovernanceMethods.withdraw {
      $0.proposal = id
      $0.reason = reason
    }
  }

  func proposal(_ id: String, _ changes: [WireChange], because reason: String, hours: UInt64)
    throws -> Plan
  {
    try changes.requireNoSafeguardOff()
    return GovernanceMethods.propose {
      $0.proposal = id
      $0.changes = changes
      $0.reason = reason
      $0.deadlineMs = clock.timeMs(inSeconds: min(hours, .max / 3_600) * 3_600)
    }
  }

  func ballot(_ id: String, _ proposal: WireProposal, approves: Bool, _ opinion: String) throws
    -> Plan
  {
    if approves { try proposal.changes.requireNoSafeguardOff() }
    return GovernanceMethods.vote {
      $0.proposal = id
      $0.changes = proposal.changes
      $0.approve = approves
      $0.opinion = opinion
    }
  }

  /// The chain cannot know which nodes run (V4). If too few of the next validators vote, nothing is
  /// ordered any more, not even the way back.
  private func check(_ changes: [WireChange], of id: String, _ standstill: Standstill) async throws
  {
    let absent = try await ledger.absentValidators(after: changes, of: id)
    guard let (reason, stopsChain) = absent else { return }
    guard stopsChain else { return notify(reason) }
    switch standstill {
    case .warn: notify("warning: \(reason)")
    case .refuse: throw Objection(reason)
    case .refuseUnlessForced:
      throw Objection("\(reason), or use --force and start what is missing at once")
    }
  }
}

extension [WireChange] {
  /// The contract allows turning a safeguard off, so no proposal or yes is made without this check.
  fileprivate func requireNoSafeguardOff() throws {
    guard let name = flatMap(\.setSettings.lifted).first else { return }
    throw Objection(
      "\(name)=off turns a safeguard off, and every chain keeps all of them: leave that change "
        + "out, or vote no on a proposal that has it", cause: "governance.safeguard_off")
  }
}
