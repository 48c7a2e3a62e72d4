internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// How far a proposal has come.
enum ProposalStatus: String, Encodable {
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

  var words: Words {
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
struct ProposalView: Encodable {
  struct Ballot: Encodable {
    var organisation: String
    var member: String
    var approve: Bool
  }

  var id: String
  var status: ProposalStatus
  var proposer: String
  var organisation: String
  var reason: String
  var deadline: String
  var changes: [Words]
  var ballots: [Ballot]
  /// Organisations that are active now: those in favour, those needed, and all.
  var approving: Int
  var needed: Int
  var active: Int
  /// Active organisations without a vote.
  var notVoted: [String]
  var decidedHeight: UInt64?
  var obstacle: Words?
  var proven: ProvenState

  init(_ id: String, _ proposal: WireProposal, roster: Roster, at header: BlockHeader) {
    self.id = id
    status = ProposalStatus(proposal, atMs: header.timeMs)
    proposer = proposal.proposer
    organisation = proposal.organisation
    reason = proposal.reason
    deadline = TimeText.iso(proposal.deadlineMs)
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
  var count: Words {
    guard status == .open else {
      let yes = ballots.count(where: \.approve)
      return "\(yes) in favour, \(ballots.count - yes) against"
    }
    return "\(approving) of \(active) organisations in favour, \(needed) needed"
  }

  func show() {
    var rows: [[Words]] = [
      ["proposal", "\(id)"],
      [
        "status",
        decidedHeight.map { "\(status.words), decided at height \($0)" } ?? status.words,
      ],
    ]
    if let obstacle { rows.append(["obstacle", obstacle]) }
    rows += [
      ["proposer", "\(proposer), \(organisation)"],
      ["reason", "\(reason)"],
      ["deadline", "\(deadline)"],
    ]
    for (index, change) in changes.enumerated() {
      rows.append([index == 0 ? "changes" : "", "\(index + 1). \(change)"])
    }
    for (index, ballot) in ballots.enumerated() {
      rows.append([
        index == 0 ? "votes" : "",
        ballot.approve
          ? "yes from \(ballot.organisation), by \(ballot.member)"
          : "no from \(ballot.organisation), by \(ballot.member)",
      ])
    }
    rows += [
      ["count", count],
      ["proven", proven.words],
    ]
    Terminal.print(table: rows)
  }
}
