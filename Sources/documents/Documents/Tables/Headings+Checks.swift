extension Headings {
  /// Refuses a table whose values would be another's, in another unit, or unseen by the user.
  func check(_ form: TableForm, titles: [TableRow]) throws(DocumentFault) {
    try checkChoices(of: form)
    try form.checkSeen(columns: columns.flatMap { self[$0] }, RowRoles(self, form))
    try checkShares(of: form, titles: titles)
    try checkUnits(of: form, titles: titles)
    for column in columns {
      guard let place = self[column].first else { continue }
      let usage = column.usage
      // Classes or shares for several cases are compared row by row.
      let isAlone = self[column].count == 1 && [.share, .grade].contains(usage.measure)
      let isStrict = usage.hasOwner || usage.isCompared || usage.role == .ratio || isAlone
      guard isStrict, fits[place, default: .plain] > .plain else { continue }
      throw .unclearColumn(texts[place], at: place, of: form, like: column)
    }
  }

  /// Refuses a column that is not read, and looks like a missing one on which money depends.
  func checkLookalikes(of form: TableForm) throws(DocumentFault) {
    for (place, column) in lookalikes where self[column].isEmpty && column.usage.measure != nil {
      throw .unclearColumn(texts[place], at: place, of: form, like: column)
    }
  }

  /// The headings with their letters, as refusals list them.
  static func list(_ texts: [String]) -> String {
    texts.indices.filter { !texts[$0].isEmpty }
      .map {
        "\(SheetPlace.letters(of: $0)) \(texts[$0].split(whereSeparator: \.isNewline).joined())"
      }
      .joined(separator: ", ")
  }

  private func checkChoices(of form: TableForm) throws(DocumentFault) {
    let names = ColumnNames(columns)
    for choice in form.choices.columns {
      guard names.match(Heading.arrow + choice.name) != nil else {
        throw .unknownValue(
          choice.name, at: "--column", accepted: columns.map(\.label).joined(separator: ", "))
      }
      guard !texts.contains(where: { $0.hasSuffix(Heading.arrow + choice.name) }) else { continue }
      throw .unknownValue(
        choice.heading, at: "--column \(choice.name)",
        accepted: DocumentFault.clipped(Self.list(texts), to: 400))
    }
  }

  private func checkUnits(of form: TableForm, titles: [TableRow]) throws(DocumentFault) {
    let amounts = columns.filter { $0.usage.measure == .yuan }.flatMap { self[$0] }
    guard !amounts.isEmpty else { return }
    let figures = columns.filter(\.usage.isFigure).flatMap { self[$0] }
    for place in amounts where Heading(texts[place]).otherUnit != nil {
      if figures.contains(place), Heading(texts[place]).isInWan { continue }
      throw .otherUnit(place: form.place(ofColumn: place), value: texts[place])
    }
    for title in titles { try title.checkUnit() }
  }

  private func checkShares(of form: TableForm, titles: [TableRow]) throws(DocumentFault) {
    let stated = titles.flatMap { $0.texts() }.first { $0.withoutWideLetters.contains("单位:%") }
    for place in columns.filter({ $0.usage.measure == .share }).flatMap({ self[$0] }) {
      let heading = Heading(texts[place])
      let isOther = heading.brackets.contains { $0.contains(where: "‰千万".contains) }
      guard let text = isOther ? texts[place] : heading.isInPercent ? nil : stated else { continue }
      throw .unknownValue(
        text, at: form.place(ofColumn: place),
        accepted: "each share with its sign, and no unit above the column")
    }
  }
}

extension TableRow {
  /// Refuses a title or remark that gives amounts in another unit than yuan.
  func checkUnit() throws(DocumentFault) {
    let text = texts().joined(separator: " ")
    if text.statesOtherUnit { throw .otherUnit(place: place, value: text) }
  }
}

extension DocumentFault {
  fileprivate static func unclearColumn(
    _ heading: String, at column: Int, of form: TableForm, like sought: TableColumn
  ) -> DocumentFault {
    let (place, label) = (form.place(ofColumn: column), sought.label)
    let letter = SheetPlace.letters(of: column)
    return DocumentFault(
      code: "table.unread_column", place: place, value: heading,
      description: "\(place) has the heading “\(clipped(heading))”, "
        + "which looks like \(label) and is not read.",
      remedy:
        "If it is that, give --column \(label)=\(letter); if the table has none, --column \(label)="
    )
  }

  /// Two columns for one value differ in a row.
  static func twoValues(
    _ row: TableRow, _ first: Int, _ second: Int, _ headings: Headings, of label: String
  ) -> DocumentFault {
    let both = [first, second].map {
      "\(SheetPlace.letters(of: $0)) “\(clipped(headings.texts[$0]))”"
    }
    .joined(separator: ", ")
    return DocumentFault(
      code: "table.two_columns", place: row.place, value: both,
      description:
        "\(row.place) has different values under \(both), and each could be the \(label).",
      remedy: "Name the one that is meant with --column \(label)=LETTER.")
  }
}
