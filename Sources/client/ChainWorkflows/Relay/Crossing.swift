package import BuiltinContracts
internal import Clocks
internal import LedgerClient
internal import LedgerModel
package import SwiftProtobuf
internal import Wire
internal import Wording

/// How a packet goes to another chain: its channel, recipient, purpose and timeout.
package struct Crossing: Sendable {
  package let channel: String
  package let recipient: String
  /// The other chain must receive the packet within this time.
  package var timeoutSeconds: UInt64 = 3_600
  /// Shortens the timeout to half of the longest that the channel allows.
  package var fitsChannel = false
  package var purpose = "reimbursement"
  package var policy = "default"

  package init(over channel: String, to recipient: String) {
    self.channel = channel
    self.recipient = recipient
  }
}

/// A packet's name, CHANNEL:SEQUENCE; a channel's id may have colons itself.
package struct PacketName: CustomStringConvertible, Sendable {
  package let channel: String
  package let sequence: UInt64

  package init(channel: String, sequence: UInt64) {
    self.channel = channel
    self.sequence = sequence
  }

  package init?(_ argument: String) {
    guard let colon = argument.lastIndex(of: ":"), colon != argument.startIndex,
      let sequence = UInt64(argument[argument.index(after: colon)...]), sequence > 0
    else { return nil }
    channel = String(argument[..<colon])
    self.sequence = sequence
  }

  package var description: String { "\(channel):\(sequence)" }
}

extension RelayPacket {
  /// - Parameter isDocument: Its content is a file of the sender, and not a record's.
  package init(_ type: String, _ body: some Message, isDocument: Bool = false) {
    self.init()
    messageType = type
    self.body = body.encoded.data
    schema = isDocument ? 1 : 0
    schemaVersion = schema
  }
}

extension Plan {
  /// The packet that it sends, if it sends one.
  package var packet: RelayPacket? {
    guard let call = calls.last, call.contract == RelayContract.name, call.method == "send" else {
      return nil
    }
    return (try? RelaySend(strict: call.arguments, limit: Limits.argumentBytes))?.packet
  }
}

extension Session {
  /// Submits a plan that sends a packet.
  package func send(_ plan: Plan) async throws -> (name: PacketName, height: UInt64) {
    let receipt = try await submit(plan)
    guard let packet = plan.packet,
      let sent = try await ledger.sentPacket(of: packet.messageType, key: packet.businessKey)
    else { throw Objection("NOT PROVEN: the packet that was acknowledged is not on the ledger") }
    return (PacketName(channel: packet.channel, sequence: sent.sequence), receipt.height)
  }

  /// A sealed notice for a member of the other chain.
  package func notice(
    _ content: [UInt8], matter: String, key: String, over crossing: Crossing
  ) async throws -> Plan {
    var packet = RelayPacket("notice", RelayNotice.with { $0.matter = matter }, isDocument: true)
    packet.businessKey = key
    return try await plan(address(packet, crossing), content: content)
  }

  /// A sealed document, as the next version of its key.
  package func document(
    _ content: [UInt8], _ type: String, key: String, over crossing: Crossing
  ) async throws -> Plan {
    var document = RelayDocument.with { $0.key = key }
    var packet = try await address(RelayPacket(type, document, isDocument: true), crossing)
    // A revocation continues the numbering of the versions that were put.
    var put = packet
    put.messageType = type.replacing(".revoke", with: ".put")
    repeat {
      document.version += 1
      packet.body = document.encoded.data
      put.body = packet.body
    } while try await [ledger.isSent(packet), ledger.isSent(put)].contains(true)
    return try await plan(packet, content: content)
  }

  /// One version of a sealed document.
  /// - Returns: `nil` if that version was sent before.
  package func document(
    _ content: [UInt8], _ type: String, key: String, version: UInt64, over crossing: Crossing
  ) async throws -> Plan? {
    var document = RelayDocument()
    document.key = key
    document.version = version
    let packet = try await address(RelayPacket(type, document, isDocument: true), crossing)
    return try await ledger.isSent(packet) ? nil : plan(packet, content: content)
  }

  /// A packet without content.
  package func packet(_ type: String, _ body: some Message, over crossing: Crossing) async throws
    -> Plan
  {
    try await plan(address(RelayPacket(type, body), crossing))
  }

  package func plan(_ packet: RelayPacket, content: [UInt8]? = nil) async throws -> Plan {
    Plan(try await ledger.prepareSend(packet, content: content, by: identity))
  }

  package func address(_ packet: RelayPacket, _ crossing: Crossing) async throws -> RelayPacket {
    var packet = packet
    packet.channel = crossing.channel
    packet.recipient = crossing.recipient
    packet.policy = crossing.policy
    packet.purpose = crossing.purpose
    packet.timeoutMs = clock.timeMs(inSeconds: crossing.timeoutSeconds)
    guard crossing.fitsChannel else { return packet }
    let longest = try await ledger.terms(crossing.channel).terms?.maxTimeoutMs ?? 0
    packet.timeoutMs = min(packet.timeoutMs, clock.nowMs() + longest / 2)
    return packet
  }
}
