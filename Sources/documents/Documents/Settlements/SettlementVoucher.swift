/// An electronic settlement voucher (电子结算凭证): it joins an invoice to its settlement.
public struct SettlementVoucher: Hashable, Sendable {
  /// The code of the invoice (电子结算凭证代码).
  public internal(set) var code: String?
  /// The number of the invoice (电子结算凭证号码).
  public internal(set) var number: String?
  /// The check code (校验码).
  public internal(set) var checkCode: String?
  /// The amount of the invoice (开票金额).
  public internal(set) var amount: Fen?
  /// The day of issue (开票日期).
  public internal(set) var date: CalendarDate?
  /// The time of issue (开票时间).
  public internal(set) var time: String?
  /// Where the printed form is (版式文件链接地址).
  public internal(set) var address: String?
  /// The code of the voucher that a red one reverses.
  public internal(set) var reversedCode: String?
  /// The number of the voucher that a red one reverses.
  public internal(set) var reversedNumber: String?
  /// The settlement. Where the patient pays all there is none: it has only a total.
  public internal(set) var settlement = Settlement()

  init() {}

  /// The invoice.
  public var invoice: InvoiceReference? { InvoiceReference(code, number) }

  /// The voucher that this one reverses (红冲).
  public var reversed: InvoiceReference? { InvoiceReference(reversedCode, reversedNumber) }
}

extension SettlementVoucher: Tabular {
  static let fields = FieldTable<SettlementVoucher>([
    .code(\.code, "code", "票据代码", "bill_code", "elec_bill_code").required,
    .code(\.number, "number", "票据号码", "bill_no", "elec_billno_code").required,
    .code(\.checkCode, "checkCode", "校验码", "bill_chkcode", "elec_bill_chkcode"),
    Field(\.amount, "amount", "开票金额", "bill_amt").required,
    Field(\.date, "date", "开票日期", "bill_date"),
    Field(\.time, "time", "开票时间", "bill_time"),
    Field(\.address, "address", "版式文件", "file_url"),
    .code(\.reversedCode, "reversedCode", "原票据代码", "rel_elec_setl_cert_code"),
    .code(\.reversedNumber, "reversedNumber", "原票据号码", "rel_elec_setl_cert_no"),
    .part(\.settlement, "settlement", "结算"),
  ])
}

extension InvoiceReference {
  /// `nil` unless both are given.
  init?(_ code: String?, _ number: String?) {
    guard let code, let number else { return nil }
    self.init(code: code, number: number)
  }
}
