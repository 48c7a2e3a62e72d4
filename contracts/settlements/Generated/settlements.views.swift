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

  @_lifetime(copy bytes)
  init(_ bytes: Span<UInt8>) {
    var cursor = FieldCursor()
    self.bytes = bytes
    self.draftRange = cursor.message(1, in: bytes) ?? 0..<0
    self.factsRange = cursor.message(2, in: bytes) ?? 0..<0
    self.isWhole = cursor.position == bytes.count
  }

  /// Whether the bytes are the one encoding of a message whose enumerations have known cases.
  var isCanonical: Bool { isWhole && draft.isCanonical && facts.isCanonical }
}

enum SettlementPutField {
  static let draft: Int = 1
  static let facts: Int = 2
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
}
