/// The currency of amounts, as a text names it.
enum Currency {
  case yuan
  case other
  /// Perhaps a platform's own code.
  case unknown

  private static let namesOfYuan: Set<String> = ["CNY", "RMB", "156", "元", "¥", "￥"]
  /// Numbers of ISO 4217: the currencies of neighbours, and those that are traded most.
  private static let otherNumbers: Set<String> = [
    "036", "124", "344", "392", "410", "446", "643", "702", "756", "826", "840", "901", "978",
  ]

  /// Reads a code of ISO 4217, a Chinese name or a sign.
  init(_ written: String) {
    let text = written.withoutWideLetters.uppercased()
    let isLetters =
      text.utf8.count == 3 && text.utf8.allSatisfy { UInt8(ascii: "A")...UInt8(ascii: "Z") ~= $0 }
    if Self.namesOfYuan.contains(text) || text.contains("人民币") {
      self = .yuan
    } else if isLetters || Self.otherNumbers.contains(text)
      || text.contains(where: "$€£美港澳台欧日韩镑".contains)
    {
      self = .other
    } else {
      self = .unknown
    }
  }
}
