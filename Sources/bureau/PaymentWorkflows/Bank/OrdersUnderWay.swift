internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows

// A failure frees no claim while the batch's order can still reach the bank.
extension Session {
  /// Records a bank's results, but for failures that come too early.
  /// - Throws: `fund.under_way` if there are such failures.
  func record(_ results: [FundResult], of answer: BankAnswer, in batch: String) async throws {
    func report(_ results: [FundResult]) async throws {
      try await submit(results) { portion in
        FundMethods.report {
          $0.record = batch
          $0.results = portion
        }
      }
    }
    let failures = results.filter(\.freesClaims)
    var packet = failures.isEmpty ? nil : try await orderUnderWay(of: batch)
    for round in 0..<answer.pauses where packet != nil {
      try await clock.sleep(.milliseconds(500 << round))
      packet = try await orderUnderWay(of: batch)
    }
    guard let packet else { return try await report(results) }
    try await report(results.filter { !$0.freesClaims })
    // With live orders, the ledger keeps an early failure without effect.
    if try await ledger.settings().has(.liveOrders) {
      try await report(failures)
      let kept = try await ledger.read(
        FundPaymentState.self, failures.map { Payments.asset($0.payment) })
      guard kept.contains(where: { $0.value.status == .waiting }) else { return }
    }
    throw LedgerClientFault.foreseen(FundContract.underWay.name, "packet", packet)
  }

  /// Refuses a correction that would free claims too early.
  func checkOrderSettled(before result: FundResult, in batch: String) async throws {
    guard result.freesClaims, let packet = try await orderUnderWay(of: batch) else { return }
    throw LedgerClientFault.foreseen(FundContract.underWay.name, "packet", packet)
  }

  /// The name of the packet that has the batch's order and is not settled.
  private func orderUnderWay(of batch: String) async throws -> String? {
    do {
      guard
        let key = try await (ledger.record(Funds.asset(batch)).record as? FundState)?.packetAsset,
        let use = try await ledger.message(RelayBusinessKeyUse.self, of: key).message,
        try await sentPacket(use.channel, use.sequence)?.state == .sent
      else { return nil }
      return "\(use.channel):\(use.sequence)"
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      // A treasurer may not see the packet, and a bank is shown no key that was never sent.
      return nil
    }
  }
}

extension FundResult {
  fileprivate var freesClaims: Bool { status != .paid && amountFen > 0 }
}

extension BankAnswer {
  /// How often to wait for the order's acknowledgement, each time twice as long. A file shows that
  /// the order arrived, and a packet can overtake the acknowledgement by a minute.
  fileprivate var pauses: Int {
    switch self {
    case .one: 0
    case .file: 5
    case .packet: 7
    }
  }
}
