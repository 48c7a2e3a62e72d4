internal import Cryptography
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// A type of packet that forwards records: each is a few lines in the folder of its contract.
protocol ForwardedKind: Sendable {
  associatedtype State: Recorded

  static var name: String { get }
  static var records: RecordKind<State> { get }
  /// Whether a record travels under this name as it is now. One type of a kind says yes.
  static func carries(_ record: State) -> Bool
  /// The first version of the rules that has it.
  static var since: UInt64 { get }
  /// Whether the sender's record is in the state that this name tells. A further type of a kind
  /// takes the first one's place while it says yes, on channels that have it.
  static func tells(_ record: State) -> Bool
  /// The place that a ground's region must contain.
  static func place(of record: State, named name: String) -> String
  /// Checks facts as `put` does: another chain may lie.
  static func check(_ facts: State.Facts) throws(Refusal)
  /// Runs when a further packet of a copy has arrived.
  static func changed(
    _ copy: inout State, named name: String, from before: State, _ scope: inout CallScope
  ) throws(Refusal)
}

extension ForwardedKind {
  static var since: UInt64 { 1 }
  static func tells(_ record: State) -> Bool { true }
  static func place(of record: State, named name: String) -> String { name.place }
  static func changed(
    _ copy: inout State, named name: String, from before: State, _ scope: inout CallScope
  ) throws(Refusal) {}
}

/// J14, J15. The source's contract writes a record into the packet, and the destination's makes a
/// copy of it. No member or router between them can change facts, status or version.
enum RecordMessage<Kind: ForwardedKind>: PlainMessage {
  typealias State = Kind.State

  static var name: String { Kind.name }
  static var since: UInt64 { Kind.since }

  static func businessKey(_ packet: RelayPacket, _ body: RecordForwarded) -> String {
    packet.key(body.record, "\(body.version)", "\(body.copy)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    Kind.records.asset(body(of: packet)?.record ?? "")
  }

  static func traced(_ packet: RelayPacket) -> [AssetID] { [delivery(packet)] }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func derived(_ packet: RelayPacket, from copy: AssetValue?) -> [AssetID] {
    // Every version refuses later fields in a packet, so all derive the same assets.
    guard let told = try? record(in: packet, rules: .max) else { return [] }
    return Kind.records.lists(of: copy) + Kind.records.lists(of: copy.subjects, told)
  }

  static func check(_ body: RecordForwarded) throws(Refusal) {
    try body.record.checkRecordName("packet.body.record")
    guard body.copy <= Records.Limit.copies else {
      throw Refusal(.tooLarge, field: "packet.body.copy", value: "\(body.copy)")
    }
  }

  static func checkSent(
    _ packet: RelayPacket, _ body: RecordForwarded, _ scope: CallScope
  ) throws(Refusal) {
    let origin = try scope.checkSender(of: packet, about: body.record, of: Kind.records.name)
    let present = scope.value(of: delivery(packet), as: State.self)
    guard let record = named(in: packet, scope), let head = present?.head,
      origin.isEmpty ? !head.hasOrigin : scope.mayPassOn(head) && head.origin.chain.octets == origin
    else { throw Refusal(Records.notFound, field: Kind.records.name, value: body.record) }
    guard record.head.version == body.version else {
      throw Refusal(
        Records.newerVersion, field: "packet.body.version",
        value: "\(body.version), it is \(record.head.version)")
    }
    guard Kind.carries(record), Kind.tells(record) else {
      throw Refusal(RelayContract.malformed, field: "packet.message_type", value: name)
    }
    try body.checkContent(of: packet)
    let isEndOfCopy =
      body.copy == 0 && !Kind.records.isInForce(record)
      && record.head.destination(packet.destinationChain.octets)?.after == record.head.after
    guard !isEndOfCopy else { return }
    let region = Kind.place(of: record, named: body.record)
    // Owning a copy is no ground for passing it on.
    let isOwner = record.head.owner == scope.caller.id
    guard !isOwner || !origin.isEmpty else {
      return try scope.checkOwnersGround(of: packet, kind: Kind.records.name, region: region)
    }
    try scope.checkGround(of: packet, kind: Kind.records.name, region: region)
    let canOpen = Kind.records.isPublic || isOwner || record.head.reader(scope.caller.id) != nil
    guard body.copy == 0 || canOpen else {
      throw Refusal(Records.notReader, field: "member", value: scope.caller.id)
    }
  }

  static func trace(
    _ packet: RelayPacket, _ body: RecordForwarded, _ scope: inout CallScope
  ) throws(Refusal) {
    guard var record = scope.value(of: delivery(packet), as: State.self) else { return }
    if record.head.version == body.version {
      record.head.destinations.removeAll { $0.chain == packet.destinationChain }
      record.head.destinations.append(
        .with {
          ($0.chain, $0.recipient) = (packet.destinationChain, packet.recipient)
          $0.after = record.head.after
        })
    }
    try scope.append(to: delivery(packet), "send", value: record, details: packet.step)
  }

  /// The record that the packet is about: the present one, or the end of the one before it.
  private static func named(in packet: RelayPacket, _ scope: CallScope) -> State? {
    let record = scope.value(of: delivery(packet), as: State.self)
    guard body(of: packet)?.version == record?.head.after else { return record }
    return record?.copied(to: packet.destinationChain.octets) ?? record
  }

  static func told(_ packet: RelayPacket, _ scope: CallScope) -> [UInt8] {
    guard let record = named(in: packet, scope) else { return [] }
    var told = State()
    told.follow(record)
    told.head.origin.contents = record.head.contents.map(\.attachment)
    if let copy = scope.value(of: delivery(packet), as: State.self)?.head, copy.hasOrigin {
      told.head.origin.chain = copy.origin.chain
      told.head.origin.contents = record.head.origin.contents
    }
    return told.encoded
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ body: RecordForwarded, _ before: State?,
    _ scope: inout CallScope
  ) throws(Refusal) -> State {
    let path = try scope.path(
      Kind.records.name, body.record, from: packet.sourceChain.octets, field: "packet.body.record")
    try body.checkContent(of: packet)
    let asset = delivery(packet)
    var told = try record(in: packet, rules: scope.rules)
    if scope.rules > 1 { try packet.checkTells(path, of: body.record) }
    told.head.origin.chain = path.chain
    told.head.origin.through = path.through
    var known = before
    if var former = before {
      try former.checkFollows(told, named: body.record)
      if former.head.after != told.head.after {
        // The origin gave the name to another record, which may concern somebody else.
        former.status = .annulled
        try scope.write(
          former, of: Kind.records, at: asset, Annulment.method, details: packet.name,
          subjects: RecordSubjects())
        known = nil
      }
    }
    var copy = known ?? told
    copy.follow(told)
    copy.head.destinations = before?.head.destinations ?? []
    copy.head.keepContents(ifThoseOf: told.head.origin)
    if copy.head.owner.isEmpty { copy.head.owner = packet.recipient }
    if body.copy > 1 || body.copy == 1 && copy.head.origin.sequence == 0 {
      copy.head.take(sealed.asCopy(of: packet, by: scope.caller.id))
      copy.head.origin.through = told.head.origin.through
      copy.head.readers = []
      // Documents for everybody are there once the recipient has unsealed them.
      if Kind.records.isPublic { copy.head.contents = [] }
    }
    let closed = scope.closedPart(of: asset)
    try scope.relist(
      asset, of: Kind.records, "receive", from: (known, closed), to: (copy, closed))
    if let before { try Kind.changed(&copy, named: body.record, from: before, &scope) }
    return copy
  }

  static func answer(_ delivery: State) -> [UInt8] { [] }

  /// The record in the packet, with nothing but what is the same on every chain.
  private static func record(in packet: RelayPacket, rules: UInt64) throws(Refusal) -> State {
    guard let told = try? State(strict: packet.told.octets, limit: RelayContract.Limit.toldBytes),
      1...Records.Limit.version ~= told.head.version, State.Status.allCases.contains(told.status),
      !told.hasLaterFields, told.head.persons.isEmpty, told.rulesNeeded <= rules,
      Kind.carries(told),
      told.head.origin.contents.count <= Limits.attachmentsPerCall,
      told.head.origin.contents.allSatisfy({ $0.count == Digest.byteCount })
    else {
      throw Refusal(Records.malformed, field: "packet.told", value: "\(packet.told.count) bytes")
    }
    if !told.isAnnulled { try Kind.check(told.facts) }
    var record = State()
    record.follow(told)
    record.head.origin.chain = packet.sourceChain
    record.head.origin.contents = told.head.origin.contents
    return record
  }
}

extension Recorded {
  /// The record of which a chain has a copy; `nil` if it has none. If the name went to another
  /// record since, only the end of the former is left to tell.
  public func copied(to chain: [UInt8]) -> Self? {
    guard let destination = head.destination(chain) else { return nil }
    guard destination.after != head.after else { return self }
    var former = Self()
    former.status = .annulled
    (former.head.version, former.head.after) = (head.after, destination.after)
    former.head.destinations = [destination]
    return former
  }

  fileprivate mutating func follow(_ other: Self) {
    if !other.isAnnulled { facts = other.facts }
    status = other.status
    (head.version, head.after) = (other.head.version, other.head.after)
  }

  /// A copy follows one origin, and never goes back: packets of two channels overtake each other.
  fileprivate func checkFollows(_ told: Self, named name: String) throws(Refusal) {
    guard head.origin.chain == told.head.origin.chain else {
      throw Refusal(Records.conflict, field: "packet.body.record", value: name)
    }
    guard head.version <= told.head.version else {
      throw Refusal(
        RelayContract.olderVersion, field: "packet.body.version", value: "\(head.version)")
    }
  }
}

extension RecordHead {
  /// What was sent to a chain under this name; `nil` if nothing.
  public func destination(_ chain: [UInt8]) -> RecordDestination? {
    destinations.first { $0.chain.octets == chain }
  }

  /// A step leaves the contents as they are. After an update they would belong to other facts.
  fileprivate mutating func keepContents(ifThoseOf told: RecordOrigin) {
    guard origin.contents != told.contents else { return }
    (origin, contents, readers) = (told, [], [])
  }
}

extension RecordForwarded {
  fileprivate func checkContent(of packet: RelayPacket) throws(Refusal) {
    guard copy == 0 else { return try packet.checkContent() }
    guard !packet.hasContent else {
      throw Refusal(RelayContract.malformed, field: "packet.body.copy", value: "0")
    }
  }
}

extension RelaySealed {
  /// The packet's content as that of a record: nodes hand it to the owner and to whom it lets read.
  /// It opens as packets' contents do.
  func asCopy(of packet: RelayPacket, by carrier: String) -> RecordCopy {
    var copy = RecordCopy()
    copy.content.attachment = attachment
    copy.content.commitment = packet.commitment
    copy.content.schema = packet.schema
    if let key = keys.first { copy.content.ownerKey = key }
    copy.content.sealer = carrier
    copy.channel = packet.channel
    copy.sequence = packet.sequence
    return copy
  }
}
