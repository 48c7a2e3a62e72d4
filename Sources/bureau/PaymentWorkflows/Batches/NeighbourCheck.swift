internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// The part of the last check that concerns other chains, and work from before the chain's upgrade.

extension Session {
  /// Payments that a refusal names.
  private static let namedMax: Int = 20

  /// Refuses a new order with a payment that a neighbour cannot compare, or before earlier records
  /// are reported. A batch that only collects, or records a lost order, goes on.
  func checkNeighbours(of batch: WholeBatch) async throws {
    guard batch.state.status == .approved, !batch.ordered.isEmpty,
      let refusal = try await firstRefusal(of: batch),
      try await comparison().missingOrder(like: batch.state, named: batch.name) == nil
    else { return }
    throw refusal
  }

  /// Version 1 of the rules does not record over which channel an order has left.
  func checkNotSentElsewhere(_ batch: WholeBatch, over crossing: Crossing?) async throws {
    guard let crossing, batch.state.status == .ordered, !batch.state.custody.tied else { return }
    var document = RelayDocument()
    document.key = batch.name
    document.version = 1
    let order = RelayPacket(FundContract.orderType, document, isDocument: true)
    let others = try await ledger.read(
      WireChannelRecord.self, ledger.channelIDs().map(Channel.asset)
    ).filter { $0.name != crossing.channel }
    let uses = try await ledger.each(of: others.map(\.value)) { ledger, terms in
      var packet = order
      packet.sourceChain = terms.localChain
      packet.destinationChain = terms.remoteChain
      return try await ledger.sentPacket(
        of: order.messageType, key: RelayContract.businessKey(of: packet) ?? "")
    }
    let sent = uses.compactMap(\.self).first { !$0.released && $0.channel != crossing.channel }
    guard let sent else { return }
    throw Objection(
      "fund.other_order: the order of \(batch.name) has left as packet \(sent.channel):"
        + "\(sent.sequence): wait for that bank's answer")
  }

  private func firstRefusal(of batch: WholeBatch) async throws -> LedgerClientFault? {
    let standing = try await ledger.standing()
    guard standing.registers.areLinked else { return nil }
    let names = batch.ordered.flatMap(\.state.facts.claims)
    let claims = try await ledger.read(ClaimState.self, names.map(Claims.asset))
      .filter { $1.grantedFen > 0 }
    var chains = try await chainsOfWaitingPapers(among: claims)
    try await chains.merge(provincesOfWaitingShares(among: claims, standing)) { first, _ in first }
    let waiting = batch.ordered.compactMap { value, payment in
      payment.facts.claims.compactMap { chains[$0] }.first.map { "\(value.asset.key) (\($0))" }
    }
    guard !waiting.isEmpty else { return try await unreportedEarlierRecords(standing) }
    return .refused(
      code: "fund.neighbour_waits", field: "payments",
      value: waiting.prefix(Self.namedMax).joined(separator: " "),
      remedy: "the chain in brackets has not compared a paper invoice, or cannot hold back a "
        + "visitor's share: it needs 'yilian chain upgrade', and then 'claim post' names a "
        + "paper's next step. To pay the others now, use 'fund stop' for these payments")
  }

  /// The first chain for which each claim's papers wait, by the claim's name.
  private func chainsOfWaitingPapers(among claims: Named<ClaimState>) async throws
    -> [String: String]
  {
    let invoices = claims.flatMap(\.value.postedInvoices).map(Invoices.asset)
    let papers = try await Dictionary(
      uniqueKeysWithValues: ledger.read(InvoiceState.self, invoices).filter(\.value.needsComparison)
    )
    let concerned = claims.filter { $1.postedInvoices.contains { papers[$0] != nil } }
    let waits = try await each(of: concerned) { session, claim in
      try await session.paperWaits(
        of: claim.name, among: claim.value.postedInvoices.compactMap { papers[$0] })
    }
    var chains: [String: String] = [:]
    for (claim, waits) in zip(concerned, waits) { chains[claim.name] = waits.first?.chain }
    return chains
  }

  /// The chain of care for which each claim between provinces waits, by the claim's name.
  private func provincesOfWaitingShares(among claims: Named<ClaimState>, _ standing: Standing)
    async throws -> [String: String]
  {
    let between = claims.filter(\.value.clearsShares)
    guard !between.isEmpty else { return [:] }
    var rows = try await ledger.months(between.map { $1.facts.month(of: $1.facts.fund) })
      .map(MonthRow.init)
    try await WholeMonth(today, in: self).readOtherSides(into: &rows, standing)
    var chains: [String: String] = [:]
    for (claim, row) in zip(between, rows) { chains[claim.name] = row.careWait?.chain }
    return chains
  }
}
