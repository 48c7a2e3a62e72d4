/// The code that checks SM2 signatures, and also signs and wraps. Both kinds accept the same.
///
/// - Source: docs/internals/decisions.md.
public enum SM2Verification: CaseIterable, Sendable {
  /// Our own arithmetic with a table for each public key; used unless a process adopts another.
  case tables
  /// OpenSSL, which is many times slower.
  case openSSL

  /// Makes this the choice of the whole process, and prepares for checking many signatures.
  ///
  /// A server calls it before it serves. It takes some milliseconds, which a short-lived program
  /// would not win back.
  public func adopt() { SM2Verifier.shared.adopt(self) }
}
