internal import ArgumentParser

struct GovernanceCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "governance",
    abstract: "Proposes changes of the registry and votes on them; shows the decisions.",
    subcommands: [
      ProposeChanges.self, VoteOnProposal.self, WithdrawProposal.self, ListProposals.self,
      ShowProposal.self, ShowPending.self, ShowNodes.self, ListMembers.self,
      ShowEvidence.self, ShowSettings.self,
    ])
}
