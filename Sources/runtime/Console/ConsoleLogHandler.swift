internal import Foundation
internal import Glibc
internal import Logging
internal import Synchronization

/// Writes a program's log to standard error.
struct ConsoleLogHandler: LogHandler {
  /// One level for all loggers of the process: they are values, and a reload must reach each copy.
  static let level = Mutex(Logger.Level.info)

  var logLevel: Logger.Level {
    get { Self.level.withLock { $0 } }
    // No library's logger decides for the others.
    set {}
  }
  var metadata: Logger.Metadata = [:]
  var metadataProvider: Logger.MetadataProvider?
  private let program: String
  private let format: LogFormat
  /// The journal shows a line's level only if the line names it.
  private let isInJournal: Bool
  private let nowMs: @Sendable () -> UInt64

  init(_ program: String, _ format: LogFormat, nowMs: @escaping @Sendable () -> UInt64) {
    self.program = program
    self.format = format
    self.nowMs = nowMs
    isInJournal = Self.isJournal(ProcessInfo.processInfo.environment["JOURNAL_STREAM"])
  }

  subscript(metadataKey key: String) -> Logger.Metadata.Value? {
    get { metadata[key] }
    set { metadata[key] = newValue }
  }

  func log(event: LogEvent) {
    let facts = metadata.merging(metadataProvider?.get() ?? [:]) { $1 }
      .merging(event.metadata ?? [:]) { $1 }
    let time = Date(timeIntervalSince1970: Double(nowMs()) / 1_000)
    let line = LogLine(
      time: time.formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true)),
      level: "\(event.level)", program: program, module: event.source,
      message: "\(event.message)", facts: facts.mapValues { "\($0)" })
    let prefix = isInJournal ? "<\(event.level.priority)>" : ""
    // One write for each line, so that lines of several threads do not mix. A log that cannot be
    // written, as on a closed terminal, stops nothing.
    try? FileHandle.standardError.write(contentsOf: Data("\(prefix)\(line.text(format))\n".utf8))
  }

  /// Whether standard error is the stream that systemd names: `device:inode`.
  private static func isJournal(_ named: String?) -> Bool {
    var file = stat()
    guard let named, unsafe fstat(STDERR_FILENO, &file) == 0 else { return false }
    return named == "\(file.st_dev):\(file.st_ino)"
  }
}
