internal import Flows

// The id of an event in a stream is its position. Where a lost record may have had that position,
// the number of restores follows it, as in `57.1`.
extension [Restore] {
  func eventID(at position: UInt64) -> String {
    contains { position < $0.formerSize } ? "\(position).\(count)" : "\(position)"
  }

  /// Where a client resumes that got this id last; `nil` if it is no id.
  func position(after id: String) -> UInt64? {
    let parts = id.split(separator: ".", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { UInt64($0) }
    guard numbers.count == parts.count, numbers.count <= 2, let last = numbers.first else {
      return nil
    }
    let known =
      numbers.count == 2 ? Int(clamping: numbers[1]) : firstIndex { last < $0.formerSize } ?? count
    return position(Swift.min(last, .max - 1) + 1, afterFirst: known)
  }

  /// Where a reader resumes whose position is from the time of the first so many restores.
  func position(_ position: UInt64, afterFirst known: Int) -> UInt64 {
    dropFirst(known).reduce(position) { Swift.min($0, $1.kept) }
  }
}
