package import ForeignChains
package import ForeignGateway
internal import Foundation
package import GatewayKit
internal import SwiftProtobuf
internal import Wire

extension FabricChain {
  /// Verdicts on a transaction that was sent twice, or that lost against another's write.
  private static let passing: Set<UInt64> = [9, 11, 12]
  private static let attemptsMax: UInt32 = 1_024

  package func prepare(
    _ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot
  ) async throws -> CallStep {
    let (fabric, arguments) = (try root.fabricPart, call.arguments.map(\.argument))
    var attempt = earlier ?? self.attempt(0, of: call)
    while let committed = try await committed(attempt.id, on: fabric.channel) {
      if committed.verdict == 0 {
        let first = try FabricTransaction(payload: committed.envelope.payload.octets)
        guard !attempt.transaction.isEmpty || first.arguments == arguments else {
          return .decided(.refused(.conflict))
        }
        return .decided(try await judge(first, of: call, fabric))
      }
      guard attempt.number < Self.attemptsMax else {
        throw ForeignFault(.notCommitted, "\(attempt.number) transactions of one call are invalid")
      }
      attempt = self.attempt(attempt.number + 1, of: call)
    }
    // A transaction that may be on its way is sent again, never replaced.
    guard attempt.transaction.isEmpty else { return .send(attempt) }
    guard !call.isLate else { return .decided(.refused(.late)) }
    switch try await endorse(call, attempt: attempt.number, under: root) {
    case .failure(let error): return .decided(try call.refusal(for: error.reason))
    case .success(let endorsed):
      if let outcome = try await outcome(beforeSending: endorsed.transaction, of: call, fabric) {
        return .decided(outcome)
      }
      attempt.transaction = try peers.nodes[0].signed(endorsed.payload).encoded.data
      return .send(attempt)
    }
  }

  package func send(_ attempt: WireGatewayAttempt, of call: ForeignCall, under root: TrustRoot)
    async throws -> GatewayOutcome?
  {
    let fabric = try root.fabricPart
    let verdict = try await peers.first(having: peers.bestHeight, patience: .seconds(5)) {
      try await $0.commit(attempt, on: fabric.channel)
    }
    guard let verdict else { return .pending }
    guard !Self.passing.contains(verdict) else { return nil }
    guard verdict == 0 else { return try call.refusal(for: "validation code \(verdict)") }
    let payload = try FabricSigned(foreign: attempt.transaction.octets).payload.octets
    return try await judge(FabricTransaction(payload: payload), of: call, fabric)
  }

  /// A peer that lags may refuse for what it has not seen yet. So the highest is asked.
  private func endorse(_ call: ForeignCall, attempt: UInt32, under root: TrustRoot) async throws
    -> Result<Endorsed, ChaincodeError>
  {
    let block = peers.nodes.count > 1 ? try await height(under: root) : 0
    let nonce = call.nonce(ofAttempt: attempt)
    return try await endorse(
      call.arguments.map(\.argument), having: block, isQuery: false, root.fabricPart
    ) { _ in nonce }
  }

  /// A chaincode may refuse by its result, and without an error.
  /// - Returns: `nil` if the transaction is to be sent.
  private func outcome(
    beforeSending endorsed: FabricTransaction, of call: ForeignCall, _ fabric: FabricRoot
  ) async throws -> GatewayOutcome? {
    let declared = try call.outcome(ofResult: endorsed.answer)
    if case .refused = declared { return declared }
    let result = String(decoding: endorsed.answer.argument, as: UTF8.self)
    guard !endorsed.hasEffect, call.confirmation != nil || declared == nil && !result.isEmpty
    else { return nil }
    // It changes nothing: that is right only if the state shows its effect already.
    guard try await isConfirmed(call, fabric) == true else { throw call.unknownResult(result) }
    return .done
  }

  /// That a transaction is valid is one peer's word, unless the mapping has a query for its effect.
  private func judge(_ valid: FabricTransaction, of call: ForeignCall, _ fabric: FabricRoot)
    async throws -> GatewayOutcome
  {
    if case .refused(let code) = try call.outcome(ofResult: valid.answer) { return .refused(code) }
    guard try await isConfirmed(call, fabric) != false else {
      throw call.unconfirmed(in: valid.header.transaction)
    }
    return .done
  }

  /// - Returns: `nil` if the mapping has no query.
  private func isConfirmed(_ call: ForeignCall, _ fabric: FabricRoot) async throws -> Bool? {
    guard let arguments = call.confirmation?.map(\.argument) else { return nil }
    do {
      let last = try await query(arguments, having: peers.bestHeight, fabric) {
        call.isConfirmed(by: $0.answer)
      }
      return call.isConfirmed(by: last.transaction.answer)
    } catch let fault as ForeignFault where fault.cause == .noRecord {
      return false
    }
  }

  private func attempt(_ number: UInt32, of call: ForeignCall) -> WireGatewayAttempt {
    var attempt = WireGatewayAttempt()
    attempt.number = number
    attempt.id = FabricTransaction.id(
      of: peers.nodes[0].signatureHeader(nonce: call.nonce(ofAttempt: number)))
    return attempt
  }

  private func committed(_ id: String, on channel: String) async throws -> FabricProcessed? {
    try await peers.first(having: peers.bestHeight) { client in
      do {
        return try await FabricProcessed(
          foreign: client.askLedger("GetTransactionByID", id, of: channel))
      } catch let error as ChaincodeError {
        guard !error.reason.contains("no such transaction") else { return nil }
        throw GatewayFault.violation(reason: "the peer does not show \(id): \(error.reason)")
      }
    }
  }
}
