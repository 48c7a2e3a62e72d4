internal import LedgerModel
package import Wire

/// Joint decisions: organisations propose changes of the registry, vote on them and keep why.
///
/// Rules V1 to V10 are in docs/spec/16-governance.md; README.md lists methods, roles and limits.
public enum GovernanceContract {
  /// What calls name.
  public static let name = Governance.contract
  /// The role that proposes and votes for its organisation.
  public static let governor = Governance.governor

  /// Bounds of what people write and wait for.
  public enum Limit {
    /// Bytes of a reason or an opinion: a page of text.
    public static let textBytes = 1_000
    /// Longest time in which a proposal can be voted on, in milliseconds: a year and a day.
    public static let deadlineMs: UInt64 = 366 * 24 * 3_600_000
    /// Proposals of one organisation that can be voted on at a time: people read them all.
    public static let openPerOrganisation = 8
  }

  public static let contract = Contract(
    name, methods: [propose, vote, withdraw, reportEquivocation], codes: codes)
}

/// The methods that workflows call, with the types of their arguments.
package enum GovernanceMethods {
  private static let contract = GovernanceContract.contract

  package static let propose = MethodHandle<WirePropose>(contract, "propose")
  package static let vote = MethodHandle<WireCastVote>(contract, "vote")
  package static let withdraw = MethodHandle<WireWithdraw>(contract, "withdraw")
}
