import Cryptography
import TestSupport

extension SeededGenerator {
  mutating func digest() -> Digest {
    .of((0..<Digest.byteCount).map { _ in UInt8.random(in: .min ... .max, using: &self) })
  }
}

extension Digest {
  /// The digest with these 32 bytes.
  static func of(_ bytes: [UInt8]) -> Digest {
    guard let digest = Digest(bytes) else { preconditionFailure("a digest has 32 bytes") }
    return digest
  }

  /// The digest whose bytes all are `byte`.
  static func filled(_ byte: UInt8) -> Digest {
    of([UInt8](repeating: byte, count: byteCount))
  }

  /// This digest with one bit of byte `index` changed.
  func altered(at index: Int) -> Digest {
    var bytes = bytes
    bytes[index] ^= 1 << UInt8(index % 8)
    return .of(bytes)
  }
}

extension [Digest] {
  /// All lists that differ from this one in one byte, lack one digest or have one more.
  var mutilations: [[Digest]] {
    var results: [[Digest]] = [self + [.zero], [.zero] + self]
    if let last { results.append(self + [last]) }
    for index in indices {
      var shorter = self
      shorter.remove(at: index)
      results.append(shorter)
      for byte in 0..<Digest.byteCount {
        var changed = self
        changed[index] = changed[index].altered(at: byte)
        results.append(changed)
      }
    }
    return results
  }
}
