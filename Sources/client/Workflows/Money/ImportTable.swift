package import Documents

/// A table that people fill in for a command, as `yilian read` shows it.
package struct ImportTable {
  /// The rows that are kept to be shown.
  private static let rowsMax: Int = 10_000

  /// The name of the kind: for programs, for people, and on forms.
  package let kind: (key: String, words: String, label: String)
  package let outline: Outline
  package let notes: [Note]
}

extension ImportTable {
  /// Reads payees, claims or enrolments.
  /// - Returns: `nil` for a file of another kind.
  package init?(_ source: ByteSource) throws(DocumentFault) {
    if let payees = try PayeeTable.recognised(in: source) {
      self.init(
        kind: ("payeeTable", "payee table", "收款明细表"), outline: payees.outline,
        notes: payees.notes)
    } else if let file = try ClaimTable.form.file(source) {
      try self.init(file, ClaimTable.form, key: "claimTable", words: "table of claims")
    } else if let file = try EnrolmentTable.form.file(source) {
      try self.init(file, EnrolmentTable.form, key: "enrolmentTable", words: "table of enrolments")
    } else {
      return nil
    }
  }

  private init(
    _ file: RecordTable.File, _ form: RecordTable, key: String, words: String
  ) throws(DocumentFault) {
    let (count, notes) = try file.survey()
    var shown: [Outline] = []
    for table in file.tables {
      var rows = try table.rows()
      while shown.count < Self.rowsMax, let row = try rows.next() {
        shown.append(try row.outline(of: form.columns))
      }
    }
    let outline = Outline([
      Outline.Entry(key: "count", label: "行数", value: .count(count)),
      Outline.Entry(key: "rows", label: "明细", value: .list(shown)),
    ])
    self.init(kind: (key, words, form.title + "表"), outline: outline, notes: notes)
  }
}
