import Testing

@testable import Cryptography

/// The bytes of hexadecimal digits, which may be spaced as the standards print them.
func bytes(_ hex: String) throws -> [UInt8] {
  try #require([UInt8](hex: hex.filter { !$0.isWhitespace }))
}

/// The bytes of `text`.
func utf8(_ text: String) -> [UInt8] { Array(text.utf8) }

/// A secret from hexadecimal digits.
func secret(_ hex: String) throws -> SecretBytes { SecretBytes(copying: try bytes(hex)) }

extension Array where Element == UInt8 {
  /// The same bytes but for one bit of byte `index`.
  func flipping(_ index: Int, mask: UInt8 = 1) -> [UInt8] {
    var copy = self
    copy[index] ^= mask
    return copy
  }
}

extension CryptoSuite {
  /// `isValid` for arrays: a macro cannot pass a span on.
  func isValid(_ signature: Signature, of message: [UInt8], by key: PublicKey) -> Bool {
    isValid(signature, of: message.span, by: key)
  }
}
