internal import Cryptography
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// The state of the log that a proven header commits to. Its root tells two histories apart.
package struct LogMark: Hashable, Sendable {
  let height: UInt64
  let timeMs: UInt64
  package let logSize: UInt64
  let logRoot: String
}

/// How far a follower has come in a chain's log, and in which history of that log.
///
/// A chain that is restored from a backup loses its newest records, and gives their positions to
/// others. A position alone cannot show that.
/// - Source: docs/spec/32-projections.md, rule PR7.
package struct LogPlace: Hashable, Sendable {
  /// A place that has only passed the events of others is stored this much later.
  package static let lagMs: UInt64 = 5_000

  package private(set) var position: UInt64
  /// The marks of one history, the oldest first. A position that 0.2.0 stored has none.
  package private(set) var marks: [LogMark] = []

  /// - Parameter history: As `history` gave it. Lines that cannot be read are left out.
  package init(position: UInt64 = 0, history: String = "") {
    self.position = position
    guard position > 0 else { return }
    marks = history.split(separator: "\n").compactMap { LogMark(line: $0) }
    // A crash can keep a position and lose the mark that was stored with it.
    self.position = min(position, marks.last?.logSize ?? position)
  }

  /// The marks as text, one a line.
  package var history: String {
    marks.map { "\($0.height) \($0.timeMs) \($0.logSize) \($0.logRoot)\n" }.joined()
  }

  /// - Parameter mark: Of the same history, with all that the follower has read and done.
  package func advanced(to position: UInt64, under mark: LogMark) -> LogPlace {
    var place = self
    place.position = position
    guard marks.last.map({ $0.logSize < mark.logSize }) ?? true else { return place }
    place.marks.append(mark)
    // A gap may be as long as the log after it. So there are at most two marks for each doubling
    // of the log, and a dropped mark never costs more repeats than records were lost.
    for middle in place.marks.indices.dropFirst().dropLast().reversed() {
      let (before, after) = (place.marks[middle - 1].logSize, place.marks[middle + 1].logSize)
      if after <= before + (mark.logSize - min(after, mark.logSize)) {
        place.marks.remove(at: middle)
      }
    }
    return place
  }

  /// Compares the place with the chain as it is.
  /// - Returns: The place to resume from, the chain's newest mark, and whether the chain has lost
  ///   records that the follower knew.
  /// - Throws: `LogNotHeld`; or `LedgerClientFault`, also if the node is merely behind.
  package func confirmed(
    by ledger: RemoteLedger
  ) async throws -> (place: LogPlace, newest: LogMark, wentBack: Bool) {
    let (header, heldFrom) = try await ledger.newestHistory()
    let newest = LogMark(header)
    var place = self
    while let mark = place.marks.last,
      try await !ledger.has(mark, below: newest, heldFrom: heldFrom)
    {
      place.marks.removeLast()
    }
    var wentBack = place.marks.count < marks.count
    if marks.isEmpty, position > newest.logSize {
      // Without a mark, only the node's word tells a shorter log from a node that is behind.
      guard try await ledger.connection.obstacle(within: .seconds(5)).isEmpty else {
        throw LedgerClientFault.notProven(.tooOld(wanted: newest.height + 1, proven: newest.height))
      }
      wentBack = true
    }
    let kept = wentBack ? min(position, place.marks.last?.logSize ?? 0) : position
    return (place.advanced(to: kept, under: newest), newest, wentBack)
  }
}

/// A node that joined by a snapshot lacks the header that would confirm a place.
package struct LogNotHeld: Error, CustomStringConvertible {
  let height: UInt64

  package var description: String {
    "the node does not hold block \(height): name a node that holds the whole log"
  }
}

extension LogMark {
  init(_ header: BlockHeader) {
    self.init(
      height: header.height, timeMs: header.timeMs, logSize: header.executed.logSize,
      logRoot: header.executed.logRoot.hex)
  }

  fileprivate init?(line: Substring) {
    let words = line.split(separator: " ")
    guard words.count == 4, let height = UInt64(words[0]), let timeMs = UInt64(words[1]),
      let logSize = UInt64(words[2]), height > 0, logSize <= Int64.max
    else { return nil }
    self.init(height: height, timeMs: timeMs, logSize: logSize, logRoot: String(words[3]))
  }
}

extension RemoteLedger {
  /// Whether the newest header continues a mark. Only proven headers can say that it does not.
  func has(_ mark: LogMark, below newest: LogMark, heldFrom: UInt64) async throws -> Bool {
    if newest.logRoot == mark.logRoot { return true }
    // A successor's log has all records of its predecessor's, at the same positions.
    if let predecessor = genesis.predecessor, mark.logSize <= predecessor.logSize { return true }
    // A restored chain makes headers that are later than all lost ones.
    guard newest.timeMs > mark.timeMs else {
      throw LedgerClientFault.notProven(.tooOld(wanted: mark.height, proven: newest.height))
    }
    guard newest.height > mark.height else { return false }
    let header = try await provenHeader(at: max(mark.height, heldFrom))
    if header.executed.logRoot.hex == mark.logRoot { return true }
    guard header.height == mark.height else { throw LogNotHeld(height: mark.height) }
    return false
  }
}
