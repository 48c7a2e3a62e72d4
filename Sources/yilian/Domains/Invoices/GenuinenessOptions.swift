internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// What who reimburses asks of an invoice's file.
struct GenuinenessOptions: ParsableArguments {
  @Flag(help: "Proceed only if the file's signatures were verified when it was recorded.")
  var verified = false

  /// The facts of an invoice never change, so that asking before is as good as a rule of the chain.
  func check(_ invoice: InvoiceName, on ledger: RemoteLedger) async throws {
    guard verified else { return }
    let (state, _) = try await ledger.invoice(code: invoice.code, number: invoice.number)
    guard let state, state.facts.signed != .verified else { return }
    throw Failure.refused(
      "invoice.not_verified: the signature of \(invoice.text) is \(state.facts.signed.words): "
        + "ask the issuer for a signed file, or compare the invoice with its platform")
  }
}

/// Certificates as people have them.
enum CertificateFile {
  static func read(_ path: String) throws -> [[UInt8]] {
    do {
      return try SignerCertificates.read(Files.read(URL(filePath: path)))
    } catch let fault as CryptographyFault {
      throw Failure.usage("\(path) is not a certificate in PEM or DER: \(fault)")
    }
  }
}
