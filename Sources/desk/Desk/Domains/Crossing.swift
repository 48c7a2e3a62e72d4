internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Workflows

extension Step {
  /// The public part of the packet that takes a step of an invoice on two chains.
  private static let packets: [String: any Message.Type] = [
    "lock": InvoiceRemoteLock.self, "unlock": InvoiceRemoteUnlock.self,
    "post": InvoiceRemotePost.self, "unpost": InvoiceRemoteUnpost.self,
  ]

  /// The same step, which with a `channel` has effect on both chains or on neither.
  var crossing: Step {
    guard let type = Self.packets[method.name] else { return self }
    var step = self
    step.fields += [("channel", .string), ("recipient", .string)]
    step.replacement = { [name = method.name] desk, call, asset in
      guard call.fields["channel"] ?? call.fields["recipient"] != nil else { return nil }
      try call.user.need([[RelayContract.sender]])
      return try await desk.send(type, as: "\(InvoiceContract.name).\(name)", about: asset, call)
    }
    return step
  }
}

extension Desk {
  /// How long the other chain has to receive the packet, unless the channel allows less.
  private static let timeoutMs: UInt64 = 3_600_000

  fileprivate func send(
    _ type: any Message.Type, as messageType: String, about asset: AssetID, _ call: Call
  ) async throws -> Transaction.Call {
    let channel = try call.text("channel")
    try Problem.check(name: channel, of: "channel")
    guard let value = try await ledger.value(of: asset).fact else {
      throw Problem.absent(asset.key)
    }
    let invoice = try ledger.invoiceState(value.value)
    let known: JSON = [
      "code": .text(invoice.facts.code), "number": .text(invoice.facts.number),
      "unit": .text(try await ledger.member(identity.member).organisation),
    ]
    var given = known + call.fields
    // An unlocking names its lock, so that it cannot end a later one.
    if type == InvoiceRemoteUnlock.self { given["expiresMs"] = .number(invoice.hold.expiresMs) }
    let names = Schema.fields(of: type.protoMessageName).map(\.name)
    let body = JSON.object(given.fields.filter { names.contains($0.key) })

    var packet = RelayPacket()
    packet.body = try type.init(serializedBytes: body.encoded(as: type.protoMessageName))
      .encoded.data
    (packet.messageType, packet.channel) = (messageType, channel)
    (packet.policy, packet.purpose) = ("default", "reimbursement")
    packet.recipient = try await recipient(of: call, for: invoice.head.origin, over: channel)
    let longest = try await ledger.terms(channel).terms?.maxTimeoutMs ?? 0
    packet.timeoutMs = nowMs() + min(Self.timeoutMs, longest / 2)
    return try await ledger.prepareSend(packet, content: nil, by: identity).call
  }

  /// Who is named, or else who sent the copy over this channel.
  private func recipient(
    of call: Call, for origin: RecordOrigin, over channel: String
  ) async throws -> String {
    guard call.fields["recipient"] == nil, origin.channel == channel,
      let value = try await visible([RelayContract.received(channel, origin.sequence)]).values.first
    else { return try call.text("recipient") }
    return try RelayReceivedPacket(strict: value.value, limit: Limits.valueBytes).packet.sender
  }
}
