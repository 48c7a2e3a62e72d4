import Foundation
import Glibc
import LedgerClient
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Parts of a machine that stop answering.
  @Suite("Hangs")
  struct Hangs {
    @Test("A node whose disk hangs is not ready, and names its disk")
    func disk() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.useFaultyDisks()
        try await network.start()

        try network.disks[3].setSyncMs(600_000)
        try await network.record("0000")

        try await network.eventually("it is not ready") {
          try await network.connections[3].obstacle(within: .seconds(5)).contains("its disk")
        }
      }
    }

    @Test("A validator whose log nobody reads goes on voting, and stops when it is told to")
    func log() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        // A pipe that is full, and whose reader never reads.
        try #require(mkfifo(network.log(3).path, 0o600) == 0)
        let pipe = open(network.log(3).path, O_RDWR | O_NONBLOCK)
        defer { close(pipe) }
        while write(pipe, ".", 1) == 1 {}
        let home = network.folder.home(3).path
        let node = try ChildProcess(
          URL(filePath: "/bin/sh"),
          ["-c", #"exec "$0" run --home "$1" 2>"$1/node.log""#, Programs.node.path, home],
          log: network.folder.url.appending(path: "shell.log"))
        defer { node.send(SIGKILL) }
        for other in [0, 1] { try network.launch(other) }

        try await network.eventually("its vote makes a quorum") {
          try await network.status(0).height > 0
        }
        try await network.record("0000")

        node.send(SIGTERM)
        try await network.eventually("it has stopped") { !node.isRunning }
        #expect(await node.status == 0)
        try FileManager.default.removeItem(at: network.log(3))
      }
    }
  }
}
