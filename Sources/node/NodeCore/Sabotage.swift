package import Consensus

extension NodeCore {
  /// A rule that a node leaves out on purpose, to show that a checker would notice.
  package enum Sabotage: Hashable, Sendable {
    case consensus(BrokenRule)
    /// N1: nothing is journaled.
    case skipJournal
    /// L1: no results are synced, also where no vote made their block durable.
    case skipSync
    /// N3: notarizes a block whose batches are not held.
    case voteWithoutData
    /// N8: votes although it has forgotten its votes.
    case forgetVotes
    /// N3, N4: who is asked for what is missing is waited for without end.
    case askOnce
    /// N9: lies are not reported.
    case concealLies
    /// N12: deadlines do not follow the bytes that arrive.
    case ignoreProgress
  }
}

extension NodeCore.Settings {
  var brokenRule: BrokenRule? {
    if case .consensus(let rule) = sabotage { rule } else { nil }
  }

  /// How long a peer has that was asked for something, milliseconds.
  func patienceMs(_ bound: UInt64) -> UInt64 { sabotage == .askOnce ? .max / 2 : bound }
}
