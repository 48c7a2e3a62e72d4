/// A page of a print, or a picture: its text and its QR codes.
struct PrintedPage {
  /// Most pages of one file: a year in hospital has some 300.
  static let countMax: Int = 500

  /// Where it is in its file, such as `page 2`.
  let place: String
  /// In ordinary letters, and without the titles and numbers of invoices that it only mentions.
  let text: String
  /// The text of each QR code that was found.
  var codes: [String] = []

  init(_ place: String, text: String = "", codes: [String] = []) {
    self.place = place
    self.text = PrintedValues.plain(text)
    self.codes = codes
  }

  /// Whether the text has the number of an invoice.
  func shows(_ invoice: InvoiceReference) -> Bool {
    text.utf8.offset(of: invoice.number) != nil
  }

  /// The first code and number by their shapes alone, if the page has a title or a medical code.
  var firstReference: InvoiceReference? {
    let words = PrintedValues.words(of: text)
    let medical = words.first(where: InvoiceReference.isMedicalCode)
    guard medical != nil || text.utf8.offset(of: "票据号码") != nil,
      let code = medical ?? words.first(where: InvoiceReference.isCode),
      let number = words.first(where: { $0.isNumber(digits: 10) })
    else { return nil }
    return InvoiceReference(code: code, number: number)
  }

  /// Another invoice that is printed here, by what is known of its code and number.
  func invoice(besides own: InvoiceReference) -> String? {
    for code in codes {
      if let other = NamedInvoice(qrCode: code, form: place)?.reference, other != own {
        return other.words
      }
      if let number = TaxInvoice.number(inQRCode: code) { return number }
    }
    if let number = TaxInvoice.number(inPrint: text), number != own.number { return number }
    // A red invoice names the one that it reverses, in any words.
    if shows(own), PrintedValues.isOneRedPrint(text) { return nil }
    let codes = PrintedValues.numbers(beside: "票据代码", digits: 8, in: text)
    let numbers = PrintedValues.numbers(beside: "票据号码", digits: 10, in: text)
    if !codes.isEmpty {
      for (index, number) in numbers.enumerated() {
        let code = codes.count == numbers.count ? codes[index] : nil
        if number != own.number || code ?? own.code != own.code {
          return code.map { "\($0) \(number)" } ?? number
        }
      }
    }
    let titleCount = text.utf8.ends(of: "票据号码").count - text.utf8.ends(of: "所属电子票据号码").count
    guard codes.isEmpty || numbers.count < max(1, titleCount) else { return nil }
    return number(apartFromTitles: titleCount, besides: own)
  }

  /// Where values stand apart from their titles, the page must have the invoice's number as often
  /// as it has prints. Numbers of patients and visits may have ten digits too.
  private func number(apartFromTitles titleCount: Int, besides own: InvoiceReference) -> String? {
    let words = PrintedValues.words(of: text)
    // A form that is drawn as a picture has no titles, but each print has a code and a total.
    let medicalCodes = words.count(where: InvoiceReference.isMedicalCode)
    let printCount = max(
      titleCount, min(1, words.count { $0 == own.code }),
      min(medicalCodes, PrintedValues.amountsInWords(in: text).count))
    // Some programs write a number in pieces.
    let ownCount = text.filter { !$0.isWhitespace }.utf8.ends(of: own.number).count
    guard ownCount < printCount, words.contains(where: InvoiceReference.isCode) else { return nil }
    return words.first { $0.isNumber(digits: 10) && $0 != own.number }
  }
}

extension InvoiceReference {
  /// As people write it: `99060125 0000000101`.
  var words: String { "\(code) \(number)" }

  /// Eight digits that are no day: the code of no region begins as a year does.
  static func isCode(_ word: String) -> Bool {
    word.isNumber(digits: 8) && !word.hasPrefix("19") && !word.hasPrefix("20")
  }

  /// The third and fourth digit of a code are the kind of invoice.
  static func isMedicalCode(_ word: String) -> Bool {
    isCode(word) && word.dropFirst(2).hasPrefix("06")
  }
}

extension String {
  /// Whether it is so many ASCII digits.
  func isNumber(digits: Int) -> Bool {
    utf8.count == digits && utf8.allSatisfy(\.isDigit)
  }
}

extension String.UTF8View {
  /// The index after each occurrence of a text that is not empty.
  func ends(of text: String) -> [Index] {
    var ends: [Index] = []
    while !text.isEmpty, let start = self[(ends.last ?? startIndex)...].offset(of: text) {
      ends.append(index(start, offsetBy: text.utf8.count))
    }
    return ends
  }
}
