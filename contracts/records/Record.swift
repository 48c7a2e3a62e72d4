internal import Cryptography
internal import LedgerModel
public import SwiftProtobuf
public import Wire

/// The value of a record (记录): what members keep of one matter. Its head is the same for all kinds.
///
/// - Source: docs/spec/25-records.md
public protocol Recorded: WireMessage, Sendable {
  /// What rules and lists need of it.
  associatedtype Facts: WireMessage & Sendable
  associatedtype Status: RecordStatus

  var head: RecordHead { get set }
  var facts: Facts { get set }
  var status: Status { get set }
  /// Whether it has a field that version 1 of the rules does not know. No packet tells these.
  var hasLaterFields: Bool { get }
  /// The first version of the rules that knows all its fields. An older chain refuses its copy.
  var rulesNeeded: UInt64 { get }
  /// Its contents after the change that waits for approval; `nil` if no change waits.
  var proposedContents: [RecordContent]? { get }
}

/// Where a record is in its life.
public protocol RecordStatus: SwiftProtobuf.Enum, CaseIterable {
  /// A joint decision ended it: its name is free, and for readers it is not there.
  static var annulled: Self { get }
}

extension Recorded {
  /// Most kinds have none.
  public var hasLaterFields: Bool { false }

  /// Most kinds keep no proposals.
  public var proposedContents: [RecordContent]? { nil }

  /// Right for a kind that has gained no field after version 2.
  public var rulesNeeded: UInt64 { hasLaterFields ? 2 : 1 }

  /// The status in the words of the schema, such as `confirmed`.
  public var statusName: String { "\(status)" }

  /// Whether a joint decision ended it: for readers it is not there.
  public var isAnnulled: Bool { status == .annulled }

  /// Of a copy: the digests, at its origin, of the contents that no packet has brought.
  public var lackedContents: [[UInt8]] {
    head.origin.sequence == 0 && !isAnnulled ? head.origin.contents.map(\.octets) : []
  }
}

/// Arguments that bring contents for a record.
public protocol Drafting: WireMessage, Sendable {
  var draft: RecordDraft { get set }
}

extension RecordAdopt: Drafting {}

/// The arguments that record something, or a new version of it.
public protocol Recording: Drafting {
  associatedtype Facts: WireMessage & Sendable

  var facts: Facts { get set }
}

/// An organisation or member, of this chain or of another that tells of it by a packet.
struct Party: Hashable {
  /// Chain id; empty for this chain.
  var chain: [UInt8] = []
  let id: String
}

extension Party: CustomStringConvertible {
  /// Refusals are hashed, so this form stays.
  var description: String { chain.isEmpty ? id : "\(chain.prefix(4).hex):\(id)" }
}

/// A content that a member can open, and how.
public struct ReadableContent: Sendable {
  public let content: RecordContent
  /// Wrapped to the member.
  public let key: RecordWrappedKey
  /// The member who wrapped it.
  public let wrapper: String
  /// The packet as whose content it is sealed, for a record of another chain.
  public let packet: (channel: String, sequence: UInt64)?
}

extension RecordHead {
  /// The member's permanent right to read, unless removed.
  public func reader(_ member: String) -> RecordReader? { reader(Party(id: member)) }

  func reader(_ party: Party) -> RecordReader? {
    readers.first { $0.member == party.id && $0.chain.octets == party.chain }
  }

  mutating func removeReader(_ party: Party) {
    readers.removeAll { $0.member == party.id && $0.chain.octets == party.chain }
  }

  /// The packet as whose content the contents are sealed; `nil` if they are this chain's own.
  public var packet: (channel: String, sequence: UInt64)? {
    origin.sequence == 0 || origin.adopted ? nil : (origin.channel, origin.sequence)
  }

  /// What a member can open: the main content first, none if it may not read.
  public func contents(readableBy member: String) -> [ReadableContent] {
    if let copy = copies.first(where: { $0.content.ownerKey.recipient == member }) {
      return [
        ReadableContent(
          content: copy.content, key: copy.content.ownerKey, wrapper: copy.content.sealer,
          packet: (copy.channel, copy.sequence))
      ]
    }
    if owner == member {
      return contents.map {
        ReadableContent(content: $0, key: $0.ownerKey, wrapper: $0.sealer, packet: packet)
      }
    }
    // Contents that came later than the right to read have no key for it.
    return
      (reader(member).map { reader in zip(contents, reader.keys).map { ($0, $1, reader.by) } }
      ?? []).map { ReadableContent(content: $0, key: $1, wrapper: $2, packet: packet) }
  }

  /// The contents for a member who got their keys for one use.
  public func contents(
    with keys: [RecordWrappedKey], wrappedBy wrapper: String
  ) -> [ReadableContent] {
    zip(contents, keys).map { content, key in
      ReadableContent(content: content, key: key, wrapper: wrapper, packet: packet)
    }
  }

  /// The main content is the one of this copy from now on.
  mutating func take(_ copy: RecordCopy) {
    owner = copy.content.ownerKey.recipient
    contents = [copy.content]
    origin.channel = copy.channel
    origin.sequence = copy.sequence
    origin.adopted = false
  }

  func checkOwner(_ caller: Member) throws(Refusal) {
    guard owner == caller.id else {
      throw Refusal(Records.notOwner, field: "member", value: caller.id)
    }
  }
}

extension RecordContent {
  /// The content as a member sealed it: if its key does not open, that is whom to ask.
  func sealed(by member: Member) -> RecordContent {
    var content = self
    content.sealer = member.id
    return content
  }
}

extension RecordSubjects {
  /// Whether both name the same persons and units.
  func isSame(as other: RecordSubjects) -> Bool {
    subjects.count == other.subjects.count && subjects.allSatisfy(other.subjects.contains)
  }

  /// Whether nothing says that they name others. Tags begin with the generation of the index key:
  /// those of two keys cannot be compared.
  func mayBeSame(as other: RecordSubjects) -> Bool {
    isSame(as: other) || subjects.first?.tag.first != other.subjects.first?.tag.first
  }
}
