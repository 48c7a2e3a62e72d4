/// What a file can say.
public indirect enum FileContent: Sendable {
  /// A medical e-invoice.
  case invoice(Invoice)
  /// A print of an invoice without its data.
  case print(NamedInvoice)
  /// A settlement list: 4101, 4101A, 4103.
  case settlementList(SettlementList)
  /// A settlement: 2207, 2304 and their like.
  case settlement(Settlement)
  /// An electronic settlement voucher.
  case voucher(SettlementVoucher)
  /// Sums to compare, or what came of it: 3201, 3202, 3203.
  case reconciliation(Reconciliation)
  /// The settlements that 3202 compares, read line by line.
  case settlements(SettlementTable)
  /// A catalogue, read entry by entry.
  case catalogue(CatalogueFile)
  /// A page of a catalogue.
  case cataloguePage([CatalogueEntry])
  /// The accounting form of an invoice.
  case accounting(AccountingForm)
  /// A package of archived files.
  case archive(ArchivePackage)
  /// Files handed over to an archive.
  case transfer(ArchiveTransfer)
  /// Payments of a bank.
  case payments(PaymentBatch)

  /// The name of the kind: for programs, for people, and on forms.
  public var kind: (key: String, words: String, label: String) {
    switch self {
    case .invoice(let invoice):
      invoice.isRed
        ? ("invoice", "red e-invoice", "医疗收费电子票据（红票）") : ("invoice", "e-invoice", "医疗收费电子票据")
    case .print: ("invoicePrint", "print of an e-invoice", "医疗收费电子票据（版式文件）")
    case .settlementList: ("settlementList", "settlement list", "医保结算清单")
    case .settlement(let details) where details.isFeeDetails: ("feeDetails", "fee details", "费用明细")
    case .settlement: ("settlement", "settlement", "医保结算")
    case .voucher: ("settlementVoucher", "settlement voucher", "电子结算凭证")
    case .reconciliation: ("reconciliation", "reconciliation", "费用结算对账")
    case .settlements(let file):
      file.isResult
        ? ("settlementsResult", "result of a reconciliation", "对账结果明细")
        : ("settlements", "settlements to reconcile", "对账明细")
    case .catalogue(let file):
      ("catalogue", ["catalogue", file.call].compactMap(\.self).joined(separator: " "), file.name)
    case .cataloguePage: ("cataloguePage", "page of a catalogue", "医保目录")
    case .accounting: ("accountingForm", "accounting form of an e-invoice", "电子凭证会计数据")
    case .archive: ("archivePackage", "archive package", "电子文件封装包")
    case .transfer: ("archiveTransfer", "files for an archive", "电子档案移交")
    case .payments(let batch):
      batch.isResult
        ? ("paymentResult", "payments with the bank's answer", "银行付款结果")
        : ("paymentOrder", "payments for a bank", "银行付款指令")
    }
  }

  /// The content under the names of its fields; `nil` for tables, which are read row by row.
  public var outline: Outline? {
    switch self {
    case .invoice(let invoice): invoice.outline
    case .print(let invoice): invoice.outline
    case .settlementList(let list): list.outline
    case .settlement(let settlement): settlement.outline
    case .voucher(let voucher): voucher.outline
    case .reconciliation(let reconciliation): reconciliation.outline
    case .cataloguePage(let entries):
      Outline([
        Outline.Entry(key: "entries", label: "目录", value: .list(entries.map(\.outline)))
      ])
    case .accounting(let form): form.outline
    case .archive(let package): package.outline
    case .transfer(let transfer): transfer.outline
    case .payments(let batch): batch.outline
    case .settlements, .catalogue: nil
    }
  }
}

/// A file that was read.
public struct FileReading: Sendable {
  /// What it says.
  public let content: FileContent
  /// The encoding that it was read in, such as `UTF-8` or `GB18030`; `nil` for a print.
  public var encodingName: String?
  /// The file of a container, or the element of a message, in which an invoice was found.
  public var inside: String?
  /// Files beside an archive package that have the size and digest that it says.
  public var checked: [String] = []
  /// What was unusual, but clear.
  public var notes: [Note] = []
  /// Which columns of a table are read as what.
  public var headings: [Note] = []
  /// Notes beyond the most that are kept.
  public var notesLeftOut = 0
  /// The texts that no field took.
  public var unread: [UnreadText] = []
  /// For a page of a catalogue that says which of how many it is.
  package var page: (number: Int, of: Int)?
}
