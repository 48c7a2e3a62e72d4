internal import BuiltinContracts
internal import Cryptography
package import ForeignChains
internal import Foundation
internal import LedgerClient
internal import SwiftProtobuf
internal import Wire

/// Recorded blocks of a foreign chain, checked without a network.
package struct ForeignBlocks {
  /// What a trust root's mapping makes of one event.
  package struct Mapped: Encodable {
    package var block: UInt64
    package var type: String
    /// Fabric: the query that the router would have endorsed.
    package var query: [String]?
    /// Fabric: from a value that the transaction wrote, which the query need not answer with.
    package var body: ForeignValue?
    package var fileBytes: Int?
  }

  package private(set) var inspection: Inspection
  package private(set) var mapped: [Mapped] = []

  /// - Parameters:
  ///   - file: A block file of Fabric, or a block of FISCO BCOS in JSON.
  ///   - root: With it, signers must be trusted, and events are mapped.
  package init(_ file: [UInt8], receipt: [UInt8]?, root: TrustRoot?) throws(ForeignFault) {
    guard let block = ForeignValue(json: file)?.result else {
      let isJSON = file.drop { $0 <= 0x20 }.starts(with: "{".utf8) && file.allSatisfy { $0 >= 9 }
      guard !isJSON, !file.isEmpty else {
        throw ForeignFault(.malformed, "it is not whole JSON, or has a name twice")
      }
      guard receipt == nil, root?.fisco == nil else {
        throw ForeignFault(
          .malformed, "the receipt or trust root is of FISCO BCOS, the file is not")
      }
      let blocks = try FabricBlock.blocks(in: file)
      inspection = Inspection(fabric: blocks)
      guard let root else { return }
      for block in blocks {
        noting(block.head.number) { (result) throws(ForeignFault) in try result.map(block, root) }
      }
      if mapped.isEmpty, inspection.valid, let last = blocks.last {
        let detail = "it collects no event of these blocks, so no signer was compared with it"
        inspection.note(ForeignFault(.trustRoot, detail), in: last.head.number)
      }
      return
    }
    let receiptJSON = receipt.map { ForeignValue(json: $0)?.result ?? .null }
    guard receiptJSON != .null else {
      throw ForeignFault(.malformed, "the receipt is empty or not whole JSON, or has a name twice")
    }
    if let error = block["error"] ?? receiptJSON?["error"] {
      let text = String(decoding: error.json, as: UTF8.self)
      throw ForeignFault(.malformed, "the node answered with the error \(text)")
    }
    inspection = try Inspection(fisco: block, receipt: receiptJSON)
    guard let root else { return }
    let header = try ForeignHeader(json: block)
    noting(header.number) { (result) throws(ForeignFault) in
      try result.map(header, receiptJSON, root)
    }
  }

  /// Runs a check of a block, and notes its fault in the inspection.
  private mutating func noting(_ block: UInt64, _ check: (inout Self) throws(ForeignFault) -> Void)
  {
    do { try check(&self) } catch { inspection.note(error, in: block) }
  }

  private mutating func map(_ block: FabricBlock, _ root: TrustRoot) throws(ForeignFault) {
    guard let fabric = root.fabric else { return }
    let number = block.head.number
    for hint in try fabric.hints(in: block, by: root) {
      let rule = (root.collect ?? [])[hint.rule]
      let time = Int(clamping: hint.transaction.header.time.seconds)
      _ = try fabric.endorsers(of: hint.transaction, at: time)
      let query = try hint.query.mapError { $0.about(hint.transaction.header.transaction) }.get()
      var shown = Mapped(
        block: number, type: rule.type, query: query.map { String(decoding: $0, as: UTF8.self) })
      // Of several values, only one under a key that the query names can be its answer.
      for written in hint.ownWrites where shown.body == nil {
        let fields = ForeignValue(json: written.value.octets) ?? .bytes(written.value.octets)
        let event = ProvenEvent(supposing: fields, for: rule, in: number)
        (shown.body, shown.fileBytes) = (try? preview(event, root)) ?? (nil, nil)
      }
      mapped.append(shown)
    }
  }

  private mutating func map(_ header: ForeignHeader, _ receipt: ForeignValue?, _ root: TrustRoot)
    throws(ForeignFault)
  {
    guard let fisco = root.fisco else {
      throw ForeignFault(.trustRoot, "it is of Fabric, and the block is of FISCO BCOS")
    }
    _ = try fisco.signers(of: header)
    guard let receipt else { return }
    let read = try ForeignReceipt(json: receipt)
    let proof = try Inspection.proof(in: receipt)
    let hints = try fisco.hints(in: read, of: header, by: root) { proof }
    guard let first = hints.first else { return }
    let evidence = try WholeEvidence(first.evidence, under: root, atMs: 0)
    for hint in hints {
      let rule = (root.collect ?? [])[hint.rule]
      for event in try evidence.events(of: rule.type, log: hint.log) where event.rule == rule {
        guard try event.isRecord else { continue }
        var shown = Mapped(block: header.number, type: rule.type)
        (shown.body, shown.fileBytes) = try preview(event, root)
        mapped.append(shown)
      }
    }
  }

  private func preview(_ event: ProvenEvent, _ root: TrustRoot) throws(ForeignFault) -> (
    body: ForeignValue?, fileBytes: Int?
  ) {
    let record = try ForeignRecord(event, under: root, along: RelayPacket(), suite: SMSuite())
    let body = StandardDocument.fields(of: record.packet.body.octets, type: event.rule.type)
    return (body, record.file.count)
  }
}
