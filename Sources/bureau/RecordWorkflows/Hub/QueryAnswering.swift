internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// A query gets the record that a sharing rule releases, and in any case a notice of the outcome.

extension Session {
  /// Whether a received packet is a query whose notice is neither under way nor delivered.
  package func isOpenQuery(_ received: AssetID) async throws -> Bool {
    guard let packet = try await query(in: received)?.packet else { return false }
    return try await ledger.sentPacket(of: "notice", key: packet.answerKey)?.released ?? true
  }

  /// Sends the record that a received packet asks for, and then the notice.
  package func answerQuery(_ received: AssetID) async throws {
    guard let (query, name, packet) = try await query(in: received) else { return }
    try checkMayRepeat(await lastPacket(of: "notice", key: packet.answerKey))
    let terms = try await ledger.existingTerms(packet.channel)
    var verdict = try await release(query.asset(name), of: query.kind, over: terms)
    if query == .voucher, verdict != .sent {
      // Whether a person was treated is not told to a chain that may not have the settlement.
      verdict = try await isPassed(voucher: name, over: terms) ? .sent : .notHeld
    }
    var notice = RelayPacket("notice", RelayNotice.with { $0.matter = verdict.rawValue })
    notice.businessKey = packet.answerKey
    let crossing = Crossing(over: packet.channel, to: packet.sender, for: RecordQuery.purpose)
    try await submitUnlessSent(plan(address(notice, crossing)))
  }

  /// Submits a plan whose packet a router or another desk may have sent meanwhile.
  func submitUnlessSent(_ plan: Plan) async throws {
    do {
      try await submit(plan)
    } catch LedgerClientFault.refused("relay.business_key_used", _, _, _) {}
  }

  private func query(
    in received: AssetID
  ) async throws -> (query: RecordQuery, name: String, packet: RelayPacket)? {
    guard let record = try await ledger.message(RelayReceivedPacket.self, of: received).message,
      record.outcome.failure == .none,
      let query = RecordQuery(messageType: record.packet.messageType),
      let body = try? RelayDocument(strict: record.packet.body.octets, limit: Limits.valueBytes)
    else { return nil }
    return (query, body.key, record.packet)
  }

  /// Forwards a record on the channel's grounds, unless the router has done so.
  private func release(
    _ asset: AssetID, of kind: String, over terms: WireChannelRecord
  ) async throws -> RecordQuery.Verdict {
    guard let record = try await ledger.record(asset).record,
      let route = RecordRoute(record, named: asset.key, over: terms.messageTypes)
    else { return .notHeld }
    let registers = try await ledger.registers().registers
    let isPassedOnByHub =
      registers.isHub
      && registers.register(kind, for: asset.key)?.isPassed(to: terms.remoteChain.octets) == true
    guard !record.head.hasOrigin || isPassedOnByHub,
      let ground = terms.grounds.first(where: { $0.kind == kind && $0.covers(region: route.place) })
    else { return .notReleased }
    let crossing = Crossing(over: terms.id, to: ground.recipient, for: ground.purpose)
    var body = RecordForwarded()
    body.record = asset.key
    body.version = record.head.version
    // Contents that the member cannot open stay behind, and the asker sees that they are missing.
    let canOpen = asset.isPublic || !record.head.contents(readableBy: identity.member).isEmpty
    body.copy = route.isInForce && canOpen && !record.head.contents.isEmpty ? 1 : 0
    let packet = try await address(RelayPacket(route.messageType, body), crossing)
    guard try await !ledger.isSent(packet) else { return .sent }
    let plan = body.copy == 0 ? try await plan(packet) : try await forward(asset, over: crossing)
    if let plan { try await submitUnlessSent(plan) }
    return .sent
  }

  /// Whether a hub holds a voucher as a document that it passes on over a channel.
  private func isPassed(voucher name: String, over terms: WireChannelRecord) async throws -> Bool {
    let kind = PassedDocument.voucher
    let registers = try await ledger.registers().registers
    guard registers.isHub,
      let held = try await ledger.message(RelayReceivedDocument.self, of: kind.asset(name)).message,
      try await !ledger.grounds(forPassing: held, key: name, kind, in: terms, registers).isEmpty
    else { return false }
    guard let sent = try await onward(held, key: name, kind, to: terms.remoteChain.octets),
      sent.state != .compensated
    else { throw Objection("the voucher \(name) is not passed on yet: see the router's log") }
    return true
  }
}
