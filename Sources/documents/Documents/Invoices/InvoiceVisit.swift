/// The stay or outpatient visit that an invoice bills, as far as its file names it.
package struct InvoiceVisit: Sendable {
  /// An invoice may be issued shortly before a planned discharge.
  private static let daysAheadMax: Int = 7

  /// 业务流水号: the institution's number of the visit.
  private let number: String?
  /// The days of admission and discharge, and the day of an outpatient visit, as yyyymmdd.
  package let admitted: UInt32?
  package let discharged: UInt32?
  package let day: UInt32?
  /// 医保类型: the national code of the basic insurance, if the file names one.
  package let insurance: String?
  /// Whether 医保类型 says 退休 or 在职; `nil` for neither.
  package let isRetired: Bool?
  /// The text of the day of care, if it is there and is no possible day.
  package let unreadDay: String?
  package let hasUnreadAdmission: Bool

  package init(of file: [UInt8], readBy parser: InvoiceParser = InvoiceParser()) {
    let trace = try? parser.trace(file)
    let entries = trace?.others ?? []
    func text(_ name: String) -> String? {
      entries.first { entry in
        let last = entry.place.split { !$0.isLetter && $0 != "_" }.last ?? ""
        return last.lowercased().filter(\.isLetter) == name
      }?.value
    }
    func read(_ text: String) -> CalendarDate? {
      trace?.dateFormats.lazy.compactMap { $0.read(text) }.first ?? WrittenDate(text)?.date
    }
    /// Programs fill the place of a day that does not apply, also with their first or last day.
    func isFiller(_ text: String) -> Bool {
      text.lowercased() == "null" || text.allSatisfy("0-—/.: 无".contains)
        || ["0001", "1753", "1899", "1900", "1970", "9999"].contains(where: text.hasPrefix)
    }
    let issued = trace?.taken.first { $0.field == Dialect.Field.issueDate.rawValue }
      .flatMap { read($0.value) }
    func date(_ name: String) -> UInt32? {
      guard let text = text(name), !isFiller(text), let day = read(text) else { return nil }
      let ahead = day.daysSince1970 - (issued ?? day).daysSince1970
      return ahead <= Self.daysAheadMax ? day.number : nil
    }
    func unread(_ name: String) -> String? {
      text(name).flatMap { date(name) == nil && !isFiller($0) ? $0 : nil }
    }
    number = text("businessnumber") ?? text("bizcode")
    (admitted, discharged) = (date("inhospitaldate"), date("outhospitaldate"))
    day = date("medicaldate")
    unreadDay = unread("outhospitaldate") ?? (discharged == nil ? unread("medicaldate") : nil)
    hasUnreadAdmission = unread("inhospitaldate") != nil
    // A remark may stand beside it, as in 职工医保(在职).
    let words = (text("medicalinsurancetype") ?? "").split { !$0.isLetter && !$0.isNumber }
    insurance = words.compactMap { CodeList.insurance(named: String($0)) }.first
    let (retired, working) = (words.contains("退休"), words.contains("在职"))
    isRetired = retired == working ? nil : retired
  }

  /// No invoice of the visit was issued before this day.
  package var firstDay: UInt32? { admitted ?? day }

  /// Whether the files state different business numbers, or days of care without a common one.
  package func differs(from other: InvoiceVisit) -> Bool {
    if let number, let theirs = other.number, number != theirs { return true }
    guard let days, let theirs = other.days else { return false }
    return !days.overlaps(theirs)
  }

  private var days: ClosedRange<UInt32>? {
    guard unreadDay == nil, !hasUnreadAdmission else { return nil }
    let stated = [admitted, discharged, day].compactMap(\.self)
    guard let first = stated.min(), let last = stated.max() else { return nil }
    return first...last
  }

  /// Whether two invoices of one person and institution bill one visit; `nil` if they do not say.
  package func isSame(as other: InvoiceVisit) -> Bool? {
    if let admitted, let discharged, let begin = other.admitted, let end = other.discharged,
      admitted < end && begin < discharged
    {
      return true
    }
    if let number, let theirs = other.number { return number == theirs }
    guard let firstDay, let theirs = other.firstDay else { return nil }
    return firstDay == theirs ? nil : false
  }
}
