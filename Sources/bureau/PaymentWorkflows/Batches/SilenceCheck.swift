package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import RecordWorkflows
internal import Wire
internal import Wording

// The chain that records an invoice may reverse it. While that chain is cut off, this one would
// not learn of it, so the money waits.

extension Session {
  private static let silenceCode: String = "fund.origin_silent"

  /// Refuses a batch's last review or order while the origin of one of its invoices is cut off.
  /// - Returns: The decision to record. If it overrides the wait, its reason says so.
  package func heedingSilence(_ decision: Decision, of name: String, _ batch: FundState)
    async throws -> Decision
  {
    let origins = try await cutOffOrigins(of: name)
    // The bank has a missing order already, and the batch only puts it on record.
    guard !origins.isEmpty, try await comparison().missingOrder(like: batch, named: name) == nil
    else { return decision }
    guard decision.despiteSilence, decision.reason.contains(where: \.isLetter) else {
      throw Self.refusal(for: origins)
    }
    var decision = decision
    decision.reason = "\(Self.silenceCode): \(decision.reason)"
    return decision
  }

  private static func refusal(for origins: [RouterReport.Origin]) -> LedgerClientFault {
    let named = origins.map { origin in
      origin.ageMs.map { "\(origin.called) (\($0 / 60_000) min)" } ?? origin.called
    }
    guard origins.contains(where: { $0.ageMs == nil }) else {
      return .refused(
        code: "fund.origin_silent", field: "origins", value: named.joined(separator: ", "),
        remedy: "the named chain has been cut off, and may have reversed an invoice of this batch: "
          + "wait until its channel works again. To go on now, ask that chain's operators, and "
          + "give their answer as the reason, with --despite-silence of 'fund approve' or "
          + "'fund order'")
    }
    return .refused(
      code: "fund.origin_unknown", field: "origins", value: named.joined(separator: ", "),
      remedy: "no router reports when the named chain was last heard, and it may have reversed an "
        + "invoice of this batch: start this chain's router, and name its status address as "
        + "'routers' in desk.json or with --router. 'yilian channel list' says what is wrong with "
        + "a named one. To go on now, give a reason, with --despite-silence of 'fund approve' or "
        + "'fund order'")
  }

  /// While every origin is heard, this reads nothing of the batch.
  private func cutOffOrigins(of name: String) async throws -> [RouterReport.Origin] {
    let registers = try await ledger.standing().registers
    let foreign = registers.records.filter { $0.kind == InvoiceContract.name && !$0.chain.isEmpty }
    guard !foreign.isEmpty else { return [] }
    let news = await news()
    var cutOff: [[UInt8]: RouterReport.Origin] = [:]
    for register in Dictionary(grouping: foreign, by: \.chain.octets).compactMap(\.value.first) {
      let origin = news.origin(register.chain.octets, through: register.hub.octets)
      if origin.isCutOff { cutOff[register.chain.octets] = origin }
    }
    guard !cutOff.isEmpty else { return [] }
    if let invoices = try await invoices(paidBy: WholeBatch(name, on: ledger)) {
      let chains = Set(
        invoices.compactMap { registers.register(InvoiceContract.name, for: $0)?.chain.octets })
      cutOff = cutOff.filter { chains.contains($0.key) }
    }
    let names = try await ledger.names(ofChains: Array(cutOff.keys), registers)
    return cutOff.map { chain, origin in
      var origin = origin
      if origin.name.isEmpty { origin.name = names[chain] ?? "" }
      return origin
    }.sorted { $0.called < $1.called }
  }

  /// The invoices of a batch's outgoing claims, and of the settlements that they pay.
  /// - Returns: `nil` if the member may not read them all.
  private func invoices(paidBy batch: WholeBatch) async throws -> [String]? {
    do {
      let names = batch.ordered.flatMap(\.state.facts.claims)
      let claims = try await ledger.read(ClaimState.self, names.map(Claims.asset)).map(\.value)
        .filter { $0.grantedFen > 0 }
      let days = claims.map(\.facts).filter(\.isMonthly).flatMap(\.days)
      let listed = try await ledger.listed(in: days) + claims.flatMap(\.facts.settlements)
      let settlements = try await ledger.read(SettlementState.self, listed.map(Settlements.asset))
      let settled = settlements.map(\.value).filter(\.isInForce).flatMap {
        [$0.facts.invoice, $0.pair.named, $0.pair.invoice]
      }
      return claims.flatMap(\.facts.invoices) + settled.filter { !$0.isEmpty }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return nil
    }
  }
}
