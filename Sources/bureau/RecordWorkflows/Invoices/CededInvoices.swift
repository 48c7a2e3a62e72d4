package import BuiltinContracts
package import ChainWorkflows
internal import Foundation
package import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire

// Invoices that this chain recorded, and whose range goes to another chain (I32).

/// The invoices that new registers take from this chain.
package struct CededInvoices: Encodable, Sendable {
  /// Most invoices that are named.
  private static let namedMax: Int = 1_000

  package private(set) var count: Int = 0
  /// The first of the invoices, as CODE:NUMBER.
  package private(set) var names: [String] = []

  /// Whether a register takes a range that this chain has recorded itself so far.
  package static func arePossible(by new: [WireRegister], among own: Registers) -> Bool {
    new.contains {
      $0.kind == InvoiceContract.name
        && own.register($0.kind, for: $0.prefix)?.chain.isEmpty == true
    }
  }

  /// Reads the whole log, which shows a member only the invoices that it may ask for.
  package init(by new: [WireRegister], among own: Registers, on ledger: RemoteLedger) async throws {
    let ranges = new.filter { $0.kind == InvoiceContract.name }.map(\.prefix)
    let size = try await ledger.status().logSize
    var position: UInt64 = 0
    while position < size {
      let page = try await ledger.changes(in: position..<size, most: Self.namedMax) { event in
        let asset = event.asset
        let register = own.register(InvoiceContract.name, for: event.asset.key)
        return asset.namespace == InvoiceContract.name && event.operation == "putBlue"
          && ranges.contains { asset.key.hasPrefix($0) && $0.count > register?.prefix.count ?? 0 }
      }
      let ceded = page.changes.flatMap(\.assets).map(\.key)
      count += ceded.count
      names += ceded.prefix(Self.namedMax - names.count)
      position = page.next
    }
  }
}

extension Session {
  /// The packets that send the unit's postings to the origin whose share replaced the invoice,
  /// or a paper's report.
  /// - Parameter overpaid: Also sends again the postings that the origin refused.
  package func transfers(
    of invoice: InvoiceState, over crossing: Crossing, overpaid: Bool = false
  ) async throws -> [(posting: String, plan: Plan)] {
    var plans: [(posting: String, plan: Plan)] = []
    for posting in invoice.untransferred(of: try await member().organisation, overpaid: overpaid) {
      let plan = try await act(
        .post(fen: posting.amountFen, posting: posting.postingID),
        on: (invoice.facts.code, invoice.facts.number), over: crossing)
      plans.append((posting.postingID, plan))
    }
    guard plans.isEmpty else { return plans }
    let reports = BillReports(in: self, over: [crossing], insists: overpaid)
    return try await reports.plans(for: [invoice]).map { (invoice.asset.key, $0) }
  }
}

extension InvoiceState {
  /// A unit's postings that the origin does not have, and of which no packet is under way.
  package func untransferred(of unit: String, overpaid: Bool = false) -> [InvoicePosting] {
    postings.filter { posting in
      let isOfUnit = posting.unit == unit && posting.chain.isEmpty
      let isToSend = posting.transfer == .due || (overpaid && posting.transfer == .overpaid)
      return head.hasOrigin && isOfUnit && !posting.hasPassage && isToSend
    }
  }
}
