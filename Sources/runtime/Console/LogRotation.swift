internal import Foundation
internal import Glibc
public import Logging
public import ServiceLifecycle
internal import UnixSignals

/// Lets a program's log file be rotated: by copying and emptying it, or by moving it away and
/// sending SIGHUP. The signal, which closed terminals send as well, never ends the program.
public struct LogRotation: Service {
  private let hangups: UnixSignalsSequence
  private let file: LogFile?
  private let logger: Logger
  /// What else the program does at each signal, once the log is reopened.
  public var reload: (@Sendable () async -> Void)?

  /// Begins to catch the signal.
  public init(_ logger: Logger) async {
    self.logger = logger
    file = LogFile()
    hangups = await UnixSignalsSequence(trapping: .sighup)
  }

  public func run() async {
    for await _ in hangups.cancelOnGracefulShutdown() {
      reopen()
      await reload?()
    }
  }

  private func reopen() {
    guard let file else { return logger.notice("SIGHUP received") }
    if let reason = file.reopen() {
      logger.error(
        "SIGHUP received: the log file cannot be reopened",
        metadata: ["file": "\(file.path)", "reason": "\(reason)"])
    } else {
      logger.notice("SIGHUP received: log file reopened", metadata: ["file": "\(file.path)"])
    }
  }
}

/// The file that standard error was when the program started.
private struct LogFile: Sendable {
  let path: String
  /// Descriptors that lead there.
  private let descriptors: [Int32]

  init?() {
    let target = { (descriptor: Int32) in
      try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\(descriptor)")
    }
    guard let path = target(STDERR_FILENO),
      let facts = try? FileManager.default.attributesOfItem(atPath: path),
      facts[.type] as? FileAttributeType == .typeRegular
    else { return nil }
    self.path = path
    descriptors = [STDOUT_FILENO, STDERR_FILENO].filter { target($0) == path }
    // Whoever started us may have opened it without: after somebody emptied the file, it would grow
    // on from its old size.
    for descriptor in descriptors {
      _ = fcntl(descriptor, F_SETFL, fcntl(descriptor, F_GETFL) | O_APPEND)
    }
  }

  /// Opens the path again; a file that was moved away is left to whoever moved it.
  /// - Returns: Why it cannot be opened; the old file is used on then.
  func reopen() -> String? {
    let new = unsafe open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o640)
    guard new >= 0 else { return unsafe String(cString: strerror(errno)) }
    for descriptor in descriptors { dup2(new, descriptor) }
    close(new)
    return nil
  }
}
