internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// Reports the province's vouchers (电子结算凭证) to the national chain.
  static let vouchers: Flow = Flow(name: "vouchers", rules: [.reportVoucher]) { context in
    // Without a partner it waits, so that naming one later loses nothing.
    context.rules[.national] == nil ? [] : [context.reportingVouchers]
  }
}

extension Rule {
  /// Each try is an opening, so a person starts the next one.
  fileprivate static let reportVoucher: Rule = Rule(
    name: "reportVoucher", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      try await context.voucherReports().isDue(context.session.visible(job.assets).values)
    },
    perform: { context, job in
      let values = try await context.session.visible(job.assets).values
      if let first = try await context.voucherReports().send(values).first { throw first.fault }
    })
}

extension FlowContext {
  fileprivate func voucherReports() async throws -> VoucherReports {
    try rules.checkRuns("vouchers")
    guard let hub = rules[.national] else { throw Obstacle.turnedOff("partners", "national") }
    return try await VoucherReports(in: session, over: hub.channel)
  }

  fileprivate var reportingVouchers: Follower {
    follower("vouchers", of: [Settlements.name, PacketNamespace.sent]) { events in
      var due = events.withoutOpenings.assets.filter { $0.namespace == Settlements.name }
      for sent in try await failures(in: events) {
        guard let settlement = VoucherReports.settlement(in: sent.packet) else { continue }
        guard sent.outcome.failure != .timedOut else {
          due.append(settlement)
          continue
        }
        let name = PacketName(channel: sent.packet.channel, sequence: sent.packet.sequence)
        let fault = LedgerClientFault.refused(
          code: "sync.refused", field: "packet", value: "\(name)",
          remedy: "the other chain refused it: 'yilian packet trace' says why")
        try await leave(Job(.reportVoucher, [settlement]), because: Obstacle(fault: fault))
      }
      guard !due.isEmpty else { return }
      let values = try await session.visible(due).values
      for (settlement, fault) in try await voucherReports().send(values) {
        try await leave(Job(.reportVoucher, [settlement]), because: Obstacle(fault: fault))
      }
    }
  }
}
