/// The class of a charge as catalogues write it (收费项目等级).
package struct ChargeClass: Hashable, Sendable {
  package enum Grade: Sendable {
    case a, b
    /// Class C: the person pays all.
    case c
  }

  package static let accepted: String = "甲, 乙 or 丙, or their codes 01 to 03"

  private static let grades: [String: Grade] = [
    "甲": .a, "a": .a, "01": .a, "1": .a, "乙": .b, "b": .b, "02": .b, "2": .b,
    "丙": .c, "c": .c, "03": .c, "3": .c, "自费": .c, "全自费": .c, "全额自费": .c, "非医保": .c,
    "目录外": .c,
  ]
  private static let endings: [String] = ["药品", "项目", "耗材", "目录", "药", "类", "级"]

  package let grade: Grade
  /// The share that stands beside the class, as in `乙类（10%）`.
  package let share: DecimalNumber?

  /// Reads `乙`, `02`, `乙类药品`, `医保乙类` or `乙类（自付10%）`.
  /// - Returns: `nil` for anything else, also for a class with a condition.
  package init?(_ text: String) {
    if let grade = Self.grades[text] {
      self.grade = grade
      share = nil
      return
    }
    let text = text.withoutWideLetters.lowercased().filter { !$0.isWhitespace }
    let parts = text.split(whereSeparator: "()".contains)
    guard var name = parts.first?.trimmingPrefix("医保"), parts.count <= 2 else { return nil }
    for ending in Self.endings where name.hasSuffix(ending) { name = name.dropLast(ending.count) }
    guard let grade = Self.grades[String(name)] else { return nil }
    self.grade = grade
    let remark = parts.dropFirst().first.map { String($0.drop(while: "个人首先行自付负比例:".contains)) }
    share = remark.flatMap(WrittenShares.share(ofPercent:))
    guard remark == nil || share != nil || remark == "费" && grade == .c else { return nil }
  }
}

extension CatalogueEntry {
  /// The code that it gives a meaning: several of an institution's may mean one national code.
  package var key: String { ownCode ?? code ?? "" }

  /// Whether it says what is paid for a code, and neither ends the code nor maps it to another.
  package var isCharge: Bool {
    isValid != false && (ownCode == nil || code == nil && insuranceCode == nil)
  }

  /// The class as it is written, unless a mark says that there is none.
  package var statedGrade: String? {
    grade.flatMap { ["无", "-", "--", "/", "\\"].contains($0.withoutWideLetters) ? nil : $0 }
  }

  /// The same entry, with this class if it states none.
  package func classed(as other: String?) -> CatalogueEntry {
    var entry = self
    entry.grade = statedGrade ?? other
    return entry
  }

  /// The class, if it is a code that only its province can explain.
  package var ownGrade: String? {
    statedGrade.flatMap { isCharge && ChargeClass($0) == nil && UInt32($0) != nil ? $0 : nil }
  }

  /// The same entry with another class.
  package func reclassed(as other: String) -> CatalogueEntry {
    var entry = self
    entry.grade = other
    return entry
  }

  /// The share that the person pays first, from its own column or from beside the class.
  package var statedShare: DecimalNumber? {
    selfPaidShare ?? grade.flatMap(ChargeClass.init)?.share
  }

  /// Refuses slips of people who type a table: two codes in a cell, and an end before the start.
  package func checkTyping(at place: @autoclosure () -> String) throws(DocumentFault) {
    // M8000/0 is one code.
    let codes = key.split(whereSeparator: "/,;|".contains)
    if codes.count(where: { $0.count > 5 }) > 1 {
      throw .unknownValue(key, at: "\(place()), 目录编码", accepted: "one code in each row")
    }
    guard isCharge, let from, let until, until < from else { return }
    throw .unknownValue(
      "\(until)", at: "\(place()), 结束日期", accepted: "a last day that is not before the first")
  }

  /// Refuses a class, share or limit that is not understood, or that contradicts another.
  package func checkCharge(at place: @autoclosure () -> String) throws(DocumentFault) {
    guard isCharge else { return }
    let whole = DecimalNumber(millionths: 1_000_000)
    if let share = selfPaidShare, share < .zero || share > whole || share.millionths % 100 != 0 {
      throw .unknownValue(
        "\(share)", at: "\(place()), 自付比例", accepted: "a share from 0 to 1, in steps of 0.0001")
    }
    // The ledger takes a limit of 0 for none.
    if let limit = priceLimit, limit < .zero || limit.millionths % 100 != 0 {
      throw .unknownValue(
        "\(limit)", at: "\(place()), 定价上限金额", accepted: "yuan with at most four decimals")
    }
    guard let text = statedGrade else { return }
    guard let stated = ChargeClass(text) else {
      throw .unknownValue(text, at: "\(place()), 收费项目等级", accepted: ChargeClass.accepted)
    }
    guard let share = statedShare else { return }
    let isPaidInPart = share > .zero && share < whole
    guard stated.share ?? share == share, stated.grade != .c || !isPaidInPart else {
      throw DocumentFault(
        code: "document.contradictory", place: place(), value: text,
        description: "\(place()) has the class “\(text)” and the share \(share).",
        remedy: "Correct the class or the share.")
    }
  }
}
