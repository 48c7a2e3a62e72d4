/// How one family of e-invoices is written, as data: a parser knows fields, a dialect places.
///
/// A place is the name of an element, or several joined by `/`, each inside the one before; the
/// last may be an attribute, such as `Head/@version`. Elements around them do not matter, nor do
/// prefixes and the case of letters. What a dialect leaves out is as in `national`.
public struct Dialect: Sendable, Hashable {
  /// What `Invoice.dialectName` reports.
  public let name: String
  /// Places that must all exist for this dialect to match, besides that of the invoice's number.
  public let identifyingPlaces: [String]
  /// For each field its places, the best first: the first with a text counts.
  public let fields: [Field: [String]]
  /// The charged items.
  public let items: List
  /// The lines of the breakdown.
  public let auxiliaryItems: List
  /// Elements with what further funds paid, and the funds' names.
  public let funds: [String: String]
  /// Ways to write a date besides those that everybody understands, such as `dd.MM.yyyy`.
  public let dateFormats: [String]
  /// The texts that mean each type of payer.
  public let payerTypes: [Invoice.PayerType: [String]]

  /// Elements that repeat, and the fields in each.
  public struct List: Sendable, Hashable {
    /// The place of the repeated element; `nil` for whatever element is around the fields.
    public let place: String?
    /// For each field its places in the repeated element.
    public let fields: [ItemField: [String]]

    /// Takes a list as it is.
    public init(place: String? = nil, fields: [ItemField: [String]]) {
      self.place = place
      self.fields = fields
    }
  }

  /// Takes a dialect as it is.
  public init(
    name: String, identifyingPlaces: [String] = [], fields: [Field: [String]] = [:],
    items: List? = nil, auxiliaryItems: List? = nil, funds: [String: String] = [:],
    dateFormats: [String] = [], payerTypes: [Invoice.PayerType: [String]] = [:]
  ) {
    let national = name == Self.nationalName ? nil : Self.national
    self.name = name
    self.identifyingPlaces = identifyingPlaces
    self.fields = (national?.fields ?? [:]).merging(fields) { $1 }
    self.items = items ?? national?.items ?? List(fields: [:])
    self.auxiliaryItems = auxiliaryItems ?? national?.auxiliaryItems ?? List(fields: [:])
    self.funds = (national?.funds ?? [:]).merging(funds) { $1 }
    self.dateFormats = dateFormats
    self.payerTypes = (national?.payerTypes ?? [:]).merging(payerTypes) { $1 }
  }
}
