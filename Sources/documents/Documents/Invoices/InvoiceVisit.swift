/// The stay or outpatient visit that an invoice bills, as far as its file names it.
package struct InvoiceVisit: Sendable {
  /// 业务流水号: the institution's number of the visit.
  private let number: String?
  /// The days of admission and discharge, and the day of an outpatient visit, as yyyymmdd.
  private let admitted: UInt32?
  package let discharged: UInt32?
  package let day: UInt32?
  /// 医保类型: the national code of the basic insurance, if the file names one.
  package let insurance: String?

  package init(of file: [UInt8]) {
    let entries = (try? InvoiceParser().trace(file))?.others ?? []
    func text(_ name: String) -> String? {
      entries.first { entry in
        let last = entry.place.split { !$0.isLetter && $0 != "_" }.last ?? ""
        return last.lowercased().filter(\.isLetter) == name
      }?.value
    }
    func date(_ name: String) -> UInt32? {
      text(name).flatMap { UInt32($0.filter(\.isNumber).prefix(8)) }
        .flatMap(CalendarDate.init(number:))?.number
    }
    number = text("businessnumber") ?? text("bizcode")
    (admitted, discharged) = (date("inhospitaldate"), date("outhospitaldate"))
    day = date("medicaldate")
    let words: KeyValuePairs<String, String> = [
      "310": "310", "390": "390", "居民": "390", "新农合": "390", "职工": "310",
    ]
    insurance = text("medicalinsurancetype").flatMap { type in
      words.first { type.contains($0.key) }?.value
    }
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
