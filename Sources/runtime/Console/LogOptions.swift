public import ArgumentParser
internal import Foundation
public import Logging
internal import Synchronization

/// What the log of a program that runs for long says, and how.
public struct LogOptions: ParsableArguments, Sendable {
  @Option(help: "Least severe messages to log: debug, info, notice, warning, error.")
  var log: Logger.Level = .info

  @Option(help: "The log format: text, or json with one document a line.")
  var logFormat = LogFormat.text

  public init() {}

  /// Sends all logs of the process to standard error. Call it once.
  /// - Parameter nowMs: The time of a line, in milliseconds since 1970.
  /// - Returns: The program's logger.
  public func start(_ program: String, nowMs: @escaping @Sendable () -> UInt64) -> Logger {
    let handler = ConsoleLogHandler(program, logFormat, nowMs: nowMs)
    LoggingSystem.bootstrap { _ in handler }
    Thread.detachNewThread { handler.writeForEver() }
    ConsoleLogHandler.isStarted.store(true, ordering: .relaxed)
    setLevel(nil)
    return Logger(label: program)
  }

  /// Changes the level of all loggers of the process.
  /// - Parameter level: `nil` for that of the command line.
  public func setLevel(_ level: Logger.Level?) {
    ConsoleLogHandler.level.withLock { $0 = level ?? log }
  }
}

extension Logger.Level: @retroactive ExpressibleByArgument {}
extension LogFormat: ExpressibleByArgument {}
