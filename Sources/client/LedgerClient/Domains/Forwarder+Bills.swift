internal import BuiltinContracts
internal import Foundation
internal import LedgerModel
internal import LightVerifier
internal import Wire

extension Forwarder {
  /// How long a visitor's settlement waits for its reservation before it travels as held back.
  private static let reservationMs: UInt64 = 10_000

  /// Z17. Most reservations come within moments, and the settlement then needs only one packet.
  func awaitsReservation(_ value: ProvenValue?, after change: LogChange) -> Bool {
    guard value?.asset.namespace == SettlementContract.name,
      let settlement = SettlementState(stored: value?.value)
    else { return false }
    return settlement.pair.awaitsOrigin && settlement.heldAtOrigin
      && nowMs() < change.timeMs + Self.reservationMs
  }

  /// I42. Each chain on this channel that has a part in a bill gets the bill's status. The lane
  /// begins with the log, so it also asks for the reports of papers that version 3 reserved.
  var billStatus: Lane {
    Lane(
      name: [way.terms.id, identity.member, InvoiceContract.billStatusType].joined(separator: " "),
      concerns: {
        $0.asset.namespace == InvoiceContract.paperEntries
          && ["receive", "join"].contains($0.operation)
      },
      handle: { changes in
        let assets = changes.map { $0.assets[0] }
        let entries = try await ledger.messages(InvoicePaperState.self, of: assets)
        var outcomes: [Outcome] = []
        for (asset, entry) in zip(assets, entries) {
          outcomes.append(try await tell(entry ?? InvoicePaperState(), of: asset.key))
        }
        return outcomes
      })
  }

  private func tell(_ entry: InvoicePaperState, of name: String) async throws -> Outcome {
    let dispatches = entry.news(of: name).compactMap { news -> Dispatch? in
      guard registers.path(to: news.chain.octets)?.hub ?? news.chain == way.terms.remoteChain else {
        return nil
      }
      let listener = entry.listeners.first { $0.chain == news.chain && !$0.recipient.isEmpty }
      // Any member of the neighbour will do: the packet has no content.
      let recipient = listener?.recipient ?? way.terms.grounds.first?.recipient ?? identity.member
      return Dispatch(
        packet: packet(InvoiceContract.billStatusType, news, to: recipient, for: "status"))
    }
    return dispatches.isEmpty ? .done : try await deliver(dispatches).max() ?? .done
  }
}
