import LedgerClient
import Testing
import Wire

extension EndToEnd {
  /// What people without a key cannot do to a node, and what a client does not believe.
  @Suite("Strangers and readers", .network(suite: "intl", importsFixtures: false))
  struct Strangers {
    let network: TestNetwork

    init() throws { network = try #require(TestNetwork.shared) }

    @Test("Who asks for the newest height again and again makes no blocks")
    func reading() async throws {
      let connection = network.connection
      let (start, before) = (ContinuousClock.now, try await connection.status().height)
      for _ in 0..<200 {
        let height = try await connection.status().height
        _ = try await connection.asset(namespace: "a", key: "b", atLeast: height)
      }
      let made = try await connection.status().height - before
      // An idle chain has a heartbeat of 10 s.
      let heartbeats = (ContinuousClock.now - start).components.seconds / 10
      #expect(made <= UInt64(heartbeats) + 2)
    }

    @Test("Millions of empty calls that nobody signed cost the node little more than their bytes")
    func emptyCalls() async throws {
      var calls: [UInt8] = [0x3a, 0]
      while calls.count < 32 << 20 { calls.append(contentsOf: Array(calls)) }
      var transaction = WireSignedTransaction()
      transaction.body = calls.data
      let before = try await network.connection.status().residentBytes
      let report = await refusal(of: transaction.encoded)
      #expect(report?.code == "request.invalid")
      #expect(report?.remedy.contains("8192") == true)
      let after = try await network.connection.status().residentBytes
      // Decoded, they take more than a gigabyte.
      #expect(after < before + 512 << 20, "\(before) bytes before, \(after) after")
    }

    private func refusal(of bytes: [UInt8]) async -> ProblemReport? {
      do throws(ClientFault) {
        _ = try await network.connection.submit(bytes)
      } catch {
        if case .refused(let report) = error { return report }
      }
      return nil
    }

    @Test("What is shown as proven has its time, and is refused when it is too old")
    func age() async throws {
      let shown = try await network.yilian("governance", "nodes")
      #expect(shown.status == 0, "\(shown)")
      #expect(shown.output.contains(/state of height \d+ at 20\d\d-\d\d-\d\dT/), "\(shown)")
      let old = try await network.yilian("governance", "nodes", "--max-age", "0")
      #expect(old.status == 1, "\(old)")
      #expect(old.error.contains("--max-age allows 0 s"), "\(old)")
    }
  }
}
