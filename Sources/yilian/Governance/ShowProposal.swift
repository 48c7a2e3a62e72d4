internal import ArgumentParser
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Shows a proposal as proven now.
struct ShowProposal: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "show", abstract: "Shows a proposal, its changes and votes, proven.")

  @Argument(help: "The proposal's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  func run(on ledger: RemoteLedger) async throws {
    let (_, view) = try await ledger.readProposal(id)
    if json { try Terminal.json(view) } else { view.show() }
  }
}

/// Shows what was decided and is not yet in force.
struct ShowPending: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "pending", abstract: "Shows the decisions that wait for the next epoch, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    struct Decision: Encodable {
      var proposal: String
      var height: UInt64
      var changes: [Words]
    }

    var decisions: [Decision]
    var proven: ProvenState
  }

  func run(on ledger: RemoteLedger) async throws {
    let (decisions, answer) = try await ledger.pendingDecisions()
    let view = View(
      decisions: decisions.map {
        View.Decision(
          proposal: $0.proposal, height: $0.height, changes: $0.changes.map(\.words))
      },
      proven: ProvenState(answer.header))
    if json { try Terminal.json(view) } else { show(view) }
  }

  private func show(_ view: View) {
    var rows: [[Words]] = [["PROPOSAL", "DECIDED", "CHANGE"]]
    for decision in view.decisions {
      for (index, change) in decision.changes.enumerated() {
        rows.append(
          index == 0 ? ["\(decision.proposal)", "\(decision.height)", change] : ["", "", change])
      }
    }
    if view.decisions.isEmpty {
      Terminal.print("no decision waits")
    } else {
      Terminal.print(table: rows)
    }
    Terminal.print("proven", view.proven.words)
  }
}

extension ProposalView {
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
