/// What a file may cost before it is refused.
enum FileLimits {
  /// A document that is read as one tree: a bank's file of some ten thousand payments.
  static let document = DocumentLimits(bytes: 64 << 20, elements: 1_000_000)
}
