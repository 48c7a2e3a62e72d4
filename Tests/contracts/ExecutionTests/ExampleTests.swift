import BuiltinContracts
import Cryptography
import Foundation
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// The example of docs/internals/contributing.md.
struct ExampleTests {
  @Test("The example contract keeps a remark and refuses one that is too long")
  func remark() throws {
    let kept = try call("The office is closed today.")
    #expect(kept.map(\.asset) == [RemarkContract.newest])
    #expect(kept.map(\.operation) == ["put"])

    let refusal = #expect(throws: Refusal.self) { try call(String(repeating: "a", count: 101)) }
    #expect(refusal?.code == RemarkContract.tooLong)
  }

  private func call(_ text: String) throws -> [PendingEvent] {
    let suite = SuiteID.intl.suite
    let method = try #require(RemarkContract.contract.method("put"))
    let writer = Member(
      id: "clerk", organisation: "office", roles: ["writer"], region: .everywhere, signingKey: [],
      sealingKey: [])
    try method.permit(writer, of: "remark", Permissions())
    let call = try method.prepare(Google_Protobuf_StringValue(text).encoded)
    return try call.run(
      CallScope(
        chainID: suite.hash(.query, []), caller: writer, height: 1, timeMs: 1, attachments: [],
        suite: suite, touches: call.touches, read: { _ in nil }))
  }

  @Test("The guide shows the example as it is compiled here")
  func guide() throws {
    let tests = URL(filePath: #filePath).deletingLastPathComponent()
    let source = try String(
      contentsOf: tests.appending(path: "RemarkContract.swift"), encoding: .utf8)
    let guide = try String(
      contentsOf: Checkout.root.appending(path: "docs/internals/contributing.md"), encoding: .utf8)
    // The guide's file belongs to that module, so it must not import it.
    let inModule = source.replacingOccurrences(
      of: "\n@testable import BuiltinContracts\n", with: "")
    #expect(guide.contains("```swift\n\(inModule)```"))
  }

  @Test("The example's method begins in the newest version, as the older ones are frozen")
  func version() {
    #expect(RuleBook([RemarkContract.contract]).newest == BuiltinContracts.rules.newest)
  }
}
