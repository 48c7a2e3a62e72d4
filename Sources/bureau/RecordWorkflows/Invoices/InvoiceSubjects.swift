internal import BuiltinContracts
package import ChainWorkflows
internal import Clocks
package import Documents
package import LedgerClient
package import LedgerModel

extension Session {
  /// Reads an invoice that was opened, from its standard form if it has one.
  package func invoice(_ asset: AssetID, under use: AssetID, readBy parser: InvoiceParser)
    async throws -> Invoice
  {
    let files = try await ledger.invoiceFiles(
      of: asset, under: use, by: identity, timeMs: clock.nowMs())
    return try await onThread { Result { try files.invoice(readBy: parser) } }.get()
  }

  /// Links an invoice to the payer that its sealed file names (归户).
  /// - Parameter person: The identity number, for a file that has none.
  package func attribute(
    invoice: AssetID, parser: InvoiceParser, person: String?, for purpose: String,
    by opener: String?
  ) async throws -> Plan {
    if let person { try IdentityNumber.check(person, at: "person") }
    let indexes = try await ledger.blindIndexes(for: identity)
    let use = try await open([invoice], for: purpose, by: opener)
    let file = try await self.invoice(invoice, under: use, readBy: parser)
    var subjects = try await ledger.subjects(of: file, among: indexes)
    if let person {
      subjects.subjects =
        try await ledger.subjects(of: invoice, person: person, by: identity).subjects
    }
    return try await naming(opener, in: attribute(invoice, subjects))
  }
}

extension Keeper {
  /// The namespace of members' questions to holders of the index key.
  package static let questions = InvoiceContract.question("").namespace
}
