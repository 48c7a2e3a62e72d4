package import BuiltinContracts
package import Wording

extension Recorded {
  /// The bad news about a record. Whoever shows the record shows these lines first.
  package var alerts: [Words] { [(self as? ArchiveState)?.failure].compactMap(\.self) }

  /// The points that nobody has established, although a reader of the record may assume them.
  package var gaps: [Words] { (self as? ArchiveState)?.notices ?? [] }

  /// Whether a true proof of the record is no leave to use it.
  package var hasEnded: Bool {
    ["annulled", "revoked", "withdrawn", "refused"].contains(statusName)
  }
}
