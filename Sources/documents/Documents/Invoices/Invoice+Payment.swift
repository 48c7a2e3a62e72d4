extension Invoice {
  /// Who paid which part of an invoice.
  ///
  /// `pooledFund + account + cash + other` and the `furtherFunds` are the total, unless
  /// `unexplained` is left.
  public struct Payment: Sendable, Hashable {
    /// The settlement's number with the medical insurance (医保结算号), where the province adds it.
    public let settlementID: String?
    /// The day of the settlement (结算日期), where the province adds it.
    public let settlementDate: CalendarDate?
    /// What the pooled fund paid (医保统筹基金支付).
    public let pooledFund: Fen
    /// What the personal account paid (个人账户支付).
    public let account: Fen
    /// What the patient paid in cash (个人现金支付).
    public let cash: Fen
    /// What others paid (其他支付).
    public let other: Fen
    /// Funds of a province with elements of their own, beside those above.
    public let furtherFunds: [Fund]
    /// What is left of the total where the file does not say who paid it.
    public let unexplained: Fen
    /// What the patient bore within the insurance's scope (个人自付); it overlaps the others.
    public let selfPaid: Fen?
    /// What the patient bore outside of it (个人自费); it overlaps the others.
    public let selfFunded: Fen?
    /// The other funds' shares, without accounts; it overlaps the others.
    package internal(set) var otherFunds: Fen = .zero
  }

  /// What one further fund paid.
  public struct Fund: Sendable, Hashable {
    /// The fund's name, such as 大病保险.
    public let name: String
    /// What it paid, in fen.
    public let amount: Fen
  }
}
