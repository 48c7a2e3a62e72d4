internal import Foundation
internal import Glibc
internal import Logging
internal import Synchronization
internal import Telemetry

/// Writes a program's log to standard error, through the process's queue.
struct ConsoleLogHandler: LogHandler {
  /// One level for all loggers of the process: they are values, and a reload must reach each copy.
  static let level = Mutex(Logger.Level.info)

  /// Whether a thread writes the queue's lines.
  static let isStarted: Atomic<Bool> = Atomic(false)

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
    let line = line(event.level, "\(event.message)", module: event.source, facts)
    // The desk's own lines say who did and read what.
    LogQueue.shared.add(line, isAudit: event.source == "Desk")
  }

  /// Writes the queue's lines for as long as the process lives.
  func writeForEver() {
    while true {
      LogQueue.shared.writeNext { portion in
        portion.lines.forEach(Self.write)
        guard portion.droppedCount > 0 else { return }
        let facts: Logger.Metadata = ["count": "\(portion.droppedCount)"]
        Self.write(
          line(.warning, "lines were dropped: nothing read the log", module: "Console", facts))
      }
    }
  }

  /// One write for each line, so that lines of several processes do not mix. A log that cannot be
  /// written, as on a full disk or without its reader, is waited for like one that blocks.
  private static func write(_ line: String) {
    while (try? FileHandle.standardError.write(contentsOf: Data(line.utf8))) == nil {
      LogQueue.shared.note(isFailing: true)
      Thread.sleep(forTimeInterval: 0.2)
    }
    LogQueue.shared.note(isFailing: false)
  }

  private func line(
    _ level: Logger.Level, _ message: String, module: String, _ facts: Logger.Metadata
  ) -> String {
    let time = Date(timeIntervalSince1970: Double(nowMs()) / 1_000)
    let line = LogLine(
      time: time.formatted(Date.ISO8601FormatStyle(includingFractionalSeconds: true)),
      level: "\(level)", program: program, module: module, message: message,
      facts: facts.mapValues { "\($0)" })
    let prefix = isInJournal ? "<\(level.priority)>" : ""
    return "\(prefix)\(line.text(format))\n"
  }

  /// Whether standard error is the stream that systemd names: `device:inode`.
  private static func isJournal(_ named: String?) -> Bool {
    var file = stat()
    guard let named, unsafe fstat(STDERR_FILENO, &file) == 0 else { return false }
    return named == "\(file.st_dev):\(file.st_ino)"
  }
}
