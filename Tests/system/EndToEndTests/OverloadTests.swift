import Testing

extension EndToEnd {
  /// More clients than the nodes can serve.
  @Suite("Overload")
  struct Overload {
    @Test("Within ten seconds after an overload, clients are served as fast as before it")
    func passes() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await Crowd.with(network) { crowd in
          let before = try await median(of: crowd)
          let end = ContinuousClock.now + .seconds(10)
          while ContinuousClock.now < end {
            await withTaskGroup { tasks in
              for node in ValidatorNetwork.all {
                tasks.addTask { _ = try? await crowd.flood(150, at: node) }
              }
            }
          }
          try await network.eventually("clients are served as before", within: .seconds(10)) {
            try await median(of: crowd) < before * 2 + .milliseconds(50)
          }
        }
        #expect(network.dead.isEmpty)
      }
    }

    private func median(of crowd: Crowd) async throws -> Duration {
      var times: [Duration] = []
      for number in 0..<11 { times.append(try await crowd.print(through: [number % 4])) }
      return times.sorted()[5]
    }
  }
}
