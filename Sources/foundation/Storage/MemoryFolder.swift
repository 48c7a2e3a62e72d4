internal import Synchronization

/// Files in memory for tests and simulation, which can lose what was not synced.
package final class MemoryFolder: StoreFolder {
  /// Runs before each change, and refuses it by throwing.
  package typealias Gate = @Sendable () throws(StorageFault) -> Void

  private let names: Mutex<(now: [String: MemoryFile], durable: [String: MemoryFile])> =
    Mutex(([:], [:]))
  private let gate: Gate

  package init(beforeChange gate: @escaping Gate = {}) {
    self.gate = gate
  }

  package func open(_ name: String) -> (any RandomAccessFile)? {
    names.withLock { $0.now[name] }
  }

  package func create(_ name: String) throws(StorageFault) -> any RandomAccessFile {
    try gate()
    let file = MemoryFile(gate: gate)
    names.withLock { $0.now[name] = file }
    return file
  }

  package func rename(_ name: String, to other: String) throws(StorageFault) {
    try gate()
    names.withLock { names in
      names.now[other] = names.now.removeValue(forKey: name)
      names.durable = names.now
    }
  }

  /// Leaves each name and each sector as it was at some moment since it was last synced.
  package func cutPower(using chance: inout some RandomNumberGenerator) {
    var (now, durable) = names.withLock { $0 }
    for name in now.keys.sorted() {
      if Bool.random(using: &chance) { now[name] = durable[name] }
      now[name]?.cutPower(using: &chance)
    }
    names.withLock { $0 = (now, now) }
  }
}

private final class MemoryFile: RandomAccessFile {
  private struct Content {
    var bytes: [UInt8] = []
    /// The bytes that each unsynced write found in each of its sectors, oldest first.
    var replaced: [Int: [[UInt8]]] = [:]
  }

  private static let sectorBytes: Int = 512
  /// Bounds the memory of a file that is never synced.
  private static let versionsKept: Int = 8

  private let content: Mutex<Content> = Mutex(Content())
  private let gate: MemoryFolder.Gate

  init(gate: @escaping MemoryFolder.Gate) {
    self.gate = gate
  }

  func read(into buffer: inout [UInt8], at offset: Int) {
    let count = buffer.count
    buffer = content.withLock { Array($0.bytes.dropFirst(offset).prefix(count)) }
  }

  func write(_ bytes: [UInt8], at offset: Int) throws(StorageFault) {
    try gate()
    let end = offset + bytes.count
    content.withLock { content in
      content.bytes += [UInt8](repeating: 0, count: max(0, end - content.bytes.count))
      for start in stride(from: offset - offset % Self.sectorBytes, to: end, by: Self.sectorBytes)
      where content.replaced[start, default: []].count < Self.versionsKept {
        let sector = Array(content.bytes[start...].prefix(Self.sectorBytes))
        content.replaced[start, default: []].append(sector)
      }
      content.bytes.replaceSubrange(offset..<end, with: bytes)
    }
  }

  func announce(_ range: Range<Int>) {}

  func sync() throws(StorageFault) {
    try gate()
    content.withLock { $0.replaced = [:] }
  }

  func cutPower(using chance: inout some RandomNumberGenerator) {
    var left = content.withLock { $0 }
    for (start, versions) in left.replaced.sorted(by: { $0.key < $1.key }) {
      guard Bool.random(using: &chance), let sector = versions.randomElement(using: &chance) else {
        continue
      }
      left.bytes.replaceSubrange(start..<start + sector.count, with: sector)
    }
    content.withLock { $0 = Content(bytes: left.bytes) }
  }
}
