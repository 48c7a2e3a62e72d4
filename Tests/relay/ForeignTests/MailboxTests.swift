import Clocks
import Cryptography
import ForeignChains
import Foundation
import GatewayKit
import LedgerModel
import Storage
import Testing

@testable import Connector

@Suite("A connector that is restored, or has much to show")
struct MailboxTests {
  private func mailbox(atMs time: UInt64 = 1_800_000_000_000) -> Mailbox {
    var clock = ProgramClock.system
    clock.nowMs = { time }
    return Mailbox("place", store: MemoryStore(), clock: clock)
  }

  private func notice(_ origin: String, _ key: String) throws -> GatewayDocument {
    try GatewayDocument(
      id: DocumentID(origin: origin, key: key),
      heading: .init(
        messageType: "notice", sender: "s", recipient: "r", policy: "p", purpose: "u",
        timeoutMs: .max, businessKey: key), body: [], content: nil)
  }

  private func put(_ keys: String..., into mailbox: Mailbox, settling: Bool = false) async throws {
    for key in keys {
      _ = try await mailbox.put(notice("place", key), digest: [])
      if settling { try await mailbox.settle(notice("place", key).id, as: .done) }
    }
  }

  @Test(
    "A cursor from before the restore skips no new document", arguments: [false, true], [1, 2, 3])
  func outgoing(isBareNumber: Bool, new: Int) async throws {
    let (first, restored) = (mailbox(), mailbox())
    try await put("A-1", "A-2", "A-3", into: first, settling: true)
    let given = try await first.documents(after: nil, limit: 10).cursor
    let cursor = isBareNumber ? GatewayCursor(Array("3".utf8)) : given
    #expect(try await first.documents(after: cursor, limit: 10).documents == [])
    try await put("A-1", into: restored, settling: true)
    let keys = (1...new).map { "B-\($0)" }
    for key in keys { try await put(key, into: restored) }
    let page = try await restored.documents(after: cursor, limit: 10)
    #expect(page.documents.map(\.id.key) == keys)
    #expect(try await restored.documents(after: page.cursor, limit: 10).documents == [])
  }

  @Test("A number names no other document after a restore or a loss", arguments: [[1, 4], [4]])
  func incoming(sequences: [Int]) async throws {
    let (first, restored) = (mailbox(), mailbox(atMs: 1_800_000_060_000))
    _ = try await first.deliver(notice("probe", "1"))
    for sequence in 1...3 { _ = try await first.deliver(notice("chain", "c:\(sequence)")) }
    #expect(try await first.waitingNumbers() == [1, 2, 3, 4])
    for sequence in sequences + [5] {
      _ = try await restored.deliver(notice("chain", "c:\(sequence)"))
    }
    let numbers = try await restored.waitingNumbers().suffix(2).map { Int32(exactly: $0) ?? 0 }
    #expect(numbers[0] > 4 && numbers[1] == numbers[0] + 1)
    await #expect(throws: (any Error).self) { try await restored.answer(2, .done) }
  }

  private func exchange(_ mailbox: Mailbox) -> PlainExchange {
    PlainExchange(mailbox: mailbox, chain: .zero, suite: SMSuite(), clock: .system)
  }

  @Test("A field that is null is absent")
  func nulls() async throws {
    let plain = exchange(mailbox())
    let fields = #""type": "notice", "recipient": "r", "purpose": "u", "text": "t""#
    for json in [#"{\#(fields), "file": null, "sender": null}"#, "{\(fields)}"] {
      #expect(try await plain.send(Array(json.utf8), as: "N-1")["status"] == .text("pending"))
    }
    let id = try notice("chain", "c:1").id
    _ = try await plain.mailbox.deliver(notice("chain", "c:1"))
    try await plain.answer(
      Array(#"{"status": "done", "code": null, "result": null}"#.utf8), to: "1")
    #expect(try await plain.mailbox.outcome(of: id) == .done)
  }

  @Test("The folder has every document that waits, and not one page of them")
  func folder() async throws {
    let home = FileManager.default.temporaryDirectory.appending(path: "yilian-\(UUID())")
    defer { try? FileManager.default.removeItem(at: home) }
    let (plain, folders) = (exchange(mailbox()), Folders(in: home))
    let count = GatewayLimits.pageDocuments + 2
    for sequence in 1...count { _ = try await plain.mailbox.deliver(notice("a", "c:\(sequence)")) }
    try folders.create()
    for _ in 0..<2 { try await folders.exchange(with: plain) }
    let files = try FileManager.default.contentsOfDirectory(atPath: home.path + "/incoming")
    #expect(files.count == count)
  }
}
