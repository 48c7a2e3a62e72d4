internal import Cryptography
package import LedgerModel

extension KnownEpoch {
  /// - Parameter header: The value of a request's header; `nil` if it has none.
  package init?(header: String?) throws(Problem) {
    guard let header else { return nil }
    guard let digest = Digest(hex: header) else {
      throw .invalidParameter(
        Self.field, header,
        remedy: "give the hash of the header in your newest link as 64 hexadecimal digits, or "
          + "leave this header out")
    }
    self.init(after: digest)
  }
}
