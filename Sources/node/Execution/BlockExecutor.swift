public import BuiltinContracts
public import Cryptography
public import LedgerModel

/// Executes finalised blocks: ordered transactions in, receipts, events and new values out.
///
/// Rules (docs/spec/08-contracts.md):
/// - X1. A transaction under a used idempotency key has no effect, not even a receipt: it was
///   executed before, or another one has the key.
/// - X2. A transaction past its last height or with one too far off, or of a member that may not
///   act, has each of its calls refused.
/// - X3. A refused call changes nothing but its receipt.
/// - X4. In an all-or-nothing transaction one refused call refuses all.
/// - X5. A transaction's events come before its receipts in the log, both in its calls' order.
/// - X6. The last block of an epoch applies what was decided, after its transactions.
/// - X7. The calls of a block cost a bounded number of checks of signatures.
/// - X8. The state before a block says which version of the rules the block is executed under.
/// - X9. Calls that bring many assets bring a bounded number to a block.
///
/// Signatures were checked before the block was final, against the same registry.
public struct BlockExecutor: Sendable {
  let suite: any CryptoSuite
  /// Every version of the rules that blocks can be executed under.
  public let rules: RuleBook
  /// The newest version of the rules that it can execute.
  public var newestRules: UInt64 { rules.newest }
  private let lastStanding: LastStanding = LastStanding()
  /// Tests turn this off, to compare each bulk form with its plain method.
  package var usesBulkForms: Bool = true
  /// Set on a successor chain: see `Genesis.lineageID`.
  package var lineageID: Digest?

  /// For a chain with the built-in contracts.
  package init(for genesis: Genesis) {
    self.init(suite: genesis.suite, rules: BuiltinContracts.rules)
    lineageID = genesis.predecessor?.lineageID
  }

  public init(suite: any CryptoSuite, rules: RuleBook) {
    self.suite = suite
    self.rules = rules
  }

  /// For a chain that stays at the first version of its rules.
  public init(suite: any CryptoSuite, contracts: [Contract]) {
    self.init(suite: suite, rules: RuleBook(contracts))
  }

  /// Executes the transactions of one block, old or new, under the rules that it had then.
  /// - Parameters:
  ///   - logSize: Size of the operation log before the block.
  ///   - endingEpoch: Set for the last block of an epoch; `nextEpoch` of the result is then set.
  public func execute(
    _ transactions: [Transaction], height: UInt64, timeMs: UInt64, logSize: UInt64,
    endingEpoch: EpochEnd? = nil, state: some StateView
  ) throws(StateFault) -> BlockResult {
    let block = BlockPlace(
      height: height, timeMs: timeMs,
      contracts: rules.contracts(ofVersion: try settings(state).rulesVersion))
    let transactions = try new(transactions, state)
    var calls = DecodedCalls(of: transactions, block.contracts, inBulk: usesBulkForms)
    var assets = WorkingAssets(
      suite: suite, block: block, logSize: logSize,
      calls: transactions.reduce(0) { $0 + $1.callCount })
    if !transactions.isEmpty {
      let signers = transactions.map { Member.source(of: $0.member) }
      try assets.load(Standing.assets + signers, from: state)
    }
    let standing = try standing(assets)
    // Members change only at the end of an epoch.
    var members: [String: Member] = [:]
    var callers: [String: BulkCaller] = [:]
    var budget = BlockBudget()
    for (place, transaction) in transactions.enumerated() {
      let admitted = Result { () throws(Refusal) in
        try admit(transaction, at: block, assets, standing.roster, &members)
      }
      let outcomes: [Receipt.Outcome]
      switch admitted {
      case .success(let member):
        let caller = callers[member.id] ?? BulkCaller(member, standing: standing, suite: suite)
        callers[member.id] = caller
        outcomes = try run(
          transaction, place, caller: caller, at: block, standing, state, &calls, &assets, &budget)
      case .failure(let refusal):
        outcomes = Array(repeating: .refused(.init(refusal)), count: transaction.callCount)
      }
      assets.record(Self.receipts(outcomes, of: transaction, height: height), of: transaction)
    }
    let nextEpoch = try endingEpoch.map { (end) throws(StateFault) in
      try startEpoch(after: end, at: block, state: state, &assets)
    }
    var result = assets.result()
    result.nextEpoch = nextEpoch
    return result
  }

  /// X1. Those that are the first under their idempotency keys.
  private func new(
    _ transactions: [Transaction], _ state: some StateView
  ) throws(StateFault) -> [Transaction] {
    var keys: Set<Digest> = []
    var new: [Transaction] = []
    for transaction in transactions where keys.insert(transaction.submission.indexKey).inserted {
      if try state.transaction(transaction.submission) == nil { new.append(transaction) }
    }
    return new
  }

  private func standing(_ assets: WorkingAssets) throws(StateFault) -> Standing {
    try stored { () throws(ModelFault) in try lastStanding.decode { assets.state($0)?.value } }
  }

  /// X2.
  private func admit(
    _ transaction: Transaction, at block: BlockPlace, _ assets: WorkingAssets, _ roster: Roster,
    _ members: inout [String: Member]
  ) throws(Refusal) -> Member {
    guard block.height <= transaction.validUntil else {
      throw Refusal(
        .expired, field: "valid_until_height",
        value: "\(transaction.validUntil), the block is \(block.height)")
    }
    guard transaction.validUntil - block.height <= Limits.validityBlocks else {
      throw Refusal(
        .validTooLong, field: "valid_until_height",
        value: "\(transaction.validUntil), the block is \(block.height)")
    }
    let id = transaction.member
    if members[id] == nil, let state = assets.state(Member.source(of: id)) {
      members[id] = Member(id: id, source: state.value)
    }
    guard let member = members[id] else {
      throw Refusal(.unknownMember, field: "member", value: id)
    }
    try member.checkStanding(atMs: block.timeMs, roster: roster)
    return member
  }

  /// - Parameter place: Of the transaction in the block.
  private func run(
    _ transaction: Transaction, _ place: Int, caller bulkCaller: BulkCaller, at block: BlockPlace,
    _ standing: Standing, _ state: some StateView, _ calls: inout DecodedCalls,
    _ assets: inout WorkingAssets, _ budget: inout BlockBudget
  ) throws(StateFault) -> [Receipt.Outcome] {
    let logBefore = assets.logSize
    var outcomes: [Receipt.Outcome] = []
    let caller = bulkCaller.member
    for index in 0..<transaction.callCount {
      let next = try calls.call(index, of: place, &assets, state)
      if case .bulk(let form, let named) = next, budget.mayDerive(caller.organisation),
        let events = assets.run(form, call: index, of: transaction, named, by: bulkCaller)
      {
        outcomes.append(.done(events: events))
        continue
      }
      let call = transaction.callList.entries[index]
      let prepared = try calls.plain(next, index, of: place, &assets, state)
      var permitted = Result { () throws(Refusal) in
        try permit(prepared, call, caller: caller, at: block, standing.permissions, &budget)
      }
      let touches = try touched(by: &permitted, of: caller, state, &assets, &budget)
      do {
        let pending = try run(
          permitted, call, touches, of: transaction, caller: caller, at: block, standing, assets)
        for event in pending {
          assets.apply(event, transactionID: transaction.id, callIndex: index)
        }
        outcomes.append(.done(events: pending.count))
      } catch {
        if transaction.isAllOrNothing {
          assets.table.undo(from: logBefore)
          return Self.rolledBack(transaction.callCount, because: error, at: index)
        }
        outcomes.append(.refused(.init(error)))
      }
    }
    return outcomes
  }

  /// Every asset that the call may touch, loaded: those that follow from values are known only now.
  /// A call that the block has no room for (X9) is refused before they are looked up.
  private func touched(
    by permitted: inout Result<DecodedCall, Refusal>, of caller: Member, _ state: some StateView,
    _ assets: inout WorkingAssets, _ budget: inout BlockBudget
  ) throws(StateFault) -> [AssetID] {
    guard case .success(let call) = permitted else { return [] }
    guard call.derivesAssets else { return call.touches }
    guard budget.mayDerive(caller.organisation) else {
      permitted = .failure(Refusal(.assetsUsed, field: "assets", value: "none"))
      return []
    }
    var derived: [AssetID] = []
    // What other calls have loaded stays unseen: that depends on how the block is divided.
    var named = Set(call.touches)
    // What was loaded may name further assets.
    for _ in 0..<Limits.derivations {
      var unseen: [AssetID] = []
      let next = call.derived { asset in
        if named.contains(asset) { return assets.state(asset) }
        unseen.append(asset)
        return nil
      }
      guard next != derived else { break }
      guard budget.take(assets: next.count, after: derived.count, by: caller.organisation) else {
        permitted = .failure(Refusal(.assetsUsed, field: "assets", value: "\(next.count)"))
        return []
      }
      try assets.load(next, from: state)
      derived = next
      named.formUnion(next)
      // A further round gives another list only if it finds a value where this one found none.
      guard unseen.contains(where: { named.contains($0) && assets.state($0) != nil }) else { break }
    }
    return call.touches + derived
  }

  /// X3, X7. What is checked of a call before any of its assets is looked at.
  private func permit(
    _ prepared: Result<DecodedCall, Refusal>, _ call: CallList.Entry, caller: Member,
    at block: BlockPlace, _ permissions: Permissions, _ budget: inout BlockBudget
  ) throws(Refusal) -> DecodedCall {
    let ready = try prepared.get()
    let method = block.contracts[call.contract]?.method(call.method)
    try method?.permit(caller, of: call.contract, permissions)
    // Counted whatever becomes of the call: the work may be done before it is refused.
    guard
      budget.take(signatures: ready.signatureChecks, byAnyone: method?.roles.isEmpty ?? true)
    else {
      throw Refusal(
        .signatureChecksUsed, field: "method",
        value: "\(call.contract).\(call.method) needs \(ready.signatureChecks)")
    }
    return ready
  }

  private func run(
    _ permitted: Result<DecodedCall, Refusal>, _ call: CallList.Entry, _ touches: [AssetID],
    of transaction: Transaction, caller: Member, at block: BlockPlace, _ standing: Standing,
    _ assets: WorkingAssets
  ) throws(Refusal) -> [PendingEvent] {
    try permitted.get().run(
      CallScope(
        chainID: transaction.chainID, caller: caller, height: block.height, timeMs: block.timeMs,
        attachments: Array(transaction.callList.digests[call.attachments]), suite: suite,
        standing: standing, contracts: block.contracts, lineageID: lineageID, touches: touches,
        read: assets.reader))
  }

  private static func rolledBack(
    _ count: Int, because refusal: Refusal, at culprit: Int
  ) -> [Receipt.Outcome] {
    (0..<count).map { index in
      index == culprit
        ? .refused(.init(refusal))
        : .refused(
          .init(Refusal(.rolledBack, field: "calls[\(culprit)]", value: refusal.code.name)))
    }
  }

  private static func receipts(
    _ outcomes: [Receipt.Outcome], of transaction: Transaction, height: UInt64
  ) -> [Receipt] {
    outcomes.indices.map { index in
      let call = transaction.callList.entries[index]
      return Receipt(
        transactionID: transaction.id, callIndex: index, height: height,
        member: transaction.member, contract: call.contract, method: call.method,
        outcome: outcomes[index])
    }
  }
}

/// Where in the chain a call runs, and what there is to call.
struct BlockPlace {
  let height: UInt64
  let timeMs: UInt64
  /// By name, as the version of the rules has them.
  var contracts: [String: Contract] = [:]
}
