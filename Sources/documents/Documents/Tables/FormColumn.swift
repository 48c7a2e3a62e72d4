/// A column of a table that people fill in, as its template shows it.
package struct FormColumn: Sendable {
  package enum Content: Sendable {
    case text, yuan, date
  }

  /// The template's sheet that explains the columns.
  package static let guideSheet: String = "填写说明"
  /// A part of the name of a sheet with worked examples, which are no rows of the table.
  package static let exampleSheet: String = "算例"

  package let column: TableColumn
  package let content: Content
  /// Whether no table can do without it.
  package let isNeeded: Bool
  /// Says what to write, in the language of the headings.
  package let guidance: String
  /// The usual values, which the template offers in a list.
  package let choices: [String]

  package init(
    column: TableColumn, content: Content = .text, isNeeded: Bool = false, guidance: String,
    choices: [String] = []
  ) {
    self.column = column
    self.content = content
    self.isNeeded = isNeeded
    self.guidance = guidance
    self.choices = choices
  }
}
