package import BuiltinContracts
internal import Cryptography
internal import Dispatch
package import Documents
package import LedgerModel
internal import LightVerifier
internal import Wire

/// An invoice's original file, and its standard form if one was recorded or came with it.
///
/// - Source: docs/spec/13-e-invoice-files.md, "The standard form".
package struct InvoiceFiles: Sendable {
  /// Reading a container may run programs for seconds, so it has a thread of its own.
  private static let containers: DispatchQueue = DispatchQueue(label: "invoice containers")

  package let original: [UInt8]
  package private(set) var standard: [UInt8]?

  /// The invoice, read from the standard form if there is one. It may block for seconds.
  package func invoice(readBy parser: InvoiceParser) throws(DocumentFault) -> Invoice {
    if let standard { return try InvoiceParser().parse(standard) }
    switch try parser.read(original) {
    case .invoice(let invoice, _): return invoice
    case .named(let print):
      // `parse` says why a print has no data.
      if let invoice = print.bareInvoice { return invoice }
      return try parser.parse(original)
    }
  }

  /// Both files as the content of a packet; the original alone if both do not fit.
  package var content: PlainContent {
    let alone = PlainContent(schema: SealedContent.invoiceFile, original)
    guard let standard else { return alone }
    let both = PlainContent(
      packing: [alone, PlainContent(schema: SealedContent.standardForm, standard)])
    return both.bytes.count <= SealedContent.bytesMax ? both : alone
  }

  /// The same with a standard form, if the national dialect reads the original.
  func standardised() async -> InvoiceFiles {
    guard standard == nil else { return self }
    var files = self
    if case .text = FileForm(original) {
      files.standard = try? InvoiceParser().parse(original).standardForm
    }
    guard files.standard == nil else { return files }
    files.standard = await withCheckedContinuation { continuation in
      Self.containers.async {
        continuation.resume(returning: try? invoice(readBy: InvoiceParser()).standardForm)
      }
    }
    return files
  }
}

extension InvoiceFiles {
  package init(_ main: MainFile) {
    self.init(original: main.original, standard: main.standard)
  }
}

extension RemoteLedger {
  /// Opens an invoice's original file and its standard form.
  /// - Parameter use: As `open` returns it.
  package func invoiceFiles(
    of invoice: AssetID, under use: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> InvoiceFiles {
    InvoiceFiles(try await mainFile(of: invoice, under: use, by: identity, timeMs: timeMs))
  }

  /// Puts an invoice's files into a packet that shares it, and returns the packet's content. A
  /// system without a chain gets the original alone.
  package func pack(_ files: InvoiceFiles, into packet: inout RelayPacket, over way: PacketWay)
    -> [UInt8]
  {
    guard !way.terms.leadsToPlace else { return files.original }
    let content = files.content
    packet.schema = content.schema
    return content.bytes
  }

  /// Prepares the call that adds the standard form to an invoice which this member records.
  package func prepareStandardForm(
    of invoice: Invoice, owner: Member, by identity: Identity
  ) throws(LedgerClientFault) -> PreparedCall? {
    let form = invoice.standardForm
    guard form.count <= SealedContent.bytesMax, (try? InvoiceParser().parse(form)) != nil else {
      return nil
    }
    var put = InvoicePutDetail()
    put.code = invoice.code
    put.number = invoice.number
    let sealed = try seal(
      form, SealedContent.standardForm,
      of: InvoiceContract.asset(code: put.code, number: put.number), owner: owner, by: identity)
    put.content = sealed.message
    return PreparedCall(
      call: Transaction.Call(
        contract: InvoiceContract.name, method: "putDetail", arguments: put.encoded,
        attachments: [sealed.content.attachmentDigest]),
      attachments: [sealed.content.attachment])
  }
}
