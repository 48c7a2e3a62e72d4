public import Cryptography
public import LedgerModel
public import SwiftProtobuf

/// The assets of one namespace, as nodes know them: who may ask for them, and who for what is
/// sealed in them. Auditors may ask for every asset, and only they for one of no declared kind.
///
/// - Source: docs/spec/14-api.md, "Who may ask"
public struct AssetKind: Sendable {
  /// A question about an asset.
  public struct Question: Sendable {
    public let asker: Member
    public let asset: AssetID
    /// The open part of the asset's value; `nil` if there is no such asset.
    public let value: [UInt8]?
    public let standing: Standing
    /// Whether the asker would learn of the asset without having named it, as in a stream.
    package var isUnnamed = false

    /// Whether the right to look the asset up is not enough for an answer.
    var needsRightToList: Bool { isUnnamed && standing.settings.safeguards.contains(.listing) }

    public init(asker: Member, asset: AssetID, value: [UInt8]?, standing: Standing) {
      self.asker = asker
      self.asset = asset
      self.value = value
      self.standing = standing
    }
  }

  /// A member's wish to read what is sealed in a record. It names an asset that says on the ledger
  /// that the member opens the record.
  public struct Opening: Sendable {
    public let member: String
    public let record: AssetID
    /// Digest of the record's main content as it is now.
    public let content: Digest
    /// The node's time.
    public let timeMs: UInt64
    /// Whether the record itself lets the member read.
    public let isReader: Bool

    public init(
      member: String, record: AssetID, content: Digest, timeMs: UInt64, isReader: Bool
    ) {
      self.isReader = isReader
      self.member = member
      self.record = record
      self.content = content
      self.timeMs = timeMs
    }
  }

  public let namespace: String
  /// Whether even those may ask who do not say who they are.
  public let isPublic: Bool
  /// The message that their values are, for who shows them; `nil` if that is not told.
  public let value: (any Message.Type)?
  /// Of lists: which facts of their records they add up, by their names in JSON.
  public let sums: [String]
  /// The first version of the rules that has these assets. Earlier ones do not know the namespace.
  var since: UInt64 = 1
  private var permits: @Sendable (Question) -> Bool
  private let contents: (@Sendable (_ value: [UInt8], _ member: String) -> [Digest]?)?
  private let opens: @Sendable (_ value: [UInt8], Opening) -> Bool
  private let ground: @Sendable (_ value: [UInt8]) -> AssetID?
  private let date: @Sendable (_ value: [UInt8]) -> UInt32?

  private init(
    _ namespace: String, isPublic: Bool, value: (any Message.Type)?, sums: [String] = [],
    permits: @escaping @Sendable (Question) -> Bool,
    contents: (@Sendable (_ value: [UInt8], _ member: String) -> [Digest]?)? = nil,
    opens: @escaping @Sendable (_ value: [UInt8], Opening) -> Bool = { _, _ in false },
    ground: @escaping @Sendable (_ value: [UInt8]) -> AssetID? = { _ in nil },
    date: @escaping @Sendable (_ value: [UInt8]) -> UInt32? = { _ in nil }
  ) {
    self.ground = ground
    self.date = date
    self.namespace = namespace
    self.isPublic = isPublic
    self.value = value
    self.sums = sums
    self.permits = permits
    self.contents = contents
    self.opens = opens
  }

  /// Assets that everybody may ask for: those whose name says so (`AssetID.isPublic`).
  static func open(_ namespace: String, value: (any Message.Type)? = nil) -> AssetKind {
    AssetKind(namespace, isPublic: true, value: value, permits: { _ in true })
  }

  /// Assets that only some members may ask for.
  /// - Parameters:
  ///   - value: The message that their values are.
  ///   - sums: Of lists: which facts of their records they add up.
  ///   - permits: Who else than auditors.
  ///   - contents: Digests of the sealed contents that a member may read, the main one first; `nil`
  ///     if it may read none. Without it nothing is sealed in these assets.
  ///   - opens: Whether an asset says that this member opens this record, so that nodes hand out
  ///     what is sealed in it. The right to read is another question.
  ///   - ground: Another asset that must say so as well.
  ///   - date: Of records: the day by which lists have them, as yyyymmdd.
  public static func restricted(
    _ namespace: String, value: (any Message.Type)? = nil, sums: [String] = [],
    permits: @escaping @Sendable (Question) -> Bool,
    contents: (@Sendable (_ value: [UInt8], _ member: String) -> [Digest]?)? = nil,
    opens: @escaping @Sendable (_ value: [UInt8], Opening) -> Bool = { _, _ in false },
    ground: @escaping @Sendable (_ value: [UInt8]) -> AssetID? = { _ in nil },
    date: @escaping @Sendable (_ value: [UInt8]) -> UInt32? = { _ in nil }
  ) -> AssetKind {
    AssetKind(
      namespace, isPublic: false, value: value, sums: sums, permits: permits, contents: contents,
      opens: opens, ground: ground, date: date)
  }

  /// The same kind, which the rules know from a version on.
  func known(since version: UInt64) -> AssetKind {
    var kind = self
    kind.since = version
    return kind
  }

  /// The same kind, which answers further questions.
  func answering(_ further: @escaping @Sendable (Question) -> Bool) -> AssetKind {
    var kind = self
    kind.permits = { [permits] in permits($0) || further($0) }
    return kind
  }

  /// Whether the asker may see the asset's value and trail.
  public func answers(_ question: Question) -> Bool { isPublic || permits(question) }

  /// Whether contents are sealed in these assets.
  public var hasContents: Bool { contents != nil }

  /// Digests of the sealed contents that a member may read, the main one first; `nil` if none.
  public func contents(of value: [UInt8], readableBy member: String) -> [Digest]? {
    contents?(value, member)
  }

  /// Whether an asset with this value says that the member opens the record.
  public func opens(_ value: [UInt8], _ opening: Opening) -> Bool { opens(value, opening) }

  /// What else must say so for an asset with this value.
  public func ground(of value: [UInt8]) -> AssetID? { ground(value) }

  /// The day of a record with this value, as yyyymmdd.
  public func date(of value: [UInt8]) -> UInt32? { date(value) }
}
