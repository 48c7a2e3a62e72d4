internal import BuiltinContracts
package import Clocks
package import Documents
package import LedgerClient
package import LedgerModel
package import LightVerifier
package import Wire
package import Wording

/// A member who acts on a chain. Every workflow runs in a session, and knows nothing else of the
/// program around it.
package struct Session: Sendable {
  package static let renewalsMax: Int = 3

  package var ledger: RemoteLedger
  package let identity: Identity
  package let clock: ProgramClock
  /// Receives notes for a person who watches: they are no part of a result.
  package var notify: @Sendable (Words) -> Void = { _ in }
  /// Asks the person who watches for a yes. It is `nil` for a script, a route and a flow.
  package var ask: (@Sendable (_ question: Words) async throws -> Bool)?
  /// Asks the chain's routers. Without any, the age of all news is unknown.
  package var news: @Sendable () async -> any OriginNews = { NetworkNews() }
  /// `nil` unless `rehearsing` made the session.
  package var dryRun: DryRun?

  package init(_ ledger: RemoteLedger, as identity: Identity, clock: ProgramClock) {
    self.ledger = ledger
    self.identity = identity
    self.clock = clock
  }

  package var today: CalendarDate { CalendarDate(atMs: clock.nowMs()) }
  package var thisMonth: LedgerMonth { LedgerMonth(today) }
  package var thisYear: UInt32 { thisMonth.year }

  /// The member who acts, as the chain has it now.
  package func member() async throws -> Member { try await ledger.member(identity.member) }

  /// Reads something for each item, as `RemoteLedger.each` does.
  package func each<Item: Sendable, Value: Sendable>(
    of items: [Item], _ read: @escaping @Sendable (Session, Item) async throws -> Value
  ) async throws -> [Value] {
    try await ledger.each(of: items) { ledger, item in
      var session = self
      session.ledger = ledger
      return try await read(session, item)
    }
  }

  /// The proven values of those assets that exist, and that the member may still ask for.
  package func visible(
    _ assets: [AssetID]
  ) async throws -> (values: [ProvenValue], bundles: [WireProofBundle]) {
    let batchSizeMax = 1_024
    var values: [ProvenValue] = []
    var bundles: [WireProofBundle] = []
    var unread = assets[...]
    var batchSize = batchSizeMax
    while !unread.isEmpty {
      do {
        let answer = try await ledger.values(of: Array(unread.prefix(batchSize)))
        values += answer.values.compactMap(\.self)
        bundles.append(answer.bundle)
        unread = unread.dropFirst(answer.values.count)
        batchSize = min(2 * batchSize, batchSizeMax)
      } catch {
        guard error.isNotPermitted else { throw error }
        // The node refuses a whole query if one asset is closed to the member. Halve the batch
        // until that asset is alone, and then skip it.
        if batchSize == 1 {
          unread.removeFirst()
        } else {
          batchSize = max(1, min(batchSize, unread.count) / 2)
        }
      }
    }
    return (values, bundles)
  }

  /// Submits a plan.
  /// - Returns: The receipt of its last call.
  /// - Throws: Its refusal, unless the ledger has the same from before.
  @discardableResult
  package func submit(_ plan: Plan) async throws -> Receipt {
    var plan = plan
    var receipts = try await receipts(of: plan)
    for _ in 0..<Self.renewalsMax {
      guard let renewal = plan.renewal, receipts.all.refusal?.code == renewal.code else { break }
      plan = try await renewal.plan()
      receipts = try await self.receipts(of: plan)
    }
    if let refused = receipts.all.refusal, plan.isJoint || !refused.isDoneAlready {
      throw LedgerClientFault(refused)
    }
    return receipts.last
  }

  /// Submits a plan, and reports the refusal of a single call as its outcome.
  /// - Returns: Also whether the outcome is that of an earlier call, which this one repeats.
  package func attempt(_ plan: Plan) async throws -> (outcome: ReceiptOutcome, isEarlier: Bool) {
    guard !plan.isJoint else { return (ReceiptOutcome(try await submit(plan)), false) }
    let receipt = try await receipts(of: plan).last
    var outcome = ReceiptOutcome(receipt)
    if let (code, value) = plan.repetition, outcome.code == code, outcome.value == value {
      outcome.done = true
      outcome.already = true
    }
    guard outcome.already, let first = try await earlierReceipt(of: plan) else {
      return (outcome, false)
    }
    outcome = ReceiptOutcome(first)
    outcome.already = true
    return (outcome, true)
  }

  /// Tries a plan without signing it.
  /// - Returns: The contract's refusal, which may say that the ledger has the same from before.
  package func rehearse(_ plan: Plan) async throws -> Receipt.Refused? {
    var plan = plan
    return try await rehearse(noting: &plan)
  }

  /// Tries a plan without signing it, and marks the plan if its dry run could not be finished.
  ///
  /// A member may take a step that changes more than it may read, as the bank's word changes a
  /// budget. That is no refusal.
  package func rehearse(noting plan: inout Plan) async throws -> Receipt.Refused? {
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: clock.nowMs())
    var refused: Receipt.Refused?
    do {
      for call in plan.calls where refused?.isDoneAlready ?? true {
        refused = try await rehearsal.run(call)
      }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      guard rehearsal.hasReadNamedAssets else { throw fault }
      plan.skipped.append(Plan.unreadCause)
      return nil
    }
    return refused
  }

  /// Signs a plan, for a caller who keeps the transaction before submitting it.
  /// - Parameter key: The idempotency key on the ledger; a random one by default.
  package func sign(_ plan: Plan, under key: [UInt8]? = nil) async throws -> Transaction {
    if let approval = plan.approval { try await obtain(approval) }
    if let sharing = plan.sharing { try await sharing.share(sharing.records, self) }
    let height = min(try await ledger.recentHeight(), .max / 2)
    return try ledger.sign(
      plan.calls, attachments: plan.attachments, allOrNothing: plan.isJoint,
      validUntil: height + RemoteLedger.validBlocks, under: key, by: identity)
  }

  private func receipts(of plan: Plan) async throws -> (all: [Receipt], last: Receipt) {
    let receipts = try await ledger.submit(sign(plan), of: identity)
    guard let last = receipts.last else { throw Objection("the node gave no receipt") }
    return (receipts, last)
  }

  /// The receipt of the member's earlier call with the same arguments; `nil` if no node holds one.
  private func earlierReceipt(of plan: Plan) async throws -> Receipt? {
    guard let asset = plan.trail, let call = plan.calls.first else { return nil }
    let event = try await ledger.trail(of: asset).fact?.events.last {
      $0.operation == call.method && $0.details == call.arguments && $0.actor == identity.member
    }
    guard let event else { return nil }
    let receipts = try await unlessRefused {
      try await ledger.receipts(of: event.transactionID)
    }
    return receipts?.first { $0.callIndex == event.callIndex }
  }
}

extension [Receipt] {
  /// The first refusal of a transaction that is not merely the result of another.
  package var refusal: Receipt.Refused? {
    for case .refused(let refused) in map(\.outcome)
    where refused.code != Refusal.Code.rolledBack.name { return refused }
    return nil
  }
}
