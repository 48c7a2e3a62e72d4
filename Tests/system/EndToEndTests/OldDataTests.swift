import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Validators whose data is older than their last vote.
  @Suite("Old data")
  struct OldData {
    @Test(
      "An old copy of a home that is put back makes no second block where one was acknowledged",
      arguments: [false, true])
    func copyPutBack(overTheHome: Bool) async throws {
      try await ValidatorNetwork.with(isolated: false, count: 3) { network in
        try await network.start()
        try await network.record("0000")
        for node in 0..<3 { await network.stop(node) }
        let home = network.folder.home(0)
        let copy = network.folder.url.appending(path: "copy")
        try await copyAll(home, copy)

        // Two of three are a quorum: this is recorded, acknowledged and proven.
        for node in [0, 1] { try network.launch(node) }
        try await network.eventually("both are linked") {
          try await network.status(0).reachable == 2
        }
        let (code, number) = try await network.record("0001")
        let height = try await network.status(0).height
        try await network.eventually("node-1 has it too") {
          try await network.status(1).height >= height
        }
        let hashes = try await hashes(network, 1, upTo: height)
        for node in [0, 1] { await network.stop(node) }

        try FileManager.default.removeItem(at: overTheHome ? network.data(0) : home)
        _ = try await Programs.run(URL(filePath: "/bin/cp"), ["-aT", copy.path, home.path])
        for node in [0, 2] { try network.launch(node) }
        try await network.eventually("node-0 says that it does not vote") {
          try await network.status(0).why.contains("does not vote, as its data may be older")
        }
        // Far longer than a block takes.
        try await Task.sleep(for: .seconds(5))
        for node in [0, 2] { #expect(try await network.status(node).height < height) }

        try network.launch(1)
        try await network.eventually("node-0 votes again") {
          try await !network.status(0).why.contains("does not vote")
        }
        try await network.settle()
        for node in 0..<3 {
          #expect(try await self.hashes(network, node, upTo: height) == hashes)
        }
        try await network.yilian("invoice", "show", code, number)
        #expect(network.dead.isEmpty)
      }
    }

    @Test("A killed node votes at once, one that lost its log waits, two that lost all name a way")
    func losses() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await network.record("0000")
        let notice = "the data may be older than this node's last vote"
        await network.kill(3)
        try network.launch(3)
        await network.kill(2)
        // Three of four are left: this needs the vote of the node that was killed.
        try await network.record("0001")
        #expect(!network.logText(3).contains(notice))
        try network.launch(2)

        await network.kill(3)
        let files = try FileManager.default.contentsOfDirectory(
          at: network.data(3), includingPropertiesForKeys: nil)
        for log in files where log.pathExtension == "log" {
          try FileManager.default.removeItem(at: log)
        }
        try network.launch(3)
        try await network.eventually("it notices, and takes part again") {
          network.logText(3).contains(notice)
            && network.logText(3).contains("this node takes part again")
        }

        for node in 0..<4 { await network.stop(node) }
        for node in [2, 3] { try FileManager.default.removeItem(at: network.data(node)) }
        for node in 0..<4 { try network.launch(node) }
        for node in [2, 3] {
          try await network.eventually("node \(node) says which file helps") {
            try await network.status(node).why.contains(
              "never-voted in the home of node-2 and of no other")
          }
        }
        await network.stop(2)
        try NeverVoted(home: network.folder.home(2)).write()
        try network.launch(2)
        try await network.record("0002")
        try await network.eventually("node-3 takes part again by itself") {
          try await !network.status(3).why.contains("does not vote")
        }
        try await network.settle()
        #expect(network.dead.isEmpty)
      }
    }

    private func copyAll(_ folder: URL, _ copy: URL) async throws {
      let copied = try await Programs.run(
        URL(filePath: "/bin/cp"), ["-a", folder.path, copy.path])
      try #require(copied.status == 0, "\(copied)")
    }

    private func hashes(
      _ network: ValidatorNetwork, _ node: Int, upTo height: UInt64
    ) async throws -> [String] {
      // Not every node has the certificate of the same block: some more come along.
      let page = try await network.connections[node]
        .headers(from: 1, limit: Int(height) + 8).headers
      return try network.ledger(node).verifier.verify(page).prefix(Int(height)).map(\.hash.hex)
    }
  }
}
