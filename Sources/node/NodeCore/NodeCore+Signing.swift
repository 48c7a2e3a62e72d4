internal import Consensus
internal import Cryptography
internal import LedgerModel
internal import LedgerStore

/// The votes that wait for a key device. They are in the journal, so the other validators merely
/// see a slow link.
struct SigningOutage {
  /// Older votes count as lost on their way.
  static let votesMax: Int = 16
  static let pauseMs: UInt64 = 1_000

  let fault: CryptographyFault
  let sinceMs: UInt64
  var votes: [(permitted: PermittedVote, isProposal: Bool)] = []

  var words: String { "this node does not vote until its key device works: \(fault)" }
}

extension NodeCore {
  /// Signs and sends a statement; it comes back to the machine as a vote like any other.
  mutating func cast(_ permitted: PermittedVote, isProposal: Bool) throws(NodeCoreFault) {
    guard let me else { preconditionFailure("only a validator has a machine that votes") }
    let subject = permitted.subject
    guard let signature = try sign(subject.signingBytes(chainID: ledger.genesis.chainID)) else {
      let others = signingOutage?.votes.filter { $0.permitted.subject != subject } ?? []
      signingOutage?.votes = others.suffix(SigningOutage.votesMax - 1) + [(permitted, isProposal)]
      return
    }
    if hasDeviceFailed { actions.append(.note(.deviceWorks)) }
    hasDeviceFailed = false
    let vote = Vote(subject: subject, signer: me, signature: signature)
    if !isProposal {
      leave(.vote(vote))
    } else if let block = try block(subject.block ?? .zero) {
      leave(.proposal(block.header, batches: block.batches, vote))
    }
    try tell(.vote(vote))
  }

  /// Stops the node unless the fault is a device's.
  mutating func pauseSigning(after fault: CryptographyFault) throws(NodeCoreFault) {
    guard fault.isOfDevice else { throw .signing(fault) }
    signingOutage = signingOutage ?? SigningOutage(fault: fault, sinceMs: now.steadyMs)
    if !hasDeviceFailed { actions.append(.note(.deviceFailed(reason: "\(fault)"))) }
    hasDeviceFailed = true
  }

  mutating func resumeSigning() throws(NodeCoreFault) {
    guard let outage = signingOutage, now.steadyMs >= outage.sinceMs + SigningOutage.pauseMs
    else { return }
    signingOutage = nil
    for vote in outage.votes where replica != nil && vote.permitted.subject.epoch == epoch.number {
      try cast(vote.permitted, isProposal: vote.isProposal)
    }
    for (first, second) in evidence
    where signingOutage == nil && first.subject.epoch == epoch.number {
      try report(first, second)
    }
  }

  /// - Returns: `nil` during an outage.
  private mutating func sign(_ bytes: [UInt8]) throws(NodeCoreFault) -> Signature? {
    guard signingOutage == nil else { return nil }
    do { return try identity.sign(bytes) } catch {
      try pauseSigning(after: error)
      return nil
    }
  }
}
