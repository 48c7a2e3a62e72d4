package import LedgerClient
internal import LedgerModel
package import Wire
internal import Wording

/// The proposals `ID`, `ID-2` and so on, by which a chain admits parts of more than 16 changes.
/// Each can be made only when the one before is in force.
package struct PartAdmission {
  /// The id of the next proposal.
  package let id: String
  /// The changes of the earlier proposals.
  private let applied: [WireChange]

  package init(_ first: String, on ledger: RemoteLedger) async throws {
    var id = first
    var applied: [WireChange] = []
    var number = 1
    while let proposal = try await ledger.proposal(id).state, proposal.status == .applied,
      proposal.changes.count == Governance.changesPerProposal
    {
      applied += proposal.changes
      number += 1
      id = "\(first)-\(number)"
    }
    self.id = id
    self.applied = applied
  }

  /// The organisations that the earlier proposals have admitted.
  package var organisations: Set<String> {
    Set(applied.map(\.addOrganisation.id)).subtracting([""])
  }

  /// The changes of the next proposal, and the number of those that must wait.
  package func next(of all: [WireChange]) throws -> (changes: [WireChange], later: Int) {
    let pending = all.filter { change in !applied.contains { $0.isSame(as: change) } }
    guard !pending.isEmpty else { throw Objection("these parts are admitted already") }
    let limit = Governance.changesPerProposal
    guard pending.count > limit else { return (pending, 0) }
    // An organisation counts in later votes, so it comes with its governors.
    let voters = pending.filter(\.bringsVoter)
    guard voters.count <= limit else {
      throw Objection.usage("these parts have too many governors for one decision: admit fewer")
    }
    return (
      Array((voters + pending.filter { !$0.bringsVoter }).prefix(limit)), pending.count - limit
    )
  }
}

extension WireChange {
  fileprivate var bringsVoter: Bool {
    !addOrganisation.id.isEmpty || addMember.roles.contains(Governance.governor)
  }

  /// Compares new members by id and signing key: the index key is wrapped differently each time.
  fileprivate func isSame(as other: WireChange) -> Bool {
    guard !addMember.id.isEmpty else { return self == other }
    return (addMember.id, addMember.signingKey) == (other.addMember.id, other.addMember.signingKey)
  }
}
