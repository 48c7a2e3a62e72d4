internal import Documents
internal import Wording
internal import Workflows

/// What files say, for people.
struct TextOutput: ReadOutput {
  /// Rows of a table that are shown.
  private static let rowsMax = 10

  mutating func show(_ file: String, _ reading: FileReading) throws(DocumentFault) {
    let found = reading.inside.map { "\("in \($0)" as Words)" }
    let name = Self.name(of: reading.content.kind)
    let facts = [name, reading.encodingName, found].compactMap(\.self)
    Terminal.print("\(file): \(facts.joined(separator: ", "))")
    var notes = reading.headings + reading.notes
    switch reading.content {
    case .catalogue(let file): notes += try show(file)
    case .settlements(let file): notes += try show(file)
    default:
      if let outline = reading.content.outline {
        for line in OutlineText.lines(outline) { Terminal.print("\(line)") }
      }
    }
    if !reading.checked.isEmpty {
      Self.say("same size and digest: \(reading.checked.joined(separator: ", "))")
    }
    for note in notes { Self.say("note: \(Words(note: note))") }
    if reading.notesLeftOut > 0 {
      Self.say("note: \(reading.notesLeftOut) more like these")
    }
    if !reading.unread.isEmpty {
      Self.say("further texts: \(reading.unread.count); --json shows them")
    }
  }

  mutating func show(_ file: String, _ fault: DocumentFault) {
    Terminal.print("\(file): refused: \(Failure(fault).reason)")
  }

  mutating func show(_ file: String, _ table: ImportTable) {
    Terminal.print("\(file): \(Self.name(of: table.kind))")
    for line in OutlineText.lines(table.outline) { Terminal.print("\(line)") }
    for note in table.notes { Self.say("note: \(Words(note: note))") }
  }

  mutating func finish(_ comparison: FileComparison) {
    for finding in comparison.findings { Self.show(finding) }
    for check in comparison.reconciliations { Self.show(check) }
  }

  /// The official name says it all to those who read Chinese.
  private static func name(of kind: (key: String, words: String, label: String)) -> String {
    Language.current == .chinese ? kind.label : "\(kind.words) (\(kind.label))"
  }

  private static func say(_ fact: Words) { Terminal.print("  \(fact)") }

  // Tables.

  private func show(_ file: CatalogueFile) throws(DocumentFault) -> [Note] {
    var index = CatalogueIndex()
    var entries = try file.entries()
    var shown: [Outline] = []
    while let entry = try entries.next() {
      index.add(entry)
      if shown.count < Self.rowsMax { shown.append(entry.outline) }
    }
    Self.say(
      "\(index.entries) entries, \(index.codes) codes, \(index.ended) entries not in force")
    for line in OutlineText.list(shown, indent: 2) { Terminal.print("\(line)") }
    if index.entries > shown.count { Self.say("… --json shows all") }
    return entries.notes
  }

  private func show(_ file: SettlementTable) throws(DocumentFault) -> [Note] {
    var lines = try file.lines()
    var shown: [Outline] = []
    var totals = SettlementTotals()
    while let line = try lines.next() {
      totals.add(line)
      if shown.count < Self.rowsMax { shown.append(line.outline) }
    }
    Self.say(
      "\(totals.count) lines, total \(totals.total.yuan), funds \(totals.fund.yuan), "
        + "accounts \(totals.account.yuan)")
    for line in OutlineText.list(shown, indent: 2) { Terminal.print("\(line)") }
    if totals.count > shown.count { Self.say("… --json shows all") }
    return lines.notes
  }

  // Comparisons.

  private static func show(_ finding: FileComparison.Finding) {
    let subject: Words =
      switch finding.subject {
      case .settlement(let id, let isReversal): isReversal ? "reversal \(id)" : "settlement \(id)"
      case .invoice(let invoice): "invoice \(invoice.code) \(invoice.number)"
      }
    let same = finding.values.filter(\.agrees)
    if let files = same.map(\.said).max(by: { $0.count < $1.count })?.map(\.file) {
      let values = same.map { "\($0.label) \($0.said[0].value)" }
      Terminal.print(
        "agree", "\(subject): \(files.joined(separator: " = ")): \(values.joined(separator: ", "))")
    }
    for value in finding.values where !value.agrees {
      let said = value.said.map { "\($0.file) = \($0.value)" }
      Terminal.print("differ", "\(subject): \(value.label): \(said.joined(separator: ", "))")
    }
  }

  private static func show(_ check: ReconciliationCheck) {
    let name = "\(check.file) = \(check.settlements)"
    if check.agrees, !check.agreeing.isEmpty {
      Terminal.print(
        "agree", "\(name): \(check.totals.count) settlements, total \(check.totals.total.yuan)")
    }
    for (label, stated, found) in check.differing {
      Terminal.print("differ", "\(name): \(label): \(stated) stated, \(found) found")
    }
    for label in check.unstated {
      Terminal.print("not compared", "\(name): \(label): the file does not state it")
    }
    if !check.leftOut.isEmpty {
      Terminal.print(
        "", "not counted, of another insurance: \(check.leftOut.joined(separator: ", "))")
    }
    if !check.suspects.isEmpty {
      Terminal.print(
        "", "they would agree without one of these: \(check.suspects.joined(separator: ", "))")
    }
  }
}
