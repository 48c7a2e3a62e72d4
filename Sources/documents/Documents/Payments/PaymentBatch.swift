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
  /// The batch that a query asked about.
  var queriedNumber: String?
  /// Whether `number` is that of a query, which did not name the batch.
  var isNumberOfQuery: Bool = false
  /// The code of the currency (币种), where the batch has one for all payments.
  var currency: String?
  /// Whether the bank carried out the request or query: zeros, or the code of its error.
  var replyCode: String?
  var replyText: String?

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
  /// The line that a query asked about.
  var queriedNumber: String?
  /// The status as an XML message writes it.
  var statusCode: String?
  /// How far 招商银行 is with a request (业务请求状态).
  var stage: String?
  /// 招商银行's words, which it writes instead of `reason` or beside it.
  var detail: String?
  /// Whether 工商银行 carried out this line of a request or query: zeros, or the code of its error.
  var replyCode: String?
  var replyText: String?
  /// The status that the bank's code stands for, if that is known.
  var stated: Status?
  /// The cells in which the bank may have said something.
  var remarks: [String] = []
  /// The cells in a table's columns of statuses; `nil` if it has no such column.
  var statuses: [String]?
  /// Further cells that may be the bank's word. A failure waits unless they are understood.
  var messages: [String] = []
  /// A cell which speaks against a failure: an amount that was paid, or a second try.
  var againstFailure: String?
  /// Cells such as the purpose. Their words can make the payment wait, and decide nothing.
  var asides: [String] = []
  /// A cell which speaks against a success without any words, such as a flag of returned payments.
  var objection: String?
  /// The unknown words beside a stated failure, if the payment waits only because of them.
  var unknownReason: String?
  /// Whether `number` may count the rows of the answer instead of the lines of the order.
  var mayCountRows: Bool = false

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
      .code(\.queriedNumber, "queriedNumber", "原批次号", "QryfSeqno").hidden,
      .code(\.currency, "currency", "币种", "CCYNBR").hidden,
      Field(\.replyCode, "replyCode", "交易返回码", "RetCode", "RETCOD").hidden,
      Field(\.replyText, "replyText", "交易返回描述", "RetMsg", "ERRMSG").hidden,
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
    Field(\.status, "status", "状态"),
    Field(\.statusCode, "statusCode", "状态码", "Result", "RTNFLG", "STSCOD").hidden,
    Field(\.stage, "stage", "请求状态", "REQSTS").hidden,
    .code(\.queriedNumber, "queriedNumber", "原序号", "QryiSeqno").hidden,
    Field(\.detail, "detail", "结果描述", "ERRDSP", "RTNNAR", "BankRem").hidden,
    Field(\.replyCode, "replyCode", "明细返回码", "iRetCode").hidden,
    Field(\.replyText, "replyText", "明细返回描述", "iRetMsg").hidden,
    Field(\.result, "result", "返回码", "instrRetCode", "ERRCOD"),
    Field(\.reason, "reason", "原因", "instrRetMsg", "ERRTXT"),
    Field(\.answered, "answered", "银行返回时间", "BankRetTime"),
  ])
}

extension Payment.Status: FieldValue {
  /// The banks' own codes are those of a `BankMessage`.
  init?(written text: String) { self.init(rawValue: text) }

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
