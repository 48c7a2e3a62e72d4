internal import Cryptography
internal import LedgerModel
internal import Wire

extension GovernanceContract {
  /// V1. A governor proposes up to 16 changes, each of which the registry could take now.
  static let propose = Method(
    "propose", roles: [governor], arguments: WirePropose.self,
    touches: { call in
      [Governance.proposal(call.proposal), Governance.open]
        + assets(judging: call.changes)
    },
    perform: { (call, scope) throws(Refusal) in
      try call.proposal.checkProposalID()
      try call.reason.checkOpinion("reason")
      guard scope.timeMs < call.deadlineMs, call.deadlineMs - scope.timeMs <= Limit.deadlineMs
      else {
        throw Refusal(deadline, field: "deadline_ms", value: "\(call.deadlineMs)")
      }
      let asset = Governance.proposal(call.proposal)
      if let earlier = scope.value(of: asset, as: WireProposal.self) {
        let isSame = earlier.repeats(call, by: scope.caller, atMs: scope.timeMs)
        throw Refusal(
          isSame ? alreadyProposed : duplicateProposal, field: "proposal", value: call.proposal)
      }
      guard 1...Governance.changesPerProposal ~= call.changes.count else {
        throw Refusal(malformed, field: "changes", value: "\(call.changes.count)")
      }
      try scope.checkPossible(call.changes)
      var proposal = WireProposal()
      proposal.proposer = scope.caller.id
      proposal.organisation = scope.caller.organisation
      proposal.changes = call.changes
      proposal.reason = call.reason
      proposal.deadlineMs = call.deadlineMs
      try scope.append(to: asset, "propose", value: proposal, details: call)
      try scope.open(call.proposal, proposal)
    }
  ).widened { (call: WirePropose) in call.changes.map(\.rulesNeeded).max() ?? 1 }

  /// V6. The proposing organisation takes back a proposal that is not decided.
  static let withdraw = Method(
    "withdraw", roles: [governor], arguments: WireWithdraw.self,
    touches: { call in [Governance.proposal(call.proposal), Governance.open] },
    perform: { (call, scope) throws(Refusal) in
      try call.reason.checkOpinion("reason")
      var (asset, proposal) = try scope.proposal(call.proposal)
      let isOwn = proposal.organisation == scope.caller.organisation
      guard !isOwn || proposal.status != .withdrawn else {
        throw Refusal(alreadyWithdrawn, field: "proposal", value: call.proposal)
      }
      try scope.checkOpen(proposal)
      guard isOwn else {
        throw Refusal(notProposer, field: "organisation", value: proposal.organisation)
      }
      proposal.status = .withdrawn
      try scope.append(to: asset, "withdraw", value: proposal, details: call)
      try scope.close(call.proposal, "withdraw")
    })
}

extension GovernanceContract {
  /// The changes that a call may have: more are refused, and none of their assets is looked up.
  static func judged(_ changes: [WireChange]) -> [WireChange] {
    Array(changes.prefix(Governance.changesPerProposal))
  }

  static func assets(judging changes: [WireChange]) -> [AssetID] {
    let retired = judged(changes).flatMap(\.retireChain.judgedChannels)
    return Registry.assets(of: judged(changes)) + retired.map(RelayContract.channel)
  }
}

extension CallScope {
  /// The proposal, which must be on the ledger.
  func proposal(_ id: String) throws(Refusal) -> (AssetID, WireProposal) {
    let asset = Governance.proposal(id)
    guard let proposal = value(of: asset, as: WireProposal.self) else {
      throw Refusal(GovernanceContract.notFound, field: "proposal", value: id)
    }
    return (asset, proposal)
  }

  /// Refuses a proposal that can no longer be voted on.
  func checkOpen(_ proposal: WireProposal) throws(Refusal) {
    guard proposal.status == .open else {
      throw Refusal(GovernanceContract.closed, field: "status", value: proposal.status.word)
    }
    guard timeMs < proposal.deadlineMs else {
      throw Refusal(
        GovernanceContract.expired, field: "deadline_ms", value: "\(proposal.deadlineMs)")
    }
  }

  /// The registry of this epoch, as far as these changes are about it.
  func registry(_ changes: [WireChange]) -> Registry {
    do {
      return try Registry(changes: changes, suite: suite) { bytes(of: $0) }
    } catch {
      preconditionFailure("the registry was written by genesis and its epochs: \(error)")
    }
  }

  /// V4. The registry could take these changes now, one after the other.
  /// - Parameter waiting: Validators that decided changes of this epoch change already.
  func checkPossible(_ changes: [WireChange], waiting: Int = 0) throws(Refusal) {
    var registry = registry(changes)
    try registry.checkValidatorChanges(changes, waiting: waiting)
    for (index, change) in changes.enumerated() {
      if case .setPermission(let rule) = change.kind { try check(rule, index) }
      if case .trustChain(let record) = change.kind { try check(record, index) }
      if case .setChannel(let terms) = change.kind { try check(terms, index) }
      if case .annulRecord(let record) = change.kind { try check(annulled: record, index) }
      _ = try registry.apply(change, field: "changes[\(index)]")
      if case .retireChain(let retirement) = change.kind { try check(retirement, index) }
    }
  }
}

extension WireChange {
  /// The first version of the rules that knows all its fields.
  var rulesNeeded: UInt64 {
    if case .retireChain = kind { return RuleChange.retiredChains.since }
    let needsSecond =
      setRegister.namesHub || !setChannel.trustRoot.isEmpty || !trustChain.successor.isEmpty
    return max(setSettings.rulesNeeded, needsSecond ? 2 : 1)
  }
}

extension WireProposal.Status {
  /// Receipts are hashed, so these words stay.
  fileprivate var word: String {
    switch self {
    case .open: "open"
    case .approved: "approved"
    case .applied: "applied"
    case .rejected: "rejected"
    case .withdrawn: "withdrawn"
    case .impossible: "impossible"
    case .UNRECOGNIZED(let number): "\(number)"
    }
  }
}

extension CallScope {
  /// A restriction of a method that does not exist would restrict nothing.
  fileprivate func check(_ rule: WirePermission, _ index: Int) throws(Refusal) {
    guard method(rule.method, of: rule.contract) != nil else {
      throw Refusal(
        GovernanceContract.malformed, field: "changes[\(index)].set_permission.method",
        value: "\(rule.contract).\(rule.method)")
    }
  }

  /// G14. No packet of a retired chain is under way or undecided.
  fileprivate func check(_ retirement: WireRetirement, _ index: Int) throws(Refusal) {
    for id in retirement.channels {
      let state = value(of: RelayContract.channel(id), as: RelayChannelState.self)
      guard let state, state.unsettled > 0 || state.open > 0 else { continue }
      throw Refusal(.channelInUse, field: "changes[\(index)].retire_chain.channels", value: id)
    }
  }

  /// Only records of contracts that annul some can be annulled.
  fileprivate func check(annulled record: String, _ index: Int) throws(Refusal) {
    guard let record = AssetID(named: record),
      method(Annulment.method, of: record.namespace) != nil
    else {
      throw Refusal(
        GovernanceContract.malformed, field: "changes[\(index)].annul_record", value: record)
    }
  }

  /// A chain is believed from a block that was there when the decision was made: one of the future
  /// would be believed for longer than its trusting period.
  fileprivate func check(_ record: WireChainRecord, _ index: Int) throws(Refusal) {
    let latest = timeMs + RelayContract.Limit.clockDriftMs
    guard record.timeMs <= latest else {
      throw Refusal(
        GovernanceContract.malformed, field: "changes[\(index)].trust_chain.time_ms",
        value: "\(record.timeMs)")
    }
  }

  /// A channel leaves from this chain; messages of a type that is not known would have no effect
  /// and no compensation.
  fileprivate func check(_ terms: WireChannelRecord, _ index: Int) throws(Refusal) {
    guard terms.localChain.octets == lineageID.bytes else {
      throw Refusal(
        GovernanceContract.malformed, field: "changes[\(index)].set_channel.local_chain",
        value: terms.localChain.octets.prefix(40).hex)
    }
    let known = RelayContract.messageTypeNames
    if let unknown = terms.messageTypes.first(where: { !known.contains($0) }) {
      throw Refusal(
        GovernanceContract.malformed, field: "changes[\(index)].set_channel.message_types",
        value: unknown)
    }
  }
}

extension String {
  /// A proposal's id: a name as all names are.
  fileprivate func checkProposalID() throws(Refusal) {
    guard 1...Limits.nameBytes ~= utf8.count, utf8.allSatisfy({ 0x21...0x7e ~= $0 }) else {
      throw Refusal(GovernanceContract.malformed, field: "proposal", value: self)
    }
  }

  /// A reason or an opinion: 1 to 1,000 bytes without control characters but line ends.
  func checkOpinion(_ field: String) throws(Refusal) {
    let isPlain = unicodeScalars.allSatisfy {
      $0 == "\n" || $0.value >= 0x20 && !(0x7F...0x9F ~= $0.value)
    }
    guard isPlain, 1...GovernanceContract.Limit.textBytes ~= utf8.count else {
      throw Refusal(GovernanceContract.malformed, field: field, value: "\(utf8.count) bytes")
    }
  }
}
