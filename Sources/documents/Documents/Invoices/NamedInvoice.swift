/// An invoice that a file names without having all of its data: a print, or an accounting form.
public struct NamedInvoice: Sendable, Hashable {
  /// What the file is, such as `PDF without data`.
  public let form: String
  /// The code and number of the invoice.
  public let reference: InvoiceReference
  /// The check code (校验码).
  public internal(set) var checkCode: String?
  /// The day of issue (开票日期).
  public internal(set) var issueDate: CalendarDate?
  /// The total (金额合计).
  public internal(set) var totalAmount: Fen?
  /// Who paid (交款人).
  public let payerName: String?
  /// What is needed to record the invoice and the file does not have.
  public let missing: [String]
  /// The invoice without items and without the payer's number, where the file has all else: an
  /// accounting form may.
  public let bareInvoice: Invoice?

  private static let missingInPrint = ["开票单位代码", "监管机构代码", "交款人代码", "收费项目"]

  /// The values that the print does not say clearly, and that cannot be compared with the ledger.
  package var omissions: [Note] {
    guard totalAmount == nil else { return [] }
    return [Note(place: "金额合计", value: "", meaning: "not found in the print, so not compared")]
  }

  /// Reads the text of an invoice's QR code:
  /// `CZ-EI-33,1.0.0,33060125,0000000001,Ab12Cd,20260101,41.00`, or an address for checking it.
  /// - Returns: `nil` for another text.
  init?(qrCode text: String, form: String) {
    let parts = text.split(separator: ",", omittingEmptySubsequences: false)
      .map { String($0).withoutSpaceAround }
    if parts.count >= 7, parts[0].hasPrefix("CZ-EI"), !parts[2].isEmpty, !parts[3].isEmpty {
      reference = InvoiceReference(code: parts[2], number: parts[3])
      checkCode = parts[4]
      issueDate = WrittenDate(parts[5])?.date
      totalAmount = Fen(yuan: parts[6])
    } else if let address = CheckingAddress(text) {
      reference = address.reference
      checkCode = address.checkCode
    } else {
      return nil
    }
    self.form = form
    payerName = nil
    missing = Self.missingInPrint
    bareInvoice = nil
  }

  /// With the values that only the text of the same print has.
  func completed(by printed: NamedInvoice) -> NamedInvoice {
    var whole = self
    whole.checkCode = checkCode ?? printed.checkCode
    whole.issueDate = issueDate ?? printed.issueDate
    whole.totalAmount = totalAmount ?? printed.totalAmount
    return whole
  }

  /// Looks for an invoice's code and number in the text of a print.
  /// - Parameter text: As a `PrintedPage` has it.
  /// - Returns: `nil` where one is missing, or not clear.
  init?(print text: String, form: String) {
    let text = Self.beginning(of: text)
    guard let values = PrintedValues(besideTitles: text) ?? PrintedValues(afterTitles: text) else {
      return nil
    }
    self.form = form
    reference = values.reference
    checkCode = values.checkCode
    issueDate = values.issueDate
    totalAmount = values.totalAmount
    payerName = values.payerName
    missing = Self.missingInPrint
    bareInvoice = nil
  }

  /// What a print should say, and does not say clearly; empty for another text.
  static func unclear(inPrint text: String) -> [String] {
    PrintedValues.unclear(in: beginning(of: text))
  }

  /// Tables, and pages of a breakdown, repeat what the first page says.
  private static func beginning(of text: String) -> String {
    PrintedValues.closingDays(in: String(text.prefix(20_000)))
  }

  /// Reads an instance of the accounting standard (XBRL, prefix `efi`).
  /// - Returns: `nil` for another document.
  init?(accountingForm document: Document, today: CalendarDate?) {
    // The standard's own field is directly in the root, also where that is an object of JSON.
    guard !document.children(of: 0, named: "EInvoiceID").isEmpty else { return nil }
    var reader = ContentReader(document, notes: Notes(today: today))
    guard let read = try? AccountingForm(&reader), let reference = read.invoice else { return nil }
    form = "accounting form"
    self.reference = reference
    (checkCode, issueDate, totalAmount) = (read.checkCode, read.date, read.total)
    payerName = read.payerName
    missing = ["交款人代码", "收费项目"]
    bareInvoice = Invoice(read, of: reference, notes: reader.notes.list)
  }
}

extension Invoice {
  /// What an accounting form says of an invoice. The area is that of the province, which the code
  /// begins with.
  /// - Returns: `nil` where the form leaves out what is needed to record the invoice, and for a red
  ///   one, which does not say what it reverses.
  fileprivate init?(_ form: AccountingForm, of reference: InvoiceReference, notes: [Note]) {
    guard let checkCode = form.checkCode, let date = form.date, let total = form.total,
      total >= .zero, let issuerCode = form.issuerCode, let payerName = form.payerName
    else { return nil }
    self.init(
      code: reference.code, number: reference.number, checkCode: checkCode, totalAmount: total,
      issueDate: date, issueTime: nil, name: form.name ?? "", specimenCode: nil,
      supervisorAreaCode: "\(reference.code.prefix(2))0000",
      issuer: Party(code: issuerCode, name: form.issuerName ?? issuerCode),
      payer: Payer(type: .person, identifier: nil, name: payerName), related: nil, payment: nil,
      items: [], auxiliaryItems: [], phone: nil, gender: nil, medicalType: nil,
      writing: Writing(encodingName: "", dialectName: "accounting form", notes: notes))
  }
}
