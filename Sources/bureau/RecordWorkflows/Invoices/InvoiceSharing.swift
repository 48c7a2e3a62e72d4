internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
package import LedgerModel
internal import Wire

/// The part of an invoice that another chain gets.
package enum InvoiceSharing: Sendable {
  case file
  /// A new copy: it replaces the owner's file there, or reaches one more member.
  case fileAgain
  case status
}

extension Session {
  /// Shares invoices with a member of another chain.
  /// - Parameter submit: Gets each invoice's plan, or the reason why it has none.
  package func share(
    _ invoices: [AssetID], _ sharing: InvoiceSharing, over crossing: Crossing, by person: String?,
    submit: (AssetID, Result<Plan, any Error>) async throws -> Void
  ) async throws {
    for invoices in invoices.chunks(of: AuthorisationContract.Limit.records) {
      // One use opens many files.
      var use: Result<AssetID, any Error>?
      if sharing != .status {
        use = await Self.result { try await open(invoices, for: crossing.purpose, by: person) }
      }
      for invoice in invoices {
        let plan = await Self.result {
          guard let use else {
            return try await packet("invoice.status", ledger.status(of: invoice), over: crossing)
          }
          var (share, files) = try await ledger.shareWithFiles(
            of: invoice, under: use.get(), by: identity, timeMs: clock.nowMs())
          if sharing == .fileAgain {
            share.again = try await ledger.shares(share, over: crossing.channel)
          }
          var packet = try await address(RemoteLedger.packet(share), crossing)
          let way = try await ledger.way(over: crossing.channel)
          if share.again == 0 { try await ledger.checkPassing(invoice, in: packet, way.terms) }
          // A red invoice stops payments, so it always follows its blue one.
          if share.again == 0, share.blueNumber.isEmpty {
            try await ledger.checkGround(
              of: packet, kind: InvoiceContract.name, region: share.facts.region, way.terms)
          }
          let file = ledger.pack(files, into: &packet, over: way)
          return Plan(try ledger.prepareSend(packet, content: file, over: way, by: identity))
        }
        try await submit(invoice, plan)
      }
    }
  }

  /// Follows an invoice's share with its status if it was exchanged: a share names no paper.
  package func tellExchange(of invoice: AssetID, over crossing: Crossing) async throws {
    let status = try await ledger.status(of: invoice)
    guard !status.paperNumber.isEmpty,
      try await ledger.existingTerms(crossing.channel).messageTypes.contains("invoice.status")
    else { return }
    // The router may have sent the same status, or a newer one.
    _ = try await attempt(packet("invoice.status", status, over: crossing))
  }

  /// Tells the chain that shared an invoice that its file is of no use.
  /// - Returns: `nil` if the file opens and is the invoice's.
  package func refuse(
    invoice: AssetID, parser: InvoiceParser, for purpose: String, by person: String?
  ) async throws -> Plan? {
    let use = try await open([invoice], for: purpose, by: person)
    let refusal = try await ledger.refusal(
      of: invoice, under: use, readBy: parser, by: identity, timeMs: clock.nowMs())
    guard let refusal else { return nil }
    var crossing = Crossing(over: refusal.channel, to: refusal.recipient)
    crossing.purpose = "to have it shared again"
    return try await plan(address(refusal, crossing))
  }

  private static func result<Value>(of work: () async throws -> Value) async -> Result<
    Value, any Error
  > {
    do { return .success(try await work()) } catch { return .failure(error) }
  }
}
