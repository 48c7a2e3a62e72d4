internal import Cryptography
internal import Storage
internal import Synchronization

/// Writes one part of a checkpoint, a portion at a time.
struct CheckpointWriter {
  private let file: any RandomAccessFile
  private var end: CheckpointEnd
  private var unwritten: [UInt8]

  init(to file: any RandomAccessFile, beginningWith magic: [UInt8]) {
    self.file = file
    end = CheckpointEnd()
    unwritten = magic
  }

  init(to file: any RandomAccessFile, after end: CheckpointEnd) {
    self.file = file
    self.end = end
    unwritten = []
  }

  /// Writes the part, and syncs it.
  /// - Parameter former: The version whose branches are left out; `nil` for a whole trie.
  mutating func write(
    _ version: PagedIndex.Version, since former: UInt64?, label: [UInt8]
  ) throws(StorageFault) -> CheckpointEnd {
    unwritten += [UInt8(label.count)] + label
    try write(version.top, depth: 0, of: version.index, since: former)
    try flush()
    end.seal = end.checksum
    unwritten.append(bigEndian: end.seal)
    try flush()
    try file.sync()
    return end
  }

  private mutating func write(
    _ branch: Branch, depth: Int, of index: PagedIndex, since former: UInt64?
  ) throws(StorageFault) {
    if let former, index.memory.withLock({ $0.has(branch.link, since: former) }) {
      return ListedBranch.kept.write(depth: depth, to: &unwritten)
    }
    var filter = KeyFilter()
    switch branch.link {
    case .node(let number):
      let node = index.memory.withLock { $0.trie[number] }
      try write(node.left, depth: depth + 1, of: index, since: former)
      return try write(node.right, depth: depth + 1, of: index, since: former)
    case .page(let page): filter = index.memory.withLock { $0.filters[page.number] }
    case .empty: break
    }
    ListedBranch.set(branch, filter).write(depth: depth, to: &unwritten)
    if unwritten.count >= Checkpoint.portionBytes { try flush() }
  }

  private mutating func flush() throws(StorageFault) {
    try file.write(unwritten, at: end.offset)
    end.checksum = unwritten.checksum(of: unwritten.indices, after: end.checksum)
    end.offset += unwritten.count
    unwritten.removeAll(keepingCapacity: true)
  }
}

extension PagedIndex.Memory {
  /// Whether an earlier version had the same subtree. Nodes never change, and never move.
  fileprivate func has(_ link: Link, since version: UInt64) -> Bool {
    switch link {
    case .node(let number): nodes.birth(of: number) <= version
    case .page(let page): lastWrites[page.number] <= version
    case .empty: false
    }
  }
}
