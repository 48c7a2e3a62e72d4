internal import BuiltinContracts
internal import RecordWorkflows

/// Finds visits for the rows of a table, with the matcher that claims use.
struct RowVisits {
  private static let places: [(place: PublicationRow.Place, reach: PublicationRow.Reach)] = [
    (.local, .province), (.filed, .province), (.filed, .beyond), (.unfiled, .province),
    (.unfiled, .beyond),
  ]

  let table: BenefitTable
  /// Each licence that an institution may have, with the rows' grades that it has.
  private let licences: [(scope: String, grades: [String])]

  init(_ table: BenefitTable) {
    self.table = table
    let named = table.rowGrades.filter { HospitalGrade(stored: $0) == nil }
    var seen: Set<[String]> = []
    licences = (HospitalGrade.licences + named + [""])
      .map { (scope: $0, grades: table.grades(of: [$0]) ?? []) }
      .filter { seen.insert($0.grades).inserted }
  }

  /// One of the earlier rows that take all visits of a row; `nil` if the row counts for some.
  func row(hiding index: Int) -> Int? {
    var earlier: Int?
    let reaching = visit(matching: [table.rows[index]]) {
      earlier = try? table.row(of: table.rows[index].layer, for: $0)
      return earlier == index
    }
    return reaching == nil ? earlier : nil
  }

  /// A visit for which a row counts, and the pooled fund has a row too.
  /// - Returns: Its conditions in the words of entries, which each table spells in its own.
  func visit(reaching index: Int) -> VisitConditions? {
    let row = table.rows[index]
    for pooled in row.layer == .pooled ? [row] : table.rows.filter({ $0.layer == .pooled }) {
      guard row.layer != .large || pooled.leavesCosts else { continue }
      let found = visit(matching: [row, pooled]) {
        (try? table.row(of: row.layer, for: $0)) == index
      }
      if let found { return found }
    }
    return nil
  }

  private func visit(matching rows: [PublicationRow], where isSought: (VisitConditions) -> Bool)
    -> VisitConditions?
  {
    var visit = VisitConditions()
    visit.groups = table.groups(among: rows.flatMap(\.groups))
    for care in RecordCare.stated {
      for (place, reach) in Self.places {
        visit.care = care
        visit.grades = rows.map(\.grade)
        visit.place = place
        visit.reach = reach
        guard rows.allMatch(visit) else { continue }
        for licence in licences {
          visit.grades = licence.grades
          guard rows.allMatch(visit), isSought(visit) else { continue }
          visit.grades = [licence.scope]
          return visit
        }
      }
    }
    return nil
  }
}

extension PublicationRow {
  /// Whether the row can leave costs to 大额.
  fileprivate var leavesCosts: Bool {
    benefit.capFen > 0 || benefit.tiers.dropFirst().last?.ratioBp == 0
  }
}

extension [PublicationRow] {
  fileprivate func allMatch(_ visit: VisitConditions) -> Bool {
    allSatisfy { (try? $0.matches(visit)) == true }
  }
}
