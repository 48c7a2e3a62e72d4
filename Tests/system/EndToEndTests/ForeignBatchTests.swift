import BuiltinContracts
import Clocks
import Cryptography
import FISCOGateway
import ForeignChains
import ForeignGateway
import ForeignNodes
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire

extension EndToEnd {
  /// One transaction of FISCO BCOS issues the invoices of several patients.
  @Suite("Foreign batches")
  struct ForeignBatches {
    private static let event = "Issued(bytes file)"

    private static func name(_ index: Int) -> [String] { ["46060125", "\(7_000_000_000 + index)"] }

    private static func invoices(_ count: Int) throws -> [[UInt8]] {
      let sample = try ForeignWorld.fixture("invoices/0003-blue-46060125-0719279514.xml")
      let text = String(decoding: sample, as: UTF8.self)
      return (0..<count).map { Array(text.replacing("0719279514", with: name($0)[1]).utf8) }
    }

    @Test("The reader of one invoice gets nothing of the others, and is told whom it believes")
    func reader() async throws {
      try await ForeignWorld.with { world in
        try world.fisco.emit(Self.event, each: Self.invoices(3).map { [.bytes($0)] })
        _ = try await world.invoice(Self.name(2)) { _ in true }
        #expect(try await grant(0, in: world).status == 0)
        #expect(try await saved(0, by: "insurer", in: world) == Saved("owner", holds: [0]))
        #expect(try await saved(1, by: "insurance", in: world) == Saved("owner", holds: [1]))
        let whole = try await saved(1, by: "insurance", in: world, "--with-other-records")
        #expect(whole == Saved("nodes", holds: [0, 1, 2]))
        let kept = ["packet", "open", "fisco:1", "--out", world.folder.appending(path: "out").path]
        #expect(try await world.run(kept + ["--as", "insurer"]).status == 1)
      }
    }

    @Test("600 invoices all arrive, and add at most four times their size to the node")
    func large() async throws {
      try await ForeignWorld.with { world in
        try await world.restart()
        let before = try storedBytes(world)
        let files = try Self.invoices(600)
        try world.fisco.emit(Self.event, each: files.map { [.bytes($0)] })
        let assets = files.indices.map(Self.name).map {
          InvoiceContract.asset(code: $0[0], number: $0[1])
        }
        _ = try await world.waiting {
          try await world.ledger.allValues(of: assets).contains { $0 == nil } ? nil : true
        }
        try await world.restart()
        let (added, size) = (try storedBytes(world) - before, files.joined().count)
        print("600 invoices of \(size) bytes added \(added) bytes")
        #expect(added <= 4 * size)
        #expect(try await saved(599, by: "insurance", in: world).basis == "owner")
      }
    }

    @Test("An invoice that is stored with others is not granted until it is shared again")
    func stored() async throws {
      try await ForeignWorld.with { world in
        let pid = try String(
          contentsOf: world.routerHome.appending(path: "router.pid"), encoding: .utf8)
        kill(try #require(Int32(pid.filter(\.isNumber))), SIGKILL)
        try await depositAsEarlierGateway(Self.invoices(2), in: world)
        let early = try await grant(0, in: world)
        #expect(early.status == 1 && early.error.contains("foreign.other_records"), "\(early)")
        #expect(try await areStoredWithOthers(world) == [true, true])

        // An earlier router's journal does not say that stored invoices were looked for.
        try await world.restart {
          try FileManager.default.removeItem(at: world.routerHome.appending(path: "data"))
        }
        _ = try await world.waiting {
          try await areStoredWithOthers(world) == [false, false] ? true : nil
        }
        #expect(try await grant(0, in: world).status == 0)
        #expect(try await saved(0, by: "insurer", in: world) == Saved("owner", holds: [0]))
      }
    }

    private struct Saved: Equatable {
      let basis: String?
      /// Those of the first three invoices whose numbers are in the file.
      let holds: [Int]

      init(_ basis: String?, holds: [Int]) {
        self.basis = basis
        self.holds = holds
      }
    }

    /// Saves an invoice's evidence, and checks it offline.
    private func saved(
      _ index: Int, by member: String, in world: ForeignWorld, _ options: String...
    )
      async throws -> Saved
    {
      let file = world.folder.appending(path: "evidence-\(UUID())")
      let shown = try await world.run(
        ["invoice", "show"] + Self.name(index) + ["--as", member, "--evidence", file.path] + options
      )
      try #require(shown.status == 0, "\(shown)")
      let verified = try await Programs.yilian(
        "packet", "verify", file.path, "--destination", world.network.genesis.path, "--json")
      let bytes = try Data(contentsOf: file)
      return Saved(
        try verified.json()["provenBy"]["basis"].text,
        holds: (0..<3).filter { bytes.range(of: Data(Self.name($0)[1].utf8)) != nil })
    }

    private func grant(_ index: Int, in world: ForeignWorld) async throws -> Outcome {
      try await world.run(
        ["invoice", "authorise"] + Self.name(index) + ["--grantee", "insurer", "--as", "insurance"])
    }

    private func areStoredWithOthers(_ world: ForeignWorld) async throws -> [Bool] {
      let listed = try await world.run(["channel", "disclosures", "fisco", "--json"])
      try #require(listed.status == 0, "\(listed)")
      let rows = try JSONSerialization.jsonObject(with: Data(listed.output.utf8))
      return try #require(rows as? [[String: Any]]).compactMap { $0["isCurrent"] as? Bool }
    }

    /// Release 4491669e sealed the whole receipt into each of its invoices.
    private func depositAsEarlierGateway(_ files: [[UInt8]], in world: ForeignWorld) async throws {
      try world.fisco.emit(Self.event, each: files.map { [.bytes($0)] })
      let terms = try #require(try await world.ledger.terms("fisco").terms)
      let root = try TrustRoot(decoding: terms.trustRoot.octets)
      let chain = FISCOChain(["first", "second"].map(world.fisco.node), key: nil, clock: .system)
      _ = try await chain.height(under: root)
      for event in try await chain.events(in: 1, under: root) {
        var evidence = try ForeignEvidence(serializedBytes: chain.evidence(for: event, under: root))
        evidence.fisco.log = try #require(UInt32("\(event.place)".split(separator: ":")[3]))
        let proven = try root.events(in: evidence.encoded, of: "invoice.share", atMs: 0)
        let record = try ForeignRecord(
          proven[0], under: root, along: RelayPacket(), suite: world.ledger.suite)
        try await world.deposit(
          InvoiceShare(serializedBytes: record.packet.body), evidence: evidence.encoded,
          over: "fisco",
          as: "\(event.place)")
      }
    }

    /// The library's own text logs and settings hold no record.
    private func storedBytes(_ world: ForeignWorld) throws -> Int {
      let data = world.network.home(0).appending(path: "data")
      return try FileManager.default.subpathsOfDirectory(atPath: data.path)
        .filter { !$0.contains("LOG") && !$0.contains("OPTIONS") }
        .compactMap {
          try data.appending(path: $0).resourceValues(forKeys: [.fileSizeKey]).fileSize
        }
        .reduce(0, +)
    }
  }
}
