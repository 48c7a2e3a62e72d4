import BuiltinContracts
import Foundation
import LedgerModel
import TestSupport
import Testing

/// The page of each contract against its declaration.
struct DocumentationTests {
  private static let contracts = Checkout.root.appending(path: "contracts")

  /// The page that begins with this contract.
  private func page(of contract: Contract) throws -> String {
    let folders = try FileManager.default.contentsOfDirectory(atPath: Self.contracts.path)
    let pages = folders.compactMap { folder in
      try? String(
        contentsOf: Self.contracts.appending(path: "\(folder)/README.md"), encoding: .utf8)
    }
    return try #require(pages.first { $0.contains("The contract `\(contract.name)`") })
  }

  @Test("The page of a contract has each method with its role and status", arguments: names)
  func methods(name: String) throws {
    let contract = try #require(BuiltinContracts.all.first { $0.name == name })
    let rows = try page(of: contract).split(separator: "\n").filter { $0.hasPrefix("|") }
    for method in contract.methods {
      let row = try #require(
        rows.first { $0.split(separator: "|")[0].contains("`\(method.name)`") },
        "\(name).\(method.name)")
      for role in method.roles { #expect(row.contains("`\(role)`"), "\(name).\(method.name)") }
      if let transition = method.transition {
        let statuses = "\(transition.from.joined(separator: ", ")) → \(transition.to)"
        #expect(row.contains(statuses.trimmingCharacters(in: .whitespaces)), "\(row)")
        #expect(row.contains("◇") == transition.needsAnother, "\(row)")
      }
    }
  }

  @Test("The page of a contract explains each of its refusals", arguments: names)
  func codes(name: String) throws {
    let contract = try #require(BuiltinContracts.all.first { $0.name == name })
    let page = try page(of: contract)
    for code in contract.codes {
      let short = code.name.drop { $0 != "." }.dropFirst()
      #expect(page.contains("`\(short)`") || page.contains("`\(code.name)`"), "\(code.name)")
    }
  }

  @Test("Each requirement is defined once, and leads to a test that exists")
  func requirements() throws {
    let tests = Self.contracts.deletingLastPathComponent().appending(path: "Tests")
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

  private static let names = BuiltinContracts.all.map(\.name)
}
