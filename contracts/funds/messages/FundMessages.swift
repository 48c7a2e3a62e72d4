internal import Cryptography
internal import LedgerModel
internal import Wire

/// C49: the file that tells a bank or a trading platform whom to pay, under the batch's name.
enum PaymentOrder: DecidedKind {
  static let name = "payment.order"
  static let sender: String = FundContract.treasurer

  static func records(of document: RelayDocument, _ state: AssetLookup) -> [AssetID] {
    FundContract.deliveryAssets(of: document.key, state)
  }

  /// FU13. An ordered batch leaves once over all channels, and again only after a compensation.
  static func release(
    _ document: RelayDocument, in packet: RelayPacket, _ scope: inout CallScope
  ) throws(Refusal) -> [UInt8] {
    var (asset, batch) = try scope.record(
      document.key, of: FundContract.batches, for: .role(sender))
    try batch.checkUnanswered()
    try scope.checkReader(of: batch)
    guard packet.schema == FundContract.orderSchema, document.version == 1,
      batch.head.contents.first?.schema == FundContract.tableSchema,
      !batch.account.isEmpty
    else { throw Refusal(RelayContract.noDecision, field: "packet.body.key", value: document.key) }
    try scope.checkUndelivered(batch)
    batch.custody.packetKey = packet.businessKey
    try scope.append(to: asset, "send", value: batch, details: packet.step)
    return batch.order.encoded
  }
}

extension FundState {
  /// The batch's facts that a `payment.order` carries.
  package var order: FundOrder {
    var order = FundOrder()
    order.facts = facts
    if let table = head.contents.first { order.table = table.commitment }
    order.account = account
    order.accountUnreviewed = accountUnreviewed
    order.waiting = waiting
    order.stopped = stopped.count
    order.stops = custody.stops
    return order
  }
}

extension FundContract {
  /// The type of the packet that carries a batch to its bank.
  package static let orderType: String = PaymentOrder.name

  /// The schema of its content, a `FundOrderParcel`.
  package static let orderSchema: UInt32 = 51
}

/// C50, C51: the bank's answer, as the bank wrote it. Only `report` changes payments.
enum PaymentResult: DocumentKind {
  static let name = "payment.result"
  /// A batch has the region of its claims, and a hub has registers only of those.
  static let namedKind: String? = ClaimContract.name
}
