import Foundation
import TestSupport
import Testing

/// The table of requirements against the tests that it names.
struct DocumentationTests {
  @Test("Each requirement is defined once, and leads to a test that exists")
  func requirements() throws {
    let tests = Checkout.root.appending(path: "Tests")
    let definitions = Checkout.root.appending(path: "docs/compliance/requirements.md")
    let table = try String(contentsOf: definitions, encoding: .utf8)
    var covered: Set<Int> = []
    let rows = table.matches(of: /\n\| (C.+) \| `(\w+\/.+)` \| (.+) \|/)
    for (_, requirements, file, title) in rows.map(\.output) {
      let text = try String(contentsOf: tests.appending(path: file), encoding: .utf8)
      #expect(text.contains(title), "\(file): \(title)")
      covered.formUnion(requirements.matches(of: /C([0-9]{2})/).compactMap { Int($0.1) })
    }
    let defined = table.matches(of: /\n\| C([0-9]{2}) \|/).compactMap { Int($0.1) }
    #expect(defined == Array(1...85))
    #expect(covered == Set(defined))
  }
}
