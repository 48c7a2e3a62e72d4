import Foundation
import Storage
import TestSupport
import Testing

@testable import RocksStorage

@Suite("What a power cut leaves of a log", .serialized)
struct PowerCutTests {
  private static let sector = 512
  /// Records within a sector, over several, and over the end of a block of 32 KiB.
  private static let sizes = [9_000, 9_000, 9_000, 40, 700, 5_000, 30, 1_500, 300]
  private static let syncedCount = 3

  /// A closed store, and where each record of its log ends.
  private struct Written {
    let path: String
    let log: String
    let bytes: Data
    let ends: [Int]

    /// Writes one batch for each size, the first `synced` with a sync.
    init(in folder: String, synced: Int) throws {
      let path = folder + "/store"
      var generator = SeededGenerator(seed: 9)
      let store = try RocksStore(path: path, tables: Tables.all)
      let log = try #require(StoreDirectory(existing: path)?.logs().last).name
      let file = URL(fileURLWithPath: "\(path)/\(log)")
      ends = try sizes.enumerated().map { number, size in
        var batch = WriteBatch()
        batch.put(Tables.index, [UInt8(number)], [])
        batch.put(Tables.state, [UInt8(number)], generator.bytes(count: size))
        try store.write(batch, sync: number < synced)
        return try Data(contentsOf: file).count
      }
      self.path = path
      self.log = log
      bytes = try Data(contentsOf: file)
    }

    /// Each sector from `start` on; of the first only what was written after `start`.
    func sectors(from start: Int) -> [Range<Int>] {
      stride(from: start - start % sector, to: bytes.count, by: sector).map {
        max($0, start)..<min($0 + sector, bytes.count)
      }
    }

    func zeroing(_ range: Range<Int>) -> Data {
      var damaged = bytes
      damaged.resetBytes(in: range)
      return damaged
    }

    /// Runs `body` on a copy of the store with these files replaced or added.
    func withCopy(_ files: [String: Data], _ body: (String) throws -> Void) throws {
      try withTemporaryDirectory { folder in
        let copy = folder + "/store"
        try FileManager.default.copyItem(atPath: path, toPath: copy)
        for (name, data) in files { try data.write(to: URL(fileURLWithPath: "\(copy)/\(name)")) }
        try body(copy)
      }
    }

    /// How many records end before a byte.
    func records(before place: Int) -> Int { ends.count { $0 <= place } }
  }

  private func expect(_ store: RocksStore, holds count: Int, _ what: Comment) throws {
    let keys = (0..<count).map { [UInt8($0)] }
    #expect(try store.keys(Tables.index) == keys, what)
    #expect(try store.keys(Tables.state) == keys, what)
  }

  private func expectRefusal(_ path: String, _ what: Comment) throws {
    let before = try contents(of: path)
    let fault = #expect(throws: StorageFault.self, what) {
      try RocksStore(path: path, tables: Tables.all)
    }
    if case .corrupt = fault {} else { Issue.record("\(what): \(String(describing: fault))") }
    #expect(try contents(of: path) == before, what)
  }

  private func contents(of path: String) throws -> [String: Data] {
    let names = try FileManager.default.contentsOfDirectory(atPath: path)
    return Dictionary(
      uniqueKeysWithValues: try names.map {
        ($0, try Data(contentsOf: URL(fileURLWithPath: "\(path)/\($0)")))
      })
  }

  @Test(
    "Zeros from any unsynced sector, to the end or followed by data, lose only what follows",
    arguments: [true, false])
  func unsyncedSectors(toTheEnd: Bool) throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: Self.syncedCount)
      #expect(written.bytes.count > 32_768)
      // The system may have written a sector after any record, and not again.
      let firsts = written.ends[Self.syncedCount..<written.ends.count - 1].flatMap {
        written.sectors(from: $0).prefix(1)
      }
      for sector in written.sectors(from: written.ends[Self.syncedCount - 1]) + firsts {
        let zeros = toTheEnd ? sector.lowerBound..<written.bytes.count : sector
        let damaged = written.zeroing(zeros)
        try written.withCopy([written.log: damaged]) { path in
          let count = written.records(before: zeros.lowerBound)
          let what: Comment = "zeros in \(zeros)"
          #expect(RocksStore.tableNames(at: path).count == Tables.all.count)
          let store = try RocksStore(path: path, tables: Tables.all)
          try expect(store, holds: count, what)
          let tail = try #require(store.tornTails.first, what)
          let kept = try Data(contentsOf: URL(fileURLWithPath: tail.copy))
          #expect(kept == damaged[written.ends[count - 1]...], what)
        }
      }
    }
  }

  @Test("Zeros at any offset of a header, or from within a sector to the end, are cut off")
  func oddPlaces() throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: Self.syncedCount)
      for start in Array(written.ends[3]...written.ends[3] + 8) + [written.bytes.count - 40] {
        try written.withCopy([written.log: written.zeroing(start..<written.bytes.count)]) { path in
          let store = try RocksStore(path: path, tables: Tables.all)
          try expect(store, holds: written.records(before: start), "zeros from \(start)")
        }
      }
    }
  }

  @Test("A sector of zeros among synced records is refused, and no file changes")
  func syncedSectors() throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: Self.syncedCount)
      let synced = written.ends[Self.syncedCount - 1]
      for sector in written.sectors(from: 0) where sector.lowerBound < synced {
        try written.withCopy([written.log: written.zeroing(sector)]) { path in
          try expectRefusal(path, "zeros in \(sector)")
        }
      }
    }
  }

  @Test("A reader sees a torn store up to the tear, and changes nothing")
  func reading() throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: Self.syncedCount)
      let sector = written.sectors(from: written.ends[4])[2]
      try written.withCopy([written.log: written.zeroing(sector)]) { path in
        let before = try contents(of: path)
        try expect(RocksStore(reading: path, tables: Tables.all), holds: 5, "read")
        #expect(try contents(of: path) == before)
      }
    }
  }

  @Test("After the cut the store takes writes, and opens again with nothing to cut")
  func goingOn() throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: Self.syncedCount)
      let sector = written.sectors(from: written.ends[4])[2]
      try written.withCopy([written.log: written.zeroing(sector)]) { path in
        do {
          let store = try RocksStore(path: path, tables: Tables.all)
          for table in [Tables.index, Tables.state] { try store.put(table, [5], [], sync: true) }
        }
        let store = try RocksStore(path: path, tables: Tables.all)
        try expect(store, holds: 6, "opened again")
        #expect(store.tornTails.isEmpty)
      }
    }
  }

  @Test(
    "A log that lost its end takes the next log with it, unless that tells of a sync",
    arguments: [3, 7], [true, false])
  func twoLogs(synced: Int, isShort: Bool) throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: synced)
      // The last three records lie in one block, so they are a log of their own.
      let (lost, split) = (written.ends[4], written.ends[5])
      let older = isShort ? written.bytes[..<lost] : written.zeroing(lost..<split)[..<split]
      let files = [written.log: older, "000099.log": written.bytes[split...]]
      try written.withCopy(files) { path in
        guard synced == Self.syncedCount else { return try expectRefusal(path, "synced") }
        try expect(RocksStore(path: path, tables: Tables.all), holds: 5, "not synced")
      }
    }
  }

  @Test("In a log without sync marks, zeros are cut off only if no record follows them")
  func withoutMarks() throws {
    try withTemporaryDirectory { folder in
      let written = try Written(in: folder, synced: 0)
      let log = (0..<3).map(Self.unmarkedRecord).reduce(Data(), +)
      for (zeros, count) in [(1_024..<1_536, nil), (4_608..<5_120, 2)] {
        var damaged = log
        damaged.resetBytes(in: zeros)
        try written.withCopy([written.log: damaged]) { path in
          guard let count else { return try expectRefusal(path, "records follow") }
          let store = try RocksStore(path: path, tables: Tables.all)
          #expect(store.tornTails.map(\.offset) == [count * log.count / 3])
        }
      }
    }
  }

  /// A record of 2 KiB with one entry for the default table.
  private static func unmarkedRecord(_ number: Int) -> Data {
    let head: [UInt8] = [UInt8(number + 1), 0, 0, 0, 0, 0, 0, 0, 1, 0, 0, 0]
    let batch = head + [1, 1, UInt8(number), 0xe8, 0x0f] + [UInt8](repeating: 7, count: 2_024)
    var sum = UInt32.max
    for byte in [1] + batch {
      sum ^= UInt32(byte)
      for _ in 0..<8 { sum = sum >> 1 ^ (sum & 1 == 1 ? 0x82f6_3b78 : 0) }
    }
    let masked = (~sum >> 15 | ~sum << 17) &+ 0xa282_ead8
    let checksum = (0..<4).map { UInt8(truncatingIfNeeded: masked >> (8 * $0)) }
    return Data(checksum + [UInt8(batch.count & 255), UInt8(batch.count >> 8), 1] + batch)
  }

  @Test(
    "Zeros inside a record of the manifest are refused, and no file changes",
    arguments: [true, false])
  func manifest(toTheEnd: Bool) throws {
    try withTemporaryDirectory { folder in
      let path = folder + "/store"
      let store = try RocksStore(path: path, tables: Tables.all)
      func write(_ number: UInt8) throws {
        for table in Tables.all { try store.put(table, [number], [1], sync: true) }
      }
      try write(0)
      try store.flush()
      try write(1)
      let after = try contents(of: path)
      let (name, bytes) = try #require(after.first { $0.key.hasPrefix("MANIFEST-") })
      var starts = [0]
      while let start = starts.last, start < bytes.count {
        starts.append(start + 7 + Int(bytes[start + 4]) + Int(bytes[start + 5]) << 8)
      }
      for start in starts.dropLast().map({ $0 + 7 }) {
        var files = after
        let sectorEnd = min(start - start % Self.sector + Self.sector, bytes.count)
        files[name]?.resetBytes(in: start..<(toTheEnd ? bytes.count : sectorEnd))
        try withTemporaryDirectory { copy in
          for (name, data) in files { try data.write(to: URL(fileURLWithPath: "\(copy)/\(name)")) }
          try expectRefusal(copy, "zeros from \(start) of \(bytes.count)")
        }
      }
    }
  }
}
