internal import Cryptography
package import ForeignChains
package import ForeignGateway
internal import Foundation
package import GatewayKit
internal import SwiftProtobuf
internal import Wire

extension FISCOChain {
  /// Blocks for which a transaction stays valid; nodes take up to 1,000.
  private static let validBlocks: UInt64 = 500
  private static let poolIsFull: Int = 10_002
  /// The node has this nonce or this transaction already, or its last block has passed.
  private static let harmless: Set<Int> = [10_000, 10_001, 10_004, 10_005]
  private static let reverted: UInt32 = 16

  package func submit(
    _ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot,
    keep: (WireGatewayAttempt) async throws -> Void
  ) async throws -> GatewayOutcome {
    let fisco = try root.fiscoPart
    // First: a receipt that is missing afterwards is missing at this height.
    let height = try await height(under: root)
    var attempt = earlier ?? WireGatewayAttempt()
    var isOver = earlier == nil
    if let earlier {
      let receipt = try await provenReceipt(of: earlier, fisco)
      // A failure without a known cause had no effect, and may not recur.
      if let receipt, let outcome = try? judge(receipt, of: call) { return outcome }
      isOver = receipt != nil || height > earlier.lastBlock
      if isOver, receipt == nil, try await isConfirmed(call, fisco) { return .done }
      if isOver { attempt.number += 1 }
    }
    if isOver {
      guard !call.isLate else { return .refused(.late) }
      attempt = try sign(call, attempt: attempt.number, until: height + Self.validBlocks, fisco)
      try await keep(attempt)
    }
    try await send(attempt, fisco)
    return try await provenReceipt(of: attempt, fisco).map { try judge($0, of: call) } ?? .pending
  }

  private func sign(_ call: ForeignCall, attempt number: UInt32, until: UInt64, _ fisco: FISCORoot)
    throws -> WireGatewayAttempt
  {
    let suite = fisco.cryptography
    guard let key, key.curve == suite.curve else {
      throw GatewayFault.violation(
        reason: "key in router.json must name an account's key on \(suite.curve.rawValue)")
    }
    let transaction = FISCOTransaction(
      chain: fisco.chain, group: fisco.group, blockLimit: until,
      nonce: call.nonce(ofAttempt: number).map { "\(100 + Int($0))" }.joined(),
      to: "0x" + fisco.address, input: try input(call.arguments, suite))
    let hash = transaction.hash(suite)
    var attempt = WireGatewayAttempt()
    (attempt.number, attempt.id, attempt.lastBlock) = (number, hash.hex, until)
    attempt.transaction = try transaction.encoded(
      hash: hash, signature: suite.sign(hash, with: key)
    ).data
    return attempt
  }

  private func input(_ call: [ForeignValue], _ suite: FISCOSuite) throws(ForeignFault) -> [UInt8] {
    let function = try Solidity(call.first?.text ?? "")
    return try function.topic(suite).prefix(4) + function.encode(Array(call.dropFirst()))
  }

  /// The node answers when the transaction is in a block.
  private func send(_ attempt: WireGatewayAttempt, _ fisco: FISCORoot) async throws {
    var (code, reason) = (0, "")
    do {
      let answer = try await node.ask(
        "sendTransaction", in: fisco, .text("0x" + attempt.transaction.octets.hex), .flag(false))
      // A pool's refusal may come as the status of a receipt.
      code = answer["status"]?.text.flatMap { Int($0) }.flatMap { $0 >= 10_000 ? $0 : nil } ?? 0
    } catch let error as NodeError {
      (code, reason) = (error.code, error.reason)
    }
    guard code != Self.poolIsFull else {
      throw GatewayFault.unreachable(reason: "its pool is full")
    }
    guard code == 0 || Self.harmless.contains(code) else {
      throw NodeError(code: code, reason: reason)
    }
  }

  /// A receipt's hash does not name its transaction: only their places in the block join them.
  private func provenReceipt(of attempt: WireGatewayAttempt, _ fisco: FISCORoot) async throws
    -> ForeignReceipt?
  {
    let id = [UInt8](hex: attempt.id) ?? []
    var number: UInt64?
    for node in try nodes(fisco) {
      guard let receipt = try await node.receipt(of: id, in: fisco) else {
        guard number == nil else {
          throw GatewayFault.unreachable(reason: "\(node.name) is behind")
        }
        continue
      }
      number = receipt.block
    }
    guard let number else { return nil }
    let block = try await block(number, fisco)
    guard let index = block.transactions.firstIndex(of: id) else {
      throw ForeignFault(.notCommitted, "block \(number) does not have transaction \(attempt.id)")
    }
    return block.receipts[index]
  }

  private func judge(_ receipt: ForeignReceipt, of call: ForeignCall) throws(ForeignFault)
    -> GatewayOutcome
  {
    guard receipt.status != 0 else { return .done }
    let error = try? Solidity("Error(string reason)").decode(Array(receipt.output.dropFirst(4)))
    let reason = receipt.status == Self.reverted ? error?["reason"]?.text : nil
    return try call.refusal(for: reason ?? "status \(receipt.status)")
  }

  /// Asks before a call is repeated. Nothing signs the answer, so the nodes must agree on it.
  private func isConfirmed(_ call: ForeignCall, _ fisco: FISCORoot) async throws -> Bool {
    guard let query = call.confirmation else { return false }
    let results = try Solidity("returns" + (call.rule.confirm?.returns ?? ""))
    let data = try input(query, fisco.cryptography)
    var verdicts: Set<Bool> = []
    for node in try nodes(fisco) {
      let answer = try await node.ask(
        "call", in: fisco, .text("0x" + fisco.address), .text("0x" + data.hex))
      let output = answer["status"]?.text == "0" ? answer["output"]?.hexadecimal : nil
      verdicts.insert(try output.map { call.isConfirmed(by: try results.decode($0)) } ?? false)
    }
    guard verdicts.count == 1 else {
      throw ForeignFault(.nodesDisagree, "they differ on the effect of a \(call.rule.type)")
    }
    return verdicts == [true]
  }
}
