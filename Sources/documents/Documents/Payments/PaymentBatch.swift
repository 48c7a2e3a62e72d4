/// Payments that a bank was told to make, or what became of them.
public struct PaymentBatch: Hashable, Sendable {
  /// The number of the batch (批次号, 包序列号).
  public internal(set) var number: String?
  /// The kind of message, as the bank calls it.
  public internal(set) var kind: String?
  /// The day (交易日期).
  public internal(set) var date: CalendarDate?
  /// The account that pays (付款账号).
  public internal(set) var account: String?
  /// How many payments the file counts (总笔数).
  public internal(set) var count: Int?
  /// What the file says that they make together (总金额).
  public internal(set) var total: Fen?
  /// The payments; each number once.
  public internal(set) var payments: [Payment] = []

  /// 工商银行 writes whole fen.
  var totalInFen: Int?

  init() {}

  /// Whether the bank has answered.
  public var isResult: Bool { payments.contains { $0.status != nil } }

  /// What all payments make, or those of one status.
  public func sum(of status: Payment.Status? = nil) -> DecimalNumber {
    payments.filter { status == nil || $0.status == status }.compactMap(\.amount)
      .reduce(.zero) { $0 + DecimalNumber($1) }
  }
}

/// One payment.
public struct Payment: Hashable, Sendable {
  /// What became of a payment.
  public enum Status: String, Hashable, Sendable {
    case paid
    case refused
    /// Paid and given back (退票).
    case returned
    /// Not decided yet.
    case pending
  }

  /// The number in the batch (序号).
  public internal(set) var number: String?
  /// The account that is paid to (收款账号).
  public internal(set) var account: String?
  /// Whose account it is (收款人).
  public internal(set) var name: String?
  /// The amount (金额).
  public internal(set) var amount: Fen?
  /// What it is for (用途).
  public internal(set) var purpose: String?
  /// The number that the payer gave it (业务编号).
  public internal(set) var reference: String?
  /// What became of it; `nil` in an order.
  public internal(set) var status: Status?
  /// The bank's code of that.
  public internal(set) var result: String?
  /// Why it was not paid (原因).
  public internal(set) var reason: String?
  /// When the bank answered (银行返回时间).
  public internal(set) var answered: WrittenDate?

  /// 工商银行 writes whole fen, and who pays beside each payment.
  var amountInFen: Int?
  var payer: String?
  /// The code of the currency (币种), if the file has one.
  var currency: String?
  /// The status that the bank's code stands for, if that is known.
  var stated: Status?
  /// The cells in which the bank may have said something.
  var remarks: [String] = []

  init() {}
}

extension PaymentBatch: Tabular {
  /// Names of 工商银行 (`CMS`), then of 招商银行 (`CMBSDKPGK`).
  static let fields = FieldTable<PaymentBatch>(
    reach: .descendants,
    [
      .code(\.number, "number", "批次号", "fSeqno", "YURREF"),
      .code(\.kind, "kind", "交易代码", "TransCode", "FUNNAM"),
      Field(\.date, "date", "交易日期", "TranDate", "OPRDAT").lyingAhead,
      .code(\.account, "account", "付款账号", "DBTACC"),
      Field(\.count, "count", "总笔数", "TotalNum", "TOTAL", "TRSNUM"),
      Field(\.total, "total", "总金额", "SUM", "TOTAMT"),
      Field(\.totalInFen, "totalInFen", "总金额", "TotalAmt").hidden,
      .list(
        \.payments, "payments", "明细", "rd", "SDKATDRQX", "NTAGCDTLY1", "NTQATDQYZ", "DCOPDPAYX",
        "NTQPAYQYZ", "NTQPAYRQZ"),
    ])
}

extension Payment: Tabular {
  static let fields = FieldTable<Payment>([
    .code(\.number, "number", "序号", "iSeqno", "TRXSEQ", "YURREF"),
    .code(\.account, "account", "收款账号", "RecAccNo", "ACCNBR", "CRTACC"),
    Field(\.name, "name", "收款人", "RecAccNameCN", "CLTNAM", "ACCNAM", "CRTNAM"),
    Field(\.amount, "amount", "金额", "TRSAMT"),
    Field(\.amountInFen, "amountInFen", "金额", "PayAmt").hidden,
    .code(\.payer, "payer", "付款账号", "PayAccNo", "DBTACC").hidden,
    .code(\.currency, "currency", "币种", "CurrType", "CCYNBR").hidden,
    Field(\.purpose, "purpose", "用途", "UseCN", "NUSAGE", "TRSDSP"),
    Field(\.reference, "reference", "业务编号", "Ref"),
    Field(\.status, "status", "状态", "Result", "RTNFLG", "STSCOD"),
    Field(\.result, "result", "返回码", "instrRetCode", "ERRCOD"),
    Field(\.reason, "reason", "原因", "instrRetMsg", "ERRTXT"),
    Field(\.answered, "answered", "银行返回时间", "BankRetTime"),
  ])
}

extension Payment.Status: FieldValue {
  /// The banks' codes: digits are 工商银行's, letters 招商银行's.
  private static let codes: [String: Payment.Status] = [
    "0": .pending, "1": .pending, "2": .pending, "3": .pending, "4": .pending, "5": .pending,
    "6": .refused, "7": .paid, "8": .refused, "9": .pending, "10": .pending, "11": .refused,
    "86": .pending, "95": .pending, "98": .pending,
    "S": .paid, "F": .refused, "B": .returned, "R": .refused, "D": .refused, "C": .refused,
    "I": .pending, "U": .pending, "M": .refused, "V": .refused,
  ]

  init?(written text: String) {
    guard let status = Self.codes[text.uppercased()] else { return nil }
    self = status
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "payment.status_unknown", place: place, value: value,
      description:
        "\(place) is not a known status of a payment: “\(DocumentFault.clipped(value))”.",
      remedy: "Ask the bank what the code means; nothing was taken as paid.")
  }

  var outline: Outline.Value { .text(rawValue) }
}
