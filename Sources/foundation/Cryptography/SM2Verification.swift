/// The code that checks SM2 signatures, and also signs and wraps. Both kinds accept the same.
///
/// - Source: docs/internals/decisions.md.
public enum SM2Verification: CaseIterable, Sendable {
  /// Our own arithmetic with a table for each public key; used unless a process adopts another.
  case tables
  /// OpenSSL, which is many times slower.
  case openSSL

  /// Whether our own arithmetic may handle secrets. It is checked for constant time on x86-64 only,
  /// so OpenSSL signs and wraps on other processors.
  package static var tablesHandleSecrets: Bool {
    #if arch(x86_64)
      true
    #else
      false
    #endif
  }

  /// Makes this the choice of the whole process, and prepares for checking many signatures.
  ///
  /// A server calls it before it serves. It takes some milliseconds, which a short-lived program
  /// would not win back.
  public func adopt() { SM2Verifier.shared.adopt(self) }
}
