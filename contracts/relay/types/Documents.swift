internal import LedgerModel
internal import Wire

// Sealed documents that change nothing but that they were received: each kind is a few lines in the
// folder of its contract.

/// One kind of document message.
protocol DocumentKind: Sendable {
  static var name: String { get }
  /// What the destination keeps them under.
  static var kind: String { get }
  static var act: DocumentAct { get }
  /// The kind of register for the name that a key may contain; `nil` if keys name none.
  static var namedKind: String? { get }
}

enum DocumentAct {
  /// The content is the document.
  case put
  /// The content, if any, is what is asked.
  case ask
  /// The document of an earlier version is no longer in force.
  case revoke
}

extension DocumentKind {
  static var kind: String { name }
  static var act: DocumentAct { .put }
  static var namedKind: String? { nil }
}

/// A sealed document under a key and version: a newer one replaces an older at the destination.
enum DocumentMessage<Kind: DocumentKind>: PlainMessage {
  static var name: String { Kind.name }

  static func businessKey(_ packet: RelayPacket, _ document: RelayDocument) -> String {
    packet.key(document.key, "\(document.version)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    asset(of: (body(of: packet) ?? RelayDocument()).key)
  }

  /// Where the destination keeps the document with this key.
  static func asset(of key: String) -> AssetID {
    AssetID(namespace: "document.received", key: "\(Kind.kind):\(key)")
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func check(_ document: RelayDocument) throws(Refusal) {
    guard document.key.isRelayWord(within: RelayContract.Limit.documentKeyBytes) else {
      throw Refusal(RelayContract.malformed, field: "packet.body.key", value: document.key)
    }
    guard document.version > 0 else {
      throw Refusal(RelayContract.malformed, field: "packet.body.version", value: "0")
    }
    let answers = document.answers
    guard answers.isEmpty || answers.isRelayWord(within: RelayContract.Limit.businessKeyBytes)
    else {
      throw Refusal(RelayContract.malformed, field: "packet.body.answers", value: answers)
    }
  }

  static func checkSent(
    _ packet: RelayPacket, _ document: RelayDocument, _ scope: CallScope
  ) throws(Refusal) {
    if Kind.act == .put { try packet.checkContent() }
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ document: RelayDocument,
    _ before: RelayReceivedDocument?, _ scope: inout CallScope
  ) throws(Refusal) -> RelayReceivedDocument {
    if Kind.act == .put { try packet.checkContent() }
    let firstChain = try scope.firstChain(of: packet, kind: Kind.self)
    // Many chains ask the same, and a query replaces nothing.
    let before = Kind.act == .ask && scope.rules > 1 ? nil : before
    // A document belongs to the organisation that sent it first. Legacy packets name none.
    let isOwn = before.map {
      $0.origin == packet.sourceChain && $0.firstChain.octets == firstChain
        && ($0.organisation.utf8.elementsEqual(packet.organisation.utf8)
          || scope.rules > 1 && $0.organisation.isEmpty)
    }
    guard isOwn ?? scope.mayBegin(document, about: Kind.namedKind, from: packet) else {
      throw Refusal(
        RelayContract.otherOrigin, field: "packet.body.key", value: document.key)
    }
    if Kind.act == .revoke, before.map(\.revoked) ?? true {
      throw Refusal(
        RelayContract.unknownDocument, field: "packet.body.key", value: document.key)
    }
    if let before, before.version >= document.version {
      throw Refusal(
        RelayContract.olderVersion, field: "packet.body.version", value: "\(before.version)")
    }
    guard document.version - (before?.version ?? 0) <= RelayContract.Limit.versionStep else {
      throw Refusal(
        RelayContract.versionTooFar, field: "packet.body.version",
        value: "\(before?.version ?? 0)")
    }
    var received = RelayReceivedDocument()
    received.origin = packet.sourceChain
    received.organisation = packet.organisation
    received.channel = packet.channel
    received.sequence = packet.sequence
    received.recipient = packet.recipient
    received.version = document.version
    received.commitment = packet.commitment
    received.answers = document.answers
    received.revoked = Kind.act == .revoke
    received.firstChain = firstChain.data
    received.regions = try scope.regions(of: packet, kind: Kind.self, after: before?.regions ?? [])
    return received
  }

  static func answer(_ delivery: RelayReceivedDocument) -> [UInt8] { [] }
}

extension CallScope {
  /// M7. All provinces share a hub's keys, so none may take one that names another's record.
  fileprivate func mayBegin(
    _ document: RelayDocument, about kind: String?, from packet: RelayPacket
  ) -> Bool {
    guard rules > 1, let kind, standing.registers.isHub else { return true }
    let parts = document.key.split(separator: ":").drop { $0.utf8.count != 6 || UInt32($0) == nil }
    let chain = standing.registers.register(kind, for: parts.joined(separator: ":"))?.chain
    return parts.count < 2 || chain.map { $0.isEmpty || $0 == packet.sourceChain } ?? true
  }
}
