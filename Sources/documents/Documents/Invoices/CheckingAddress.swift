/// The address of a page that checks an invoice, as the QR codes of some platforms have it. It is
/// never fetched.
struct CheckingAddress {
  let reference: InvoiceReference
  let checkCode: String?

  /// Reads `https://…/CODE/NUMBER/CHECK`, or the same values as parameters in any order.
  /// - Returns: `nil` for another text.
  init?(_ text: String) {
    guard ["http://", "https://"].contains(where: text.lowercased().hasPrefix) else { return nil }
    let parts = text.withoutSpaceAround.split(whereSeparator: "/?&#".contains).dropFirst(2)
      .map(String.init)
    guard let address = Self(path: parts) ?? Self(parameters: parts) else { return nil }
    self = address
  }

  private init?(path parts: [String]) {
    let start = parts.indices.dropLast().first {
      InvoiceReference.isCode(parts[$0]) && parts[$0 + 1].isNumber(digits: 10)
    }
    guard let start else { return nil }
    reference = InvoiceReference(code: parts[start], number: parts[start + 1])
    checkCode = parts.dropFirst(start + 2).first.flatMap(Self.checkCode)
  }

  /// Platforms name their parameters as they like, so the code and the number go by their shapes.
  /// Other addresses have numbers too: the code must be that of a medical invoice.
  private init?(parameters parts: [String]) {
    let pairs = parts.map { $0.split(separator: "=").map(String.init) }.filter { $0.count == 2 }
      .map { (name: $0[0].lowercased(), value: $0[1]) }
    let codes = pairs.map(\.value).filter(InvoiceReference.isMedicalCode)
    let numbers = pairs.filter { $0.value.isNumber(digits: 10) && !$0.name.contains("time") }
    guard codes.count == 1, numbers.count == 1 else { return nil }
    reference = InvoiceReference(code: codes[0], number: numbers[0].value)
    checkCode =
      pairs.filter { pair in ["random", "check", "jym"].contains { pair.name.contains($0) } }
      .compactMap { Self.checkCode($0.value) }.first
  }

  private static func checkCode(_ text: String) -> String? {
    text.wholeMatch(of: /[0-9A-Za-z]{6}/) == nil ? nil : text
  }
}
