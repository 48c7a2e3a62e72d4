package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import Wording

extension Session {
  /// The way to an invoice's origin, direct or through the hub: back over the channel that brought
  /// the copy, to the member who sent it.
  /// - Returns: `nil` for an invoice that this chain recorded.
  package func crossing(toOriginOf invoice: InvoiceState) async throws -> Crossing? {
    guard invoice.head.hasOrigin else { return nil }
    let origin = invoice.head.origin
    guard let sender = try await sender(of: origin, over: origin.channel) else {
      throw Objection(
        "\(identity.member) may not see packet \(origin.channel):\(origin.sequence), which brought "
          + "invoice \(invoice.asset.key): act as a sender that holds the index key, or name "
          + "--channel and --to")
    }
    var crossing = Crossing(over: origin.channel, to: sender)
    crossing.fitsChannel = true
    return crossing
  }
}
