import Foundation
import NetworkLayout
import Testing

@Suite("Large files") final class LargeFileTests {
  private let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
  private var file: URL { folder.appending(path: "a") }

  deinit { try? FileManager.default.removeItem(at: folder) }

  @Test("A file is judged by its size, and the refusal has the limit")
  func limit() throws {
    try Files.write([1, 2, 3], to: file)
    #expect(try Files.read(file, atMost: 3) == [1, 2, 3])
    // No machine could read this sparse file into its memory.
    try FileHandle(forWritingTo: file).truncate(atOffset: 1 << 40)
    #expect(throws: LayoutFault.tooLarge(path: file.path, bytes: 1 << 40, limit: 16 << 20)) {
      try Files.read(file)
    }
  }

  @Test("A spool's file has its beginning first, is secret, and appears only when it is whole")
  func spool() throws {
    let spool = Spool(endOf: file)
    let end = (0..<3).map { [UInt8](repeating: $0, count: 700_000) }
    for part in end { try spool.append(part) }
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path).isEmpty)

    try spool.write(after: [9])
    #expect(try FileManager.default.contentsOfDirectory(atPath: folder.path) == ["a"])
    let mode = try FileManager.default.attributesOfItem(atPath: file.path)[.posixPermissions]
    #expect(mode as? Int == 0o600)
    let next = try Files.pieces(of: file)
    var read: [UInt8] = []
    while case let piece = try next(), !piece.isEmpty { read += piece }
    #expect(read == [9] + end.joined())
  }
}
