extension Invoice {
  /// A charged item (收费项目).
  public struct Item: Sendable, Hashable {
    /// The item's code.
    public let code: String?
    /// The item's name.
    public let name: String
    /// The item's amount in yuan; negative in a red invoice, and for what was given back.
    public let amount: DecimalNumber
  }

  /// A line of the breakdown of an item (收费明细).
  public struct AuxiliaryItem: Sendable, Hashable {
    /// The place in `items` of the item that this line belongs to; the first of several with the
    /// same code.
    public let item: Int
    /// The line's code, such as a drug code of the medical insurance.
    public let code: String?
    /// The line's name.
    public let name: String
    /// The unit that is counted (单位).
    public let unit: String?
    /// How many units; negative in a red invoice.
    public let quantity: DecimalNumber?
    /// The price of a unit (标准) in yuan.
    public let price: DecimalNumber?
    /// The line's amount in yuan, perhaps with parts of a fen.
    public let amount: DecimalNumber
  }
}
