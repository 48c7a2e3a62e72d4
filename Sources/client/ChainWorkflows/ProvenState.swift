internal import Cryptography
package import LedgerModel
package import Wording

/// Which state of a chain is shown: that of a height, as the header proves it.
package struct ProvenState: Encodable {
  package var height: UInt64
  /// The header's time: what came later is not shown.
  package var time: String
  package var headerHash: String

  package var words: Words { "state of height \(height) at \(time), header \(headerHash)" }
}

extension ProvenState {
  package init(_ header: BlockHeader) {
    self.init(
      height: header.executed.height, time: isoTime(header.timeMs),
      headerHash: header.hash.hex)
  }
}

extension BlockHeader {
  /// The height and time of the state that the header proves, for sentences.
  package var stateInWords: Words { "height \(executed.height), \(isoTime(timeMs))" }
}
