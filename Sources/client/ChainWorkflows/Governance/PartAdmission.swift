package import LedgerClient
internal import LedgerModel
package import Wire
internal import Wording

/// The proposals `ID`, `ID-2` and so on, by which a chain admits parts of more than 16 changes.
/// Each can be made only when the one before is in force.
package struct PartAdmission {
  /// The id of the next proposal.
  package let id: String
  /// The changes of the earlier ones.
  private let done: [WireChange]

  package init(_ first: String, on ledger: RemoteLedger) async throws {
    var (id, done, number): (String, [WireChange], Int) = (first, [], 1)
    while let proposal = try await ledger.proposal(id).0, proposal.status == .applied,
      proposal.changes.count == Governance.changesPerProposal
    {
      (done, number) = (done + proposal.changes, number + 1)
      id = "\(first)-\(number)"
    }
    (self.id, self.done) = (id, done)
  }

  package var organisations: Set<String> { Set(done.map(\.addOrganisation.id)).subtracting([""]) }

  /// The changes of the next proposal, and the number of those that must wait.
  package func next(of all: [WireChange]) throws -> (changes: [WireChange], later: Int) {
    let rest = all.filter { change in !done.contains { $0.isSame(as: change) } }
    guard !rest.isEmpty else { throw Objection("these parts are admitted already") }
    let most = Governance.changesPerProposal
    guard rest.count > most else { return (rest, 0) }
    // An organisation counts in later votes, so it comes with its governors.
    let voters = rest.filter(\.bringsVoter)
    guard voters.count <= most else {
      throw Objection.usage("these parts have too many governors for one decision: admit fewer")
    }
    return (Array((voters + rest.filter { !$0.bringsVoter }).prefix(most)), rest.count - most)
  }
}

extension WireChange {
  fileprivate var bringsVoter: Bool {
    !addOrganisation.id.isEmpty || addMember.roles.contains(Governance.governor)
  }

  /// The index key is wrapped anew each time.
  fileprivate func isSame(as other: WireChange) -> Bool {
    guard !addMember.id.isEmpty else { return self == other }
    return (addMember.id, addMember.signingKey) == (other.addMember.id, other.addMember.signingKey)
  }
}
