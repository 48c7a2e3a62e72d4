import Foundation
import TestSupport
import Testing

@testable import NodeAssembly

struct ContractsDocumentTests {
  @Test("docs/contracts-openapi.json is what the declarations give")
  func current() throws {
    let file = Checkout.root.appending(path: "docs/contracts-openapi.json")
    if ProcessInfo.processInfo.environment["YILIAN_WRITE_FIXTURES"] != nil {
      try Data(ContractsDocument.builtin).write(to: file)
    }
    let isSame = try Data(contentsOf: file) == Data(ContractsDocument.builtin)
    #expect(isSame, "run this test with YILIAN_WRITE_FIXTURES=1")
  }
}
