import BuiltinContracts
import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import Wire
import Wording
import Workflows

@testable import RouterCore

/// One direction of a channel. It does the work of the routers at both ends, with real proofs and
/// re-encryption.
struct Way {
  let channel: String
  let source: MemoryChain
  let destination: MemoryChain

  /// The next packet that the destination waits for, if it was sent.
  func undelivered() throws -> UInt64? {
    let next = try state(on: destination).received + 1
    return try next <= state(on: source).sent ? next : nil
  }

  /// The oldest packet that has its outcome and is not settled at its source.
  func unacknowledged() throws -> UInt64? {
    try unsettled().first { try received($0)?.outcome.open == false }
  }

  /// The oldest packet that can no longer arrive and is not settled at its source.
  func overdue() throws -> UInt64? {
    try unsettled().first { try received($0) == nil && isLate($0) }
  }

  /// The oldest first.
  func unsettled() throws -> [UInt64] {
    let state = try state(on: source)
    var found: [UInt64] = []
    for sequence in (1..<state.sent + 1).reversed() where found.count < state.unsettled {
      if try sent(sequence).state == .sent { found.append(sequence) }
    }
    return found.reversed()
  }

  /// Brings a packet to its destination. If its content does not open, it fails there.
  func deliver(_ sequence: UInt64) async throws {
    guard try !isLate(sequence) else { return try skip(sequence) }
    let sent = try sent(sequence)
    var call = RelayReceive()
    var attachments: [[UInt8]] = []
    if sent.hasSealed {
      let router = source[source.router]
      let contents = try await router.ledger.packetContents(
        channel: channel, received: false, sequences: [sequence], by: router.identity,
        timeMs: router.clock.nowMs())
      let carried = try source.carrier().carry(
        WireValueProof(), sent, ciphertext: contents.first?.ciphertext,
        to: destination.routerRecord(), timeMs: router.clock.nowMs())
      guard carried.withheld.isEmpty else { return try abandon(sequence) }
      let recipient = destination.ledger.genesis.members.first { $0.id == sent.packet.recipient }
      if let recipient {
        let local = try destination.carrier().localise(
          carried, sent.packet, from: source.routerRecord(), source: source.ledger.suite,
          sourceDigest: sent.sealed.attachment.octets, recipientKey: recipient.sealingKey,
          timeMs: destination.clock.nowMs())
        call.sealed = local.sealed
        call.records = local.records
        attachments = [local.ciphertext]
      }
    }
    let evidence = try Evidence(of: RelayContract.sent(channel, sequence), on: source)
    call.channel = channel
    call.header = evidence.header
    call.proof = evidence.proof
    try evidence.submit("receive", call, attachments: attachments, on: destination)
  }

  func acknowledge(_ sequence: UInt64) throws {
    let evidence = try Evidence(of: RelayContract.received(channel, sequence), on: destination)
    let call = RelayAcknowledge.with {
      $0.channel = channel
      $0.header = evidence.header
      $0.proof = evidence.proof
    }
    try evidence.submit("acknowledge", call, on: source)
  }

  /// Lets the destination's time pass the packet's timeout, and compensates the packet.
  func timeOut(_ sequence: UInt64) async throws {
    let packet = try sent(sequence).packet
    while try destination.stored.existingAnchor().proven.header.timeMs < packet.timeoutMs {
      try await destination.clock.sleep(.seconds(1))
    }
    let passed = try Evidence(of: RelayContract.channel(channel), on: destination)
    try passed.update(on: source)
    try await destination.clock.sleep(.seconds(1))
    let anchor = try destination.stored.existingAnchor()
    let asset = RelayContract.received(channel, sequence)
    let evidence = try Evidence(of: asset, on: destination)
    var call = RelayTimeOut()
    call.packet = packet
    call.header = evidence.header
    call.passedHeight = passed.header.height
    call.proof = try destination.stored.prove(asset, at: anchor).absence.encoded.data
    try evidence.submit("timeOut", call, on: source)
  }

  private func abandon(_ sequence: UInt64) throws {
    let giveUp = RelayGiveUp.with {
      $0.channel = channel
      $0.sequence = sequence
    }
    try source.execute([source.ledger.prepareRelay("giveUp", giveUp).call], by: source.router)
    try skip(sequence)
  }

  private func skip(_ sequence: UInt64) throws {
    let evidence = try Evidence(of: RelayContract.sent(channel, sequence), on: source)
    let call = RelaySkip.with {
      $0.channel = channel
      $0.header = evidence.header
      $0.proof = evidence.proof
    }
    try evidence.submit("skip", call, on: destination)
  }

  private func isLate(_ sequence: UInt64) throws -> Bool {
    try sent(sequence).packet.timeoutMs <= destination.clock.nowMs()
  }

  func received(_ sequence: UInt64) throws -> RelayReceivedPacket? {
    try destination.value(RelayReceivedPacket.self, RelayContract.received(channel, sequence))
  }

  private func sent(_ sequence: UInt64) throws -> RelaySentPacket {
    try source.value(RelaySentPacket.self, RelayContract.sent(channel, sequence)) ?? .init()
  }

  private func state(on chain: MemoryChain) throws -> RelayChannelState {
    try chain.value(RelayChannelState.self, RelayContract.channel(channel)) ?? .init()
  }
}

/// The proof of an asset's value under its chain's newest header.
private struct Evidence {
  let header: RelayHeaderName
  let proof: Data
  private let chain: MemoryChain
  private let newest: WireEpochLink

  init(of asset: AssetID, on chain: MemoryChain) throws {
    let anchor = try chain.stored.existingAnchor()
    self.chain = chain
    header = Self.name(anchor.proven.header)
    proof = try chain.stored.prove(asset, at: anchor).value.encoded.data
    newest = WireEpochLink.with { $0.last = anchor.proven.wire }
  }

  /// Submits a call on another chain, after the headers that it needs.
  func submit(
    _ method: String, _ arguments: some Message, attachments: [[UInt8]] = [], on other: MemoryChain
  ) throws {
    let call = Transaction.Call(
      contract: RelayContract.name, method: method, arguments: arguments.encoded,
      attachments: attachments.map { other.ledger.suite.hash(.attachment, $0) })
    let receipts = try other.execute(
      updates(for: other) + [call], attachments: attachments, by: other.router)
    guard receipts.last?.isDone == true else { throw Stuck(receipts: receipts) }
  }

  /// Submits only the headers.
  func update(on other: MemoryChain) throws {
    let calls = try updates(for: other)
    if !calls.isEmpty { try other.execute(calls, by: other.router) }
  }

  private func updates(for other: MemoryChain) throws -> [Transaction.Call] {
    let suite = chain.ledger.suite
    let client = RelayContract.client(header.chainID.octets, revision: header.revision)
    let known = try other.value(RelayClient.self, client)
    guard known?.height != header.height else { return [] }
    let trust = try other.value(WireChainRecord.self, TrustedChain.asset(header.chainID.octets))
    let epoch = known?.epoch ?? trust?.epoch ?? 0
    return try (chain.stored.epochLinks(from: epoch) + [newest]).map { link in
      let header = try BlockHeader(decoding: link.last.header.octets, suite: suite)
      let update = RelayUpdate.with {
        $0.header = Self.name(header)
        $0.epoch = header.epoch
        $0.link = link.encoded.data
      }
      return other.ledger.prepareRelay("update", update).call
    }
  }

  private static func name(_ header: BlockHeader) -> RelayHeaderName {
    RelayHeaderName.with {
      $0.chainID = header.chainID.bytes.data
      $0.revision = 1
      $0.height = header.height
    }
  }

  /// A router's call was refused, so that its channel carries nothing any more.
  private struct Stuck: Error { let receipts: [Receipt] }
}

extension MemoryChain {
  /// The member who carries the chain's packets.
  var router: String { ledger.genesis.members.last { $0.roles.contains("router") }?.id ?? "" }

  func routerRecord() throws -> WireRouterRecord {
    let keys = try routerKeys()
    return WireRouterRecord.with {
      $0.name = keys.name
      $0.signingKey = keys.signing.publicKey.encoded.data
      $0.sealingKey = keys.sealing.publicKey.encoded.data
    }
  }

  fileprivate func carrier() throws -> PacketCarrier {
    PacketCarrier(
      keys: try routerKeys(), member: router, opening: sealingKeys[router].map { [held($0)] } ?? [],
      suite: ledger.suite
    ) { suite in
      (SecretBytes(randomByteCount: suite.symmetricKeyByteCount), randomBytes(suite.nonceByteCount))
    }
  }

  private func routerKeys() throws -> RouterKeys {
    let (suite, secret) = (SuiteID.intl.suite, ledger.genesis.chainID.bytes)
    return try RouterKeys(
      name: router, suite: suite,
      signing: held(suite.privateKey(SecretBytes(copying: secret), use: .signing)),
      sealing: held(suite.privateKey(SecretBytes(copying: secret), use: .sealing)))
  }
}
