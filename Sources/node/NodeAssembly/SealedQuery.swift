internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerModel
internal import LedgerStore
internal import Wire

/// A member's question for sealed content that was found to be allowed.
///
/// - Source: docs/spec/10-sealing.md, rules C5, C6 and C9.
struct SealedQuery: Sendable {
  let asset: AssetID
  let attachment: Digest
  /// The packet to which the content is bound, if it came from another chain.
  let packet: AssetID?
  /// Whether the asker may see whom the record concerns.
  let seesClosedPart: Bool
  /// The height of the state in which the right to read was judged.
  let judgedHeight: UInt64

  /// Checks signature, time and the right to read in the newest executed state.
  init(
    decoding bytes: [UInt8], admission: Admission, ledger: Ledger, nowMs: UInt64
  ) throws(Problem) {
    let signed: WireSignedQuery
    let body: WireQueryBody
    do {
      signed = try WireSignedQuery(strict: bytes, limit: 4_096)
      body = try WireQueryBody(strict: signed.body.octets, limit: 4_096)
    } catch {
      throw Problem(.wire(error))
    }
    let member = try signed.asker(
      body.member, chainID: body.chainID.octets, timeMs: body.timeMs, admission: admission,
      ledger: ledger, nowMs: nowMs)
    try self.init(body, of: member, admission: admission, ledger: ledger, nowMs: nowMs)
  }

  /// Checks the right to read of a member whose signature was checked.
  init(
    _ body: WireQueryBody, of member: Member, admission: Admission, ledger: Ledger, nowMs: UInt64
  ) throws(Problem) {
    let asset = AssetID(namespace: body.namespace, key: body.key)
    self.asset = asset
    seesClosedPart = !member.wrappedIndexKey.isEmpty
    judgedHeight = ledger.executed.height
    // The namespace first: one that is too long names no asset at all.
    guard let kind = BuiltinContracts.assets(in: body.namespace), !kind.isPublic,
      let state = try admission.stored({ () throws(LedgerFault) in try ledger.asset(asset) })
    else {
      throw Problem(Refusal(Records.notFound, field: "asset", value: "\(asset)"), status: 404)
    }
    let use = AssetID(namespace: body.use.namespace, key: body.use.key)
    let readable = kind.contents(of: state.value, readableBy: member.id)
    let head = Records.head(of: state.value)
    packet = (head?.contents(readableBy: member.id).first?.packet ?? head?.packet).map {
      RelayContract.received($0.channel, $0.sequence)
    }
    // Others than readers need a use under an authorisation.
    let contents = readable ?? head?.contents.compactMap { Digest($0.attachment.octets) } ?? []
    let opening = AssetKind.Opening(
      member: member.id, record: asset, content: contents.first ?? .zero, timeMs: nowMs,
      isReader: readable != nil)
    do throws(Problem) {
      try Self.check(use, admission, ledger, for: opening)
    } catch {
      guard readable == nil else { throw error }
      // Who may not see the record does not learn that it is there.
      let reader = Reader(member, standing: admission.rules.standing, ledger: ledger)
      guard try admission.stored({ () throws(LedgerFault) in try reader.maySee(asset) }) else {
        throw Problem(Refusal(Records.notFound, field: "asset", value: "\(asset)"), status: 404)
      }
      throw Problem(Refusal(Records.notReader, field: "member", value: member.id), status: 403)
    }
    var found =
      body.attachment.isEmpty
      ? contents.first : contents.first(where: { $0.bytes == body.attachment.octets })
    if found == nil, readable != nil, head?.hasOrigin == false {
      found = try admission.stored { () throws(LedgerFault) in
        try ledger.earlierContent(body.attachment.octets, before: state.leaf.position)
      }
    }
    guard let attachment = found else {
      throw Problem(
        "query.unknown_attachment", status: 404, field: "attachment",
        value: body.attachment.octets.hex, remedy: "name a content of this record")
    }
    self.attachment = attachment
  }

  /// The content, with the proof of its record.
  func answer(
    from ledger: Ledger, at anchor: Ledger.Anchor
  ) throws(LedgerFault) -> WireSealedResponse {
    var response = WireSealedResponse()
    response.bundle = anchor.bundle([
      try ledger.prove(asset, at: anchor, showsClosed: seesClosedPart)
    ])
    // Readers and grantees need it to open the content, and may not ask for packets.
    if let packet {
      response.bundle.items.append(try ledger.prove(packet, at: anchor, showsClosed: false))
    }
    response.ciphertext = try ledger.content(attachment).data
    return response
  }

  /// C9. Refuses unless an asset says on the ledger that the member opens the record.
  private static func check(
    _ use: AssetID, _ admission: Admission, _ ledger: Ledger, for opening: AssetKind.Opening
  ) throws(Problem) {
    // The namespace first, as above.
    guard let kind = BuiltinContracts.assets(in: use.namespace), !kind.isPublic,
      let state = try admission.stored({ () throws(LedgerFault) in try ledger.asset(use) })
    else {
      throw Problem(
        "query.unknown_use", status: 404, field: "use", value: use.key,
        remedy: "call 'authorisation.use' first, and name the use in the query")
    }
    guard kind.opens(state.value, opening) else {
      throw Problem(
        "query.other_use", status: 403, field: "use", value: use.key,
        remedy: "call 'authorisation.use' for this record: a use is one member's, for a day")
    }
    guard let ground = kind.ground(of: state.value) else { return }
    try check(ground, admission, ledger, for: opening)
  }
}
