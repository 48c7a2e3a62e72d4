internal import Foundation
internal import Wire

/// An event in a block. It only says what to ask: its transaction may never have been committed.
package struct FabricHint: Sendable {
  /// The indexes of the transaction in its block, of the item in its event, and of the rule.
  package let index: Int
  package let item: Int
  package let rule: Int
  package let transaction: FabricTransaction
  package let query: [[UInt8]]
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
      let id = transaction.header.transaction
      guard transaction.response.action.chaincode.name == chaincode, !root.passesOver(id) else {
        continue
      }
      do throws(ForeignFault) {
        for (rule, collected) in (root.collect ?? []).enumerated() {
          hints += try transaction.queries(for: collected).enumerated().map {
            FabricHint(index: index, item: $0, rule: rule, transaction: transaction, query: $1)
          }
        }
      } catch {
        throw error.about(id)
      }
    }
    return hints.sorted { ($0.index, $0.item, $0.rule) < ($1.index, $1.item, $1.rule) }
  }
}
