import Foundation
import NetworkLayout
import Testing

/// People at one chain's command line, with a folder for their files. `@name` in a command is a
/// file there, and `%name` one of the fixtures.
struct Office {
  static let fixtures = Samples.invoices.deletingLastPathComponent()

  let chain: NetworkFolder

  static func manifest(_ name: String) -> URL {
    fixtures.appending(path: "../../genesis/\(name).json")
  }

  func file(_ name: String) -> URL {
    chain.genesis.deletingLastPathComponent().appending(path: name)
  }

  func write(_ name: String, _ lines: [String]) throws {
    try Data(lines.joined(separator: "\n").utf8).write(to: file(name))
  }

  /// Runs a command that must succeed.
  /// - Returns: All that it said.
  @discardableResult
  func done(_ command: String, says texts: String...) async throws -> String {
    try await run(command, status: 0, texts)
  }

  /// Runs a command that must be refused.
  func refused(_ command: String, says texts: String...) async throws {
    _ = try await run(command, status: 1, texts)
  }

  /// Repeats a command until it says something.
  func until(_ command: String, says text: String) async throws {
    let end = ContinuousClock.now + .seconds(120)
    while case let outcome = try await run(command), !"\(outcome)".contains(text) {
      try #require(ContinuousClock.now < end, "\(command) never said '\(text)': \(outcome)")
      try await Task.sleep(for: .milliseconds(300))
    }
  }

  private func run(_ command: String, status: Int32, _ texts: [String]) async throws -> String {
    let outcome = try await run(command)
    try #require(outcome.status == status, "\(command): \(outcome)")
    for text in texts { #expect("\(outcome)".contains(text), "\(command): \(outcome)") }
    return "\(outcome)"
  }

  /// Runs a command, however it ends.
  func run(_ command: String) async throws -> Outcome {
    let arguments = command.split(separator: " ").map { word in
      switch word.first {
      case "@": file(String(word.dropFirst())).path
      case "%": Self.fixtures.appending(path: word.dropFirst()).path
      default: String(word)
      }
    }
    return try await Programs.run(Programs.yilian, arguments + ["--dir", file("").path])
  }
}
