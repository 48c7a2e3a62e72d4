import Foundation
import Testing
import Wire

extension EndToEnd {
  /// One of four validators is dead and the network between the others is slow for a while.
  @Suite("A slow phase")
  struct SlowPhase {
    /// `YILIAN_SLOW_SECONDS=30` for the long one.
    static let seconds =
      ProcessInfo.processInfo.environment["YILIAN_SLOW_SECONDS"].flatMap { Int($0) } ?? 12

    /// What an operator may expect; more here, since machines that run tests are busy.
    private static let patience = Duration.seconds(20)

    @Test(
      "A chain whose messages took 700 ms records the next invoice at once when they are quick again",
      arguments: [false, true])
    func recovers(restartsAll: Bool) async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        let wires = try await SlowWires(network)
        try await network.start()
        let invoice = try await network.record("0010")
        await network.kill(3)

        wires.delayMs = 700
        let clients = Task {
          // Work makes leaders hurry, and gives up views.
          while !Task.isCancelled {
            _ = try? await network.run([
              "invoice", "print", invoice.code, invoice.number, "--as", "finance",
            ])
          }
        }
        try await Task.sleep(for: .seconds(Self.seconds))
        clients.cancel()
        wires.delayMs = 0
        if restartsAll {
          for node in 0..<3 {
            await network.kill(node)
            try network.launch(node)
          }
        }

        let healed = ContinuousClock.now
        try await network.eventually("the nodes answer", within: Self.patience) {
          for node in 0..<3 { _ = try await network.status(node) }
          return true
        }
        try await network.record("0013")
        let time = ContinuousClock.now - healed
        print("slow phase of \(Self.seconds) s, restarted \(restartsAll): recorded after \(time)")
        #expect(time < Self.patience)
        #expect(network.dead.isEmpty)
      }
    }
  }
}
