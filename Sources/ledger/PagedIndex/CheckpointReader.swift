internal import Cryptography
internal import Storage

/// Reads a checkpoint from its start, and keeps the checksum of the bytes that were taken.
struct CheckpointReader {
  private let file: any RandomAccessFile
  private(set) var end: CheckpointEnd = CheckpointEnd()
  private var portion: [UInt8] = []
  /// Where in `portion` the next byte is.
  private var position: Int = 0

  init(file: any RandomAccessFile) {
    self.file = file
  }

  /// Whether a whole part with the right checksum follows. Only such a part may change a trie.
  var hasSoundPart: Bool {
    var ahead = self
    do {
      _ = try ahead.label()
      try ahead.skipSubtree(at: 0)
      try ahead.checkSeal()
      return true
    } catch {
      return false
    }
  }

  mutating func bytes(_ count: Int) throws(PagedIndexFault) -> [UInt8] {
    let start = try take(count)
    return Array(portion[start..<start + count])
  }

  mutating func label() throws(PagedIndexFault) -> [UInt8] {
    let length = try bytes(1)[0]
    return try bytes(Int(length))
  }

  /// The next branch, if it lies at this depth; `nil` if it lies deeper, below a node.
  mutating func branch(at depth: Int) throws(PagedIndexFault) -> ListedBranch? {
    try fetch(2)
    let listedDepth = Int(portion[position])
    let count = portion[position + 1]
    guard listedDepth >= depth else { throw Checkpoint.malformed }
    guard listedDepth == depth else { return nil }
    guard count != ListedBranch.keptMark else {
      _ = try take(2)
      return .kept
    }
    let start = try take(2 + ListedBranch.detailBytes)
    return ListedBranch(count: count, reading: portion, at: start + 2)
  }

  mutating func checkSeal() throws(PagedIndexFault) {
    let expected = end.checksum
    let start = try take(4)
    end.seal = portion.integer(at: start)
    guard end.seal == expected else { throw Checkpoint.malformed }
  }

  private mutating func skipSubtree(at depth: Int) throws(PagedIndexFault) {
    guard try branch(at: depth) == nil else { return }
    try skipSubtree(at: depth + 1)
    try skipSubtree(at: depth + 1)
  }

  /// - Returns: Where in `portion` the bytes begin.
  private mutating func take(_ count: Int) throws(PagedIndexFault) -> Int {
    try fetch(count)
    let start = position
    position += count
    end.offset += count
    end.checksum = portion.checksum(of: start..<position, after: end.checksum)
    return start
  }

  private mutating func fetch(_ count: Int) throws(PagedIndexFault) {
    guard portion.count - position < count else { return }
    portion = [UInt8](repeating: 0, count: Checkpoint.portionBytes)
    position = 0
    guard (try? file.read(into: &portion, at: end.offset)) != nil, portion.count >= count else {
      throw Checkpoint.malformed
    }
  }
}
