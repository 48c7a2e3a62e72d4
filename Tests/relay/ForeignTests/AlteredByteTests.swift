import BuiltinContracts
import Cryptography
import ForeignChains
import ForeignNodes
import Foundation
import GatewayKit
import LedgerClient
import SwiftProtobuf
import TestSupport
import Testing
import Wire
import Workflows

/// `YILIAN_MUTATIONS` sets how many altered inputs each verifier gets.
@Suite("Altered bytes of foreign chains")
struct AlteredByteTests {
  private let rounds =
    ProcessInfo.processInfo.environment["YILIAN_MUTATIONS"].flatMap { Int($0) } ?? 300

  private func mutations(of bytes: [UInt8], _ check: ([UInt8]) throws -> Void) rethrows {
    var random = SeededGenerator(seed: 34)
    for _ in 0..<rounds {
      var altered = bytes
      let place = Int.random(in: bytes.indices, using: &random)
      switch Int.random(in: 0..<6, using: &random) {
      case 0: altered.removeSubrange(place...)
      case 1: altered.remove(at: place)
      case 2: altered.insert(contentsOf: [UInt8](repeating: 0xff, count: 9) + [1], at: place)
      default: altered[place] ^= UInt8.random(in: 1...255, using: &random)
      }
      try check(altered)
    }
  }

  private func evidence(_ rig: ForeignRig<some RiggedChain>) async throws {
    try rig.offer([rig.notice(1)])
    let (evidence, root) = (try await rig.all()[0].evidence, try rig.root)
    let honest = try root.events(in: evidence, of: "notice", atMs: rig.nowMs())[0]
    var refused = 0
    mutations(of: evidence) { altered in
      guard let event = try? root.events(in: altered, of: "notice", atMs: rig.nowMs())[0] else {
        refused += 1
        return
      }
      #expect(event.fields == honest.fields && event.version == honest.version)
    }
    #expect(refused > rounds * 9 / 10)
  }

  @Test("Evidence of Fabric never proves another record")
  func fabric() async throws { try await evidence(ForeignRig(MemoryFabric())) }

  @Test("Evidence of FISCO BCOS never proves another record", arguments: FISCOSuite.allCases)
  func fisco(_ suite: FISCOSuite) async throws {
    try await evidence(ForeignRig(MemoryFISCO(suite)))
  }

  @Test("A Fabric block with other transactions or another header is found out")
  func fabricBlock() throws {
    let file = try Data(contentsOf: recordedFolder.appending(path: "fabric.blockfile")).octets
    let block = try #require(
      FabricBlock.blocks(in: file).min { $0.encoded.count < $1.encoded.count })
    #expect(try ForeignBlocks(block.encoded, receipt: nil, root: nil).inspection.valid)
    try mutations(of: block.encoded) { altered in
      guard (try? ForeignBlocks(altered, receipt: nil, root: nil))?.inspection.valid == true else {
        return
      }
      let read = try FabricBlock(foreign: altered)
      #expect(read.head == block.head && read.envelopes == block.envelopes)
    }
    mutations(of: Array(file.prefix(64))) {
      #expect((try? FabricBlock.blocks(in: $0))?.isEmpty != false)
    }
  }

  @Test(
    "A FISCO BCOS block or receipt with another hashed field is found out",
    arguments: FISCOSuite.allCases)
  func fiscoBlock(_ suite: FISCOSuite) throws {
    let chain = try MemoryFISCO(suite)
    _ = try chain.add(key: "k", matter: "m", file: [1])
    func ask(_ method: String, _ first: ForeignValue) throws -> ForeignValue {
      try chain.node("second").call(method, [.null, .null, first, .flag(true)])
    }
    let block = try ask("getBlockByNumber", .number("1"))
    let receipt = try ask("getTransactionReceipt", #require(block["transactions"]?["1"]))
    let honest = try ForeignBlocks(block.json, receipt: receipt.json, root: ForeignRig(chain).root)
    #expect(
      honest.inspection.faults == [] && honest.mapped.map { $0.body?["matter"] } == [.text("m")])
    func check(_ blockBytes: [UInt8], _ receiptBytes: [UInt8]) {
      guard let found = try? ForeignBlocks(blockBytes, receipt: receiptBytes, root: nil).inspection,
        found.valid
      else { return }
      #expect(found.blocks[0].hash == honest.inspection.blocks[0].hash)
      #expect(found.receipt?.hash == honest.inspection.receipt?.hash)
    }
    guard case .fields(var emptied) = block else { throw ForeignFault(.malformed, "no block") }
    emptied["transactions"] = .list([])
    let hidden = try ForeignBlocks(ForeignValue.fields(emptied).json, receipt: nil, root: nil)
    #expect(hidden.inspection.faults.map { $0.contains("txsRoot") } == [true])
    mutations(of: block.json) { check($0, receipt.json) }
    mutations(of: receipt.json) { check(block.json, $0) }
  }
}
