import Foundation
import TestSupport
import Testing

/// Rules about the source text itself.
@Suite struct TidyTests {
  static let root = Checkout.root

  /// Folders of targets that must give the same effects for the same events, on every machine.
  static let machines = [
    "Sources/ledger/Merkle", "Sources/ledger/LedgerModel", "Sources/ledger/LightVerifier",
    "contracts/engine",
    "contracts", "Sources/node/Execution", "Sources/node/TransactionPool", "Sources/node/Consensus",
    "Sources/node/NodeCore", "Sources/relay/RouterCore",
  ]

  /// Words that bring in time, chance, threads or the outside world.
  static let impure = [
    "import NIO", "import Dispatch", "import Glibc", "Date()", ".random(in:",
    "SystemRandomNumberGenerator", "ContinuousClock", "Task {", "@unchecked Sendable",
    "randomBytes(",
  ]

  /// Files that may use Foundation all the same: `Data` of generated messages, and genesis JSON.
  static let foundationAllowed = ["FieldChecks.swift", "Genesis.swift"]

  @Test("Machines use no clock, thread, socket or hidden chance", arguments: machines)
  func machinesArePure(_ folder: String) throws {
    let files = try sources(under: folder)
    #expect(!files.isEmpty, "\(folder) has sources")
    for (file, text) in files {
      for word in Self.impure {
        #expect(!text.contains(word), "\(folder)/\(file): \(word)")
      }
      let name = URL(filePath: file).lastPathComponent
      if !Self.foundationAllowed.contains(name) {
        #expect(!text.contains("import Foundation"), "\(folder)/\(file): import Foundation")
      }
    }
  }

  @Test("Shipped sources have no unfinished spots and no traps for what the world can cause")
  func shippedSourcesAreFinished() throws {
    let banned = ["TODO", "FIXME", "XXX", "HACK", "try!", " as! ", "fatalError(", "unimplemented"]
    for folder in ["Sources", "contracts"] {
      for (file, text) in try sources(under: folder) {
        for word in banned {
          #expect(!text.contains(word), "\(folder)/\(file): \(word)")
        }
      }
    }
  }

  @Test("Nothing waits for a time of day, which can be set back")
  func waitsAreSteady() throws {
    for (file, text) in try sources(under: "Sources") {
      // Its timeouts are times of day on Linux.
      #expect(!text.contains("DispatchSemaphore"), "\(file)")
    }
  }

  @Test("The command line writes to the terminal in one place, which spells out control characters")
  func terminalIsClean() throws {
    for (file, text) in try sources(under: "Sources/yilian") where file != "Terminal.swift" {
      for word in ["FileHandle.standard", " print(", "fputs(", "putchar("] {
        #expect(!text.contains(word), "\(file): \(word)")
      }
    }
  }

  @Test("No source line is longer than 100 columns")
  func linesAreShort() throws {
    for folder in ["Sources", "contracts", "Tests"] {
      for (file, text) in try sources(under: folder) {
        for (number, line) in text.split(separator: "\n", omittingEmptySubsequences: false)
          .enumerated()
        where line.count > 100 {
          // Golden bytes and vectors stand in one piece.
          if folder == "Tests", line.contains("\"") { continue }
          Issue.record("\(folder)/\(file):\(number + 1) has \(line.count) columns")
        }
      }
    }
  }

  @Test("Every page of the specification that a source names exists")
  func namedSpecFilesExist() throws {
    let reference = /docs\/spec\/([0-9]{2}-[a-z-]+\.md)/
    for folder in ["Sources", "contracts"] {
      for (file, text) in try sources(under: folder) {
        for match in text.matches(of: reference) {
          let path = Self.root.appending(path: "docs/spec/\(match.1)").path
          #expect(FileManager.default.fileExists(atPath: path), "\(folder)/\(file): \(match.0)")
        }
      }
    }
  }

  @Test("Every document that a source, script or message names exists")
  func namedDocumentsExist() throws {
    var named = 0
    for folder in ["Sources", "contracts", "clients", "scripts", "packaging", "Benchmarks", ".ci"] {
      let base = Self.root.appending(path: folder)
      for file in try FileManager.default.subpathsOfDirectory(atPath: base.path)
      where !file.hasSuffix(".md") {
        // Folders and binary files have no text.
        guard let text = try? String(contentsOf: base.appending(path: file), encoding: .utf8)
        else { continue }
        for rest in text.components(separatedBy: "docs/").dropFirst() {
          guard let match = rest.prefixMatch(of: #/[A-Za-z0-9_./-]+\.md/#) else { continue }
          named += 1
          let path = Self.root.appending(path: "docs/\(match.0)").path
          #expect(
            FileManager.default.fileExists(atPath: path), "\(folder)/\(file): docs/\(match.0)")
        }
      }
    }
    #expect(named > 0)
  }

  /// Swift sources, generated ones left out.
  private func sources(under folder: String) throws -> [(file: String, text: String)] {
    let base = Self.root.appending(path: folder)
    let found = try #require(FileManager.default.enumerator(atPath: base.path))
    return try found.compactMap { $0 as? String }
      .filter { $0.hasSuffix(".swift") && !$0.contains("Generated/") }
      .sorted()
      .map { ($0, try String(contentsOf: base.appending(path: $0), encoding: .utf8)) }
  }
}
