package import LedgerModel
internal import Wire

// FU19. The work that waits for a comparison.

extension FundContract {
  package static let notCompared: Refusal.Code = Refusal.Code(
    "fund.not_compared",
    "the chain may have lost records: 'yilian chain compare' there shows each hold and next step"
  )

  package static let olderBatch: Refusal.Code = Refusal.Code(
    "fund.older_batch",
    "the batch is older than this hold of 'yilian chain compare': revoke it, or have the bank "
      + "report it as failed, and pick its claims again")

  fileprivate static func held(by hold: String) -> Refusal {
    Refusal(notCompared, field: "hold", value: hold)
  }
}

extension Method {
  /// The method, with a further step after it on a chain that has a comparison.
  private func comparing<Call: WireMessage & Sendable>(
    _ type: Call.Type, where applies: @escaping @Sendable (Call) -> Bool = { _ in true },
    then step: @escaping @Sendable (Call, FundComparison, inout CallScope) throws(Refusal) -> Void
  ) -> Method {
    amended(
      in: 3, type, touches: { applies($0) ? [FundContract.comparison] : [] },
      perform: { (call, scope, former) throws(Refusal) in
        try former(&scope)
        guard scope.has(.successorChecks), applies(call), case let state = scope.comparison,
          state.round > 0
        else { return }
        try step(call, state, &scope)
      })
  }

  /// `generate`, which notes the holds against which the batch's claims will be checked.
  var notingRound: Method {
    comparing(FundGenerate.self) { (call, state, scope) throws(Refusal) in
      try scope.revise(FundContract.batch(call.draft.name)) { (batch: inout FundState) in
        batch.custody.round = state.round
      }
    }
  }

  /// `add`, which takes no claim on a stopped invoice, or on a record of a silent neighbour.
  var addingCompared: Method {
    comparing(FundAdd.self) { (call, state, scope) throws(Refusal) in
      for name in call.payments.flatMap(\.claims) {
        let claim = try scope.record(name, of: ClaimContract.claims).1
        let heads = claim.sharedAssets.compactMap { scope.bytes(of: $0).flatMap(Records.head) }
        try state.check(invoices: claim.facts.invoices, from: heads.map(\.origin.channel))
      }
    }
  }

  /// `order`. A batch that takes the place of a missing order is at the bank already.
  var orderingCompared: Method {
    comparing(RecordStep.self) { (call, state, scope) throws(Refusal) in
      let (asset, batch) = try scope.record(call.record, of: FundContract.batches)
      guard let index = state.missingOrder(like: batch, named: call.record) else {
        return try state.checkMayLeave(batch)
      }
      var state = state
      state.missing[index].batch = call.record
      let order = state.missing[index]
      try scope.revise(asset) { (batch: inout FundState) in batch.find(atBankOf: order.member) }
      try scope.append(to: FundContract.comparison, "order", value: state, details: order)
    }
  }

  /// `write` or `receive`.
  var filingCompared: Method {
    comparing(FundFile.self) { (call, state, scope) throws(Refusal) in
      try state.checkMayLeave(scope.record(call.record, of: FundContract.batches).1)
    }
  }

  /// `invoice.post`.
  var postingCompared: Method {
    comparing(InvoicePost.self) { (call, state, _) throws(Refusal) in
      try state.checkMayPost(on: "\(call.code):\(call.number)")
    }
  }

  /// `relay.send`, for an order and for a posting.
  var sendingCompared: Method {
    comparing(
      RelaySend.self,
      where: { [PaymentOrder.name, PostMessage.name].contains($0.packet.messageType) },
      then: { (call, state, scope) throws(Refusal) in
        guard call.packet.messageType == PaymentOrder.name else {
          return try scope.checkCompared(call.packet)
        }
        guard let sent = scope.pending.last(where: { $0.asset.namespace == FundContract.name })
        else { return }
        try state.checkMayLeave(scope.record(sent.asset.key, of: FundContract.batches).1)
      })
  }

  /// `relay.receive` or `relay.deposit`, with the assets that version 3 reads for any arrival.
  func arrivingCompared<Call: Sendable>(
    _ packets: @escaping @Sendable (Call) -> [RelayPacket]
  ) -> Method {
    loading(
      in: 3, Call.self,
      touches: { call in
        packets(call).flatMap {
          FundComparison.postingTypes.contains($0.messageType)
            ? [FundContract.comparison] : $0.laterTouches
        }
      })
  }
}

extension CallScope {
  /// Refuses a packet that posts or reserves on a held invoice of this chain.
  func checkCompared(_ packet: RelayPacket) throws(Refusal) {
    guard has(.successorChecks), FundComparison.postingTypes.contains(packet.messageType),
      case let state = comparison, state.round > 0,
      let type = RelayContract.messageType(packet.messageType)
    else { return }
    for asset in [type.delivery(packet)] + type.besides(packet, .received)
    where asset.namespace == InvoiceContract.name
      && standing.registers.register(asset.namespace, for: asset.key)?.chain.isEmpty ?? true
    {
      try state.checkMayPost(on: asset.key)
    }
  }
}

extension FundComparison {
  /// The missing order that has a batch's bank, sum and number. If that number is taken, the batch
  /// adds `-again` and any ending.
  package func missingOrder(like batch: FundState, named name: String) -> Int? {
    missing.firstIndex { order in
      let own = "\(name.place):\(order.number)"
      return order.bank == batch.facts.bank && order.lines.fen == batch.waiting.fen
        && (name == own || name.utf8.starts(with: "\(own)-again".utf8))
    }
  }

  /// Refuses a claim's records while one of them is held.
  /// - Parameter channels: Those over which its copies came.
  fileprivate func check(invoices names: [String], from channels: [String]) throws(Refusal) {
    if let stopped = names.first(where: invoices.contains) {
      throw FundContract.held(by: Self.hold(ofInvoice: stopped))
    }
    if let silent = neighbours.first(where: { channels.contains($0.channel) }) {
      throw FundContract.held(by: silent.hold)
    }
  }

  /// Any invoice may have been shared and posted in the lost time.
  func checkMayPost(on invoice: String) throws(Refusal) {
    try check(invoices: [invoice], from: neighbours.filter(\.posts).map(\.channel))
  }

  /// Refuses to let a batch go to its bank. `add` has checked the claims of one of this round.
  package func checkMayLeave(_ batch: FundState) throws(Refusal) {
    guard !batch.custody.foundAtBank else {
      throw Refusal(FundContract.delivered, field: "received_by", value: batch.receivedBy)
    }
    if let hold = bankHolds.first { throw FundContract.held(by: hold) }
    guard batch.custody.round < round, let hold = holds.first else { return }
    throw Refusal(FundContract.olderBatch, field: "hold", value: hold)
  }
}
