// DO NOT EDIT. Written by scripts/generate from records.proto.
// swift-format-ignore-file

internal import Wire

/// The fields of an encoded `RecordContent`. They count only if it `isCanonical`.
struct RecordContentView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let attachmentRange: Range<Int>
  var attachment: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(attachmentRange) } }
  private let commitmentRange: Range<Int>
  var commitment: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(commitmentRange) } }
  let schema: UInt32
  private let ownerKeyRange: Range<Int>
  var ownerKey: RecordWrappedKeyView { @_lifetime(copy self) get { RecordWrappedKeyView(bytes.extracting(ownerKeyRange)) } }
  private let sealerRange: Range<Int>
  var sealer: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(sealerRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.attachmentRange = cursor.bytes(1, in: bytes)
    self.commitmentRange = cursor.bytes(2, in: bytes)
    self.schema = UInt32(cursor.number(3, upTo: UInt64(UInt32.max), in: bytes))
    self.ownerKeyRange = cursor.message(4, in: bytes) ?? 0..<0
    self.sealerRange = cursor.bytes(5, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && ownerKey.isCanonical && sealer.isUTF8 }
}

/// The fields of an encoded `RecordWrappedKey`. They count only if it `isCanonical`.
struct RecordWrappedKeyView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let recipientRange: Range<Int>
  var recipient: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(recipientRange) } }
  private let keyIDRange: Range<Int>
  var keyID: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(keyIDRange) } }
  private let wrappedRange: Range<Int>
  var wrapped: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(wrappedRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.recipientRange = cursor.bytes(1, in: bytes)
    self.keyIDRange = cursor.bytes(2, in: bytes)
    self.wrappedRange = cursor.bytes(3, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && recipient.isUTF8 }
}

/// The fields of an encoded `RecordSubjects`. They count only if it `isCanonical`.
struct RecordSubjectsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let subjectsStart: Int
  private(set) var subjectsCount: Int = 0
  @_lifetime(copy self)
  func subjects(_ index: Int) -> RecordSubjectView {
    var cursor = FieldCursor(at: subjectsStart)
    for _ in 0..<index { _ = cursor.message(1, in: bytes) }
    return RecordSubjectView(bytes.extracting(cursor.message(1, in: bytes) ?? 0..<0))
  }
  private var subjectsAreCanonical: Bool {
    var cursor = FieldCursor(at: subjectsStart)
    while let range = cursor.message(1, in: bytes) {
      guard RecordSubjectView(bytes.extracting(range)).isCanonical else { return false }
    }
    return true
  }
  private let elementsRange: Range<Int>
  var elements: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(elementsRange) } }
  private let byRange: Range<Int>
  var by: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(byRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.subjectsStart = cursor.position
    while cursor.message(1, in: bytes) != nil { subjectsCount += 1 }
    self.elementsRange = cursor.bytes(2, in: bytes)
    self.byRange = cursor.bytes(3, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && subjectsAreCanonical && by.isUTF8 }
}

/// The fields of an encoded `RecordSubject`. They count only if it `isCanonical`.
struct RecordSubjectView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  let part: UInt64
  private let tagRange: Range<Int>
  var tag: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(tagRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.part = cursor.number(1, upTo: 4, in: bytes)
    self.tagRange = cursor.bytes(2, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole }
}

/// The fields of an encoded `RecordDraft`. They count only if it `isCanonical`.
struct RecordDraftView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let nameRange: Range<Int>
  var name: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(nameRange) } }
  let version: UInt32
  private let ownerRange: Range<Int>
  var owner: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(ownerRange) } }
  private let contentsStart: Int
  private(set) var contentsCount: Int = 0
  @_lifetime(copy self)
  func contents(_ index: Int) -> RecordContentView {
    var cursor = FieldCursor(at: contentsStart)
    for _ in 0..<index { _ = cursor.message(4, in: bytes) }
    return RecordContentView(bytes.extracting(cursor.message(4, in: bytes) ?? 0..<0))
  }
  private var contentsAreCanonical: Bool {
    var cursor = FieldCursor(at: contentsStart)
    while let range = cursor.message(4, in: bytes) {
      guard RecordContentView(bytes.extracting(range)).isCanonical else { return false }
    }
    return true
  }
  private let subjectsRange: Range<Int>
  var subjects: RecordSubjectsView { @_lifetime(copy self) get { RecordSubjectsView(bytes.extracting(subjectsRange)) } }
  private let operatorNameRange: Range<Int>
  var operatorName: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(operatorNameRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.nameRange = cursor.bytes(1, in: bytes)
    self.version = UInt32(cursor.number(2, upTo: UInt64(UInt32.max), in: bytes))
    self.ownerRange = cursor.bytes(3, in: bytes)
    self.contentsStart = cursor.position
    while cursor.message(4, in: bytes) != nil { contentsCount += 1 }
    self.subjectsRange = cursor.message(5, in: bytes) ?? 0..<0
    self.operatorNameRange = cursor.bytes(6, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && name.isUTF8 && owner.isUTF8 && contentsAreCanonical && subjects.isCanonical && operatorName.isUTF8 }
}

enum RecordHeadField {
  static let owner: Int = 1
  static let contents: Int = 2
  static let readers: Int = 3
  static let origin: Int = 4
  static let copies: Int = 5
  static let openings: Int = 6
  static let version: Int = 7
  static let hands: Int = 8
  static let after: Int = 9
  static let destinations: Int = 10
  static let persons: Int = 11
}

enum RecordPersonField {
  static let staff: Int = 1
  static let organisation: Int = 2
  static let matter: Int = 3
}

enum RecordContentField {
  static let attachment: Int = 1
  static let commitment: Int = 2
  static let schema: Int = 3
  static let ownerKey: Int = 4
  static let sealer: Int = 5
}

enum RecordSubjectsField {
  static let subjects: Int = 1
  static let elements: Int = 2
  static let by: Int = 3
}

enum RecordClosedField {
  static let subjects: Int = 1
  static let elements: Int = 2
  static let by: Int = 3
  static let particulars: Int = 4
}

enum RecordTotalsField {
  static let records: Int = 1
  static let fen: Int = 2
}

enum RecordListedField {
  static let record: Int = 1
}

enum RecordDraftField {
  static let name: Int = 1
  static let version: Int = 2
  static let owner: Int = 3
  static let contents: Int = 4
  static let subjects: Int = 5
  static let operatorName: Int = 6
}
