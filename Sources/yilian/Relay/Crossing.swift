internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// Over which channel something is done on another chain as well.
struct CrossingOptions: ParsableArguments {
  @Option(help: "Act on the other chain of this channel as well: on both or on neither.")
  var channel: String?

  @Option(help: "The recipient, a member of the other chain (with --channel).")
  var to: String?

  @Option(help: "Seconds within which the other chain must receive it (with --channel).")
  var timeoutSeconds: UInt64 = 3_600

  @Option(help: "The purpose, in a sentence (with --channel).")
  var why = "reimbursement"

  @Option(help: "The policy under which it is released (with --channel).")
  var policy = "default"

  func validate() throws {
    guard (channel == nil) == (to == nil) else {
      throw ValidationError("--channel and --to must be given together.")
    }
    try checkTimeout(seconds: timeoutSeconds)
  }

  /// A packet of this type, to be prepared; `nil` without a channel.
  func packet(_ type: String, _ body: some Message) -> RelayPacket? {
    var packet = RelayPacket()
    packet.messageType = type
    packet.body = body.encoded.data
    return addressed(packet)
  }

  /// The same for a command that does nothing without a channel.
  func neededPacket(_ type: String, _ body: some Message) throws -> RelayPacket {
    guard let packet = packet(type, body) else {
      throw Failure.usage("name the channel with --channel, and the recipient there with --to")
    }
    return packet
  }

  /// Sends a sealed document as the next version of its key.
  func send(
    document content: [UInt8], _ type: String, key: String, by identity: Identity,
    on ledger: RemoteLedger, json: Bool
  ) async throws {
    var document = RelayDocument.with { $0.key = key }
    var packet = try neededPacket(type, document)
    (packet.schema, packet.schemaVersion) = (1, 1)
    // The end of a document counts on from the version that it ends.
    var put = packet
    put.messageType = type.replacing(".revoke", with: ".put")
    repeat {
      document.version += 1
      (packet.body, put.body) = (document.encoded.data, document.encoded.data)
    } while try await [ledger.isSent(packet), ledger.isSent(put)].contains(true)
    try await cross(
      packet, content: content, by: identity, on: ledger, done: "forwarded \(key)", json: json)
  }

  /// The packet with where it goes and what for; `nil` without a channel.
  func addressed(_ packet: RelayPacket) -> RelayPacket? {
    guard let channel, let to else { return nil }
    var packet = packet
    packet.channel = channel
    packet.recipient = to
    packet.timeoutMs = timeMs(inSeconds: timeoutSeconds)
    packet.policy = policy
    packet.purpose = why
    return packet
  }

  /// Sends a packet and says what became of it here; what becomes of it there is seen later.
  func send(
    _ packet: RelayPacket, content: [UInt8]?, by identity: Identity, on ledger: RemoteLedger,
    done: Words, _ options: CallOptions
  ) async throws {
    guard options.rehearse else {
      return try await cross(
        packet, content: content, by: identity, on: ledger, done: done, json: options.json)
    }
    try await options.run(
      ledger.prepareSend(packet, content: content, by: identity), by: identity, on: ledger,
      done: done)
  }
}

/// Sends a packet and says what became of it here.
func cross(
  _ packet: RelayPacket, content: [UInt8]?, by identity: Identity, on ledger: RemoteLedger,
  done: Words, json: Bool
) async throws {
  let (name, receipt) = try await submit(packet, content: content, by: identity, on: ledger)
  if json {
    try Terminal.json(["packet": "\(name)", "height": "\(receipt.height)"])
  } else {
    Terminal.print(
      "\(done) here at height \(receipt.height), proven; under way as packet \(name): "
        + "'yilian packet trace \(name)' shows its way")
  }
}

/// Sends a packet.
/// - Returns: What it is called, and its receipt.
func submit(
  _ packet: RelayPacket, content: [UInt8]?, by identity: Identity, on ledger: RemoteLedger
) async throws -> (name: PacketName, receipt: Receipt) {
  let call = try await ledger.prepareSend(packet, content: content, by: identity)
  let receipt = try await submit(call, by: identity, on: ledger)
  let key = try RelaySend(strict: call.call.arguments, limit: Limits.argumentBytes)
    .packet.businessKey
  guard let sent = try await ledger.sentPacket(of: packet.messageType, key: key) else {
    throw Failure.refused("NOT PROVEN: the packet that was acknowledged is not on the ledger")
  }
  return (PacketName(channel: packet.channel, sequence: sent.sequence), receipt)
}
