/// Amounts that must make a total.
struct SumRule<Content: Sendable>: Sendable {
  typealias Amount = KeyPath<Content, Fen?> & Sendable

  let total: any Amount
  /// Without one of them nothing can be checked.
  let parts: [any Amount]
  /// Parts that many files leave out where they are zero.
  let optional: [any Amount]
  /// Amounts that some writers count within another part and others beside it.
  let ambiguous: [any Amount]

  init(
    _ total: any Amount, is parts: [any Amount], optional: [any Amount] = [],
    ambiguous: [any Amount] = []
  ) {
    self.total = total
    self.parts = parts
    self.optional = optional
    self.ambiguous = ambiguous
  }
}

extension ContentReader {
  /// Refuses content whose amounts contradict each other.
  func check<Content: Tabular>(
    _ content: Content, _ rules: [SumRule<Content>]
  ) throws(DocumentFault) {
    for rule in rules {
      guard let total = content[keyPath: rule.total],
        rule.parts.allSatisfy({ content[keyPath: $0] != nil })
      else { continue }
      let parts = (rule.parts + rule.optional).compactMap { part in
        content[keyPath: part].map { (name: name(of: part) ?? Content.label(of: part), amount: $0) }
      }
      let sum = parts.reduce(DecimalNumber.zero) { $0 + DecimalNumber($1.amount) }
      let all = rule.ambiguous.compactMap { content[keyPath: $0] }
        .reduce(sum) { $0 + DecimalNumber($1) }
      guard ![sum, all].contains(DecimalNumber(total)) else { continue }
      throw .amountsDiffer(
        place: path(of: rule.total) ?? Content.label(of: rule.total), stated: total, sum: sum,
        of: parts.map { "\($0.name) \($0.amount)" }.joined(separator: " + "))
    }
  }
}

extension Tabular {
  /// The name on forms of a value that the file leaves to be calculated.
  fileprivate static func label(of slot: AnyKeyPath) -> String {
    fields.list.first {
      if case .value(let form) = $0.form { form.slot == slot } else { false }
    }?.label ?? ""
  }
}

extension DocumentFault {
  /// Amounts that must make a total do not.
  /// - Parameter parts: What was added up, in the words of the file.
  static func amountsDiffer(
    place: String, stated: Fen, sum: DecimalNumber, of parts: String
  ) -> DocumentFault {
    DocumentFault(
      code: "document.amounts_differ", place: place, value: "\(stated)",
      description: "\(place) is \(stated), but \(clipped(parts, to: 200)) make \(sum.yuan).",
      remedy: "Ask the file's issuer for a corrected one, or fetch it again.")
  }
}
