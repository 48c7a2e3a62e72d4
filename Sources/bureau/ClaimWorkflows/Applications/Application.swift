internal import BuiltinContracts
internal import ChainWorkflows
package import Cryptography
internal import Foundation
internal import LedgerClient
package import RecordWorkflows

/// A person's application for reimbursement (异地报销申请): the content of `reimbursement.apply`.
///
/// - Source: docs/guides/formats.md.
package struct Application: Encodable, Sendable {
  package struct Applicant: Encodable, Sendable {
    package let name: String
    package let identityNumber: String
  }

  package struct Payee: Encodable, Sendable {
    package let name: String
    package let account: String
    /// The bank and its city, which no check covers.
    package var bank: String?
    package var city: String?

    package init(name: String, account: String, bank: String? = nil, city: String? = nil) {
      self.name = name
      self.account = account
      self.bank = bank
      self.city = city
    }

    package func entry(for claim: String) throws -> PayeeEntry {
      try PayeeEntry(claim: claim, name: name, account: account, bank: bank, city: city)
    }
  }

  /// The sending organisation's own number.
  package let number: String
  package let applicant: Applicant
  /// The region code of the insurance (参保地).
  let region: String
  /// The kind of insurance (险种).
  package let insurance: String
  package let invoices: [String]
  package var settlements: [String]
  package var payee: Payee
  package var check: ApplicationCheck?

  /// The digest to which the provider's check is bound.
  package var digest: Digest { summary.digest }

  package var summary: ApplicationSummary {
    ApplicationSummary(
      number: number, identityNumber: applicant.identityNumber, region: region,
      insurance: insurance, invoices: invoices, settlements: settlements,
      names: Digest(ofLines: [applicant.name, payee.name, payee.account]).hex, check: check)
  }
}

/// The part of an application that the holder of an invoice needs: no name and no account.
package struct ApplicationSummary: Codable, Sendable {
  let number: String
  let identityNumber: String
  package let region: String
  let insurance: String
  package let invoices: [String]
  let settlements: [String]
  /// The digest of the applicant's name and the payee.
  let names: String
  package let check: ApplicationCheck?

  var digest: Digest {
    Digest(ofLines: [
      "yilian application 1", number, identityNumber, region, insurance,
      invoices.joined(separator: ","), settlements.joined(separator: ","), names,
    ])
  }

  /// The region code of the province, with which the claim's name begins.
  var province: String { region.prefix(2) + "0000" }
}

/// The organisation that sent an application. Each has numbers of its own.
struct ApplicationSender: Sendable {
  let chain: [UInt8]
  let organisation: String

  /// The name of an application's claim. Every desk derives the same, and no other sender can.
  func claim(for number: String, in province: String) -> String {
    let digest = Digest(ofLines: ["yilian claim 1", chain.hex, organisation, number])
    return "\(province):YD\(digest.hex.prefix(20).uppercased())"
  }
}
