internal import BuiltinContracts

// A policy's table and the accounts' entries come from different offices, which spell one grade or
// group in several ways.

extension BenefitTable {
  /// The stored conditions that an import would refuse or spell otherwise, and few entries match.
  var unreadWords: [String] {
    rowGrades.filter { HospitalGrade(stored: $0) == nil && !$0.namesInstitutions }
      + rowGroups.filter { !$0.namesGroup }
  }

  var rowGrades: [String] { Set(rows.map(\.grade)).subtracting([""]).sorted() }
  private var rowGroups: [String] { Set(rows.flatMap(\.groups)).sorted() }

  /// The conditions of a visit in the words of these rows.
  /// - Parameters:
  ///   - grade: The handler's word, which counts only for what the licences leave open.
  ///   - isRepeated: A stored calculation keeps its row, also if its grade cannot be read.
  func spell(_ visit: VisitConditions, grade: String = "", isRepeated: Bool = false)
    -> VisitConditions
  {
    var spelt = visit
    let licensed = visit.grades ?? []
    let stated = grade.isEmpty ? [] : [grade]
    if takes(grade, beside: licensed) {
      spelt.grades = grades(of: stated + licensed.filter { HospitalGrade($0) == nil })
    } else {
      spelt.grades = differ(licensed) && !isRepeated ? nil : grades(of: licensed)
    }
    if spelt.grades == nil, !(licensed + stated).isEmpty {
      // A kind of institution answers a table that asks only for kinds.
      let isOtherKind =
        (licensed + stated).contains(where: \.namesInstitutions)
        && rowGrades.allSatisfy(\.namesInstitutions)
      if isOtherKind || isRepeated { spelt.grades = [] }
    }
    spelt.groups = groups(among: visit.groups)
    spelt.doubtfulGroups = groups(among: visit.doubtfulGroups)
    return spelt
  }

  /// Whether the handler's word counts: no licence has a grade, or it chooses between two grades,
  /// or it adds the class that a row asks for.
  func takes(_ grade: String, beside licences: [String]) -> Bool {
    guard !grade.isEmpty, !rowGrades.isEmpty else { return false }
    guard let fitting = grades(of: licences) else { return true }
    guard let stated = HospitalGrade(grade),
      licences.contains(where: { HospitalGrade($0)?.includes(stated) == true })
    else { return false }
    return differ(licences) || grades(of: licences + [grade]) != fitting
  }

  /// Whether two licences have grades that exclude each other, and that lead to different rows.
  private func differ(_ licences: [String]) -> Bool {
    licences.contains { one in
      licences.contains { other in
        guard let own = HospitalGrade(one), let theirs = HospitalGrade(other) else { return false }
        return own.includes(theirs) == false && grades(of: [one]) != grades(of: [other])
      }
    }
  }

  /// The rows' grades that an institution has: 三级甲等 is 三级. `nil` if its licences do not say.
  func grades(of licences: [String]) -> [String]? {
    let fitting = rowGrades.filter { grade in licences.contains { grade.isGrade(of: $0) == true } }
    return fitting.isEmpty && licences.allSatisfy { HospitalGrade($0) == nil } ? nil : fitting
  }

  /// The rows' groups that some entries name.
  func groups(among scopes: [String]) -> [String] {
    let words = Set(scopes.map(\.plainWord))
    return words.isEmpty ? [] : rowGroups.filter { words.contains($0.plainWord) }
  }

  /// Whether a row depends on an entry.
  func asks(for entry: AccountStanding) -> Bool {
    switch entry.kind {
    case .filing: rows.contains { $0.place != .anywhere }
    case .licence: !rowGrades.isEmpty
    default: !entry.scope.isEmpty && !groups(among: [entry.scope]).isEmpty
    }
  }

  /// Whether no row names an entry, although one may mean it in other words.
  func misses(_ entry: AccountStanding) -> Bool {
    let scope = entry.scope.plainWord
    let words = entry.kind == .licence ? rowGrades : rowGroups
    guard !scope.isEmpty, !words.isEmpty else { return false }
    guard entry.kind != .licence else {
      let answers = words.map { $0.isGrade(of: entry.scope) }
      let hasUnreadGrade = (words + [scope]).contains { HospitalGrade($0) == nil }
      return answers.contains(nil) || (!answers.contains(true) && hasUnreadGrade)
    }
    let knowsAid = rows.contains { $0.fund == .aid } || !groups(among: String.aidGroups).isEmpty
    let isAidUnderAidRows = entry.kind == .aid && knowsAid
    let resemblesRow = words.map(\.plainWord).contains { $0.contains(scope) || scope.contains($0) }
    return !asks(for: entry) && (isAidUnderAidRows || resemblesRow)
  }
}

extension String {
  /// Whether a row with this grade is for an institution; `nil` if its licence lacks the class.
  fileprivate func isGrade(of licence: String) -> Bool? {
    if let own = HospitalGrade(stored: self), let other = HospitalGrade(licence) {
      return own.includes(other)
    }
    let own = plainWord
    let other = licence.plainWord
    return !own.isEmpty && (own == other || own.hasSuffix("级") && other.hasPrefix(own))
  }
}
