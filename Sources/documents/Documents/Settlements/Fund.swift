/// The money from which a part of a bill is paid at the hospital.
package enum Fund: String, CaseIterable, Sendable {
  /// 统筹
  case pooled
  /// 大病, 大额
  case serious
  /// 个账, 共济: the patient's own money, which stays reimbursable.
  case account
  /// 公务员
  case civil
  /// 救助
  case aid
  case other

  /// The fund of a national code (基金支付类型), which provinces divide by its last two digits;
  /// `nil` for what the institution bears.
  package init?(code: String) {
    guard !["999996", "999997"].contains(code) else { return nil }
    self =
      switch code.prefix(4) {
      case "3101", "3901": .pooled
      case "3103", "3118", "3301", "3902", "3911": .serious
      case "3102": .account
      case "3201": .civil
      case "6101": .aid
      default: .other
      }
  }

  /// The fund that a dialect of invoices names; `nil` for what the institution bears.
  package init?(name: String) {
    guard !["减免", "医院负担", "医院承担"].contains(where: { name.contains($0) }) else { return nil }
    let words: KeyValuePairs<String, Fund> = [
      "账户": .account, "个账": .account, "钱包": .account, "大病": .serious, "大额": .serious,
      "公务员": .civil, "救助": .aid,
    ]
    self = words.first { name.contains($0.key) }?.value ?? .other
  }
}
