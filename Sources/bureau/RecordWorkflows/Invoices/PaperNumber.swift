internal import BuiltinContracts
internal import Documents

/// The code and number under which a typed invoice is recorded.
///
/// A fully digital invoice (数电发票) has no code and 20 digits: its year, its region and a serial
/// number. Its first 8 digits stand for the code, however it was typed (I37).
struct PaperNumber: Hashable, Sendable {
  static let codeLengths: [Int] = [8, 10, 12]
  private static let digitalLength: Int = 20
  /// The year in which the first fully digital invoices were issued, without its century.
  private static let firstYear: Int = 21
  private static let yearsInCentury: Int = 100

  let code: String
  /// With at least ten digits, and no further leading zeros.
  let number: String

  var name: String { "\(code):\(number)" }

  private init(_ code: some StringProtocol, _ number: some StringProtocol) {
    self.code = String(code)
    self.number = InvoiceContract.tenDigitSpelling(of: ":\(number)").settlementNumber
  }

  /// The name of a new record, and after it the others under which the ledger may have the invoice.
  /// - Returns: None if the lengths fit no invoice.
  static func all(code: String, number: String, issued: CalendarDate) -> [PaperNumber] {
    let typed = codeLengths.contains(code.count) ? [PaperNumber(code, number)] : []
    let digits = number.count == digitalLength ? number : code + number
    let year = Int(digits.prefix(2)) ?? 0
    let region = Int(digits.dropFirst(2).prefix(2)) ?? 0
    let issueYear = issued.year % yearsInCentury
    // In the region's place, other codes have a kind or a city: below 11, or 99.
    let isDigital = year >= firstYear && abs(year - issueYear) <= 1 && 11...98 ~= region
    guard digits.count == digitalLength, digits.allSatisfy(\.isNumber) else {
      let isCut =
        digits.allSatisfy(\.isNumber) && (isDigital || number.drop { $0 == "0" }.count > 12)
      return isCut ? [] : typed
    }
    let cuts = codeLengths.map { PaperNumber(digits.prefix($0), digits.dropFirst($0)) }
    guard isDigital || digits == number else {
      return typed.isEmpty ? [] : typed + cuts.filter { !typed.contains($0) }
    }
    return cuts + typed.filter { !cuts.contains($0) }
  }
}
