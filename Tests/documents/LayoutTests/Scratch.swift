import Foundation
import Testing

/// A temporary folder in which Poppler's programs read our files.
final class Scratch {
  let folder = FileManager.default.temporaryDirectory.appending(path: "layout-\(UUID())")

  init(_ name: String, _ bytes: some Sequence<UInt8>) throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    try Data(bytes).write(to: folder.appending(path: name))
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  /// The text of a PDF file in the order of writing; a form feed ends each page.
  static func text(of pdf: [UInt8]) throws -> String {
    try Scratch("a.pdf", pdf).run("pdftotext -raw a.pdf -")
  }

  func read(_ name: String) throws -> [UInt8] {
    Array(try Data(contentsOf: folder.appending(path: name)))
  }

  /// The output of a command, which must succeed without warnings.
  @discardableResult func run(_ command: String) throws -> String {
    let process = try Process.run(
      URL(filePath: "/bin/sh"),
      arguments: ["-c", "cd \"$0\" && \(command) >output 2>warnings", folder.path])
    process.waitUntilExit()
    #expect(process.terminationStatus == 0)
    #expect(String(decoding: try read("warnings"), as: UTF8.self) == "")
    return String(decoding: try read("output"), as: UTF8.self)
  }
}
