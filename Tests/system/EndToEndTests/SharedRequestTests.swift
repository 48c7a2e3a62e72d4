import Cryptography
import LedgerClient
import LedgerModel
import Testing
import Wire

extension EndToEnd {
  @Suite("Transactions that share a request or a stream")
  struct SharedRequests {
    @Test("Each gets its own answer: bad ones keep no good one back, and none counts twice")
    func independent() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let node = network.connections[0]
        let recorder = try await Recorder(network.ledger(0), network.identity("finance"))
        func signed(_ calls: [PreparedCall]) throws -> Transaction {
          try recorder.ledger.sign(
            calls.map(\.call), attachments: calls.flatMap(\.attachments), validUntil: 100_000,
            by: recorder.identity)
        }
        let good = try (0..<200).map { try signed([recorder.put(number: $0)]) }
        let forged = good[1].with(signature: good[2].signature)
        let swapped = good[1].with(attachments: good[2].attachments)
        let answers = try await node.submit(
          each: [[0xff]] + ([forged, swapped, good[0]] + good).map { $0.encoded() })
        #expect(
          answers.prefix(3).map(\.problem.code) == [
            "request.malformed", "transaction.wrong_signature", "request.invalid",
          ])
        #expect(answers[3] == answers[4])
        let executed = answers.dropFirst(4).map(\.executed)
        #expect(executed.map(\.transactionID.octets) == good.map(\.id.bytes))
        // All state one settlement, which the first of them reserves.
        let events = executed.compactMap { $0.receipts.first?.success.events }
        #expect(events.sorted() == Array(repeating: 2, count: 199) + [3])

        let again = try await node.submit(each: good.map { $0.encoded() }).map(\.executed)
        #expect(again.allSatisfy { $0.repeatedSubmission })
        #expect(again.map(\.receipts) == executed.map(\.receipts))

        // A request causes no more work than one transaction may.
        let large = try signed(Array(repeating: recorder.print(number: 0), count: 8_192))
        let bounded = try await node.submit(each: [good[0].encoded(), large.encoded()])
        #expect(bounded.map(\.problem.code) == ["", "request.too_much_work"])
        let strange = try await node.submit(each: Array(repeating: forged.encoded(), count: 6))
        #expect(strange.map(\.problem.status) == [401, 401, 401, 401, 429, 429])
        await #expect(throws: ClientFault.self) {
          try await node.submit(each: Array(repeating: good[0].encoded(), count: 257))
        }

        // Tasks that share a stream each get the answer to their own transaction.
        let stream = try await NodeStream(to: node)
        #expect(try await stream.submit(forged.encoded()).problem.status == 401)
        #expect(try await stream.submit(good[0].encoded()).executed.repeatedSubmission)
        await #expect(throws: ClientFault.self) {
          try await stream.submit([UInt8](repeating: 0, count: Limits.sharedRequestBytes + 1))
        }
        try await withThrowingDiscardingTaskGroup { tasks in
          for transaction in try (200..<500).map({ try signed([recorder.put(number: $0)]) }) {
            tasks.addTask {
              let executed = try await stream.submit(transaction.encoded()).executed
              #expect(executed.transactionID.octets == transaction.id.bytes)
              #expect(executed.receipts.first?.success.events == 2 && !executed.repeatedSubmission)
            }
          }
        }
        stream.close()
        await #expect(throws: ClientFault.self) { try await stream.submit(good[0].encoded()) }
      }
    }
  }
}
