import BuiltinContracts
import Foundation
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import ChainWorkflows
@testable import Desk
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Commands, routes, files and flows run the same checks for a declared step.
struct OneWayTests {
  /// The files that are a kind's checks, or call them for each step that has any.
  private static let checks: Set = [
    "RecordDomain.swift", "Publications.swift", "Money.swift", "StatementCheck.swift",
    "ClaimGate.swift", "BatchReview.swift", "ClaimSteps.swift", "WholeMonth+Deciding.swift",
    "BatchSteps.swift",
  ]
  /// The steps that decide nothing. A workflow may take them with a record that it has made.
  private static let undeciding: Set = ["accept", "withdraw"]

  private static func sources() throws -> [(name: String, text: String)] {
    let root = Checkout.root.appending(path: "Sources").path
    return try FileManager.default.subpathsOfDirectory(atPath: root).filter {
      $0.hasSuffix(".swift")
    }
    .map { ($0, try String(contentsOfFile: "\(root)/\($0)", encoding: .utf8)) }
  }

  @Test("Each kind with workflows is known to the desk, whose route of each step runs them")
  func routes() throws {
    let declared = try Self.sources().flatMap {
      $0.text.matches(of: /(?:enum|extension) (\w+): RecordDomain/).map { String($0.1) }
    }
    #expect(Set(declared) == Set(RecordDomains.all.map { "\($0)" }))
    for domain in RecordDomains.all {
      let kind = try #require(Kind.all.first { $0.name == domain.name })
      #expect(kind.steps.allSatisfy { $0.domain?.name == domain.name }, "\(kind.name)")
    }
  }

  @Test("No command, route or flow makes the call of a deciding step by itself")
  func calls() throws {
    let declared = Set(RecordDomains.all.flatMap { $0.steps.map(\.name) })
    var passedBy: [String] = []
    for (path, text) in try Self.sources() {
      guard !Self.checks.contains(String(path.split(separator: "/").last ?? "")) else { continue }
      for call in text.matches(of: /\.step\(\s*("?)([\w.]+)"?,\s*with:/) {
        // A step that the code does not name may be any.
        let steps = call.1.isEmpty ? declared : [String(call.2)]
        passedBy += steps.subtracting(Self.undeciding).sorted().map { "\(path): \($0)" }
      }
    }
    #expect(passedBy == [])
  }
}
