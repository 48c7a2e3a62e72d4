import LedgerModel
import Testing
import Wire

/// Where verifiers in other languages judged otherwise.
struct EdgeTests {
  @Test("A namespace is public by its bytes, whatever accent follows the dot")
  func accent() {
    #expect(AssetID(namespace: "public.\u{301}a", key: "k").isPublic)
  }

  @Test("A leaf whose events cannot be counted is refused")
  func lastSequence() throws {
    var bytes = [UInt8](repeating: 0xff, count: AssetLeaf.byteCount)
    #expect(throws: ModelFault.self) { try AssetLeaf(decoding: bytes) }
    bytes[7] = 0xfe
    #expect(try AssetLeaf(decoding: bytes).sequence == .max - 1)
  }

  @Test("A bundle of too many empty items is refused before they are decoded")
  func manyItems() {
    let most = [UInt8](repeatElement([0x1a, 0], count: 65_536).joined())
    #expect(FieldCounts.bundle.allow(most) && !FieldCounts.bundle.allow(most + [0x1a, 0]))
  }
}
