import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import NetworkLayout
import Testing

extension EndToEnd {
  @Suite("Long histories")
  struct LongHistories {
    @Test("A history of several pages is proven to the client, by the command and from a file")
    func pages() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let recorder = try await Recorder(network.ledger, network.identity("finance"))
        let put = try recorder.put(number: 1)
        _ = try await network.ledger.submit(
          [put.call], attachments: put.attachments, by: recorder.identity)
        let prints = Array(repeating: recorder.print(number: 1).call, count: 3_000)
        _ = try await network.ledger.submit(prints, by: recorder.identity)

        let asset = recorder.asset(number: 1)
        let trail = try #require(try await network.ledger.trail(of: asset).fact)
        #expect(trail.isComplete && trail.events.count == 3_001)
        let newest = try #require(try await network.ledger.trail(of: asset, most: 5).fact)
        #expect(newest.events.count == Limits.trailPageEvents)

        let name = [Samples.code, Samples.number(1)]
        let file = network.folder.url.appending(path: "long.bundle").path
        let few = try await network.yilian(
          "invoice", "trail", name[0], name[1], "--limit", "5", "--json")
        #expect(try few.json()["events"].all.count == 5)
        #expect(try few.json()["complete"].bool == false)
        let all = try await network.yilian(
          "invoice", "trail", name[0], name[1], "--bundle", file, "--json")
        #expect(try all.json()["events"].all.count == 3_001)
        let offline = try await Programs.yilian(
          "verify", file, "--genesis", network.folder.genesis.path)
        #expect(offline.status == 0)
        #expect(offline.output.contains("all 3001 events of its history"))
      }
    }
  }
}
