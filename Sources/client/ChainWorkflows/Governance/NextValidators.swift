internal import Cryptography
package import LedgerClient
internal import LedgerModel
package import Wire
package import Wording

/// The validators after some changes, and which of them would vote.
private struct NextValidators {
  private(set) var nodes: [(name: String, key: [UInt8])]
  private(set) var changeCount: Int = 0
  private let voting: VotingNodes

  init(_ today: ValidatorSet, voting: VotingNodes) {
    nodes = today.validators.map { ($0.name, $0.publicKey.encoded) }
    self.voting = voting
  }

  var absent: [(name: String, key: [UInt8])] { nodes.filter { !voting.contains($0.key) } }
  var votingCount: Int { nodes.count - absent.count }
  /// 0 for a number of validators that the chain refuses anyway.
  var quorum: Int { Committee(count: nodes.count)?.quorum ?? 0 }
  /// How many more validators may fail; below 0 if the chain stops.
  var spareCount: Int { votingCount - quorum }

  func after(_ changes: [WireChange]) -> NextValidators {
    var next = self
    next.changeCount += changes.count(where: \.isOfValidators)
    for change in changes {
      switch change.kind {
      case .addValidator(let node): next.nodes.append((node.name, node.signingKey.octets))
      case .removeValidator(let name): next.nodes.removeAll { $0.name == name }
      case .replaceValidatorKey(let node):
        next.nodes = next.nodes.map {
          $0.name == node.name ? ($0.name, node.signingKey.octets) : $0
        }
      default: break
      }
    }
    return next
  }
}

extension RemoteLedger {
  /// Nodes report once a second, so those that have just started look absent for that long.
  package static let looksMax: Int = 7
  package static let lookInterval: Duration = .milliseconds(500)

  /// Says which of the validators after a change of them would not vote; `nil` if all would.
  /// Decisions that wait count too, and so do proposals that may be approved in the same moment.
  /// - Returns: Also whether the others are too few for a quorum.
  package func absentValidators(
    after changes: [WireChange], of id: String
  ) async throws -> (reason: Words, stopsChain: Bool)? {
    guard changes.contains(where: \.isOfValidators) else { return nil }
    for _ in 1..<Self.looksMax {
      let absent = try await lookForAbsent(after: changes, of: id)
      guard absent?.stopsChain == true else { return absent }
      try await Task.sleep(for: Self.lookInterval)
    }
    return try await lookForAbsent(after: changes, of: id)
  }

  private func lookForAbsent(
    after changes: [WireChange], of id: String
  ) async throws -> (reason: Words, stopsChain: Bool)? {
    let decided = try await pendingDecisions().decisions.flatMap(\.changes)
    let (record, _) = try await nodes()
    let status = try await connection.status()
    let today = NextValidators(record.validators, voting: VotingNodes(status, among: record))
    let next = today.after(decided + changes)
    guard next.quorum > 0 else { return nil }
    guard next.spareCount >= 0 else {
      return ("\(next.standstill(from: today, status)); \(next.remedy(from: today, status))", true)
    }
    var worst = next
    for rival in try await supportedProposals(except: id) {
      let both = worst.after(rival.changes)
      let fitsEpoch = both.changeCount <= Governance.validatorChangesMax(of: record.validators)
      if fitsEpoch, both.spareCount < worst.spareCount { worst = both }
      guard worst.spareCount < 0 else { continue }
      let reason: Words =
        "together with the open proposal \(rival.id), \(worst.standstill(from: today, status)); "
        + "first withdraw one of them, or start the missing nodes"
      return (reason, true)
    }
    guard !next.absent.isEmpty else { return nil }
    let cause = next.cause(from: today, status)
    return ("warning: \(cause): until that changes, the chain tolerates fewer faults", false)
  }

  /// The open proposals that have a vote in favour.
  private func supportedProposals(
    except own: String
  ) async throws -> [(id: String, changes: [WireChange])] {
    let (open, answer) = try await openProposals()
    var supported: [(id: String, changes: [WireChange])] = []
    for entry in open where entry.proposal != own && entry.deadlineMs >= answer.header.timeMs {
      guard let proposal = try await proposal(entry.proposal).state,
        proposal.ballots.contains(where: \.approve)
      else { continue }
      supported.append((entry.proposal, proposal.changes))
    }
    return supported
  }
}

extension NextValidators {
  /// The names of absent validators: those with a new key, or else those that are validators today.
  private func absentNames(from today: NextValidators, areNew: Bool) -> String {
    let known = Set(today.nodes.map(\.key))
    return absent.filter { known.contains($0.key) != areNew }.map(\.name).joined(separator: ", ")
  }

  fileprivate func cause(from today: NextValidators, _ status: WireStatusResponse) -> Words {
    let dead = absentNames(from: today, areNew: false)
    let new = absentNames(from: today, areNew: true)
    let ofDead: Words = "\(status.node) gets no votes from \(dead)"
    let ofNew: Words = "no node with the new key of \(new) is linked and caught up"
    if dead.isEmpty { return ofNew }
    return new.isEmpty ? ofDead : "\(ofDead), and \(ofNew)"
  }

  fileprivate func standstill(from today: NextValidators, _ status: WireStatusResponse) -> Words {
    "\(cause(from: today, status)), so the chain stops when the decision takes effect: \(quorum) "
      + "of \(nodes.count) validators must vote, and \(votingCount) would"
  }

  fileprivate func remedy(from today: NextValidators, _ status: WireStatusResponse) -> Words {
    let dead = absentNames(from: today, areNew: false)
    if dead.isEmpty {
      return "add the node as an observer first (--add-observer), and check that it reaches "
        + "\(status.node)"
    }
    guard status.isValidator else { return "ask a validator, as an observer may not hear them all" }
    return "first start \(dead) again, repair the line, or remove what is dead (--remove-validator)"
  }
}
