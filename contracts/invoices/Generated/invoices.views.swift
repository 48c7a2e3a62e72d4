// DO NOT EDIT. Written by scripts/generate from invoices.proto.
// swift-format-ignore-file

internal import Wire

/// The fields of an encoded `InvoiceFacts`. They count only if it `isCanonical`.
struct InvoiceFactsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let codeRange: Range<Int>
  var code: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(codeRange) } }
  private let numberRange: Range<Int>
  var number: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(numberRange) } }
  let amountFen: Int64
  let issueDate: UInt32
  private let institutionRange: Range<Int>
  var institution: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(institutionRange) } }
  private let regionRange: Range<Int>
  var region: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(regionRange) } }
  let signed: UInt64
  private let institutionNameRange: Range<Int>
  var institutionName: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(institutionNameRange) } }
  private let settledRange: Range<Int>
  var settled: InvoiceSettledView { @_lifetime(copy self) get { InvoiceSettledView(bytes.extracting(settledRange)) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.codeRange = cursor.bytes(1, in: bytes)
    self.numberRange = cursor.bytes(2, in: bytes)
    self.amountFen = WireReader.sint64(of: cursor.number(3, upTo: .max, in: bytes)) ?? 0
    self.issueDate = UInt32(cursor.number(4, upTo: UInt64(UInt32.max), in: bytes))
    self.institutionRange = cursor.bytes(5, in: bytes)
    self.regionRange = cursor.bytes(6, in: bytes)
    self.signed = cursor.number(7, upTo: 3, in: bytes)
    self.institutionNameRange = cursor.bytes(8, in: bytes)
    self.settledRange = cursor.message(9, in: bytes) ?? 0..<0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && code.isUTF8 && number.isUTF8 && institution.isUTF8 && region.isUTF8 && institutionName.isUTF8 && settled.isCanonical }
}

/// The fields of an encoded `InvoiceSettled`. They count only if it `isCanonical`.
struct InvoiceSettledView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let idRange: Range<Int>
  var id: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(idRange) } }
  let date: UInt32
  let pooledFen: Int64
  let selfPaidFen: Int64

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.idRange = cursor.bytes(1, in: bytes)
    self.date = UInt32(cursor.number(2, upTo: UInt64(UInt32.max), in: bytes))
    self.pooledFen = WireReader.sint64(of: cursor.number(3, upTo: .max, in: bytes)) ?? 0
    self.selfPaidFen = WireReader.sint64(of: cursor.number(4, upTo: .max, in: bytes)) ?? 0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && id.isUTF8 }
}

/// The fields of an encoded `InvoicePutBlue`. They count only if it `isCanonical`.
struct InvoicePutBlueView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let factsRange: Range<Int>
  var facts: InvoiceFactsView { @_lifetime(copy self) get { InvoiceFactsView(bytes.extracting(factsRange)) } }
  private let ownerRange: Range<Int>
  var owner: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(ownerRange) } }
  private let contentRange: Range<Int>
  var content: RecordContentView { @_lifetime(copy self) get { RecordContentView(bytes.extracting(contentRange)) } }
  private let subjectsRange: Range<Int>
  var subjects: RecordSubjectsView { @_lifetime(copy self) get { RecordSubjectsView(bytes.extracting(subjectsRange)) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.factsRange = cursor.message(1, in: bytes) ?? 0..<0
    self.ownerRange = cursor.bytes(2, in: bytes)
    self.contentRange = cursor.message(3, in: bytes) ?? 0..<0
    self.subjectsRange = cursor.message(4, in: bytes) ?? 0..<0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && facts.isCanonical && owner.isUTF8 && content.isCanonical && subjects.isCanonical }
}

enum InvoiceStateField {
  static let head: Int = 1
  static let facts: Int = 2
  static let status: Int = 3
  static let relatedCode: Int = 4
  static let relatedNumber: Int = 5
  static let prints: Int = 6
  static let paper: Int = 7
  static let hold: Int = 8
  static let postings: Int = 9
  static let turns: Int = 10
  static let use: Int = 11
  static let link: Int = 12
  static let revoked: Int = 13
  static let upload: Int = 14
  static let revokedByUnit: Int = 15
  static let copyLink: Int = 20
  static let evidence: Int = 21
  static let lacksShare: Int = 22
  static let otherFundsFen: Int = 40
  static let originReserves: Int = 41
  static let postedShare: Int = 42
  static let releasedOver: Int = 43
  static let typed: Int = 44
  static let bill: Int = 45
  static let awaitsReport: Int = 46
}

enum InvoiceSharedNameField {
  static let spelling: Int = 1
  static let settlements: Int = 2
  static let upload: Int = 3
  static let joined: Int = 4
  static let reversed: Int = 5
}

enum InvoiceKinField {
  static let settlements: Int = 1
  static let invoices: Int = 2
  static let shares: Int = 3
}
