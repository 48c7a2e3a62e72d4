internal import Console
internal import Foundation
internal import Glibc
internal import LedgerModel
internal import Synchronization
internal import Wording

/// Output for people: aligned, and on standard error where standard output is for programs.
///
/// Ledgers, nodes, files and folders choose parts of what is shown. Control characters are spelled
/// out here, in the last step, so that nothing can move the cursor or look like another line.
enum Terminal {
  /// Whether people watch standard error, so that progress is worth showing.
  static var isWatched: Bool { isatty(STDERR_FILENO) == 1 }

  /// Whether a person sees a question, and can answer it.
  static var canAsk: Bool { isWatched && isatty(STDIN_FILENO) == 1 && held == nil }

  /// Asks on standard error. Any answer but yes is a no, and so is the end of the input.
  @Sendable static func ask(_ question: Words) -> Bool {
    let line: Words = "\(question) Type yes or no:"
    try? FileHandle.standardError.write(contentsOf: Data("\("\(line)".plain) ".utf8))
    let answer = readLine()?.trimmingCharacters(in: .whitespaces).lowercased() ?? ""
    return agreeing.contains(answer)
  }

  private static let agreeing: Set<String> = ["y", "yes", "是"]

  /// One line on standard output.
  static func print(_ line: Words) { write("\(line)".plain) }

  /// Lines of a text that this program made.
  static func printLines(of text: String) {
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      print("\(line)")
    }
  }

  /// Rows with each column as wide as its widest cell.
  static func print(table rows: [[Words]]) {
    for line in table(rows.map { $0.map(\.description) }) { print("\(line)") }
  }

  /// A line that begins with what it is about; the second parts of several begin below each other.
  static func print(_ subject: Words, _ fact: Words) {
    print("\(pad("\(subject)", to: 8))  \(fact)")
  }

  /// A part of a JSON document on standard output, which ends a line.
  static func json(part: String) { write(part.plainJSON) }

  /// One line on standard error.
  static func error(_ line: Words) {
    if let held, held.hasErrors { return held.lines.withLock { $0.append("\(line)".plain) } }
    try? FileHandle.standardError.write(contentsOf: Data(("\(line)".plain + "\n").utf8))
  }

  /// What was wrong with the arguments, in several lines. An argument, such as a file's name that a
  /// shell put in, does not begin one.
  static func error(usage text: String, of arguments: [String]) {
    let text = arguments.filter { !$0.isPlain }.reduce(text) { $0.replacing($1, with: $1.plain) }
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) { error("\(line)") }
  }

  /// Replaces the line of progress.
  static func progress(_ text: Words) {
    guard isWatched else { return }
    try? FileHandle.standardError.write(contentsOf: Data("\r\u{1B}[K\("\(text)".plain)".utf8))
  }

  /// Shows the output of some work, with its notes, only if the work fails.
  static func quietly(_ work: () async throws -> Void) async throws {
    let output = HeldOutput(hasErrors: true)
    do {
      try await $held.withValue(output, operation: work)
    } catch {
      output.lines.withLock { $0 }.forEach(write)
      throw error
    }
  }

  /// Writes the lines that some work prints in one piece.
  static func together(_ work: () -> Void) {
    let output = HeldOutput(hasErrors: false)
    $held.withValue(output, operation: work)
    let lines = output.lines.withLock { $0 }
    if !lines.isEmpty { write(lines.joined(separator: "\n")) }
  }

  private final class HeldOutput: Sendable {
    let lines: Mutex<[String]> = Mutex([])
    /// Whether it holds standard error too.
    let hasErrors: Bool

    init(hasErrors: Bool) { self.hasErrors = hasErrors }
  }

  @TaskLocal private static var held: HeldOutput?

  private static func write(_ text: String) {
    if let held { return held.lines.withLock { $0.append(text) } }
    do {
      try FileHandle.standardOutput.write(contentsOf: Data((text + "\n").utf8))
    } catch {
      // Whoever read the output has gone: there is nobody left to write for.
      var status = stat()
      fstat(STDOUT_FILENO, &status)
      if [S_IFIFO, S_IFSOCK].contains(status.st_mode & S_IFMT) { Yilian.leave(0) }
      Self.error("standard output cannot be written, so it is incomplete: is its disk full?")
      Yilian.leave(2)
    }
  }

  static func pad(_ text: String, to columns: Int) -> String {
    text.plain + String(repeating: " ", count: max(0, columns - text.plain.columns))
  }

  /// Lines of a table, each column as wide as its widest cell.
  static func table(_ rows: [[String]]) -> [String] {
    let rows = rows.map { $0.map(\.plain) }
    var widths: [Int] = []
    for row in rows {
      for (column, cell) in row.enumerated() {
        if column == widths.count { widths.append(0) }
        widths[column] = max(widths[column], cell.columns)
      }
    }
    return rows.map { row in
      let cells = row.enumerated().map { column, cell in
        column == row.count - 1 ? cell : pad(cell, to: widths[column])
      }
      return cells.joined(separator: "  ")
    }
  }

  /// One JSON document on standard output, keys sorted.
  static func json(_ value: some Encodable) throws { json(part: try jsonText(value)) }

  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  static func jsonText(_ value: some Encodable) throws -> String {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return String(decoding: try encoder.encode(value), as: UTF8.self)
  }
}
