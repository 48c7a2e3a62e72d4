internal import BuiltinContracts
package import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import Wire

/// An external system that gets a payment order only while the chain still stands by it. An order
/// may wait in an outbox for days. No other document goes to it once its packet is settled: the
/// system may have lost the memory of it.
///
/// - Source: docs/spec/22-gateways.md, rule A21.
package struct OrderGate: Gateway {
  private let system: any Gateway
  private let chain: YilianGateway

  package init(_ system: any Gateway, askingFirst chain: YilianGateway) {
    self.system = system
    self.chain = chain
  }

  package var name: String { system.name }

  package func deliver(_ document: GatewayDocument) async throws(GatewayFault) -> GatewayOutcome {
    try await deliver(all: [document])[0]
  }

  package func deliver(all documents: [GatewayDocument]) async throws(GatewayFault)
    -> [GatewayOutcome]
  {
    guard let first = documents.first else { return [] }
    let ends: [GatewayOutcome?]
    if first.isOrder {
      ends = [try await chain.stands(by: first) ? nil : .refused(.withdrawn)]
    } else {
      let plain = Array(documents.prefix { !$0.isOrder })
      ends = try await chain.sent(plain).map { (sent) throws(GatewayFault) in try sent.end }
    }
    guard let end = ends[0] else {
      return try await system.deliver(all: Array(documents.prefix(ends.prefix { $0 == nil }.count)))
    }
    // An earlier attempt may have arrived. Then only the system can end it.
    return [try await system.outcome(of: first.id) ?? end]
  }

  package func outcome(of id: DocumentID) async throws(GatewayFault) -> GatewayOutcome? {
    try await system.outcome(of: id)
  }

  package func documents(after cursor: GatewayCursor?, limit: Int) async throws(GatewayFault)
    -> GatewayPage
  {
    try await system.documents(after: cursor, limit: limit)
  }

  package func settle(_ id: DocumentID, as outcome: GatewayOutcome) async throws(GatewayFault) {
    try await system.settle(id, as: outcome)
  }
}

extension GatewayDocument {
  fileprivate var isOrder: Bool { heading.messageType == FundContract.orderType }
}

extension YilianGateway {
  /// Whether the order's packet is still under way, and its batch may still go to the bank.
  fileprivate func stands(by order: GatewayDocument) async throws(GatewayFault) -> Bool {
    guard try await sent([order], mayLack: true)[0]?.state == .sent else { return false }
    guard let batch = try await batch(of: order) else { return true }
    guard !batch.hasOvertakenOrder else { return false }
    guard try await nodes.settings().has(.successorChecks),
      let comparison = try await nodes.values(of: [FundContract.comparison])
        .message(0, FundComparison.self)
    else { return true }
    return (try? comparison.checkMayLeave(batch)) != nil
  }

  /// - Returns: `nil` if the member may not ask for it. An order of version 1 needs no batch.
  private func batch(of order: GatewayDocument) async throws(GatewayFault) -> FundState? {
    guard let name = try? RelayDocument(strict: order.body, limit: order.body.count).key else {
      return nil
    }
    do throws(GatewayFault) {
      return try await nodes.values(of: [FundContract.batch(name)]).message(0, FundState.self)
    } catch {
      guard error == .refusal("query.not_permitted") else { throw error }
      return nil
    }
  }
}
