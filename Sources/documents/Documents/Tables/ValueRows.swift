/// The rows of values of a table, one by one. Sums are checked, and left out like remarks.
struct ValueRows: ~Copyable {
  /// Whether a row so far has stated the sum of all.
  private(set) var hasTotal: Bool = false
  private var rows: TableRows
  private let form: TableForm
  private let roles: RowRoles
  private let summed: [Int]
  private let unnamed: [Int]
  private var areSumsChecked: Bool = false

  /// - Parameter summed: The columns whose labelled sums must be right.
  init(_ form: TableForm, _ headings: Headings, summed: [TableColumn] = []) throws(DocumentFault) {
    rows = try form.values()
    self.form = form
    roles = RowRoles(headings, form)
    unnamed = headings.unnamed(in: form)
    self.summed = summed.flatMap { headings[$0] }
  }

  mutating func next(_ notes: inout ColumnNotes) throws(DocumentFault) -> TableRow? {
    while let row = try rows.next() {
      switch roles.role(of: row) {
      case .values:
        for column in unnamed.prefix(while: { $0 < row.count }) {
          guard let text = row[column] else { continue }
          notes.add(
            column: column, place: form.place(ofColumn: column), value: text,
            meaning: "under no heading, and not read")
        }
        return row
      case .nothing: continue
      case .remark:
        let isOfUnit = row.texts().contains { $0.contains("单位") }
        if isOfUnit, !roles.amounts.isEmpty { try row.checkUnit() }
        notes.add(remark: "a remark, left out", of: row, cells: 3)
      case .sum(let label):
        // A second pass, which a table without sums never needs.
        if !areSumsChecked, label?.word == nil || !summed.isEmpty {
          try TableSums(form, roles).check(summed)
          areSumsChecked = true
        }
        hasTotal = hasTotal || label?.isTotal == true
        notes.add(remark: "a sum of other rows, left out", of: row)
      }
    }
    return nil
  }
}
