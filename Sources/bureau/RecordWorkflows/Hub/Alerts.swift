package import BuiltinContracts
package import Wording

// The warnings that are shown with a record.

extension Recorded {
  /// The bad news about a record. Whoever shows the record shows these lines first.
  package var alerts: [Words] { [(self as? ArchiveState)?.failure].compactMap(\.self) }

  /// The points that nobody has established, although a reader of the record may assume them.
  package var gaps: [Words] { (self as? ArchiveState)?.notices ?? [] }

  /// Whether the record has ended, so that it must not be used even with a valid proof.
  package var hasEnded: Bool {
    ["annulled", "revoked", "withdrawn", "refused"].contains(statusName)
  }
}
