public import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import Synchronization
internal import Telemetry
public import Wording

extension AsyncParsableCommand {
  /// Parses the command line, runs the command and ends the process: with 0, with 2 for wrong
  /// usage, or with 1 and what went wrong. Only what is said before and after the command runs is
  /// in the user's language: its log is in English.
  public static func runProgram() async -> Never {
    let (arguments, language) = commandLine()
    do {
      try await runTraced(try parseAsRoot(arguments))
      leave(0)
    } catch {
      leave(Language.$current.withValue(language) { end(with: error) })
    }
  }

  /// Says why the program ends.
  /// - Returns: Its exit code.
  private static func end(with error: any Error) -> Int32 {
    switch exitCode(for: error) {
    case .success:
      FileHandle.standardOutput.write(Data("\(text(for: error))\n".utf8))
      return 0
    case .validationFailure:
      FileHandle.standardError.write(Data("\(text(for: error))\n".utf8))
      return 2
    default:
      complain("\(error)")
      warnOfRefusedPIN()
      // The systemd units do not restart after this code, EX_NOPERM: the device would lock.
      return KeyDevices.hasRefusedPIN ? 77 : 1
    }
  }
}

extension ParsableCommand {
  /// Ends the process without its exit handlers. In them OpenSSL and C++ libraries free their state
  /// while other threads may still use it, if only to release a cancelled task's keys. That would
  /// end the process with SIGSEGV or SIGABRT. Data that must last is synced before.
  package static func leave(_ code: Int32) -> Never {
    LogQueue.shared.drain(withinMs: 2_000)
    fflush(nil)
    // Nothing else can tell that audit lines are lost.
    _exit(code == 0 && LogQueue.shared.holdsAudit ? 1 : code)
  }

  /// A device's PIN is its key file's passphrase, and most errors speak only of that.
  package static func warnOfRefusedPIN() {
    guard KeyDevices.hasRefusedPIN else { return }
    let warning: Words = "the key device has refused this PIN, and may lock after a few more tries"
    complain(warning)
  }

  /// The arguments of the process without `--lang`, and the language that its user chose. Ends the
  /// process if there is no such language.
  public static func commandLine() -> (arguments: [String], language: Language) {
    var arguments = Array(CommandLine.arguments.dropFirst())
    do {
      let language = try Language.choose(
        &arguments, environment: ProcessInfo.processInfo.environment)
      return (arguments, language)
    } catch {
      complain(error.words)
      leave(2)
    }
  }

  /// Why the program ends: one line on standard error.
  fileprivate static func complain(_ reason: Words) {
    let line: Words = "\(configuration.commandName ?? _commandName): \(reason)"
    let text = "\(line.description.plain)\n"
    // After the log's lines, and a log that nobody reads must not keep the program from ending.
    guard !ConsoleLogHandler.isStarted.load(ordering: .relaxed) else {
      return LogQueue.shared.add(text, isAudit: true)
    }
    FileHandle.standardError.write(Data(text.utf8))
  }
}
