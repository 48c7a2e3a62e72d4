internal import Clocks
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// A file in the home of a validator that was resumed, until the chain's comparison has begun.
struct ResumedMark {
  private static let fileName: String = "resumed"

  let home: URL

  private var file: URL { home.appending(path: Self.fileName) }

  var isPresent: Bool { FileManager.default.fileExists(atPath: file.path) }

  func write() throws {
    let text = "Blocks may be lost. 'yilian network start' holds money, and removes this file.\n"
    try Files.write(Array(text.utf8), to: file)
  }

  func remove() throws { try FileManager.default.removeItem(at: file) }
}

extension NetworkFolder {
  /// Holds the money of a chain that was resumed, compares it or a successor with these
  /// neighbours, and prints the holds that remain.
  func compare(with neighbours: [RemoteLedger]) async throws {
    let marks = try (firstNodes().nodes + joinedNodes().nodes).map { ResumedMark(home: $0.home) }
      .filter(\.isPresent)
    guard !marks.isEmpty || !neighbours.isEmpty else { return }
    let ledger = try await ledger()
    let chain = ledger.genesis.name
    do {
      let holds = try await ChainComparison.holds(
        on: ledger, isResumed: !marks.isEmpty, afterComparing: neighbours, clock: .system,
        by: governors)
      for mark in marks { try mark.remove() }
      for line in holds { Terminal.print("\(chain): \(line)") }
    } catch {
      // One founder's folder may lack the governors who can do it.
      Terminal.error(
        "\(chain) is not compared, see 'yilian chain compare --help': \(Failure(error).reason)")
    }
    await ledger.connection.close()
  }
}
