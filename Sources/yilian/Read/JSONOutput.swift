internal import Documents
internal import Foundation
internal import Workflows

/// What files say as one JSON document, written while they are read: a table of any length needs no
/// memory.
struct JSONOutput: ReadOutput {
  private let encoder: JSONEncoder = {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return encoder
  }()
  private var isFirst = true

  init() {
    Terminal.json(part: "{\"files\": [")
  }

  mutating func show(_ file: String, _ reading: FileReading) throws(DocumentFault) {
    let view = text(FileView(file, reading))
    switch reading.content {
    case .catalogue(let catalogue):
      // Read once before, so that a fault is told instead of a part of the entries.
      let index = try CatalogueIndex(catalogue)
      var entries = try catalogue.entries()
      begin(view, "\"codes\": \(index.codes), \"ended\": \(index.ended), \"entries\": [")
      var count = 0
      while let entry = try entries.next() {
        let isNewest = index.isNewest(entry, at: count)
        row(text(entry.outline), count, isNewest ? "" : ", \"replaced\": true")
        count += 1
      }
      end(entries.notes)
    case .settlements(let table):
      var all = try table.lines()
      var totals = SettlementTotals()
      while let line = try all.next() { totals.add(line) }
      var lines = try table.lines()
      begin(
        view,
        "\"count\": \(totals.count), \"total\": \"\(totals.total.yuan)\", "
          + "\"fund\": \"\(totals.fund.yuan)\", \"account\": \"\(totals.account.yuan)\", "
          + "\"lines\": [")
      var count = 0
      while let line = try lines.next() {
        row(text(line.outline), count)
        count += 1
      }
      end(lines.notes)
    default: element(view)
    }
  }

  mutating func show(_ file: String, _ fault: DocumentFault) {
    element(text(FileView(file, fault)))
  }

  mutating func show(_ file: String, _ table: ImportTable) {
    element(text(FileView(file, table)))
  }

  mutating func finish(_ comparison: FileComparison) {
    Terminal.json(part: "],")
    let findings = comparison.findings.map(ComparisonView.init)
    Terminal.json(part: "\"comparisons\": \(text(findings)),")
    let checks = comparison.reconciliations.map(ReconciliationView.init)
    Terminal.json(part: "\"reconciliations\": \(text(checks))}")
  }

  // Writing.

  private mutating func element(_ text: String) {
    Terminal.json(part: isFirst ? text : ", \(text)")
    isFirst = false
  }

  /// An object that goes on with the rows of a table.
  private mutating func begin(_ view: String, _ members: String) {
    element("\(view.dropLast()), \(members)")
  }

  private func row(_ text: String, _ place: Int, _ members: String = "") {
    Terminal.json(part: "\(place == 0 ? "" : ", ")\(text.dropLast())\(members)}")
  }

  private func end(_ notes: [Note]) {
    Terminal.json(part: "], \"notes\": \(text(notes.map(FileView.Unusual.init)))}")
  }

  private func text(_ value: some Encodable) -> String {
    // These values have no number or date that JSON cannot say.
    (try? encoder.encode(value)).map { String(decoding: $0, as: UTF8.self) } ?? "null"
  }
}

/// What several files say of one settlement or invoice.
private struct ComparisonView: Encodable {
  struct Value: Encodable {
    var name: String
    var agrees: Bool
    var files: [String: String]
  }

  var settlement: String?
  var reversal: Bool?
  var invoice: String?
  var agrees: Bool
  var values: [Value]

  init(_ finding: FileComparison.Finding) {
    switch finding.subject {
    case .settlement(let id, let isReversal): (settlement, reversal) = (id, isReversal)
    case .invoice(let reference): invoice = "\(reference.code) \(reference.number)"
    }
    agrees = finding.agrees
    values = finding.values.map { value in
      Value(
        name: value.label, agrees: value.agrees,
        files: Dictionary(value.said.map { ($0.file, $0.value) }) { first, _ in first })
    }
  }
}

/// Stated sums beside those of the settlements.
private struct ReconciliationView: Encodable {
  struct Sum: Encodable {
    var name: String
    var stated: String
    var found: String
  }

  var stated: String
  var settlements: String
  var agrees: Bool
  var count: Int
  var total: String
  var leftOut: [String]
  var differing: [Sum]
  var suspects: [String]
  var unstated: [String]
  var counts: ComparisonCounts

  init(_ check: ReconciliationCheck) {
    unstated = check.unstated
    counts = ComparisonCounts(
      agree: check.agreeing.count, differ: check.differing.count, notCompared: unstated.count)
    (stated, settlements, agrees) = (check.file, check.settlements, check.agrees)
    (count, total) = (check.totals.count, check.totals.total.yuan)
    (leftOut, suspects) = (check.leftOut, check.suspects)
    differing = check.differing.map { Sum(name: $0.label, stated: $0.stated, found: $0.found) }
  }
}
