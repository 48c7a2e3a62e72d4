internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Wire

/// A member's question for the sealed contents of packets.
///
/// - Source: docs/spec/20-relay.md, rule R19.
struct PacketsQuery: Sendable {
  /// Packets of one question.
  static let packetsMax = 1_024
  /// Bytes of the question: its numbers have at most ten each.
  static let bytesMax = 16 * 1_024

  private let body: WirePacketsQueryBody
  private let member: Member
  /// Whether the rules ask for recorded openings, and end a carrier's right.
  private let recordsOpenings: Bool
  private let nowMs: UInt64

  /// Checks who asks, once for all the packets.
  init(
    decoding bytes: [UInt8], admission: Admission, ledger: Ledger, nowMs: UInt64
  ) throws(Problem) {
    let signed: WireSignedQuery
    do {
      signed = try WireSignedQuery(strict: bytes, limit: Self.bytesMax)
      body = try WirePacketsQueryBody(strict: signed.body.octets, limit: Self.bytesMax)
    } catch {
      throw Problem(.wire(error))
    }
    guard 1...Self.packetsMax ~= body.sequences.count else {
      throw Problem(
        "request.invalid", status: 400, field: "sequences", value: "\(body.sequences.count)",
        remedy: "ask for 1 to \(Self.packetsMax) packets")
    }
    member = try signed.asker(
      body.member, chainID: body.chainID.octets, timeMs: body.timeMs, admission: admission,
      ledger: ledger, nowMs: nowMs)
    recordsOpenings = admission.rules.settings.rulesVersion > 1
    self.nowMs = nowMs
  }

  /// The contents that the asker may open, in the order asked: as many as fit, and at least one.
  /// - Returns: A refusal if the asker has yet to record that it opens one of them.
  func contents(of ledger: Ledger) throws(LedgerFault) -> Result<WirePacketContents, Problem> {
    var answer = WirePacketContents()
    var size = 0
    let terms = try terms(ledger)
    // A carrier to another chain leaves a record of re-encryption there. Nobody else does.
    let needsOpening = recordsOpenings && (body.received || terms?.leadsToPlace ?? true)
    for sequence in body.sequences {
      guard let digest = try attachment(sequence, terms, ledger) else { continue }
      if needsOpening, try !isOpened(sequence, ledger) {
        return .failure(
          Problem(
            "query.not_opened", status: 403, field: "sequences", value: "\(sequence)",
            remedy: "call 'relay.open' for this packet first: an access lasts for a day"))
      }
      let ciphertext = try ledger.content(digest)
      size += ciphertext.count
      guard answer.contents.isEmpty || size <= LedgerService.batchBytes else { break }
      var content = WirePacketContent()
      content.sequence = sequence
      content.ciphertext = ciphertext.data
      answer.contents.append(content)
    }
    return .success(answer)
  }

  private func terms(_ ledger: Ledger) throws(LedgerFault) -> WireChannelRecord? {
    guard body.channel.utf8.count <= AssetID.byteLimit else { return nil }
    return try ledger.asset(Channel.asset(body.channel)).flatMap {
      try? WireChannelRecord(strict: $0.value, limit: Limits.valueBytes)
    }
  }

  private func isOpened(_ sequence: UInt64, _ ledger: Ledger) throws(LedgerFault) -> Bool {
    let asset = RelayContract.openings(body.channel, sequence, sent: !body.received)
    let openings = try ledger.asset(asset).flatMap {
      try? RelayOpenings(strict: $0.value, limit: Limits.valueBytes)
    }
    return openings?.opens(for: member.id, atMs: nowMs) ?? false
  }

  /// The packet's content, if there is one whose key is wrapped to the asker.
  private func attachment(
    _ sequence: UInt64, _ terms: WireChannelRecord?, _ ledger: Ledger
  ) throws(LedgerFault) -> Digest? {
    let asset =
      body.received
      ? RelayContract.received(body.channel, sequence) : RelayContract.sent(body.channel, sequence)
    guard let value = try ledger.asset(asset)?.value else { return nil }
    let sealed: RelaySealed?
    if body.received {
      let received = try? RelayReceivedPacket(strict: value, limit: Limits.valueBytes)
      // What belongs to a record here is handed out as that, to who says so on the ledger (C9).
      sealed = received.flatMap { RelayContract.isOfRecord($0.packet) ? nil : $0.sealed }
    } else {
      let sent = try? RelaySentPacket(strict: value, limit: Limits.valueBytes)
      sealed = recordsOpenings ? sent?.sealed(for: member.id, under: terms) : sent?.sealed
    }
    guard let sealed,
      sealed.keys.contains(where: { $0.recipient.utf8.elementsEqual(member.id.utf8) })
    else { return nil }
    return Digest(sealed.attachment.octets)
  }
}
