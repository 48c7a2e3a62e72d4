internal import LedgerModel
internal import Wire

/// P6. `catalogue.items`: the source's contract writes what some codes mean into the packet, and
/// the destination's sets them. No member there can change another place's prices.
enum ItemsMessage: PlainMessage {
  static let name = PublicationContract.itemsMessage

  static func businessKey(_ packet: RelayPacket, _ body: PublicationForwardedItems) -> String {
    packet.key(body.record, "\(body.position)", "\(body.codes.count)")
  }

  /// Counts the codes that came.
  static func delivery(_ packet: RelayPacket) -> AssetID {
    AssetID(namespace: PublicationContract.received, key: body(of: packet)?.record ?? "")
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    guard let body = body(of: packet) else { return [] }
    return [PublicationContract.publications.asset(body.record)] + body.assets
  }

  static func check(_ body: PublicationForwardedItems) throws(Refusal) {
    try body.record.checkRecordName("packet.body.record")
    guard 1...PublicationContract.Limit.items ~= body.codes.count else {
      throw Refusal(Records.malformed, field: "packet.body.codes", value: "\(body.codes.count)")
    }
    for code in body.codes {
      try code.checkElement("packet.body.codes", atMost: Records.Limit.numberBytes)
    }
  }

  static func checkSent(
    _ packet: RelayPacket, _ body: PublicationForwardedItems, _ scope: CallScope
  ) throws(Refusal) {
    _ = try scope.checkSender(of: packet, about: body.record, of: PublicationContract.name)
    try scope.checkGround(of: packet, kind: PublicationContract.name, region: body.record.place)
    if let missing = body.assets.first(where: { scope.bytes(of: $0) == nil }) {
      throw Refusal(Records.notFound, field: "packet.body.codes", value: missing.key)
    }
  }

  static func told(_ packet: RelayPacket, _ scope: CallScope) -> [UInt8] {
    var told = PublicationToldItems()
    let publication = body(of: packet).flatMap {
      scope.value(of: PublicationContract.asset($0.record), as: PublicationState.self)
    }
    told.items = (body(of: packet)?.assets ?? []).compactMap {
      scope.value(of: $0, as: PublicationItemState.self)?
        .approved(in: publication ?? PublicationState())
    }
    for place in told.items.indices { told.items[place].clearSources() }
    return told.encoded
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ body: PublicationForwardedItems,
    _ before: RecordTotals?, _ scope: inout CallScope
  ) throws(Refusal) -> RecordTotals {
    let field = "packet.body.record"
    let path = try scope.path(
      PublicationContract.name, body.record, from: packet.sourceChain.octets, field: field)
    var publication = try scope.record(body.record, of: PublicationContract.publications).1
    guard publication.head.origin.chain == path.chain else {
      throw Refusal(Records.conflict, field: field, value: body.record)
    }
    let limit = RelayContract.Limit.toldBytes
    guard let items = try? PublicationToldItems(strict: packet.told.octets, limit: limit).items,
      items.count == body.codes.count, !items.contains(where: { $0.hasSources || $0.hasProposal }),
      scope.has(.benefits) || !items.flatMap(\.terms).contains(where: \.isScheme),
      scope.has(.cityPolicies) || !items.flatMap(\.terms).contains(where: \.needsFourthRules)
    else {
      throw Refusal(Records.malformed, field: "packet.told", value: "\(packet.told.count) bytes")
    }
    var (totals, days) = (before ?? RecordTotals(), [UInt32]())
    for (code, var item) in zip(body.codes, items) {
      try item.checkTerms("packet.told", rules: scope.rules)
      (item.publication, item.code) = (body.record, code)
      let asset = PublicationContract.item(code, of: body.record)
      let known = scope.value(of: asset, as: PublicationItemState.self)
      guard item.version > known?.version ?? 0 else { continue }
      if known == nil { totals.records += 1 }
      try scope.append(to: asset, "receive", value: item, details: packet.name)
      days += item.periods(differingFrom: known ?? PublicationItemState()).prefix(1).map(\.from)
    }
    // No claim rests on a copy without codes.
    if before != nil {
      try scope.noteChange(of: &publication, named: body.record, from: days.firstStatedDay)
    }
    return totals
  }

  static func answer(_ delivery: RecordTotals) -> [UInt8] { [] }
}

extension PublicationForwardedItems {
  /// Bounded also before anybody has checked the packet.
  fileprivate var assets: [AssetID] {
    codes.prefix(PublicationContract.Limit.items).map { PublicationContract.item($0, of: record) }
  }
}
