@_exported public import Documents

// The names that this product had in commit 4ac7929, for the types of `Documents`. The manual's
// page on upgrading lists the few that have no counterpart.

public typealias IssueDate = CalendarDate
public typealias InvoiceFault = DocumentFault

extension Invoice {
  /// A `Payment` that names its settlement.
  public struct Settlement: Sendable, Hashable {
    public let id: String
    public let date: CalendarDate
    public let pooledFundAmount: Fen
    public let accountAmount: Fen
    public let ownAmount: Fen
    public let selfPaidAmount: Fen?
    public let otherAmount: Fen?
  }

  /// `nil` also for a payment without a settlement's id or date: `payment` has its amounts.
  public var settlement: Settlement? {
    guard let payment, let id = payment.settlementID, let date = payment.settlementDate else {
      return nil
    }
    return Settlement(
      id: id, date: date, pooledFundAmount: payment.pooledFund, accountAmount: payment.account,
      ownAmount: payment.cash, selfPaidAmount: payment.selfPaid, otherAmount: payment.other)
  }

  public var encodingName: String { writing.encodingName }
  public var dialectName: String { writing.dialectName }
}

extension DocumentFault {
  public var field: String { place }
}

extension Fen {
  public static var digitsMax: Int { DecimalNumber.digitsMax }

  public init?(yuan text: Substring) { self.init(yuan: String(text)) }
}
