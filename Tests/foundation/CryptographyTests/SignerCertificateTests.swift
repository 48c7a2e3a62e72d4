import Cryptography
import Foundation
import TestSupport
import Testing

@Suite("Certificates of signers")
struct SignerCertificateTests {
  /// 2025-09-06.
  private let time = 1_757_116_800
  private let content: [UInt8]

  init() throws {
    content = try Self.element("EInvoiceData", of: "sm2.xml", withTags: true)
  }

  @Test("A bare signature is verified by a certificate that leads to a trusted one")
  func bare() throws {
    for (file, algorithm, serial, name) in [
      ("sm2.xml", "sm2", "0099", "三亚中心医院财务专用章"), ("rsa.xml", "rsa", "4660", "三亚中心医院电子签章"),
    ] {
      let content = try Self.element("EInvoiceData", of: file, withTags: true)
      let signature = try signature(of: file)
      let authority = try certificates("authority-\(algorithm).pem")
      let seal = try certificates("seal-\(algorithm).pem")
      func signer(
        _ trusted: [[UInt8]], _ others: [[UInt8]], _ content: [UInt8], serial: String? = serial,
        time: Int = time
      ) throws -> String? {
        try SignerCertificates(trusted: trusted, others: others)
          .signer(of: content, signature, serialNumber: serial, time: time)?.name
      }
      #expect(try signer(authority, seal, content) == name)
      #expect(try signer(authority, seal, content, serial: nil) == name)
      // The signer's own certificate is enough.
      #expect(try signer(seal, [], content) == name)
      #expect(try signer(authority, [], content) == nil)
      #expect(try signer([], seal, content) == nil)
      #expect(try signer(authority, seal, content, serial: "0098") == nil)
      #expect(try signer(authority, seal, content + [0x20]) == nil)
      // Before the certificates were valid.
      #expect(try signer(authority, seal, content, time: 1_500_000_000) == nil)
    }
  }

  @Test("A message of CMS is verified with the certificates that it brings")
  func message() throws {
    let content = try Self.element("EInvoiceData", of: "cms.xml", withTags: true)
    let signature = try signature(of: "cms.xml")
    let store = try SignerCertificates(trusted: certificates("authority-rsa.pem"))
    #expect(
      store.signer(of: content, signature, serialNumber: nil, time: time)?.name
        == "三亚中心医院电子签章")
    #expect(store.signer(of: content.reversed(), signature, serialNumber: nil, time: time) == nil)
    let other = try SignerCertificates(trusted: certificates("authority-sm2.pem"))
    #expect(other.signer(of: content, signature, serialNumber: nil, time: time) == nil)
  }

  @Test("Certificates are read from text and from DER, and nothing else is one")
  func reading() throws {
    let certificate = try #require(try certificates("seal-sm2.pem").first)
    #expect(try SignerCertificates.read(certificate) == [certificate])
    #expect(throws: CryptographyFault.self) { try SignerCertificates.read(Array("none".utf8)) }
    #expect(throws: CryptographyFault.self) { try SignerCertificates.read([0x30, 1]) }
    #expect(throws: CryptographyFault.self) { try SignerCertificates(trusted: [[0x30, 0]]) }
  }

  @Test("A signature of any bytes verifies nothing and traps nowhere")
  func garbage() throws {
    let store = try SignerCertificates(trusted: certificates("seal-sm2.pem"))
    let message = try signature(of: "cms.xml")
    for length in stride(from: 0, to: message.count, by: 7) {
      let cut = Array(message[..<length])
      #expect(store.signer(of: content, cut, serialNumber: "x", time: time) == nil)
    }
  }

  private func certificates(_ name: String) throws -> [[UInt8]] {
    try SignerCertificates.read(Self.file(name))
  }

  private func signature(of name: String) throws -> [UInt8] {
    let text = try Self.element("SignatureValue", of: name, withTags: false)
    return Array(try #require(Data(base64Encoded: Data(text))))
  }

  private static func element(
    _ name: String, of file: String, withTags: Bool
  ) throws -> [UInt8] {
    let text = String(decoding: try Self.file(file), as: UTF8.self)
    let start = try #require(text.range(of: "<\(name)>"))
    let end = try #require(text.range(of: "</\(name)>"))
    return Array(
      text[
        (withTags ? start.lowerBound : start.upperBound)..<(withTags
          ? end.upperBound : end.lowerBound)
      ]
      .utf8)
  }

  private static func file(_ name: String) throws -> [UInt8] {
    return Array(try Data(contentsOf: Checkout.fixtures.appending(path: "signed/\(name)")))
  }
}
