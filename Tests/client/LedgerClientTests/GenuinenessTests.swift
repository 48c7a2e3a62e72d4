import BuiltinContracts
import Cryptography
import Documents
import Foundation
import LedgerClient
import TestSupport
import Testing
import Wire

struct GenuinenessTests {
  @Test("Signatures over the data are verified, others are not checkable, and none is none")
  func judged() throws {
    let seals = try certificates("seal-sm2") + certificates("seal-rsa")
    let all = try InvoiceSigners(
      trusted: [
        trusted("authority-sm2", issuer: Self.hospital),
        trusted("authority-rsa", issuer: Self.hospital),
      ], others: seals)
    let nobody = try InvoiceSigners(trusted: [], others: seals)
    for name in ["sm2.xml", "rsa.xml", "cms.xml"] {
      let text = String(decoding: try file("signed/\(name)"), as: UTF8.self)
      #expect(try judge(text, all) == .verified, "\(name)")
      #expect(try judge(text, nobody) == .notCheckable, "\(name)")
      // Another payer, and another signature.
      #expect(try judge(text.replacing("王刚", with: "王钢"), all) == .notCheckable, "\(name)")
      let value = try #require(text.firstMatch(of: /<SignatureValue>(.{20})/))
      let other = text.replacing(value.1, with: String(value.1.reversed()))
      #expect(try judge(other, all) == .notCheckable, "\(name)")
      // One good signature does not speak for the other.
      let two = text.replacing(
        "</EInvoiceSignature>",
        with: "<Signature><SignatureValue>AAAA</SignatureValue></Signature></EInvoiceSignature>")
      #expect(try judge(two, all) == .notCheckable, "\(name)")
      // The platform's message around it was not signed.
      #expect(
        try judge("<Message>\(text.drop { $0 != ">" }.dropFirst())</Message>", all) == .verified)
    }
    let unsigned = try file("invoices/0003-blue-46060125-0719279514.xml")
    #expect(try judge(String(decoding: unsigned, as: UTF8.self), all) == .notSigned)
  }

  @Test(
    "BouncyCastle's signatures over the header and the data are verified, and no altered file is",
    arguments: [
      "sm2-plain", "sm2-pkcs7", "sm2-pkcs7-attributes", "sm2-gmt0010", "sm2-gmt0010-attributes",
      "rsa-plain", "rsa-pkcs7", "rsa-pkcs7-attributes",
    ])
  func prescribed(form: String) throws {
    let value = Data(try file("prescribed/\(form).der")).base64EncodedString()
    let signed = String(decoding: try file("signed/sm2.xml"), as: UTF8.self)
    let text = signed.replacing(/<SignatureValue>[^<]*/, with: "<SignatureValue>\(value)")
    let seal = "../prescribed/seal-\(form.prefix(3))"
    let signers = try InvoiceSigners(trusted: [trusted(seal, issuer: Self.hospital)])
    #expect(try judge(text, signers) == .verified)
    // The writing of the hash that the supervisor signs is not known.
    let supervised = text.replacing(
      "</EInvoiceSignature>",
      with: "<Signature><SignatureValue>AAAA</SignatureValue></Signature></EInvoiceSignature>")
    #expect(try judge(supervised, signers) == .verified)

    let parts = try #require(text.firstMatch(of: /<Header>.*<\/EInvoiceData>/)).0
    let otherPayer = parts.replacing("王刚", with: "王钢")
    let forgeries = [
      text.replacing(parts, with: otherPayer),
      text.replacing("<Version>1.0", with: "<Version>1.1"),
      text.replacing(parts, with: "<!--\(parts)-->\(otherPayer)"),
      text.replacing(parts, with: "<!--\(parts)-->\(parts.replacing("<RecName>", with: "<RecName>甲"))"),
      text.replacing("</Header>", with: "</Header><Remark>甲</Remark>"),
      text.replacing("</EInvoiceData>", with: "</EInvoiceData><Remark>甲</Remark>"),
      text.replacing("</EInvoice>", with: "<Remark>甲</Remark></EInvoice>"),
    ]
    for forged in forgeries { #expect(try judge(forged, signers) == .notCheckable) }
    let strangers = [
      try trusted(seal, issuer: "H46020000006"), try trusted("seal-sm2", issuer: Self.hospital),
    ]
    #expect(try judge(text, InvoiceSigners(trusted: strangers)) == .notCheckable)
  }

  @Test("An SM2 signature is verified as r and s side by side, and with any leading zeros")
  func forms() throws {
    let text = String(decoding: try file("signed/sm2.xml"), as: UTF8.self)
    let signers = try InvoiceSigners(
      trusted: [trusted("../signature-forms/seal", issuer: Self.hospital)])
    let written = try #require(text.firstMatch(of: /<SignatureValue>([^<]*)/)).1
    // In strict DER, r needs a leading zero and s has 31 bytes.
    let der = try file("signature-forms/r-high-s-short.der")
    let (r, s) = (Array(der[5..<37]), [0] + der[39...])
    func judged(_ parts: [UInt8]...) throws -> InvoiceFacts.Signed {
      try judge(text.replacing(written, with: Data(parts.joined()).base64EncodedString()), signers)
    }
    #expect(try judged(der) == .verified)
    #expect(try judged(r, s) == .verified)
    #expect(try judged([0x30, 68, 2, 32], r, [2, 32], s) == .verified)
    #expect(try judged([0x30, 70, 2, 33, 0], r, [2, 33, 0], s) == .verified)
    #expect(try judged(s, r) == .notCheckable)
    #expect(try judged(r, s, [0]) == .notCheckable)
    #expect(try judged([0x30, 70, 2, 33, 1], r, [2, 33, 0], s) == .notCheckable)
    #expect(try judged(Array(repeating: 0, count: 64)) == .notCheckable)
    for length in 1..<der.count { #expect(try judged(Array(der[..<length])) == .notCheckable) }
  }

  @Test("A signed element in a comment does not speak for another that is read")
  func comment() throws {
    let text = String(decoding: try file("signed/sm2.xml"), as: UTF8.self)
    let signed = try #require(text.firstMatch(of: /<EInvoiceData>.*<\/EInvoiceData>/)).0
    let forged = text.replacing(
      signed, with: "<!--\(signed)-->" + signed.replacing("王刚", with: "王钢"))
    let signers = try InvoiceSigners(trusted: [trusted("seal-sm2", issuer: Self.hospital)])
    #expect(try judge(text, signers) == .verified)
    #expect(try judge(forged, signers) == .notCheckable)
    // No field of an invoice has the payee's name.
    let unread = "<!--\(signed)-->" + signed.replacing("<RecName>", with: "<RecName>甲")
    #expect(try judge(text.replacing(signed, with: unread), signers) == .notCheckable)
  }

  @Test("A certificate speaks for its own issuer and range, whatever the file says of itself")
  func scope() throws {
    let text = String(decoding: try file("signed/sm2.xml"), as: UTF8.self)
    let seal = try certificates("seal-sm2")
    func judged(_ records: WireCertificateRecord...) throws -> InvoiceFacts.Signed {
      try judge(text, InvoiceSigners(trusted: records, others: seal))
    }
    #expect(try judged(trusted("seal-sm2", issuer: Self.hospital)) == .verified)
    #expect(try judged(trusted("seal-sm2", "46060125:89", issuer: Self.hospital)) == .verified)
    // The signer is another issuer's, or has other numbers.
    #expect(try judged(trusted("seal-sm2", issuer: "H46020000006")) == .notCheckable)
    #expect(try judged(trusted("seal-sm2", "46060125:88", issuer: Self.hospital)) == .notCheckable)
    #expect(try judged(trusted("seal-sm2", "97", issuer: Self.hospital)) == .notCheckable)
    // A supervisor speaks for every issuer. An authority certifies others too, and speaks for none.
    #expect(try judged(trusted("seal-sm2", issuer: "")) == .verified)
    #expect(try judged(trusted("authority-sm2", issuer: "")) == .notCheckable)
    #expect(
      try judged(
        trusted("authority-sm2", issuer: ""), trusted("seal-sm2", issuer: "H46020000006"))
        == .notCheckable)
    #expect(
      try judged(trusted("authority-sm2", issuer: ""), trusted("seal-sm2", issuer: Self.hospital))
        == .verified)
  }

  @Test("Whom a trusted authority certified as somebody else does not sign for a hospital")
  func stranger() throws {
    let text = String(decoding: try file("signed/stranger.xml"), as: UTF8.self)
    let store = try SignerCertificates(trusted: certificates("authority-people"))
    let invoice = try InvoiceParser().parse(Array(text.utf8))
    let signature = try #require(invoice.writing.signatures.first)
    let signer = store.signer(
      of: try #require(signature.contents().first), signature.bytes, serialNumber: nil,
      time: 1_757_000_000)
    #expect(signer?.name == "示例人甲" && signer?.isTrustedItself == false)
    let signers = try InvoiceSigners(trusted: [trusted("authority-people", issuer: "")])
    #expect(try judge(text, signers) == .notCheckable)
  }

  @Test("A file that only a province's dialect can read is verified as others are")
  func dialect() throws {
    let text = String(decoding: try file("signed/sm2.xml"), as: UTF8.self)
    // Another place for the phone: what the national names read is not all that was read.
    let dialect = try Dialect.load(
      json: "{\"name\": \"province\", \"fields\": {\"phone\": [\"PatientNumber\"]}}")
    let parser = InvoiceParser(dialects: [dialect])
    let signers = try InvoiceSigners(trusted: [trusted("seal-sm2", issuer: Self.hospital)])
    let invoice = try parser.parse(Array(text.utf8))
    #expect(invoice.phone == "39526151")
    #expect(signers.judge(invoice, readBy: parser) == .verified)
    #expect(signers.judge(invoice) == .notCheckable)
  }

  /// The code of the issuer of all these invoices.
  private static let hospital = "H46020000005"

  private func judge(_ text: String, _ signers: InvoiceSigners) throws -> InvoiceFacts.Signed {
    signers.judge(try InvoiceParser().parse(Array(text.utf8)))
  }

  /// As a chain has it after a decision.
  private func trusted(
    _ name: String, _ prefix: String = "46", issuer: String
  ) throws -> WireCertificateRecord {
    var record = WireCertificateRecord()
    record.name = name
    record.certificate = Data(try #require(certificates(name).first))
    (record.prefix, record.issuer) = (prefix, issuer)
    return record
  }

  private func certificates(_ name: String) throws -> [[UInt8]] {
    try SignerCertificates.read(file("signed/\(name).pem"))
  }

  private func file(_ path: String) throws -> [UInt8] {
    return Array(try Data(contentsOf: Checkout.fixtures.appending(path: "\(path)")))
  }
}
