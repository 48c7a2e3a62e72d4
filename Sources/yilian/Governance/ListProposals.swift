internal import ArgumentParser
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording
internal import Workflows

/// Lists what can be voted on.
struct ListProposals: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "list", abstract: "Lists the open proposals with their votes, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    var proposals: [ProposalView]
    var provenHeight: UInt64
    var headerHash: String
  }

  func run(on ledger: RemoteLedger) async throws {
    let (open, answer) = try await ledger.openProposals()
    var view = View(
      proposals: [], provenHeight: answer.header.executed.height,
      headerHash: answer.header.hash.hex)
    // Expired ones stay listed until the next proposal or vote.
    let current = open.filter { answer.header.timeMs < $0.deadlineMs }.map(\.proposal)
    view.proposals = try await ledger.each(of: current) { try await $0.readProposal($1).1 }
    if json { try Terminal.json(view) } else { show(view) }
  }

  private func show(_ view: View) {
    if view.proposals.isEmpty {
      Terminal.print("no proposal is open")
    } else {
      var rows: [[Words]] = [
        ["PROPOSAL", "ORGANISATION", "UNTIL", "IN FAVOUR", "NOT VOTED", "CHANGES"]
      ]
      for proposal in view.proposals {
        rows.append([
          "\(proposal.id)", "\(proposal.organisation)", "\(proposal.deadline)",
          "\(proposal.approving), \(proposal.needed) needed",
          "\(proposal.notVoted.joined(separator: ", "))",
          "\(proposal.changes.map(\.description).joined(separator: "; "))",
        ])
      }
      Terminal.print(table: rows)
    }
    Terminal.print(
      "proven", "state of height \(view.provenHeight), header \(view.headerHash)")
  }
}
