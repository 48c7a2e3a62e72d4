import Foundation
import Storage
import TestSupport
import Testing

@testable import RocksStorage

@Suite("Damaged bytes are a fault, never wrong data")
struct RocksDamageTests {
  private static let entryCount: UInt16 = 1_000
  private static let flips = 12

  @Test(
    "A flipped byte in the middle of a data file is reported as corrupt",
    arguments: [".sst", ".blob"])
  func flippedByteInTheMiddle(suffix: String) throws {
    try withTemporaryDirectory { path in
      let written = try fill(path, flushed: true)
      try flipByte(atPart: 0.5, of: file(in: path, suffix))
      guard case .fault(.corrupt) = outcome(of: path, written) else {
        Issue.record("expected corrupt, got \(outcome(of: path, written))")
        return
      }
    }
  }

  @Test(
    "Wherever a byte of a file flips, reading gives a fault or the right data",
    arguments: [".sst", ".blob", "MANIFEST-", "CURRENT", ".log"])
  func flippedByteAnywhere(kind: String) throws {
    try withTemporaryDirectory { path in
      let written = try fill(path, flushed: kind != ".log")
      let name = try file(in: path, kind).lastPathComponent
      var faults = 0
      for step in 0..<Self.flips {
        try withTemporaryDirectory { copy in
          let target = copy + "/store"
          try FileManager.default.copyItem(atPath: path, toPath: target)
          let part = Double(step) / Double(Self.flips)
          try flipByte(atPart: part, of: URL(fileURLWithPath: target + "/" + name))
          switch outcome(of: target, written) {
          case .fault: faults += 1
          case .right: break
          case .wrong(let what): Issue.record("\(what) after flip \(step) in \(name)")
          }
        }
      }
      #expect(faults > 0)
    }
  }

  @Test(
    "No damaged length or type of a record is taken for what a crash cut short",
    arguments: ["MANIFEST-", ".log"])
  func flippedBitInHeader(kind: String) throws {
    try withTemporaryDirectory { path in
      let written = try fill(path, entryCount: 20, flushed: kind != ".log")
      let name = try file(in: path, kind).lastPathComponent
      let bytes = [UInt8](try Data(contentsOf: URL(fileURLWithPath: path + "/" + name)))
      let records = records(in: bytes)
      for record in [records[0], records[records.count / 2], records[records.count - 1]] {
        // After the checksum: two bytes of length, and the type.
        for (position, bit) in (4...6).flatMap({ byte in (0..<8).map { (record + byte, $0) } }) {
          try withTemporaryDirectory { copy in
            let target = copy + "/store"
            try FileManager.default.copyItem(atPath: path, toPath: target)
            var damaged = bytes
            damaged[position] ^= 1 << bit
            try Data(damaged).write(to: URL(fileURLWithPath: target + "/" + name))
            let outcome = outcome(of: target, written)
            if case .fault(.corrupt) = outcome { return }
            Issue.record("\(outcome): bit \(bit) of byte \(position) of \(bytes.count) in \(name)")
          }
        }
      }
    }
  }

  /// Where the records of a file begin that has one block.
  private func records(in bytes: [UInt8]) -> [Int] {
    var starts = [0]
    while let start = starts.last, start < bytes.count {
      starts.append(start + 7 + Int(bytes[start + 4]) + Int(bytes[start + 5]) << 8)
    }
    return starts.dropLast()
  }

  @Test("Files that say nothing about data may be damaged", arguments: ["IDENTITY", "OPTIONS-"])
  func flippedByteElsewhere(kind: String) throws {
    try withTemporaryDirectory { path in
      let written = try fill(path, flushed: true)
      for part in [0, 0.3, 0.6, 0.9] {
        try flipByte(atPart: part, of: file(in: path, kind))
        let outcome = outcome(of: path, written)
        guard case .right = outcome else {
          Issue.record("\(outcome) after a flip at \(part) of \(kind)")
          return
        }
      }
    }
  }

  @Test(
    "Whatever is lost of a file's end, reading gives a fault or the store as it once was",
    arguments: ["MANIFEST-", ".log", ".sst", ".blob", "CURRENT"])
  func lostEnd(kind: String) throws {
    try withTemporaryDirectory { path in
      let written = try fillWithWriteOuts(path)
      let name = try file(in: path, kind).lastPathComponent
      for step in 0..<Self.flips {
        try withTemporaryDirectory { copy in
          let target = copy + "/store"
          try FileManager.default.copyItem(atPath: path, toPath: target)
          let file = URL(fileURLWithPath: target + "/" + name)
          let bytes = try Data(contentsOf: file)
          try bytes.prefix(bytes.count * step / Self.flips).write(to: file)
          try checkIsAsItWas(target, written, "\(step) of \(Self.flips) parts of \(name)")
        }
      }
    }
  }

  @Test("A store that lost its logs is the store as it once was, not each table as of another time")
  func lostLogs() throws {
    try withTemporaryDirectory { path in
      let written = try fillWithWriteOuts(path)
      for name in try FileManager.default.contentsOfDirectory(atPath: path)
      where name.hasSuffix(".log") {
        try FileManager.default.removeItem(atPath: path + "/" + name)
      }
      let left = try checkIsAsItWas(path, written, "no log")
      #expect(0 < left && left < written)
    }
  }

  @Test(
    "What a damaged file still holds is kept, the rest is absent, and nothing meets it again",
    arguments: [false, true])
  func givingUp(isMerged: Bool) throws {
    try withTemporaryDirectory { path in
      let written = try fill(path, flushed: true)
      if isMerged { try RocksStore(path: path, tables: Tables.all).compact() }
      try flipByte(atPart: 0.5, of: file(in: path, ".sst"))
      let store = try RocksStore(path: path, tables: Tables.all)
      let expected = try #require(written[Tables.state])
      let fault = #expect(throws: StorageFault.self) { try store.entries(Tables.state) }
      let damage = try #require(fault)
      #expect(try !store.giveUp(damage, in: [Tables.bodies]), "the damage is elsewhere")
      #expect(try store.giveUp(damage, in: Tables.all))
      let left = try store.entries(Tables.state)
      #expect(Set(left).isSubset(of: expected))
      // The library reads 4 KiB at once.
      #expect(expected.count - 60..<expected.count ~= left.count)
      store.compact()
      try store.put(Tables.state, [1], [1], sync: true)
    }
  }

  @Test("Data files have format 5 under every RocksDB, and a later format is not called damage")
  func fileFormat() throws {
    try withTemporaryDirectory { path in
      _ = try fill(path, flushed: true)
      let table = try file(in: path, ".sst")
      var bytes = try Data(contentsOf: table)
      // A file ends with its format, and a magic number of eight bytes.
      let format = bytes.count - 12
      #expect(Array(bytes[format..<format + 4]) == [5, 0, 0, 0])
      bytes[format] = 99
      try bytes.write(to: table)
      let fault = #expect(throws: StorageFault.self) {
        _ = try RocksStore(path: path, tables: Tables.all)
      }
      #expect("\(fault as Any)".contains("a newer RocksDB may have written it"))
    }
  }

  @Test("A log cut short inside its last record loses that record only")
  func tornTail() throws {
    try withTemporaryDirectory { path in
      let log: URL
      do {
        let store = try RocksStore(path: path, tables: Tables.all)
        log = try file(in: path, ".log")
        for number in 0..<UInt8(20) {
          var batch = WriteBatch()
          batch.put(Tables.state, [number], [UInt8](repeating: number, count: 100))
          batch.put(Tables.index, [number], [])
          try store.write(batch, sync: true)
        }
      }
      let bytes = try Data(contentsOf: log)
      try bytes.dropLast(40).write(to: log)
      let store = try RocksStore(path: path, tables: Tables.all)
      #expect(try store.keys(Tables.state) == (0..<19).map { [$0] })
      #expect(try store.keys(Tables.index) == (0..<19).map { [$0] })
    }
  }

  @Test("Zeros that a file system left behind a crash at the end of a log lose nothing")
  func zeroTail() throws {
    try withTemporaryDirectory { path in
      do {
        let store = try RocksStore(path: path, tables: Tables.all)
        for number in 0..<UInt8(20) { try store.put(Tables.state, [number], [1], sync: true) }
      }
      let log = try file(in: path, ".log")
      try (try Data(contentsOf: log) + Data(count: 70_000)).write(to: log)
      let store = try RocksStore(path: path, tables: Tables.all)
      #expect(try store.keys(Tables.state) == (0..<20).map { [$0] })
    }
  }

  @Test("A data file that the disk cannot read is damaged, a full disk is not")
  func unreadable() {
    let words = "IO error: While pread offset 4096 len 4096: /n/data/000012.sst: Input/output error"
    #expect(StorageFault(describedBy: words) == .corrupt(reason: words))
    let full = "IO error: No space left on device: While appending to file: /n/data/000013.sst"
    #expect(StorageFault(describedBy: full) == .full(reason: full))
  }

  @Test("A store that lost its CURRENT file is not replaced by an empty one")
  func lostCurrent() throws {
    try withTemporaryDirectory { path in
      _ = try fill(path, flushed: true)
      try FileManager.default.removeItem(atPath: path + "/CURRENT")
      let fault = #expect(throws: StorageFault.self) {
        try RocksStore(path: path, tables: Tables.all)
      }
      guard case .corrupt = fault else {
        Issue.record("expected corrupt, got \(String(describing: fault))")
        return
      }
    }
  }

  /// Writes small and large values, so that memory fills up and is written out a few times.
  /// - Returns: How many batches, each with an entry in every table.
  private func fillWithWriteOuts(_ path: String) throws -> Int {
    var options = RocksOptions()
    options.writeBufferBytes = 1 << 20
    var generator = SeededGenerator(seed: 6)
    let store = try RocksStore(path: path, tables: Tables.all, options: options)
    for number in 0..<Self.entryCount * 4 {
      var batch = WriteBatch()
      let key = [UInt8(number >> 8), UInt8(number & 255)]
      let count = Int.random(in: 0...2_000, using: &generator)
      batch.put(Tables.state, key, [UInt8](repeating: 1, count: count / 20))
      batch.put(Tables.index, key, [])
      batch.put(Tables.bodies, key, [UInt8](repeating: 2, count: count))
      try store.write(batch, sync: false)
    }
    return Int(Self.entryCount) * 4
  }

  /// Every table has the same entries, the oldest ones, if the store opens.
  /// - Returns: How many.
  @discardableResult
  private func checkIsAsItWas(_ path: String, _ written: Int, _ what: String) throws -> Int {
    do throws(StorageFault) {
      let store = try RocksStore(path: path, tables: Tables.all)
      var counts: [Int] = []
      for table in Tables.all {
        var count = 0
        var isWhole = true
        try store.scan(table, in: KeyRange(), reversed: false) { key, _ in
          isWhole = isWhole && key == [UInt8(count >> 8), UInt8(count & 255)]
          count += 1
          return true
        }
        #expect(isWhole, "\(table.name) after \(what)")
        counts.append(count)
      }
      #expect(Set(counts).count == 1, "\(counts) of \(written) after \(what)")
      return counts[0]
    } catch {
      return 0
    }
  }

  private enum Outcome {
    case right
    case wrong(String)
    case fault(StorageFault)
  }

  /// What opening and reading everything gives.
  private func outcome(of path: String, _ written: [Table: [Entry]]) -> Outcome {
    do throws(StorageFault) {
      let store = try RocksStore(path: path, tables: Tables.all)
      for (table, expected) in written {
        var scanned: [Entry] = []
        try store.scan(table, in: KeyRange(), reversed: false) { key, value in
          scanned.append(Entry(key: key, value: value))
          return true
        }
        guard scanned == expected else { return .wrong("scan of \(table.name)") }
        let got = try store.get(table, expected.map(\.key))
        guard got == expected.map(\.value) else { return .wrong("multi-get of \(table.name)") }
        for entry in expected {
          guard try store.get(table, entry.key) == entry.value else {
            return .wrong("get of \(entry.key) in \(table.name)")
          }
        }
      }
      return .right
    } catch {
      return .fault(error)
    }
  }

  /// Writes entries into a new store and closes it.
  private func fill(
    _ path: String, entryCount: UInt16 = Self.entryCount, flushed: Bool
  ) throws -> [Table: [Entry]] {
    var generator = SeededGenerator(seed: 5)
    var written: [Table: [Entry]] = [:]
    let store = try RocksStore(path: path, tables: Tables.all)
    for number in 0..<entryCount {
      let key = [UInt8(number >> 8), UInt8(number & 255)]
      var batch = WriteBatch()
      for (table, count) in [(Tables.state, 80), (Tables.bodies, 700)] {
        let entry = Entry(key: key, value: generator.bytes(count: count))
        batch.put(table, entry.key, entry.value)
        written[table, default: []].append(entry)
      }
      try store.write(batch, sync: false)
    }
    if flushed { try store.flush() }
    return written
  }

  /// The largest file in `path` whose name holds `kind`.
  private func file(in path: String, _ kind: String) throws -> URL {
    let files = try FileManager.default.contentsOfDirectory(
      at: URL(fileURLWithPath: path), includingPropertiesForKeys: [.fileSizeKey])
    let sized = try files.filter { $0.lastPathComponent.contains(kind) }
      .map { ($0, try $0.resourceValues(forKeys: [.fileSizeKey]).fileSize ?? 0) }
    return try #require(sized.max { $0.1 < $1.1 }).0
  }

  private func flipByte(atPart part: Double, of file: URL) throws {
    var bytes = try Data(contentsOf: file)
    bytes[Int(Double(bytes.count) * part)] ^= 0x10
    try bytes.write(to: file)
  }
}
