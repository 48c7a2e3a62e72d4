internal import Foundation
internal import LedgerModel
internal import Wire

/// An event in a block. It only says what to ask: its transaction may never have been committed.
package struct FabricHint: Sendable {
  /// The item of an event that has no list of items.
  package static let wholeEvent: Int = Int(Int32.max)
  private static let mark: [UInt8] = Array("yilian event ".utf8)

  /// The indexes of the transaction in its block, of the item in its event, and of the rule.
  package let index: Int
  package let item: Int
  package let rule: Int
  package let transaction: FabricTransaction
  package let query: Result<[[UInt8]], ForeignFault>
  fileprivate let chaincode: String
  /// The block and `index`, as a record's version has them.
  fileprivate let place: UInt64
  fileprivate let content: [UInt8]
  /// Whether its event has no other item.
  fileprivate let isAlone: Bool

  /// Whether the endorsers read a key as it was before the transaction.
  package func isAfter(_ answer: FabricTransaction) -> Bool {
    let written = Set(transaction.writes(in: chaincode).map(\.key))
    let reads = answer.reads(in: chaincode) + answer.scans(in: chaincode).flatMap(\.found.reads)
    return reads.contains { read in
      written.contains(read.key)
        && (read.version.block, read.version.transaction) < (place >> 32, UInt64(index))
    }
  }

  /// Whether the endorsers missed a key that the transaction wrote. They are behind then, or the
  /// key was deleted since.
  package func isMissing(in answer: FabricTransaction) -> Bool {
    let reads = answer.namespaces(chaincode).flatMap(\.keys.reads)
    let absent = Set(reads.filter { !$0.hasVersion }.map(\.key))
    let scans = answer.scans(in: chaincode).filter(\.hasFound)
    return transaction.writes(in: chaincode).contains { write in
      !write.deletes && (absent.contains(write.key) || scans.contains { $0.misses(write.key) })
    }
  }

  /// The start of the nonce for a query whose reads are older than the event. Ranges and deleted
  /// keys have no version, so the proposal itself names the event's place.
  package func nonce(after answer: FabricTransaction) throws(ForeignFault) -> [UInt8] {
    try answer.newestRead(in: chaincode) ?? 0 < place ? Self.mark + place.bigEndianBytes : []
  }

  static func place(in nonce: [UInt8]) -> UInt64? {
    guard nonce.starts(with: mark), nonce.count > mark.count + 8 else { return nil }
    return nonce.dropFirst(mark.count).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
  }

  /// The transaction's writes under a key that the query names, or its only one.
  package var ownWrites: [FabricResults.Write] {
    let writes = transaction.writes(in: chaincode)
    let arguments = ((try? query.get()) ?? []).dropFirst()
    return writes.filter { write in
      writes.count == 1
        || !arguments.isEmpty && arguments.allSatisfy { write.key.octets.contains($0) }
    }
  }

  /// All that the block says about its record.
  package var clues: [[UInt8]] {
    let writes = isAlone ? transaction.writes(in: chaincode) : ownWrites
    return [content] + writes.flatMap { [$0.key.octets, $0.value.octets] }
  }
}

extension FabricResults.Scan {
  fileprivate func misses(_ key: Data) -> Bool {
    !key.lexicographicallyPrecedes(start) && (end.isEmpty || key.lexicographicallyPrecedes(end))
      && !found.reads.contains { $0.key == key }
  }
}

extension FabricRoot {
  /// The chaincode's events that the mapping collects, in their order.
  package func hints(in block: FabricBlock, by root: TrustRoot) throws(ForeignFault) -> [FabricHint]
  {
    var hints: [FabricHint] = []
    for (index, envelope) in block.envelopes.parts.enumerated() {
      guard let verdict = block.verdict(on: index) else {
        throw ForeignFault(.malformed, "block \(block.head.number) lacks the peer's verdicts")
      }
      guard verdict == 0 else { continue }
      let transaction = try FabricTransaction(
        payload: FabricSigned(foreign: envelope.octets).payload.octets)
      guard transaction.response.action.chaincode.name == chaincode,
        !root.passesOver(transaction.header.transaction)
      else { continue }
      let place = try ProvenEvent.version(block: block.head.number, place: UInt64(index))
      for (rule, collected) in (root.collect ?? []).enumerated() {
        hints += self.hints(in: transaction, at: place, by: collected, rule)
      }
    }
    return hints.sorted { ($0.index, $0.item, $0.rule) < ($1.index, $1.item, $1.rule) }
  }

  private func hints(
    in transaction: FabricTransaction, at place: UInt64, by collected: TrustRoot.Collected,
    _ rule: Int
  ) -> [FabricHint] {
    func hint(_ item: Int, _ content: [UInt8], _ query: Result<[[UInt8]], ForeignFault>, of: Int)
      -> FabricHint
    {
      FabricHint(
        index: Int(place & 0xffff_ffff), item: item, rule: rule, transaction: transaction,
        query: query, chaincode: chaincode, place: place, content: content, isAlone: of == 1)
    }
    let items: [ForeignValue]
    do { items = try transaction.items(for: collected) } catch {
      let payload = transaction.response.action.event.payload.octets
      return [hint(FabricHint.wholeEvent, payload, .failure(error), of: 1)]
    }
    return items.enumerated().map { index, item in
      let query = Result { () throws(ForeignFault) -> [[UInt8]] in
        try ForeignValue.list(collected.query ?? []).filled(from: item).elements?.map(\.argument)
          ?? []
      }
      return hint(index, item.content, query, of: items.count)
    }
  }
}
