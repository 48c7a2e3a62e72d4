import SwiftProtobuf
import Testing
import Wire

@testable import HTTPServer
@testable import NodeAPI

@Suite("What a stream of submissions has under way")
struct SubmissionWindowTests {
  private static let limit = 200_000
  private var window = SubmissionWindow(transactionBytes: limit)

  private func list(_ transactions: [[UInt8]]) -> [UInt8] {
    WireSubmissions.encoded(list: transactions)
  }

  /// Answers each transaction with its length as the height.
  private mutating func finish(_ portion: SubmissionWindow.Portion, isRepeated: Bool = false) {
    window.finish(
      portion.number,
      with: portion.transactions.map { transaction in
        WireSubmissionAnswer.with {
          $0.executed.height = UInt64(transaction.count)
          $0.executed.repeatedSubmission = isRepeated
        }
      })
  }

  private mutating func write() throws -> [WireSubmissionAnswer] {
    var bytes: [UInt8] = []
    while let answers = window.answers {
      bytes += answers
      window.dropAnswers()
    }
    return try WireSubmissionsResponse(strict: bytes, limit: .max).answers
  }

  private mutating func portions() -> [SubmissionWindow.Portion] {
    var portions: [SubmissionWindow.Portion] = []
    while let portion = window.nextPortion() { portions.append(portion) }
    return portions
  }

  /// Answers all that can be under way, the newest first, until nothing is left.
  private mutating func drain() throws -> [WireSubmissionAnswer] {
    var answers: [WireSubmissionAnswer] = []
    while true {
      for portion in portions().reversed() { finish(portion) }
      let written = try write()
      if written.isEmpty { return answers }
      answers += written
    }
  }

  @Test(
    "However the bytes are cut and the portions overtake, each answer comes once and in order",
    arguments: [1, 2, 127, 4_096, 1_000_000])
  mutating func order(cut: Int) throws {
    let sizes = [0, 1, 127, 128, 16_384] + Array(0..<300) + (cut > 2 ? [Self.limit, 70_000] : [])
    let bytes = list((sizes + sizes).map { [UInt8](repeating: 0x0a, count: $0) })
    var answers: [WireSubmissionAnswer] = []
    for start in stride(from: 0, to: bytes.count, by: cut) {
      window.receive(bytes[start...].prefix(cut))
      if start.isMultiple(of: 7) { answers += try drain() }
    }
    window.receiveEnd()
    answers += try drain()
    #expect(answers.map { Int($0.executed.height) } == sizes + sizes)
    #expect(window.isDone && window.byteCount == 0)
  }

  @Test("What has arrived together is judged together, up to 256 transactions or 128 KiB")
  mutating func together() throws {
    let large = [UInt8](repeating: 1, count: 60_000)
    window.receive(list(Array(repeating: [1], count: 300) + [large, large, large]))
    let first = portions()
    #expect(first.map(\.transactions.count) == [256])
    for portion in first { finish(portion) }
    #expect(portions().map(\.transactions.count) == [46, 1])
  }

  @Test("Only a stream that has new transactions executed gets more than one portion under way")
  mutating func stranger() throws {
    window.receive(list(Array(repeating: [], count: 20_000)))
    var counts: [Int] = []
    for isRepeated in [true, true, false, true, true] {
      let portions = portions()
      counts.append(portions.count)
      for portion in portions { finish(portion, isRepeated: isRepeated) }
      _ = try write()
    }
    #expect(counts == [1, 1, 1, SubmissionWindow.portionsMax, 1])
  }

  @Test("Where the node has no place left, a stream goes on with one portion after the other")
  mutating func noPlace() throws {
    window.receive(list(Array(repeating: [], count: 1_000)))
    for _ in 0..<3 {
      let (first, second) = (
        window.nextPortion(onlyAlone: true), window.nextPortion(onlyAlone: true)
      )
      #expect(second == nil)
      finish(try #require(first))
      #expect(try write().count == 256)
    }
  }

  @Test("A problem that ends a stream answers no transaction that was never sent")
  mutating func noExtraAnswer() throws {
    window.receive(list([[1]]))
    for portion in portions() { finish(portion) }
    window.close(.overloaded("memory", limit: 1))
    #expect(try drain().map(\.problem.code) == [""])
  }

  @Test("While no answer is written, a stream takes little more than twice the largest transaction")
  mutating func bounded() {
    let bytes = list([[UInt8](repeating: 1, count: 50_000)])
    for _ in 0..<1_000 where window.hasRoom {
      window.receive(bytes)
      if let portion = window.nextPortion(), portion.number == 0 { finish(portion) }
    }
    #expect(!window.hasRoom)
    #expect(window.byteCount < 3 * Self.limit)
  }

  @Test(
    "What is no transaction is the last answer, after those of the transactions before it",
    arguments: [
      ([0x12, 0], "request.malformed_body"), ([0x0a, 0x81, 0, 1], "request.malformed_body"),
      ([0x0a, 5, 1], "request.malformed_body"), ([0x0a], "request.malformed_body"),
      ([0x0a, 0x80, 0x80, 0x80, 0x80, 0x80, 1], "request.malformed_body"),
      ([0x0a, 0xc1, 0x9a, 0x0c], "request.too_large"),
    ] as [([UInt8], String)])
  mutating func fault(bytes: [UInt8], code: String) throws {
    window.receive(list([[1], [2]]) + bytes)
    window.receiveEnd()
    #expect(try drain().map(\.problem.code) == ["", "", code])
    #expect(window.isDone)
  }

  @Test("A window that is closed takes nothing more, and still gives the answers that it owes")
  mutating func closed() throws {
    window.receive(list([[1]]))
    let owed = portions()
    window.receive(list([[2, 2]]))
    window.close()
    window.receive(list([[3, 3, 3]]))
    #expect(!window.isDone)
    for portion in owed { finish(portion) }
    #expect(try drain().map(\.executed.height) == [1])
    #expect(window.isDone)
  }
}
