package import LedgerModel
internal import Wire

// FU15, FU16. A claim has at most one order that a bank may act on, and an answer fits one order.

extension FundContract {
  private static let regionsNamespace: String = "fund.regions"
  /// More than the country has.
  private static let regionsMax: Int = 4_096

  /// The region codes under which a bank has batches. Its files name no region.
  package static func regions(of bank: String) -> AssetID {
    AssetID(namespace: regionsNamespace, key: bank)
  }

  static let regionsKind: AssetKind = AssetKind.restricted(
    regionsNamespace, value: FundRegions.self,
    permits: { $0.asker.roles.contains(treasurer) || $0.asker.roles.contains(bank) }
  ).known(since: 3)

  package static let underWay: Refusal.Code = Refusal.Code(
    "fund.under_way",
    "the order may still reach the bank: when 'packet show' says that it is settled, report what "
      + "became of these payments")

  /// The use of the business key of a batch's newest packet, and that packet.
  fileprivate static func packetAssets(of name: String, _ state: AssetLookup) -> [AssetID] {
    guard let key = batches.record(in: state(batch(name)))?.packetAsset else { return [] }
    let use = state(key).flatMap {
      try? RelayBusinessKeyUse(strict: $0.value, limit: Limits.valueBytes)
    }
    return [key] + (use.map { [RelayContract.sent($0.channel, $0.sequence)] } ?? [])
  }

  fileprivate static func noteRegion(of call: FundGenerate, _ scope: inout CallScope)
    throws(Refusal)
  {
    let (asset, code) = (regions(of: call.facts.bank), call.draft.name.place)
    var known = scope.value(of: asset, as: FundRegions.self) ?? FundRegions()
    guard !known.codes.contains(code), known.codes.count < regionsMax else { return }
    known.codes.append(code)
    try scope.append(to: asset, "generate", value: known, details: RecordListed(code))
  }
}

extension Method {
  /// `report` or `correct`, which can see the packet of the batch's order.
  func seeingOrder<Call: WireMessage & Sendable>(of batch: @escaping @Sendable (Call) -> String)
    -> Method
  {
    loading(
      in: 3, Call.self,
      derives: { call, state in FundContract.packetAssets(of: batch(call), state) })
  }

  /// FU16. `generate`, which adds the batch's region to those of its bank.
  var notingRegion: Method {
    amended(
      in: 3, FundGenerate.self, touches: { [FundContract.regions(of: $0.facts.bank)] },
      perform: { (call, scope, generate) throws(Refusal) in
        try generate(&scope)
        if scope.has(.liveOrders) { try FundContract.noteRegion(of: call, &scope) }
      })
  }
}

extension CallScope {
  /// FU15. Refuses to free a payment's claims while its order's packet is not settled.
  func checkOrderSettled(
    before status: FundPaymentState.Status, of payment: FundPaymentState, in batch: FundState
  ) throws(Refusal) {
    guard has(.liveOrders), [.failed, .bounced].contains(status), payment.facts.amountFen > 0,
      let use = batch.packetAsset.flatMap({ value(of: $0, as: RelayBusinessKeyUse.self) }),
      case let packet = RelayContract.sent(use.channel, use.sequence),
      value(of: packet, as: RelaySentPacket.self)?.state == .sent
    else { return }
    throw Refusal(FundContract.underWay, field: "packet", value: packet.key)
  }

  /// FU15. Records a failure that comes too early, and leaves the payment waiting.
  /// - Returns: `false` if the result can take effect.
  mutating func defers(
    _ result: FundResult, of payment: FundPaymentState, in batch: inout FundState
  ) throws(Refusal) -> Bool {
    do throws(Refusal) {
      try checkOrderSettled(before: result.status, of: payment, in: batch)
      return false
    } catch {
      guard payment.unapplied != result else { throw error }
    }
    var payment = payment
    payment.unapplied = result
    batch.custody.earlyFailures += 1
    try write(
      payment, of: FundContract.payments, at: FundContract.payment(result.payment), "defer",
      details: result)
    return true
  }
}

extension FundState {
  /// Whether the batch has changed so that an order which is still in a queue must not arrive.
  package var hasOvertakenOrder: Bool {
    // Incoming money is in no file.
    [paidByBank, failed, bounced].contains { $0.fen > 0 || $0.count > 1 } || !receivedBy.isEmpty
      || warnings.recalled > 0
  }
}

extension [AssetKind] {
  /// The same kinds, of which those who carry or answer an order see what they must check.
  var showingOrders: [AssetKind] { map { $0.answering { $0.followsOrder } } }
}

extension AssetKind.Question {
  /// Whether a bank asks what became of an order's packet, or a router for the batch of one.
  fileprivate var followsOrder: Bool {
    guard !isUnnamed, let value else { return false }
    let isBank = asker.roles.contains(FundContract.bank)
    switch asset.namespace {
    case "relay.sent.key" where isBank: return asset.key.hasPrefix("\(PaymentOrder.name):")
    case "relay.sent" where isBank:
      guard let packet = try? RelaySentPacket(strict: value, limit: Limits.valueBytes).packet,
        packet.messageType == PaymentOrder.name,
        let order = try? FundOrder(strict: packet.told.octets, limit: Limits.valueBytes)
      else { return false }
      return standing.registers.speaks(asker.organisation, for: order.facts.bank)
    case FundContract.name where asker.roles.contains(RelayContract.router):
      return (try? FundState(strict: value, limit: Limits.valueBytes))?.packetAsset != nil
    default: return false
    }
  }
}
