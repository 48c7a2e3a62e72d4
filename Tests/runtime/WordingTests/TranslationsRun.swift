import Foundation
import TestSupport

/// A finished run of `scripts/translations`.
struct TranslationsRun {
  static let folder = "Sources/runtime/CTranslations/zh"

  let status: Int32
  let output: String

  init(in root: URL, _ arguments: String...) throws {
    let process = Process()
    let pipe = Pipe()
    process.executableURL = Checkout.root.appending(path: "scripts/translations")
    process.arguments = ["--root", root.path] + arguments
    process.standardOutput = pipe
    process.standardError = pipe
    try process.run()
    output = String(decoding: try pipe.fileHandleForReading.readToEnd() ?? Data(), as: UTF8.self)
    process.waitUntilExit()
    status = process.terminationStatus
  }

  static func catalogue(_ name: String, in root: URL) throws -> String {
    try String(contentsOf: root.appending(path: "\(folder)/\(name).po"), encoding: .utf8)
  }
}
