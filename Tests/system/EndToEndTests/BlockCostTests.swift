import Foundation
import Testing
import Wire

extension EndToEnd {
  /// Counts, unlike times, show a new sync or wake-up on a busy machine too.
  @Suite("What a block costs")
  struct BlockCost {
    /// For each block and node, with one client. Usual are 2, 19, 11 and 24; on a slow machine
    /// the certificates of every block are due (N11).
    private static let bounds = ["syncs": 2.3, "writes": 28, "reads": 20, "waits": 38]

    @Test("A block takes two syncs of each validator, and few other system calls")
    func systemCalls() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.useFaultyDisks()
        try await network.start()
        try await Crowd.with(network) { crowd in
          let (first, before) = (try await network.status(0).height, try counts(network))
          for _ in 0..<100 { try await crowd.printWithoutRetry(through: 0) }
          let (last, after) = (try await network.status(0).height, try counts(network))
          for (name, bound) in Self.bounds {
            let all = after[name, default: 0] - before[name, default: 0]
            let each = Double(all) / Double(last - first) / Double(ValidatorNetwork.count)
            print("\(name) for each block and node: \(each)")
            #expect(1...bound ~= each, "\(name)")
          }
        }
      }
    }

    /// Of all nodes since their start.
    private func counts(_ network: ValidatorNetwork) throws -> [String: Int] {
      var counts = ["syncs": try network.disks.reduce(0) { try $0 + $1.syncCount() }]
      for process in ValidatorNetwork.all.map(network.processFolder) {
        counts["reads", default: 0] += number("syscr", in: "\(process)/io")
        counts["writes", default: 0] += number("syscw", in: "\(process)/io")
        for thread in try FileManager.default.contentsOfDirectory(atPath: "\(process)/task") {
          counts["waits", default: 0] += number(
            "voluntary_ctxt_switches", in: "\(process)/task/\(thread)/status")
        }
      }
      return counts
    }

    private func number(_ name: String, in path: String) -> Int {
      let lines = ((try? String(contentsOfFile: path, encoding: .utf8)) ?? "").split(
        separator: "\n")
      return lines.first { $0.hasPrefix(name) }.flatMap { Int($0.filter(\.isNumber)) } ?? 0
    }
  }
}
