// Rules between fields. Faults give the places and values of the file.

extension FieldReader {
  /// A red invoice takes money back, a blue one does not; nothing is possible in both.
  func checkSign(_ total: Fen, related: InvoiceReference?) throws(DocumentFault) {
    if related != nil, total > .zero {
      throw .redNotNegative(
        place: place(of: .totalAmount), total: total, related: place(of: .relatedNumber))
    }
    if related == nil, total < .zero {
      throw .redWithoutBlue(
        place: place(of: .totalAmount), total: total,
        sought: dialect.fields[.relatedNumber]?.first?.written ?? "")
    }
  }

  /// The items sum to the total, and the breakdown of an item to the item.
  mutating func checkSums(
    total: Fen, _ items: [Invoice.Item], _ lines: [Invoice.AuxiliaryItem]
  ) throws(DocumentFault) {
    let sum = RoundedSum(items.map { ($0.amount, nil) })
    guard sum.fits(DecimalNumber(total)) else {
      throw .sumDiffers(
        place: place(of: .totalAmount), value: "\(total)", parts: "its \(items.count) items",
        sum: sum.total)
    }
    try checkBreakdown(items, lines)
  }

  /// Items with the same code share their breakdown; an item without lines has none to check.
  private mutating func checkBreakdown(
    _ items: [Invoice.Item], _ lines: [Invoice.AuxiliaryItem]
  ) throws(DocumentFault) {
    var amounts: [String: DecimalNumber] = [:]
    for item in items { amounts[item.group] = item.amount + (amounts[item.group] ?? .zero) }
    var owned: [String: [Invoice.AuxiliaryItem]] = [:]
    for line in lines { owned[items[line.item].group, default: []].append(line) }
    for (index, item) in items.enumerated() {
      guard let lines = owned.removeValue(forKey: item.group), let amount = amounts[item.group]
      else { continue }
      let sum = RoundedSum(lines.map { ($0.amount, $0.product) })
      guard sum.fits(amount) else {
        throw .sumDiffers(
          place: values.path(of: self.items[index].node), value: amount.yuan,
          parts: "the \(lines.count) lines of its breakdown", sum: sum.total)
      }
      if sum.total != amount {
        values.note(
          self.items[index].node, "its breakdown makes \(sum.total.yuan), rounded at the sum")
      }
    }
  }
}

extension Invoice.Item {
  /// The same for items that share their breakdown.
  fileprivate var group: String { code ?? name }
}

extension Invoice.AuxiliaryItem {
  /// Quantity times price.
  fileprivate var product: DecimalNumber? {
    guard let quantity, let price else { return nil }
    return quantity * price
  }
}

/// A sum of parts that its writer may have rounded at the end, or before in each part.
struct RoundedSum {
  /// Of the parts as written.
  let total: DecimalNumber
  private let ofRounded: DecimalNumber?
  private let ofExact: DecimalNumber?

  /// - Parameter parts: Each as written, and what it was rounded from, if that is known.
  init(_ parts: [(written: DecimalNumber, exact: DecimalNumber?)]) {
    total = parts.reduce(.zero) { $0 + $1.written }
    // Parts of a fen, rounded one by one.
    ofRounded = Self.sum(parts) { $0.written.nearestFen.map { DecimalNumber($0) } }
    // Whole fen that were rounded from more.
    ofExact = Self.sum(parts) { part in
      guard let exact = part.exact, exact.nearestFen == part.written.fen else { return nil }
      return exact
    }
  }

  /// Whether the sum is this amount: exactly, or within the rounding of its last fen.
  func fits(_ amount: DecimalNumber) -> Bool {
    total == amount || Self.isWithinFen(total, amount) || ofRounded == amount
      || ofExact.map { Self.isWithinFen($0, amount) } == true
  }

  private static func isWithinFen(_ sum: DecimalNumber, _ amount: DecimalNumber) -> Bool {
    sum.fen == nil && (sum.millionths - amount.millionths).magnitude < 10_000
  }

  private static func sum(
    _ parts: [(written: DecimalNumber, exact: DecimalNumber?)],
    _ value: ((written: DecimalNumber, exact: DecimalNumber?)) -> DecimalNumber?
  ) -> DecimalNumber? {
    var sum = DecimalNumber.zero
    for part in parts {
      guard let value = value(part) else { return nil }
      sum = sum + value
    }
    return sum
  }
}
