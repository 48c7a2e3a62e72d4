public import BuiltinContracts
public import Cryptography
public import Documents
internal import LedgerModel
internal import LightVerifier
public import Wire

/// Whose signatures on e-invoice files a chain believes, and for which invoices.
///
/// What a file says of its issuer counts for nothing by itself: the chain says who speaks for it.
/// - Source: docs/spec/06-registry.md, rule G9.
public struct InvoiceSigners: Sendable {
  /// A trusted certificate, by which alone signatures are looked at.
  private struct Speaker: Sendable {
    let record: WireCertificateRecord
    let certificates: SignerCertificates

    func speaks(for invoice: Invoice) -> Bool {
      "\(invoice.code):\(invoice.number)".hasPrefix(record.prefix)
        && (record.issuer.isEmpty || record.issuer == invoice.issuer.code)
    }

    /// A supervisor signs for every issuer. An authority without an issuer speaks for nobody: it
    /// certifies others as well.
    func isBelieved(_ signer: SignerCertificates.Signer) -> Bool {
      !record.issuer.isEmpty || signer.isTrustedItself
    }
  }

  private let certificates: SignerCertificates
  private let speakers: [Speaker]

  /// - Parameters:
  ///   - trusted: As the chain has them.
  ///   - others: Certificates that lead from a signer to one of them, in DER.
  public init(
    trusted: [WireCertificateRecord], others: [[UInt8]] = []
  ) throws(CryptographyFault) {
    let all = trusted.map(\.certificate.octets)
    certificates = try SignerCertificates(trusted: all, others: others)
    var speakers: [Speaker] = []
    for (record, own) in zip(trusted, all) {
      speakers.append(
        Speaker(
          record: record,
          certificates: try SignerCertificates(
            trusted: [own], others: others + all.filter { $0 != own })))
    }
    self.speakers = speakers
  }

  /// What can be said of an invoice's signatures.
  ///
  /// It is verified if somebody who speaks for it has signed the `Header` and the `EInvoiceData`
  /// that were read. A signature of `EInvoiceData` alone counts if all others hold too. The rest is
  /// not checkable rather than false, because no genuine file has confirmed these forms.
  /// - Parameter parser: The one that read the invoice, perhaps by a province's dialect.
  /// - Source: docs/spec/13-e-invoice-files.md
  public func judge(
    _ invoice: Invoice, readBy parser: InvoiceParser = InvoiceParser()
  ) -> InvoiceFacts.Signed {
    let signatures = invoice.writing.signatures
    guard !signatures.isEmpty else { return .notSigned }
    // Noon in China.
    let time = invoice.issueDate.daysSince1970 * 86_400 + 4 * 3_600
    func isBelieved(over contents: [[UInt8]]) -> Bool {
      speakers.contains { speaker in
        speaker.speaks(for: invoice)
          && signatures.contains { signature in
            speaker.certificates.signer(of: signature, over: contents, time: time)
              .map(speaker.isBelieved) == true
          }
      }
    }
    let data = signatures[0].contents()
    let prescribed = signatures[0].prescribedContents()
    // The supervisor signs a hash whose writing the rule leaves open.
    if isBelieved(over: prescribed) {
      let elements = Array("<EInvoice>".utf8) + (prescribed.last ?? []) + Array("</EInvoice>".utf8)
      return parser.reads(invoice, in: elements) ? .verified : .notCheckable
    }
    guard isBelieved(over: data),
      signatures.allSatisfy({ certificates.signer(of: $0, over: data, time: time) != nil }),
      parser.reads(invoice, in: data.first ?? [])
    else { return .notCheckable }
    return .verified
  }
}

extension SignerCertificates {
  /// Who signed one of the contents that a signature may be of.
  fileprivate func signer(of signature: InvoiceSignature, over contents: [[UInt8]], time: Int)
    -> Signer?
  {
    let forms = CurveSignature.forms(of: signature.bytes)
    for content in contents {
      for form in forms {
        let found = signer(of: content, form, serialNumber: signature.serialNumber, time: time)
        if let found { return found }
      }
    }
    return nil
  }
}

extension RemoteLedger {
  /// Whose signatures on e-invoice files this chain believes.
  /// - Parameter others: Certificates that lead from a signer to a trusted one, in DER.
  public func invoiceSigners(
    and others: [[UInt8]] = []
  ) async throws(LedgerClientFault) -> InvoiceSigners {
    let value = try await value(of: TrustedCertificates.asset).fact?.value
    let trusted: TrustedCertificates
    do throws(ModelFault) {
      trusted = try value.map(TrustedCertificates.init(decoding:)) ?? TrustedCertificates()
    } catch {
      throw .notProven(.malformed(error))
    }
    // Nodes do not read certificates, so that one may be none.
    let readable = trusted.records
      .filter { SignerCertificates.name(of: $0.certificate.octets) != nil }
    do {
      return try InvoiceSigners(trusted: readable, others: others)
    } catch {
      throw .cryptography(error)
    }
  }
}
