internal import BuiltinContracts

// A policy's table and the accounts' entries come from different offices, which spell one grade or
// group in several ways.

extension BenefitTable {
  /// The conditions of a visit in the words of these rows.
  /// - Parameter grade: The handler's word, which counts only if no licence names a grade.
  func spell(_ visit: VisitConditions, grade: String = "") -> VisitConditions {
    var own = visit
    own.grades = grades(licensed: visit.grades ?? [], stated: grade)
    (own.groups, own.doubtfulGroups) = (
      groups(among: visit.groups), groups(among: visit.doubtfulGroups)
    )
    return own
  }

  /// The rows' grades that an institution has: 三级甲等 is 三级. `nil` if nothing says.
  private func grades(licensed scopes: [String], stated: String) -> [String]? {
    func fitting(_ words: [String]) -> [String] {
      rows.map(\.grade).filter { grade in words.contains { grade.isGrade(of: $0) } }
    }
    guard fitting(scopes).isEmpty, !scopes.contains(where: { $0.plain.contains("级") }) else {
      return fitting(scopes)
    }
    return !stated.isEmpty ? fitting([stated]) : scopes.isEmpty ? nil : []
  }

  /// The rows' groups that some entries name.
  private func groups(among scopes: [String]) -> [String] {
    rows.map(\.group).filter { group in scopes.contains { $0.plain == group.plain } }
  }

  /// Whether a row depends on an entry.
  func asks(for entry: AccountStanding) -> Bool {
    switch entry.kind {
    case .filing: rows.contains { $0.place != .anywhere }
    case .licence: rows.contains { !$0.grade.isEmpty }
    default: !entry.scope.isEmpty && !groups(among: [entry.scope]).isEmpty
    }
  }

  /// Whether no row names an entry, although one may mean it in other words.
  func misses(_ entry: AccountStanding) -> Bool {
    let scope = entry.scope.plain
    let words = rows.map { entry.kind == .licence ? $0.grade : $0.group }.filter { !$0.isEmpty }
    guard !scope.isEmpty, !words.isEmpty else { return false }
    guard entry.kind != .licence else {
      return !words.contains { $0.isGrade(of: scope) }
        && (scope.rank == nil || words.contains { $0.plain.rank == nil })
    }
    return !asks(for: entry)
      && (entry.kind == .aid
        || words.map(\.plain).contains { $0.contains(scope) || scope.contains($0) })
  }
}

extension String {
  private static let numerals: [Character] = ["一", "二", "三", "1", "2", "3"]

  /// Without a general noun at its end, and with a grade spelt out: 3级医院 is 三级, and 三甲 is 三级甲等.
  fileprivate var plain: String {
    let noun = ["人员", "对象", "医院", "医疗机构"].first(where: hasSuffix) ?? ""
    let word = dropLast(noun.count)
    guard let digit = word.first.flatMap(Self.numerals.firstIndex) else { return String(word) }
    let (numeral, rest) = (Self.numerals[digit % 3], word.dropFirst())
    if ["甲", "乙", "丙"].contains(rest) { return "\(numeral)级\(rest)等" }
    return rest.hasPrefix("级") ? "\(numeral)\(rest)" : String(word)
  }

  /// 0 for an institution without a grade; `nil` for a word that names none.
  fileprivate var rank: Int? {
    if ["未定级", "未评级", "无等级"].contains(self) { return 0 }
    return ["一级", "二级", "三级"].firstIndex(where: hasPrefix).map { $0 + 1 }
  }

  /// Whether a row with this grade is for an institution with that licence.
  fileprivate func isGrade(of licence: String) -> Bool {
    let (own, other) = (plain, licence.plain)
    guard !own.isEmpty else { return false }
    if own == other || own.hasSuffix("级") && other.hasPrefix(own) { return true }
    guard let limit = own.rank, let rank = other.rank else { return false }
    return own.hasSuffix("级及以下") && rank <= limit || own.hasSuffix("级及以上") && rank >= limit
  }
}

extension PublicationRow {
  /// Whether it matches every visit that another row matches.
  func hides(_ other: PublicationRow) -> Bool {
    fund == other.fund && [.anywhere, other.place].contains(place)
      && ["", other.grade].contains(grade) && ["", other.group].contains(group)
      && (care.isEmpty || !other.care.isEmpty && other.care.allSatisfy(care.contains))
  }
}
