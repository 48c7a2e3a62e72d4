import BuiltinContracts
import LedgerClient
import LedgerModel
import LightVerifier
import Testing
import Wire

extension EndToEnd {
  @Suite("A list with its records")
  struct Listed {
    @Test("One answer proves a person's year of 60 records, and a stranger gets none of it")
    func oneAnswer() async throws {
      try await ValidatorNetwork.with(isolated: false, count: 1) { network in
        try await network.start()
        let ledger = network.ledger(0)
        let recorder = try await Recorder(ledger, network.identity("finance"))
        let puts = try (0..<60).map(recorder.put(number:))
        _ = try await ledger.submit(
          puts.map(\.call), attachments: puts.flatMap(\.attachments), by: recorder.identity)
        let put = try InvoicePutBlue(strict: puts[0].call.arguments, limit: .max)
        let list = Records.list(
          of: "invoice", tag: put.subjects.subjects[0].tag.octets,
          year: put.facts.issueDate / 10_000)

        let bundle = try await ledger.connection.listed(namespace: list.namespace, key: list.key)
        let facts = try LightVerifier(genesis: network.genesis).verify(bundle).facts
        let proven = facts.compactMap {
          if case .value(let value) = $0 { value.asset } else { nil }
        }
        #expect(proven == (0..<60).map(recorder.asset(number:)))
        #expect(try await ledger.records(of: "invoice", in: [list]).records.map(\.asset) == proven)

        let stranger = try NodeConnection(url: network.urls[0])
        await #expect(throws: ClientFault.self) {
          try await stranger.listed(namespace: list.namespace, key: list.key)
        }
        await stranger.close()
      }
    }
  }
}
