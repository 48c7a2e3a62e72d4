package import Foundation
internal import NetworkLayout

/// A file that says where to resume reading a chain's log. Its calls block.
package struct LogCursor: Sendable {
  private let file: URL

  package init(file: URL) { self.file = file }

  /// The log's beginning without a readable file, since followers can repeat their work.
  package func read() -> LogPlace {
    func text(_ file: URL) -> String {
      String(decoding: (try? Files.read(file)) ?? [], as: UTF8.self)
    }
    return LogPlace(position: UInt64(text(file)) ?? 0, history: text(historyFile))
  }

  package func write(_ place: LogPlace) throws {
    // The position first: with an older history, it is read as no further than that history.
    try Files.write(Array("\(place.position)".utf8), to: file)
    try Files.write(Array(place.history.utf8), to: historyFile)
  }

  /// Beside the position, which stays a plain number that every version reads.
  private var historyFile: URL { file.appendingPathExtension("history") }
}
