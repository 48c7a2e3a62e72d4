import CSM3Lanes
import Cryptography
import TestSupport
import Testing

/// Many hashes at once against the single forms, which libgcrypt computes.
@Suite struct ManyHashesTests {
  private var chance = SeededGenerator(seed: 32905)

  @Test("Every lane gives the digests of GB/T 32905, appendix A")
  func vectors() {
    let examples = [
      "abc": "66c7f0f462eeedd9d1f2d46bdc10e4e24167c4875cf2f7a2297da02b8f4ba8e0",
      String(repeating: "abcd", count: 16):
        "debe9ff92275b8a138604889c18e5a4d6fdb70e5387e5765293dcba39c0c5732",
    ]
    for (text, hex) in examples {
      let messages = Array(repeating: Array(text.utf8.dropFirst()), count: 17)
      let digests = SMSuite().hashes(domain: UInt8(ascii: "a"), of: messages)
      #expect(digests.map(\.hex) == Array(repeating: hex, count: 17))
    }
  }

  @Test("Every length up to 300 bytes is padded as it is alone")
  mutating func everyLength() {
    for length in 0...300 { expectAgreement(lengths: Array(repeating: length, count: 9)) }
    expectAgreement(lengths: (0...300).shuffled(using: &chance))
  }

  @Test("Any number of mixed messages keeps its order", arguments: SuiteID.allCases)
  mutating func mixes(_ id: SuiteID) {
    for count in Array(0...40) + [1_000] {
      let limits = (0..<count).map { _ in 1 << Int.random(in: 0...12, using: &chance) }
      expectAgreement(lengths: limits.map { .random(in: 0...$0, using: &chance) }, id)
    }
  }

  @Test("Megabytes hash alike among their kind and among short messages")
  mutating func long() {
    expectAgreement(lengths: (0..<5).flatMap { [2 << 20 + 29 * $0, $0] })
    expectAgreement(lengths: [33, 1 << 20, 0, 54, 55, 9_000, 40, 1, 54, 12, 7])
  }

  @Test("Any number of pairs hashes as each does alone", arguments: SuiteID.allCases)
  mutating func pairs(_ id: SuiteID) throws {
    for count in Array(0...40) + [1_000] {
      let domain: UInt8 = chance.next()
      let digests = try (0...count).map { _ in try #require(Digest(message(length: 32))) }
      let pairs = Array(zip(digests, digests.dropFirst()))
      let expected = pairs.map { id.suite.hash(domain: domain, $0, $1) }
      #expect(id.suite.hashes(domain: domain, ofPairs: pairs) == expected)
    }
  }

  @Test("Many HMACs are those of each message alone", arguments: SuiteID.allCases)
  mutating func tags(_ id: SuiteID) {
    for length in Array(0...130) + [4_000] {
      let messages = (0..<length % 19).map { message(length: length + $0) }
      let longest = length.isMultiple(of: 7) ? 70 : 65
      let keys = messages.map { _ in
        SecretBytes(copying: chance.bytes(chance.number(1..<longest)), in: .ordinary)
      }
      let expected = zip(messages, keys).map { message, key in
        id.suite.authenticate(message.span, key: key)
      }
      #expect(id.suite.authenticate(each: messages, keys: keys) == expected, "length \(length)")
    }
  }

  @Test("Messages that would run beside empty lanes stay out")
  func cutoff() {
    #expect(sm3_lanes_cutoff([65, 65, 65], 3) == 0)
    #expect(sm3_lanes_cutoff([65, 65, 65, 81], 4) == 82)
    #expect(sm3_lanes_cutoff([65, 1 << 20, 65, 9_000, 65, 65], 6) == 66)
  }

  private mutating func expectAgreement(lengths: [Int], _ id: SuiteID = .sm) {
    let domain: UInt8 = chance.next()
    let messages = lengths.map { message(length: $0) }
    let expected = messages.map { id.suite.hash(domain: domain, $0.span) }
    #expect(id.suite.hashes(domain: domain, of: messages) == expected, "lengths \(lengths)")

    var buffer: [UInt8] = []
    let ranges = messages.map { message in
      defer { buffer += message + chance.bytes(chance.number(0..<3)) }
      return buffer.count..<buffer.count + message.count
    }
    let inPlace = id.suite.hashes(domain: domain, of: ranges, in: buffer.span)
    #expect(inPlace == expected, "ranges of lengths \(lengths)")
  }

  /// Repeats 67 seeded bytes: quick in debug builds, and neighbouring blocks still differ.
  private mutating func message(length: Int) -> [UInt8] {
    var bytes = (0..<min(length, 67)).map { _ in UInt8(truncatingIfNeeded: chance.next()) }
    while bytes.count < length { bytes += bytes }
    return Array(bytes[..<length])
  }
}
