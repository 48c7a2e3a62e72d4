internal import Cryptography
package import ForeignChains
package import ForeignGateway
internal import Foundation
package import GatewayKit
internal import LedgerClient
internal import SwiftProtobuf
internal import Wire

extension FISCOChain {
  /// Blocks for which a transaction stays valid; nodes take up to 1,000.
  private static let validBlocks: UInt64 = 500
  private static let poolIsFull: Int = 10_002
  /// The node has this nonce or this transaction already, or its last block has passed.
  private static let harmless: Set<Int> = [10_000, 10_001, 10_004, 10_005]
  private static let reverted: UInt32 = 16
  /// Blocks that may have been proposed already when a transaction's last block was committed.
  private static let proposedBlocks: UInt64 = 64

  package func prepare(
    _ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot
  ) async throws -> CallStep {
    let fisco = try root.fiscoPart
    // First: a receipt that is missing afterwards is missing at this height.
    let height = try await height(under: root)
    if let earlier {
      var number = try await reportedBlock(of: earlier, fisco)
      if number == nil {
        guard height > earlier.lastBlock else { return .send(earlier) }
        if try await isConfirmed(call, at: height, fisco) == true { return .decided(.done) }
        number = try await listingBlock(of: earlier, upTo: height, fisco)
      }
      if let number {
        guard number <= height else { return .decided(.pending) }
        do {
          return .decided(try await judge(earlier, in: number, of: call, fisco))
        } catch let fault as ForeignFault where fault.cause == .unknownRefusal {
          // It had no effect, and its cause may be gone.
        }
      }
    }
    guard !call.isLate else { return .decided(.refused(.late)) }
    let number = earlier.map { $0.number + 1 } ?? 0
    return .send(try sign(call, attempt: number, until: height + Self.validBlocks, fisco))
  }

  package func send(_ attempt: WireGatewayAttempt, of call: ForeignCall, under root: TrustRoot)
    async throws -> GatewayOutcome?
  {
    let fisco = try root.fiscoPart
    try await nodes.first(patience: .seconds(5)) { try await Self.send(attempt, to: $0, fisco) }
    guard let number = try await reportedBlock(of: attempt, fisco),
      try await number <= height(under: root)
    else { return .pending }
    return try await judge(attempt, in: number, of: call, fisco)
  }

  private func sign(_ call: ForeignCall, attempt number: UInt32, until: UInt64, _ fisco: FISCORoot)
    throws -> WireGatewayAttempt
  {
    let suite = fisco.cryptography
    let transaction = FISCOTransaction(
      chain: fisco.chain, group: fisco.group, blockLimit: until,
      nonce: call.nonce(ofAttempt: number).map { "\(100 + Int($0))" }.joined(),
      to: "0x" + fisco.address, input: try input(call.arguments, suite))
    let hash = transaction.hash(suite)
    var attempt = WireGatewayAttempt()
    (attempt.number, attempt.id, attempt.lastBlock) = (number, hash.hex, until)
    attempt.transaction = try transaction.encoded(
      hash: hash, signature: signature(of: hash, suite)
    ).data
    return attempt
  }

  /// The signature of the router's account.
  private func signature(of hash: [UInt8], _ suite: FISCOSuite) throws -> [UInt8] {
    guard let key, key.curve == suite.curve else {
      throw GatewayFault.violation(
        reason: "key in router.json must name an account's key on \(suite.curve.rawValue)")
    }
    return try suite.sign(hash, with: key)
  }

  private func input(_ call: [ForeignValue], _ suite: FISCOSuite) throws(ForeignFault) -> [UInt8] {
    let function = try Solidity(call.first?.text ?? "")
    return try function.topic(suite).prefix(4) + function.encode(Array(call.dropFirst()))
  }

  /// The node answers when the transaction is in a block.
  private static func send(
    _ attempt: WireGatewayAttempt, to node: any FISCONode, _ fisco: FISCORoot
  )
    async throws
  {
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

  /// The block in which a node says that it has the transaction, if that block lists it.
  private func reportedBlock(of attempt: WireGatewayAttempt, _ fisco: FISCORoot) async throws
    -> UInt64?
  {
    let id = [UInt8](hex: attempt.id) ?? []
    let numbers = try await nodes.askAll(1) { try await $0.receipt(of: id, in: fisco)?.block }
    for number in Set(numbers.compactMap(\.self)).sorted()
    where (try? await lists(attempt, in: number, fisco)) == true {
      return number
    }
    return nil
  }

  /// Looks through all blocks that may have executed the transaction.
  /// - Returns: `nil` only if their signed lists prove that none did.
  private func listingBlock(of attempt: WireGatewayAttempt, upTo height: UInt64, _ fisco: FISCORoot)
    async throws -> UInt64?
  {
    let first = attempt.lastBlock - min(attempt.lastBlock, Self.validBlocks) + 1
    for number in first...min(height, attempt.lastBlock + Self.proposedBlocks)
    where try await lists(attempt, in: number, fisco) {
      return number
    }
    return nil
  }

  private func lists(_ attempt: WireGatewayAttempt, in number: UInt64, _ fisco: FISCORoot)
    async throws -> Bool
  {
    @Sendable func start(of id: [UInt8]) -> UInt64 {
      id.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
    return try await listed.value(for: BlockName(number: number, root: fisco)) { [nodes] in
      try await Set(
        nodes.first(having: number) { try await $0.listing(number, in: fisco) }.1.map(start))
    }.contains(start(of: [UInt8](hex: attempt.id) ?? []))
  }

  /// A receipt's hash does not name its transaction: only their places in the block join them.
  private func judge(
    _ attempt: WireGatewayAttempt, in number: UInt64, of call: ForeignCall, _ fisco: FISCORoot
  ) async throws -> GatewayOutcome {
    let block = try await blocks.value(for: BlockName(number: number, root: fisco)) {
      try await self.block(number, fisco)
    }
    guard let index = block.transactions.firstIndex(of: [UInt8](hex: attempt.id) ?? []) else {
      throw ForeignFault(.notCommitted, "block \(number) does not have transaction \(attempt.id)")
    }
    let (status, output) = (block.receipts[index].status, block.receipts[index].output.octets)
    guard status == 0 else {
      let error = try? Solidity("Error(string reason)").decode(Array(output.dropFirst(4)))
      let reason = status == Self.reverted ? error?["reason"]?.text : nil
      return try call.refusal(for: reason ?? "status \(status)")
    }
    // Status 0 only says that it did not revert. Contracts also refuse by their results.
    var declared: GatewayOutcome?
    if let result = call.rule.result {
      declared = try call.outcome(ofResult: Self.values(result.returns).decode(output))
    }
    if let declared, declared != .done { return declared }
    let value = try? Self.values("(int256 value)").decode(output)["value"]?.text
    switch try await isConfirmed(call, at: number, fisco) {
    case true?: return .done
    case false?:
      // A wrong query looks the same. With a negative result, the contract says so too.
      guard declared == nil, value?.hasPrefix("-") == true else {
        throw call.unconfirmed(in: attempt.id)
      }
      return .noEffect
    case nil:
      guard declared != nil || output.isEmpty else {
        throw call.unknownResult(value ?? output.hex).about(attempt.id)
      }
      return .done
    }
  }

  /// Nothing signs the answer, so the nodes must agree on it.
  /// - Returns: `nil` if the mapping has no query.
  private func isConfirmed(_ call: ForeignCall, at block: UInt64, _ fisco: FISCORoot) async throws
    -> Bool?
  {
    guard let query = call.confirmation else { return nil }
    let suite = fisco.cryptography
    let data = try input(query, suite)
    // From 3.4 on, a node takes the caller from this signature. Earlier nodes ignore it.
    let caller = try signature(of: suite.hash(Array(fisco.address.utf8) + data), suite)
    let outputs = try await nodes.ask(needed(fisco), having: block) { node in
      let answer = try await node.ask(
        "call", in: fisco, .text("0x" + fisco.address), .text("0x" + data.hex),
        .text("0x" + caller.hex))
      guard answer["blockNumber"]?.text.flatMap({ UInt64($0) }) ?? block >= block else {
        throw GatewayFault.unreachable(reason: "\(node.name) is behind")
      }
      return answer["status"]?.text == "0" ? answer["output"]?.hexadecimal : nil
    }
    let results = try Self.values(call.rule.confirm?.returns)
    let verdicts = try outputs.map { try $0.map { call.isConfirmed(by: try results.decode($0)) } }
    guard Set(verdicts.map { $0 == true }).count == 1 else {
      throw ForeignFault(.nodesDisagree, "they differ on the effect of a \(call.rule.type)")
    }
    return verdicts[0] == true
  }

  private static func values(_ declaration: String?) throws(ForeignFault) -> Solidity {
    try Solidity("returns" + (declaration ?? ""))
  }
}
