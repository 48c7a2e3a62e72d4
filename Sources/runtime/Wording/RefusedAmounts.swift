/// The amounts in a refusal. The ledger states them in fen, and its receipts never change. People
/// type yuan, and read yuan.
///
/// `refusedFields` in the workbench follows the same rule for a refusal's separate fields.
package enum RefusedAmounts {
  /// Bound where a person reads: in a terminal and on a page. Programs and logs get fen.
  @TaskLocal package static var areInYuan: Bool = false

  /// The refusals that have amounts under a field of another name, by the ends of their codes.
  private static let reasons: [String] = [
    ".sums_differ", ".other_amount", ".other_debt", ".not_posted", ".over_recovered",
    ".same_treatment", ".exceeds_invoice", ".share_outside", ".posted_in_full",
  ]
  /// The fields without a unit whose amount can be out of range, by the ends of their names.
  private static let bounded: [String] = ["facts", "assessment", ".limit", ".least", ".most"]
  /// Lists of amounts, which are refused for their length. A desk writes them in camel case.
  private static let lists: [String] = [
    "shares_fen", "sharesFen", "facts.quarter_fen", "facts.quarterFen",
  ]

  /// A refusal's field and value for whoever reads now. The field loses its unit with the value.
  package static func shown(code: String, field: String, value: String) -> (
    field: String, value: String
  ) {
    guard areInYuan, hasAmounts(code: code, field: field, value: value) else {
      return (field, value)
    }
    let words = value.split(separator: " ", omittingEmptySubsequences: false)
    let shown = words.indices.map { place in
      let word = words[place]
      guard let fen = number(word) else { return String(word) }
      if word.hasSuffix(",") { return yuan(fen) + "," }
      return isCountOrName(before: words[(place + 1)...]) ? String(word) : yuan(fen)
    }
    return (String(field.dropLast(unit(of: field)?.count ?? 0)), shown.joined(separator: " "))
  }

  /// The same for a finished text that has `code: field is 'value'` in it.
  static func shown(in text: String) -> String {
    guard areInYuan, let middle = text.firstRange(of: " is '"),
      let end = text[middle.upperBound...].firstIndex(of: "'")
    else { return text }
    let head = text[..<middle.lowerBound].split(separator: " ").suffix(2)
    guard let code = head.first, code.hasSuffix(":"), let named = head.last else { return text }
    let stated = String(text[middle.upperBound..<end])
    let (field, value) = shown(code: String(code.dropLast()), field: String(named), value: stated)
    return text[..<named.startIndex] + field + text[middle] + value + text[end...]
  }

  private static func hasAmounts(code: String, field: String, value: String) -> Bool {
    let hasUnit = unit(of: field) != nil
    switch code {
    case "record.malformed":
      return !lists.contains(field) && (hasUnit || bounded.contains(where: field.hasSuffix))
    case "record.in_use": return field == "recovery"
    case "message.no_decision": return value.contains(" has ")
    case "statement.sums_differ": return !value.contains(" count ")
    case "fund.sums_differ": return !value.contains(" of ")
    default: return hasUnit || reasons.contains(where: code.hasSuffix)
    }
  }

  private static func unit(of field: String) -> String? {
    ["_fen", ".fen", "Fen"].first(where: field.hasSuffix)
  }

  /// Tells the first number of `2 invoices`, `3 for 24580` and `310 24580` from an amount.
  private static func isCountOrName(before rest: ArraySlice<Substring>) -> Bool {
    guard let next = rest.first else { return false }
    guard next == "for" else { return next == "invoices" || number(next) != nil }
    return rest.dropFirst().first.flatMap(number) != nil && rest.last != "invoices"
  }

  private static func number(_ word: Substring) -> Int64? {
    Int64(word.hasSuffix(",") ? word.dropLast() : word)
  }

  private static func yuan(_ fen: Int64) -> String {
    let (whole, rest) = fen.magnitude.quotientAndRemainder(dividingBy: 100)
    let amount = (fen < 0 ? "-" : "") + String(whole) + (rest < 10 ? ".0" : ".") + String(rest)
    let words: Words = "\(amount) yuan"
    return words.description
  }
}
