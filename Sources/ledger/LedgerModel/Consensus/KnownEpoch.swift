package import Cryptography
package import Wire

/// The newest epoch that a caller has proven, so that an answer needs no links up to it.
///
/// Its name is the hash of the header before it. A number would not do: after a restore, a chain
/// can begin another epoch of the same number, and the caller must then see the other link.
/// - Source: docs/spec/14-api.md, "Known epochs"
package struct KnownEpoch: Hashable, Sendable {
  /// The HTTP header that names it.
  package static let field: String = "yilian-known-epoch"

  private let lastHeader: Digest

  package init(after lastHeader: Digest) { self.lastHeader = lastHeader }

  package var hex: String { lastHeader.hex }

  fileprivate func isReached(by link: WireEpochLink) -> Bool {
    link.last.finalization.block.octets == lastHeader.bytes
  }
}

extension WireProofBundle {
  /// The bundle without its links up to an epoch. It stays whole if none leads to that epoch.
  package func shortened(for known: KnownEpoch?) -> WireProofBundle {
    guard let known, let last = epochs.lastIndex(where: known.isReached) else { return self }
    var bundle = self
    bundle.epochs = Array(epochs[(last + 1)...])
    return bundle
  }
}
