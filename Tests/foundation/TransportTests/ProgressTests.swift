import Cryptography
import NIOCore
import Testing

@testable import Transport

@Suite("Large messages on their way") struct ProgressTests {
  @Test("A queue takes no second copy of a message that waits or has begun")
  func copies() {
    var queue = SendQueue(urgentBytesMax: 1 << 20, bulkBytesMax: 1 << 20)
    let batch = [UInt8](repeating: 1, count: 10_000)
    func add(_ payload: [UInt8]) -> SendQueue.Outcome {
      queue.append(kind: 2, payload, .bulk, skipsCopies: true)
    }
    #expect(add(batch) == .queued)
    #expect(queue.nextFrame(byteCountMax: 8_192)?.plaintext.count == 8_192)
    #expect(add(batch) == .known)
    #expect(add(batch.dropLast() + [2]) == .queued)
    #expect(queue.nextFrame()?.endsMessage == true)
    #expect(add(batch) == .queued)
  }

  @Test("Each byte of a slow message is reported once, and a quick message not at all")
  func arrivals() {
    var reports = ArrivalReports()
    let reads = [(0, 100), (20, 200), (60, 300), (70, 400), (200, 400), (300, 400)]
    let reported = reads.map { milliseconds, bytes in
      reports.report(bytes, now: .uptimeNanoseconds(UInt64(milliseconds) * 1_000_000))
    }
    #expect(reported == [nil, nil, 300, nil, 100, nil])
  }

  @Test("A message with a ticket is reported when it has left, and its receiver hears it come")
  func tickets() async throws {
    let (first, second) = try await TestNode.pair()
    second.links.readSlowly(from: first.key)
    let batch = [UInt8](repeating: 1, count: 8 << 20)

    first.links.send([.init(kind: TestNode.batch, batch, to: [second.key], ticket: .zero)])

    try await eventually("it arrives") { !second.recorder.messages(from: first.key).isEmpty }
    #expect(first.recorder.tickets == [.zero])
    #expect((1..<batch.count).contains(second.recorder.arrivingBytes))
    try await first.stop()
    try await second.stop()
  }
}
