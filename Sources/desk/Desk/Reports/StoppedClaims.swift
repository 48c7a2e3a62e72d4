internal import Foundation
internal import NetworkLayout
internal import Synchronization

/// The double claims that a desk has stopped. A refused rehearsal leaves nothing on the ledger, so
/// these are files of the home: one of lines for each month, and a mark for each that is known.
struct StoppedClaims: Sendable {
  struct Stop: Codable, Sendable {
    let invoice: String
    /// The organisation of the member who was refused.
    let unit: String
    let timeMs: Int64
    let fen: Int64
    /// The code of the refusal.
    let code: String
    /// The invoice's value in each grouping of reports.
    let groups: [String]
  }

  /// A month's file takes no further line from this size on: about 10,000 stops.
  private static let bytesMax: UInt64 = 2 << 20
  private static let writer = Mutex(())

  let folder: URL

  /// Whether a stop with this mark was kept. Blocks.
  func has(_ mark: String) -> Bool { FileManager.default.fileExists(atPath: file(mark).path) }

  /// Keeps a stop, unless one with the same mark was kept. Blocks.
  /// - Parameter mark: Hexadecimal digits that stand for its invoice and unit.
  func add(_ stop: Stop, in month: Int64, mark: String) throws {
    try Self.writer.withLock { _ in
      guard !has(mark) else { return }
      if !FileManager.default.fileExists(atPath: file(month).path) {
        try Files.create(key: [], at: file(month))
      }
      let lines = try FileHandle(forWritingTo: file(month))
      defer { try? lines.close() }
      guard try lines.seekToEnd() < Self.bytesMax else { return }
      // The mark first: after a crash a stop may be missing, but none counts twice.
      try Files.create(key: [], at: file(mark))
      // The break first, so that a line that was cut off spoils no other.
      try lines.write(contentsOf: Data("\n".utf8) + JSONEncoder().encode(stop))
      try lines.synchronize()
    }
  }

  /// The stops of a unit in a month, the newest first. Blocks.
  func all(of unit: String?, in month: Int64) throws -> [Stop] {
    guard FileManager.default.fileExists(atPath: file(month).path) else { return [] }
    let decoder = JSONDecoder()
    return try Files.read(file(month)).split(separator: UInt8(ascii: "\n")).reversed()
      .compactMap { try? decoder.decode(Stop.self, from: Data($0)) }.filter { $0.unit == unit }
  }

  private func file(_ month: Int64) -> URL { folder.appending(path: "\(month).jsonl") }

  private func file(_ mark: String) -> URL { folder.appending(path: "known/\(mark)") }
}

extension Desk {
  /// The posts of a bureau share them.
  var stoppedClaims: StoppedClaims { StoppedClaims(folder: logins.home.resolving("stopped")) }
}
