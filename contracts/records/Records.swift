public import LedgerModel

/// What is the same for records of all kinds.
///
/// - Source: docs/spec/25-records.md
public enum Records {
  /// Bounds, each far above what a record meets in its life.
  public enum Limit {
    public static let contents = 17
    public static let readers = 256
    /// Further members of another chain with whom its origin shares it.
    public static let copies = 64
    /// Times that the members of one organisation open a record: ten pages of its history.
    public static let openings: UInt32 = 10_000
    /// Bytes of a text that people see.
    public static let textBytes = 200
    /// Bytes of a code or number: a record's key holds two and a colon.
    public static let elementBytes = (AssetID.byteLimit - 1) / 2
    /// Bytes of a code from a national list.
    public static let codeBytes = 16
    /// Bytes of the number in a record's name: it fits wherever records are named.
    public static let numberBytes = 50
    /// Bytes of the reason for a step: half a page.
    public static let reasonBytes = 1_000
    /// Highest version that another chain may name: counting on from it does not overflow.
    static let version = UInt32.max / 2
    /// Fen: ten billion yuan.
    public static let amountFen: Int64 = 1_000_000_000_000
  }

  /// The schema of a content that is a `RecordParcel`.
  public static let parcelSchema: UInt32 = 3

  /// Codes that every kind refuses with. A code is never reused with another meaning.
  public static let codes: [Refusal.Code] = [
    malformed, duplicate, conflict, notFound, notOwner, ownerIsReader, alreadyReader, notReader,
    wrappedKey, content, notKeeper, sameMember, noSubject, wrongStatus, newerVersion, otherSubject,
    period, notArrived, inUse, sameStaff, noStaff,
  ]

  static let malformed = Refusal.Code(
    "record.malformed", "correct the field as the contract's README describes it")
  static let duplicate = Refusal.Code(
    "record.duplicate", "nothing to do: the same record with the same content is on the ledger",
    isDoneAlready: true)
  static let conflict = Refusal.Code(
    "record.conflict", "a record of this name but with other content is on the ledger: compare them"
  )
  public static let notFound = Refusal.Code(
    "record.not_found", "record it first, or check its name")
  public static let notOwner = Refusal.Code(
    "record.not_owner", "only the record's owner may do this")
  static let ownerIsReader = Refusal.Code(
    "record.owner_is_reader", "the owner reads the record already: name another member")
  static let alreadyReader = Refusal.Code(
    "record.already_reader", "nothing to do: the member may read it", isDoneAlready: true)
  public static let notReader = Refusal.Code(
    "record.not_reader", "ask the record's owner for the right to read it")
  static let wrappedKey = Refusal.Code(
    "record.wrapped_key", "wrap the data key to the recipient's registered sealing key")
  static let content = Refusal.Code(
    "record.content", "seal the content and attach the ciphertext that the call names")
  static let notKeeper = Refusal.Code(
    "record.not_keeper",
    "only an index-key holder that may read the record can link it to a person or unit")
  static let sameMember = Refusal.Code(
    "record.same_member", "a member other than the named one must do this")
  static let sameStaff = Refusal.Code(
    "record.same_staff",
    "this staff number took an earlier step: another person must take this one")
  package static let noStaff = Refusal.Code(
    "record.no_staff",
    "give --operator staff:NUMBER; at a desk, have a manager assign you a staff number")
  static let wrongStatus = Refusal.Code(
    "record.wrong_status", "this cannot be done while the record has the named status")
  static let newerVersion = Refusal.Code(
    "record.newer_version", "the record was changed since: look at it again, then decide")
  static let period = Refusal.Code(
    "record.period", "a period ends on the day on which it begins or later")
  static let otherSubject = Refusal.Code(
    "record.other_subject", "an update cannot change the subjects: omit them")
  public static let notArrived = Refusal.Code(
    "record.not_arrived",
    "this packet did not bring the record's present contents: 'show' names the one that did")
  static let inUse = Refusal.Code(
    "record.in_use", "the named record depends on this one: end it first, by its own steps")
  static let noSubject = Refusal.Code(
    "record.no_subject",
    "an index-key holder must first link it to a person: 'yilian invoice attribute'")
}
