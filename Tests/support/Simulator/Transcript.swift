/// A running digest of all that happened, to compare runs (FNV-1a, 64 bits).
struct Transcript {
  private(set) var digest: UInt64 = 0xcbf2_9ce4_8422_2325

  mutating func add(_ number: UInt64) { digest = (digest ^ number) &* 0x0000_0100_0000_01b3 }

  mutating func add(_ numbers: UInt64...) { for number in numbers { add(number) } }

  mutating func add(_ bytes: [UInt8]) { for byte in bytes { add(UInt64(byte)) } }
}
