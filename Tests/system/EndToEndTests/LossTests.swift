import Testing

extension EndToEnd {
  /// Wires between provinces that lose packets.
  @Suite("Lossy wires")
  struct LossyWires {
    @Test(
      "With 5 % of all packets lost, clients are served, and readers that switch nodes never go back",
      .enabled(Islands.obstacle) { await Islands.arePossible() })
    func loss() async throws {
      try await ValidatorNetwork.with(isolated: true) { network in
        try await network.start()
        try await network.islands?.lose(percent: 5)
        try await Crowd.with(network) { crowd in
          let work = Task { await crowd.work() }
          let readers = (0..<3).map { _ in Task { await crowd.reader.read() } }
          for number in 0..<30 {
            try await crowd.print(through: [number % 4], within: .seconds(10))
          }
          work.cancel()
          for reader in readers { reader.cancel() }
          for reader in readers { #expect(await reader.value > 10) }
          await work.value
          try await crowd.finish()
          try await crowd.check()
        }
        #expect(network.dead.isEmpty)
      }
    }
  }
}
