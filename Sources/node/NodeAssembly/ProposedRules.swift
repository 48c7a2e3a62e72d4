internal import LedgerModel
internal import Logging
internal import Synchronization
internal import Wire

/// Proposals of rules that this program lacks: told while there is time to install a release that
/// has them.
final class ProposedRules: Sendable {
  private struct Proposal {
    let version: UInt64
    /// When it can no longer be decided.
    let endMs: UInt64
  }

  /// Open proposals remembered; the log has all.
  private static let kept = 16

  private let known: UInt64
  private let logger: Logger
  private let open = Mutex<[String: Proposal]>([:])

  /// - Parameter known: The newest version of the rules that this program has.
  init(known: UInt64, logger: Logger) {
    self.known = known
    self.logger = logger
  }

  /// Notes what a block says of proposals.
  func look(at result: BlockResult) {
    for update in result.assets.publicUpdates
    where update.asset.namespace == Governance.proposalNamespace {
      guard let proposal = try? WireProposal(strict: update.after.value, limit: Limits.valueBytes)
      else { continue }
      look(at: proposal, update.asset.key)
    }
  }

  private func look(at proposal: WireProposal, _ id: String) {
    let version = proposal.changes.map(\.setSettings.rulesVersion).max() ?? 0
    guard version > known, proposal.status == .open || proposal.status == .approved else {
      open.withLock { $0[id] = nil }
      return
    }
    let isNew = open.withLock { open in
      guard open[id] != nil || open.count < Self.kept else { return true }
      let end = proposal.status == .open ? proposal.deadlineMs : .max
      return open.updateValue(Proposal(version: version, endMs: end), forKey: id) == nil
    }
    guard isNew else { return }
    logger.warning(
      "rules are proposed that this program lacks: install a release that has them before the vote",
      metadata: ["proposal": "\(id)", "version": "\(version)", "known": "\(known)"])
  }

  /// What is proposed and what to do, in one line; `nil` if this program has all that is.
  func words(atMs now: UInt64) -> String? {
    let open = open.withLock { open in
      open = open.filter { $0.value.endMs > now }
      return open
    }
    guard let first = open.min(by: { ($0.value.version, $0.key) < ($1.value.version, $1.key) })
    else { return nil }
    return "proposal \(first.key) is for protocol version \(first.value.version), which this "
      + "program lacks: once it is in force the node stops, install a newer release before"
  }
}
