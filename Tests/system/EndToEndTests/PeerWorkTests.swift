import Foundation
import Glibc
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Registered nodes that do what no honest one does.
  @Suite("Peers that make work")
  struct PeerWork {
    /// `YILIAN_FLOOD_SECONDS=60` for the long one.
    private static let seconds =
      ProcessInfo.processInfo.environment["YILIAN_FLOOD_SECONDS"].flatMap { Int($0) } ?? 8

    @Test("Invoices are recorded while an observer floods the validators with old transactions")
    func flood() async throws {
      try await ValidatorNetwork.with(isolated: false, observers: 1) { network in
        try await network.start()
        // Refused and executed: as good as any other transaction to send again.
        let member = try network.identity("finance")
        let call = Transaction.Call(contract: "governance", method: "withdraw", arguments: [])
        try await withThrowingTaskGroup(of: Void.self) { group in
          for _ in 0..<64 {
            group.addTask { _ = try await network.ledger(0).submit([call], by: member) }
          }
          try await group.waitForAll()
        }
        try await network.settle()

        let calm = try await importing(network, from: 0, for: .seconds(Self.seconds) / 2)
        let observer = try FloodingObserver(network, home: network.folder.home(of: "observer-0"))
        var flooded = Duration.zero
        let sent = try await observer.flood {
          // A backlog would build up meanwhile.
          flooded = try await importing(network, from: 1_000, for: .seconds(Self.seconds))
        }
        print("an import takes \(calm), and \(flooded) while \(sent) old batches come")
        #expect(sent > 100 * Self.seconds)
        for node in ValidatorNetwork.all {
          let status = try await network.status(node)
          #expect(status.batches < 5, "node \(node) holds what was ordered before")
        }
      }
    }

    /// Records one invoice after the other.
    /// - Returns: The median of how long that took.
    private func importing(
      _ network: ValidatorNetwork, from first: Int, for duration: Duration
    ) async throws -> Duration {
      let end = ContinuousClock.now + duration
      var times: [Duration] = []
      while times.isEmpty || ContinuousClock.now < end {
        let number = first + times.count
        let file = network.folder.url.appending(path: "\(number).xml")
        try Files.write(Samples.blue(number: number).file, to: file)
        let start = ContinuousClock.now
        try await network.yilian("invoice", "import", file.path)
        times.append(ContinuousClock.now - start)
      }
      return times.sorted()[times.count / 2]
    }

    @Test("A validator that runs twice after its machine was cloned is named by all who meet it")
    func clone() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        await network.stop(3)
        let home = network.folder.url.appending(path: "clone/node-3")
        try FileManager.default.createDirectory(
          at: home.deletingLastPathComponent(), withIntermediateDirectories: true)
        try FileManager.default.copyItem(at: network.folder.home(3), to: home)
        for file in ["genesis.json", "passphrase"] {
          try FileManager.default.copyItem(
            at: network.folder.url.appending(path: file),
            to: home.deletingLastPathComponent().appending(path: file))
        }
        var configuration = try NodeConfiguration(home: home)
        let port = try ValidatorNetwork.basePort()
        (configuration.apiPort, configuration.linkPort) = (port, port + 1_000)
        try configuration.write(home: home)
        try network.launch(3)
        let log = home.appending(path: "node.log")
        let clone = try ChildProcess(Programs.node, ["run", "--home", home.path], log: log)
        defer { clone.send(SIGKILL) }
        let connection = try NodeConnection(url: "http://127.0.0.1:\(port)")
        try await network.eventually("a peer names it") {
          try await network.status(0).why.contains("several processes use the key of node-3")
        }
        try await network.eventually("both processes say so") {
          let (one, other) = (try await network.status(3), try await connection.status())
          return [one, other].allSatisfy {
            $0.why.contains("another process uses this node's key")
          }
        }
        #expect(try String(contentsOf: log, encoding: .utf8).split(separator: "\n").count < 200)
        try await network.record("0001")
        await connection.close()
      }
    }
  }
}
