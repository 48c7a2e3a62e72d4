package import BuiltinContracts
package import LedgerModel
package import Wire

// Programs keep the conditions of grounds also where the chain's rules do not know them.

extension RemoteLedger {
  /// Those of some invoices that the terms release to a member only on an application.
  package func needingApplication(
    _ invoices: [AssetID], for member: String, _ terms: WireChannelRecord
  ) async throws(LedgerClientFault) -> [AssetID: InvoiceState] {
    guard terms.hasConditions else { return [:] }
    var held: [AssetID: InvoiceState] = [:]
    let states = try await messages(InvoiceState.self, of: invoices)
    for case (let asset, let state?) in zip(invoices, states)
    where terms.needsApplication(for: member, region: state.facts.region) {
      held[asset] = state
    }
    return held
  }

  /// On a chain that needs its upgrade, refuses a file that would leave by its owner's will alone.
  /// No contract checks its ground or its consent there. An answer to a request goes on.
  /// - Parameter kind: The record's kind, as grounds name it.
  package func checkGround(
    of packet: RelayPacket, kind: String, region: String, _ terms: WireChannelRecord
  ) async throws(LedgerClientFault) {
    let hasGround = terms.grounds.contains {
      $0.kind == kind && $0.recipient == packet.recipient && $0.covers(region: region)
    }
    let needsApplication =
      kind == InvoiceContract.name && terms.needsApplication(for: packet.recipient, region: region)
    guard !hasGround || needsApplication, !OnApplication.namesRequest(packet.policy) else { return }
    try await requireUpgraded()
  }

  /// Refuses to pass on by hand a copy that came for an application.
  package func checkPassing(
    _ invoice: AssetID, in packet: RelayPacket, _ terms: WireChannelRecord
  ) async throws(LedgerClientFault) {
    guard !OnApplication.namesRequest(packet.policy),
      let copy = try await needingApplication([invoice], for: packet.recipient, terms)[invoice],
      let arrival = copy.arrival,
      let came = try await message(RelayReceivedPacket.self, of: arrival).message,
      OnApplication.namesRequest(came.packet.policy)
    else { return }
    let code = RelayContract.noRequest
    throw .refused(code: code.name, field: "invoice", value: invoice.key, remedy: code.remedy)
  }
}
