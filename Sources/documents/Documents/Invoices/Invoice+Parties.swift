extension Invoice {
  /// An institution.
  public struct Party: Sendable, Hashable {
    /// The institution's code.
    public let code: String
    /// The institution's name.
    public let name: String
  }

  /// Who paid an invoice.
  public struct Payer: Sendable, Hashable {
    /// Whether a person or a unit paid.
    public let type: PayerType
    /// The number of an identity card, passport or other document, or the code of a unit, as
    /// written; `nil` where the invoice has the name only.
    public let identifier: String?
    /// The payer's name.
    public let name: String
  }

  /// The two kinds of payers (交款人类型).
  public enum PayerType: String, Sendable, Hashable, CaseIterable {
    /// A natural person (个人).
    case person
    /// An organisation (单位).
    case unit
  }
}
