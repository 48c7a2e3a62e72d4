import Foundation
import Testing

/// The disk of one node, under `Disk/disk.c`: a power cut takes what was not synced, and syncs take
/// as long as the test says.
struct FaultyDisk: Sendable {
  /// Where `disk.c` notes what is durable.
  private let journal: URL
  private let delay: URL
  private let library: URL
  private let data: URL

  /// - Parameter folder: For the library and the notes; the node's data directory may be in it.
  init(of data: URL, notes folder: URL) async throws {
    self.data = data
    let name = data.deletingLastPathComponent().lastPathComponent
    journal = folder.appending(path: "\(name).synced")
    delay = folder.appending(path: "\(name).delay")
    library = folder.appending(path: "disk.so")
    guard !FileManager.default.fileExists(atPath: library.path) else { return }
    let source = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Disk/disk.c")
    // The compiler that comes with Swift.
    let made = try await Programs.run(
      URL(filePath: "/usr/bin/env"),
      ["clang", "-O1", "-shared", "-fPIC", "-o", library.path, source.path, "-ldl"])
    try #require(made.status == 0, "\(made)")
  }

  /// The command that runs a node on this disk, as the same process.
  func command(_ program: URL, _ arguments: [String]) -> (URL, [String]) {
    (
      URL(filePath: "/usr/bin/env"),
      [
        "LD_PRELOAD=\(library.path)", "DISK_FOLDER=\(data.path)", "DISK_JOURNAL=\(journal.path)",
        "DISK_DELAY=\(delay.path)", program.path,
      ] + arguments
    )
  }

  /// How often a file was synced so far.
  func syncCount() throws -> Int {
    try String(contentsOf: journal, encoding: .utf8).split(separator: "\n")
      .count { $0.hasPrefix("synced") }
  }

  func setSyncMs(_ milliseconds: Int) throws { try Data("\(milliseconds)".utf8).write(to: delay) }

  /// After the node was killed: cuts each file to what was synced of it.
  /// - Returns: Bytes lost.
  func losePower() throws -> Int {
    var durable: [String: Int] = [:]
    let notes = try String(contentsOf: journal, encoding: .utf8)
    for line in notes.split(separator: "\n") {
      let fields = line.split(separator: "\t").map(String.init)
      guard fields.count == 3 else { continue }
      switch fields[0] {
      case "renamed": durable[fields[2]] = durable.removeValue(forKey: fields[1])
      default: durable[fields[1]] = Int(fields[2])
      }
    }
    var lost = 0
    for (path, length) in durable {
      guard let file = FileHandle(forUpdatingAtPath: path) else { continue }
      defer { try? file.close() }
      let written = Int(try file.seekToEnd())
      guard written > length else { continue }
      try file.truncate(atOffset: UInt64(length))
      lost += written - length
    }
    return lost
  }
}
