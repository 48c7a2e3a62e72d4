/// The money from which a part of a bill is paid at the hospital.
package enum Fund: String, CaseIterable, Sendable {
  /// 统筹
  case pooled
  /// 大病
  case serious
  /// 大额
  case large
  /// 个账, 共济: the patient's own money, which stays reimbursable.
  case account
  /// 公务员
  case civil
  /// 救助
  case aid
  /// A fund that no policy's table has.
  case other
  /// 医院负担
  case institution

  private static let words: KeyValuePairs<Fund, [String]> = [
    .institution: ["减免", "医院负担", "医院承担"], .account: ["账户", "个账", "钱包"],
    .serious: ["大病"], .large: ["大额"], .civil: ["公务员"], .aid: ["救助"], .pooled: ["统筹"],
    .other: ["其他基金", "离休", "工伤", "保健", "师职"],
  ]

  /// The fund of a national code (基金支付类型), which provinces divide by its last digits.
  init?(code: String) {
    switch code.prefix(4) {
    case "3101", "3901": self = .pooled
    case "3103", "3118", "3902", "3911": self = .serious
    case "3301": self = .large
    case "3102": self = .account
    case "3201": self = .civil
    case "6101": self = .aid
    case "3401", "3501", "3701", "5101": self = .other
    default: return nil
    }
  }

  /// - Returns: `nil` for a name with the words of no fund, or of several, such as 大病救助.
  package init?(name: String) {
    let named = Self.words.filter { $1.contains { name.contains($0) } }
    guard named.count == 1 else { return nil }
    self = named[0].key
  }
}

extension Fund? {
  /// Whether it is an insurance's money. That holds for an unknown fund too.
  var isFund: Bool { self != .account && self != .institution }
}
