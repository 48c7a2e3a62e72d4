/// The accounting form of a fiscal e-invoice (财政电子票据, prefix `efi`) by the Ministry's standard for
/// electronic vouchers (电子凭证会计数据标准): an instance of XBRL, or its fields as JSON.
///
/// The issuer's form has the facts of the invoice. Who books it adds postings.
public struct AccountingForm: Hashable, Sendable {
  /// Code and number of the invoice in one (电子票据标识), such as `99060125-0000000123`.
  var identifier: String?
  /// The code of the invoice (电子票据代码).
  public internal(set) var code: String?
  /// The number of the invoice (电子票据号码).
  public internal(set) var number: String?
  /// The kind of invoice (电子票据名称).
  public internal(set) var name: String?
  /// The check code (校验码).
  public internal(set) var checkCode: String?
  /// The day of issue (开票日期).
  public internal(set) var date: CalendarDate?
  /// The total (金额合计).
  public internal(set) var total: Fen?
  /// The code of who issued the invoice (开票单位代码).
  public internal(set) var issuerCode: String?
  /// The name of who issued the invoice (开票单位名称).
  public internal(set) var issuerName: String?
  /// The name of who paid (交款人名称).
  public internal(set) var payerName: String?
  /// Whether the invoice was checked (是否已查验).
  public internal(set) var isChecked: Bool?
  /// Whether the invoice was booked (是否已入账).
  public internal(set) var isBooked: Bool?
  /// The code of who books it (会计主体统一社会信用代码).
  public internal(set) var entityCode: String?
  /// The name of who books it (会计主体名称).
  public internal(set) var entityName: String?
  /// Where it was booked (记账凭证信息).
  public internal(set) var postings: [AccountingPosting] = []

  init() {}

  /// The invoice.
  public var invoice: InvoiceReference? { InvoiceReference(code, number) }
}

/// An accounting document (记账凭证) that books an invoice.
public struct AccountingPosting: Hashable, Sendable {
  /// The number of the accounting document (记账凭证编号).
  public var number: String?
  /// The day of the posting (入账日期).
  public var date: CalendarDate?
  /// The accounting period (会计期间), such as `2025-08`.
  public var period: String?
  /// What it is for (摘要).
  public var summary: String?
  /// Its entries (借贷分录); what is debited is credited.
  public var entries: [AccountingEntry] = []

  /// Takes nothing yet.
  public init() {}
}

/// An entry of an accounting document (分录).
public struct AccountingEntry: Hashable, Sendable {
  /// Which side (借贷方向).
  public enum Side: String, Hashable, Sendable {
    /// Debit (借方).
    case debit = "借方"
    /// Credit (贷方).
    case credit = "贷方"
  }

  /// Debit or credit.
  public var side: Side?
  /// The account in the general ledger (总账科目).
  public var account: String?
  /// The account in the subsidiary ledger (明细科目).
  public var subaccount: String?
  /// The amount (入账金额).
  public var amount: Fen?

  /// Takes nothing yet.
  public init() {}

  /// Takes an entry as it is.
  public init(_ side: Side, account: String, subaccount: String?, amount: Fen) {
    (self.side, self.account, self.subaccount, self.amount) = (side, account, subaccount, amount)
  }
}

extension AccountingForm: Tabular {
  static let fields = FieldTable<AccountingForm>([
    Field(\.identifier, "identifier", "电子票据标识", "EInvoiceID"),
    .code(\.code, "code", "电子票据代码", "EInvoiceCode"),
    .code(\.number, "number", "电子票据号码", "EInvoiceNumber"),
    Field(\.name, "name", "电子票据名称", "EInvoiceName"),
    .code(\.checkCode, "checkCode", "校验码", "RandomNumber"),
    Field(\.date, "date", "开票日期", "IssueDate"),
    Field(\.total, "total", "金额合计", "TotalAmount").required,
    Field(\.issuerCode, "issuerCode", "开票单位代码", "InvoicingPartyCode"),
    Field(\.issuerName, "issuerName", "开票单位名称", "InvoicingPartyName"),
    Field(\.payerName, "payerName", "交款人名称", "PayerPartyName"),
    Field(
      \.isChecked, "checked", "是否已查验", "WhetherInvoiceHasBeenChecked",
      "WhetherEinvoiceHasBeenChecked"),
    Field(
      \.isBooked, "booked", "是否已入账", AccountingForm.bookedName, "WhetherEinvoiceHasBeenBooked"),
    Field(\.entityCode, "entityCode", "会计主体代码", AccountingForm.entityCodeName),
    Field(\.entityName, "entityName", "会计主体名称", AccountingForm.entityNameName),
    .list(\.postings, "postings", "记账凭证", AccountingPosting.elementName),
  ])

  static let bookedName = "WhetherInvoiceHasBeenBooked"
  static let entityCodeName = "UnifiedSocialCreditCodeOfAccountingEntity"
  static let entityNameName = "NameOfAccountingEntity"
}

extension AccountingPosting: Tabular {
  static let elementName = "InformationOfAccountingDocumentsTuple"

  static let fields = FieldTable<AccountingPosting>([
    Field(\.number, "number", "记账凭证编号", "NumberOfAccountingDocuments").required,
    Field(\.date, "date", "入账日期", "PostingDate"),
    Field(\.period, "period", "会计期间", "AccountingPeriod"),
    Field(\.summary, "summary", "摘要", "SummaryOfAccountingDocuments"),
    .list(\.entries, "entries", "分录", AccountingEntry.elementName),
  ])

  /// Refuses entries whose debits are not their credits.
  func check(place: String) throws(DocumentFault) {
    func sum(of side: AccountingEntry.Side) -> DecimalNumber {
      entries.filter { $0.side == side }.compactMap(\.amount)
        .reduce(.zero) { $0 + DecimalNumber($1) }
    }
    let (debit, credit) = (sum(of: .debit), sum(of: .credit))
    guard debit != credit else { return }
    throw DocumentFault(
      code: "accounting.unbalanced", place: place, value: number ?? "",
      description: "The accounting document \(DocumentFault.clipped(number ?? "")) debits "
        + "\(debit.yuan) and credits \(credit.yuan).",
      remedy: "Correct its entries: debits must equal credits.")
  }
}

extension AccountingEntry: Tabular {
  static let elementName = "InformationOfDebitAndCreditEntryTuple"

  static let fields = FieldTable<AccountingEntry>([
    Field(\.side, "side", "借贷方向", "DebitOrCredit").required,
    Field(\.account, "account", "总账科目", "NameOfGeneralLedgerSubject"),
    Field(\.subaccount, "subaccount", "明细科目", "NameOfSubsidiaryLedgerSubject"),
    Field(\.amount, "amount", "入账金额", "RecordedAmount").required,
  ])
}

extension AccountingEntry.Side: FieldValue {
  /// 借方 or 借.
  init?(written text: String) {
    switch text.first {
    case "借": self = .debit
    case "贷": self = .credit
    default: return nil
    }
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "accounting.side_unknown", place: place, value: value,
      description: "\(place) is neither debit nor credit: “\(DocumentFault.clipped(value))”.",
      remedy: "Write 借方 or 贷方.")
  }

  var outline: Outline.Value { .text(rawValue) }
}

extension AccountingForm {
  /// Takes the facts of an invoice of which there is no accounting form.
  public init(_ invoice: Invoice) {
    identifier = "\(invoice.code)-\(invoice.number)"
    (code, number, name) = (invoice.code, invoice.number, invoice.name)
    (checkCode, date, total) = (invoice.checkCode, invoice.issueDate, invoice.totalAmount)
    (issuerCode, issuerName) = (invoice.issuer.code, invoice.issuer.name)
    payerName = invoice.payer.name
  }
}
