public import Documents

public typealias DialectFault = DocumentFault

extension Dialect {
  /// The national dialect reads all three of the former built-in ones.
  public static var builtIn: [Dialect] { [national] }
  public static var standard: Dialect { national }
  public static var camel: Dialect { national }
  public static var flat: Dialect { national }
  public static var jsonBytesMax: Int { limits.bytes }

  public var identifyingPaths: [String] { identifyingPlaces }
  public var isCaseSensitive: Bool { false }

  /// Places are found under any root and in any case, so those two arguments have no effect.
  public init(
    name: String, root: String, isCaseSensitive: Bool, identifyingPaths: [String],
    fields: [Field: [String]], items: List, auxiliaryItems: List, dateFormats: [String],
    payerTypes: [Invoice.PayerType: [String]]
  ) throws(DocumentFault) {
    self.init(
      name: name, identifyingPlaces: identifyingPaths, fields: fields, items: items,
      auxiliaryItems: auxiliaryItems, dateFormats: dateFormats, payerTypes: payerTypes)
  }
}

extension Dialect.List {
  public var path: String { place ?? "" }

  public init(path: String, fields: [Dialect.ItemField: [String]]) {
    self.init(place: path, fields: fields)
  }
}

extension Dialect.Field {
  public static var pooledFundAmount: Self { .pooledFund }
  public static var accountAmount: Self { .account }
  public static var ownAmount: Self { .cash }
  public static var selfPaidAmount: Self { .selfPaid }
  public static var otherAmount: Self { .other }
}
