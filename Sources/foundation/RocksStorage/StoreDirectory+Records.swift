internal import Glibc
internal import Storage

// What the library does not notice before it opens a store. Then it would delete the data files
// that it does not know.
extension StoreDirectory {
  /// Throws `corrupt` if changes are missing that no crash explains.
  ///
  /// Changes are numbered. Those in the logs follow each other, and those in data files, of which
  /// the manifest tells the last one.
  /// - Returns: The ends of logs that a power cut left incomplete, oldest first.
  func checkRecords() throws(StorageFault) -> [TornTail] {
    var next: UInt64 = 1
    let manifest = try manifest()
    let stop = try manifest.read(first: 128) { edit in
      if let last = Self.lastChange(edit) { next = max(next, last &+ 1) }
      return true
    }
    // It has no sync marks, and without a synced record the library would delete data files.
    if let stop, !stop.isZeroTail { throw manifest.damage(stop.offset) }
    var tails: [TornTail] = []
    for (index, log) in logs().enumerated() {
      let file = RecordFile(path: "\(path)/\(log.name)")
      if let tail = try Self.check(file, isOldest: index == 0, next: &next) { tails.append(tail) }
    }
    return tails
  }

  /// Follows the changes of one log.
  /// - Parameter next: The number of the first change that is not accounted for.
  private static func check(
    _ log: RecordFile, isOldest: Bool, next: inout UInt64
  ) throws(StorageFault) -> TornTail? {
    var isMarked = false
    var hasGap = false
    var isBehind = false
    let stop = try log.read(first: LogRecordHead.bytes) { bytes in
      // The library says what is wrong.
      guard let head = LogRecordHead(bytes[...]) else { return true }
      hasGap = head.first > next
      guard !hasGap else { return false }
      isMarked = isMarked || head.syncMark != nil
      isBehind = head.first &+ head.count < next
      next = max(next, head.first &+ head.count)
      return true
    }
    // If data files have later changes, the library either needs this log whole or ignores it.
    guard let stop, hasGap || !isBehind else { return nil }
    let missing = next
    func later(_ matches: (LogRecordHead) -> Bool) -> Bool {
      log.hasRecord(from: stop.offset) { data in
        // No log holds 2^32 changes: this spares the checksum of most bytes that begin no record.
        LogRecordHead(data).map { $0.first &- missing < 1 << 32 && matches($0) } ?? false
      }
    }
    // A log is begun without a sync of the one before, whose end a power cut may take.
    let isExplained = !hasGap || (stop.offset == 0 && !isOldest)
    // Without marks, any record behind the gap may have been synced.
    let hasMarks = isMarked || later { $0.syncMark != nil }
    guard isExplained, !later({ head in hasMarks ? (head.syncMark ?? 0) >= missing : true }) else {
      throw .corrupt(reason: "\(log.path): changes from \(missing) on are damaged or lost")
    }
    return TornTail(path: log.path, offset: stop.offset)
  }

  /// The file that `CURRENT` names.
  private func manifest() throws(StorageFault) -> RecordFile {
    var name = [UInt8](repeating: 0, count: 64)
    let current = open(path + "/CURRENT", O_RDONLY | O_CLOEXEC)
    defer { close(current) }
    let count = max(0, read(current, &name, name.count))
    let manifest = "\(path)/" + String(decoding: name.prefix(count).dropLast(), as: UTF8.self)
    guard manifest.contains("/MANIFEST-"), access(manifest, F_OK) == 0 else {
      throw .corrupt(reason: "\(path)/CURRENT names no file that is there")
    }
    return RecordFile(path: manifest)
  }

  /// The number of the newest change in data files, as a record of the manifest tells it.
  ///
  /// Fields are numbers or, with their length, text; those with other forms come later.
  private static func lastChange(_ edit: [UInt8]) -> UInt64? {
    var rest = edit[...]
    func number() -> UInt64? {
      var value: UInt64 = 0
      for shift in stride(from: 0, to: 64, by: 7) {
        guard let byte = rest.popFirst() else { return nil }
        value |= UInt64(byte & 127) << UInt64(shift)
        if byte < 128 { return value }
      }
      return nil
    }
    while let field = number() {
      switch field {
      case 4: return number()
      case 1, 2_001: rest = rest.dropFirst(Int(clamping: number() ?? 0))
      case 2, 3, 9, 10, 203: _ = number()
      default: return nil
      }
    }
    return nil
  }
}
