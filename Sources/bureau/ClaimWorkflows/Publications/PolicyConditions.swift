internal import BuiltinContracts
package import Documents
internal import RecordWorkflows
internal import Wording

// The cells that state conditions, in a policy's table and in its worked examples.
extension HeadedRow {
  private typealias Column = PolicyColumn

  func layer() throws(DocumentFault) -> BenefitLayer {
    let layers = BenefitLayer.allCases.map { (names: $0.labels + ["\($0)"], value: $0) }
    return try need(Column.fund, choice(Column.fund, of: layers))
  }

  func kindsOfCare(_ column: TableColumn) throws(DocumentFault) -> [RecordCare] {
    var kinds: [RecordCare] = []
    for word in try column == Column.care ? conditions(column) : list(column) {
      guard let care = RecordCare(named: word) else {
        let words = RecordCare.stated.map(\.label).joined(separator: ", ")
        throw unknown(word, in: column, accepted: words)
      }
      if !kinds.contains(care) { kinds.append(care) }
    }
    return kinds
  }

  /// The hospital's grade as it is stored; empty for all grades.
  func grade() throws(DocumentFault) -> String {
    guard try !conditions(Column.grade).isEmpty, let text = try text(Column.grade) else {
      return ""
    }
    if let grade = HospitalGrade(text), grade.isWhole { return grade.word }
    guard text.namesInstitutions else {
      throw refusal(
        of: Column.grade,
        remedy: "Write one grade, such as 三级, 三级甲等, 一级及以下 or 未定级, or one kind that licences "
          + "name, such as 社区 or 省属医院. For all others, leave it empty and put the row last.")
    }
    return text
  }

  /// The groups of persons, all of which must hold. Clerks mean "or" by a comma or a new line, so
  /// these are refused.
  func groups() throws(DocumentFault) -> [String] {
    guard try !conditions(Column.group).isEmpty, let text = try text(Column.group) else {
      return []
    }
    let words = text.split { $0.isWhitespace && !$0.isNewline }.map(String.init)
    guard words.allSatisfy({ $0.namesGroup && (words.count == 1 || $0.count > 1) }),
      words.count(where: { String.aidGroups.contains($0.plainWord) }) < 2,
      words.count(where: { ["退休", "退职", "离休"].contains($0.plainWord) }) < 2,
      words.count <= PublicationContract.Limit.listed
    else {
      throw refusal(
        of: Column.group,
        remedy: "Write the scope of a status entry, such as 退休, with one row for each alternative; "
          + "spaces join groups that must all hold. For 在职 and all others, leave it empty and put "
          + "the row last.")
    }
    return words
  }

  func placeOfCare() throws(DocumentFault) -> (
    place: PublicationRow.Place, reach: PublicationRow.Reach
  ) {
    let typed = try conditions(Column.place).joined().lowercased()
    guard !typed.isEmpty else { return (.anywhere, .unlimited) }
    for place in PublicationRow.Place.allCases {
      for reach in PublicationRow.Reach.allCases where reach == .unlimited || place != .local {
        var row = PublicationRow()
        row.place = place
        row.reach = reach
        let english =
          (reach == .unlimited ? "" : "\(reach)") + (place == .anywhere ? "" : "\(place)")
        if [row.placeWords.joined(), row.placeWords.reversed().joined(), english].contains(typed) {
          return (place, reach)
        }
      }
    }
    throw refusal(
      of: Column.place, remedy: "Write 本地, 异地备案, 异地未备案, 省内 or 省外, or a pair such as 省外 异地备案.")
  }

  /// The fault of a cell that is not understood.
  package func refusal(of column: TableColumn, remedy: String) -> DocumentFault {
    unknown((try? text(column)) ?? "", in: column, accepted: "").with(remedy: remedy)
  }

  /// The words of a condition; none if the cell says that the row holds for all.
  private func conditions(_ column: TableColumn) throws(DocumentFault) -> [String] {
    let words = try list(column)
    let isAll = words.allSatisfy { ["不限", "全部", "所有", "anywhere"].contains($0.plainWord) }
    return isAll ? [] : words
  }
}

extension DocumentFault {
  package func with(remedy: String) -> DocumentFault {
    DocumentFault(code: code, place: place, value: value, description: description, remedy: remedy)
  }
}

extension BenefitLayer {
  /// The layer's short and full name.
  var labels: [String] { [label, ["统筹基金", "大额医疗费用补助", "大病保险", "医疗救助", "倾斜医疗救助"][rawValue]] }
}
