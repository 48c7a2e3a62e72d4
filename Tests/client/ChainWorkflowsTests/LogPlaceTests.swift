import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import LightVerifier
import SwiftProtobuf
import Synchronization
import TestLedger
import Testing
import Wire

/// A node that answers status and headers, from a history that a test can replace.
private final class HeaderNode: Sendable {
  let world: TestWorld
  let held = Mutex<(ledger: Ledger?, from: UInt64)>((nil, 1))

  init() throws { world = try TestWorld() }

  /// Serves one block for each key, and one that commits to them. Equal keys give equal blocks.
  func serve(_ keys: [String], from: UInt64 = 1) throws {
    var chain = try TestLedger(world)
    for key in keys { _ = try key.isEmpty ? chain.run([]) : chain.put((key, "text")) }
    try chain.run([])
    let ledger = chain.ledger
    held.withLock { $0 = (ledger, from) }
  }

  var client: RemoteLedger {
    let connection = NodeConnection { (path, _, _, _) throws(ClientFault) in
      guard let bytes = try? self.answer(path) else { throw .protocolViolation(reason: path) }
      return bytes
    }
    return RemoteLedger(connection: connection, genesis: world.genesis)
  }

  private func answer(_ path: String) throws -> [UInt8] {
    let (held, from) = held.withLock { $0 }
    let ledger = try #require(held)
    guard let height = path.firstMatch(of: #/from=(\d+)/#).flatMap({ UInt64($0.1) }) else {
      return try WireStatusResponse.with {
        $0.height = ledger.executed.height
        $0.heldFrom = from
      }.serializedBytes()
    }
    return try WireHeadersResponse.with {
      $0.headers = height < from ? [] : try ledger.headers(from: height, limit: 1).map(\.wire)
    }.serializedBytes()
  }
}

@Suite("A follower's place in the log") struct LogPlaceTests {
  private let node: HeaderNode
  private let keys = (0..<24).map { "k\($0)" }

  init() throws { node = try HeaderNode() }

  /// The place of a follower that has seen each block, and the log's size after each.
  private func follow(_ keys: [String]) async throws -> (LogPlace, sizes: [UInt64]) {
    var (place, sizes) = (LogPlace(), [UInt64]())
    for count in 1...keys.count {
      try node.serve(Array(keys.prefix(count)))
      let found = try await place.confirmed(by: node.client)
      try #require(!found.wentBack)
      place = found.place.advanced(to: found.newest.logSize, under: found.newest)
      sizes.append(place.position)
    }
    return (place, sizes)
  }

  @Test(
    "After a restore and more growth, it resumes before the loss and repeats less than was lost")
  func restored() async throws {
    let (place, sizes) = try await follow(keys)
    #expect(place.marks.count < 12)
    for kept in [1, 12, 20, 23] {
      try node.serve(keys.prefix(kept) + [""] + (0..<26).map { "other\($0)" })
      let found = try await place.confirmed(by: node.client)
      let common = sizes[kept - 1]
      #expect(found.wentBack && found.newest.logSize > place.position)
      try #require(found.place.position <= common)
      #expect(common - found.place.position <= place.position - common + 2)
    }
  }

  @Test("A node that is behind is refused, and is not taken for a restored chain")
  func behind() async throws {
    let (place, _) = try await follow(Array(keys.prefix(4)))
    try node.serve(Array(keys.prefix(2)))
    await #expect(throws: LedgerClientFault.notProven(.tooOld(wanted: 5, proven: 3))) {
      try await place.confirmed(by: node.client)
    }
  }

  @Test("A snapshot confirms a place at its own log, and no earlier one")
  func snapshot() async throws {
    let (place, _) = try await follow(["a"])
    try node.serve(["a", "", "", "b", "c"], from: 4)
    #expect(try await place.confirmed(by: node.client).place.position == place.position)
    try node.serve(["a", "", "", "b", "c"], from: 5)
    await #expect(throws: LogNotHeld.self) { try await place.confirmed(by: node.client) }
  }

  @Test("A file with a bare position is trusted, and never read as beyond its history")
  func files() async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let file = folder.appending(path: "position")
    let cursor = LogCursor(file: file)
    try Data("2".utf8).write(to: file)
    try node.serve(["a", "b"])
    let found = try await cursor.read().confirmed(by: node.client)
    #expect(!found.wentBack && found.place.position == 2 && found.place.marks == [found.newest])
    try cursor.write(found.place)
    #expect(try cursor.read() == found.place && Data(contentsOf: file) == Data("2".utf8))
    try Data("900".utf8).write(to: file)
    #expect(cursor.read().position == found.newest.logSize)
  }
}
