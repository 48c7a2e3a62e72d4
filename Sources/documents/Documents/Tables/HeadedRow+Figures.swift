// The round amounts of a policy. Unlike a payment, such an amount is exact in 万 too.

extension HeadedRow {
  /// The amounts in a cell, with spaces between them; none for an empty cell.
  /// - Parameter start: The number of characters before the first amount.
  package func figures(_ column: TableColumn, after start: Int = 0) throws(DocumentFault) -> [Fen] {
    guard let cell = try text(column), let place = headings[column].first else { return [] }
    let text = String(cell.withoutWideLetters.dropFirst(start)).withoutSpaceAround
    let isInWan = Heading(headings.texts[place]).isInWan
    let words = Fen(figure: text) == nil ? text.split(separator: " ").map(String.init) : [text]
    return try words.map { word throws(DocumentFault) in
      let isScaled = isInWan && word.utf8.last?.isDigit == true
      guard let fen = Fen(figure: isScaled ? word + "万" : word), fen >= .zero else {
        throw DocumentFault(
          code: "document.amount_malformed", place: self.place(of: column), value: cell,
          description: "\(self.place(of: column)) has “\(DocumentFault.clipped(cell))”, "
            + "which is no clear amount.",
          remedy: "Write yuan as 1800, 1800.50 or 10万, with no point or space between thousands.")
      }
      // A thousand 万 and more were typed in yuan, unless they are a city's budget.
      guard !isScaled || fen.rawValue < 1_000_000_000 || column.label == "预算" else {
        throw unknown(cell, in: column, accepted: "the amount in 万元, as the heading says")
      }
      return fen
    }
  }
}

extension Heading {
  var isInWan: Bool { otherUnit == "万" || otherUnit == "万元" }
}

extension Fen {
  /// Reads yuan, or a number before 万.
  /// - Returns: `nil` also for `1.800` and for the `000` of `10 000`, which may be thousands.
  init?(figure text: String) {
    if let unit = ["万", "万元"].first(where: text.hasSuffix),
      let number = DecimalNumber(String(text.dropLast(unit.count))),
      let fen = DecimalNumber(millionths: number.millionths * 10_000).fen
    {
      self = fen
      return
    }
    guard let fen = Fen(yuan: text),
      text.wholeMatch(of: /\D*([1-9]\d{0,2}\.\d{3}|0\d\d(\.\d+)?)\D*/) == nil
    else { return nil }
    self = fen
  }
}
