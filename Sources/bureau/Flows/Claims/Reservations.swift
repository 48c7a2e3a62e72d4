internal import BuiltinContracts
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension FlowContext {
  /// Makes the reservations of the member's records of version 1, as soon as the chain has
  /// moved to version 2 (Z7).
  var reserving: Follower {
    follower("reservations", of: [Settlements.name, InvoiceContract.name]) { events in
      let arrived = events.filter { ["put", "putBlue", "receive"].contains($0.event.operation) }
      guard !arrived.isEmpty else { return }
      while try await !ledger.hasReservations() { try await clock.sleep(.seconds(10)) }
      // Records that came after the newest settings have made their own reservations.
      let settled = try await ledger.value(of: ChainSettings.asset).fact?.leaf.position ?? .max
      let assets = arrived.filter { $0.position < settled }.assets
      try await session.reserve(ownAmong: session.visible(assets).values)
    }
  }

  /// Follows invoices that their origin's share replaced, and packets that did not arrive (I32).
  var transferring: Follower {
    follower("transfers", of: [InvoiceContract.name]) { events in
      let changed = events.filter {
        ["replace", "overpaid", "compensate"].contains($0.event.operation)
      }
      for invoice in changed.assets { try await follow(Job(.transfer, [invoice])) }
    }
  }

  fileprivate func untransferred(_ job: Job) async throws -> InvoiceState? {
    guard let value = try await session.visible(job.assets).values.first else { return nil }
    let invoice = try ledger.invoiceState(value.value)
    let member = try await session.member()
    let isDue = !invoice.untransferred(of: member.organisation).isEmpty
    return isDue && member.roles.contains(InvoiceContract.reimburser) ? invoice : nil
  }
}

extension Rule {
  /// Sends the unit's postings to the member who shared the invoice.
  static let transfer: Rule = Rule(
    name: "transferPostings", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in try await context.untransferred(job) != nil },
    perform: { context, job in
      guard let invoice = try await context.untransferred(job) else { return }
      let origin = invoice.head.origin
      guard let sender = try await context.session.sender(of: origin, over: origin.channel) else {
        throw LedgerClientFault.refused(
          code: "desk.unknown_sender", field: "channel", value: origin.channel,
          remedy: "name the recipient: 'yilian invoice transfer --channel CHANNEL --to MEMBER'")
      }
      var crossing = Crossing(over: origin.channel, to: sender)
      crossing.fitsChannel = true
      for (_, plan) in try await context.session.transfers(of: invoice, over: crossing) {
        try await context.session.submit(plan)
      }
    })
}
