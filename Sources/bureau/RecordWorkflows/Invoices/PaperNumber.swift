internal import BuiltinContracts
internal import Documents

/// The code and number under which a typed invoice is recorded.
///
/// A fully digital invoice (数电发票) has no code and 20 digits: its year, its region and a serial
/// number. Its first 8 digits stand for the code, however it was typed (I37).
struct PaperNumber: Hashable, Sendable {
  static let codeLengths: [Int] = [8, 10, 12]
  private static let wholeLength: Int = 20
  /// The year in which the first fully digital invoices were issued, without its century.
  private static let firstYear: Int = 21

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
    let whole = number.count == wholeLength ? number : code + number
    let (year, region) = (Int(whole.prefix(2)) ?? 0, Int(whole.dropFirst(2).prefix(2)) ?? 0)
    // In the region's place, other codes have a kind or a city: below 11, or 99.
    let isDigital = year >= firstYear && abs(year - issued.year % 100) <= 1 && 11...98 ~= region
    guard whole.count == wholeLength, whole.allSatisfy(\.isNumber) else {
      let isCut =
        whole.allSatisfy(\.isNumber) && (isDigital || number.drop { $0 == "0" }.count > 12)
      return isCut ? [] : typed
    }
    let cuts = codeLengths.map { PaperNumber(whole.prefix($0), whole.dropFirst($0)) }
    guard isDigital || whole == number else {
      return typed.isEmpty ? [] : typed + cuts.filter { !typed.contains($0) }
    }
    return cuts + typed.filter { !cuts.contains($0) }
  }
}
