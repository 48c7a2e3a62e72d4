import Foundation
import FoundationNetworking
import LedgerClient
import NetworkLayout
import Testing

extension EndToEnd {
  /// What load balancers and monitors hear of real nodes.
  @Suite("Readiness")
  struct Readiness {
    @Test(
      "A node is ready while it can get something recorded, and its metrics have what alerts need")
    func ready() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let url = network.ledger(0).connection.url
        @Sendable func get(_ path: String) async throws -> (status: Int?, text: String) {
          let (body, response) = try await URLSession.shared.data(
            from: #require(URL(string: url + path)))
          return ((response as? HTTPURLResponse)?.statusCode, String(decoding: body, as: UTF8.self))
        }
        try await network.eventually("it is ready") { try await get("/readyz").status == 200 }
        let metrics = try await get("/metrics").text
        for name in ["disk_free_bytes", "clock_behind", "validator_silent_views"] {
          #expect(metrics.contains("\nyilian_\(name)"), "\(name)")
        }
        #expect(metrics.contains("\nprocess_open_fds "))

        for node in [2, 3] { await network.kill(node) }
        try await network.eventually("it is not") { try await get("/readyz").status == 503 }
        #expect(try await get("/healthz").status == 200)
        let status = try await Programs.run(Programs.yilian, ["network", "status", "--node", url])
        #expect(status.output.contains("not ready"), "\(status)")

        try network.launch(2)
        try await network.eventually("it is ready again") { try await get("/readyz").status == 200 }
      }
    }
  }
}
