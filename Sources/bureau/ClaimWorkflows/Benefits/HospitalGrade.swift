internal import Documents

/// The grade of an institution, or the grades for which a policy's row holds.
struct HospitalGrade: Hashable, Sendable {
  private enum Span: String {
    case exact = ""
    case below = "及以下"
    case above = "及以上"
  }

  private static let ranks: [String] = ["未定级", "一级", "二级", "三级"]
  private static let numerals: [String] = ["", "一1壹Ⅰ", "二2贰Ⅱ", "三3叁Ⅲ"]
  private static let ungraded: [String] = ["未定级", "未评级", "无等级", "无级别", "未定等级"]
  private static let classes: String = "特甲乙丙"

  /// Each grade that an institution can have, as a licence names it.
  static let licences: [String] =
    ranks + ranks.dropFirst().flatMap { rank in classes.map { "\(rank)\($0)等" } }

  /// 0 for an institution without a grade.
  private let rank: Int
  /// The 甲 of 三级甲等.
  private var letter: Character?
  private var span: Span = .exact
  /// Whether the text says nothing beside the grade. 二级以下 leaves open whether 二级 is among them.
  private(set) var isWhole: Bool = false

  /// Reads the grade with which a text begins.
  init?(_ text: String) {
    var rest = text.withoutWideLetters.filter { !$0.isWhitespace && !"()".contains($0) }[...]
    func take(_ words: [String]) -> Bool {
      guard let word = words.first(where: rest.hasPrefix) else { return false }
      rest = rest.dropFirst(word.count)
      return true
    }
    if take(Self.ungraded) {
      rank = 0
    } else {
      guard let first = rest.popFirst(),
        let number = Self.numerals.firstIndex(where: { $0.contains(first) })
      else { return nil }
      rank = number
      let isSpelt = take(["级"])
      if let next = rest.first, Self.classes.contains(next), take(["\(next)等", "\(next)"]) {
        letter = next
      } else if !isSpelt {
        return nil
      } else if take(["及以下", "及其以下", "含以下", "以下含"]) {
        span = .below
      } else if take(["及以上", "及其以上", "含以上", "以上含"]) {
        span = .above
      }
    }
    while take(["医保", "定点", "医院", "医疗", "医药", "卫生", "机构"]) {}
    isWhole = rest.isEmpty
  }

  /// The grade of a stored row. An import stores `word`; a row with another spelling keeps matching
  /// only the licences that are spelt like it, so that its amounts stay.
  init?(stored text: String) {
    guard let grade = HospitalGrade(text), grade.word == text.plainWord else { return nil }
    self = grade
  }

  var word: String { Self.ranks[rank] + (letter.map { "\($0)等" } ?? "") + span.rawValue }

  /// Whether a row with this grade is for an institution; `nil` if its licence lacks the class.
  func includes(_ licence: HospitalGrade) -> Bool? {
    switch span {
    case .below: licence.rank <= rank
    case .above: licence.rank >= rank
    case .exact where letter == nil || licence.rank != rank: licence.rank == rank
    case .exact: licence.letter.map { $0 == letter }
    }
  }
}
