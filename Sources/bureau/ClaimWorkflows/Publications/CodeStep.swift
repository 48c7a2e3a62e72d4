internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// One event of a code, with the code's meaning before and after it.
struct CodeStep {
  let event: AssetEvent
  /// The number of the event's proposal; `nil` if the change counted at once.
  let proposal: UInt64?
  let old: PublicationItemState
  let new: PublicationItemState
}

extension RemoteLedger {
  /// Repeats a code's trail as the contract made it. The ledger keeps no earlier values.
  func steps(ofCode code: String, in name: String, _ publication: PublicationState) async throws
    -> [CodeStep]
  {
    var steps: [CodeStep] = []
    var stored = PublicationItemState()
    stored.code = code
    for event in try await events(of: PublicationContract.item(code, of: name), since: 0) {
      let isProposed = event.operation == PublicationContract.proposing
      let proposed = isProposed ? PublicationProposedItem(stored: event.details) : nil
      let number = proposed?.number
      let old = stored.approved(in: publication, with: number)
      if event.operation == "receive" {
        guard let copy = try await forwarded(code, by: event) else { continue }
        stored = copy
      } else if let item = proposed?.item ?? PublicationItem(stored: event.details) {
        stored = try stored.changed(by: item, "item", in: publication, proposal: number) ?? stored
      }
      let new = stored.approved(in: publication, with: number)
      steps.append(CodeStep(event: event, proposal: number, old: old, new: new))
    }
    return steps
  }

  /// A code in a version that was in force; `nil` if the member cannot find that version.
  func code(_ code: String, in name: String, _ publication: PublicationState, version: UInt64)
    async throws -> PublicationItemState?
  {
    try await steps(ofCode: code, in: name, publication).last {
      $0.new.version == version && $0.proposal.map(publication.approvals.contains) != false
    }?.new
  }

  /// A copy's value is in the packet that brought it; `nil` if the member may not see that.
  private func forwarded(_ code: String, by event: AssetEvent) async throws -> PublicationItemState?
  {
    guard let name = RelayBusinessKeyUse(stored: event.details) else { return nil }
    let asset = RelayContract.received(name.channel, name.sequence)
    do throws(LedgerClientFault) {
      let packet = try await message(RelayReceivedPacket.self, of: asset).message?.packet
      return PublicationToldItems(stored: packet?.told.octets)?.items.first { $0.code == code }
    } catch {
      guard case .node(.refused) = error else { throw error }
      return nil
    }
  }
}
