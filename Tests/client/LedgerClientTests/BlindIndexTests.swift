import Cryptography
import Documents
import Testing

@testable import LedgerClient

struct BlindIndexTests {
  private let index = BlindIndex(key: SecretBytes(randomByteCount: 32), suite: SuiteID.intl.suite)

  @Test(
    "A person has one tag, however the identity number is written",
    arguments: [
      "11010519491231002x", " 11010519491231002X ", "110105 19491231 002X", "11010519491231002Ｘ",
      "１１０１０５１９４９１２３１００２ｘ", "110105\u{3000}19491231002X", "\u{FEFF}11010519491231002X\u{200B}",
    ])
  func spelling(_ number: String) {
    let tag = index.payer(.person, identifier: "11010519491231002X")
    #expect(index.payer(.person, identifier: number) == tag)
    #expect(index.payer(.unit, identifier: number) != tag)
  }

  @Test("A number of the first generation is the same person as the longer one of today")
  func firstGeneration() {
    let tag = index.payer(.person, identifier: "110105194912310021")
    #expect(index.payer(.person, identifier: "110105491231002") != tag)
    #expect(
      index.payer(.person, identifier: "110105491231002")
        == index.payer(.person, identifier: "11010519491231002X"))
    // No day of birth, so no identity number.
    #expect(BlindIndex.lengthened("110105491331002") == nil)
    #expect(BlindIndex.lengthened("11010549123100X") == nil)
  }

  @Test("Tags begin with the generation of their key; who has the newest key has the former ones")
  func generations() throws {
    let suite = SuiteID.sm.suite
    let chain = suite.hash(domain: 1, [1].span)
    let first = BlindIndex(newOfGeneration: 0, suite: suite)
    let second = BlindIndex(newOfGeneration: 1, suite: suite)
    #expect(first.person("1").bytes.first == 0)
    #expect(second.person("1").bytes.first == 1)
    #expect(first.person("1").bytes.dropFirst() != second.person("1").bytes.dropFirst())

    let sealed = try first.sealed(with: second, on: chain)

    #expect(try second.former(sealed, generation: 0, on: chain).isSame(as: first))
    #expect(throws: CryptographyFault.self, "of another generation") {
      try second.former(sealed, generation: 1, on: chain)
    }
    #expect(throws: CryptographyFault.self, "on another chain") {
      try second.former(sealed, generation: 0, on: .zero)
    }
    #expect(throws: CryptographyFault.self, "with another key") {
      try BlindIndex(newOfGeneration: 1, suite: suite).former(sealed, generation: 0, on: chain)
    }
  }

  @Test("Other numbers have other tags")
  func others() {
    let numbers = ["11010519491231002X", "110105194912310020", "11010519491231002", "王", "王王"]
    #expect(Set(numbers.map { index.payer(.person, identifier: $0) }).count == numbers.count)
  }
}
