import Cryptography
import Testing
import Wire

@testable import LedgerModel

struct TrustedCertificateTests {
  @Test("Certificates are trusted by name, each once, until they are trusted no longer")
  func life() throws {
    let chain = try TestChain()
    var registry = try chain.registry()
    let apply = { (kind: WireChange.OneOf_Kind?) in
      var change = WireChange()
      change.kind = kind
      return try registry.apply(change, field: "change")
    }
    _ = try apply(.certificate("first"))
    let writes = try apply(.certificate("second"))
    let value = try #require(writes.first { $0.asset == TrustedCertificates.asset }?.value)
    #expect(try TrustedCertificates(decoding: value).records.map(\.name) == ["first", "second"])

    let refusal = #expect(throws: Refusal.self) { try apply(.certificate("first")) }
    #expect(refusal?.code == .subjectExists)

    let after = try apply(.distrustCertificate("first")).first?.value ?? []
    #expect(try TrustedCertificates(decoding: after).records.map(\.name) == ["second"])
    for index in 1..<TrustedCertificates.countMax { _ = try apply(.certificate("c\(index)")) }
    let full = #expect(throws: Refusal.self) { try apply(.certificate("one-more")) }
    #expect(full?.code == .tooLarge)
  }
}
