internal import Cryptography
internal import LedgerModel
internal import Wording
internal import Workflows

/// Which state of a chain is shown: that of a height, as the header proves it.
struct ProvenState: Encodable {
  var height: UInt64
  /// The header's time: what came later is not shown.
  var time: String
  var headerHash: String

  var words: Words { "state of height \(height) at \(time), header \(headerHash)" }
}

extension ProvenState {
  init(_ header: BlockHeader) {
    self.init(
      height: header.executed.height, time: TimeText.iso(header.timeMs),
      headerHash: header.hash.hex)
  }
}

extension BlockHeader {
  /// When something was so, for sentences.
  var stateInWords: Words { "height \(executed.height), \(TimeText.iso(timeMs))" }
}

/// Block times for people.
enum TimeText {
  static func iso(_ milliseconds: UInt64) -> String { isoTime(milliseconds) }
}
