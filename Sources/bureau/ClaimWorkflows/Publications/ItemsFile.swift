package import BuiltinContracts
internal import ChainWorkflows
package import Documents
package import RecordWorkflows
internal import Wording

/// A file for a publication's codes, after every check that needs no ledger.
package struct ItemsFile {
  /// The sort of table that the file holds, with its entries.
  enum Content {
    case policy(PolicyTable)
    case meanings([PublicationItem])
    case catalogue(CatalogueFile, CatalogueSurvey)
    /// Pages are checked together, by `CataloguePages`.
    case page([CatalogueEntry], number: (number: Int, of: Int)?)
  }

  let content: Content
  package private(set) var reading: TableReading = TableReading()
  /// The meanings of a province's own codes. Entries with an unknown code are left out, because
  /// only the ledger can explain it.
  private(set) var meanings: CatalogueMeanings

  /// - Parameter sorts: The sorts of table that the publication takes.
  package init(
    _ source: ByteSource, named name: String, as sorts: [PublicationFacts.Sort],
    _ options: TableReading.Options
  ) throws {
    meanings = options.meanings
    if sorts.contains(.codes), let table = try MeaningTable(source) {
      content = .meanings(table.items)
      reading = TableReading(count: table.items.count, notes: table.notes)
      return
    }
    if sorts.contains(.policy), let table = try PolicyTable(source, from: options.first) {
      guard table.count > 0 else { throw Objection("the policy's table has no row: fill it in") }
      try table.checkFunds()
      content = .policy(table)
      reading = TableReading(count: table.count, notes: table.notes, rows: table.rows)
      return
    }
    let noPolicy = Objection(
      "\(name) is no policy's table: it needs the headings 基金, 险种, 累计方式, 起付线 and 支付比例, "
        + "and a cell under each heading in every row. "
        + "'yilian publication template policy' writes one"
    )
    guard sorts.contains(.catalogue) else { throw noPolicy }
    let file: FileReading
    do { file = try FileReader().read(source) } catch {
      // A faulty file for a policy was meant to be its table, and no catalogue.
      guard sorts.contains(.policy) else { throw error.explained(in: source, as: .catalogue) }
      throw noPolicy
    }
    switch file.content {
    case .catalogue(let catalogue):
      try catalogue.checkHeadings()
      var survey = CatalogueSurvey(isHeaded: catalogue.call == nil)
      var entries = try catalogue.entries()
      while let entry = try entries.next() {
        guard options.choice.takes(entry), let entry = meanings.apply(to: entry, options.choice)
        else { continue }
        try survey.add(entry.classed(as: options.grade), at: entries.place)
        reading.count = (reading.count ?? 0) + 1
      }
      reading.notes = file.headings + file.notes + entries.notes
      reading.assumed = try survey.assumptions(of: name, classBPercent: options.classBPercent)
      content = .catalogue(catalogue, survey)
    case .cataloguePage(let entries):
      reading.count = entries.count
      var translated: [CatalogueEntry] = []
      for (entry, number) in zip(entries, 1...) {
        guard let entry = meanings.apply(to: entry, options.choice) else { continue }
        if options.choice.takes(entry), entry.isValid != false, !entry.isMapping {
          try entry.checkCharge(at: "\(name), entry \(number)")
        }
        translated.append(entry)
      }
      content = .page(translated, number: file.page)
    case let other: throw Objection("\(name) is a \(Words(finished: other.kind.words))")
    }
    for code in meanings.unknown {
      reading.assumed.append(
        "\(code.list.label) \(code.code) is a province's own code: the import needs its meaning")
    }
    if meanings.unusedCount > 0 {
      reading.assumed.append(
        "\(meanings.unusedCount) rows have another type of share, and are left out")
    }
  }
}
