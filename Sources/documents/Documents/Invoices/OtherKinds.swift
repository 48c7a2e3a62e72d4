// What arrives on the same counter and is no medical e-invoice is named as what it is.

extension FieldReader {
  /// Kinds of fiscal e-invoices: the third and fourth digit of their code.
  private static let kinds = [
    "01": "非税收入通用票据", "02": "非税收入专用票据", "03": "非税收入一般缴款书",
    "04": "资金往来结算票据", "05": "公益事业捐赠票据", "07": "社会团体会费票据",
    "08": "社会保险基金票据", "09": "工会经费收入票据",
  ]

  /// Refuses a fiscal e-invoice of another kind, unless its name says that it is a medical one.
  static func checkKind(code: String, name: String) throws(DocumentFault) {
    guard code.utf8.count == 8, name.utf8.offset(of: "医疗") == nil,
      let kind = kinds[String(code.dropFirst(2).prefix(2))]
    else { return }
    throw .otherKind(
      "a fiscal e-invoice of another kind (\(kind)): \(name)",
      remedy: "Leave it out; only medical e-invoices are recorded here.")
  }
}

/// A tax e-invoice, as pharmacies and private hospitals issue it: a fully digital one (数电票), or a
/// VAT invoice (增值税发票) with a code and a short number. It has the same root as a fiscal one.
public struct TaxInvoice: Sendable, Hashable {
  /// The number (发票号码).
  public let number: String
  /// The total with tax (价税合计).
  public let totalAmount: Fen?
  /// The day of issue (开票日期).
  public let issueDate: CalendarDate?
  /// The seller's name (销售方).
  public let seller: String?
  /// The buyer's name (购买方).
  public let buyer: String?

  /// Reads a document that has a seller and a tax number.
  /// - Returns: `nil` for anything else.
  init?(_ document: Document) {
    func text(_ names: String...) -> String? {
      for name in names {
        if let text = document.first(name).map(document.text), !text.isEmpty { return text }
      }
      return nil
    }
    guard let seller = text("SellerName", "SellerIdNum", "SellerTaxID"),
      let number = text("EIid", "InvoiceNumber", "InvoiceNo")
    else { return nil }
    self.number = number
    self.seller = seller
    buyer = text("BuyerName")
    totalAmount = text("TotalTax-includedAmount", "TaxInclusiveTotalAmount")
      .flatMap { Fen(yuan: $0) }
    issueDate = text("IssueTime", "RequestTime", "IssueDate").flatMap { WrittenDate($0)?.date }
  }

  /// What a person is told who takes it for a medical e-invoice.
  var words: String {
    let parts = [
      totalAmount.map { "\($0) yuan" }, issueDate.map { "\($0)" },
      seller.map { "sold by \($0)" }, buyer.map { "to \($0)" },
    ]
    let kind =
      number.utf8.count == Self.fullyDigitalDigits
      ? "a tax invoice (数电票) \(number)" : "a value-added tax invoice (增值税发票) \(number)"
    return ([kind] + parts.compactMap { $0 }).joined(separator: ", ")
  }

  /// The digits in the number of a fully digital invoice; a VAT invoice has eight.
  private static let fullyDigitalDigits: Int = 20

  /// The number in a QR code such as `01,10,CODE,NUMBER,AMOUNT,DATE,…`.
  static func number(inQRCode text: String) -> String? {
    let parts = text.split(separator: ",", omittingEmptySubsequences: false).map(String.init)
    guard parts.count >= 6, parts[0] == "01", parts[1].isNumber(digits: 2) else { return nil }
    return parts[3]
  }

  /// The number in the text of a print.
  static func number(inPrint text: String) -> String? {
    guard text.utf8.offset(of: "价税合计") != nil else { return nil }
    return [fullyDigitalDigits, 8]
      .flatMap { PrintedValues.numbers(beside: "发票号码", digits: $0, in: text) }.first
  }
}
