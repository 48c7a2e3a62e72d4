import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerModel
import LightVerifier
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import LedgerClient
@testable import MemoryNation
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest)) struct KnownEpochTests {
  private let chain: MemoryChain
  private let client: WatchedClient

  init() throws {
    chain = try MemoryChain()
    client = WatchedClient(of: chain)
  }

  @discardableResult
  private func prove(by other: WatchedClient? = nil) async throws -> WireProofBundle {
    try await (other ?? client).ledger.value(of: ChainSettings.asset).bundle
  }

  private func expectWhole(_ bundle: WireProofBundle, links: Int) throws {
    #expect(bundle.epochs.count == links)
    _ = try LightVerifier(genesis: chain.ledger.genesis).verify(bundle)
  }

  private func expectUnproven() async {
    let fault = await #expect(throws: LedgerClientFault.self) { try await prove() }
    if case .notProven = fault {} else { Issue.record("\(String(describing: fault))") }
  }

  @Test("A client's second proof after 30 decisions has no link on the wire, and all when saved")
  func secondProof() async throws {
    try chain.age(by: 30)
    let first = try await client.cost { try await prove() }
    let second = try await client.cost { try await expectWhole(prove(), links: 30) }
    #expect(first.bytes > 10_000 && second.bytes <= 1_200 && second.requests == 1)
    try chain.age(by: 1)
    let third = try await client.cost { try await expectWhole(prove(), links: 31) }
    #expect(third.bytes <= 2_200 && third.requests == 1)
  }

  @Test("Trails, receipts, contents and a bare connection's answers are whole too")
  func otherProofs() async throws {
    try await chain.recordInvoice()
    try chain.age(by: 2)
    let (session, asset) = (client["insurance"], MemoryChain.invoiceAsset)
    let use = try await session.open([asset], for: "review", by: nil)
    let trail = try await session.ledger.trail(of: asset)
    let id = try #require(trail.fact?.events.first?.transactionID)
    let sealed = try await session.ledger.sealed(
      SealedName(record: asset, attachment: nil, use: use), by: session.identity,
      timeMs: chain.clock.nowMs())
    let bundles = try await [
      trail.bundle, sealed.bundle, session.ledger.provenReceipts(of: id).bundle,
      session.ledger.connection.asset(namespace: asset.namespace, key: asset.key),
    ]
    for bundle in bundles { try expectWhole(bundle, links: 2) }
  }

  @Test("A node of an older release sends all links, and is believed as before")
  func olderNode() async throws {
    try chain.age(by: 3)
    let older = WatchedClient(of: chain, isOlder: true)
    for _ in 1...2 { try await expectWhole(prove(by: older), links: 3) }
  }

  @Test("A query that names an unknown or a future epoch gets the whole proof")
  func unknownAndFuture() async throws {
    try chain.age(by: 2)
    let behind = try chain.copy(rules: BuiltinContracts.rules)
    try chain.age(by: 1)
    try await prove()
    let future = try #require(client.ledger.verifier.epochs.known)
    for named in [future, KnownEpoch(after: chain.ledger.genesis.chainID)] {
      var node = behind.ledger.connection
      node.knownEpoch = named
      let asset = ChainSettings.asset
      try await expectWhole(node.asset(namespace: asset.namespace, key: asset.key), links: 2)
    }
  }

  @Test("A client sees that another header has ended an epoch that it knows")
  func otherHistory() async throws {
    chain.backUp()
    try chain.age(by: 1)
    try await prove()
    try await chain.restore()
    try await chain.recordInvoice()
    try chain.age(by: 1)
    await expectUnproven()
  }

  @Test("A node that leaves out a new link proves nothing", arguments: 0..<3)
  func leftOut(place: Int) async throws {
    try await refuse { $0.epochs.remove(at: place) }
  }

  @Test("A node that alters a new link proves nothing", arguments: 0..<3)
  func altered(part: Int) async throws {
    try await refuse { Self.alter(part, of: &$0.epochs[1]) }
  }

  @Test("An altered copy of a known link is refused, or else is not kept", arguments: 0..<3)
  func alteredAgain(part: Int) async throws {
    try chain.age(by: 2)
    let links = try await prove().epochs
    client.lie.value = { bundle in
      bundle.epochs = links
      Self.alter(part, of: &bundle.epochs[1])
    }
    // The header is known to be final, whatever certificate comes with it.
    if part == 2 { #expect(try await prove().epochs == links) } else { await expectUnproven() }
  }

  private func refuse(_ lie: @escaping @Sendable (inout WireProofBundle) -> Void) async throws {
    try chain.age(by: 1)
    try await prove()
    try chain.age(by: 3)
    client.lie.value = lie
    await expectUnproven()
    client.lie.value = nil
    try await expectWhole(prove(), links: 4)
  }

  private static func alter(_ part: Int, of link: inout WireEpochLink) {
    switch part {
    case 0: link.validators[0].name += "x"
    case 1: link.last.header[link.last.header.count / 3] ^= 1
    default: link.last.finalization.signatures[0][5] ^= 1
    }
  }
}
