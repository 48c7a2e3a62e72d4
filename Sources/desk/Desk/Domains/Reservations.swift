internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Desk {
  /// Z7. Makes the reservations of the member's records of version 1, as soon as the chain has
  /// moved to version 2.
  var reserving: Follower {
    follower("reservations", of: [Settlements.name, InvoiceContract.name]) { [self] events in
      let arrived = events.filter { ["put", "putBlue", "receive"].contains($0.event.operation) }
      guard !arrived.isEmpty else { return }
      while try await !ledger.hasReservations() { try await Task.sleep(for: .seconds(10)) }
      // Records that came after the newest settings have made their own reservations.
      let settled = try await ledger.value(of: ChainSettings.asset).fact?.leaf.position ?? .max
      let assets = arrived.filter { $0.position < settled }.assets
      try await session.reserve(ownAmong: visible(assets).values)
    }
  }

  /// I32. Follows invoices that their origin's share replaced, and packets that did not arrive.
  var transferring: Follower {
    follower("transfers", of: [InvoiceContract.name]) { [self] events in
      let changed = events.filter { ["replace", "compensate"].contains($0.event.operation) }
      for invoice in changed.assets { try await follow(Job(.transfer, [invoice])) }
    }
  }

  fileprivate func untransferred(_ job: Job) async throws -> InvoiceState? {
    guard let value = try await visible(job.assets).values.first else { return nil }
    let (invoice, member) = (try ledger.invoiceState(value.value), try await session.member())
    let isDue = !invoice.untransferred(of: member.organisation).isEmpty
    return isDue && member.roles.contains(InvoiceContract.reimburser) ? invoice : nil
  }
}

extension Rule {
  /// Sends the unit's postings to the member who shared the invoice.
  static let transfer: Rule = Rule(
    name: "transferPostings", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { desk, job in try await desk.untransferred(job) != nil },
    perform: { desk, job in
      guard let invoice = try await desk.untransferred(job) else { return }
      let origin = invoice.head.origin
      guard let sender = try await desk.session.sender(of: origin, over: origin.channel) else {
        throw LedgerClientFault.refused(
          code: "desk.unknown_sender", field: "channel", value: origin.channel,
          remedy: "name the recipient: 'yilian invoice transfer --channel CHANNEL --to MEMBER'")
      }
      var crossing = Crossing(over: origin.channel, to: sender)
      crossing.fitsChannel = true
      for (_, plan) in try await desk.session.transfers(of: invoice, over: crossing) {
        try await desk.session.submit(plan)
      }
    })
}

extension Kind {
  /// The name of the filter by what comparing invoice and settlement gave.
  static let comparison: String = "comparison"

  var hasComparison: Bool { [InvoiceContract.name, Settlements.name].contains(name) }

  /// The verdict that a search asks for; `nil` if it asks for none.
  func comparison(of call: Call) throws(Problem) -> InvoiceVerdict? {
    guard hasComparison, let text = call.query[Self.comparison]?.text else { return nil }
    guard let verdict = InvoiceVerdict(rawValue: text) else {
      throw .invalid(Self.comparison, .text(text), oneOf: InvoiceVerdict.allCases.map(\.rawValue))
    }
    return verdict
  }
}

extension ProvenValue {
  var comparison: InvoiceVerdict? {
    switch BuiltinContracts.record(value, in: asset.namespace) {
    case let invoice as InvoiceState: InvoiceVerdict(invoice)
    case let settlement as SettlementState: InvoiceVerdict(settlement)
    default: nil
    }
  }
}
