// DO NOT EDIT. Written by scripts/generate from settlements.proto.
// swift-format-ignore-file

internal import Wire

/// The fields of an encoded `SettlementFacts`. They count only if it `isCanonical`.
struct SettlementFactsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let carePlaceRange: Range<Int>
  var carePlace: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(carePlaceRange) } }
  private let enrolmentPlaceRange: Range<Int>
  var enrolmentPlace: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(enrolmentPlaceRange) } }
  let date: UInt32
  private let institutionRange: Range<Int>
  var institution: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(institutionRange) } }
  private let institutionNameRange: Range<Int>
  var institutionName: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(institutionNameRange) } }
  private let insuranceRange: Range<Int>
  var insurance: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(insuranceRange) } }
  let totalFen: Int64
  let pooledFen: Int64
  let accountFen: Int64
  let cashFen: Int64
  let otherFen: Int64
  let selfPaidFen: Int64
  private let voucherRange: Range<Int>
  var voucher: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(voucherRange) } }
  private let invoiceRange: Range<Int>
  var invoice: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(invoiceRange) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.carePlaceRange = cursor.bytes(1, in: bytes)
    self.enrolmentPlaceRange = cursor.bytes(2, in: bytes)
    self.date = UInt32(cursor.number(3, upTo: UInt64(UInt32.max), in: bytes))
    self.institutionRange = cursor.bytes(4, in: bytes)
    self.institutionNameRange = cursor.bytes(5, in: bytes)
    self.insuranceRange = cursor.bytes(6, in: bytes)
    self.totalFen = WireReader.sint64(of: cursor.number(7, upTo: .max, in: bytes)) ?? 0
    self.pooledFen = WireReader.sint64(of: cursor.number(8, upTo: .max, in: bytes)) ?? 0
    self.accountFen = WireReader.sint64(of: cursor.number(9, upTo: .max, in: bytes)) ?? 0
    self.cashFen = WireReader.sint64(of: cursor.number(10, upTo: .max, in: bytes)) ?? 0
    self.otherFen = WireReader.sint64(of: cursor.number(11, upTo: .max, in: bytes)) ?? 0
    self.selfPaidFen = WireReader.sint64(of: cursor.number(12, upTo: .max, in: bytes)) ?? 0
    self.voucherRange = cursor.bytes(13, in: bytes)
    self.invoiceRange = cursor.bytes(14, in: bytes)
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && carePlace.isUTF8 && enrolmentPlace.isUTF8 && institution.isUTF8 && institutionName.isUTF8 && insurance.isUTF8 && voucher.isUTF8 && invoice.isUTF8 }
}

/// The fields of an encoded `SettlementPut`. They count only if it `isCanonical`.
struct SettlementPutView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let draftRange: Range<Int>
  var draft: RecordDraftView { @_lifetime(copy self) get { RecordDraftView(bytes.extracting(draftRange)) } }
  private let factsRange: Range<Int>
  var facts: SettlementFactsView { @_lifetime(copy self) get { SettlementFactsView(bytes.extracting(factsRange)) } }
  private let particularsRange: Range<Int>
  var particulars: SettlementParticularsView { @_lifetime(copy self) get { SettlementParticularsView(bytes.extracting(particularsRange)) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.draftRange = cursor.message(1, in: bytes) ?? 0..<0
    self.factsRange = cursor.message(2, in: bytes) ?? 0..<0
    self.particularsRange = cursor.message(3, in: bytes) ?? 0..<0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && draft.isCanonical && facts.isCanonical && particulars.isCanonical }
}

/// The fields of an encoded `SettlementParticulars`. They count only if it `isCanonical`.
struct SettlementParticularsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let fundsRange: Range<Int>
  var funds: SettlementFundsView { @_lifetime(copy self) get { SettlementFundsView(bytes.extracting(fundsRange)) } }
  let care: UInt64
  let eligibleFen: Int64
  let careDate: UInt32
  private let detailsRange: Range<Int>
  var details: SettlementDetailsView { @_lifetime(copy self) get { SettlementDetailsView(bytes.extracting(detailsRange)) } }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.fundsRange = cursor.message(1, in: bytes) ?? 0..<0
    self.care = cursor.number(2, upTo: 5, in: bytes)
    self.eligibleFen = WireReader.sint64(of: cursor.number(3, upTo: .max, in: bytes)) ?? 0
    self.careDate = UInt32(cursor.number(4, upTo: UInt64(UInt32.max), in: bytes))
    self.detailsRange = cursor.message(5, in: bytes) ?? 0..<0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && funds.isCanonical && details.isCanonical }
}

/// The fields of an encoded `SettlementDetails`. They count only if it `isCanonical`.
struct SettlementDetailsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  let deductedFen: Int64
  let statesDeducted: Bool
  let classBFen: Int64
  let statesClassB: Bool
  let largeFen: Int64
  let retired: Bool
  let working: Bool
  let dayKnown: Bool
  private let careCodeRange: Range<Int>
  var careCode: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(careCodeRange) } }
  let clearedAs: UInt64
  private let linesStart: Int
  private(set) var linesCount: Int = 0
  @_lifetime(copy self)
  func lines(_ index: Int) -> SettlementFundLineView {
    var cursor = FieldCursor(at: linesStart)
    for _ in 0..<index { _ = cursor.message(11, in: bytes) }
    return SettlementFundLineView(bytes.extracting(cursor.message(11, in: bytes) ?? 0..<0))
  }
  private var linesAreCanonical: Bool {
    var cursor = FieldCursor(at: linesStart)
    while let range = cursor.message(11, in: bytes) {
      guard SettlementFundLineView(bytes.extracting(range)).isCanonical else { return false }
    }
    return true
  }

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.deductedFen = WireReader.sint64(of: cursor.number(1, upTo: .max, in: bytes)) ?? 0
    self.statesDeducted = cursor.number(2, upTo: 1, in: bytes) == 1
    self.classBFen = WireReader.sint64(of: cursor.number(3, upTo: .max, in: bytes)) ?? 0
    self.statesClassB = cursor.number(4, upTo: 1, in: bytes) == 1
    self.largeFen = WireReader.sint64(of: cursor.number(5, upTo: .max, in: bytes)) ?? 0
    self.retired = cursor.number(6, upTo: 1, in: bytes) == 1
    self.working = cursor.number(7, upTo: 1, in: bytes) == 1
    self.dayKnown = cursor.number(8, upTo: 1, in: bytes) == 1
    self.careCodeRange = cursor.bytes(9, in: bytes)
    self.clearedAs = cursor.number(10, upTo: 5, in: bytes)
    self.linesStart = cursor.position
    while cursor.message(11, in: bytes) != nil { linesCount += 1 }
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && careCode.isUTF8 && linesAreCanonical }
}

/// The fields of an encoded `SettlementFundLine`. They count only if it `isCanonical`.
struct SettlementFundLineView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  private let codeRange: Range<Int>
  var code: Span<UInt8> { @_lifetime(copy self) get { bytes.extracting(codeRange) } }
  let fen: Int64
  let payer: UInt64
  let inSum: Bool

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.codeRange = cursor.bytes(1, in: bytes)
    self.fen = WireReader.sint64(of: cursor.number(2, upTo: .max, in: bytes)) ?? 0
    self.payer = cursor.number(3, upTo: 8, in: bytes)
    self.inSum = cursor.number(4, upTo: 1, in: bytes) == 1
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && code.isUTF8 }
}

/// The fields of an encoded `SettlementFunds`. They count only if it `isCanonical`.
struct SettlementFundsView: ~Escapable {
  let bytes: Span<UInt8>
  private let isWhole: Bool
  let seriousFen: Int64
  let civilFen: Int64
  let aidFen: Int64
  let otherFundsFen: Int64
  let familyFen: Int64

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.seriousFen = WireReader.sint64(of: cursor.number(1, upTo: .max, in: bytes)) ?? 0
    self.civilFen = WireReader.sint64(of: cursor.number(2, upTo: .max, in: bytes)) ?? 0
    self.aidFen = WireReader.sint64(of: cursor.number(3, upTo: .max, in: bytes)) ?? 0
    self.otherFundsFen = WireReader.sint64(of: cursor.number(4, upTo: .max, in: bytes)) ?? 0
    self.familyFen = WireReader.sint64(of: cursor.number(5, upTo: .max, in: bytes)) ?? 0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole }
}

enum SettlementPutField {
  static let draft: Int = 1
  static let facts: Int = 2
  static let particulars: Int = 3
}

enum SettlementParticularsField {
  static let funds: Int = 1
  static let care: Int = 2
  static let eligibleFen: Int = 3
  static let careDate: Int = 4
  static let details: Int = 5
}

enum SettlementNumberField {
  static let settlement: Int = 1
  static let invoice: Int = 2
  static let copy: Int = 3
  static let chain: Int = 4
  static let unpaired: Int = 5
}

enum SettlementStateField {
  static let head: Int = 1
  static let facts: Int = 2
  static let status: Int = 3
  static let invoice: Int = 4
  static let claims: Int = 5
  static let pair: Int = 6
  static let unfundedFen: Int = 20
  static let between: Int = 21
  static let heldAtOrigin: Int = 22
}
