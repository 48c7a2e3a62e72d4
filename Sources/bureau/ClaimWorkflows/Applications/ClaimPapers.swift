package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
package import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire

// Opens a claim's papers for the person who examines them.
extension Session {
  /// Opens a claim's papers. All accesses of one person to one claim on one day are one reading.
  /// - Parameter sealed: The claim's contents. A reading does not cover those of a later update.
  package func open(
    papers records: [AssetID], of claim: String, sealed: [RecordContent], by person: String
  )
    async throws -> AssetID
  {
    // The blinding is secret, so no stranger can use the name up beforehand.
    let secret = try await ledger.blindIndex(for: identity).payeeBlinding(ofClaim: claim).hex
    let lines =
      [identity.member, person, secret, "\(today.number)"] + sealed.map(\.attachment.octets.hex)
    let use = Digest(ofLines: lines + records.map { "\($0)" }).hex.prefix(32)
    return try await ledger.open(
      records, because: AuthorisationReason("报销审核 \(claim)", by: person), named: String(use),
      by: identity)
  }

  /// Reads an opened invoice, and the visit that it states.
  package func visit(_ asset: AssetID, under use: AssetID, readBy parser: InvoiceParser)
    async throws -> (Invoice, InvoiceVisit)
  {
    let files = try await ledger.invoiceFiles(
      of: asset, under: use, by: identity, timeMs: clock.nowMs())
    return try await onThread {
      Result {
        (try files.invoice(readBy: parser), InvoiceVisit(of: files.original, readBy: parser))
      }
    }.get()
  }
}
