import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  @Suite("Bad starts")
  struct BadStarts {
    private typealias Change = (inout NodeConfiguration) -> Void

    @Test("A node that cannot start ends with exit code 1, and says what is wrong and what to do")
    func words() async throws {
      try await TestNetwork.with { network in
        let key = network.folder.url.appending(path: "nist.key").path
        try await Programs.succeed(
          "key", "create", "x", "--suite", "nist", "--out", key,
          "--passphrase-file", network.folder.passphrase.path)
        let good = try NodeConfiguration(home: network.home)
        let taken = "another process listens at 127.0.0.1:"
        let cases: [(words: String, change: Change)] = [
          ("it is of suite nist, the chain's is intl: make one with", { $0.key = key }),
          ("keys: it is a folder", { $0.key = "../keys" }),
          ("restore the file that 'yilian key create' made", { $0.key = "../genesis.json" }),
          ("cannot read /nonexistent", { $0.passphrase = "/nonexistent" }),
          ("linkPort is 84000: use 1 to 65535", { $0.linkPort = 84_000 }),
          ("apiPort is 0: use 1 to 65535", { $0.apiPort = 0 }),
          ("port of p is 70000: use 1 to 65535", { $0.peers = [peer(70_000)] }),
          (
            "the key of peer p is not a public key of suite intl",
            { $0.peers = [peer(1, key: "zz")] }
          ),
          ("networkDelayMs is -1: use 1 to 60000", { $0.networkDelayMs = -1 }),
          ("tlsCertificate and tlsKey go together", { $0.tlsKey = "key.pem" }),
          (taken, { $0.apiPort = good.linkPort }),
          (
            "198.51.100.1:\(good.linkPort) is not an address of this machine",
            {
              $0.linkHost = "198.51.100.1"
            }
          ),
          ("/proc/data", { $0.data = "/proc/data" }),
        ]
        for (words, change) in cases {
          var configuration = good
          change(&configuration)
          try configuration.write(home: network.home)
          let outcome = try await Programs.run(
            Programs.node, ["run", "--home", network.home.path])
          #expect(outcome.status == 1, "\(words): \(outcome)")
          #expect(outcome.error.contains(words), "\(words): \(outcome)")
        }
        try good.write(home: network.home)
        let file = network.home.appending(path: NodeConfiguration.fileName)
        let text = String(decoding: try Files.read(file), as: UTF8.self)
        let misspelt = text.replacingOccurrences(of: "{\n", with: "{\n  \"archve\" : \"a\",\n")
        try Files.write(Array(misspelt.utf8), to: file)
        let outcome = try await Programs.run(Programs.node, ["run", "--home", network.home.path])
        #expect(outcome.status == 1 && outcome.error.contains("no field 'archve'"), "\(outcome)")
        try good.write(home: network.home)
        try await network.start()
      }
    }

    @Test("Keys open with their new passphrase alone, and a wrong old one changes none")
    func passphrase() async throws {
      try await TestNetwork.with { network in
        let (old, new) = (network.folder.passphrase, network.folder.url.appending(path: "new"))
        let keys = [
          network.home.appending(path: "node.key"),
          network.folder.keys.appending(path: "finance.key"),
        ]
        let before = try keys.map { try Files.read($0) }
        func change(from file: URL) async throws -> Outcome {
          try await Programs.run(
            Programs.yilian,
            ["key", "change-passphrase"] + keys.map(\.path) + [
              "--passphrase-file", file.path, "--new-passphrase-file", new.path,
            ])
        }
        let refused = try await change(from: network.folder.genesis)
        #expect(refused.status == 1 && refused.error.contains("does not open"), "\(refused)")
        #expect(try keys.map { try Files.read($0) } == before)
        let changed = try await change(from: old)
        #expect(changed.status == 0, "\(changed)")
        // Only a passphrase that the network drew itself goes without work.
        #expect(try Files.passphrase(in: old).count == 48)
        for (key, drawn) in zip(keys, before) {
          #expect(String(decoding: drawn, as: UTF8.self).contains("memory-bytes: 8192\n"))
          #expect(try String(contentsOf: key, encoding: .utf8).contains("memory-bytes: 67108864\n"))
        }
        let late = try await Programs.run(Programs.node, ["run", "--home", network.home.path])
        #expect(late.status == 1, "\(late)")
        try Files.write(try Files.read(new), to: old, isSecret: true)
        try await network.start()
      }
    }

    @Test("A node that may open too few files does not start, and says what to raise")
    func fewFiles() async throws {
      try await TestNetwork.with { network in
        let outcome = try await Programs.run(
          URL(filePath: "/bin/sh"),
          [
            "-c", #"ulimit -n 400; exec "$0" run --home "$1""#, Programs.node.path,
            network.home.path,
          ])
        #expect(outcome.status == 1, "\(outcome)")
        #expect(outcome.error.contains("may open 400 files and needs 576"), "\(outcome)")
        #expect(outcome.error.contains("LimitNOFILE"), "\(outcome)")
      }
    }

    private func peer(_ port: Int, key: String? = nil) -> NodeConfiguration.Peer {
      NodeConfiguration.Peer(name: "p", host: "127.0.0.1", port: port, key: key)
    }
  }
}
