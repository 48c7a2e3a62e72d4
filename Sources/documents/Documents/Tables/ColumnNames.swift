/// The columns that a reader looks for, by every name that a heading may give them.
struct ColumnNames: Sendable {
  /// The meaning of the further words of a heading for its column.
  enum Fit: Comparable, Sendable {
    /// The user named the column.
    case chosen
    /// They name the party whose value is sought.
    case owned
    case plain
    /// A word in brackets is not understood.
    case remarked
    /// A group is not understood, above a value that belongs to somebody.
    case grouped
    /// They name another party, or a former value.
    case other
  }

  struct Match: Sendable {
    let column: Int
    /// 0 for the column's own names, then the further ones in their order.
    var rank: Int
    var fit: Fit = .plain
  }

  /// Beginnings of groups that fit above any column.
  private static let general: [String] = [
    "基本", "基础", "人员", "个人", "本人", "参保", "患者", "申请", "申报", "报销", "拨付", "发放", "账户", "银行", "开户",
    "身份", "证件", "明细",
  ]

  let columns: [TableColumn]
  private var matches: [String: Match] = [:]

  init(_ columns: [TableColumn]) {
    self.columns = columns
    for (column, sought) in columns.enumerated() {
      for name in sought.names { add(name, Match(column: column, rank: 0)) }
    }
    for (column, sought) in columns.enumerated() {
      for (name, rank) in zip(sought.usage.names, 1...) {
        add(name, Match(column: column, rank: rank))
      }
    }
  }

  /// The column that has a heading's own name, whatever stands around it.
  func matchName(_ text: String) -> Match? { matches[Heading(text).key] }

  func match(_ text: String) -> Match? {
    // No name is long, and most cells that are asked about hold values.
    guard text.utf8.count <= 400 else { return nil }
    let heading = Heading(text)
    if let chosen = heading.chosen {
      return matches[chosen].map { Match(column: $0.column, rank: 0, fit: .chosen) }
    }
    // The lowest name that is known: `自付比例 › 职工` is a share.
    for place in heading.names.indices.reversed() {
      let groups = heading.names[..<place].map(Self.withoutEnding)
      let below = heading.names[(place + 1)...]
      guard
        case (var match, let used)? = match(
          heading.names[place], beside: groups + below + heading.brackets)
      else { continue }
      let usage = columns[match.column].usage
      let fits =
        groups.filter { $0 != used }.map { fit(of: $0, match.column, isGroup: true) }
        + (below + heading.brackets).filter { $0 != used }.map {
          fit(of: $0, match.column, isGroup: false)
        }
      let isOwned = fits.contains(.owned) || used.map(usage.isOwner) == true || match.fit == .owned
      match.fit = fits.filter { $0 > .plain }.max() ?? (isOwned ? .owned : .plain)
      // `收款人 › 电话` is no name.
      guard below.isEmpty || usage.measure != nil || match.fit <= .plain else { return nil }
      return match
    }
    return nil
  }

  /// - Returns: Also the word that completes the name, as 代办人 does for 身份证号.
  private func match(_ name: String, beside words: [String]) -> (Match, used: String?)? {
    for word in words where !word.isEmpty {
      if let match = matches[word + name] ?? matches[name + word] { return (match, word) }
    }
    if let match = matches[name] { return (match, nil) }
    // 收方账号 is an owner and a known name.
    var rest = name.dropFirst(2)
    if let first = rest.first, "人方".contains(first) { rest = rest.dropFirst() }
    guard var match = matches[String(rest)], columns[match.column].usage.isOwner(name) else {
      return nil
    }
    match.rank = .max
    if !columns[match.column].usage.isCompared { match.fit = .owned }
    return (match, nil)
  }

  private func fit(of word: String, _ column: Int, isGroup: Bool) -> Fit {
    let usage = columns[column].usage
    if usage.isOwner(word) { return .owned }
    if word.isEmpty || matches[word]?.column == column { return .plain }
    if isGroup, ["上", "去", "原", "旧"].contains(where: word.hasPrefix), usage.measure != nil {
      return .other
    }
    if isGroup, usage.isReversed(by: word) { return .grouped }
    guard usage.hasOwner else {
      return isGroup || Heading.isUnit(word) || Heading.isInstruction(word) ? .plain : .remarked
    }
    guard usage.role != .result else { return Heading.isInstruction(word) ? .plain : .other }
    if Self.general.contains(where: word.hasPrefix) { return .plain }
    if Self.isOther(word) { return .other }
    // A translation, as in 收款账号(Account No.).
    if columns[column].names.contains(where: { $0.first?.isASCII == true && word.hasPrefix($0) }) {
      return .plain
    }
    let isSort = ["卡", "证", "护照", "存折", "全称", "对公", "对私"].contains { word.contains($0) }
    return Heading.isInstruction(word) || isSort && !isGroup
      ? .plain : isGroup ? .grouped : .remarked
  }

  /// Words for people and sides end alike: 代办人, 付款方, 户主, 家属.
  static func isOther(_ word: String) -> Bool {
    word.last.map("人方主者属偶长亲女前".contains) == true
      || ["付", "转出", "汇款", "代", "监护", "户主", "原", "旧", "payer"].contains(where: word.hasPrefix)
  }

  /// `收款信息` is `收款`.
  private static func withoutEnding(_ group: String) -> String {
    ["信息", "情况", "资料"].contains(where: group.hasSuffix) ? String(group.dropLast(2)) : group
  }

  private mutating func add(_ name: String, _ match: Match) {
    let key = Heading(name).key
    if matches[key] == nil { matches[key] = match }
  }
}
