internal import BuiltinContracts
internal import Documents

// Each city has its own groups of persons and kinds of institutions, so no list has their names.
// But a name stands for one status entry, and a phrase about other rows or names matches nobody.

extension String {
  /// A person has one of these aid identities on a day.
  static let aidGroups: [String] = ["低保", "低保边缘", "特困", "返贫致贫"]
  static let usualGroups: [String] = ["退休"] + aidGroups

  /// Whether a person's status entry can have this scope. The ordinary insured have no entry.
  var namesGroup: Bool {
    let word = plainWord
    let isOrdinary =
      word.contains(/在[职岗]/) || word.wholeMatch(of: /(?:城乡|城镇|参保|医保|未退休|职工|居民|人)+/) != nil
      || ["普通", "一般", "成年", "成人", "正常", "通用", "默认"].contains(where: word.hasPrefix)
    return isName && !isOrdinary && !(word.contains("低保") && word.contains("特困"))
  }

  /// Whether it is a kind of institution without a grade, such as 社区, 县级 or 乡镇卫生院.
  var namesInstitutions: Bool {
    let word = plainWord
    let levels = "部省市县区乡镇村"
    let hasGrade = word.indices.contains { HospitalGrade(String(word[$0...])) != nil }
    let isKind =
      word.contains(where: levels.contains)
      || ["基层", "类", "院", "所", "站", "室", "店", "中心", "机构"].contains(where: hasSuffix)
    return isName && isKind && !hasGrade && word != "定点"
      && !["以上", "以下", "内", "外", "本地", "异地"].contains { word.contains($0) }
  }

  /// The word without a general noun at its end, and with a grade spelt out: 3级医院 is 三级, and 三甲 is
  /// 三级甲等. Stored rows are matched by it, so a change would change their amounts.
  var plainWord: String {
    let numerals: [Character] = ["一", "二", "三", "1", "2", "3"]
    let noun = ["人员", "对象", "医院", "医疗机构"].first(where: hasSuffix) ?? ""
    let word = dropLast(noun.count)
    guard let digit = word.first.flatMap(numerals.firstIndex) else { return String(word) }
    let numeral = numerals[digit % 3]
    let rest = word.dropFirst()
    if ["甲", "乙", "丙"].contains(rest) { return "\(numeral)级\(rest)等" }
    return rest.hasPrefix("级") ? "\(numeral)\(rest)" : String(word)
  }

  /// Whether it has no signs, and no word that refers to other names, negates or joins them.
  private var isName: Bool {
    let word = plainWord.withoutWideLetters.replacing("及以", with: "以")
    guard let first = word.first, !"同其余各全均非不见详".contains(first) else { return false }
    return word.contains(where: \.isLetter) && utf8.count <= Records.Limit.textBytes
      && word.allSatisfy { $0.isLetter || "0123456789-".contains($0) }
      && !word.contains(where: "及和或与且含除".contains)
      && !["所有", "上述", "如上", "上同", "以外", "限制", "任何", "任意"].contains { word.contains($0) }
  }
}
