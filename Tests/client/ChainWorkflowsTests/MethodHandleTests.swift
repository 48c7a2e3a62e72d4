import BuiltinContracts
import Foundation
import TestSupport
import Testing

@Suite struct MethodHandleTests {
  /// A handle compares itself with the declaration when it is first used, which may be late.
  @Test("Every handle names a declared method with the type of its arguments")
  func handles() throws {
    let folder = Checkout.root.appending(path: "contracts")
    let files = try FileManager.default.subpathsOfDirectory(atPath: folder.path)
    var count = 0
    for file in files where file.hasSuffix("Contract.swift") {
      let text = try String(contentsOf: folder.appending(path: file), encoding: .utf8)
      let contract = BuiltinContracts.all.first {
        file.lowercased().hasSuffix("/\($0.name)contract.swift")
      }
      for handle in text.matches(of: #/MethodHandle<(\w+)>\(\s*contract, "(\w+)"\)/#) {
        let arguments = try #require(contract?.method(String(handle.2))?.arguments, "\(handle.0)")
        #expect("\(arguments)" == handle.1, "\(file)")
        count += 1
      }
    }
    #expect(count > 40)
  }
}
