package import Clocks
package import Cryptography
internal import ForeignChains
internal import Foundation
internal import GatewayKit
internal import SwiftProtobuf
internal import Wire

/// A transaction that is endorsed under the trust root's policy, and its bytes.
typealias Endorsed = (payload: [UInt8], transaction: FabricTransaction)

/// A client of a Fabric channel: it signs proposals, and reads the peer's answers.
package struct FabricClient: Sendable {
  let peer: any FabricPeer
  let clock: ProgramClock
  private let creator: [UInt8]
  private let key: ForeignKey
  let freshNonce: @Sendable (_ query: [[UInt8]]) -> [UInt8]

  /// - Parameters:
  ///   - organisation: The MSP id of the client's certificate, which is in PEM.
  ///   - freshNonce: Gives bytes that no peer can foresee.
  package init(
    _ peer: any FabricPeer, organisation: String, certificate: [UInt8], key: ForeignKey,
    clock: ProgramClock,
    freshNonce: @escaping @Sendable (_ query: [[UInt8]]) -> [UInt8] = { _ in randomBytes(24) }
  ) {
    var identity = FabricIdentity()
    (identity.organisation, identity.certificate) = (organisation, certificate.data)
    creator = identity.encoded
    self.peer = peer
    self.key = key
    self.clock = clock
    self.freshNonce = freshNonce
  }

  /// Asks the peer's own ledger. The answer is that peer's word.
  func askLedger(_ function: String, _ argument: String? = nil, of channel: String) async throws
    -> [UInt8]
  {
    let arguments = ([function, channel] + (argument.map { [$0] } ?? [])).map { Array($0.utf8) }
    let request = try proposal(arguments, of: "qscc", on: channel, nonce: freshNonce(arguments))
    return try await FabricEvaluated(foreign: peer.call(.evaluate, request.encoded)).response
      .payload
      .octets
  }

  /// Has a call of the chaincode endorsed under the trust root's policy. Nothing is committed.
  func endorse(_ arguments: [[UInt8]], nonce: [UInt8], under root: FabricRoot) async throws
    -> Endorsed
  {
    var request = try proposal(arguments, of: root.chaincode, on: root.channel, nonce: nonce)
    do {
      return try await endorse(request, arguments, root)
    } catch let fault as ForeignFault where fault.cause == .tooFewSigners {
      // The peer chose endorsers by the chaincode's own policy, which may ask for fewer.
      let own = try FabricIdentity(foreign: creator).organisation
      request.organisations = try root.endorsementPolicy.smallestSet(preferring: [own])
      return try await endorse(request, arguments, root)
    }
  }

  private func endorse(_ request: FabricRequest, _ arguments: [[UInt8]], _ root: FabricRoot)
    async throws -> Endorsed
  {
    let answer = try await FabricPrepared(foreign: peer.call(.endorse, request.encoded))
    let payload = answer.envelope.payload.octets
    let transaction = try FabricTransaction(payload: payload)
    let asked = try FabricPayload(foreign: request.signed.payload.octets)
    guard transaction.rawHeader == asked.header.octets, transaction.arguments == arguments else {
      throw ForeignFault(.oldAnswer, "the peer answered another proposal than this one")
    }
    _ = try root.endorsers(of: transaction, at: Int(clock.nowMs() / 1_000))
    return (payload, transaction)
  }

  /// Sends a signed transaction to the orderers, and waits for the peer's verdict on it.
  /// - Returns: Its validation code, 0 if it is valid; `nil` if it is not committed yet.
  func commit(_ attempt: WireGatewayAttempt, on channel: String) async throws -> UInt64? {
    var request = FabricRequest()
    (request.transaction, request.channel) = (attempt.id, channel)
    request.signed = try FabricSigned(foreign: attempt.transaction.octets)
    _ = try await peer.call(.submit, request.encoded)
    var question = FabricStatusQuestion()
    (question.transaction, question.channel, question.identity) = (
      attempt.id, channel, creator.data
    )
    do {
      let answer = try await peer.call(.commitStatus, signed(question.encoded).encoded)
      return try FabricNumber(foreign: answer).number
    } catch GatewayFault.timedOut {
      return nil
    }
  }

  func signed(_ payload: [UInt8]) throws -> FabricSigned {
    var signed = FabricSigned()
    signed.payload = payload.data
    signed.signature = try key.sign(digest: sha256(payload)).der.data
    return signed
  }

  func signatureHeader(nonce: [UInt8]) -> FabricSignatureHeader {
    var header = FabricSignatureHeader()
    (header.creator, header.nonce) = (creator.data, nonce.data)
    return header
  }

  private func proposal(
    _ arguments: [[UInt8]], of chaincode: String, on channel: String, nonce: [UInt8]
  ) throws -> FabricRequest {
    let signer = signatureHeader(nonce: nonce)
    var header = FabricChannelHeader()
    (header.type, header.time.seconds) = (FabricTransaction.callType, clock.nowMs() / 1_000)
    (header.channel, header.transaction) = (channel, FabricTransaction.id(of: signer))
    header.target.chaincode.name = chaincode
    var headers = FabricHeader()
    (headers.channelHeader, headers.signatureHeader) = (header.encoded.data, signer.encoded.data)
    var call = FabricProposalPayload()
    call.invocation.call.chaincode.name = chaincode
    call.invocation.call.input.arguments = arguments.map(\.data)
    var proposal = FabricPayload()
    (proposal.header, proposal.data) = (headers.encoded.data, call.encoded.data)
    var request = FabricRequest()
    (request.transaction, request.channel) = (header.transaction, channel)
    request.signed = try signed(proposal.encoded)
    return request
  }
}
