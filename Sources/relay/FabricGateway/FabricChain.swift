internal import Clocks
package import ForeignChains
package import ForeignGateway
internal import Foundation
package import GatewayKit
internal import SwiftProtobuf
internal import Wire

/// A channel of Hyperledger Fabric 2.5 or 3, through any of some peers.
/// - Source: docs/spec/38-foreign-chains.md, "Fabric".
package struct FabricChain: ForeignChain {
  /// Pauses while endorsers have yet to commit a block that the gateway's peer has.
  private static let catchingUp: [Duration] = [50, 100, 200, 400, 800, 1_600].map {
    .milliseconds($0)
  }

  let peers: NodeRotation<FabricClient>

  package init(_ peers: NodeRotation<FabricClient>) { self.peers = peers }

  package var troubles: [String] { peers.troubles }

  package func close() async {
    for client in peers.nodes { await client.peer.close() }
  }

  package func height(under root: TrustRoot) async throws -> UInt64 {
    let channel = try root.fabricPart.channel
    return try await peers.height(of: 1) { client in
      do {
        let info = try await FabricNumber(foreign: client.askLedger("GetChainInfo", of: channel))
        return min(max(1, info.number) - 1, UInt64(UInt32.max))
      } catch let error as ChaincodeError {
        throw GatewayFault.violation(reason: "the peer does not show \(channel): \(error.reason)")
      }
    }
  }

  package func events(in number: UInt64, under root: TrustRoot) async throws -> [ForeignEvent<
    FabricHint
  >] {
    let fabric = try root.fabricPart
    let hints = try await peers.first(having: number) { client in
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
      return try fabric.hints(in: block, by: root)
    }
    return hints.map { hint in
      let place = EventPlace(
        root, block: number, transaction: hint.index, item: hint.item, rule: hint.rule)
      return ForeignEvent(at: place, in: hint.transaction.header.transaction, hint)
    }
  }

  package func evidence(for event: ForeignEvent<FabricHint>, under root: TrustRoot) async throws
    -> [UInt8]
  {
    let (fabric, hint) = (try root.fabricPart, event.subject)
    func ask(_ nonce: [UInt8]) async throws -> Endorsed {
      let endorsed = try await query(
        hint.query.get(), nonceFrom: nonce, having: event.place.block, fabric
      ) { !hint.isAfter($0) && !hint.isMissing(in: $0) }
      guard !hint.isAfter(endorsed.transaction) else {
        throw ForeignFault(.notCommitted, "the endorsed state does not show its effect")
      }
      return endorsed
    }
    var endorsed = try await ask([])
    let nonce = try hint.nonce(after: endorsed.transaction)
    if !nonce.isEmpty { endorsed = try await ask(nonce) }
    return ForeignEvidence.with { $0.fabric = endorsed.payload.data }.encoded
  }

  package func clues(to event: ForeignEvent<FabricHint>, evidence: [UInt8]?, under root: TrustRoot)
    -> [[UInt8]]
  {
    let query = try? FabricTransaction(
      payload: ForeignEvidence(foreign: evidence ?? []).fabric.octets)
    return event.subject.clues + [query?.response.action.response.payload.octets ?? []]
  }

  /// Has a query endorsed until its answer shows a transaction's effect, or the pauses are over.
  /// - Returns: The last answer.
  /// - Throws: `noRecord` if the chaincode gives none.
  func query(
    _ arguments: [[UInt8]], nonceFrom start: [UInt8] = [], having block: UInt64 = 0,
    _ fabric: FabricRoot, shows: (FabricTransaction) -> Bool
  ) async throws -> Endorsed {
    var pauses = Self.catchingUp[...]
    while true {
      let answer = try await endorse(arguments, having: block, fabric) {
        start + $0.freshNonce(arguments)
      }
      if case .success(let endorsed) = answer, shows(endorsed.transaction) { return endorsed }
      guard let pause = pauses.popFirst() else {
        return try answer.mapError {
          ForeignFault(.noRecord, "its query fails with '\($0.reason.prefix(200))'")
        }.get()
      }
      try await peers.nodes[0].clock.sleep(pause)
    }
  }

  /// A chaincode's error is an answer, and no reason to ask another peer.
  /// - Parameter isQuery: Then endorsers that differ are one too: they are at different blocks, or
  ///   the answer for this record is not deterministic.
  func endorse(
    _ arguments: [[UInt8]], having block: UInt64 = 0, isQuery: Bool = true, _ fabric: FabricRoot,
    nonce: @escaping @Sendable (FabricClient) -> [UInt8]
  ) async throws -> Result<Endorsed, ChaincodeError> {
    try await peers.first(having: block) { client in
      do {
        return .success(try await client.endorse(arguments, nonce: nonce(client), under: fabric))
      } catch let error as ChaincodeError {
        return .failure(error)
      } catch GatewayFault.unreachable(let why) where isQuery && why.contains("do not match") {
        return .failure(ChaincodeError(why))
      }
    }
  }
}

extension TrustRoot {
  var fabricPart: FabricRoot {
    get throws(ForeignFault) {
      guard let fabric else { throw ForeignFault(.trustRoot, "it is not of Fabric, and url is") }
      return fabric
    }
  }
}
