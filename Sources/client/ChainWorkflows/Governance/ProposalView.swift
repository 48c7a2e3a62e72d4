package import LedgerClient
package import LedgerModel
package import Wire
package import Wording

/// How far a proposal has come.
package enum ProposalStatus: String, Encodable {
  case open, approved, applied, rejected, withdrawn, impossible, expired

  fileprivate init(_ proposal: WireProposal, atMs timeMs: UInt64) {
    self =
      switch proposal.status {
      case .open, .UNRECOGNIZED: timeMs < proposal.deadlineMs ? .open : .expired
      case .approved: .approved
      case .applied: .applied
      case .rejected: .rejected
      case .withdrawn: .withdrawn
      case .impossible: .impossible
      }
  }

  package var words: Words {
    switch self {
    case .open: "open"
    case .approved: "approved"
    case .applied: "applied"
    case .rejected: "rejected"
    case .withdrawn: "withdrawn"
    case .impossible: "impossible"
    case .expired: "expired"
    }
  }
}

/// A proposal as shown to people and programs.
package struct ProposalView: Encodable {
  package struct Ballot: Encodable {
    package var organisation: String
    package var member: String
    package var approve: Bool
  }

  package var id: String
  package var status: ProposalStatus
  package var proposer: String
  package var organisation: String
  package var reason: String
  package var deadline: String
  package var changes: [Words]
  package var ballots: [Ballot]
  /// Organisations that are active now: those in favour, those needed, and all.
  package var approving: Int
  package var needed: Int
  package var active: Int
  /// Active organisations without a vote.
  package var notVoted: [String]
  package var decidedHeight: UInt64?
  package var obstacle: Words?
  package var proven: ProvenState

  package init(_ id: String, _ proposal: WireProposal, roster: Roster, at header: BlockHeader) {
    self.id = id
    status = ProposalStatus(proposal, atMs: header.timeMs)
    proposer = proposal.proposer
    organisation = proposal.organisation
    reason = proposal.reason
    deadline = isoTime(proposal.deadlineMs)
    changes = proposal.changes.map(\.words)
    ballots = proposal.ballots.map {
      Ballot(organisation: $0.organisation, member: $0.member, approve: $0.approve)
    }
    approving = proposal.ballots.count { $0.approve && roster.isActive($0.organisation) }
    active = roster.active.count
    notVoted = roster.active.filter { organisation in
      !proposal.ballots.contains { $0.organisation == organisation }
    }
    needed = 2 * active / 3 + 1
    decidedHeight = proposal.decidedHeight == 0 ? nil : proposal.decidedHeight
    if proposal.hasObstacle {
      let value = Words(finished: proposal.obstacle.value)
      obstacle = "\(proposal.obstacle.code): \(proposal.obstacle.field) is '\(value)'"
    }
    proven = ProvenState(header)
  }

  /// How the votes stand. Those of a decided proposal were counted among the organisations of then,
  /// not of today.
  package var count: Words {
    guard status == .open else {
      let yes = ballots.count(where: \.approve)
      return "\(yes) in favour, \(ballots.count - yes) against"
    }
    return "\(approving) of \(active) organisations in favour, \(needed) needed"
  }
}

extension RemoteLedger {
  /// A proposal, proven, and how it stands.
  package func readProposal(_ id: String) async throws -> (WireProposal, ProposalView) {
    let (proposal, answer) = try await proposal(id)
    guard let proposal else {
      throw Objection(
        "there is no proposal \(id): its absence is proven at \(answer.header.stateInWords)")
    }
    return (
      proposal, ProposalView(id, proposal, roster: try await roster(), at: answer.header)
    )
  }
}
