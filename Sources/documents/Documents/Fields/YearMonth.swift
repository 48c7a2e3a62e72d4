/// A month, written as `202601`, `2026-01`, `2026/1` or `2026年1月`.
struct YearMonth: FieldValue {
  private let year: Int
  private let month: Int

  init?(written text: String) {
    let form = #/([0-9]{4})(?:([0-9]{2})|[-/.年]([0-9]{1,2})月?)/#
    guard let parts = text.withoutWideLetters.wholeMatch(of: form), let year = Int(parts.1),
      let month = (parts.2 ?? parts.3).flatMap({ Int($0) }), 1...12 ~= month
    else { return nil }
    self.year = year
    self.month = month
  }

  static func isUsual(_ text: String) -> Bool { true }

  static func fault(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "document.date_malformed", place: place, value: value,
      description: "\(place) is not a month: “\(DocumentFault.clipped(value))”.",
      remedy: "Write it as yyyymm or yyyy-mm.")
  }

  var outline: Outline.Value { .text("\(year)-\(month < 10 ? "0" : "")\(month)") }
}
