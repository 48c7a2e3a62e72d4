package import Cryptography
package import Foundation
package import Wire

extension Digest {
  /// Reads a 32-byte field.
  package init(_ data: Data, field: String) throws(ModelFault) {
    try self.init(data.octets, field: field)
  }

  init(_ bytes: [UInt8], field: @autoclosure () -> String) throws(ModelFault) {
    guard let digest = Digest(bytes) else {
      throw .invalid(field: field(), value: bytes.prefix(40).hex, remedy: "it must have 32 bytes")
    }
    self = digest
  }
}

extension String {
  /// A name of members, contracts and the like: 1 to 64 printable ASCII characters without blanks.
  package func checkedName(field: @autoclosure () -> String) throws(ModelFault) -> String {
    guard 1...Limits.nameBytes ~= utf8.count, utf8.allSatisfy({ 0x21...0x7e ~= $0 }) else {
      throw .invalid(
        field: field(), value: String(prefix(80)),
        remedy: "use 1 to \(Limits.nameBytes) printable ASCII characters without blanks")
    }
    return self
  }
}

extension WireWriter {
  /// A field of 32 bytes.
  package mutating func digest(_ number: Int, _ digest: Digest) {
    bytes(number, count: Digest.byteCount) { $0.append(digest: digest) }
  }
}
