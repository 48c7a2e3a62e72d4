import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// One validator of four, whose disk changes bytes of its files while the network runs.
  @Suite("Damaged files")
  struct DamagedFiles {
    /// Beginnings or ends of the names of files of each kind.
    private static let kinds = ["CURRENT", "MANIFEST-", ".log", ".blob", ".sst"]
    private static let victim = 3
    private static let advice = "move the data directory away"

    @Test("Whatever file is damaged, the node is as before or says what to do, and nothing is lost")
    func everyKind() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await Crowd.with(network) { crowd in
          for kind in Self.kinds {
            // A start writes out what the log has, so that there are data files of every table.
            await network.kill(Self.victim)
            try network.launch(Self.victim)
            try await crowd.print(through: [Self.victim])

            let files = try damage(kind, network)
            try #require(!files.isEmpty, "no file of kind \(kind)")
            try await crowd.print(through: [0, 1, 2])
            await network.kill(Self.victim)
            try FileManager.default.removeItem(at: network.log(Self.victim))
            try network.launch(Self.victim)
            let outcome = try await mend(network, crowd) ? "data fetched anew" : "mended"
            print("\(files.count) files \(kind) damaged: \(outcome)")
          }
          try await crowd.check()
        }
      }
    }

    @Test("Damage that a client's read meets is logged and repaired without a restart")
    func metByRead() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let (code, number) = try await network.record("0000")
        try await network.settle()
        await network.kill(0)
        try FileManager.default.removeItem(at: network.log(0))
        try network.launch(0)
        try await network.eventually("the search after the start is over") {
          network.logText(0).contains("scan of stored blocks finished")
        }
        try #require(try !damage(".blob", network, of: 0).isEmpty)

        try await network.eventually("it is repaired") {
          try await network.yilian("invoice", "show", code, number, "--as", "finance")
          return network.logText(0).contains("a damaged block is repaired")
        }
        #expect(network.logText(0).contains("a read failed"))
      }
    }

    /// Flips a bit in the middle of every file of a kind, in place, as a disk does.
    private func damage(_ kind: String, _ network: ValidatorNetwork, of node: Int = victim) throws
      -> [URL]
    {
      let files = try FileManager.default.contentsOfDirectory(
        at: network.data(node), includingPropertiesForKeys: nil
      ).filter { $0.lastPathComponent.hasPrefix(kind) || $0.lastPathComponent.hasSuffix(kind) }
      return try files.filter { file in
        let handle = try FileHandle(forUpdating: file)
        defer { try? handle.close() }
        let middle = try handle.seekToEnd() / 2
        try handle.seek(toOffset: middle)
        guard let byte = try handle.read(upToCount: 1)?.first else { return false }
        try handle.seek(toOffset: middle)
        try handle.write(contentsOf: [byte ^ 4])
        return true
      }
    }

    /// Waits until the node has everything again, or says what to do, which is then done.
    /// - Returns: Whether it was told to fetch its data anew.
    private func mend(_ network: ValidatorNetwork, _ crowd: Crowd) async throws -> Bool {
      func saysWhatToDo() -> Bool { network.logText(Self.victim).contains(Self.advice) }
      try await network.eventually("the node is whole again, or says what to do") {
        if saysWhatToDo() { return true }
        return await crowd.isWhole(Self.victim)
      }
      guard saysWhatToDo() else { return false }
      await network.kill(Self.victim)
      let data = network.data(Self.victim)
      try FileManager.default.moveItem(
        at: data, to: data.appendingPathExtension(UUID().uuidString))
      try network.launch(Self.victim)
      try await network.eventually("the node has everything again") {
        await crowd.isWhole(Self.victim)
      }
      return true
    }
  }
}
