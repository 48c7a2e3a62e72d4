internal import Clocks
package import ForeignChains
package import ForeignGateway
internal import Foundation
package import GatewayKit
internal import SwiftProtobuf
internal import Wire

/// A channel of Hyperledger Fabric 2.5 or 3, through one of its peers.
/// - Source: docs/spec/38-foreign-chains.md, "Fabric".
package struct FabricChain: ForeignChain {
  /// Pauses while endorsers have yet to commit a block that the gateway's peer has.
  private static let catchingUp: [Duration] = [50, 100, 200, 400, 800, 1_600].map {
    .milliseconds($0)
  }
  /// Transactions for one call before its lane pauses: each may lose against another's write.
  private static let attemptsAtOnce: Int = 4

  private let client: FabricClient

  package init(_ client: FabricClient) { self.client = client }

  package func close() async { await client.peer.close() }

  package func height(under root: TrustRoot) async throws -> UInt64 {
    let channel = try root.fabricPart.channel
    do {
      return max(
        1, try await FabricNumber(foreign: client.askLedger("GetChainInfo", of: channel)).number)
        - 1
    } catch let error as ChaincodeError {
      throw GatewayFault.violation(reason: "the peer does not show \(channel): \(error.reason)")
    }
  }

  package func events(in number: UInt64, under root: TrustRoot) async throws -> [ForeignEvent<
    FabricHint
  >] {
    let fabric = try root.fabricPart
    let block: FabricBlock
    do {
      block = try await FabricBlock(
        foreign: client.askLedger("GetBlockByNumber", "\(number)", of: fabric.channel))
    } catch let error as ChaincodeError {
      throw ForeignFault(.withheld, "the peer does not give block \(number): \(error.reason)")
    }
    guard block.head.number == number, block.isWhole else {
      throw ForeignFault(.withheld, "the peer does not give the whole of block \(number)")
    }
    return try fabric.hints(in: block, by: root).map { hint in
      let place = EventPlace(
        root, block: number, transaction: hint.index, item: hint.item, rule: hint.rule)
      return ForeignEvent(at: place, in: hint.transaction.header.transaction, hint)
    }
  }

  package func evidence(for event: ForeignEvent<FabricHint>, under root: TrustRoot) async throws
    -> [UInt8]
  {
    let (fabric, hint) = (try root.fabricPart, event.subject)
    let written = Set(hint.transaction.writes(in: fabric.chaincode).map(\.key))
    var evidence = ForeignEvidence()
    evidence.fabric = try await query(hint.query, fabric) { answer in
      answer.reads(in: fabric.chaincode).allSatisfy { read in
        !written.contains(read.key)
          || (read.version.block, read.version.transaction) >= (
            event.place.block, UInt64(hint.index)
          )
      }
    }.data
    return evidence.encoded
  }

  /// An endorsed answer that shows a transaction's effect.
  private func query(
    _ arguments: [[UInt8]], _ fabric: FabricRoot, shows: (FabricTransaction) -> Bool
  ) async throws -> [UInt8] {
    var pauses = Self.catchingUp[...]
    while true {
      var reason = "the endorsed state does not show its effect"
      do {
        let (payload, answer) = try await client.endorse(arguments, under: fabric)
        if shows(answer) { return payload }
      } catch let error as ChaincodeError {
        reason = "its query fails with '\(error.reason.prefix(200))'"
      } catch GatewayFault.unreachable(let why)
        where why.contains("do not match") && !pauses.isEmpty
      {
        // Two endorsers are at different blocks.
      }
      guard let pause = pauses.popFirst() else { throw ForeignFault(.notCommitted, reason) }
      try await client.clock.sleep(pause)
    }
  }

  package func submit(
    _ call: ForeignCall, after earlier: WireGatewayAttempt?, under root: TrustRoot,
    keep: (WireGatewayAttempt) async throws -> Void
  ) async throws -> GatewayOutcome {
    let (fabric, arguments) = (try root.fabricPart, call.arguments.map(\.argument))
    var attempt = earlier ?? self.attempt(0, of: call)
    var sent = 0
    while sent < Self.attemptsAtOnce {
      if let committed = try await committed(attempt.id, on: fabric.channel) {
        if committed.verdict == 0 {
          let first = try FabricTransaction(payload: committed.envelope.payload.octets)
          guard !attempt.transaction.isEmpty || first.arguments == arguments else {
            return .refused(.conflict)
          }
          return try await confirm(call, attempt.id, fabric)
        }
      } else {
        // A transaction that may be on its way is sent again, never replaced.
        if attempt.transaction.isEmpty {
          guard !call.isLate else { return .refused(.late) }
          do {
            let nonce = call.nonce(ofAttempt: attempt.number)
            let payload = try await client.endorse(arguments, nonce: nonce, under: fabric).payload
            attempt.transaction = try client.signed(payload).encoded.data
          } catch let error as ChaincodeError {
            return try call.refusal(for: error.reason)
          }
          try await keep(attempt)
        }
        guard let isValid = try await client.commit(attempt, on: fabric.channel) else {
          return .pending
        }
        if isValid { return try await confirm(call, attempt.id, fabric) }
        sent += 1
      }
      guard attempt.number < 1_024 else {
        throw ForeignFault(.notCommitted, "\(attempt.number) transactions of one call are invalid")
      }
      attempt = self.attempt(attempt.number + 1, of: call)
    }
    return .pending
  }

  private func attempt(_ number: UInt32, of call: ForeignCall) -> WireGatewayAttempt {
    var attempt = WireGatewayAttempt()
    attempt.number = number
    attempt.id = FabricTransaction.id(
      of: client.signatureHeader(nonce: call.nonce(ofAttempt: number)))
    return attempt
  }

  private func committed(_ id: String, on channel: String) async throws -> FabricProcessed? {
    do {
      return try await FabricProcessed(
        foreign: client.askLedger("GetTransactionByID", id, of: channel))
    } catch let error as ChaincodeError {
      guard !error.reason.contains("no such transaction") else { return nil }
      throw GatewayFault.violation(reason: "the peer does not show \(id): \(error.reason)")
    }
  }

  /// That a transaction is valid is one peer's word, unless the mapping has a query for its effect.
  private func confirm(_ call: ForeignCall, _ id: String, _ fabric: FabricRoot) async throws
    -> GatewayOutcome
  {
    guard let arguments = call.confirmation else { return .done }
    do {
      _ = try await query(arguments.map(\.argument), fabric) { call.isConfirmed(by: $0.answer) }
    } catch let fault as ForeignFault {
      throw fault.about(id)
    }
    return .done
  }
}

extension TrustRoot {
  fileprivate var fabricPart: FabricRoot {
    get throws(ForeignFault) {
      guard let fabric else { throw ForeignFault(.trustRoot, "it is not of Fabric, and url is") }
      return fabric
    }
  }
}
